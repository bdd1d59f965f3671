//! Power failures with the store's real threads, concurrent writers and a reader. The interleaving is
//! deliberately not determined by the seed.

use std::cell::RefCell;
use std::sync::atomic::AtomicU64;

use futures_util::future::join_all;

use super::disk::{Disk, SeededRng};
use super::history::History;
use super::powercut::{options, values};
use super::*;
use crate::rows::contract::{put_at, whole_partition};
use crate::rows::{Batch, Rows, Table};

const TABLE: Table = Table::ActiveSessions;

struct Run {
    disk: Disk,
    history: RefCell<History>,
    clock: RefCell<i64>,
}

impl Run {
    async fn overwrite_until_failure(&self, store: &Arc<Embedded>, writer: u8) {
        loop {
            let time = self.clock.replace_with(|time| *time + 1) + 1;
            let value = time.to_be_bytes();
            let mutation = put_at(TABLE, &vec![writer % 2].into(), &[writer], (&value, time));
            let at = (TABLE, writer % 2, writer);
            let sent = self.history.borrow_mut().record_sent(at, Some(u64::try_from(time).unwrap()));
            match store.write(Batch { mutations: vec![mutation] }).await {
                Ok(()) => self.history.borrow_mut().record_acked(sent),
                Err(_) => return,
            }
        }
    }

    async fn read(&self, store: &Arc<Embedded>) {
        for i in (0..2_u8).cycle() {
            let Ok(page) = store.read(whole_partition(TABLE, &vec![i].into())).await else { return };
            self.history.borrow_mut().record_late_read(TABLE, i, &values(&page));
        }
    }

    async fn run_process(&self, rng: &mut SeededRng, rewrites: Option<&AtomicU64>) {
        let store = open_at(Box::new(self.disk.clone()), options()).unwrap();
        let death = Arc::new(tokio::sync::Notify::new());
        self.disk.on_death(death.clone());
        self.disk.die_after(1 + rng.below(if rewrites.is_some() { 2_500 } else { 150 }));
        let writers = join_all((0..16).map(|writer| self.overwrite_until_failure(&store, writer)));
        let end = async {
            death.notified().await;
            store.close();
        };
        let rewriter = rewrites.map(|_| {
            let store = store.clone();
            let rewrite = move || std::iter::from_fn(|| store.rewrite().ok()).count() as u64;
            std::thread::Builder::new().spawn(rewrite).unwrap()
        });
        tokio::join!(writers, self.read(&store), end);
        if let (Some(rewrites), Some(rewriter)) = (rewrites, rewriter) {
            rewrites.fetch_add(rewriter.join().unwrap(), Ordering::Relaxed);
        }
    }

    async fn verify_recovery(&self, seed: u64) {
        let store = open_at(Box::new(self.disk.clone()), options()).unwrap();
        for partition in 0..2 {
            let page = store.read(whole_partition(TABLE, &vec![partition].into())).await.unwrap();
            let shown = self.history.borrow_mut().check_read(TABLE, partition, &values(&page));
            shown.unwrap_or_else(|e| panic!("seed {seed}: {e}"));
        }
        self.history.borrow_mut().discard_lost_writes();
    }
}

#[tokio::test]
async fn power_failures_with_real_threads_lose_nothing() {
    cut_repeatedly(20, None).await;
}

#[tokio::test]
async fn power_failures_during_rewrites_lose_nothing() {
    let rewrites = AtomicU64::new(0);
    cut_repeatedly(6, Some(&rewrites)).await;
    assert!(rewrites.into_inner() > 0, "some rewrites must finish");
}

async fn cut_repeatedly(seeds: u64, rewrites: Option<&AtomicU64>) {
    for seed in 0..seeds {
        let mut rng = SeededRng::new(seed);
        let run = Run { disk: Disk::new(), history: RefCell::default(), clock: RefCell::default() };
        for _ in 0..5 {
            run.run_process(&mut rng, rewrites).await;
            run.disk.cut_power(&mut rng);
            run.verify_recovery(seed).await;
            run.disk.kill();
        }
    }
}
