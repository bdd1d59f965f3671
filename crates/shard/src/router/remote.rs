//! What workers and the matchmaker say to each other across nodes: notes to the owner, as the map names it. One that is lost
//! is said again by whoever wants it. Never waits and never keeps.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};

use crate::api::messages::{ToAgent, ToMatchmaker, ToSession};
use crate::api::nodes::{Method, Owner, Owners, Peers};
use crate::api::request::{Request, Response};
use crate::api::{RequestError, Wait, place};
use crate::limits;
use crate::runtime::Runtime;
use crate::services::local::RemoteShards;
use crate::types::routing::Estimate;
use crate::types::{AgentId, SessionId};
use crate::wire::{Answer, PeerError, PeerNote};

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

    fn call(&self, request: Request) -> Wait<Result<Response, RequestError>> {
        let shard = request.shard(self.shards);
        let owner = self.owners.owner(shard);
        let Owner::There(node, _) = &owner else {
            return Box::pin(std::future::ready(Err(RequestError::Unknown)));
        };
        let within = Duration::from_millis(limits::REQUEST_WAIT);
        let answer = self.peers.call(node, Method::Call, request.encode(), within);
        let moved = self.owners.changed(shard, owner);
        Box::pin(async move {
            let Either::Left((Ok(answer), _)) = select(answer, moved).await else {
                return Err(RequestError::Unknown);
            };
            match Answer::decode(&answer) {
                Ok(Answer(Ok(response))) => Ok(response),
                Ok(Answer(Err(PeerError::Refused(error)))) => Err(error),
                Ok(Answer(Err(PeerError::NotOwner { .. } | PeerError::Stale { .. }))) | Err(_) => {
                    Err(RequestError::Unknown)
                }
            }
        })
    }

    fn estimates(&self, shard: u16, estimates: Vec<(SessionId, Estimate)>) {
        self.send(shard, &PeerNote::Estimates(estimates));
    }

    fn matchmaker(&self, what: ToMatchmaker) -> bool {
        PeerNote::for_matchmaker(what)
            .is_ok_and(|note| self.send(place::shard_of_matchmaker(self.shards), &note))
    }
}
