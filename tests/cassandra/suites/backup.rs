//! The runbook's backup, taken while people talk, and restored into an empty keyspace: what was acknowledged before it began is
//! there, nothing is missing in the midst, and conversations go on. Runs the commands of the document itself.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};

use serde_json::json;
use tokio::task::JoinSet;

use super::documents::store;
use super::fresh::Fresh;
use crate::faults::node::support::customer::texts;
use crate::faults::node::support::http::ask;
use crate::faults::node::support::node::{Node, Plan};
use crate::faults::node::support::wait::until;
use crate::faults::node::support::{Customer, Desk};

/// The commands are taken from here.
const RUNBOOK: &str = include_str!("../../../docs/runbook/backup.md");

/// People who talk all the time.
const TALKERS: usize = 8;

/// Messages of each before the backup begins, and at least after it.
const SOME: usize = 10;

/// The one server under test, as an operator has it.
struct Server {
    desk: Desk,
    data: PathBuf,
    settings: Vec<(&'static str, String)>,
}

impl Server {
    /// If there is one alone, and this machine started it.
    fn of(fresh: &Fresh) -> Option<Self> {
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
        let target = std::path::absolute(target).expect("a path");
        let data = target.join(format!("cassandra/at-{first}/node-1/data/data"));
        let options = &fresh.options;
        let desk = Desk::new();
        let variables = [
            ("SERVERS", options.contact_points[0].clone()),
            ("KEYSPACE", options.keyspace.clone()),
            ("NAME", "a-backup".into()),
            ("DATA", data.display().to_string()),
            ("BACKUP", desk.folder().join("backup").display().to_string()),
            ("REPLICATION", format!("{}:1", options.datacenter)),
        ];
        let settings = store(fresh);
        let desk = variables.iter().chain(&settings).fold(desk, |desk, (name, value)| desk.set(name, value));
        // The commands name a server by its host; here its port of management is told otherwise.
        let ours = std::env::vars().filter(|(name, _)| name.starts_with("HOLDFAST_CASSANDRA"));
        let ours: String = ours.map(|(name, value)| format!("export {name}='{value}'\n")).collect();
        let here = std::env::current_dir().expect("a folder");
        let nodetool = format!(
            "#!/bin/sh\n{ours}[ \"$1\" = -h ] && shift 2\ncd '{}' && exec '{xtask}' cassandra nodetool 1 -- \"$@\"\n",
            here.display()
        );
        desk.program("nodetool", &nodetool);
        Some(Self { desk, data, settings: settings.into() })
    }

    /// Runs the runbook's commands of this number.
    async fn runs(&self, number: usize) {
        let commands = RUNBOOK.split("```bash\n").nth(number).expect("the runbook has them");
        self.desk.runs(commands.split("```").next().unwrap_or_default()).await;
    }
}

/// Somebody who says 1, 2, 3 and so on, each when the one before is acknowledged.
struct Talker {
    customer: Customer,
    said: AtomicUsize,
    /// The seq of the last acknowledgement.
    seq: AtomicUsize,
}

impl Talker {
    async fn talks(self: Arc<Self>, over: Arc<AtomicBool>) {
        while !over.load(SeqCst) {
            let number = self.said.load(SeqCst) + 1;
            // Whoever is too fast is told so, and says the same again.
            let seq = until("an acknowledgement", || async {
                let answer = self.customer.send(&format!("m{number}"), &number.to_string()).await;
                answer.json()["seq"].as_u64().filter(|_| answer.status < 300)
            });
            self.seq.store(usize::try_from(seq.await).expect("small"), SeqCst);
            self.said.store(number, SeqCst);
        }
    }

    async fn has_said(&self, count: usize) {
        until("they talk", || async { (self.said.load(SeqCst) >= count).then_some(()) }).await;
    }

    /// What is there after the restore, of so many that must be.
    async fn goes_on(&self, must: usize) {
        let (said, seq) = (self.said.load(SeqCst), self.seq.load(SeqCst));
        let refused = self.customer.ask("GET", &format!("/events?from={seq}")).send().await;
        assert_eq!((refused.status, refused.code().as_str()), (409, "rewound"), "{}", refused.text);
        let there = self.numbers().await;
        assert_eq!(there, (1..=there.len()).collect::<Vec<_>>(), "none is missing in the midst");
        assert!((must..said).contains(&there.len()), "{must} <= {} < {said}", there.len());
        let next = there.len() + 1;
        let body = json!({"id": format!("m{next}"), "text": next.to_string(), "after": 0});
        self.customer.ask("POST", "/messages").json(&body).send().await.good();
        assert_eq!(self.numbers().await.len(), next);
    }

    async fn numbers(&self) -> Vec<usize> {
        texts(&self.customer.events().await).iter().filter_map(|text| text.parse().ok()).collect()
    }
}

/// Conversations that begin and end all the time.
async fn come_and_go(node: String, over: Arc<AtomicBool>) {
    while !over.load(SeqCst) {
        let body = json!({"service": "support", "nick": "Cleo", "text": "in a hurry"});
        let made = ask("POST", &format!("{node}/v1/sessions")).json(&body).send().await.json();
        let (Some(session), Some(token)) = (made["session"].as_str(), made["token"].as_str()) else {
            continue;
        };
        let close = ask("POST", &format!("{node}/v1/sessions/{session}/close")).bearer(token);
        close.json(&json!({"id": "close"})).send().await.good();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_under_traffic_is_restored_into_an_empty_keyspace() {
    let Some(fresh) = Fresh::of("backup").await else { return };
    let Some(server) = Server::of(&fresh) else { return };
    server.runs(3).await;
    let mut node = start(&server).await;
    let over = Arc::new(AtomicBool::new(false));
    let mut tasks = JoinSet::new();
    tasks.spawn(come_and_go(node.public(), over.clone()));
    let mut talkers = Vec::new();
    for _ in 0..TALKERS {
        let customer = Customer::create(&node, "support").await;
        let talker = Arc::new(Talker { customer, said: AtomicUsize::new(0), seq: AtomicUsize::new(0) });
        tasks.spawn(talker.clone().talks(over.clone()));
        talkers.push(talker);
    }
    for talker in &talkers {
        talker.has_said(SOME).await;
    }
    let before: Vec<usize> = talkers.iter().map(|talker| talker.said.load(SeqCst)).collect();
    server.runs(1).await;
    let at_its_end: Vec<usize> = talkers.iter().map(|talker| talker.said.load(SeqCst)).collect();
    for (talker, said) in talkers.iter().zip(at_its_end) {
        talker.has_said(said + SOME).await;
    }
    over.store(true, SeqCst);
    while let Some(task) = tasks.join_next().await {
        task.expect("they talked");
    }
    node.kill();
    server.runs(2).await;

    fresh.run("DROP KEYSPACE @").await;
    std::fs::remove_dir_all(server.data.join(&fresh.options.keyspace)).expect("nothing is left of it");
    std::fs::remove_dir_all(node.data()).expect("the node has nothing either");
    server.runs(3).await;
    server.runs(4).await;
    node.start_again().await;
    for (talker, must) in talkers.iter().zip(before) {
        talker.goes_on(must).await;
    }
    let metrics = ask("GET", &format!("{}/metrics", node.ops())).send().await.text;
    let quarantined = metrics.lines().find(|line| line.starts_with("holdfast_sessions_quarantined"));
    assert_eq!(quarantined, Some("holdfast_sessions_quarantined 0"));
}

async fn start(server: &Server) -> Node {
    server.settings.iter().fold(Plan::new(), |plan, (name, value)| plan.set(name, value)).start().await
}
