//! Runs conversations on a full node while every fault is injected into every statement. Each message must be
//! stored once, in acknowledgement order. Latency is not checked.

use std::path::Path;
use std::time::Duration;

use holdfast_cassandra::connect;
use holdfast_cassandra::options::Options;
use holdfast_cassandra::schema::runner::{MigrationConfig, Runner};
use holdfast_load_test::corpus;
use holdfast_load_test::load::{self, Content, Credential, Pace, Transport};
use holdfast_runtime::SystemRuntime;

use super::fixture::{read_faults, write_faults};
use crate::proxy::{Action, Fault, Hits, Matcher, Proxy, start_proxies};
use crate::{contact_points, keyspace};

#[expect(dead_code, reason = "this module is shared with the end-to-end tests, which use the rest")]
#[path = "../../it/support/mod.rs"]
pub mod support;

use support::agent::PASSWORD;
use support::node::{Node, NodePlan, center};

/// Statements that run for every message.
const FREQUENT_STATEMENTS: [&str; 2] = ["insert into journal", "from fences"];

/// Statements that run when a session starts or ends.
const RARE_STATEMENTS: [&str; 10] = [
    "insert into heads",
    "insert into active_sessions",
    "delete from active_sessions",
    "insert into record_heads",
    "insert into records",
    "insert into record_index",
    "delete from journal",
    "delete from heads",
    "from journal",
    "from records",
];

const SUCCESSES_BETWEEN_FAULTS: usize = 3;

struct ScheduledFault {
    statement: &'static str,
    action: Action,
    hits: Vec<Hits>,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn messages_are_stored_once_under_every_fault() {
    let Some(points) = contact_points() else { return };
    let options = create_keyspace(&points).await;
    let servers = points.iter().map(|point| point.parse().expect("an address with a port"));
    let proxies = start_proxies(&servers.collect::<Vec<_>>()).await;
    // Freshly started servers sometimes do not respond to their first lightweight transactions.
    let first =
        |proxy: &Proxy| proxy.add_rule(Matcher::statement("insert into config"), (0, 1), Action::DropRequest);
    let first = proxies.iter().map(first).collect::<Vec<_>>();
    let node = start(&options, &proxies).await;
    assert!(first.iter().any(|made| made.count() > 0), "the configuration write was not intercepted");
    let ordered = schedule_faults(&proxies);
    let report = load::run(load_options(&node)).await.expect("the load run completes");
    report.print();
    let made = |fault: &ScheduledFault| fault.hits.iter().map(Hits::count).sum::<usize>();
    let count = ordered.iter().filter(|fault| made(fault) > 0).count();
    let all = ordered.len();
    eprintln!("{count} of {all} faults were injected");
    assert!(report.verdict.is_ok(), "{}", report.verdict);
    for fault in ordered.iter().filter(|fault| FREQUENT_STATEMENTS.contains(&fault.statement)) {
        assert!(made(fault) > 0, "{:?} at `{}` was not injected", fault.action, fault.statement);
    }
}

/// Creates a dedicated keyspace with the current schema.
async fn create_keyspace(points: &[String]) -> Options {
    let options = Options::new(points.to_vec(), "hf_own_faults", &keyspace::datacenter());
    let session = connect::maintenance_session(&options).await.expect("Cassandra should be reachable");
    let drop = format!("DROP KEYSPACE IF EXISTS {}", options.keyspace);
    session.query_unpaged(drop, ()).await.expect("the keyspace should be dropped");
    let replication = format!("{}:{}", options.datacenter, points.len().min(3));
    let replication = Some(replication.parse().expect("the replication should be valid"));
    let session = std::sync::Arc::new(session);
    let config = MigrationConfig::new(&options.keyspace, replication, "a test");
    Runner::new(&session, SystemRuntime::start(), config)
        .run(&mut |_| {})
        .await
        .expect("the schema is applied");
    options
}

async fn start(options: &Options, proxies: &[Proxy]) -> Node {
    let points = proxies.iter().map(|proxy| proxy.address().to_string()).collect::<Vec<_>>().join(",");
    // The two agents must have capacity for all customers at once.
    let plan = NodePlan::new().center(&center().replace("capacity = 5", "capacity = 100"));
    let plan = plan.env("HOLDFAST_STORE__KIND", "cassandra");
    let plan = plan.env("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", &points);
    let plan = plan.env("HOLDFAST_STORE__CASSANDRA__KEYSPACE", &options.keyspace);
    let plan = plan.env("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true");
    plan.env("HOLDFAST_STORE__CASSANDRA__DATACENTER", &options.datacenter).start().await
}

/// Schedules every fault once per statement and server.
fn schedule_faults(proxies: &[Proxy]) -> Vec<ScheduledFault> {
    let mut ordered = Vec::new();
    for statement in FREQUENT_STATEMENTS.into_iter().chain(RARE_STATEMENTS) {
        for (index, action) in faults(statement).into_iter().enumerate() {
            let rule = |proxy: &Proxy| {
                proxy.add_rule(
                    Matcher::statement(statement),
                    (index * SUCCESSES_BETWEEN_FAULTS, 1),
                    action.clone(),
                )
            };
            let hits = proxies.iter().map(rule).collect();
            ordered.push(ScheduledFault { statement, action, hits });
        }
    }
    ordered
}

fn faults(statement: &str) -> Vec<Action> {
    let errors = if statement.starts_with("from") { read_faults() } else { write_faults() };
    let answers = errors.into_iter().flat_map(|fault| [Action::Fail(fault), Action::ForwardThenFail(fault)]);
    let others = [
        Action::Fail(Fault::Unprepared),
        Action::DelayResponse(Duration::from_millis(700)),
        Action::DropRequest,
        Action::DropResponse,
        Action::Cut,
        Action::ForwardThenCut,
    ];
    answers.chain(others).collect()
}

fn load_options(node: &Node) -> load::Options {
    let sample = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/crash/corpus.jsonl");
    let agent = |agent: &str| Credential { agent: agent.to_owned(), password: PASSWORD.to_owned() };
    load::Options {
        urls: vec![node.public_url()],
        staff_urls: vec![node.staff_url()],
        ops_urls: Vec::new(),
        ops_key: None,
        agents: vec![agent("ann"), agent("ben")],
        service: "support".into(),
        disposition: "resolved".into(),
        transfer_every: 0,
        plants_canaries: false,
        agent_delay_max: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Fast,
        content: Content::Corpus(corpus::read(&sample, usize::MAX).expect("the corpus should be readable")),
        concurrent_sessions: 12,
        total_sessions: 40,
        duration: None,
        ramp_up: Duration::ZERO,
        stall_timeout: Duration::from_secs(60),
        history_path: node.scratch_dir().join("history.jsonl"),
        thresholds: 400.into(),
        shows_progress: false,
    }
}
