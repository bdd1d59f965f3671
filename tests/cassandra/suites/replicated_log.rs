//! A decision log that is replicated between the nodes' disks survives the loss of a node's disk together with
//! a restore of Cassandra.

use std::collections::BTreeSet;
use std::fs;
use std::future::ready;
use std::path::Path;

use futures_util::TryStreamExt as _;
use holdfast_cassandra::statements::table_and_key_names;
use holdfast_store::rows::Table;

use super::backup::story::{closed_chat, erase_contact, get, place_hold};
use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::faults::node::support::copy_directory;
use crate::faults::node::support::node::{Node, NodePlan, holdfast, run};
use crate::faults::node::support::wait::until;

const SETTINGS: [(&str, &str); 2] =
    [("HOLDFAST_DECISION_LOG__URL", "decisions"), ("HOLDFAST_DECISION_LOG__REPLICATED", "true")];

/// The keys, value and timestamp of a row.
type Row = (Vec<u8>, Vec<u8>, Vec<u8>, i64);

async fn start(fresh: &FreshKeyspace, name: &str, join: &str) -> Node {
    let plan =
        store_env_vars(fresh).iter().fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value));
    let plan = SETTINGS.iter().fold(plan, |plan, (name, value)| plan.env(name, value));
    plan.env("HOLDFAST_NODE__NAME", name).env("HOLDFAST_CLUSTER__JOIN", join).start().await
}

/// Runs a command with a node's settings, and returns its output.
async fn run_command(fresh: &FreshKeyspace, node: &Node, line: &str) -> String {
    let mut command = holdfast();
    command.args(line.split(' ')).current_dir(node.scratch_dir()).envs(store_env_vars(fresh)).envs(SETTINGS);
    command.env("HOLDFAST_STORE__DIRECTORY", node.data_dir());
    let output = run(command).await;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.success(), "{line}: {text}");
    text
}

fn entries(path: &Path) -> BTreeSet<String> {
    match fs::read_dir(path) {
        Ok(found) => found.flatten().flat_map(|entry| entries(&entry.path())).collect(),
        Err(_) => path.file_name().map(|name| name.to_string_lossy().into_owned()).into_iter().collect(),
    }
}

async fn wait_for_equal_logs(nodes: [&Node; 2]) {
    until("equal logs", || {
        let [one, other] = nodes.map(|node| entries(&node.scratch_dir().join("decisions")));
        ready((one == other).then_some(()))
    })
    .await;
}

/// Reads all rows, with the receipts first.
async fn back_up(fresh: &FreshKeyspace) -> Vec<(Table, Vec<Row>)> {
    let mut tables = Vec::new();
    for table in Table::ALL.into_iter().rev() {
        let (name, p, c) = table_and_key_names(table);
        let query = format!("SELECT {p}, {c}, body, WRITETIME(body) FROM {}.{name}", fresh.options.keyspace);
        let rows =
            fresh.session.query_iter(query, ()).await.expect("a query").rows_stream::<Row>().expect("rows");
        tables.push((table, rows.try_collect().await.expect("all rows")));
    }
    tables
}

async fn import(fresh: &FreshKeyspace, backup: Vec<(Table, Vec<Row>)>) {
    fresh.run("DROP KEYSPACE @").await;
    fresh.apply_schema().await;
    for (table, rows) in backup {
        let (keyspace, (name, p, c)) = (&fresh.options.keyspace, table_and_key_names(table));
        let text =
            format!("INSERT INTO {keyspace}.{name} ({p}, {c}, body) VALUES (?, ?, ?) USING TIMESTAMP ?");
        let insert = fresh.session.prepare(text).await.expect("prepared");
        for row in rows {
            fresh.session.execute_unpaged(&insert, row).await.expect("inserted");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn decisions_survive_the_loss_of_a_disk_and_a_restore_from_an_outdated_copy() {
    let Some(fresh) = FreshKeyspace::for_test("replicated_log").await else { return };
    fresh.apply_schema().await;
    let mut first = start(&fresh, "first", "").await;
    let erased = closed_chat(&first, "quokka").await.0.session;
    let held = closed_chat(&first, "wombat").await.0.session;
    // A node with an empty disk gets the earlier entries.
    let mut second = start(&fresh, "second", &first.addresses().peer).await;
    wait_for_equal_logs([&first, &second]).await;
    let [log, outdated] = ["decisions", "outdated"].map(|name| first.scratch_dir().join(name));
    copy_directory(&log, &outdated);
    let backup = back_up(&fresh).await;
    erase_contact(&first, &erased).await;
    let placed = place_hold(&first, &held).await;
    wait_for_equal_logs([&first, &second]).await;

    let report = run_command(&fresh, &second, "doctor").await;
    for line in ["ok     decision_log", "warn   repair_age: no repair is recorded"] {
        assert!(report.contains(line), "{report}");
    }

    for node in [&mut first, &mut second] {
        node.kill();
        fs::remove_dir_all(node.data_dir()).unwrap();
    }
    fs::remove_dir_all(&log).unwrap();
    fs::rename(outdated, &log).unwrap();
    import(&fresh, backup).await;
    run_command(&fresh, &first, "store restore").await;
    second.spawn();
    assert!(
        !second.wait_for_exit().await.success() && second.log().contains("on this machine too"),
        "{}",
        second.log()
    );
    run_command(&fresh, &second, "store restore").await;

    // The node with the outdated copy replays the log.
    first.start_and_wait().await;
    assert_eq!(get(&first, &format!("sessions/{erased}/events")).await.status, 410);
    assert!(get(&first, "admin/holds").await.text.contains(&placed));
    second.start_and_wait().await;
    wait_for_equal_logs([&first, &second]).await;

    fresh.run("CREATE KEYSPACE IF NOT EXISTS billing WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}").await;
    let report = run_command(&fresh, &second, "doctor").await;
    fresh.run("DROP KEYSPACE billing").await;
    let line = report.lines().find(|line| line.starts_with("warn   other_keyspaces")).expect("a warning");
    assert!(
        line.contains("billing") && !line.contains("system") && !line.contains("replicated_log"),
        "{line}"
    );
}
