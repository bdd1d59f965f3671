//! Redaction through the API: every read path, in every state of a conversation.

use serde_json::{Value, json};

use super::support::{account_toml, admin, audit_entries, start};
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const TABLES: &str = r#"
[unit.other]
title = "Other"
[service.inbox]
unit = "demo"
queue = "support"
async = true
[mask.iban]
live = "staff"
[gms]
service = { "Customer Support" = "support" }
"#;

/// Every text that the tests redact contains it.
const CANARY: &str = "canary";

pub(super) async fn post(caller: &Agent, session: &str, subpath: &str, body: Value) -> HttpResponse {
    caller.request("POST", &format!("/v1/sessions/{session}/{subpath}")).json(&body).send().await
}

pub(super) async fn redact(caller: &Agent, session: &str, seq: &Value, body: Value) -> HttpResponse {
    post(caller, session, &format!("messages/{seq}/redact"), body).await
}

pub(super) fn range(start: u32, end: u32) -> Value {
    json!({"ranges": [{"start": start, "end": end}]})
}

/// Reads the conversation in every way. `absent` is nowhere, and `shown` is wherever the customer reads.
async fn expect_everywhere(node: &Node, customer: &Customer, absent: &str, shown: &str) {
    let session = &customer.session;
    let staff = [
        format!("/v1/sessions/{session}/events"),
        format!("/v1/sessions/{session}/transcript"),
        format!("/v1/records/{session}/transcript"),
        format!("/v1/records/{session}/transcript?format=xml"),
    ];
    let reads =
        ["/events", "/transcript", "/transcript?format=xml"].map(|subpath| customer.request("GET", subpath));
    for read in reads.into_iter().chain(staff.map(|path| admin(node, "GET", &path))) {
        let text = read.send().await.text;
        assert!(text.contains(shown) && !text.contains(absent), "{text}");
    }
    let mut socket = customer.socket(0).await.expect("a socket");
    let caught_up = |frame: &Value| {
        assert!(!frame.to_string().contains(absent), "{frame}");
        (frame["event"]["text"] == shown).then_some(())
    };
    socket.find(caught_up).await;
    let matches =
        admin(node, "GET", &format!("/v1/records/{session}/matches?q={absent}")).send().await.ok_json();
    assert_eq!(matches["seqs"], json!([]));
    let found = admin(node, "GET", &format!("/v1/records?q={absent}")).send().await;
    assert!(!found.text.contains(session), "{}", found.text);
}

pub(super) async fn wait_for_hits(node: &Node, word: &str, total: u64) {
    until("the search index", || async {
        let page = admin(node, "GET", &format!("/v1/records?q={word}")).send().await.json();
        (page["total"] == total && page["complete_from"].is_null()).then_some(())
    })
    .await;
}

/// Live updates, structured content, unmasked originals, notes and retried sends.
async fn check_while_open(node: &Node, sue: &Agent, customer: &Customer) {
    let session = &customer.session;
    post(sue, session, "pull", json!({})).await.ok_json();
    let first = customer.send("first", "😀 pin canary1 ok").await.ok_json();
    let mut live = customer.socket(0).await.expect("a socket");
    let mut body = range(6, 13);
    body["id"] = json!("r1");
    let redacted = redact(sue, session, &first["seq"], body.clone()).await.ok_json();
    let event = live.find(|frame| frame["event"].get("ranges").map(|_| frame["event"].clone())).await;
    assert_eq!((&event["type"], &event["of"]), (&json!("message_redacted"), &first["seq"]));
    assert_eq!((&event["ranges"], &event["by_staff"]), (&body["ranges"], &Value::Null));
    let again = redact(sue, session, &first["seq"], body).await.ok_json();
    assert_eq!((&again["seq"], &again["repeated"]), (&redacted["seq"], &json!(true)));
    assert_eq!(customer.send("first", "😀 pin canary1 ok").await.ok_json()["seq"], first["seq"]);

    let link = json!({"type": "link", "items": [{"title": "canary2", "url": "https://a.example/canary2"}]});
    let written = [
        post(sue, session, "messages", json!({"text": "Open canary2", "content": link})).await,
        post(sue, session, "notes", json!({"text": "Said canary3"})).await,
        customer.send("iban", "canary4 DE89370400440532013000").await,
    ];
    for response in written {
        redact(sue, session, &response.ok_json()["seq"], json!({})).await.ok_json();
    }
    let public = customer.events().await.into_iter().filter(|event| event["type"] == "message_redacted");
    assert_eq!(public.count(), 3, "the customer does not learn of the note");
    expect_everywhere(node, customer, CANARY, "😀 pin ******* ok").await;

    // Originals follow the stored events, and precede any new one.
    let mut desk = sue.socket().await.expect("a socket");
    assert!(desk.send(&json!({"op": "watch", "session": session, "from": 0})).await);
    desk.wait_message("😀 pin ******* ok").await;
    customer.send("end", "That is all").await.ok_json();
    desk.find(|frame| {
        assert!(!frame.to_string().contains(CANARY), "{frame}");
        (frame["event"]["text"] == "That is all").then_some(())
    })
    .await;
}

async fn check_rejections(node: &Node, sue: &Agent, session: &str, seq: &Value) {
    for (name, code) in [("ann", "not_allowed"), ("otto", "no_session")] {
        let caller = Agent::sign_in(node, name).await;
        assert_eq!(redact(&caller, session, seq, json!({})).await.error_code(), code, "{name}");
    }
    let many = json!({"ranges": vec![json!({"start": 0, "end": 1}); 17]});
    for (body, code) in [
        (json!({"ranges": []}), "malformed_field"),
        (range(3, 3), "malformed_field"),
        (range(0, 99), "malformed_field"),
        (json!({"range": [0, 1]}), "malformed_json"),
        (many, "too_large"),
    ] {
        assert_eq!(redact(sue, session, seq, body.clone()).await.error_code(), code, "{body}");
    }
    for other in [json!(0), json!(1), json!(9_999), json!(-1)] {
        assert_eq!(redact(sue, session, &other, json!({})).await.error_code(), "no_message", "{other}");
    }
    let hold = json!({"session": session, "reference": "case 1"});
    let hold = admin(node, "POST", "/v1/admin/holds").json(&hold).send().await.ok_json();
    assert_eq!(redact(sue, session, seq, json!({})).await.error_code(), "on_hold");
    let release = format!("/v1/admin/holds/{}", hold["hold"]["id"].as_str().expect("an id"));
    assert_eq!(admin(node, "DELETE", &release).send().await.status, 204);
}

async fn check_gms_history(node: &Node, sue: &Agent) {
    let post = async |url: String, fields: &[(&str, &str)]| {
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        http_request("POST", &url)
            .header("content-type", "application/x-www-form-urlencoded")
            .text(form)
            .send()
            .await
    };
    let base = format!("{}/genesys/2/chat/support", node.public_url());
    let chat = post(base.clone(), &[("nickname", "Ada")]).await.ok_json();
    let [id, user, key, alias] =
        ["chatId", "userId", "secureKey", "alias"].map(|name| chat[name].as_str().expect(name));
    let fields = [("userId", user), ("secureKey", key), ("alias", alias), ("transcriptPosition", "1")];
    let seq = self::post(&Agent::with_token(node, API_KEY), id, "messages", json!({"text": "Code canary7"}))
        .await
        .ok_json()["seq"]
        .clone();
    redact(sue, id, &seq, range(5, 12)).await.ok_json();
    let history = post(format!("{base}/{id}/refresh"), &fields).await.text;
    assert!(history.contains("Code *******") && !history.contains(CANARY), "{history}");
}

#[tokio::test]
async fn redacted_text_leaves_every_read_path_whether_open_parked_or_archived() {
    let staff = [account_toml("otto", "supervisor", "other"), account_toml("adam", "admin", "demo")];
    let mut node = start(&format!("{TABLES}{}", staff.concat())).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let customer = Customer::create(&node, "inbox").await;
    let session = &customer.session;
    check_while_open(&node, &sue, &customer).await;
    check_gms_history(&node, &sue).await;

    let parked = customer.send("parked", "parkedword here").await.ok_json()["seq"].clone();
    let archived = customer.send("archived", "archivedword here").await.ok_json()["seq"].clone();
    post(&sue, session, "park", json!({"after": archived})).await.ok_json();
    check_rejections(&node, &sue, session, &parked).await;
    redact(&Agent::sign_in(&node, "adam").await, session, &parked, range(0, 10)).await.ok_json();
    node.kill();
    node.start_and_wait().await;
    for absent in [CANARY, "parkedword"] {
        expect_everywhere(&node, &customer, absent, "********** here").await;
    }
    let status = admin(&node, "GET", &format!("/v1/sessions/{session}")).send().await.ok_json();
    assert!(status["head"]["parked"].is_object(), "a redaction does not wake it: {status}");

    let key = Agent::with_token(&node, API_KEY);
    post(&key, session, "close", json!({})).await.ok_json();
    until("the record", || async {
        let record = key.request("GET", &format!("/v1/records/{session}")).send().await.json();
        (record["state"] == "closed").then_some(())
    })
    .await;
    wait_for_hits(&node, "archivedword", 1).await;
    check_rejections(&node, &sue, session, &archived).await;
    redact(&key, session, &archived, range(0, 12)).await.ok_json();
    expect_everywhere(&node, &customer, "archivedword", "************ here").await;
    wait_for_hits(&node, "archivedword", 0).await;
    node.kill();
    node.start_and_wait().await;
    for absent in [CANARY, "parkedword", "archivedword"] {
        expect_everywhere(&node, &customer, absent, "************ here").await;
    }
    assert_eq!(customer.send("archived", "archivedword here").await.ok_json()["seq"], archived);

    let entries = audit_entries(&node, &format!("action=message_redact&object={session}")).await;
    assert_eq!(entries[0]["detail"], format!("seq {archived}, ranges 0-12"), "{entries:?}");
    assert!(!format!("{entries:?}{}", node.log()).contains(CANARY));
}
