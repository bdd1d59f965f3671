//! `GET /v1/records?changed_since=`.

use serde_json::{Value, json};

use crate::support::http::HttpResponse;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const OTHER_UNIT: &str = r#"
[unit.elsewhere]
title = "Elsewhere"
[queue.elsewhere]
unit = "elsewhere"
[service.elsewhere]
unit = "elsewhere"
queue = "elsewhere"
"#;

async fn start() -> Node {
    let center = center();
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let staff = [("otto", "supervisor", "elsewhere"), ("ada", "admin", "demo")].map(|(name, role, unit)| {
        format!("[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{password}\n")
    });
    NodePlan::new().center(&format!("{center}{OTHER_UNIT}{}", staff.concat())).start().await
}

async fn get_changes(caller: &Agent, query: &str) -> HttpResponse {
    caller.request("GET", &format!("/v1/records?changed_since={query}")).send().await
}

/// A time two minutes ago, which a request for the future returns.
async fn recent_time(caller: &Agent) -> String {
    let page = get_changes(caller, "2100-01-01").await.ok_json();
    assert_eq!((&page["records"], &page["erased"], &page["cursor"]), (&json!([]), &json!([]), &Value::Null));
    page["next_changed_since"].as_str().expect("a time").to_owned()
}

async fn all_records(caller: &Agent, query: &str) -> Vec<Value> {
    let mut records = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = get_changes(caller, &format!("{query}&cursor={cursor}")).await.ok_json();
        records.extend(page["records"].as_array().expect("records").iter().cloned());
        assert_eq!(page["next_changed_since"].is_string(), page["cursor"].is_null());
        let Some(next) = page["cursor"].as_str() else { return records };
        assert_eq!(next.len(), 27, "a cursor has two times and a count, and no room for an id");
        cursor = next.to_owned();
    }
}

async fn sessions(caller: &Agent, query: &str) -> Vec<String> {
    let records = all_records(caller, query).await;
    records.iter().map(|record| record["session"].as_str().expect("an id").to_owned()).collect()
}

async fn wait_until_listed(caller: &Agent, since: &str, session: &str) {
    until("the change", || async {
        sessions(caller, since).await.iter().any(|id| id == session).then_some(())
    })
    .await;
}

#[tokio::test]
async fn changes_are_listed_in_order_with_their_seq_to_those_who_may_read_them() {
    let mut node = start().await;
    let key = Agent::with_token(&node, API_KEY);
    let since = recent_time(&key).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let otto = Agent::sign_in(&node, "otto").await;
    let mut socket = ann.go_ready().await;
    let served = Customer::create(&node, "support").await;
    ann.accept(&mut socket, &served.session).await;
    wait_until_listed(&ann, &since, &served.session).await;
    let foreign = Customer::create(&node, "elsewhere").await;
    let left = Customer::create(&node, "support").await;
    left.send("m1", "Hello").await.ok_json();
    left.request("POST", "/close").json(&json!({"id": "bye"})).send().await.ok_json();
    let closed = until("the closed record", || async {
        all_records(&key, &format!("{since}&state=closed")).await.pop()
    });
    let closed = closed.await;
    let summary = key.request("GET", &format!("/v1/sessions/{}", left.session)).send().await.ok_json();
    assert_eq!((&closed["session"], &closed["seq"]), (&json!(left.session), &summary["seq"]));
    wait_until_listed(&otto, &since, &foreign.session).await;

    let both = [served.session.as_str(), &left.session];
    assert_eq!(sessions(&key, &since).await, both);
    let paged = sessions(&key, &format!("{since}&limit=1")).await;
    assert!(paged[0] == both[0] && paged.contains(&left.session), "{paged:?}");
    assert_eq!(sessions(&ann, &since).await, [both[0]]);
    assert_eq!(sessions(&otto, &since).await, [foreign.session.as_str()]);
    assert_eq!(sessions(&Agent::sign_in(&node, "ada").await, &since).await, [""; 0]);
    assert_eq!(get_changes(&ann, &format!("{since}&agent=ben")).await.error_code(), "not_allowed");
    assert_eq!(get_changes(&Agent::with_token(&node, &left.token), &since).await.status, 401);

    node.kill();
    node.start_and_wait().await;
    let key = Agent::with_token(&node, API_KEY);
    assert_eq!(sessions(&key, &since).await, both);
    assert_eq!(get_changes(&key, "2020-01-01").await.error_code(), "changes_expired");
    assert_eq!(get_changes(&key, "yesterday").await.error_code(), "malformed_query");
    for other in ["format=csv", "q=hello", "through=x", "contact_id=x", "data.plan=gold"] {
        let rejected = get_changes(&key, &format!("{since}&{other}")).await;
        assert!(rejected.status == 400 && rejected.text.contains("cannot be combined"), "{other}");
    }
}

#[tokio::test]
async fn the_feed_of_an_upgraded_store_starts_at_the_migration() {
    let node = NodePlan::new().migrated_from_level_2().start().await;
    let key = Agent::with_token(&node, API_KEY);
    let before = &(jiff::Timestamp::now() - jiff::SignedDuration::from_mins(5)).to_string();
    until("the feed's start", || async { (get_changes(&key, before).await.status == 410).then_some(()) })
        .await;
    let since = recent_time(&key).await;
    assert!(&since > before, "{since}");
    assert_eq!(get_changes(&key, &since).await.status, 200);
}
