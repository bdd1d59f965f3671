//! Durable storage for a member's Raft log, vote and identity. Entries are opaque bytes.
//!
//! Each group commit appends one [`frame`] to a segment file and calls `fdatasync`. A crash can tear the last
//! frame; recovery discards it, because it was never acknowledged. If valid frames follow a damaged one, the
//! log does not open: a member that forgets a vote or an entry could help elect two leaders.

pub(crate) mod frame;
mod identity;
mod recover;
mod segments;
mod writer;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{SyncSender, sync_channel};

use serde::{Deserialize, Serialize};

pub use identity::{DirLock, Identity, random_u64, replace_file};
use writer::Job;
pub use writer::slow_down_disk;

use crate::limits;

/// An operation on the log. Variants are stored by position, so add new ones only at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Op {
    /// Appends an entry, whose index must follow the last one.
    Put { index: u64, body: Vec<u8> },
    /// Replaces the vote.
    Vote(Vec<u8>),
    /// Records the commit position. It is not synced, because losing it only costs work at the next start.
    Committed(Vec<u8>),
    /// All entries from this index on are dropped.
    Truncate { from: u64 },
    /// Drops the entries that a snapshot covers.
    Purge {
        /// The last index to drop.
        upto: u64,
        /// That entry's encoded log id.
        body: Vec<u8>,
    },
}

/// The state recovered from a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecoveredLog {
    /// The entries by index, without a gap.
    pub entries: BTreeMap<u64, Vec<u8>>,
    pub vote: Option<Vec<u8>>,
    /// The commit position.
    pub committed: Option<Vec<u8>>,
    /// The last entry that was purged: its index and its id.
    pub last_purged: Option<(u64, Vec<u8>)>,
}

/// Why a log could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("{0} is in use by another process: stop that process or use a different directory")]
    InUse(PathBuf),
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: std::io::Error },
    /// Durable data is corrupt or missing.
    #[error(
        "{path} is damaged at byte {at}: {what}. A Raft member cannot continue with a partial log: keep a \
         copy, then empty the directory {dir}, and the node joins again as a new member"
    )]
    Damaged {
        path: PathBuf,
        /// The byte offset in the file.
        at: u64,
        /// What is wrong.
        what: &'static str,
        /// The Raft directory.
        dir: PathBuf,
    },
    /// openraft rejected the stored state or its settings.
    #[error("the Raft log cannot be used: {0}")]
    Raft(String),
}

impl OpenError {
    fn io(path: &Path) -> impl FnOnce(std::io::Error) -> Self + '_ {
        move |source| Self::Io { path: path.to_owned(), source }
    }
}

/// The open write-ahead log. One thread writes all operations in submission order.
#[derive(Debug)]
pub struct Wal {
    jobs: SyncSender<Job>,
}

impl Wal {
    /// Opens or creates the log in a directory, and recovers its contents.
    ///
    /// # Errors
    /// The disk failed, or durable data is damaged.
    pub fn open(lock: DirLock) -> Result<(Self, RecoveredLog), OpenError> {
        let dir = lock.dir().to_owned();
        let (segments, contents) = recover::open(&dir, limits::SEGMENT_BYTES)?;
        let (jobs, inbox) = sync_channel(limits::WAL_QUEUED_WRITES_MAX);
        // The directory stays locked until the last write has finished.
        let work = move || {
            writer::run(&inbox, segments);
            drop(lock);
        };
        std::thread::Builder::new().name("raft-wal".into()).spawn(work).map_err(OpenError::io(&dir))?;
        Ok((Self { jobs }, contents))
    }

    /// Queues operations, blocking while the queue is full. `done` is called, on any thread, when they are
    /// durable or the write has failed.
    pub fn submit(&self, ops: Vec<Op>, done: impl FnOnce(std::io::Result<()>) + Send + 'static) {
        if let Err(lost) = self.jobs.send(Job { ops, on_durable: Box::new(done) }) {
            (lost.0.on_durable)(Err(std::io::Error::other("the Raft log writer has stopped")));
        }
    }
}

/// Encodes a frame for the golden test.
#[cfg(test)]
pub fn frame_for_tests(number: u64, ops: &[Op]) -> Vec<u8> {
    frame::encode(number, ops).unwrap()
}
