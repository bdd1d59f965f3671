//! Reports include what earlier releases stored, and `holdfast statistics` checks and rebuilds them.

use std::path::Path;

use serde_json::{Value, json};

use super::story::releases;
use super::{releases_below_level_3, start_on_release};
use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

/// The exit code, and the output followed by the errors.
async fn run_statistics(node: &Node, arguments: &str) -> (i32, String) {
    let arguments: Vec<_> = ["statistics"].into_iter().chain(arguments.split(' ')).collect();
    let output = node.run_cli(&arguments).await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    (output.status.code().expect("an exit code"), text)
}

async fn upgrade_and_report(folder: &Path) {
    let node = start_on_release(folder).await;
    let key = Agent::with_token(&node, API_KEY);
    let records = key.request("GET", "/v1/records?from=2020-01-01&limit=100").send().await.ok_json();
    let records = records["records"].as_array().expect("a list");
    let day = |record: Option<&Value>| {
        record.and_then(|record| record["started"].as_str()).expect("a time")[..10].to_owned()
    };
    let first = day(records.last());
    let last = day(records.first());
    let report = format!("/v1/statistics?from={first}&to={last}&metrics=started,handled,signed_in_time");
    let days = format!("--from {first} --to {last}");

    // A conversation that began just before the kill is listed by its new owner, and is then counted from the
    // change feed, possibly after the backfill.
    let totals = until("every conversation in the report", || async {
        let mut report = key.request("GET", &report).send().await.ok_json();
        let totals = report["total"]["metrics"].take();
        (report["backfilling"] == false && totals["started"] == records.len()).then_some(totals)
    })
    .await;
    assert!(totals["handled"].as_u64() > Some(0) && totals["signed_in_time"].as_u64() > Some(0), "{totals}");
    let (code, output) = run_statistics(&node, &format!("check {days}")).await;
    assert!(code == 0 && output.ends_with("Differences: 0.\n"), "{}: {output}", folder.display());
}

#[tokio::test]
async fn the_conversations_of_released_stores_are_reported_after_the_migration() {
    let folders = releases_below_level_3();
    futures_util::future::join_all(folders.iter().map(|folder| upgrade_and_report(folder))).await;
}

#[tokio::test]
async fn a_rebuild_after_the_migration_adds_received_and_resolved_to_the_days_of_release_0_5_0() {
    let folder = releases().into_iter().find(|folder| folder.ends_with("format-5")).expect("its folder");
    let node = start_on_release(&folder).await;
    let key = Agent::with_token(&node, API_KEY);
    let days = "--from 2026-12-25 --to 2027-01-31";
    let totals = async || {
        let path = "/v1/statistics?from=2026-12-25&to=2027-01-31";
        key.request("GET", path).send().await.ok_json()["total"]["metrics"].take()
    };
    let before = totals().await;
    for action in ["check", "rebuild", "check"] {
        let (code, output) = run_statistics(&node, &format!("{action} {days}")).await;
        assert_eq!(code, 0, "{action}: {output}");
    }
    let after = totals().await;
    let count = |name: &str| after[name].as_u64().expect("a count");
    // Four conversations were erased, so their starts and closes cannot be counted again.
    assert_eq!(count("classified"), count("started") + count("closed") - 8);
    assert!(count("resolved") > 0 && count("received") >= count("resolved"), "{after}");
    // This includes four unanswered conversations that were not yet counted when the recording was killed.
    assert_eq!(count("started"), 47);
    for name in ["answered", "inbox_replies", "inbox_reply_time", "first_response_time"] {
        assert!(before[name].is_number() && after[name] == before[name], "{name}: {before} became {after}");
    }
}

#[tokio::test]
async fn only_admins_check_and_rebuild_and_only_valid_ranges() {
    let node = Node::start().await;
    Customer::create(&node, "support").await.send("m1", "Hello").await.ok_json();
    let desk = Shell::new().env("HOLDFAST_OPS_URL", &node.ops_url()).env("HOLDFAST_KEY", API_KEY);
    if !desk.run_document(include_str!("../../../docs/runbook/reports.md"), &[]).await {
        return;
    }
    let (code, output) = run_statistics(&node, "status").await;
    assert!(
        code == 0 && output.starts_with("Statistics are current as of 2") && output.lines().count() == 1,
        "{output}"
    );
    for action in ["check statistics", "rebuild statistics"] {
        assert!(node.log().lines().any(|line| line.contains("audit") && line.contains(action)), "{action}");
    }

    let agent = Agent::sign_in(&node, "ann").await;
    for (method, path) in [("GET", "status"), ("GET", "check"), ("POST", "rebuild")] {
        let request = || http_request(method, &format!("{}/statistics/{path}", node.ops_url()));
        assert_eq!(request().send().await.status, 401);
        assert_eq!(request().bearer(&agent.token).send().await.status, 403);
    }
    for (from, to, message) in [
        ("2026-03-02", "2026-03-01", "`to` must not be before `from`"),
        ("2020-01-01", "2026-03-01", "at most 1100 days"),
        ("2026-02-30", "2026-03-01", "`from` must be a UTC date"),
        ("2026-03-01", "2026-03-01T10:00Z", "`to` must be a UTC date"),
    ] {
        let (code, output) = run_statistics(&node, &format!("rebuild --from {from} --to {to}")).await;
        assert!(code == 2 && output.contains(message), "{output}");
        let check = node.ops_request("GET", &format!("/statistics/check?from={from}&to={to}"));
        let rebuild =
            node.ops_request("POST", "/statistics/rebuild").json(&json!({ "from": from, "to": to }));
        for answer in [check.send().await, rebuild.send().await] {
            assert!(answer.status == 422 && answer.text.contains(message), "{}", answer.text);
        }
    }
    let forged =
        node.ops_request("GET", "/statistics/check?from=2026-03-01&to=2026-03-01&cursor=AQ").send().await;
    assert!(forged.status == 422 && forged.text.contains("`cursor`"), "{}", forged.text);
}
