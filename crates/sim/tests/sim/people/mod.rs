//! Simulated clients. Like browsers, they use any live node without knowing the owner, and retry with the
//! same id until they get a result.

pub mod agent;
pub mod customer;
pub mod follower;
pub mod shopper;
pub mod words;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use futures_util::FutureExt as _;
use futures_util::future::{Either, select};
use holdfast_base::types::SessionId;
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{BoxFuture, Principal, Receipt, RequestError, StaffRouter, place};

use crate::coverage::Coverage;
use crate::log::Log;
use crate::net::{Node, Nodes};
use crate::oracle::Oracle;
use crate::world::{PERMANENT_GROUP, Rng, World};

#[derive(Clone)]
pub struct ClientEnv {
    pub world: World,
    pub rng: Rng,
    pub nodes: Nodes,
    pub log: Log,
    pub oracle: Oracle,
    pub coverage: Coverage,
    pub seed: u64,
    pub shards: u16,
    pub input_count: Arc<AtomicU64>,
    pub should_stop: Arc<AtomicBool>,
}

impl ClientEnv {
    /// A copy for a new client, with its own random stream.
    pub fn fork(&self) -> Self {
        Self { rng: self.rng.fork(), ..self.clone() }
    }

    pub fn is_over(&self) -> bool {
        self.should_stop.load(Ordering::Relaxed)
    }

    pub fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.world.spawn(PERMANENT_GROUP, task);
    }

    /// Sleeps for a random number of milliseconds in the range.
    pub async fn sleep_between(&self, (from, to): (u64, u64)) {
        self.world.sleep(Duration::from_millis(self.rng.between(from, to))).await;
    }

    /// Picks a live node, as a load balancer would.
    pub async fn pick_node(&self) -> Node {
        loop {
            if let Some(node) = self.rng.pick(&self.nodes.live()) {
                return node.clone();
            }
            self.sleep_between((50, 100)).await;
        }
    }

    /// Calls a random node's router. Returns `None` if the node dies or the call times out.
    pub async fn call<T: Send + 'static>(
        &self,
        timeout_ms: u64,
        call: impl FnOnce(&dyn StaffRouter) -> BoxFuture<T> + Send + 'static,
    ) -> Option<T> {
        let node = self.pick_node().await;
        let router = node.router.clone();
        let late = self.world.sleep(Duration::from_millis(timeout_ms));
        let asked = node.process.run_inside(async move { call(&*router).await });
        match select(asked.boxed(), late).await {
            Either::Left((answer, _)) => answer,
            Either::Right(_) => None,
        }
    }

    /// A random timeout in milliseconds. Some are so short that the retry overlaps the first attempt.
    fn random_timeout_ms(&self) -> u64 {
        if self.rng.per_mille(150) { self.rng.between(5, 400) } else { self.rng.between(4_000, 15_000) }
    }

    /// Retries an act until its result is final. Returns `None` if the run ends first.
    pub async fn retry_until_final(
        &self,
        principal: &Principal,
        session: SessionId,
        request: &ActRequest,
    ) -> Option<Result<Receipt, RequestError>> {
        let epoch = self.log.epoch(place::shard_of_session(session, self.shards));
        let mut tries = 0_u32;
        self.oracle.record_request(session, principal, request);
        while !self.is_over() {
            self.input_count.fetch_add(1, Ordering::Relaxed);
            tries += 1;
            let by = principal.clone();
            let again = request.clone();
            let answer =
                self.call(self.random_timeout_ms(), move |router| router.act(by, session, again)).await;
            match answer {
                Some(Ok(receipt)) => {
                    self.oracle.record_ack(session, principal, request, &receipt);
                    let now = self.log.epoch(place::shard_of_session(session, self.shards));
                    if receipt.is_duplicate && tries > 1 && now != epoch {
                        self.coverage.count("a retry was deduplicated after a takeover");
                    }
                    return Some(Ok(receipt));
                }
                Some(Err(error)) if !is_retryable(&error) => {
                    self.oracle.record_rejection(session, principal, request, &error);
                    return Some(Err(error));
                }
                Some(Err(_)) | None => self.sleep_between((5, 300)).await,
            }
        }
        None
    }
}

pub fn is_retryable(error: &RequestError) -> bool {
    matches!(
        error,
        RequestError::Unknown
            | RequestError::Busy { .. }
            | RequestError::StoreFull
            | RequestError::Closing
            | RequestError::Rejected(Rejection::StaleOwner { .. } | Rejection::TooFast { .. })
    )
}
