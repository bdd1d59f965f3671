//! Starts and stops the indexing task, and answers searches.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use holdfast_base::types::{SessionId, Time};
use holdfast_domain::session::RecordState;
use holdfast_runtime::{Runtime, oneshot, watch};
use holdfast_shard_api::background::{JournalSource, RecordFilter};
use holdfast_shard_api::{BoxFuture, RecordQuery};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::indexer::document::{DocumentKind, FilterKey, state_filter};
use crate::indexer::peers::{CopyRequest, IndexPeers, NoPeers};
use crate::indexer::task;
use crate::{Cipher, Index, IndexError, Page, Request};

/// The longest wait for a commit or other disk work when stopping. Abandoning it does not damage the index.
const STOP_TIMEOUT: Duration = Duration::from_secs(2);

/// The settings of a node's index.
#[derive(Clone)]
pub struct Options {
    pub directory: PathBuf,
    /// Older conversations and items are not indexed.
    pub max_age: Option<Duration>,
    /// The store's reserve in bytes. Indexing pauses while less than twice as much is free.
    pub reserve_bytes: u64,
    /// The cluster's secret. The index stores a hash of it, to recognize its cluster.
    pub secret: [u8; 32],
    /// Set if the store is encrypted.
    pub cipher: Option<Cipher>,
}

/// A search of one kind of document in the caller's units.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Search {
    pub kind: DocumentKind,
    pub units: Vec<String>,
    /// Set `restricted` only for supervisors. Times are in milliseconds.
    pub request: Request,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchResult {
    pub page: Page,
    /// During a rebuild, documents before this time may be missing.
    pub complete_from: Option<u64>,
}

/// Whether the index can answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// There is no configuration yet, or the index is not open.
    Unavailable,
    Rebuilding,
    Complete,
}

/// Why a search has no result.
#[derive(Debug, thiserror::Error)]
pub enum SearchError {
    #[error("the search index is not open")]
    Unavailable,
    #[error(transparent)]
    Failed(#[from] IndexError),
}

/// The index as of its last commit.
#[derive(Clone)]
pub(crate) struct PublishedIndex {
    pub index: Index,
    pub sessions_complete_from: Option<u64>,
    pub items_complete_from: Option<u64>,
}

/// What the task shares with its handles.
#[derive(Default)]
pub(crate) struct Shared {
    pub published: Mutex<Option<PublishedIndex>>,
    /// Set by a failed search, so that the task verifies the index.
    pub needs_verification: AtomicBool,
    /// The number of requests for a purge, and how many of them are done.
    pub purges_requested: watch::Sender<u64>,
    pub purges_done: watch::Sender<u64>,
}

/// A node's index and the task that maintains it. The task also stops when the last clone is dropped.
#[derive(Clone)]
pub struct Indexer {
    shared: Arc<Shared>,
    runtime: Arc<dyn Runtime>,
    stop: watch::Sender<()>,
    directory: PathBuf,
    peers: Arc<dyn IndexPeers>,
}

impl Indexer {
    /// Starts the task, which waits for a configuration. If the directory is unusable, it logs the error and retries.
    #[must_use]
    pub fn start(options: Options, source: Arc<dyn JournalSource>) -> Self {
        Self::start_with_peers(options, source, Arc::new(NoPeers))
    }

    /// Like [`Self::start`], for a node of a cluster.
    #[must_use]
    pub fn start_with_peers(
        options: Options,
        source: Arc<dyn JournalSource>,
        peers: Arc<dyn IndexPeers>,
    ) -> Self {
        let directory = options.directory.clone();
        let shared = Arc::<Shared>::default();
        let runtime = source.runtime();
        let (stop, stopping) = watch::channel(());
        runtime.spawn(Box::pin(task::run(options, source, peers.clone(), shared.clone(), stopping)));
        Self { shared, runtime, stop, directory, peers }
    }

    /// Serves a peer that copies this index. `None` if it is not complete, or the request cannot be met.
    pub async fn serve_copy(&self, request: &[u8]) -> Option<Vec<u8>> {
        let request: CopyRequest =
            serde_json::from_slice(request).ok().filter(|_| self.status() == Status::Complete)?;
        let directory = self.directory.clone();
        let is_kept = self.peers.should_index();
        run_blocking(&*self.runtime, move || Ok(request.serve(&directory, is_kept)?)).await.ok()
    }

    /// The state as of the last commit.
    #[must_use]
    pub fn status(&self) -> Status {
        match &*self.shared.published.lock() {
            None => Status::Unavailable,
            Some(PublishedIndex { sessions_complete_from: None, items_complete_from: None, .. }) => {
                Status::Complete
            }
            Some(_) => Status::Rebuilding,
        }
    }

    /// Runs a search on a blocking thread. The caller limits how many run at once, and checks each hit against
    /// the current record, because the index lags.
    ///
    /// # Errors
    /// If the index is not open or cannot be read.
    pub async fn search(&self, search: Search) -> Result<SearchResult, SearchError> {
        let published = self.shared.published.lock().clone().ok_or(SearchError::Unavailable)?;
        let Search { kind, units, mut request } = search;
        request.filters.extend(kind.filters(units));
        let complete_from = match kind {
            DocumentKind::Conversation => published.sessions_complete_from,
            DocumentKind::Item => published.items_complete_from,
        };
        let page = run_blocking(&*self.runtime, move || published.index.search(&request)).await;
        let page = page.inspect_err(|_| self.shared.needs_verification.store(true, Ordering::Relaxed))?;
        Ok(SearchResult { page, complete_from })
    }

    /// Deletes the documents of all erasures so far, and completes when no file holds their terms. It waits for as
    /// long as the index is unusable. Dropping the future does not cancel the purge.
    pub async fn purge(&self) {
        let mut request = 0;
        self.shared.purges_requested.send_modify(|requested| {
            *requested += 1;
            request = *requested;
        });
        // The sender is part of `self`, so the channel cannot close.
        let _ = self.shared.purges_done.subscribe().wait_for(|done| *done >= request).await;
    }

    /// Stops the task and closes the index. The next start repeats any uncommitted work.
    pub async fn stop(&self) {
        self.stop.send_replace(());
        tokio::select! {
            () = self.stop.closed() => {}
            () = self.runtime.sleep(STOP_TIMEOUT) => {}
        }
    }
}

impl RecordFilter for Indexer {
    fn excluded(&self, query: &RecordQuery, listed: &[(Time, SessionId)]) -> BoxFuture<BTreeSet<SessionId>> {
        let mut filters = Vec::new();
        filters.extend(query.queue.as_deref().map(|queue| FilterKey::Queue.equals(queue)));
        filters.extend(query.disposition.as_deref().map(|code| FilterKey::Disposition.equals(code)));
        filters.extend((!query.states.is_empty()).then(|| state_filter(&query.states)));
        // No amendment changes these keys of a closed conversation.
        let closed = Request {
            filters: vec![state_filter(&[RecordState::Closed])],
            ids: Some(listed.iter().map(|(_, id)| id.0).collect()),
            from: listed.iter().map(|(started, _)| started.0).min(),
            to: listed.iter().map(|(started, _)| started.0.saturating_add(1)).max(),
            limit: listed.len(),
            ..Request::default()
        };
        let published = self.shared.published.lock().clone().filter(|_| !listed.is_empty());
        let runtime = self.runtime.clone();
        Box::pin(async move {
            let Some(published) = published else { return BTreeSet::new() };
            let hits = run_blocking(&*runtime, move || published.index.rejected_by(&closed, filters)).await;
            // Without the index, the list reads every head.
            hits.unwrap_or_default().into_iter().map(|hit| SessionId(hit.id)).collect()
        })
    }
}

pub(crate) async fn run_blocking<T: Send + 'static>(
    runtime: &dyn Runtime,
    work: impl FnOnce() -> Result<T, IndexError> + Send + 'static,
) -> Result<T, IndexError> {
    let (sender, result) = oneshot::channel();
    runtime.spawn_blocking(Box::new(move || drop(sender.send(work()))));
    result.await.unwrap_or_else(|_| Err(std::io::Error::other("the thread ended without a result").into()))
}
