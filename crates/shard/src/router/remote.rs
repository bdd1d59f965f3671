//! Sends notes to the workers and the matchmaker of other nodes. Senders do not wait for delivery; they
//! resend notes that are lost.

use std::collections::btree_map::{BTreeMap, Entry};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::routing::Estimate;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_runtime::{Runtime, oneshot};
use holdfast_shard_api::messages::{ToAgent, ToMatchmaker, ToSession};
use holdfast_shard_api::nodes::{Method, Owner, Owners, Peers};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::{Answer, PeerError, PeerNote};
use holdfast_shard_api::{BoxFuture, RequestError, place};
use parking_lot::Mutex;

use crate::services::local::RemoteShards;

/// The session or agent whose state in the matchmaker a note replaces.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Session(SessionId),
    Agent(AgentId),
}

/// For each destination and subject, a receiver that resolves when the latest call to send a note has ended.
type InFlight = BTreeMap<(Arc<str>, Subject), oneshot::Receiver<()>>;

/// The workers of other nodes.
pub struct PeerShards {
    runtime: Arc<dyn Runtime>,
    shards: u16,
    owners: Arc<dyn Owners>,
    peers: Arc<dyn Peers>,
    in_flight: Arc<Mutex<InFlight>>,
}

impl PeerShards {
    /// Sends notes through `peers` to the nodes that `owners` names.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        shards: u16,
        (owners, peers): (Arc<dyn Owners>, Arc<dyn Peers>),
    ) -> Self {
        Self { runtime, shards, owners, peers, in_flight: Arc::default() }
    }

    /// Sends a note, and returns whether the shard has a remote owner. Calls can overtake each other, so a
    /// note waits for the previous note with the same subject. Otherwise the matchmaker could keep the older
    /// state until the next resend.
    fn send(&self, shard: u16, note: PeerNote, subject: Option<Subject>) -> bool {
        // If this node owns the shard but its worker has not started, drop the note. The sender will resend
        // it.
        let Owner::There(node, _) = self.owners.owner(shard) else { return false };
        let runtime = self.runtime.clone();
        let peers = self.peers.clone();
        let in_flight = self.in_flight.clone();
        let key = subject.map(|subject| (node.clone(), subject));
        let (done, ended) = oneshot::channel();
        let previous = key.clone().and_then(|key| in_flight.lock().insert(key, ended));
        self.runtime.spawn(Box::pin(async move {
            let within = Duration::from_millis(limits::REPEAT_AFTER);
            if let Some(previous) = previous {
                select(previous, runtime.sleep(within)).await;
            }
            #[cfg(feature = "next")]
            let _ = peers.call(&node, Method::Note, PeerNote::of_later(), within).await;
            let _ = peers.call(&node, Method::Note, note.encode_at(runtime.now()), within).await;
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
    fn session(&self, id: SessionId, what: ToSession) {
        if let Ok(note) = PeerNote::for_session(id, what) {
            self.send(place::shard_of_session(id, self.shards), note, None);
        }
    }

    fn agent(&self, id: &AgentId, what: ToAgent) {
        if let Ok(note) = PeerNote::for_agent(id.clone(), what) {
            self.send(place::shard_of_agent(id, self.shards), note, None);
        }
    }

    fn call(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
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
                Ok(Answer(Err(PeerError::Rejected(error)))) => Err(error),
                Ok(Answer(Err(PeerError::NotOwner { .. } | PeerError::Stale { .. }))) | Err(_) => {
                    Err(RequestError::Unknown)
                }
            }
        })
    }

    fn estimates(&self, shard: u16, estimates: Vec<(SessionId, Estimate)>) {
        self.send(shard, PeerNote::Estimates(estimates), None);
    }

    fn matchmaker(&self, what: ToMatchmaker) -> bool {
        let subject = match &what {
            ToMatchmaker::Seek(session, _) => Some(Subject::Session(*session)),
            ToMatchmaker::Unseek(id) => Some(Subject::Session(id.session)),
            ToMatchmaker::Announce(agent, _) | ToMatchmaker::Gone(agent) => {
                Some(Subject::Agent(agent.clone()))
            }
            ToMatchmaker::Answered(..)
            | ToMatchmaker::OwnersChanged
            | ToMatchmaker::Position(..)
            | ToMatchmaker::Report(..) => None,
        };
        PeerNote::for_matchmaker(what)
            .is_ok_and(|note| self.send(place::shard_of_matchmaker(self.shards), note, subject))
    }
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use futures_util::stream::BoxStream;
    use holdfast_base::types::Time;
    use holdfast_base::types::routing::Availability;
    use holdfast_runtime::paused::Clock;
    use holdfast_shard_api::nodes::NoResponse;

    use super::*;

    /// A fake matchmaker that delays each announcement by its free capacity, in milliseconds.
    struct Delayed(Arc<Clock>, Arc<Mutex<Vec<u32>>>);

    impl Peers for Delayed {
        fn call(&self, _: &str, _: Method, body: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
            let clock = self.0.clone();
            let arrived = self.1.clone();
            Box::pin(async move {
                if let Ok(PeerNote::Matchmaker(note)) = PeerNote::decode_at(&body, clock.now())
                    && let ToMatchmaker::Announce(_, Availability { free, .. }) = note.into()
                {
                    clock.sleep(Duration::from_millis(free.into())).await;
                    arrived.lock().push(free);
                }
                Ok(Bytes::new())
            })
        }

        fn open(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
            Err(NoResponse)
        }
    }

    impl Owners for Delayed {
        fn owner(&self, _: u16) -> Owner {
            Owner::There("b".into(), 1)
        }

        fn changed(&self, _: u16, _: Owner) -> BoxFuture<()> {
            Box::pin(std::future::pending())
        }

        fn others(&self) -> Vec<Arc<str>> {
            Vec::new()
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_agents_announcements_arrive_in_order_and_delay_nobody_elses() {
        let clock = Clock::starting(Time(1_000));
        let peer = Arc::new(Delayed(clock.clone(), Arc::default()));
        let shards = PeerShards::new(clock.clone(), 1, (peer.clone(), peer.clone()));
        for (agent, free) in [("ann", 30), ("ann", 20), ("ann", 10), ("bob", 25)] {
            let availability = Availability { free, ..Availability::default() };
            assert!(shards.matchmaker(ToMatchmaker::Announce(AgentId(agent.into()), availability)));
        }
        clock.sleep(Duration::from_millis(100)).await;
        assert_eq!(*peer.1.lock(), [25, 30, 20, 10]);
        assert!(shards.in_flight.lock().is_empty());
    }
}
