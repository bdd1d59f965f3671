//! The test harness for a single node: shards on an in-memory disk, without listeners, and helpers that use
//! its router as a client would. The node runs until its Tokio runtime is dropped.

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Role, Seq, SessionId, Time};
use holdfast_config::center::StaffRole;
use holdfast_domain::agent::event::{AgentAct, Stage};
use holdfast_domain::session::event::{Actor, Event, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard_api::{AgentSummary, Principal, Receipt, RequestError, StaffRouter};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};

use crate::start;

/// Few shards, so that each has several sessions.
pub const SHARDS: u16 = 4;

/// A configuration whose rate limits are never reached.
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

pub fn center_with_agents() -> String {
    let agent = |name: &&str| {
        let hash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA";
        format!(
            "[agent.{name}]\nnick = \"{name}\"\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [\"support\"]\n\
             capacity = 2\npassword_hash = \"{hash}\"\n"
        )
    };
    format!("{CENTER}{}", ["ann", "ben", "sue"].iter().map(agent).collect::<String>())
}

/// The system clock, which a test can advance. Advancing it also ends sleeps.
pub struct Clock {
    real: Arc<dyn Runtime>,
    advanced_ms: AtomicU64,
    wall_offset_ms: AtomicI64,
    moved: tokio::sync::Notify,
}

impl Clock {
    pub fn new() -> Arc<Self> {
        let advanced_ms = AtomicU64::new(0);
        let set = AtomicI64::new(0);
        Arc::new(Self {
            real: SystemRuntime::start(),
            advanced_ms,
            wall_offset_ms: set,
            moved: tokio::sync::Notify::new(),
        })
    }

    /// Advances both the wall clock and monotonic time.
    pub fn advance(&self, millis: u64) {
        self.advanced_ms.fetch_add(millis, Ordering::SeqCst);
        self.moved.notify_waiters();
    }

    /// Sets the wall clock's offset in milliseconds, which may be negative.
    pub fn set_wall_offset(&self, ahead: i64) {
        self.wall_offset_ms.store(ahead, Ordering::SeqCst);
    }

    pub fn runtime(self: &Arc<Self>) -> Arc<dyn Runtime> {
        Arc::new(ClockRuntime(self.clone()))
    }
}

struct ClockRuntime(Arc<Clock>);

impl Runtime for ClockRuntime {
    fn now(&self) -> Time {
        let passed = self.0.real.now().plus(self.0.advanced_ms.load(Ordering::SeqCst));
        passed.shifted(self.0.wall_offset_ms.load(Ordering::SeqCst))
    }

    fn monotonic_nanos(&self) -> u64 {
        self.0.real.monotonic_nanos() + self.0.advanced_ms.load(Ordering::SeqCst) * 1_000_000
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        self.0.real.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        let clock = self.0.clone();
        let passed = clock.real.now().0 + clock.advanced_ms.load(Ordering::SeqCst);
        let until = passed + u64::try_from(wait.as_millis()).unwrap();
        Box::pin(async move {
            loop {
                let moved = clock.moved.notified();
                let now = clock.real.now().0 + clock.advanced_ms.load(Ordering::SeqCst);
                if now >= until {
                    return;
                }
                let rest = clock.real.sleep(Duration::from_millis(until - now));
                futures_util::future::select(Box::pin(moved), rest).await;
            }
        })
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        self.0.real.spawn_blocking(work);
    }

    fn terminate(&self, reason: &str) {
        eprintln!("the node gives up: {reason}");
    }

    fn random(&self) -> u128 {
        self.0.real.random()
    }
}

/// Runs a future on a new Tokio runtime. All tasks that it spawned end with it, as in a process exit.
pub fn run_process<T>(task: impl Future<Output = T>) -> T {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(task)
}

pub struct Node {
    pub router: Arc<dyn StaffRouter>,
    pub store: Arc<Embedded>,
}

impl Node {
    /// Starts a node on this disk. Fails if the disk dies during the start.
    pub async fn start(disk: &Disk, clock: &Arc<Clock>) -> Result<Self, String> {
        let options = Options {
            reserve_bytes: 0,
            cache_bytes: 1 << 20,
            on_fatal: Arc::new(|_| ()),
            ..Options::new("unused")
        };
        let store = open_at(Box::new(disk.clone()), options).map_err(|e| e.to_string())?;
        Self::start_on(store, clock).await
    }

    pub async fn start_on(store: Arc<Embedded>, clock: &Arc<Clock>) -> Result<Self, String> {
        let shards = start(clock.runtime(), store.clone(), SHARDS).await.map_err(|e| e.to_string())?;
        let router = shards.router;
        if router.center().version == 0 {
            router.apply_center(0, center_with_agents()).await.map_err(|e| e.to_string())?;
        }
        Ok(Self { router, store })
    }

    /// Sends an act, given as its message id, `after` seq and content.
    pub async fn submit(
        &self,
        principal: &Principal,
        session: SessionId,
        input: (&str, Option<u64>, Act),
    ) -> ActResult {
        let (id, after, act) = input;
        let request =
            ActRequest { by: principal.by.clone(), id: MessageId(id.into()), known_seq: after.map(Seq), act };
        self.router.act(principal.clone(), session, request).await
    }

    /// Creates a session with a customer in it.
    pub async fn create(&self, session: SessionId) -> ActResult {
        self.submit(&customer(), session, ("create", None, create_act())).await
    }

    /// Sends a message, given as its id, `after` seq and text.
    pub async fn send_text(
        &self,
        principal: &Principal,
        session: SessionId,
        message: (&str, Option<u64>, &str),
    ) -> ActResult {
        let (id, after, text) = message;
        let act = Act::message(text, Audience::All);
        self.submit(principal, session, (id, after, act)).await
    }

    /// Adds an agent to a session, by an integration's request.
    pub async fn join(&self, agent: &str, session: SessionId, id: &str) -> ActResult {
        let act = Act::Join {
            role: Role::Agent,
            nick: agent.into(),
            agent: Some(AgentId(agent.into())),
            audience: Audience::All,
            invitation_holder: None,
        };
        self.submit(&auditor(), session, (id, None, act)).await
    }

    /// All events of a session that a supervisor can see.
    pub async fn events(&self, session: SessionId) -> Result<Vec<Arc<Event>>, RequestError> {
        let mut events = Vec::new();
        let mut from = Seq(0);
        loop {
            let page = self.router.page(auditor(), session, from, 500).await?;
            from = page.next;
            events.extend(page.events);
            if !page.has_more {
                return Ok(events);
            }
        }
    }

    /// Signs an agent in, waits for the session's offer, and accepts it.
    pub async fn accept_offer(&self, agent: &str, session: SessionId) {
        let act = |id: &str, act| self.router.act_as_agent(AgentId(agent.into()), MessageId(id.into()), act);
        let (device, queues) = ("d".into(), vec!["support".into()]);
        act("in", AgentAct::SignIn { device, capacity: 2, queues }).await.unwrap();
        act("ready", AgentAct::SetReady { ready: true, reason: None }).await.unwrap();
        loop {
            let offered = self.agent_summary(agent).await.reservations;
            let offered =
                offered.iter().find(|(_, held)| held.session == session && held.stage == Stage::Offered);
            if let Some((reservation, _)) = offered {
                let act = Act::Accept { reservation: *reservation };
                expect_accepted(&self.submit(&staff(agent), session, ("take", None, act)).await);
                return;
            }
            tokio::task::yield_now().await;
        }
    }

    pub async fn agent_summary(&self, name: &str) -> AgentSummary {
        self.router.agent_summary(AgentId(name.into())).await.unwrap()
    }
}

pub type ActResult = Result<Receipt, RequestError>;

pub fn session(number: u64) -> SessionId {
    let mut id = [7; 16];
    id[8..].copy_from_slice(&number.to_be_bytes());
    SessionId(id)
}

/// The customer who created a session.
pub fn customer() -> Principal {
    Principal { by: Actor::Party(PartyId(1)), roles: Vec::new(), units: Vec::new(), is_in_background: false }
}

pub fn staff(name: &str) -> Principal {
    Principal {
        by: Actor::Staff(AgentId(name.into())),
        roles: vec![StaffRole::Agent],
        units: vec!["demo".into()],
        is_in_background: false,
    }
}

/// An integration with the supervisor and admin roles.
pub fn auditor() -> Principal {
    let by = Actor::Integration("auditor".into());
    Principal {
        by,
        roles: vec![StaffRole::Supervisor, StaffRole::Admin],
        units: vec!["demo".into()],
        is_in_background: false,
    }
}

pub fn create_act() -> Act {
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
    Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None }
}

/// The seq of an accepted change, and whether it was a duplicate.
#[track_caller]
pub fn expect_accepted(result: &ActResult) -> (u64, bool) {
    let receipt = result.as_ref().unwrap_or_else(|e| panic!("refused: {e}"));
    (receipt.seq.0, receipt.is_duplicate)
}
