//! Sends notes to the workers and the matchmaker of other nodes. Senders do not wait for delivery; they
//! resend notes that are lost.

use std::collections::btree_map::{BTreeMap, Entry};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_runtime::{Runtime, oneshot};
use holdfast_shard_api::messages::{ToAgent, ToMatchmaker, ToSession};
use holdfast_shard_api::nodes::{Method, Owner, Owners, Peers};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::{PeerError, PeerNote, PeerResponse};
use holdfast_shard_api::{BoxFuture, RequestError, place};
use parking_lot::Mutex;

use crate::services::local::RemoteShards;

/// The session or agent whose state in the matchmaker a note replaces.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum NoteSubject {
    Session(SessionId),
    Agent(AgentId),
}

/// For each destination and subject, a receiver that resolves when the latest call to send a note has ended.
type InFlight = BTreeMap<(Arc<str>, NoteSubject), oneshot::Receiver<()>>;

/// The workers of other nodes.
pub struct PeerShards {
    runtime: Arc<dyn Runtime>,
    shard_count: u16,
    owners: Arc<dyn Owners>,
    peers: Arc<dyn Peers>,
    in_flight: Arc<Mutex<InFlight>>,
}

impl PeerShards {
    /// Sends notes through `peers` to the nodes that `owners` names.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        shard_count: u16,
        owners: Arc<dyn Owners>,
        peers: Arc<dyn Peers>,
    ) -> Self {
        Self { runtime, shard_count, owners, peers, in_flight: Arc::default() }
    }

    /// Sends a note, and returns whether the shard has a remote owner. Calls can overtake each other, so a
    /// note waits for the previous note with the same subject. Otherwise the matchmaker could keep the older
    /// state until the next resend.
    fn send(&self, shard: u16, note: PeerNote, subject: Option<NoteSubject>) -> bool {
        // If this node owns the shard but its worker has not started, drop the note. The sender will resend
        // it.
        let Owner::Remote(node, _) = self.owners.owner(shard) else { return false };
        let runtime = self.runtime.clone();
        let peers = self.peers.clone();
        let in_flight = self.in_flight.clone();
        let key = subject.map(|subject| (node.clone(), subject));
        let (done, ended) = oneshot::channel();
        let previous = key.clone().and_then(|key| in_flight.lock().insert(key, ended));
        self.runtime.spawn(Box::pin(async move {
            let timeout = Duration::from_millis(limits::RESEND_INTERVAL_MS);
            if let Some(previous) = previous {
                select(previous, runtime.sleep(timeout)).await;
            }
            #[cfg(feature = "next")]
            let _ = peers.call(&node, Method::Note, PeerNote::encode_unknown_kind(), timeout).await;
            let _ = peers.call(&node, Method::Note, note.encode_at(runtime.now()), timeout).await;
            let _ = done.send(());
            if let Some(key) = key
                && let Entry::Occupied(mut latest) = in_flight.lock().entry(key)
                && latest.get_mut().try_recv().is_ok()
            {
                latest.remove();
            }
        }));
        true
    }
}

impl RemoteShards for PeerShards {
    fn send_to_session(&self, id: SessionId, message: ToSession) {
        if let Ok(note) = PeerNote::for_session(id, message) {
            self.send(place::shard_of_session(id, self.shard_count), note, None);
        }
    }

    fn send_to_agent(&self, id: &AgentId, message: ToAgent) {
        if let Ok(note) = PeerNote::for_agent(id.clone(), message) {
            self.send(place::shard_of_agent(id, self.shard_count), note, None);
        }
    }

    fn call(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
        let shard = request.shard(self.shard_count);
        let owner = self.owners.owner(shard);
        let Owner::Remote(node, _) = &owner else {
            return Box::pin(std::future::ready(Err(RequestError::Unknown)));
        };
        let timeout = Duration::from_millis(limits::ROUTER_TIMEOUT_MS);
        let answer = self.peers.call(node, Method::Call, request.encode(), timeout);
        let moved = self.owners.changed(shard, owner);
        Box::pin(async move {
            let Either::Left((Ok(answer), _)) = select(answer, moved).await else {
                return Err(RequestError::Unknown);
            };
            match PeerResponse::decode(&answer) {
                Ok(PeerResponse(Ok(response))) => Ok(response),
                Ok(PeerResponse(Err(PeerError::Rejected(error)))) => Err(error),
                Ok(PeerResponse(Err(PeerError::NotOwner { .. } | PeerError::Stale { .. }))) | Err(_) => {
                    Err(RequestError::Unknown)
                }
            }
        })
    }

    fn send_estimates(&self, shard: u16, estimates: Vec<(SessionId, WaitEstimate)>) {
        self.send(shard, PeerNote::Estimates(estimates), None);
    }

    fn send_to_matchmaker(&self, message: ToMatchmaker) -> bool {
        let subject = match &message {
            ToMatchmaker::RequestAgent(session, _) => Some(NoteSubject::Session(*session)),
            ToMatchmaker::WithdrawRequest(id) => Some(NoteSubject::Session(id.session)),
            ToMatchmaker::Announce(agent, _) | ToMatchmaker::SignedOut(agent) => {
                Some(NoteSubject::Agent(agent.clone()))
            }
            ToMatchmaker::ProposalResult(..)
            | ToMatchmaker::OwnersChanged
            | ToMatchmaker::Position(..)
            | ToMatchmaker::WaitReport(..) => None,
        };
        PeerNote::for_matchmaker(message)
            .is_ok_and(|note| self.send(place::shard_of_matchmaker(self.shard_count), note, subject))
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use futures_util::stream::BoxStream;
    use holdfast_base::types::Time;
    use holdfast_base::types::routing::Availability;
    use holdfast_runtime::paused::PausedClock;
    use holdfast_shard_api::nodes::NoResponse;

    use super::*;

    /// A fake matchmaker that delays each announcement by its free capacity, in milliseconds.
    struct DelayingMatchmaker(Arc<PausedClock>, Arc<Mutex<Vec<u32>>>);

    impl Peers for DelayingMatchmaker {
        fn call(&self, _: &str, _: Method, body: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
            let clock = self.0.clone();
            let arrived = self.1.clone();
            Box::pin(async move {
                if let Ok(PeerNote::Matchmaker(note)) = PeerNote::decode_at(&body, clock.now())
                    && let ToMatchmaker::Announce(_, Availability { free_capacity, .. }) = note.into()
                {
                    clock.sleep(Duration::from_millis(free_capacity.into())).await;
                    arrived.lock().push(free_capacity);
                }
                Ok(Bytes::new())
            })
        }

        fn open_stream(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
            Err(NoResponse)
        }
    }

    impl Owners for DelayingMatchmaker {
        fn owner(&self, _: u16) -> Owner {
            Owner::Remote("b".into(), 1)
        }

        fn changed(&self, _: u16, _: Owner) -> BoxFuture<()> {
            Box::pin(std::future::pending())
        }

        fn other_nodes(&self) -> Vec<Arc<str>> {
            Vec::new()
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_agents_announcements_arrive_in_order_and_delay_nobody_elses() {
        let clock = PausedClock::starting_at(Time(1_000));
        let peer = Arc::new(DelayingMatchmaker(clock.clone(), Arc::default()));
        let shards = PeerShards::new(clock.clone(), 1, peer.clone(), peer.clone());
        for (agent, free_capacity) in [("ann", 30), ("ann", 20), ("ann", 10), ("bob", 25)] {
            let availability = Availability { free_capacity, ..Availability::default() };
            assert!(shards.send_to_matchmaker(ToMatchmaker::Announce(AgentId(agent.into()), availability)));
        }
        clock.sleep(Duration::from_millis(100)).await;
        assert_eq!(*peer.1.lock(), [25, 30, 20, 10]);
        assert!(shards.in_flight.lock().is_empty());
    }
}
