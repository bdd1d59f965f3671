//! The configuration as the console reads and edits it. `holdfast_config_editor` does the work; this module stores
//! the result, caches parsed versions, and keeps parsing off the async threads.

mod backtest;
mod changes;
mod entries;
mod flows;
mod history;
mod public_url;
mod submit;

use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};

use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config_editor::Snapshot;
use holdfast_shard_api::StaffRouter;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use utoipa::ToSchema;

pub use self::changes::{BaseVersion, RetentionEstimates, ops_routes};
pub use self::public_url::{Listeners, public_url};
pub use self::submit::{ConfigError, Outcome, Submission, submit};
use crate::policy::ApiState;
use crate::resource::{Routes, SharedState};
use crate::routes::RouteState;

/// Parsed versions that are kept. One with 5,000 agents takes tens of megabytes.
const CACHED_VERSIONS: usize = 4;

/// A version, and the storage level when it was read. A raise adds keys to the texts.
type CacheKey = (u64, u32);
/// Threads that may parse or compare versions at once, and requests that may wait for one.
const CONCURRENT_JOBS: usize = 2;
const QUEUED_JOBS_MAX: usize = 64;

pub(super) fn routes() -> Routes {
    entries::routes()
        .merge(flows::routes())
        .merge(history::routes())
        .merge(changes::routes())
        .merge(backtest::routes())
}

/// What the admin console may do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ConsoleMode {
    /// Everything.
    #[default]
    Edit,
    /// Everything except changing the configuration.
    ReadOnly,
    /// The staff listener serves neither the console nor the admin API.
    Off,
}

/// A node's state for the configuration routes.
pub struct Console {
    mode: OnceLock<ConsoleMode>,
    listeners: OnceLock<Listeners>,
    /// The most recently used first.
    snapshots: Mutex<VecDeque<(CacheKey, Arc<Snapshot>)>>,
    /// Held while a version is read, so that concurrent requests parse it once.
    read_lock: tokio::sync::Mutex<()>,
    running: Arc<Semaphore>,
    admitted: Semaphore,
}

impl Default for Console {
    fn default() -> Self {
        Self {
            mode: OnceLock::new(),
            listeners: OnceLock::new(),
            snapshots: Mutex::default(),
            read_lock: tokio::sync::Mutex::default(),
            running: Arc::new(Semaphore::new(CONCURRENT_JOBS)),
            admitted: Semaphore::new(CONCURRENT_JOBS + QUEUED_JOBS_MAX),
        }
    }
}

impl Console {
    /// Takes the setting `admin.console`, before the listeners start.
    pub fn set_mode(&self, mode: ConsoleMode) {
        self.mode.get_or_init(|| mode);
    }

    /// Takes the addresses from which the default public URL is derived.
    pub fn set_listeners(&self, listeners: Listeners) {
        self.listeners.get_or_init(|| listeners);
    }

    /// The setting `admin.console`.
    #[must_use]
    pub fn mode(&self) -> ConsoleMode {
        self.mode.get().copied().unwrap_or_default()
    }

    fn cached(&self, key: CacheKey) -> Option<Arc<Snapshot>> {
        let mut snapshots = self.snapshots.lock();
        let index = snapshots.iter().position(|(known, _)| *known == key)?;
        snapshots.make_contiguous()[..=index].rotate_right(1);
        snapshots.front().map(|(_, snapshot)| snapshot.clone())
    }

    /// Returns the version that it displaces.
    fn insert_cached(&self, key: CacheKey, snapshot: Arc<Snapshot>) -> Option<Arc<Snapshot>> {
        let mut snapshots = self.snapshots.lock();
        snapshots.push_front((key, snapshot));
        snapshots.remove(CACHED_VERSIONS).map(|(_, displaced)| displaced)
    }
}

/// Middleware of the staff listener that hides the console and the admin API when they are off.
pub async fn hide_if_off(
    State(state): SharedState,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let path = request.uri().path();
    let is_page =
        path.strip_prefix("/admin").is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', '.']));
    if RouteState::get_or_init(&state).console.mode() == ConsoleMode::Off
        && (is_page || super::is_admin_path(path))
    {
        return Err(Code::NotFound.into());
    }
    Ok(next.run(request).await)
}

/// The stored versions, as a request reaches them.
#[derive(Clone, Copy)]
struct Versions<'a> {
    state: &'a ApiState,
    router: &'a dyn StaffRouter,
}

impl Versions<'_> {
    /// The active version, after checking the store for one that another node has just applied.
    async fn newest(self) -> u64 {
        self.router.refresh_center().await;
        self.router.center().version
    }

    async fn active(self) -> Result<(u64, Arc<Snapshot>), Problem> {
        let version = self.newest().await;
        Ok((version, self.get(version).await?))
    }

    /// Version 0 is the empty configuration.
    async fn get(self, version: u64) -> Result<Arc<Snapshot>, Problem> {
        let (console, key) =
            (&RouteState::get_or_init(self.state).console, (version, self.router.center().level));
        if let Some(snapshot) = console.cached(key) {
            return Ok(snapshot);
        }
        let _admitted = self.admit()?;
        let _guard = console.read_lock.lock().await;
        if let Some(snapshot) = console.cached(key) {
            return Ok(snapshot);
        }
        let text = match version {
            0 => String::new(),
            _ => self.router.center_text(Some(version)).await?.ok_or_else(|| no_version(version))?.1,
        };
        let snapshot =
            Arc::new(self.run_blocking(move || Snapshot::parse(&text)).await?.map_err(|line| {
                let detail = format!("This release cannot read line {line} of version {version}.");
                Problem { detail: detail.into(), ..Code::InvalidConfig.into() }
            })?);
        self.cache(key, snapshot.clone());
        Ok(snapshot)
    }

    fn cache(self, key: CacheKey, snapshot: Arc<Snapshot>) {
        if let Some(displaced) = RouteState::get_or_init(self.state).console.insert_cached(key, snapshot) {
            // Freeing a large version takes milliseconds.
            self.state.runtime.spawn_blocking(Box::new(move || drop(displaced)));
        }
    }

    fn admit(&self) -> Result<tokio::sync::SemaphorePermit<'_>, Problem> {
        RouteState::get_or_init(self.state)
            .console
            .admitted
            .try_acquire()
            .map_err(|_| crate::http::meter::reject_as_busy("turns", 1_000))
    }

    /// Runs work whose cost grows with the size of the configuration.
    async fn run_blocking<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let _admitted = self.admit()?;
        let running = RouteState::get_or_init(self.state)
            .console
            .running
            .clone()
            .acquire_owned()
            .await
            .map_err(|_| Code::Closing)?;
        // The thread keeps the permit, because it continues when the client disconnects.
        self.state.run_blocking(move || (work(), running).0).await
    }
}

fn no_version(version: impl std::fmt::Display) -> Problem {
    Problem::field(Code::NotFound, "version", format!("There is no version {version} of the configuration."))
}
