//! The writer thread: ordering, group commit and disk failures.

#![expect(clippy::disallowed_methods, reason = "these tests wait and measure in real time")]

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::channel;
use std::sync::{Arc, Barrier};
use std::time::Duration;

use super::super::{DirLock, Op, Wal};
use super::put;

const TIMEOUT: Duration = Duration::from_secs(10);

#[test]
fn writes_become_durable_in_submission_order() {
    let dir = tempfile::tempdir().unwrap();
    let (wal, _) = Wal::open(DirLock::acquire(dir.path()).unwrap()).unwrap();
    let (sender, results) = channel();
    for index in 1..=500 {
        let sender = sender.clone();
        wal.submit(vec![put(index)], move |result| sender.send((index, result.is_ok())).unwrap());
    }
    for index in 1..=500 {
        assert_eq!(results.recv_timeout(TIMEOUT).unwrap(), (index, true));
    }
    drop(wal);
    let lock = wait_for_lock(dir.path());
    assert_eq!(Wal::open(lock).unwrap().1.entries.len(), 500);
}

fn wait_for_lock(dir: &std::path::Path) -> DirLock {
    let began = std::time::Instant::now();
    loop {
        match DirLock::acquire(dir) {
            Ok(lock) => return lock,
            Err(error) => assert!(began.elapsed() < TIMEOUT, "{error}"),
        }
        std::thread::yield_now();
    }
}

/// Writes a vote and waits until it is durable.
fn write_vote(wal: &Wal) {
    let (sender, results) = channel();
    wal.submit(vec![Op::Vote(vec![7; 200])], move |result| sender.send(result.is_ok()).unwrap());
    assert!(results.recv_timeout(TIMEOUT).unwrap());
}

/// Prints the throughput of group commit.
#[test]
fn many_writers_share_a_sync() {
    const WRITERS: usize = 32;
    const EACH: usize = 40;
    let dir = tempfile::tempdir().unwrap();
    let (wal, _) = Wal::open(DirLock::acquire(dir.path()).unwrap()).unwrap();
    let (wal, barrier) = (Arc::new(wal), Arc::new(Barrier::new(WRITERS)));
    let written = Arc::new(AtomicUsize::new(0));
    let began = std::time::Instant::now();
    std::thread::scope(|scope| {
        for _ in 0..WRITERS {
            scope.spawn(|| {
                barrier.wait();
                (0..EACH).for_each(|_| write_vote(&wal));
                written.fetch_add(EACH, Ordering::Relaxed);
            });
        }
    });
    let count = written.load(Ordering::Relaxed);
    println!("{count} durable writes of {WRITERS} writers in {:?}", began.elapsed());
    assert_eq!(count, WRITERS * EACH);
}

#[test]
fn every_write_after_a_failed_one_fails() {
    let dir = tempfile::tempdir().unwrap();
    let (wal, _) = Wal::open(DirLock::acquire(dir.path()).unwrap()).unwrap();
    // The next segment cannot be created in a directory that is gone.
    std::fs::remove_dir_all(dir.path()).unwrap();
    let (sender, results) = channel();
    let mut failed = 0;
    for index in 1..=200 {
        let sender = sender.clone();
        wal.submit(vec![Op::Put { index, body: vec![1; 100_000] }], move |result| {
            sender.send(result.is_ok()).unwrap();
        });
        let durable = results.recv_timeout(TIMEOUT).unwrap();
        failed += usize::from(!durable);
        assert!(failed == 0 || !durable, "a write succeeded after an earlier one had failed");
    }
    assert!(failed > 0);
    // This write must fail too, although it would fit into the segment that is still open.
    wal.submit(vec![Op::Vote(vec![1])], move |result| sender.send(result.is_ok()).unwrap());
    assert!(!results.recv_timeout(TIMEOUT).unwrap());
}
