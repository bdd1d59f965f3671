//! Runs every `sh` block of the cluster runbooks against four nodes, one of which is eventually killed.
//! `tests/it/typed/documents.rs` covers the commands that work on the embedded store.

use super::fresh::FreshKeyspace;
use crate::faults::node::support::Shell;
use crate::faults::node::support::node::{API_KEY, Node, NodePlan};
use crate::faults::node::support::wait::until;

pub fn store_env_vars(fresh: &FreshKeyspace) -> [(&'static str, String); 5] {
    let options = &fresh.options;
    [
        ("HOLDFAST_STORE__KIND", "cassandra".to_owned()),
        ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", options.contact_points.join(",")),
        ("HOLDFAST_STORE__CASSANDRA__DATACENTER", options.datacenter.clone()),
        ("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true".to_owned()),
        ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", options.keyspace.clone()),
    ]
}

async fn start_member(fresh: &FreshKeyspace, name: &str, join: &str) -> Node {
    let plan =
        store_env_vars(fresh).iter().fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value));
    plan.env("HOLDFAST_NODE__NAME", name).env("HOLDFAST_CLUSTER__JOIN", join).start().await
}

/// Waits until a node is in one of `states`, and owns shards if and only if `owns` is set.
async fn wait_for_state(observer: &Node, name: &str, states: &[&str], owns: bool) {
    until(&format!("{name} to be {states:?}"), || async {
        let report = observer.ops_request("GET", "/cluster.json").send().await.json();
        let node = report["nodes"].as_array()?.iter().find(|node| node["name"] == name)?.clone();
        let is_so = states.contains(&node["state"].as_str()?) && (node["shards"].as_u64()? > 0) == owns;
        is_so.then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_runbook_commands_work() {
    let Some(fresh) = FreshKeyspace::for_test("documents").await else { return };
    let desk = store_env_vars(&fresh).iter().fold(Shell::new(), |desk, (name, value)| desk.env(name, value));
    let replication = format!("{}:1", fresh.options.datacenter);
    desk.run_document(include_str!("../../../docs/runbook/cassandra.md"), &[("dc1:3", &replication)]).await;

    let first = start_member(&fresh, "n1", "").await;
    let join = first.addresses().peer.clone();
    let mut nodes = Vec::new();
    for name in ["n2", "n3", "n4"] {
        nodes.push(start_member(&fresh, name, &join).await);
    }
    for name in ["n1", "n2", "n3", "n4"] {
        wait_for_state(&first, name, &["up"], true).await;
    }
    let ops = first.ops_url();
    let drills = include_str!("../../../docs/runbook/drills.md");
    desk.run_document(drills, &[("http://127.0.0.1:7082", &ops), ("hk_...", API_KEY)]).await;

    nodes[1].kill();
    wait_for_state(&first, "n3", &["deposed", "gone"], false).await;
    for runbook in
        [include_str!("../../../docs/runbook/alerts.md"), include_str!("../../../docs/runbook/cluster.md")]
    {
        desk.run_document(runbook, &[("http://10.0.0.1:7082", &ops), ("hk_...", API_KEY)]).await;
    }
}
