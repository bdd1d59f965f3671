//! Redaction of texts other than messages, and of the copies that a flow made.

use serde_json::{Value, json};

use super::redaction::{post, range, redact, wait_for_hits};
use super::support::{account_toml, admin, start};
use crate::support::node::{API_KEY, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const FLOW: &str = r#"
[service.asking]
unit = "demo"
queue = "support"
flow = "asking"
[crm_link.crm]
title = "CRM"
url = "https://crm.example/?code={{ customer.code }}&age={{ customer.age }}"
[flow]
asking = [
  { step = "code", ask = "Your code?", save = "customer.code" },
  { step = "age", ask = "Your age?", save = "customer.age" },
  { step = "mail", ask = "Your email?", expect = "email", save = "customer.copy_to" },
  { step = "echo", say = "Got {{ customer.code }} from {{ customer.copy_to }}, ticket 42" },
  { step = "link", url = "https://a.example/?q={{ customer.code }}" },
  { step = "wait", queue = "support" },
]
"#;

/// Everything that staff can read of the conversation, in lower case.
async fn staff_visible_text(node: &Node, session: &str) -> String {
    let mut all = String::new();
    for path in [
        "sessions/{}",
        "sessions/{}/events",
        "sessions/{}/links",
        "records/{}/transcript?format=xml",
        "records/{}",
        "records",
    ] {
        let read = admin(node, "GET", &format!("/v1/{}", path.replace("{}", session))).send().await;
        assert_eq!(read.status, 200, "{path}: {}", read.text);
        all += &read.text.to_lowercase();
    }
    all
}

async fn archive(node: &Node, session: &str) {
    post(&Agent::with_token(node, API_KEY), session, "close", json!({})).await;
    until("the record", || async {
        let record = admin(node, "GET", &format!("/v1/records/{session}")).send().await.json();
        (record["state"] == "closed").then_some(())
    })
    .await;
}

/// A conversation that has answered all questions, and the seq of each answer.
async fn answered_chat(node: &Node) -> (Customer, Vec<Value>) {
    let customer = Customer::create(node, "asking").await;
    let mut seqs = Vec::new();
    for (id, text) in [("a", "😀 Canary é&1 ok"), ("b", "42"), ("c", "It is canary@example.com, thanks")] {
        seqs.push(customer.send(id, text).await.ok_json()["seq"].clone());
    }
    (customer, seqs)
}

async fn redact_answers(node: &Node, session: &str, seqs: &[Value]) {
    for (seq, body) in seqs.iter().zip([range(2, 12), json!({}), json!({})]) {
        redact(&Agent::with_token(node, API_KEY), session, seq, body).await.ok_json();
    }
}

async fn expect_no_copies(node: &Node, session: &str) {
    let all = staff_visible_text(node, session).await;
    assert!(
        !all.contains("canary") && all.contains("got 😀 ********** ok from ******************, ticket 42"),
        "{all}"
    );
    assert!(all.contains(r#""customer.age":"**""#), "{all}");
    assert!(
        all.contains("crm.example") && !all.contains("age=42"),
        "the link shows the current userdata: {all}"
    );
}

#[tokio::test]
async fn an_answer_is_redacted_with_the_copies_that_a_flow_made() {
    let mut node = start(FLOW).await;
    let (open, open_seqs) = answered_chat(&node).await;
    let (archived, archived_seqs) = answered_chat(&node).await;
    archive(&node, &archived.session).await;
    for (customer, seqs) in [(&open, &open_seqs), (&archived, &archived_seqs)] {
        redact_answers(&node, &customer.session, seqs).await;
        expect_no_copies(&node, &customer.session).await;
        let events = customer.events().await;
        redact_answers(&node, &customer.session, seqs).await;
        assert_eq!(customer.events().await, events, "a repetition changes nothing");
    }
    node.kill();
    node.start_and_wait().await;
    expect_no_copies(&node, &open.session).await;
    archive(&node, &open.session).await;
    expect_no_copies(&node, &open.session).await;
}

#[tokio::test]
async fn a_repeated_import_carries_over_the_redaction_of_copies() {
    let source = start(FLOW).await;
    let target = start(FLOW).await;
    let (customer, seqs) = answered_chat(&source).await;
    archive(&source, &customer.session).await;
    for name in ["before", "after"] {
        let path = source.scratch_dir().join(name).display().to_string();
        for (node, command) in [(&source, "export"), (&target, "import")] {
            let output = node.run_cli(&["records", command, &path]).await;
            assert!(output.status.success(), "{output:?}");
        }
        redact_answers(&source, &customer.session, &seqs).await;
    }
    expect_no_copies(&target, &customer.session).await;
}

#[tokio::test]
async fn every_kind_of_typed_text_can_be_redacted() {
    let node = start("").await;
    let sue = Agent::sign_in(&node, "sue").await;
    for is_archived in [true, false] {
        let contact = json!({"order": "canary0", "town": "canary1", "country": "kept"});
        let body = json!({"service": "support", "nick": "canary2", "contact": contact});
        let customer = Customer::create_with(&node, &body).await;
        let session = &customer.session;
        post(&sue, session, "pull", json!({})).await.ok_json();
        let write = async |path: &str, body: Value| customer.request("POST", path).json(&body).send().await;
        let written = [
            post(
                &sue,
                session,
                "consults",
                json!({"queue": "support", "mode": "consult", "note": "canary3"}),
            )
            .await,
            write("/notices", json!({"kind": "url", "url": "https://a.example/canary4"})).await,
            write("/notices", json!({"kind": "custom", "name": "canary5", "data": "canary6"})).await,
            write("/data", json!({"set": {"customer.a": "canary7", "customer.b": "canary8"}})).await,
            customer.request("POST", "/files?name=canary9.txt").text("text").send().await,
        ];
        let seqs = written.map(|answer| answer.ok_json()["seq"].clone());
        if is_archived {
            post(&sue, session, "conclude", json!({})).await.ok_json();
            archive(&node, session).await;
        }
        assert_eq!(redact(&sue, session, &seqs[3], range(0, 1)).await.error_code(), "malformed_field");
        assert_eq!(
            redact(&sue, session, &seqs[3], json!({"field": "data.other"})).await.error_code(),
            "no_message"
        );
        for field in ["contact.order", "contact.town"] {
            redact(&sue, session, &json!(1), json!({"field": field})).await.ok_json();
        }
        for seq in seqs.iter().chain([&json!(2)]) {
            redact(&sue, session, seq, json!({})).await.ok_json();
        }
        let all = staff_visible_text(&node, session).await;
        assert!(!all.contains("canary") && all.contains("kept"), "{all}");
        assert!(!json!(customer.events().await).to_string().contains("contact.order"));
    }
}

const RETURNING_TOML: &str = r#"
[service.later]
unit = "demo"
queue = "support"
async = true
resume_email = true
[messaging]
public_url = "https://chat.example.com"
[mail]
smtp = "smtp://127.0.0.1:9"
from = "chat@example.com"
"#;

/// The profile of the conversation's contact in lower case, once the conversation is linked.
async fn profile_text(node: &Node, session: &str) -> String {
    let contact = until("the link", || async {
        let events = admin(node, "GET", &format!("/v1/sessions/{session}/events")).send().await.ok_json();
        let events = events["events"].as_array().expect("events");
        events.iter().find_map(|event| event["contact_id"].as_str().map(str::to_owned))
    })
    .await;
    admin(node, "GET", &format!("/v1/contacts/{contact}")).send().await.ok_json().to_string().to_lowercase()
}

#[tokio::test]
async fn a_redacted_name_and_address_leave_the_profile_the_thread_and_the_resume_email() {
    let node = start(RETURNING_TOML).await;
    let contact = json!({"email": "Canary@example.com", "phone": "+4930901820"});
    let first =
        Customer::create_with(&node, &json!({"service": "later", "nick": "Canary", "contact": contact}))
            .await;
    assert!(profile_text(&node, &first.session).await.contains("canary@example.com"));
    archive(&node, &first.session).await;
    let reopened = first.request("POST", "/reopen").send().await.ok_json();
    let second = reopened["session"].as_str().expect("a session");
    profile_text(&node, second).await;
    assert!(staff_visible_text(&node, second).await.contains(r#""address":"canary@example.com""#));

    let key = Agent::with_token(&node, API_KEY);
    redact(&key, second, &json!(1), json!({"field": "contact.email"})).await.ok_json();
    redact(&key, second, &json!(2), json!({})).await.ok_json();
    for session in [first.session.as_str(), second] {
        let all = staff_visible_text(&node, session).await + &profile_text(&node, session).await;
        assert!(!all.contains("canary") && all.contains("+4930901820"), "{all}");
    }
    let found = admin(&node, "GET", "/v1/contacts?q=canary").send().await.ok_json();
    assert_eq!(found["contacts"], json!([]));
}

#[tokio::test]
async fn a_redacted_address_stays_in_the_profile_if_another_conversation_supplied_it() {
    let node = start("").await;
    let body = json!({"service": "support", "contact": {"email": "cora@example.com"}});
    let first = Customer::create_with(&node, &body).await;
    let key = Agent::with_token(&node, API_KEY);
    profile_text(&node, &first.session).await;
    let second = Customer::create_with(&node, &body).await;
    profile_text(&node, &second.session).await;
    for (customer, stays) in [(&first, true), (&second, false)] {
        redact(&key, &customer.session, &json!(1), json!({"field": "contact.email"})).await.ok_json();
        assert_eq!(profile_text(&node, &first.session).await.contains("cora@example.com"), stays);
    }
}

/// Writes to the customer of a closed conversation, and returns the new one.
async fn continue_closed(agent: &Agent, path: &str) -> String {
    let started = agent.request("POST", path).json(&json!({"text": "It is done"})).send().await.ok_json();
    started["session"].as_str().expect("a session").to_owned()
}

#[tokio::test]
async fn inherited_values_are_redacted_along_a_chain_of_replies() {
    let node = start(FLOW).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let data = json!({"customer.question": "pin canary kept", "customer.hint": "finch"});
    let customer = Customer::create_with(&node, &json!({"service": "asking", "data": data})).await;
    let first = &customer.session;
    let seq = customer.send("a", "sparrow").await.ok_json()["seq"].clone();
    archive(&node, first).await;
    let second = continue_closed(&sue, &format!("/v1/follow-ups/{first}/reply")).await;
    post(&sue, &second, "conclude", json!({})).await.ok_json();
    archive(&node, &second).await;
    wait_for_hits(&node, "canary", 2).await;
    let third = continue_closed(&sue, &format!("/v1/records/{second}/reopen")).await;

    let form_value = json!({"field": "data.customer.question", "ranges": [{"start": 4, "end": 10}]});
    redact(&sue, first, &json!(1), form_value).await.ok_json();
    redact(&sue, first, &seq, json!({})).await.ok_json();
    redact(&sue, &second, &json!(1), json!({"field": "data.customer.hint"})).await.ok_json();
    for word in ["canary", "sparrow", "finch"] {
        for session in [first, &second, &third] {
            let all = staff_visible_text(&node, session).await;
            assert!(!all.contains(word) && all.contains("pin ****** kept"), "{word}: {all}");
        }
        wait_for_hits(&node, word, 0).await;
    }
}

#[tokio::test]
async fn an_inherited_value_is_redacted_in_another_unit_with_other_masks() {
    let accounts = account_toml("both", "agent", "demo\", \"other");
    let common =
        format!("{accounts}[unit.other]\ntitle = 'Other'\n[queue.other]\nunit = 'other'\n[service.moving]");
    let node = start(&format!("{common}\nunit = 'demo'\nqueue = 'support'")).await;
    let body = json!({"service": "moving", "data": {"customer.question": "canary of bob@example.org"}});
    let first = Customer::create_with(&node, &body).await.session.clone();
    archive(&node, &first).await;
    let moved = format!("{}\n{common}\nunit = 'other'\nqueue = 'other'\nmasks = ['email']", center());
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config").header("if-match", &version).text(moved).send().await.ok_json();
    let agent = Agent::sign_in(&node, "both").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let second = continue_closed(&agent, &format!("/v1/follow-ups/{first}/reply")).await;
    let path = format!("/v1/sessions/{second}/events");
    let before = agent.request("GET", &path).send().await.ok_json().to_string();
    assert!(before.contains("canary") && !before.contains("bob@example.org"), "{before}");
    redact(&sue, &first, &json!(1), json!({"field": "data.customer.question"})).await.ok_json();
    assert!(!agent.request("GET", &path).send().await.ok_json().to_string().contains("canary"));
}
