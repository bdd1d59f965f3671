//! What workers and the matchmaker say to each other across nodes: notes to the owner, as the map names it. One that is lost
//! is said again by whoever wants it. Never waits and never keeps.

use std::sync::Arc;
use std::time::Duration;

use crate::limits;
use crate::runtime::Runtime;
use crate::shard::api::messages::{ToAgent, ToMatchmaker, ToSession};
use crate::shard::api::nodes::{Method, Owner, Owners, Peers};
use crate::shard::api::place;
use crate::shard::services::local::RemoteShards;
use crate::shard::wire::PeerNote;
use crate::types::{AgentId, SessionId};

/// The way to workers of other nodes.
pub struct PeerShards {
    runtime: Arc<dyn Runtime>,
    shards: u16,
    owners: Arc<dyn Owners>,
    peers: Arc<dyn Peers>,
}

impl PeerShards {
    /// To whatever the owners say.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        shards: u16,
        (owners, peers): (Arc<dyn Owners>, Arc<dyn Peers>),
    ) -> Self {
        Self { runtime, shards, owners, peers }
    }

    /// Whether there was somebody to send it to.
    fn send(&self, shard: u16, note: &PeerNote) -> bool {
        // An owner that is here, but whose worker is not (yet), hears it when it is said again.
        let Owner::There(node, _) = self.owners.owner(shard) else { return false };
        let within = Duration::from_millis(limits::REPEAT_AFTER);
        #[cfg(feature = "next")]
        let later = self.peers.call(&node, Method::Note, PeerNote::of_later(), within);
        let sent = self.peers.call(&node, Method::Note, note.encode_at(self.runtime.now()), within);
        self.runtime.spawn(Box::pin(async move {
            #[cfg(feature = "next")]
            let _ = later.await;
            let _ = sent.await;
        }));
        true
    }
}

impl RemoteShards for PeerShards {
    fn session(&self, id: SessionId, what: ToSession) {
        if let Ok(note) = PeerNote::for_session(id, what) {
            self.send(place::shard_of_session(id, self.shards), &note);
        }
    }

    fn agent(&self, id: &AgentId, what: ToAgent) {
        if let Ok(note) = PeerNote::for_agent(id.clone(), what) {
            self.send(place::shard_of_agent(id, self.shards), &note);
        }
    }

    fn matchmaker(&self, what: ToMatchmaker) -> bool {
        PeerNote::for_matchmaker(what)
            .is_ok_and(|note| self.send(place::shard_of_matchmaker(self.shards), &note))
    }
}
