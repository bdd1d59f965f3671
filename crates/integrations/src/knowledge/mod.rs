//! The knowledge base on a node: the stored articles, their index in memory, and the requests to models that
//! use them. While no service uses articles, it reads the store only for the editor.

pub mod assist;
pub mod embeddings;
pub mod search;
mod store;

use std::sync::{Arc, Weak};
use std::time::Duration;

use holdfast_config::center::Center;
use holdfast_config::center::integrations::BotProtocol;
use holdfast_config_store::documents::VersionedDocument;
use holdfast_config_store::off_thread;
use holdfast_knowledge::catalog::{Catalog, Manifest};
use holdfast_knowledge::index::{Index, IndexError};
use holdfast_runtime::Runtime;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::background::JournalSource;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::{ReadError, Table, WriteError};
use parking_lot::Mutex;

use self::embeddings::LoadedPass;
use self::search::Library;
pub use self::store::drop_lost_articles;
use crate::{Failure, Outbound};

/// How often a node checks for changes that another node made.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after a failed check or embedding pass.
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// Why the knowledge base cannot be read, changed or embedded.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
    #[error(transparent)]
    Request(#[from] RequestError),
    #[error(transparent)]
    Index(#[from] IndexError),
    #[error(transparent)]
    Model(#[from] Failure),
    #[error("a row of the knowledge base is missing or damaged; restore the whole table `config`")]
    Damaged,
    #[error("another version was stored first")]
    Conflict,
    #[error("the vectors would take more than 128 MiB; use a model with fewer dimensions, or fewer articles")]
    TooManyVectors,
}

/// A node's knowledge base.
pub struct Knowledge {
    pub outbound: Outbound,
    source: Arc<dyn JournalSource>,
    state: Mutex<State>,
    /// Each makes concurrent callers wait for the first, instead of repeating its work.
    load_lock: tokio::sync::Mutex<()>,
    index_lock: tokio::sync::Mutex<()>,
    vectors_lock: tokio::sync::Mutex<()>,
}

#[derive(Clone, Default)]
struct State {
    catalog: Arc<Catalog>,
    /// It may be of an earlier version than `catalog`.
    index: Option<Arc<Index>>,
    loaded_pass: Arc<LoadedPass>,
}

/// What a background task keeps up to date. Loading vectors must not delay the hiding of an article.
#[derive(Clone, Copy)]
enum RefreshTarget {
    Articles,
    Vectors,
}

impl Knowledge {
    /// Starts the background tasks, and lets bots use the result.
    pub fn start(outbound: &Outbound, source: Arc<dyn JournalSource>) -> Arc<Self> {
        let runtime = source.runtime();
        let knowledge = Arc::new(Self {
            outbound: outbound.clone(),
            source,
            state: Mutex::default(),
            load_lock: tokio::sync::Mutex::default(),
            index_lock: tokio::sync::Mutex::default(),
            vectors_lock: tokio::sync::Mutex::default(),
        });
        outbound.0.knowledge.send_replace(Arc::downgrade(&knowledge));
        for target in [RefreshTarget::Articles, RefreshTarget::Vectors] {
            runtime.spawn(Box::pin(keep_refreshed(Arc::downgrade(&knowledge), runtime.clone(), target)));
        }
        knowledge
    }

    fn state(&self) -> State {
        self.state.lock().clone()
    }

    /// The active configuration.
    pub fn center(&self) -> Arc<Center> {
        self.source.center()
    }

    /// The newest version in the store.
    pub async fn latest_catalog(&self) -> Result<Arc<Catalog>, Error> {
        let _turn = self.load_lock.lock().await;
        let rows = self.source.rows();
        let known = self.state().catalog;
        let Some(version) = store::VERSIONS.newer_than(&*rows, known.version).await? else {
            return Ok(known);
        };
        let catalog = Arc::new(store::read_catalog(&*rows, &version, &known).await?);
        self.activate(catalog.clone());
        Ok(catalog)
    }

    fn activate(&self, catalog: Arc<Catalog>) {
        let mut state = self.state.lock();
        if catalog.version > state.catalog.version {
            state.catalog = catalog;
        }
    }

    /// One version.
    pub async fn catalog_at(&self, version: u64) -> Result<Option<Catalog>, Error> {
        let rows = self.source.rows();
        let known = self.state().catalog;
        let Some(version) = store::VERSIONS.version(&*rows, version).await? else { return Ok(None) };
        store::read_catalog(&*rows, &version, &known).await.map(Some)
    }

    /// The author and time of an existing version.
    pub async fn manifest(&self, version: u64) -> Result<Manifest, Error> {
        let stored = store::VERSIONS.version(&*self.source.rows(), version).await?;
        store::decode(stored.ok_or(Error::Damaged)?.text.as_bytes())
    }

    /// Stores the version that follows `base`. This node's searches find it when the call returns.
    pub async fn commit(&self, base: &Catalog, next: Catalog, author: String) -> Result<(), Error> {
        store_version(&*self.source, base, &next, author).await?;
        self.activate(Arc::new(next));
        if is_used(&self.center()) {
            self.index().await?;
        }
        Ok(())
    }

    /// The index of the newest version that this node has loaded.
    async fn index(&self) -> Result<Arc<Index>, Error> {
        let _turn = self.index_lock.lock().await;
        let State { catalog, index, .. } = self.state();
        if let Some(index) = index.filter(|index| index.version() == catalog.version) {
            return Ok(index);
        }
        let index = Arc::new(run_blocking(&self.outbound, move || Index::build(catalog)).await??);
        self.state.lock().index = Some(index.clone());
        Ok(index)
    }

    /// What a search needs. Only the first call reads the store.
    pub async fn library(&self) -> Result<Library, Error> {
        let index = match self.state().index {
            Some(index) => index,
            None => {
                self.latest_catalog().await?;
                self.index().await?
            }
        };
        let (State { catalog, loaded_pass, .. }, center) = (self.state(), self.center());
        Ok(Library {
            outbound: self.outbound.clone(),
            vectors: loaded_pass.vectors(&center),
            center,
            catalog,
            index,
        })
    }

    /// An unused part is dropped together with its watch, so that it is loaded again when it is next used.
    async fn refresh(&self, target: RefreshTarget, watch: &mut Option<Watch>) -> Result<(), Error> {
        let center = self.center();
        let new_watch = |of: VersionedDocument| self.source.watch(Table::Config, &[of.0.as_bytes()]);
        match target {
            RefreshTarget::Articles if is_used(&center) => {
                watch
                    .get_or_insert_with(|| new_watch(store::VERSIONS))
                    .refresh(self.latest_catalog())
                    .await?;
                self.index().await?;
            }
            RefreshTarget::Vectors if embeddings::is_configured(&center) => {
                watch.get_or_insert_with(|| new_watch(store::PASSES)).refresh(self.load_vectors()).await?;
            }
            RefreshTarget::Articles => (self.state.lock().index, *watch) = (None, None),
            RefreshTarget::Vectors => (self.state.lock().loaded_pass, *watch) = (Arc::default(), None),
        }
        Ok(())
    }
}

/// Stores the version that follows `base`, whole or not at all.
pub async fn store_version(
    source: &dyn JournalSource,
    base: &Catalog,
    next: &Catalog,
    author: String,
) -> Result<(), Error> {
    let rows = source.rows();
    let time = source.runtime().now().0;
    if let Some(rejection) = rows.input_rejection() {
        return Err(WriteError::Rejected(rejection).into());
    }
    store::put_articles(&*rows, base, next).await?;
    let manifest = Manifest { time, author, articles: next.entries().map(|entry| entry.hash).collect() };
    let text = serde_json::to_string(&manifest).map_err(|_| Error::Damaged)?;
    if store::VERSIONS.commit(&*rows, next.version, text).await? { Ok(()) } else { Err(Error::Conflict) }
}

fn is_used(center: &Center) -> bool {
    embeddings::is_configured(center)
        || center.services.values().any(|service| service.answer_bot || service.assist)
        || center.bots.values().any(|bot| matches!(bot.protocol, BotProtocol::Knowledge(_)))
        || center
            .bots
            .values()
            .any(|bot| matches!(&bot.protocol, BotProtocol::Llm(llm) if llm.search_articles))
}

async fn keep_refreshed(knowledge: Weak<Knowledge>, runtime: Arc<dyn Runtime>, target: RefreshTarget) {
    let mut watch = None;
    while let Some(knowledge) = knowledge.upgrade() {
        let result = knowledge.refresh(target, &mut watch).await;
        drop(knowledge);
        runtime.sleep(delay_after(result)).await;
    }
}

fn delay_after(result: Result<(), Error>) -> Duration {
    let Err(error) = result else { return CHECK_INTERVAL };
    tracing::warn!(%error, "cannot update the knowledge base; retrying");
    RETRY_DELAY
}

async fn run_blocking<T: Send + 'static>(
    outbound: &Outbound,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Error> {
    off_thread(&*outbound.0.runtime, work).await.ok_or(Error::Request(RequestError::Closing))
}
