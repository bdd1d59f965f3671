//! Decides whether this node keeps an index, and copies a peer's instead of rebuilding it. A copy includes the
//! position in the feed, so the task continues as after a restart, and purges what was erased since.

use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::join_all;
use holdfast_shard_api::BoxFuture;
use serde::{Deserialize, Serialize};

use crate::indexer::document::DOCUMENT_VERSION;
use crate::indexer::handle::run_blocking;
use crate::indexer::progress::{self, Progress};
use crate::indexer::task::{Context, IDLE_PAUSE, free_bytes};
use crate::{Index, IndexError, Manifest, OpenedIndex, Replica, Writer, has_index, read_chunk};

const OFFER_TIMEOUT: Duration = Duration::from_secs(3);
const CHUNK_TIMEOUT: Duration = Duration::from_secs(20);
/// How often a copy continues after a failed call, which usually means that a merge has replaced a file.
const RESUMES_MAX: usize = 30;
/// The peers that are tried before the index is rebuilt.
const SOURCE_PEERS_MAX: usize = 2;

/// The cluster of an indexer.
pub trait IndexPeers: Send + Sync + 'static {
    fn should_index(&self) -> bool;

    fn peer_names(&self) -> Vec<String>;

    /// The result of [`crate::indexer::Indexer::serve_copy`] on that node.
    fn call(&self, node: &str, request: Vec<u8>, timeout: Duration) -> BoxFuture<Option<Vec<u8>>>;
}

pub(crate) struct NoPeers;

impl IndexPeers for NoPeers {
    fn should_index(&self) -> bool {
        true
    }

    fn peer_names(&self) -> Vec<String> {
        Vec::new()
    }

    fn call(&self, _: &str, _: Vec<u8>, _: Duration) -> BoxFuture<Option<Vec<u8>>> {
        Box::pin(std::future::ready(None))
    }
}

/// Sent as JSON. The response is an [`IndexOffer`] as JSON, or the bytes of the chunk.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CopyRequest {
    Offer,
    Chunk { name: String, offset: u64 },
}

/// A complete index.
#[derive(Serialize, Deserialize)]
struct IndexOffer {
    manifest: Manifest,
    /// False if its node is about to delete it.
    is_kept: bool,
}

impl CopyRequest {
    pub(crate) fn serve(self, directory: &Path, is_kept: bool) -> io::Result<Vec<u8>> {
        match self {
            Self::Offer => {
                Ok(serde_json::to_vec(&IndexOffer { manifest: Manifest::read(directory)?, is_kept })?)
            }
            Self::Chunk { name, offset } => read_chunk(directory, &name, offset),
        }
    }
}

impl Context {
    /// Waits without any index files until this node should index. An existing index stays until it is replaced.
    pub(crate) async fn wait_until_needed(&self, is_replaced: bool) -> Result<(), IndexError> {
        let clear = move |directory: &Path| {
            let stays = !is_replaced && has_index(directory);
            if !stays && directory.exists() {
                Replica::create_empty(directory)?;
            }
            Ok(stays)
        };
        if self.peers.should_index() || self.on_disk(clear).await? {
            return Ok(());
        }
        self.searchable_until.store(u64::MAX, Ordering::Relaxed);
        let mut purges = self.shared.purges_requested.subscribe();
        while !self.peers.should_index() {
            self.shared.purges_done.send_replace(*purges.borrow_and_update());
            tokio::select! {
                () = self.runtime.sleep(IDLE_PAUSE) => {}
                _ = purges.changed() => {}
            }
        }
        self.searchable_until.store(self.runtime.now().0, Ordering::Relaxed);
        Ok(())
    }

    /// The index, its payload, and whether a copy was attempted because the index was not complete.
    pub(crate) async fn open_or_copy(&self) -> Result<(Index, Option<String>, bool), IndexError> {
        let (mut index, mut payload) = self.open_local().await?;
        let stored = payload.as_deref().and_then(Progress::decode);
        let now = self.runtime.now();
        let is_complete = stored.is_some_and(|it| !it.is_rebuilding() && !it.cursor.is_expired(now));
        let sources = if is_complete { Vec::new() } else { self.copy_sources().await? };
        for peer in &sources {
            drop(index);
            self.close().await;
            holdfast_metrics::reports().search_rebuilding.set(1);
            tracing::info!(%peer, "copying a peer's search index");
            if let Err(error) = self.copy(peer).await {
                tracing::warn!(%peer, %error, "cannot copy a peer's search index");
            }
            (index, payload) = self.open_local().await?;
            if payload.is_some() {
                break;
            }
        }
        Ok((index, payload, !sources.is_empty()))
    }

    /// Whether a peer has a complete index and keeps it.
    pub(crate) async fn has_successor(&self) -> bool {
        self.fetch_offers().await.iter().any(|(_, offer, _)| offer.is_kept)
    }

    /// The peers whose index equals the result of a rebuild and fits on the disk, the most current first.
    pub(crate) async fn copy_sources(&self) -> Result<Vec<String>, IndexError> {
        let space =
            self.on_disk(free_bytes).await?.saturating_sub(self.options.reserve_bytes.saturating_mul(2));
        let oldest = progress::age_cutoff(self.runtime.now(), self.options.max_age);
        let regions = self.phone_regions();
        let mut offers = self.fetch_offers().await;
        offers.retain(|(_, offer, progress)| {
            progress.oldest_indexed <= oldest
                && progress.phone_regions.as_ref().is_none_or(|built| *built == regions)
                && offer
                    .manifest
                    .files
                    .iter()
                    .try_fold(space, |left, (_, size)| left.checked_sub(*size))
                    .is_some()
        });
        offers.sort_by_key(|(_, _, progress)| std::cmp::Reverse(progress.cursor.time()));
        Ok(offers.into_iter().take(SOURCE_PEERS_MAX).map(|(peer, ..)| peer).collect())
    }

    pub(crate) fn phone_regions(&self) -> Vec<String> {
        self.applier.source.center().phone_regions().into_iter().flatten().map(str::to_owned).collect()
    }

    fn index_owner(&self) -> String {
        let mut owner =
            format!("{:032x}", self.applier.hasher.hash("search index", &[&DOCUMENT_VERSION.to_be_bytes()]));
        // An index from before a restore lists lost conversations.
        owner.extend(self.applier.source.status().get().restored_at.map(|at| format!("-{}", at.0)));
        owner.extend(self.options.cipher.as_ref().map(|_| "-encrypted"));
        owner
    }

    async fn open_local(&self) -> Result<(Index, Option<String>), IndexError> {
        let directory = self.options.directory.clone();
        let owner = self.index_owner();
        let cipher = self.options.cipher.clone();
        let opening = self.applier.with_writer_slot(move |slot| {
            let OpenedIndex { writer, payload, discarded } =
                Writer::open(&directory, &owner, cipher.as_ref())?;
            Ok((slot.insert(writer).index(), payload, discarded))
        });
        let (index, payload, discarded) = opening.await?;
        if let Some(error) = discarded {
            tracing::warn!(%error, "the search index cannot be used and is rebuilt");
        }
        Ok((index, payload))
    }

    async fn fetch_offers(&self) -> Vec<(String, IndexOffer, Progress)> {
        let calls: Vec<_> = self.peers.peer_names().into_iter().map(|peer| self.fetch_offer(peer)).collect();
        join_all(calls).await.into_iter().flatten().collect()
    }

    async fn fetch_offer(&self, peer: String) -> Option<(String, IndexOffer, Progress)> {
        let offer: IndexOffer =
            serde_json::from_slice(&self.call(&peer, CopyRequest::Offer, OFFER_TIMEOUT).await?).ok()?;
        let progress = Progress::decode(&offer.manifest.payload(&self.index_owner())?)?;
        (!progress.cursor.is_expired(self.runtime.now())).then_some((peer, offer, progress))
    }

    async fn copy(&self, peer: &str) -> Result<(), IndexError> {
        let replica = Arc::new(self.on_disk(Replica::create_empty).await?);
        for _ in 0..RESUMES_MAX {
            if let Some((_, IndexOffer { manifest, .. }, _)) = self.fetch_offer(peer.to_owned()).await
                && self.fetch_missing(peer, &replica, manifest.clone()).await?
            {
                return self.on_disk(move |_| Ok(replica.finish(&manifest)?)).await;
            }
            self.runtime.sleep(IDLE_PAUSE).await;
        }
        Err(io::Error::other("the peer did not send all files").into())
    }

    /// Adds what the replica lacks of a commit. Returns false if a call fails.
    async fn fetch_missing(
        &self,
        peer: &str,
        replica: &Arc<Replica>,
        manifest: Manifest,
    ) -> Result<bool, IndexError> {
        let target = replica.clone();
        for (name, mut missing) in self.on_disk(move |_| Ok(target.prepare(&manifest)?)).await? {
            while !missing.is_empty() {
                let request = CopyRequest::Chunk { name: name.clone(), offset: missing.start };
                let chunk = self.call(peer, request, CHUNK_TIMEOUT).await;
                let Some(chunk) = chunk.filter(|chunk| !chunk.is_empty()) else { return Ok(false) };
                missing.start += chunk.len() as u64;
                let target = replica.clone();
                let name = name.clone();
                self.on_disk(move |_| Ok(target.append(&name, &chunk)?)).await?;
                // As in a rebuild, only a lack of progress counts as lag.
                self.searchable_until.store(self.runtime.now().0, Ordering::Relaxed);
            }
        }
        Ok(true)
    }

    async fn call(&self, peer: &str, request: CopyRequest, timeout: Duration) -> Option<Vec<u8>> {
        self.peers.call(peer, serde_json::to_vec(&request).ok()?, timeout).await
    }

    fn on_disk<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Path) -> Result<T, IndexError> + Send + 'static,
    ) -> BoxFuture<Result<T, IndexError>> {
        let directory = self.options.directory.clone();
        let runtime = self.runtime.clone();
        Box::pin(async move { run_blocking(&*runtime, move || work(&directory)).await })
    }
}
