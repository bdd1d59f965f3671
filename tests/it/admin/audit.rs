//! What the audit log records, and how it is read.

use serde_json::{Value, json};

use super::support::{admin, audit_entries, start};
use crate::support::http::{HttpResponse, http_request};
use crate::support::provider::{CLIENT_ID_AND_SECRET, MockProvider, REDIRECT_URI};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

/// Part of everything that must never be stored.
const CANARY: &str = "zebracanary";

async fn sign_in(node: &Node, body: &Value) -> HttpResponse {
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(body).send().await
}

/// `ACTOR ACTION OUTCOME` of each match, oldest first.
async fn audit_summary(node: &Node, query: &str) -> Vec<String> {
    let line = |entry: &Value| {
        ["actor", "action", "outcome"].map(|key| entry[key].as_str().expect("text")).join(" ")
    };
    audit_entries(node, query).await.iter().rev().map(line).collect()
}

async fn csv(node: &Node, query: &str) -> String {
    let response = admin(node, "GET", &format!("/v1/admin/audit?format=csv&{query}")).send().await;
    assert_eq!((response.status, response.content_type.as_str()), (200, "text/csv; charset=utf-8"));
    response.text
}

#[tokio::test]
async fn actions_are_recorded_without_what_users_typed() {
    let provider = MockProvider::start().await;
    let (url, (client, secret)) = (&provider.issuer_url, CLIENT_ID_AND_SECRET);
    let mut node =
        start(&format!("[sign_in.sso]\nissuer = \"{url}\"\nclient = \"{client}\"\nsecret = \"{secret}\""))
            .await;
    check_sign_ins(&node, &provider).await;
    check_reads_and_blocks(&node).await;
    check_operations(&node).await;
    check_paging_and_csv(&node).await;

    // A node that stops stores its queue.
    Agent::sign_in(&node, "ben").await;
    assert!(node.stop().await.success());
    node.start_and_wait().await;
    assert_eq!(audit_summary(&node, "actor=ben").await, ["agent:ben sign_in done"]);
    assert!(!csv(&node, "").await.to_lowercase().contains(CANARY));
}

async fn check_sign_ins(node: &Node, provider: &MockProvider) {
    assert_eq!(
        sign_in(node, &json!({"agent": "Ann", "password": CANARY, "device": CANARY})).await.status,
        401
    );
    assert_eq!(sign_in(node, &json!({"agent": CANARY, "password": "ann"})).await.status, 401);
    let code = provider.issue_code("c1", ("verifier", "nonce"), &json!({"email": "ann", "sub": "1"}));
    let sso = json!({"code": code, "verifier": "verifier", "nonce": "nonce", "redirect": REDIRECT_URI, "device": "=1+1"});
    let token = sign_in(node, &sso).await.ok_json()["token"].as_str().expect("a token").to_owned();
    Agent::with_token(node, &token)
        .request("POST", "/v1/sign-out")
        .header("x-request-id", "r-1")
        .send()
        .await
        .ok_json();
    let expected = [
        "agent:ann sign_in rejected",
        "anonymous sign_in rejected",
        "agent:ann sign_in done",
        "agent:ann sign_out done",
    ];
    assert_eq!(audit_summary(node, "").await, expected);
    let entries = audit_entries(node, "actor=ann").await;
    assert_eq!((&entries[0]["request_id"], &entries[0]["address"]), (&json!("r-1"), &json!("127.0.0.1")));
    assert_eq!((&entries[1]["detail"], &entries[2]["detail"]), (&json!("sso"), &json!("password")));
}

async fn check_reads_and_blocks(node: &Node) {
    let contact = json!({"email": format!("{CANARY}@example.com")});
    let body = json!({"service": "support", "nick": CANARY, "text": CANARY, "contact": contact});
    let session = Customer::create_with(node, &body).await.session;
    let sue = Agent::sign_in(node, "sue").await;
    let ann = Agent::sign_in(node, "ann").await;
    let get = async |agent: &Agent, path: String| agent.request("GET", &path).send().await;
    let contact = until("the conversation's contact", || async {
        let found = get(&sue, format!("/v1/contacts?q={CANARY}@example.com")).await.ok_json();
        let contact = found["contacts"][0]["contact_id"].as_str()?.to_owned();
        let records = get(&sue, format!("/v1/records?contact_id={contact}")).await;
        records.text.contains(&session).then_some(contact)
    })
    .await;
    get(&sue, format!("/v1/contacts/{session}")).await.ok_json();
    assert_eq!(audit_summary(node, &format!("object={contact}")).await, ["agent:sue contact_read done"]);
    for _ in 0..2 {
        get(&sue, format!("/v1/sessions/{session}/events")).await.ok_json();
    }
    get(&sue, format!("/v1/records/{session}/transcript")).await.ok_json();
    assert_ne!(get(&ann, format!("/v1/records/{session}/transcript")).await.status, 200);
    assert_eq!(get(&sue, format!("/v1/sessions/{session}/files/1")).await.status, 404);
    sue.request("PUT", &format!("/v1/sessions/{session}/block")).json(&json!({})).send().await.ok_json();
    let expected = [
        "agent:sue contact_read done",
        "agent:sue events_read done",
        "agent:sue transcript_read done",
        "agent:ann transcript_read rejected",
        "agent:sue file_read rejected",
        "agent:sue customer_block requested",
        "agent:sue customer_block done",
    ];
    assert_eq!(audit_summary(node, &format!("object={session}")).await, expected);

    get(&sue, format!("/v1/records?q={CANARY}")).await;
    get(&sue, format!("/v1/records?format=csv&contact.email={CANARY}@example.com")).await.ok_json();
    assert_eq!(audit_summary(node, "action=record_search").await.len(), 1);
    assert!(!audit_summary(node, "action=contact_search").await.is_empty());
    let exported = ["agent:sue record_export requested", "agent:sue record_export done"];
    assert_eq!(audit_summary(node, "action=record_export").await, exported);

    let rejected =
        http_request("GET", &format!("{}/v1/config", node.ops_url())).bearer(&ann.token).send().await;
    assert_eq!(rejected.status, 403);
    assert_eq!(audit_entries(node, "action=admin_request").await[0]["detail"], "GET /v1/config");
}

async fn check_operations(node: &Node) {
    let active = node.ops_request("GET", "/v1/config").send().await;
    let text = format!("{}\n[queue.more]\nunit = \"demo\"\n", active.text);
    for status in [200, 412] {
        let text = format!("{text}# {status}\n");
        assert_eq!(
            node.ops_request("PUT", "/v1/config")
                .header("if-match", &active.etag)
                .text(text)
                .send()
                .await
                .status,
            status
        );
    }
    let responses = format!("[response.hello]\ntext = \"{CANARY}\"\n");
    node.ops_request("PUT", "/v1/responses").header("if-match", "0").text(responses).send().await.ok_json();
    node.ops_request("DELETE", "/v1/drill").send().await.ok_json();
    let expected = [
        "config_change requested",
        "config_change done",
        "config_change requested",
        "config_change rejected",
        "responses_change requested",
        "responses_change done",
        "drill done",
    ];
    assert_eq!(
        audit_summary(node, "actor=key:tests").await,
        expected.map(|line| format!("key:tests {line}"))
    );
    assert_eq!(audit_entries(node, "action=config_change").await[2]["detail"], "version 2");
}

async fn check_paging_and_csv(node: &Node) {
    let all = audit_entries(node, "").await;
    let mut paged = Vec::new();
    let mut cursor = json!("");
    while let Some(from) = cursor.as_str() {
        let page =
            admin(node, "GET", &format!("/v1/admin/audit?limit=4&cursor={from}")).send().await.ok_json();
        paged.extend(page["entries"].as_array().expect("entries").iter().cloned());
        cursor = page["cursor"].clone();
    }
    assert_eq!(paged, all);
    assert!(audit_entries(node, "to=2001-01-01").await.is_empty());

    let file = csv(node, "actor=ann&action=sign_out&separator=semicolon").await;
    assert!(
        file.starts_with("at;actor;action;object;detail;outcome;count;address;node;request_id\n"),
        "{file}"
    );
    assert!(file.lines().count() == 2 && file.contains(";agent:ann;sign_out;'=1+1;;done;1;"), "{file}");
    assert_eq!(audit_summary(node, "action=audit_export").await.len(), 2);
    let first = admin(node, "GET", "/v1/admin/audit?format=csv&limit=1").response_headers().await;
    assert!(first.contains_key("x-next-cursor"));

    let invalid = [
        "cursor=next",
        "limit=0",
        "limit=1001",
        "from=yesterday",
        "from=2026-02-02&to=2026-01-01",
        "actors=ann",
    ];
    for query in invalid {
        let response = admin(node, "GET", &format!("/v1/admin/audit?{query}")).send().await;
        assert_eq!((response.status, response.error_code().as_str()), (400, "malformed_query"), "{query}");
    }
}
