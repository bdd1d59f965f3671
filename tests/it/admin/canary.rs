//! `holdfast drill --set-up` and the continuous canary.

use std::future::ready;
use std::process::Child;

use holdfast_testkit::ports::ReservedPort;
use jiff::{SignedDuration, Timestamp};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;

use super::revoked::set;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{NodePlan, center, holdfast};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const UNIT: &str = "holdfast-canary";

/// `holdfast drill --watch`, without a key.
struct Canary {
    process: Child,
    port: ReservedPort,
}

impl Canary {
    fn start(node: &Node) -> Self {
        let port = ReservedPort::loopback();
        let mut command = holdfast();
        command.args(["drill", "--watch", "--window=3", "--url", &node.public_url()]);
        let process = command.arg(format!("--listen={}", port.address())).spawn().expect("a process");
        Self { process, port }
    }

    async fn metrics(&self) -> Option<String> {
        Some(http_request("GET", &format!("http://{}/metrics", self.port.address())).try_send().await?.text)
    }

    /// Waits for a conversation with this outcome, and returns the metrics.
    async fn metrics_after(&self, outcome: &str) -> String {
        until(outcome, || async { self.metrics().await.filter(|page| count(page, outcome) > 0) }).await
    }
}

impl Drop for Canary {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn count(page: &str, outcome: &str) -> u64 {
    let series = format!("holdfast_canary_conversations_total{{outcome=\"{outcome}\"}} ");
    let value = page.lines().find_map(|line| line.strip_prefix(&series));
    value.expect("every outcome from the start").parse().expect("a number")
}

async fn set_up(node: &Node) {
    let output = node.run_cli(&["drill", "--set-up"]).await;
    assert!(output.status.success(), "{output:?}");
}

async fn config(node: &Node) -> HttpResponse {
    node.ops_request("GET", "/v1/config").send().await
}

#[tokio::test]
async fn the_set_up_adds_its_tables_once_and_never_blocks_the_operators_files() {
    let mut node = Node::start().await;
    let before = config(&node).await;
    let listed = async |node: &Node| {
        let page = node.ops_request("GET", "/v1/admin/config/service").send().await.ok_json();
        (page["total"].clone(), page["entries"].clone())
    };
    let services = listed(&node).await;
    let plan = node.run_cli(&["drill", "--set-up", "--plan"]).await;
    assert_eq!(config(&node).await.etag, before.etag);
    tokio::join!(set_up(&node), set_up(&node));
    set_up(&node).await;
    let after = config(&node).await;
    assert_eq!(after.etag, "2");
    assert_eq!(listed(&node).await, services, "the console's lists and choices omit the canary");
    assert!(before.text.lines().all(|line| after.text.contains(line)) && after.text.contains(UNIT));

    // A changed file drops the tables, and the node still starts.
    node.stop().await;
    std::fs::write(node.scratch_dir().join("center.toml"), center() + "[tag.new]\n")
        .expect("a writable file");
    node.start_and_wait().await;
    assert_eq!(count(&Canary::start(&node).metrics_after("not_set_up").await, "failed"), 0);

    // The operator may keep them in their own file instead.
    let own = config(&node).await.text + &String::from_utf8_lossy(&plan.stdout);
    node.ops_request("PUT", "/v1/config").header("if-match", "3").text(own).send().await.ok_json();
    set_up(&node).await;
    assert_eq!(config(&node).await.etag, "4");
    Canary::start(&node).metrics_after("ok").await;
}

#[tokio::test]
async fn the_set_up_respects_a_read_only_console() {
    let node = NodePlan::new().env("HOLDFAST_ADMIN__CONSOLE", "read-only").start().await;
    let output = node.run_cli(&["drill", "--set-up"]).await;
    assert_eq!(output.status.code(), Some(3));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--set-up --plan"), "{output:?}");
}

#[tokio::test]
async fn the_canary_counts_failures_when_its_address_stops_responding() {
    let mut node = Node::start().await;
    set_up(&node).await;
    let mut canary = Canary::start(&node);
    let page = canary.metrics_after("ok").await;
    assert!(page.contains(&format!("holdfast_canary_delay_seconds_count {}", count(&page, "ok"))), "{page}");
    node.kill();
    canary.metrics_after("failed").await;
    kill_process(Pid::from_child(&canary.process), Signal::TERM).expect("a running canary");
    assert!(until("its exit", || ready(canary.process.try_wait().expect("a status"))).await.success());
}

#[tokio::test]
async fn staff_see_the_canary_in_no_list_report_or_search() {
    let node = Node::start().await;
    set_up(&node).await;
    let granted = set(&node, "agent", "sue", json!({"units": ["demo", UNIT]})).await;
    assert!(granted.status == 422 && granted.text.contains("reserved"), "{}", granted.text);
    Canary::start(&node).metrics_after("ok").await;

    // Once a later real conversation is indexed and counted, so is the canary's.
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "two").await.ok_json();
    customer.request("POST", "/close").json(&json!({"id": "c"})).send().await.ok_json();
    let sue = Agent::sign_in(&node, "sue").await;
    let get = async |path: &str| sue.request("GET", path).send().await;
    let day = SignedDuration::from_hours(24);
    let [from, to] = [Timestamp::now() - day, Timestamp::now() + day].map(|at| at.strftime("%F").to_string());
    let report = format!("/v1/statistics?from={from}&to={to}&of=service&metrics=started");
    let export = format!("/v1/statistics/export?from={from}&to={to}&dataset=conversations&format=csv");
    for path in ["/v1/records?q=two", &report, &export] {
        until(path, || async { get(path).await.text.contains("support").then_some(()) }).await;
    }
    let lists = [
        "/v1/board",
        "/v1/choices",
        "/v1/colleagues",
        "/v1/contacts?q=canary",
        "/v1/follow-ups",
        "/v1/inbox?view=all",
        "/v1/inbox/counts",
        "/v1/records",
        "/v1/records?q=two",
        "/v1/statistics/backlog?of=channel",
        "/v1/workbins",
        &report,
        &export,
    ];
    for path in lists {
        let page = get(path).await;
        assert!(page.status == 200 && !page.text.to_lowercase().contains("canary"), "{path}: {}", page.text);
    }
    let backtest = sue.request("POST", "/v1/admin/rules/backtest").json(&json!({"from": from, "to": to}));
    assert_eq!(backtest.send().await.ok_json()["conversations"], 1);

    // The alerts and objectives of queues count these series.
    let metrics = node.ops_request("GET", "/metrics").send().await.text;
    let is_counted = |line: &&str| {
        line.contains(UNIT) && !line.contains("target") && !line.contains("flow=") && !line.ends_with(" 0")
    };
    assert_eq!(metrics.lines().find(is_counted), None);
}
