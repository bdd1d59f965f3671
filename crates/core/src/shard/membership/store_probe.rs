//! Whether this node reaches the store, and, while it does not, whether the others do. A node that keeps shards whose journals
//! it cannot write keeps their sessions waiting although somebody else could go on with them. Never ends an incarnation by itself.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, join_all, select};

use crate::limits;
use crate::runtime::Runtime;
use crate::shard::api::nodes::{Method, Peers, Timeout};
use crate::shard::api::request::{Request, Response};
use crate::shard::wire::Answer;
use crate::store::rows::{FenceKey, FenceState, Rows};

/// What a node knows of the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StoreReachability {
    /// It answers, and has no fence of this incarnation.
    Clean,
    /// It answers, and has one.
    Fenced,
    /// It does not answer this node. Nobody is known whom it answers.
    Silent,
    /// It answers others and not this node.
    Others,
}

/// What an incarnation remembers of its looks.
#[derive(Default)]
pub(super) struct StoreHistory {
    /// When the store was last known to answer nobody, by the monotonic clock in nanoseconds.
    nobody: Option<u64>,
}

impl StoreHistory {
    /// Whether this node is cut off from the store, by its newest look. When a store comes back, it answers one node earlier
    /// than the next: each has a moment to reach it, too.
    pub(super) fn is_cut(&mut self, reach: StoreReachability, now: u64) -> bool {
        let moment = Duration::from_millis(limits::STORE_RETURNS);
        match reach {
            StoreReachability::Clean | StoreReachability::Fenced => self.nobody = None,
            StoreReachability::Silent => self.nobody = Some(now),
            StoreReachability::Others => {
                return self.nobody.is_none_or(|at| Duration::from_nanos(now.saturating_sub(at)) >= moment);
            }
        }
        false
    }
}

/// What a fence check takes.
pub(super) struct StoreProbe {
    pub runtime: Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    pub peers: Arc<dyn Peers>,
    pub of: FenceKey,
    /// The other nodes that are up.
    pub others: Vec<Arc<str>>,
}

impl StoreProbe {
    /// Looks for the own fence, and asks the others when the store stays silent. One that wakes up answers everybody at once: it
    /// has a moment for this node, too, after it was heard to answer another.
    pub(super) async fn run(self) -> StoreReachability {
        let mut answer = Box::pin(self.answer());
        if let Some(look) = self.within(Timeout::StoreSilent, &mut answer).await {
            return reach(look);
        }
        match select(&mut answer, Box::pin(self.others_reach_it())).await {
            Either::Left((look, _)) => return reach(look),
            Either::Right((false, _)) => return StoreReachability::Silent,
            Either::Right((true, _)) => {}
        }
        self.within(Timeout::StoreTurn, &mut answer).await.map_or(StoreReachability::Others, reach)
    }

    /// Whether the store responds to this node in time.
    pub(super) async fn responds(&self) -> bool {
        self.within(Timeout::StoreSilent, Box::pin(self.answer())).await.is_some()
    }

    async fn within(
        &self,
        timeout: Timeout,
        answer: impl Future<Output = FenceState> + Unpin,
    ) -> Option<FenceState> {
        let late = self.runtime.sleep(timeout.on(&*self.peers));
        match select(answer, late).await {
            Either::Left((look, _)) => Some(look),
            Either::Right(_) => None,
        }
    }

    /// Ends with the first answer; an error is none.
    pub(super) async fn answer(&self) -> FenceState {
        loop {
            if let Ok(look) = self.rows.check_fence(self.of).await {
                return look;
            }
            self.runtime.sleep(Duration::from_millis(limits::REWRITE_AFTER)).await;
        }
    }

    async fn others_reach_it(&self) -> bool {
        let within = Timeout::StoreAsked.on(&*self.peers);
        let asked = self.others.iter().map(|node| {
            let call = self.peers.call(node, Method::Call, Request::StoreAnswers.encode(), within);
            async move {
                let answer = call.await.ok().and_then(|answer| Answer::decode(&answer).ok());
                matches!(answer, Some(Answer(Ok(Response::Yes))))
            }
        });
        join_all(asked).await.into_iter().any(|reaches| reaches)
    }
}

const fn reach(look: FenceState) -> StoreReachability {
    match look {
        FenceState::Clean => StoreReachability::Clean,
        FenceState::Fenced => StoreReachability::Fenced,
    }
}
