//! Tests of the log on a real disk.

mod damage;
mod model;
mod threads;

use std::path::{Path, PathBuf};

use super::segments::Segments;
use super::{Op, OpenError, RecoveredLog, recover};

/// The segment size. It is small, so that a test fills several segments.
const SEGMENT_BYTES: u64 = 1 << 12;

fn open(dir: &Path) -> (Segments, RecoveredLog) {
    recover::open(dir, SEGMENT_BYTES).unwrap()
}

fn put(index: u64) -> Op {
    Op::Put { index, body: vec![u8::try_from(index % 251).unwrap(); 40] }
}

/// The segments of a directory, oldest first.
fn segment_files(dir: &Path) -> Vec<PathBuf> {
    let all = std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
    let mut found: Vec<PathBuf> = all.filter(|path| path.extension().is_some_and(|at| at == "wal")).collect();
    found.sort();
    found
}

fn copy(from: &Path) -> tempfile::TempDir {
    let to = tempfile::tempdir().unwrap();
    for path in segment_files(from) {
        std::fs::copy(&path, to.path().join(path.file_name().unwrap())).unwrap();
    }
    to
}

fn open_error(dir: &Path) -> OpenError {
    match recover::open(dir, SEGMENT_BYTES) {
        Err(error) => error,
        Ok(_) => panic!("opening the log should have failed"),
    }
}
