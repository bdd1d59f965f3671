//! Adapts [`apply`] to openraft's state machine interface. The map is kept in memory, and rebuilt at startup
//! from the latest snapshot and the log.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use arc_swap::ArcSwap;
use futures_util::{Stream, TryStreamExt};
use openraft::entry::RaftEntry;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::{EntryPayload, OptionalSend, RaftSnapshotBuilder};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use super::types::{ApplyResult, Entry, LogId, Snapshot, SnapshotMeta, StoredMembership, Types};
use crate::log::replace_file;
use crate::ownership::{Map, View, apply};

const FILE: &str = "snapshot";
const VERSION: u8 = 1;

/// Publishes the latest map to readers and subscribers.
#[derive(Debug)]
pub struct PublishedMap {
    view: ArcSwap<View>,
    applied: watch::Sender<u64>,
}

impl Default for PublishedMap {
    fn default() -> Self {
        Self { view: ArcSwap::default(), applied: watch::channel(0).0 }
    }
}

impl PublishedMap {
    /// The newest view.
    pub fn view(&self) -> Arc<View> {
        self.view.load_full()
    }

    /// Subscribes to the applied index. Consecutive changes may be coalesced.
    pub fn watch_applied(&self) -> watch::Receiver<u64> {
        self.applied.subscribe()
    }

    fn publish(&self, state: &SnapshotState) {
        let applied = state.applied.map_or(0, |at| at.index);
        self.view.store(Arc::new(View { map: state.map.clone(), applied_index: applied }));
        self.applied.send_replace(applied);
    }
}

/// The state machine. Snapshots are built from a clone, so they do not block new entries.
#[derive(Clone, Debug)]
pub struct StateMachine {
    state: SnapshotState,
    dir: PathBuf,
    published: Arc<PublishedMap>,
    /// The last log id in the snapshot on disk, shared by all clones.
    snapshot_log_id: Arc<Mutex<Option<LogId>>>,
}

#[derive(Clone, Debug, Default)]
struct SnapshotState {
    map: Arc<Map>,
    applied: Option<LogId>,
    membership: StoredMembership,
}

/// The contents of the snapshot file.
#[derive(Serialize, Deserialize)]
pub(crate) struct SnapshotFile {
    meta: SnapshotMeta,
    map: Vec<u8>,
}

impl StateMachine {
    /// An empty machine that keeps its snapshot in `dir`. openraft restores its state from that snapshot and
    /// the log.
    pub fn new(dir: &Path, published: Arc<PublishedMap>) -> Self {
        Self {
            state: SnapshotState::default(),
            dir: dir.to_owned(),
            published,
            snapshot_log_id: Arc::default(),
        }
    }

    fn apply_entry(&mut self, entry: &Entry) -> ApplyResult {
        let id = entry.log_id();
        self.state.applied = Some(id);
        match &entry.payload {
            EntryPayload::Blank => ApplyResult(None),
            EntryPayload::Normal(command) => {
                ApplyResult(Some(apply(Arc::make_mut(&mut self.state.map), command, id.index)))
            }
            EntryPayload::Membership(membership) => {
                self.state.membership = StoredMembership::new(Some(id), membership.clone());
                ApplyResult(None)
            }
        }
    }

    /// Replaces the snapshot on disk unless the existing one is newer. While this member builds a snapshot,
    /// it may install a newer one from the leader. The older snapshot must not overwrite the newer, because
    /// the log entries between the two have been purged.
    fn store_snapshot(&self, meta: &SnapshotMeta, map: &[u8]) -> io::Result<()> {
        let mut newest = self.snapshot_log_id.lock();
        if *newest > meta.last_log_id {
            return Ok(());
        }
        let stored = SnapshotFile { meta: meta.clone(), map: map.to_vec() };
        let mut bytes = vec![VERSION];
        postcard::to_extend(&stored, &mut bytes).map_err(io::Error::other)?;
        bytes.extend(crc32fast::hash(&bytes).to_le_bytes());
        replace_file(&self.dir, FILE, &bytes)?;
        *newest = meta.last_log_id;
        Ok(())
    }
}

fn damaged(dir: &Path) -> io::Error {
    let (file, dir) = (dir.join(FILE), dir.display());
    let message = format!(
        "{} is damaged: keep a copy, then empty the directory {dir}, and the node joins again as a new member",
        file.display()
    );
    io::Error::new(io::ErrorKind::InvalidData, message)
}

pub(crate) fn decode(bytes: &[u8]) -> Option<SnapshotFile> {
    let (body, crc) = bytes.split_at_checked(bytes.len().checked_sub(4)?)?;
    let (version, stored) = body.split_first()?;
    let whole = crc32fast::hash(body).to_le_bytes() == crc && *version == VERSION;
    if whole { postcard::from_bytes(stored).ok() } else { None }
}

impl RaftSnapshotBuilder<Types> for StateMachine {
    type SnapshotData = Vec<u8>;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        let meta =
            SnapshotMeta { last_log_id: self.state.applied, last_membership: self.state.membership.clone() };
        let snapshot = postcard::to_vec(&*self.state.map).map_err(io::Error::other)?;
        self.store_snapshot(&meta, &snapshot)?;
        Ok(Snapshot { meta, snapshot })
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = Vec<u8>;
    type SnapshotBuilder = Self;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        Ok((self.state.applied, self.state.membership.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<Types>, io::Error>> + Unpin + OptionalSend,
    {
        let mut answers = Vec::new();
        while let Some((entry, responder)) = entries.try_next().await? {
            let reply = self.apply_entry(&entry);
            answers.extend(responder.map(|responder| (responder, reply)));
        }
        // Publish before responding, so that the proposer finds its change in the map.
        self.published.publish(&self.state);
        answers.into_iter().for_each(|(responder, reply)| responder.send(reply));
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Self {
        self.clone()
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, snapshot: Vec<u8>) -> Result<(), io::Error> {
        let map: Map = postcard::from_bytes(&snapshot)
            .map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))?;
        self.store_snapshot(meta, &snapshot)?;
        self.state = SnapshotState {
            map: Arc::new(map),
            applied: meta.last_log_id,
            membership: meta.last_membership.clone(),
        };
        self.published.publish(&self.state);
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        match std::fs::read(self.dir.join(FILE)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
            Ok(bytes) => match decode(&bytes) {
                Some(SnapshotFile { meta, map }) => Ok(Some(Snapshot { meta, snapshot: map })),
                None => Err(damaged(&self.dir)),
            },
        }
    }
}
