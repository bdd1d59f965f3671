//! What a cluster does without any protective setting: it encrypts its peer traffic, and does not start on a
//! Cassandra that can lose acknowledged messages.

use std::path::Path;

use holdfast_testkit::relay::Relay;

use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::faults::node::support::Customer;
use crate::faults::node::support::node::{Node, NodePlan, holdfast, run};
use crate::faults::node::support::wait::until;

const SECRETS: [&str; 2] = ["a secret of at least 32 characters", "the secret that replaces the first"];
const TEXT: &str = "a message for nobody else to read";

async fn start(fresh: &FreshKeyspace, name: &str, secret: &Path, variable: &str, address: &str) -> Node {
    let plan =
        store_env_vars(fresh).iter().fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value));
    let plan = plan.env("HOLDFAST_CLUSTER__SECRET_FILE", &secret.display().to_string());
    plan.env("HOLDFAST_NODE__NAME", name).env(variable, address).start().await
}

async fn send_through(node: &Node, customers: &[Customer], id: &str) {
    for Customer { session, party, token, .. } in customers {
        let customer = Customer::existing(node, session, *party, token);
        until("the send", || async { (customer.send(id, TEXT).await.status < 300).then_some(()) }).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_message_or_secret_is_readable_between_nodes_before_and_after_a_new_secret() {
    let Some(fresh) = FreshKeyspace::for_test("eavesdropped").await else { return };
    fresh.apply_schema().await;
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, SECRETS[0]).unwrap();
    let relay = Relay::start().expect("a free port");
    let address = relay.address().to_string();
    let mut first = start(&fresh, "first", file.path(), "HOLDFAST_CLUSTER__ADVERTISE", &address).await;
    relay.forward_to(&first.addresses().peer);
    // The first node keeps half of its shards, so it continues to own some of these.
    let mut customers = Vec::new();
    for _ in 0..12 {
        customers.push(Customer::create(&first, "support").await);
    }
    let mut second = start(&fresh, "second", file.path(), "HOLDFAST_CLUSTER__JOIN", &address).await;
    send_through(&second, &customers, "m1").await;

    second.kill();
    first.kill();
    std::fs::write(&file, SECRETS[1]).unwrap();
    first.start_and_wait().await;
    second.start_and_wait().await;
    send_through(&second, &customers, "m2").await;

    assert!(relay.saw("second"), "the relay must record the handshakes");
    for private in [TEXT, SECRETS[0], SECRETS[1]] {
        assert!(!relay.saw(private), "`{private}` is readable");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_periodic_commit_log_stops_the_schema_the_doctor_and_the_node() {
    let Some(fresh) = FreshKeyspace::for_test("unsynced").await else { return };
    let query = "SELECT value FROM system_views.settings WHERE name = 'commitlog_sync'";
    let rows = fresh.session.query_unpaged(query, ()).await.unwrap().into_rows_result().unwrap();
    if rows.first_row::<(String,)>().unwrap().0 != "periodic" {
        eprintln!("\n!!! SKIPPED: needs a server with commitlog_sync: periodic\n");
        return;
    }
    fresh.apply_schema().await;
    let directory = tempfile::tempdir().unwrap();
    let command = async |line: &str, allow: Option<&str>| {
        let variable = "HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG";
        let mut command = holdfast();
        command.args(line.split_whitespace()).current_dir(directory.path()).envs(store_env_vars(&fresh));
        command.env_remove(variable).envs(allow.map(|value| (variable, value)));
        let output = run(command).await;
        (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
    };
    let serve = "serve --public 127.0.0.1:0 --staff 127.0.0.1:0 --ops 127.0.0.1:0 --peer 127.0.0.1:0";
    for line in ["schema apply", "doctor", serve] {
        let (code, text) = command(line, None).await;
        assert_eq!(code, Some(1), "{line}: {text}");
        for step in ["commitlog_sync: group", "store.cassandra.allow_unsynced_commitlog"] {
            assert!(text.contains(step), "{line}: {text}");
        }
    }
    assert_eq!(command("schema apply", Some("true")).await.0, Some(0));
    let (_, text) = command("doctor", Some("true")).await;
    assert!(text.contains("warn   commitlog"), "{text}");
}
