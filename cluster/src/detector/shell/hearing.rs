//! Receives heartbeats on the detector's thread, over connections that the peers opened.

use std::collections::BTreeMap;
use std::sync::Arc;

use tokio::task::{AbortHandle, JoinSet};

use super::beat::Heartbeat;
use super::verdicts::DetectorTask;
use crate::detector::limits;
use crate::link::{Connection, PeerId, Pipe};

/// The readers, one for each peer.
pub(super) struct Receivers {
    detector: Arc<DetectorTask>,
    readers: JoinSet<()>,
    by_name: BTreeMap<Arc<str>, AbortHandle>,
}

impl Receivers {
    pub(super) fn new(detector: Arc<DetectorTask>) -> Self {
        Self { detector, readers: JoinSet::new(), by_name: BTreeMap::new() }
    }

    /// Starts reading a connection, and closes the same peer's previous one.
    pub(super) fn start_reading(&mut self, mut connection: Connection) {
        while self.readers.try_join_next().is_some() {}
        self.by_name.retain(|_, reader| !reader.is_finished());
        let name = Arc::clone(&connection.peer().name);
        let has_room =
            self.by_name.len() < limits::INCOMING_CONNECTIONS_MAX || self.by_name.contains_key(&name);
        if !has_room || connection.move_to_current_runtime().is_err() {
            return;
        }
        let reader = self.readers.spawn(read(connection, Arc::clone(&self.detector)));
        if let Some(older) = self.by_name.insert(name, reader) {
            older.abort();
        }
    }
}

async fn read(connection: Connection, detector: Arc<DetectorTask>) {
    let name = Arc::clone(&connection.peer().name);
    let mut pipe = Pipe::new(connection);
    while let Ok(frame) = pipe.recv().await {
        let Some(beat) = Heartbeat::decode(&frame) else { return };
        detector.on_heartbeat(&PeerId { name: Arc::clone(&name), incarnation: beat.incarnation });
    }
}
