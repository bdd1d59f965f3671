//! Shards and API state inside the test's process, for tests that need to call the routes directly.

use std::sync::Arc;

use holdfast_api::ApiState;
use holdfast_api::auth::creations::CreationsPerMinute;
use holdfast_api::auth::token::Signer;
use holdfast_api::http::address::TrustedProxies;
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard::fence::CheckPace;
use holdfast_shard::{LocalSettings, Options, Shards};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_store::rows::{Rows, embedded};
use tempfile::TempDir;

/// Four shards on an empty embedded store.
pub struct InProcess {
    pub shards: Shards,
    pub rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    _directory: Option<TempDir>,
}

impl InProcess {
    pub async fn start() -> Self {
        Self::start_wrapped(|rows| rows).await
    }

    pub async fn start_wrapped(wrap: fn(Arc<dyn Rows>) -> Arc<dyn Rows>) -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        let rows: Arc<dyn Rows> = embedded::open(embedded::Options::new(directory.path())).expect("a store");
        Self { _directory: Some(directory), ..Self::start_on(SystemRuntime::start(), wrap(rows)).await }
    }

    /// With another clock and store.
    pub async fn start_on(runtime: Arc<dyn Runtime>, rows: Arc<dyn Rows>) -> Self {
        let options = Options { shards: 4, fence_check_pace: CheckPace::default() };
        let outbound = Arc::new(NoOutbound);
        let local = LocalSettings::default();
        let shards =
            holdfast_shard::start_with(runtime.clone(), rows.clone(), options, outbound, local).await;
        Self { shards: shards.expect("shards"), rows, runtime, _directory: None }
    }

    /// The state of a new node or edge in front of these shards.
    pub fn api(&self) -> Arc<ApiState> {
        let router = self.shards.router.clone();
        let signer = Signer::new(&router.secret());
        let limits = (CreationsPerMinute { per_address: 0, per_node: 0 }, TrustedProxies::new(Vec::new()));
        ApiState::new(router, signer, self.runtime.clone(), Arc::new(drop), limits, None)
    }
}
