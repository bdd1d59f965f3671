//! Chooses the index that answers a search: a complete one before one that is being rebuilt, and this node's
//! before a peer's.

use std::sync::OnceLock;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::{FuturesUnordered, StreamExt as _};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_runtime::Runtime;
use holdfast_search::indexer::{Indexer, Search, SearchError, SearchResult, Status};
use holdfast_shard_api::BoxFuture;
use serde::{Deserialize, Serialize};

use crate::http::limiter::{Limiter, LimiterPermit};

/// Searches that one node runs at the same time, including those of its peers.
static SEARCH_LIMITER: Limiter = Limiter::new("searches", 8, Duration::from_secs(5));
const PEER_STATUS_TIMEOUT: Duration = Duration::from_secs(1);
/// How long it may take to search, including the wait for its turn.
const PEER_SEARCH_TIMEOUT: Duration = Duration::from_secs(8);
/// Peers with a complete index that one search is sent to.
const PEER_ATTEMPTS_MAX: usize = 2;

/// The other nodes of a cluster.
pub trait SearchPeers: Send + Sync + 'static {
    fn connected_nodes(&self) -> Vec<String>;

    /// The result of [`Indexes::serve_peer`] on that node.
    fn call(&self, node: &str, request: Bytes, time_limit: Duration) -> BoxFuture<Option<Bytes>>;
}

/// Sent between nodes as JSON.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum PeerRequest {
    Status,
    Search(Box<Search>),
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum PeerResponse {
    Complete,
    Rebuilding,
    Unavailable,
    Busy,
    Found(SearchResult),
}

/// The indexes that this node can search.
#[derive(Default)]
pub struct Indexes {
    local: OnceLock<Indexer>,
    peers: OnceLock<Box<dyn SearchPeers>>,
}

impl Indexes {
    /// Sets this node's index. Only the first call has an effect.
    pub fn set_local(&self, indexer: Indexer) {
        let _ = self.local.set(indexer);
    }

    /// Sets the peers. Only the first call has an effect.
    pub fn set_peers(&self, peers: Box<dyn SearchPeers>) {
        let _ = self.peers.set(peers);
    }

    /// Stops indexing and closes this node's index.
    pub async fn stop(&self) {
        if let Some(indexer) = self.local.get() {
            indexer.stop().await;
        }
    }

    /// Serves a peer from this node's index, and never forwards. `None` if the request is unknown.
    pub async fn serve_peer(&self, runtime: &dyn Runtime, request: &[u8]) -> Option<Bytes> {
        let response = match serde_json::from_slice(request).ok()? {
            PeerRequest::Status => match self.status() {
                Status::Complete => PeerResponse::Complete,
                Status::Rebuilding => PeerResponse::Rebuilding,
                Status::Unavailable => PeerResponse::Unavailable,
            },
            PeerRequest::Search(search) => match self.admit(runtime).await {
                Ok(_permit) => {
                    self.search_local(&search).await.map_or(PeerResponse::Unavailable, PeerResponse::Found)
                }
                Err(_) => PeerResponse::Busy,
            },
        };
        serde_json::to_vec(&response).ok().map(Bytes::from)
    }

    /// Serves a peer that copies this node's index.
    pub async fn serve_copy(&self, request: &[u8]) -> Option<Bytes> {
        self.local.get()?.serve_copy(request).await.map(Bytes::from)
    }

    pub(crate) async fn admit(&self, runtime: &dyn Runtime) -> Result<LimiterPermit, Problem> {
        SEARCH_LIMITER.admit(runtime).await
    }

    pub(super) async fn find(&self, search: &Search) -> Result<SearchResult, Problem> {
        if self.status() == Status::Complete
            && let Some(found) = self.search_local(search).await
        {
            return Ok(found);
        }
        let mut probes = FuturesUnordered::new();
        for node in self.peers.get().map(|peers| peers.connected_nodes()).unwrap_or_default() {
            probes.push(self.probe(node));
        }
        let forwarded = PeerRequest::Search(Box::new(search.clone()));
        let mut attempts = 0;
        let mut rebuilding = None;
        let mut error = Code::SearchUnavailable;
        while attempts < PEER_ATTEMPTS_MAX
            && let Some((node, status)) = probes.next().await
        {
            if matches!(status, PeerResponse::Complete) {
                attempts += 1;
                match self.call_peer(&node, &forwarded, PEER_SEARCH_TIMEOUT).await {
                    PeerResponse::Found(found) => return Ok(found),
                    PeerResponse::Busy => error = Code::Busy,
                    PeerResponse::Complete | PeerResponse::Rebuilding | PeerResponse::Unavailable => {}
                }
            } else if matches!(status, PeerResponse::Rebuilding) {
                rebuilding = rebuilding.or(Some(node));
            }
        }
        if let Some(found) = self.search_local(search).await {
            return Ok(found);
        }
        let Some(node) = rebuilding else { return Err(error.into()) };
        match self.call_peer(&node, &forwarded, PEER_SEARCH_TIMEOUT).await {
            PeerResponse::Found(found) => Ok(found),
            PeerResponse::Busy => Err(Code::Busy.into()),
            PeerResponse::Complete | PeerResponse::Rebuilding | PeerResponse::Unavailable => {
                Err(error.into())
            }
        }
    }

    fn status(&self) -> Status {
        self.local.get().map_or(Status::Unavailable, Indexer::status)
    }

    async fn search_local(&self, search: &Search) -> Option<SearchResult> {
        match self.local.get()?.search(search.clone()).await {
            Ok(found) => Some(found),
            Err(SearchError::Unavailable) => None,
            Err(SearchError::Failed(error)) => {
                tracing::warn!(%error, "a search of this node's index failed");
                None
            }
        }
    }

    async fn probe(&self, node: String) -> (String, PeerResponse) {
        let status = self.call_peer(&node, &PeerRequest::Status, PEER_STATUS_TIMEOUT).await;
        (node, status)
    }

    /// A peer that does not respond, or that rejects the request, has no index as far as this node knows.
    async fn call_peer(&self, node: &str, request: &PeerRequest, time_limit: Duration) -> PeerResponse {
        let (Some(peers), Ok(request)) = (self.peers.get(), serde_json::to_vec(request)) else {
            return PeerResponse::Unavailable;
        };
        let response = peers.call(node, request.into(), time_limit).await;
        response.and_then(|bytes| serde_json::from_slice(&bytes).ok()).unwrap_or(PeerResponse::Unavailable)
    }
}
