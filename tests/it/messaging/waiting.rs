//! A customer's wait through canceled replies, the close and the thread, with a bot, and when the assignee is absent.

use holdfast_provider_simulator::{Fault, Kind};
use serde_json::{Value, json};

use super::follow_ups::{expect_listed, reply};
use super::support::Harness;
use super::team_inbox::account;
use super::whole_email::post_form;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::center;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

async fn act(agent: &Agent, session: &str, act: &str, body: Value) -> Value {
    agent.request("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await.ok_json()
}

async fn view_and_inbox_waits(harness: &Harness, session: &str) -> [Value; 2] {
    let status = harness.staff_request("GET", &format!("/v1/sessions/{session}")).send().await.ok_json();
    [status["waiting_since"].clone(), status["head"]["inbox"]["waiting_since"].clone()]
}

#[tokio::test]
async fn a_canceled_reply_and_a_promise_keep_the_customers_wait_through_the_thread() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").start().await;
    let ann = harness.ready_agent("ann").await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Where is my parcel?").await;
    let first = harness.wait_session(&phone).await;
    let asked =
        harness.wait_event(&first, |event| event["text"] == "Where is my parcel?").await["at"].clone();
    let waiting = [asked.clone(), asked.clone()];

    harness.simulator.inject_randomly(Kind::WhatsApp, Fault::Throttle, 1.0);
    let sent = act(&ann, &first, "messages", json!({"text": "It arrives today."})).await;
    assert_eq!(view_and_inbox_waits(&harness, &first).await, [Value::Null, Value::Null]);
    phone.send_text("Thanks!").await;
    harness.wait_event(&first, |event| event["text"] == "Thanks!").await;
    act(&ann, &first, &format!("messages/{}/retract", sent["seq"]), json!({})).await;
    assert_eq!(view_and_inbox_waits(&harness, &first).await, waiting);

    act(&ann, &first, "conclude", json!({})).await;
    assert_eq!(expect_listed(&ann, &[&first]).await["entries"][0]["since"], asked);
    let replied = reply(&ann, &first, "a", json!({"text": "Let me check."})).await.ok_json();
    let second = replied["session"].as_str().expect("the next conversation");
    expect_listed(&ann, &[]).await;
    assert_eq!(view_and_inbox_waits(&harness, second).await, waiting);
    act(&ann, second, "conclude", json!({})).await;
    assert_eq!(expect_listed(&ann, &[second]).await["entries"][0]["since"], asked);
}

async fn wait_for_entry(agent: &Agent, view: &str, session: &str) -> Value {
    until("the conversation in the view", || async {
        let page = agent.request("GET", &format!("/v1/inbox?view={view}")).send().await.ok_json();
        page["entries"].as_array()?.iter().find(|entry| entry["session"] == session).cloned()
    })
    .await
}

async fn replace_in_center(harness: &Harness, old: &str, new: &str) -> HttpResponse {
    let active = harness.node.ops_request("GET", "/v1/config").send().await;
    assert!(active.text.contains(old), "{}", active.text);
    let request = harness.node.ops_request("PUT", "/v1/config?force=all").header("if-match", &active.etag);
    request.text(active.text.replace(old, new)).send().await
}

#[tokio::test]
async fn a_conversation_with_the_bot_is_listed_and_a_reply_takes_it_over() {
    let builder = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true\nanswer_bot = true");
    let harness = builder.start().await;
    let ann = harness.ready_agent("ann").await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    harness.wait_received(&phone, |_| true).await;
    let entry = wait_for_entry(&ann, "open", &session).await;
    assert_eq!((&entry["inbox"]["with_bot"], &entry["agent"]), (&json!(true), &Value::Null), "{entry}");

    let reply = json!({"id": "a", "text": "We close at 18:00."});
    let sent = act(&ann, &session, "messages", reply.clone()).await;
    assert_eq!(act(&ann, &session, "messages", reply).await["seq"], sent["seq"]);
    assert_eq!(harness.wait_event(&session, |event| event["seq"] == sent["seq"]).await["type"], "message");
    let entry = wait_for_entry(&ann, "mine", &session).await;
    assert_eq!((&entry["inbox"]["with_bot"], &entry["agent"]), (&Value::Null, &json!("ann")), "{entry}");
    assert_eq!(ann.request("GET", "/v1/agents/me").send().await.ok_json()["sessions"], json!([]));
}

#[tokio::test]
async fn the_wait_of_an_answer_that_fails_late_goes_to_the_open_conversation() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").start().await;
    let ann = harness.ready_agent("ann").await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Where is my parcel?").await;
    let first = harness.wait_session(&phone).await;
    let asked =
        harness.wait_event(&first, |event| event["text"] == "Where is my parcel?").await["at"].clone();
    harness.simulator.inject(Kind::WhatsApp, Fault::AccountErrorInReceipt, 1);
    harness.simulator.inject(Kind::WhatsApp, Fault::LateReceipts, 1);
    let sent = act(&ann, &first, "messages", json!({"text": "It arrives today."})).await;
    harness
        .wait_event(&first, |event| event["type"] == "delivery_recorded" && event["of"] == sent["seq"])
        .await;
    act(&ann, &first, "conclude", json!({})).await;
    phone.send_text("Hello?").await;
    let second = until("the next conversation", || async {
        harness.sessions(&phone).await.into_iter().find(|session| *session != first)
    })
    .await;

    harness.simulator.release_receipts().await;
    harness.wait_event(&first, |event| event["type"] == "follow_up_resolved").await;
    assert_eq!(view_and_inbox_waits(&harness, &second).await, [asked.clone(), asked]);
    expect_listed(&ann, &[]).await;
}

#[tokio::test]
async fn what_waits_for_an_away_disabled_or_removed_assignee_goes_to_the_team_at_once() {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let account = |name| format!("[agent.{name}]\nnick = 'A'\nunits = ['demo']\nroles = ['agent']\n{hash}\n");
    let names = ["away", "disabled", "removed"];
    let builder = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true");
    let harness = builder.extra_toml(&names.map(account).concat()).start().await;
    let ann = harness.ready_agent("ann").await;
    let mut sessions = Vec::new();
    for (number, name) in (1..).zip(names) {
        let phone = harness.phone(Kind::WhatsApp, number);
        phone.send_text("Where is my parcel?").await;
        let session = harness.wait_session(&phone).await;
        harness.wait_event(&session, |event| event["why"] == "entered").await;
        act(&ann, &session, "transfer", json!({"agent": name})).await;
        sessions.push(session);
    }

    let away = Agent::sign_in(&harness.node, "away").await;
    let set_away = |day: &str| away.request("PUT", "/v1/agents/me/away").json(&json!({"until": day})).send();
    assert_eq!(set_away("next week").await.status, 422);
    assert_eq!(set_away("2020-01-01").await.status, 204);
    let entry = ann.request("GET", &format!("/v1/inbox/{}", sessions[0])).send().await.ok_json();
    assert_eq!(entry["inbox"]["unattended"], false);
    assert_eq!(set_away("2099-03-01").await.status, 204);
    let colleagues = ann.request("GET", "/v1/colleagues?agent=away").send().await.ok_json();
    assert_eq!(colleagues["agents"][0]["away_until"], "2099-03-01T00:00:00.000Z");

    let disabled = Agent::sign_in(&harness.node, "disabled").await;
    replace_in_center(&harness, "[agent.disabled]\n", "[agent.disabled]\ndisabled = true\n").await.ok_json();
    assert_eq!(disabled.request("GET", "/v1/agents/me").send().await.status, 401);
    let sign_in = http_request("POST", &format!("{}/v1/sign-in", harness.node.staff_url()));
    assert_eq!(
        sign_in.json(&json!({"agent": "disabled", "password": "holdfast-demo"})).send().await.status,
        401
    );

    replace_in_center(&harness, &account("removed"), "").await.ok_json();
    for (session, name) in sessions.iter().zip(names) {
        assert_eq!(wait_for_entry(&ann, "unattended", session).await["agent"], name);
    }

    replace_in_center(&harness, "disabled = true\n", "").await.ok_json();
    assert_eq!(disabled.request("GET", "/v1/agents/me").send().await.status, 401);
    Agent::sign_in(&harness.node, "disabled").await.request("GET", "/v1/agents/me").send().await.ok_json();
}

#[tokio::test]
async fn tagging_a_contact_ranks_their_open_conversation() {
    let builder = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true");
    let harness = builder.extra_toml("[tag.vip]\npriority = 20\n").start().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Where is my parcel?").await;
    let session = harness.wait_session(&phone).await;
    harness.wait_event(&session, |event| event["why"] == "entered").await;
    let link = harness.wait_event(&session, |event| event["type"] == "identified").await;
    let contact = format!("/v1/contacts/{}", link["contact_id"].as_str().expect("an id"));
    let other = json!({"identifiers": [{"kind": "email", "value": "cleo@example.org"}]});
    let other =
        harness.staff_request("POST", "/v1/contacts").json(&other).send().await.ok_json()["contact_id"]
            .clone();
    let tagged = format!("/v1/contacts/{}", other.as_str().expect("an id"));
    for (method, path, change, is_ranked) in [
        ("PATCH", contact.clone(), json!({"add_tags": ["vip"]}), true),
        ("PATCH", contact.clone(), json!({"remove_tags": ["vip"]}), false),
        ("PATCH", tagged, json!({"add_tags": ["vip"]}), false),
        ("POST", format!("{contact}/merge"), json!({"from": other}), true),
        ("POST", format!("{contact}/split"), json!({"member": other}), false),
    ] {
        let mut request = harness.staff_request(method, &path);
        if method == "PATCH" {
            request = request.header("if-match", &harness.staff_request("GET", &path).send().await.etag);
        }
        request.json(&change).send().await.ok_json();
        until("the new priority", || async {
            let entry = harness.staff_request("GET", &format!("/v1/inbox/{session}")).send().await.ok_json();
            (entry["priority"].is_null() != is_ranked).then_some(())
        })
        .await;
    }
}

#[tokio::test]
async fn two_agents_bulk_replies_reach_a_queued_chat_once() {
    let web = "[queue.web]\nunit = 'demo'\n[service.web]\nunit = 'demo'\nqueue = 'web'\ninbox = true\n";
    let tables = format!("{web}{}", account("tom", "demo", "supervisor"));
    let harness = Harness::builder(&[Kind::WhatsApp]).extra_toml(&tables).start().await;
    let (sue, tom) = (Agent::sign_in(&harness.node, "sue").await, Agent::sign_in(&harness.node, "tom").await);
    let customer = Customer::create(&harness.node, "web").await;
    let queued = harness.wait_event(&customer.session, |event| event["type"] == "queued").await;
    let path = format!("/v1/sessions/{}/messages", customer.session);
    let reply =
        json!({"text": "We are on it.", "bulk": true, "unless_answered": true, "after": queued["seq"]});
    post_form(&sue, &path, "first", "message", &reply, &[]).await.ok_json();
    assert_eq!(
        post_form(&tom, &path, "second", "message", &reply, &[]).await.error_code(),
        "already_answered"
    );
}
