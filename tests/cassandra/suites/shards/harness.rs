//! Runs nodes one after another, without listeners: tests call the router directly. Each test uses its own
//! partition keys and generations. Dropping a node's runtime simulates a crash.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{Audience, MessageId, PartyId, Seq, SessionId, Time};
use holdfast_cassandra::options::Options;
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::event::{Actor, EventKind, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard::fence::CheckPace;
use holdfast_shard::generation::GenerationError;
use holdfast_shard::{LocalSettings, Shards, StartError};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_shard_api::{ApplyError, EventPage, Principal, Receipt, RequestError, StaffRouter};
use holdfast_store::cluster_rows::{ClusterRow, ROW_KEY};
use holdfast_store::rows::{Rows, Table};

use crate::keyspace;
use crate::salted_rows::SaltedRows;

pub type CommandResult = Result<Receipt, RequestError>;

pub struct Harness;

impl Harness {
    /// The number of shards. It is small, so that each shard has several sessions.
    pub const SHARDS: u16 = 4;
}

/// A contact center with rate limits that the tests never reach.
const CENTER: &str = r#"
[service_defaults]
leave_message = false
ask_rating = false
inbox = false
[unit.demo]
title = "Demo"
[queue.support]
unit = "demo"
[service.support]
unit = "demo"
queue = "support"
limits = { events_per_second = 1000000, burst = 1000000 }
"#;

/// An isolated part of the store, shared by successive nodes.
#[derive(Clone)]
pub struct Run {
    options: Options,
    salt: u128,
}

impl Run {
    pub fn new(points: Vec<String>) -> Self {
        let (options, salt) = runtime()
            .block_on(async { (keyspace::shared_keyspace(points).await, SystemRuntime::start().random()) });
        Self::with_salt(options, salt)
    }

    pub fn with_salt(options: Options, salt: u128) -> Self {
        Self { options, salt }
    }

    /// A deterministic session id.
    pub fn session_id(&self, number: u64) -> SessionId {
        SessionId((self.salt ^ u128::from(number)).to_be_bytes())
    }

    /// Runs a node until the closure returns, then drops all its tasks.
    pub fn with_running_node<T>(&self, test_body: impl AsyncFnOnce(Node) -> T) -> T {
        runtime().block_on(async { test_body(self.start_node().await).await })
    }

    pub async fn start_node(&self) -> Node {
        self.start_node_with(CheckPace::default()).await
    }

    pub async fn start_node_with(&self, fence_checks: CheckPace) -> Node {
        self.start_node_wrapped(fence_checks, |rows| rows).await
    }

    /// Starts a node whose store is wrapped by `wrap`.
    pub async fn start_node_wrapped(
        &self,
        fence_checks: CheckPace,
        wrap: impl FnOnce(Arc<dyn Rows>) -> Arc<dyn Rows>,
    ) -> Node {
        let store = Cassandra::open(SystemRuntime::start(), self.options.clone(), no_check());
        store.wait_until_available().await;
        let rows = Arc::new(SaltedRows { store, salt: self.salt });
        self.bootstrap(&*rows).await;
        let options = holdfast_shard::Options { shards: Harness::SHARDS, fence_check_pace: fence_checks };
        let test_runtime =
            Arc::new(TestRuntime { real: SystemRuntime::start(), has_terminated: AtomicBool::new(false) });
        let shards = start_shards(&test_runtime, &wrap(rows.clone()), options).await;
        let router = shards.router;
        let generation = shards.generation;
        // Retry after an unknown outcome, until some node has applied the configuration.
        while router.center().version == 0 {
            let applied = router.apply_center(0, CENTER.into()).await;
            assert!(
                !matches!(applied, Err(ApplyError::Invalid(_))),
                "the configuration is invalid: {applied:?}"
            );
        }
        Node { router, generation, rows, test_runtime }
    }

    /// Starts this run at a generation derived from the salt, because fence keys are not salted.
    async fn bootstrap(&self, rows: &dyn Rows) {
        let generation = 1 + (u32::try_from(self.salt >> 100).expect("28 bits fit in u32") & 0x7_ffff);
        let shard_count = Harness::SHARDS;
        let secret = [7; 32];
        let replication = None;
        let cluster = ClusterRow { generation, fenced_below: generation, shard_count, secret, replication };
        let key = (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1));
        // A retry either finds the row or creates it.
        while rows.compare_and_set(Table::Cluster, key.clone(), None, cluster.to_bytes()).await.is_err() {}
    }
}

/// Starts the shards. If claiming a generation times out on a busy server, retries with the next one.
async fn start_shards(
    test_runtime: &Arc<TestRuntime>,
    rows: &Arc<dyn Rows>,
    options: holdfast_shard::Options,
) -> Shards {
    loop {
        let (outbound, local) = (Arc::new(NoOutbound), LocalSettings::default());
        match holdfast_shard::start_with(test_runtime.clone(), rows.clone(), options, outbound, local).await {
            Ok(shards) => return shards,
            Err(StartError::Generation(GenerationError::Store(_)) | StartError::Config(_)) => {}
            Err(error) => panic!("the node failed to start: {error}"),
        }
    }
}

pub struct Node {
    /// The entry point for requests.
    pub router: Arc<dyn StaffRouter>,
    pub generation: u32,
    pub rows: Arc<SaltedRows>,
    test_runtime: Arc<TestRuntime>,
}

impl Node {
    pub async fn submit(
        &self,
        principal: Principal,
        session: SessionId,
        id: &str,
        act: Act,
    ) -> CommandResult {
        let request = ActRequest { by: principal.by.clone(), id: MessageId(id.into()), known_seq: None, act };
        self.router.act(principal, session, request).await
    }

    pub async fn create_session(&self, session: SessionId) -> CommandResult {
        let init = SessionInit {
            service: "support".into(),
            unit: "demo".into(),
            config_version: 1,
            contact_attributes: BTreeMap::new(),
            signed_subject: None,
            creator: Actor::Party(PartyId(1)),
            data: BTreeMap::new(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        let act =
            Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None };
        self.submit(customer(), session, "create", act).await
    }

    /// Sends a message as the customer.
    pub async fn send_text(&self, session: SessionId, id: &str, text: &str) -> CommandResult {
        let act = Act::message(text, Audience::All);
        self.submit(customer(), session, id, act).await
    }

    /// Runs a query, and retries if a busy server times out.
    pub async fn query<T>(&self, run_query: impl AsyncFn(&dyn StaffRouter) -> Result<T, RequestError>) -> T {
        loop {
            match run_query(self.router.as_ref()).await {
                Ok(answer) => return answer,
                Err(RequestError::Unknown | RequestError::Busy { .. }) => {
                    self.pause(Duration::from_millis(20)).await
                }
                Err(error) => panic!("the query was rejected: {error}"),
            }
        }
    }

    pub async fn first_page(&self, session: SessionId) -> EventPage {
        self.query(async |router| router.page(auditor(), session, Seq(0), 500).await).await
    }

    pub async fn customer_texts(&self, session: SessionId) -> Vec<String> {
        let page = self.first_page(session).await;
        let messages = page.events.iter().filter(|event| event.request_id.is_some());
        let messages = messages.filter_map(|event| match &event.kind {
            EventKind::Message { text, .. } => Some(text.clone()),
            _ => None,
        });
        messages.collect()
    }

    pub fn has_requested_exit(&self) -> bool {
        self.test_runtime.has_terminated.load(Ordering::SeqCst)
    }

    pub async fn pause(&self, time: Duration) {
        self.test_runtime.sleep(time).await;
    }
}

/// The customer who created a session.
pub fn customer() -> Principal {
    Principal { by: Actor::Party(PartyId(1)), roles: Vec::new(), units: Vec::new(), is_in_background: false }
}

fn auditor() -> Principal {
    let by = Actor::Integration("auditor".into());
    Principal {
        by,
        roles: vec![StaffRole::Supervisor, StaffRole::Admin],
        units: vec!["demo".into()],
        is_in_background: false,
    }
}

/// Builds the Tokio runtime for one node.
pub fn runtime() -> tokio::runtime::Runtime {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    builder.worker_threads(2).enable_all().build().expect("the runtime should be built")
}

/// The real runtime, except that `terminate` sets a flag instead of exiting.
struct TestRuntime {
    real: Arc<dyn Runtime>,
    has_terminated: AtomicBool,
}

impl Runtime for TestRuntime {
    fn now(&self) -> Time {
        self.real.now()
    }

    fn monotonic_nanos(&self) -> u64 {
        self.real.monotonic_nanos()
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        self.real.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        self.real.sleep(wait)
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        self.real.spawn_blocking(work);
    }

    fn terminate(&self, _: &str) {
        self.has_terminated.store(true, Ordering::SeqCst);
    }

    fn random(&self) -> u128 {
        self.real.random()
    }
}
