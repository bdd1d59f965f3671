//! Finds a shard's owner for the router's calls and streams: a local worker or another node. It needs no
//! store, so edges use it too. If an owner fails, it waits for the next one until a deadline.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::Runtime;
use holdfast_shard_api::nodes::{Method, Owner, Owners, Peers};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::{PeerError, PeerResponse};
use holdfast_shard_api::{BoxFuture, RequestError};

use crate::router::local_calls::{CallFailure, CallFuture, LocalCalls};
use crate::services::local::LocalShards;

/// What calls and streams need to reach a shard's owner.
#[derive(Clone)]
pub struct OwnerSearch {
    pub runtime: Arc<dyn Runtime>,
    pub local_shards: LocalShards,
    pub local_calls: LocalCalls,
    pub owners: Arc<dyn Owners>,
    pub peers: Arc<dyn Peers>,
}

impl OwnerSearch {
    /// Creates the search from its parts.
    #[must_use]
    pub fn new(
        (runtime, local_shards): (Arc<dyn Runtime>, LocalShards),
        owners: Arc<dyn Owners>,
        peers: Arc<dyn Peers>,
    ) -> Self {
        let local_calls = LocalCalls::new(local_shards.clone());
        Self { runtime, local_shards, local_calls, owners, peers }
    }

    /// Sends a request to the shard's owner. If the owner fails, retries at the next one with the same ids,
    /// until there is a response or the deadline passes.
    pub(super) fn send(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
        let search = self.clone();
        let deadline = self.runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS));
        Box::pin(async move {
            match select(Box::pin(search.send_until_answered(request)), deadline).await {
                Either::Left((result, _)) => result,
                Either::Right(_) => Err(RequestError::Unknown),
            }
        })
    }

    /// Sends a request to one owner, without retrying.
    fn call_owner(&self, owner: &Owner, request: Request) -> CallFuture<Response> {
        let Owner::Remote(node, _) = owner else { return self.local_calls.send(request) };
        let timeout = Duration::from_millis(limits::ROUTER_TIMEOUT_MS);
        let response = self.peers.call(node, Method::Call, request.encode(), timeout);
        Box::pin(async move {
            let response = response.await.map_err(|_| CallFailure::NotOwner)?;
            PeerResponse::decode(&response).map_err(|_| CallFailure::NotOwner)?.0.map_err(|why| match why {
                PeerError::Rejected(error) => CallFailure::Rejected(error),
                PeerError::Stale { seq } => {
                    CallFailure::Rejected(Rejection::StaleOwner { known_seq: seq }.into())
                }
                PeerError::NotOwner { .. } => CallFailure::NotOwner,
            })
        })
    }

    async fn send_until_answered(&self, request: Request) -> Result<Response, RequestError> {
        let shard = request.shard(self.local_shards.shard_count());
        if matches!(request, Request::QueuePosition { .. }) {
            // The matchmaker may be moving. The queue position is only a hint, so it is not retried.
            let position = self.call_owner(&self.owners.owner(shard), request).await;
            return Ok(position.unwrap_or(Response::Position(None, None)));
        }
        let mut stale_retries = 0_u32;
        let mut not_owner_retries = 0_u32;
        let mut may_be_stored = false;
        loop {
            let owner = self.owners.owner(shard);
            let asked = match &owner {
                Owner::Nobody => Box::pin(std::future::pending()),
                Owner::Local(_) | Owner::Remote(..) => self.call_owner(&owner, request.clone()),
            };
            match select(asked, self.owners.changed(shard, owner.clone())).await {
                Either::Left((Ok(result), _)) => return Ok(result),
                // An owner with fewer events than the caller may have been evicted without knowing it yet.
                Either::Left((
                    Err(CallFailure::Rejected(RequestError::Rejected(Rejection::StaleOwner { known_seq }))),
                    _,
                )) => {
                    stale_retries += 1;
                    if stale_retries > limits::STALE_OWNER_RETRIES_MAX {
                        return Err(Rejection::StaleOwner { known_seq }.into());
                    }
                    self.wait_before_retry(shard, &owner, 0).await;
                }
                // `Busy` promises that nothing was stored, but this owner has not looked at the journal.
                Either::Left((Err(CallFailure::Rejected(RequestError::Busy { .. })), _)) if may_be_stored => {
                    return Err(RequestError::Unknown);
                }
                Either::Left((Err(CallFailure::Rejected(error)), _)) => return Err(error),
                Either::Left((Err(CallFailure::NotOwner), _)) => {
                    self.wait_before_retry(shard, &owner, not_owner_retries).await;
                    not_owner_retries += 1;
                }
                Either::Right(_) => {}
            }
            may_be_stored |= !matches!(owner, Owner::Nobody);
        }
    }

    /// Completes when a retry is worthwhile: the shard's owner has changed, its local worker has started, or
    /// the backoff has elapsed.
    pub(super) async fn wait_before_retry(&self, shard: u16, known: &Owner, tries: u32) {
        let changed = self.owners.changed(shard, known.clone());
        let backoff = limits::OWNER_BACKOFF_MS << tries.min(limits::OWNER_BACKOFF_DOUBLINGS);
        let backoff = self.runtime.sleep(Duration::from_millis(backoff));
        let entered = async {
            match known {
                Owner::Local(_) => self.local_shards.wait_for_worker(shard).await,
                Owner::Remote(..) | Owner::Nobody => std::future::pending().await,
            }
        };
        select(select(changed, backoff), Box::pin(entered)).await;
    }
}
