//! Runs the runbook's commands in two rounds. Each takes a backup under traffic, makes changes that go to the
//! decision log, and restores the backup into an empty keyspace. Everything acknowledged before a backup is
//! restored, and no later decision is undone.

#[path = "../../it/restore/story.rs"]
pub mod story;

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::Duration;

use holdfast_provider_simulator::Simulator;
use serde_json::json;
use tokio::task::JoinSet;
use tokio::time::{Interval, MissedTickBehavior};

use self::story::BackupRound;
use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::faults::node::support::customer::texts;
use crate::faults::node::support::http::http_request;
use crate::faults::node::support::node::{API_KEY, Node};
use crate::faults::node::support::wait::until;
use crate::faults::node::support::{self, Customer, Shell};

/// Customers who write during the backup.
const WRITER_COUNT: usize = 4;
/// Each customer sends this many messages before the backup begins, and at least this many after it ends.
const MESSAGES_PER_PHASE: usize = 5;

/// The runbook's blocks of commands, in order.
#[derive(Clone, Copy)]
enum RunbookStep {
    Snapshot = 1,
    Copy,
    Record,
    Schema,
    Import,
    Prepare,
    Verify,
    Release,
}

/// An operator's shell on the only Cassandra server.
struct Operator {
    shell: Shell,
    data: PathBuf,
}

impl Operator {
    fn of(fresh: &FreshKeyspace) -> Option<Self> {
        let variable = |name: &str| std::env::var(name).ok();
        let (Some(xtask), Some(first), 1) = (
            variable("HOLDFAST_CASSANDRA_XTASK"),
            variable("HOLDFAST_CASSANDRA_FIRST"),
            fresh.options.contact_points.len(),
        ) else {
            eprintln!("\n!!! SKIPPED: needs one server that `cargo xtask` started\n");
            return None;
        };
        let target = PathBuf::from(variable("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
        let target = std::path::absolute(target).expect("the target path should be valid");
        let data = target.join(format!("cassandra/at-{first}/node-1/data/data"));
        let options = &fresh.options;
        let shell = Shell::new();
        let variables = [
            ("SERVERS", options.contact_points[0].clone()),
            ("KEYSPACE", options.keyspace.clone()),
            ("NAME", "a-backup".into()),
            ("DATA", data.display().to_string()),
            ("BACKUP", shell.folder().join("backup").display().to_string()),
            ("REPLICATION", format!("{}:1", options.datacenter)),
            ("HOLDFAST_DECISION_LOG__URL", shell.folder().join("decisions").display().to_string()),
            ("HOLDFAST_KEY", API_KEY.into()),
        ];
        let shell = variables
            .iter()
            .chain(&store_env_vars(fresh))
            .fold(shell, |shell, (name, value)| shell.env(name, value));
        // The test server has its own management port, which only xtask knows.
        let ours = std::env::vars().filter(|(name, _)| name.starts_with("HOLDFAST_CASSANDRA"));
        let ours: String = ours.map(|(name, value)| format!("export {name}='{value}'\n")).collect();
        let here = std::env::current_dir().expect("the working directory should exist");
        let nodetool = format!(
            "#!/bin/sh\n{ours}[ \"$1\" = -h ] && shift 2\ncd '{}' && exec '{xtask}' cassandra nodetool 1 -- \"$@\"\n",
            here.display()
        );
        shell.add_script("nodetool", &nodetool);
        shell.add_script(
            "holdfast-backup",
            &std::fs::read_to_string("deploy/holdfast-backup").expect("the backup script should be readable"),
        );
        Some(Self { shell, data })
    }

    async fn run(&self, step: RunbookStep) {
        let runbook = std::fs::read_to_string("docs/runbook/backup.md").expect("a readable runbook");
        let block = runbook.split("```bash\n").nth(step as usize).expect("one bash block per step");
        self.shell.run(block.split("```").next().unwrap_or_default()).await;
    }

    /// Takes a backup while customers send messages. Returns those customers, each with its number of
    /// acknowledged messages when the backup began.
    async fn back_up_under_traffic(&self, node: &Node) -> Vec<(Arc<Writer>, usize)> {
        let is_over = Arc::new(AtomicBool::new(false));
        let mut tasks = JoinSet::new();
        let mut writers = Vec::new();
        tasks.spawn(open_and_close(node.public_url(), is_over.clone()));
        for _ in 0..WRITER_COUNT {
            let customer = Customer::create(node, "inbox").await;
            let writer =
                Arc::new(Writer { customer, sent: AtomicUsize::new(0), last_acked_seq: AtomicUsize::new(0) });
            tasks.spawn(writer.clone().write(is_over.clone()));
            writer.wait_for_more().await;
            writers.push(writer);
        }
        let acknowledged: Vec<usize> = writers.iter().map(|writer| writer.sent.load(SeqCst)).collect();
        self.run(RunbookStep::Snapshot).await;
        for writer in &writers {
            writer.wait_for_more().await;
        }
        is_over.store(true, SeqCst);
        tasks.join_all().await;
        self.run(RunbookStep::Copy).await;
        self.run(RunbookStep::Record).await;
        writers.into_iter().zip(acknowledged).collect()
    }

    async fn lose_everything_and_restore(&self, fresh: &FreshKeyspace, node: &mut Node) {
        node.kill();
        fresh.run("DROP KEYSPACE @").await;
        std::fs::remove_dir_all(self.data.join(&fresh.options.keyspace))
            .expect("the directory should be removed");
        std::fs::remove_dir_all(node.data_dir()).expect("the directory should be removed");
        self.run(RunbookStep::Schema).await;
        self.run(RunbookStep::Import).await;
        let [log, away] = ["decisions", "away"].map(|name| self.shell.folder().join(name));
        std::fs::rename(&log, &away).expect("the decision log should be renamed");
        node.spawn();
        assert!(
            !node.wait_for_exit().await.success() && node.log().contains("is missing or empty"),
            "{}",
            node.log()
        );
        self.shell.run("{ holdfast doctor || true; } | grep 'is missing or empty'").await;
        std::fs::rename(&away, &log).expect("the decision log should be renamed");
        self.run(RunbookStep::Prepare).await;
        std::fs::remove_dir_all(self.shell.folder().join("backup")).expect("the directory should be removed");
        node.start_and_wait().await;
    }
}

/// Limits the traffic, which would otherwise starve `nodetool` of CPU time.
fn traffic_interval() -> Interval {
    let mut interval = tokio::time::interval(Duration::from_millis(500));
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    interval
}

/// A customer who sends 1, 2, 3 and so on, each after the previous one is acknowledged.
struct Writer {
    customer: Customer,
    sent: AtomicUsize,
    last_acked_seq: AtomicUsize,
}

impl Writer {
    async fn write(self: Arc<Self>, is_over: Arc<AtomicBool>) {
        let mut pace = traffic_interval();
        while !is_over.load(SeqCst) {
            pace.tick().await;
            let number = self.sent.load(SeqCst) + 1;
            let seq = until("an acknowledgement", || async {
                let response = self.customer.send(&format!("m{number}"), &number.to_string()).await;
                response.json()["seq"].as_u64().filter(|_| response.status < 300)
            });
            self.last_acked_seq.store(usize::try_from(seq.await).expect("the seq fits in usize"), SeqCst);
            self.sent.store(number, SeqCst);
        }
    }

    async fn wait_for_more(&self) {
        let count = self.sent.load(SeqCst) + MESSAGES_PER_PHASE;
        until("more messages", || async { (self.sent.load(SeqCst) >= count).then_some(()) }).await;
    }

    /// Checks that the restored conversation has at least `acknowledged` messages without gaps, and accepts a
    /// new message.
    async fn assert_continues(&self, acknowledged: usize) {
        let sent = self.sent.load(SeqCst);
        let seq = self.last_acked_seq.load(SeqCst);
        let rejected = self.customer.request("GET", &format!("/events?from={seq}")).send().await;
        assert_eq!((rejected.status, rejected.error_code().as_str()), (409, "rewound"), "{}", rejected.text);
        let restored = self.numbers().await;
        assert_eq!(restored, (1..=restored.len()).collect::<Vec<_>>());
        assert!(
            (acknowledged..sent).contains(&restored.len()),
            "{acknowledged} <= {} < {sent}",
            restored.len()
        );
        let next = restored.len() + 1;
        let body = json!({"id": format!("m{next}"), "text": next.to_string(), "after": 0});
        self.customer.request("POST", "/messages").json(&body).send().await.ok_json();
        assert_eq!(self.numbers().await.len(), next);
    }

    async fn numbers(&self) -> Vec<usize> {
        texts(&self.customer.events().await).iter().filter_map(|text| text.parse().ok()).collect()
    }
}

async fn open_and_close(node: String, is_over: Arc<AtomicBool>) {
    let mut pace = traffic_interval();
    while !is_over.load(SeqCst) {
        pace.tick().await;
        let body = json!({"service": "support", "nick": "Cleo", "text": "in a hurry"});
        let created = http_request("POST", &format!("{node}/v1/sessions")).json(&body).send().await.json();
        if let (Some(session), Some(token)) = (created["session"].as_str(), created["token"].as_str()) {
            let close = http_request("POST", &format!("{node}/v1/sessions/{session}/close")).bearer(token);
            close.json(&json!({"id": "close"})).send().await.ok_json();
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_under_traffic_is_restored_into_an_empty_keyspace() {
    let Some(fresh) = FreshKeyspace::for_test("backup").await else { return };
    let Some(mut operator) = Operator::of(&fresh) else { return };
    operator.run(RunbookStep::Schema).await;
    let simulator = Simulator::start(0, 1).await.unwrap();
    let plan = story::plan(&simulator, &operator.shell.folder().join("decisions"));
    let mut node =
        store_env_vars(&fresh).iter().fold(plan, |plan, (name, value)| plan.env(name, value)).start().await;
    simulator.set_nodes(&[node.public_url()]).unwrap();
    operator.shell = operator.shell.env("HOLDFAST_OPS_URL", &node.ops_url());
    let mut rounds = Vec::new();
    for number in 0..2 {
        rounds.push(BackupRound::before_backup(&node, &simulator, number).await);
        let writers = operator.back_up_under_traffic(&node).await;
        rounds[number].decide_after_backup(&node).await;
        operator.lose_everything_and_restore(&fresh, &mut node).await;
        for round in &rounds {
            round.check_restored(&node).await;
        }
        for (writer, acknowledged) in writers {
            writer.assert_continues(acknowledged).await;
        }
        rounds[number]
            .check_deliveries(&node, operator.run(RunbookStep::Verify), operator.run(RunbookStep::Release))
            .await;
        let metrics = node.ops_request("GET", "/metrics").send().await.text;
        assert!(metrics.lines().any(|line| line == "holdfast_sessions_quarantined 0"));
    }
}
