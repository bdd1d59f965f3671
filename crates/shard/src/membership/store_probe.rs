//! Detects that this node cannot reach the store although other nodes can. The caller then ends the
//! incarnation, so that another node can continue its conversations.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, join_all, select};
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use holdfast_shard_api::nodes::{Method, Peers, Timeout};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::PeerResponse;
use holdfast_store::rows::{FenceKey, FenceState, Rows};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StoreReachability {
    /// The store responded, and this incarnation is not fenced.
    Clean,
    /// The store responded, and this incarnation is fenced.
    Fenced,
    /// The store does not respond to this node, and no other node reports reaching it.
    Silent,
    OnlyFromPeers,
}

/// The state that is kept between probes.
#[derive(Default)]
pub(super) struct StoreHistory {
    /// The time of the last probe in which no node reached the store, in monotonic nanoseconds.
    last_outage_at: Option<u64>,
}

impl StoreHistory {
    /// Records a probe, and returns whether this node alone is cut off. After a general outage there is a
    /// grace period, because nodes reconnect at different times.
    pub(super) fn detect_cutoff(&mut self, reach: StoreReachability, now: u64) -> bool {
        let grace_period = Duration::from_millis(limits::STORE_RECONNECT_GRACE_MS);
        match reach {
            StoreReachability::Clean | StoreReachability::Fenced => self.last_outage_at = None,
            StoreReachability::Silent => self.last_outage_at = Some(now),
            StoreReachability::OnlyFromPeers => {
                return self
                    .last_outage_at
                    .is_none_or(|at| Duration::from_nanos(now.saturating_sub(at)) >= grace_period);
            }
        }
        false
    }
}

/// One probe of the store.
pub(super) struct StoreProbe {
    pub runtime: Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    pub peers: Arc<dyn Peers>,
    pub fence_key: FenceKey,
    /// The other nodes that are up.
    pub other_nodes: Vec<Arc<str>>,
}

impl StoreProbe {
    /// Checks this node's fence. If the check times out, asks the other nodes whether they reach the store.
    /// If one does, this node waits a little longer for its own check, because the store may just have
    /// recovered for all nodes.
    pub(super) async fn run(self) -> StoreReachability {
        let mut answer = Box::pin(self.check_until_success());
        if let Some(state) = self.with_timeout(Timeout::StoreProbeAfter, &mut answer).await {
            return to_reachability(state);
        }
        match select(&mut answer, Box::pin(self.peers_reach_store())).await {
            Either::Left((state, _)) => return to_reachability(state),
            Either::Right((false, _)) => return StoreReachability::Silent,
            Either::Right((true, _)) => {}
        }
        self.with_timeout(Timeout::StoreProbeGrace, &mut answer)
            .await
            .map_or(StoreReachability::OnlyFromPeers, to_reachability)
    }

    pub(super) async fn responds_in_time(&self) -> bool {
        self.with_timeout(Timeout::StoreProbeAfter, Box::pin(self.check_until_success())).await.is_some()
    }

    async fn with_timeout(
        &self,
        timeout: Timeout,
        answer: impl Future<Output = FenceState> + Unpin,
    ) -> Option<FenceState> {
        let late = self.runtime.sleep(timeout.duration(&*self.peers));
        match select(answer, late).await {
            Either::Left((state, _)) => Some(state),
            Either::Right(_) => None,
        }
    }

    pub(super) async fn check_until_success(&self) -> FenceState {
        loop {
            if let Ok(state) = self.rows.check_fence(self.fence_key).await {
                return state;
            }
            self.runtime.sleep(Duration::from_millis(limits::WRITE_BACKOFF_MS)).await;
        }
    }

    async fn peers_reach_store(&self) -> bool {
        let timeout = Timeout::StoreProbe.duration(&*self.peers);
        let asked = self.other_nodes.iter().map(|node| {
            let call = self.peers.call(node, Method::Call, Request::ProbeStore.encode(), timeout);
            async move {
                let answer = call.await.ok().and_then(|answer| PeerResponse::decode(&answer).ok());
                matches!(answer, Some(PeerResponse(Ok(Response::Done))))
            }
        });
        join_all(asked).await.into_iter().any(|reaches| reaches)
    }
}

const fn to_reachability(state: FenceState) -> StoreReachability {
    match state {
        FenceState::Clean => StoreReachability::Clean,
        FenceState::Fenced => StoreReachability::Fenced,
    }
}
