//! The journal source and the supervision of jobs, on running shards.

use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_base::types::{AgentId, Audience, JournalId, MessageId, PartyId, Seq, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::{Actor, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_shard::{Shards, start};
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::{BoxFuture, Principal, StaffRouter};
use holdfast_statistics::maintenance::MaintenanceTask;
use holdfast_statistics::stored::read_summary;
use holdfast_store::journal::lists::COUNTER_MAX;
use holdfast_store::reading;
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::MemoryRows;
use parking_lot::Mutex;

use super::world::HISTORY_END;

const SESSION: SessionId = SessionId([7; 16]);
const TIMEOUT: Duration = Duration::from_secs(5);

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
timers = { absent_after = "1d", leave_after = "2d" }
"#;

fn with_agent(name: &str) -> String {
    let hash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA";
    let account = "nick = 'A'\nunits = ['demo']\nroles = ['agent']\nqueues = ['support']";
    format!("{CENTER}[agent.{name}]\n{account}\npassword_hash = '{hash}'\n")
}

fn ann() -> AgentId {
    AgentId("ann".into())
}

async fn start_node(clock: &Arc<PausedClock>, store: &Arc<MemoryRows>) -> Shards {
    let shards = start(clock.clone(), store.clone(), 1).await.unwrap();
    if shards.router.center().version == 0 {
        shards.router.apply_center(0, with_agent("ann")).await.unwrap();
    }
    shards
}

async fn act(router: &dyn StaffRouter, by: Actor, id: &str, act: Act) -> Seq {
    let principal =
        Principal { by: by.clone(), roles: Vec::new(), units: vec!["demo".into()], is_in_background: false };
    router
        .act(principal, SESSION, ActRequest { by, id: MessageId(id.into()), known_seq: None, act })
        .await
        .unwrap()
        .seq
}

async fn agent_act(router: &dyn StaffRouter, id: &str, act: AgentAct) -> Seq {
    router.act_as_agent(ann(), MessageId(id.into()), act).await.unwrap().seq
}

async fn sign_in(router: &dyn StaffRouter) -> Seq {
    agent_act(
        router,
        "in",
        AgentAct::SignIn { device: "d".into(), capacity: 1, queues: vec!["support".into()] },
    )
    .await;
    agent_act(router, "ready", AgentAct::SetReady { ready: true, reason: None }).await
}

/// Creates a conversation in which the customer has written, and returns the seq of that message.
async fn create_with_message(router: &dyn StaffRouter) -> Seq {
    let customer = Actor::Party(PartyId(1));
    let init = SessionInit {
        service: "support".into(),
        unit: "demo".into(),
        config_version: 1,
        contact_attributes: Default::default(),
        signed_subject: None,
        creator: customer.clone(),
        data: Default::default(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let create =
        Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None };
    act(router, customer.clone(), "create", create).await;
    act(router, customer, "m1", Act::message("hello", Audience::All)).await
}

#[tokio::test(start_paused = true)]
async fn the_source_has_every_published_event_before_and_right_after_a_takeover() {
    let clock = PausedClock::starting_at(HISTORY_END);
    let store = Arc::<MemoryRows>::default();
    let first = start_node(&clock, &store).await;
    let source = first.router.journals();
    assert_eq!(source.session_journal(SESSION).await, Ok(None));
    let acknowledged = create_with_message(&*first.router).await;
    let journal = source.session_journal(SESSION).await.unwrap().unwrap();
    assert!(!journal.is_archived && journal.replay(SESSION).seq() >= acknowledged);
    let ready = sign_in(&*first.router).await;
    assert!(source.agent_day(ann(), 1).await.unwrap().unwrap().events.len() as u64 >= ready.0);
    assert_eq!(source.agent_day(ann(), 2).await, Ok(None));
    first.stop(TIMEOUT).await;

    let source = start_node(&clock, &store).await.router.journals();
    assert!(source.session_journal(SESSION).await.unwrap().unwrap().events.starts_with(&journal.events));
    assert!(source.agent_day(ann(), 1).await.unwrap().unwrap().events.len() as u64 >= ready.0);
}

#[tokio::test(start_paused = true)]
async fn reading_neither_keeps_a_conversation_in_memory_nor_wakes_it() {
    let clock = PausedClock::starting_at(HISTORY_END);
    let store = Arc::<MemoryRows>::default();
    let first = start_node(&clock, &store).await;
    let router = &*first.router;
    let source = first.router.journals();
    sign_in(router).await;
    create_with_message(router).await;
    let held = async || router.agent_summary(ann()).await.unwrap().reservations.into_keys().next();
    clock.wait_until("an offer", async || held().await.is_some()).await;
    act(router, Actor::Staff(ann()), "take", Act::Accept { reservation: held().await.unwrap() }).await;
    let is_dormant = async || {
        source.session_journal(SESSION).await.unwrap().unwrap();
        reading::active_list(&*store, 0).await.unwrap().session_count() == 0
    };
    clock.wait_until("dormancy", is_dormant).await;
    let journal = source.session_journal(SESSION).await.unwrap();
    first.stop(TIMEOUT).await;

    // A new owner that loaded it would claim it before unloading it, which adds a row to `heads`.
    let heads =
        || store.table(Table::Heads).into_keys().filter(|(partition, _)| partition[0] == b's').count();
    let before = heads();
    let second = start_node(&clock, &store).await;
    assert_eq!(second.router.journals().session_journal(SESSION).await.unwrap(), journal);
    clock.sleep(Duration::from_secs(45)).await;
    assert_eq!(heads(), before);
}

#[tokio::test(start_paused = true)]
async fn the_backfill_counts_the_time_of_an_agent_who_is_no_longer_configured() {
    let clock = PausedClock::starting_at(HISTORY_END);
    let store = Arc::<MemoryRows>::default();
    let first = start_node(&clock, &store).await;
    sign_in(&*first.router).await;
    clock.sleep(Duration::from_secs(5)).await;
    agent_act(&*first.router, "out", AgentAct::SignOut { device: "d".into() }).await;
    first.router.apply_center(1, with_agent("ben")).await.unwrap();
    // The change rows are then too old for a new task to read.
    clock.sleep(Duration::from_secs(900)).await;
    first.stop(TIMEOUT).await;

    let router = start_node(&clock, &store).await.router;
    let source = router.journals();
    assert_eq!(source.agents().await, Ok([ann(), AgentId("ben".into())].into()));
    assert_eq!(source.center_version(3).await.map(|center| center.is_some()), Ok(false));
    router.register_job(Arc::new(MaintenanceTask::new(source)));
    let summary = async || read_summary(&*store, &JournalId::Agent(ann(), 1)).await.unwrap();
    clock.wait_until("the backfill", async || summary().await.is_some()).await;
    let stored = summary().await.unwrap();
    assert_eq!(
        (stored.summary.unit(), stored.fallback_config_version, stored.interval_hashes.len()),
        ("demo", 1, 1)
    );
}

/// Panics in its first run, uses up the timestamps in its second, and then waits.
#[derive(Default)]
struct FailingJob {
    first_stamps: Arc<Mutex<Vec<i64>>>,
    /// Each run holds a clone.
    run_token: Arc<()>,
    runs: AtomicUsize,
}

impl MaintenanceJob for FailingJob {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let run = self.runs.fetch_add(1, SeqCst);
        let alive = self.run_token.clone();
        let stamps = self.first_stamps.clone();
        Box::pin(async move {
            let _alive = alive;
            let stamp = lease.stamp().await;
            lease.confirm().await;
            stamps.lock().push(stamp);
            assert!(run > 0, "an intended panic");
            for _ in 0..if run == 1 { COUNTER_MAX } else { 0 } {
                lease.stamp().await;
            }
            std::future::pending().await
        })
    }
}

#[tokio::test(start_paused = true)]
async fn a_job_survives_a_panic_and_the_end_of_its_timestamps_and_ends_before_its_shard() {
    let clock = PausedClock::starting_at(HISTORY_END);
    let store = Arc::<MemoryRows>::default();
    let shards = start_node(&clock, &store).await;
    let job = Arc::<FailingJob>::default();
    shards.router.register_job(job.clone());
    clock.wait_until("the panic", async || job.first_stamps.lock().len() == 1).await;
    let acknowledged = create_with_message(&*shards.router).await;
    clock.wait_until("a new epoch", async || job.first_stamps.lock().len() == 3).await;
    let stamps = job.first_stamps.lock().clone();
    assert!(stamps[0] < stamps[1] && stamps[2] > stamps[0] + i64::from(COUNTER_MAX), "{stamps:?}");
    assert!(
        act(&*shards.router, Actor::Party(PartyId(1)), "m2", Act::message("again", Audience::All)).await
            > acknowledged
    );
    assert_eq!(Arc::strong_count(&job.run_token), 2);
    shards.stop(TIMEOUT).await;
    assert_eq!(Arc::strong_count(&job.run_token), 1);
}
