//! Tests that `holdfast store verify --repair` deletes erased rows that reappear. One server is down during
//! the erasures, and returns after the others have purged their tombstones.

use holdfast_cassandra::schema::runner::MigrationConfig;
use scylla::statement::{Consistency, Statement};

use super::backup::story;
use super::documents::store_env_vars;
use super::fresh::FreshKeyspace;
use crate::servers::Servers;
use crate::support::node::{Node, NodePlan};
use crate::support::wait::until;

/// With this many conversations, it is unlikely that every quorum read includes the same server.
const SESSION_COUNT: usize = 12;

async fn verify(node: &Node, options: &[&str], code: i32, expected: &str) {
    let output = node.run_cli(&[&["store", "verify"], options].concat()).await;
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.code() == Some(code) && text.contains(expected), "expected {expected}:\n{text}");
}

/// Counts the customers' messages in the journals of all servers. As a side effect, read repair copies each
/// message to the servers that lack it.
async fn stored_messages(fresh: &FreshKeyspace) -> usize {
    let mut select = Statement::new(format!("SELECT body FROM {}.journal", fresh.options.keyspace));
    select.set_consistency(Consistency::All);
    let result =
        until("all servers", || async { fresh.session.query_unpaged(select.clone(), ()).await.ok() });
    let rows = result.await.into_rows_result().expect("the result should be a row set");
    let bodies = rows.rows::<(Vec<u8>,)>().expect("a blob column").map(|row| row.expect("a decodable row").0);
    bodies.filter(|body| String::from_utf8_lossy(body).contains("belongs to customer")).count()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn verify_deletes_erased_rows_that_only_one_server_has() {
    let Some(servers) = Servers::require_three() else { return };
    let Some(fresh) = FreshKeyspace::for_test("remnants").await else { return };
    let keyspace = &fresh.options.keyspace;
    fresh.apply(MigrationConfig::new(keyspace, Some(fresh.replicas(3)), "a test")).await.unwrap();
    // A grace period of 0 lets tombstones be purged immediately, and also makes hints expire.
    fresh.run("ALTER TABLE @.journal WITH gc_grace_seconds = 0").await;
    let node = store_env_vars(&fresh)
        .iter()
        .fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value))
        .start()
        .await;
    let mut sessions = Vec::new();
    for number in 0..SESSION_COUNT {
        sessions
            .push(story::chat_with_message(&node, "support", &format!("customer{number}")).await.0.session);
    }
    assert_eq!(stored_messages(&fresh).await, SESSION_COUNT);

    // A drain announces the shutdown. Otherwise requests can time out until gossip notices it.
    servers.run_xtask("nodetool 3 -- drain");
    servers.run_xtask("kill 3");
    for session in &sessions {
        story::erase_contact(&node, session).await;
    }
    verify(&node, &["--repair"], 1, &format!("not confirmed by every replica: {SESSION_COUNT}")).await;
    for (server, command) in [(1, "flush"), (2, "flush"), (1, "compact"), (2, "compact")] {
        servers.run_xtask(&format!("nodetool {server} -- {command} {keyspace} journal"));
    }
    servers.clear_faults();

    verify(&node, &["--repair"], 0, &format!(" {SESSION_COUNT} repaired")).await;
    until("the last replica's deletes", || async { (stored_messages(&fresh).await == 0).then_some(()) })
        .await;
    verify(&node, &[], 0, &format!(" {SESSION_COUNT} erased")).await;
}
