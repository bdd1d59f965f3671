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
use holdfast_cassandra::{Cassandra, unchecked};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::event::{Actor, EventKind, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard::fence::CheckPace;
use holdfast_shard::generation::GenerationError;
use holdfast_shard::{LocalSettings, Shards, StartError};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_shard_api::{ApplyError, EventPage, Principal, Receipt, RequestError, StaffRouter};
use holdfast_store::cluster_rows::{Cluster, KEY};
use holdfast_store::rows::{Rows, Table};

use crate::keyspace;
use crate::salted_rows::SaltedRows;

/// The result of a command.
pub type Answer = Result<Receipt, RequestError>;

/// Constants shared by all nodes.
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
    /// Uses a random salt.
    pub fn new(points: Vec<String>) -> Self {
        let (options, salt) =
            runtime().block_on(async { (keyspace::prepared(points).await, SystemRuntime::start().random()) });
        Self::on(options, salt)
    }

    /// Uses the given salt.
    pub fn on(options: Options, salt: u128) -> Self {
        Self { options, salt }
    }

    /// A deterministic session id.
    pub fn session(&self, number: u64) -> SessionId {
        SessionId((self.salt ^ u128::from(number)).to_be_bytes())
    }

    /// Runs a node until the closure returns, then drops all its tasks.
    pub fn live<T>(&self, test_body: impl AsyncFnOnce(Node) -> T) -> T {
        runtime().block_on(async { test_body(self.node().await).await })
    }

    /// Starts a node.
    pub async fn node(&self) -> Node {
        self.node_with(CheckPace::default()).await
    }

    /// Starts a node with custom fence check pacing.
    pub async fn node_with(&self, fence_checks: CheckPace) -> Node {
        self.node_over(fence_checks, |rows| rows).await
    }

    /// Starts a node whose store is wrapped by `over`.
    pub async fn node_over(
        &self,
        fence_checks: CheckPace,
        over: impl FnOnce(Arc<dyn Rows>) -> Arc<dyn Rows>,
    ) -> Node {
        let store = Cassandra::open(SystemRuntime::start(), self.options.clone(), unchecked());
        store.reachable().await;
        let rows = Arc::new(SaltedRows { store, salt: self.salt });
        self.found(&*rows).await;
        let how = holdfast_shard::Options { shards: Harness::SHARDS, fence_checks };
        let test_runtime =
            Arc::new(TestRuntime { real: SystemRuntime::start(), gave_up: AtomicBool::new(false) });
        let shards = started(&test_runtime, &over(rows.clone()), how).await;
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
    async fn found(&self, rows: &dyn Rows) {
        let generation = 1 + (u32::try_from(self.salt >> 100).expect("28 bits fit in u32") & 0x7_ffff);
        let shards = Harness::SHARDS;
        let secret = [7; 32];
        let replication = None;
        let cluster = Cluster { generation, fenced_below: generation, shards, secret, replication };
        let key = (Bytes::from_static(KEY.0), Bytes::from_static(KEY.1));
        // A retry either finds the row or creates it.
        while rows.compare_and_set(Table::Cluster, key.clone(), None, cluster.bytes()).await.is_err() {}
    }
}

/// Starts the shards. If claiming a generation times out on a busy server, retries with the next one.
async fn started(
    test_runtime: &Arc<TestRuntime>,
    rows: &Arc<dyn Rows>,
    how: holdfast_shard::Options,
) -> Shards {
    loop {
        let (outside, local) = (Arc::new(NoOutbound), LocalSettings::default());
        match holdfast_shard::start_reaching(test_runtime.clone(), rows.clone(), how, outside, local).await {
            Ok(shards) => return shards,
            Err(StartError::Generation(GenerationError::Store(_)) | StartError::Config(_)) => {}
            Err(error) => panic!("the node failed to start: {error}"),
        }
    }
}

/// A running node.
pub struct Node {
    /// The entry point for requests.
    pub router: Arc<dyn StaffRouter>,
    /// The generation that it claimed.
    pub generation: u32,
    /// Its store.
    pub rows: Arc<SaltedRows>,
    test_runtime: Arc<TestRuntime>,
}

impl Node {
    /// Sends a command with a message id.
    pub async fn ask(&self, who: Principal, session: SessionId, id: &str, act: Act) -> Answer {
        let ask = ActRequest { by: who.by.clone(), id: MessageId(id.into()), after: None, act };
        self.router.ask(who, session, ask).await
    }

    /// Creates a session with a customer in it.
    pub async fn create(&self, session: SessionId) -> Answer {
        let init = SessionInit {
            service: "support".into(),
            unit: "demo".into(),
            config: 1,
            contact: BTreeMap::new(),
            identity: None,
            creator: Actor::Party(PartyId(1)),
            data: BTreeMap::new(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        let act = Act::Create { init: Box::new(init), customer: Some("Cleo".into()), text: None };
        self.ask(customer(), session, "create", act).await
    }

    /// Sends a message as the customer.
    pub async fn say(&self, session: SessionId, id: &str, text: &str) -> Answer {
        let act = Act::say(text, Audience::All);
        self.ask(customer(), session, id, act).await
    }

    /// Runs a query, and retries if a busy server times out.
    pub async fn query<T>(&self, ask: impl AsyncFn(&dyn StaffRouter) -> Result<T, RequestError>) -> T {
        loop {
            match ask(self.router.as_ref()).await {
                Ok(answer) => return answer,
                Err(RequestError::Unknown | RequestError::Busy { .. }) => {
                    self.pause(Duration::from_millis(20)).await
                }
                Err(error) => panic!("the query was rejected: {error}"),
            }
        }
    }

    /// A session's first events.
    pub async fn page(&self, session: SessionId) -> EventPage {
        self.query(async |router| router.page(auditor(), session, Seq(0), 500).await).await
    }

    /// The customer's messages, in order.
    pub async fn texts(&self, session: SessionId) -> Vec<String> {
        let page = self.page(session).await;
        let messages = page.events.iter().filter(|event| event.id.is_some());
        let messages = messages.filter_map(|event| match &event.what {
            EventKind::Message { text, .. } => Some(text.clone()),
            _ => None,
        });
        messages.collect()
    }

    /// Whether the node has requested its own exit.
    pub fn gave_up(&self) -> bool {
        self.test_runtime.gave_up.load(Ordering::SeqCst)
    }

    /// Sleeps on the node's runtime.
    pub async fn pause(&self, time: Duration) {
        self.test_runtime.sleep(time).await;
    }
}

/// The customer who created a session.
pub fn customer() -> Principal {
    Principal { by: Actor::Party(PartyId(1)), roles: Vec::new(), units: Vec::new(), is_in_background: false }
}

/// A principal with full read access.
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
    gave_up: AtomicBool,
}

impl Runtime for TestRuntime {
    fn now(&self) -> Time {
        self.real.now()
    }

    fn monotonic(&self) -> u64 {
        self.real.monotonic()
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
        self.gave_up.store(true, Ordering::SeqCst);
    }

    fn random(&self) -> u128 {
        self.real.random()
    }
}
