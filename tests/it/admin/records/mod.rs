//! `holdfast records export`, `import` and `compare`, between embedded stores. `cargo xtask drill move` moves to
//! Cassandra.

mod chats;
mod foreign;
mod history;
mod large;
mod moving;
mod recipes;

use std::path::Path;

use serde_json::Value;

use super::support::admin;
use crate::support::Node;
use crate::support::node::{NodePlan, holdfast, run};
use crate::support::wait::until;

/// The exit code, and the output followed by the errors.
async fn records_as(node: &Node, key: &str, archive: &Path, arguments: &str) -> (i32, String) {
    let mut command = holdfast();
    command.arg("records").args(arguments.split(' ')).arg(archive);
    command.env("HOLDFAST_OPS_URL", node.ops_url()).env("HOLDFAST_KEY", key);
    let output = run(command).await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    (output.status.code().expect("an exit code"), text)
}

/// Runs a command that must end with this code and print each of these texts.
async fn expect_records(node: &Node, archive: &Path, arguments: &str, code: i32, texts: &[&str]) -> String {
    let (actual, output) = records_as(node, crate::support::node::API_KEY, archive, arguments).await;
    assert!(
        actual == code && texts.iter().all(|text| output.contains(text)),
        "{arguments}: {actual}\n{output}"
    );
    output
}

/// Exports until the closed conversations are archived, which shows as these lines.
async fn export_until(node: &Node, archive: &Path, lines: &[&str]) {
    until("the records", || async {
        let output = expect_records(node, archive, "export", 0, &[]).await;
        lines.iter().all(|line| output.lines().any(|printed| printed == *line)).then_some(())
    })
    .await;
}

/// A new store with the configuration of `source`, and `more`.
async fn new_target_node(source: &Node, key: &str, more: &str) -> Node {
    let center =
        crate::support::http::http_request("GET", &format!("{}/v1/config", source.ops_url())).bearer(key);
    NodePlan::new().center(&format!("{}\n{more}", center.send().await.text)).start().await
}

async fn get(node: &Node, path: &str) -> Value {
    admin(node, "GET", path).send().await.ok_json()
}

async fn post(node: &Node, path: &str, body: Value) -> Value {
    admin(node, "POST", path).json(&body).send().await.ok_json()
}

async fn expect_hits(node: &Node, query: &str, total: u64) {
    let path = format!("/v1/records?q={query}");
    until("the search", || async {
        (admin(node, "GET", &path).send().await.json()["total"] == total).then_some(())
    })
    .await;
}

async fn expect_totals(node: &Node, report: &str, expected: &Value) {
    let totals = || async { get(node, report).await["total"]["metrics"].clone() };
    let equal = async { while totals().await != *expected {} };
    let _ = tokio::time::timeout(crate::support::wait::WAIT_TIMEOUT, equal).await;
    assert_eq!(totals().await, *expected);
}
