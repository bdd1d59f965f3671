//! The list "Needs follow-up", through the API: on the web, on channels, and across a restart.

use std::time::Duration;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::push::wait_for_events;
use super::support::Harness;
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::reports::support::report;
use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

/// Waits until exactly these conversations are listed, and returns the page.
pub(crate) async fn expect_listed(agent: &Agent, sessions: &[&str]) -> Value {
    until(&format!("the follow-ups {sessions:?}"), || async {
        let page = agent.request("GET", "/v1/follow-ups").send().await.ok_json();
        let entries = page["entries"].as_array()?;
        entries
            .iter()
            .map(|entry| entry["session"].as_str())
            .eq(sessions.iter().copied().map(Some))
            .then_some(page)
    })
    .await
}

pub(super) async fn reach(agent: &Agent, session: &str) -> (Value, Value) {
    let detail = agent.request("GET", &format!("/v1/follow-ups/{session}")).send().await.ok_json();
    (detail["reach"]["via"].clone(), detail["reach"]["obstacle"].clone())
}

pub(super) async fn reply(agent: &Agent, session: &str, key: &str, body: Value) -> HttpResponse {
    let request = agent.request("POST", &format!("/v1/follow-ups/{session}/reply"));
    request.header("Idempotency-Key", key).json(&body).send().await
}

/// A customer who asks, and gives up in the queue.
async fn abandoned_chat(node: &Node, contact: Value) -> Customer {
    let body =
        json!({"service": "support", "nick": "Cleo", "text": "Where is my parcel?", "contact": contact});
    let customer = Customer::create_with(node, &body).await;
    customer.request("POST", "/leave").json(&json!({})).send().await.ok_json();
    customer
}

async fn close_unanswered(
    harness: &Harness,
    phone: &holdfast_provider_simulator::Phone,
    earlier_count: usize,
) -> String {
    let newest = || async {
        Some(harness.sessions(phone).await).filter(|all| all.len() > earlier_count)?.into_iter().next()
    };
    let session = until("the next conversation", newest).await;
    harness
        .staff_request("POST", &format!("/v1/sessions/{session}/close"))
        .json(&json!({}))
        .send()
        .await
        .ok_json();
    session
}

#[tokio::test]
async fn a_web_customer_gets_the_one_reply_by_email_and_in_the_widget_after_a_crash() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
    let text = format!("{}{mail}[messaging]\npublic_url = 'https://chat.example.com'\n", center());
    let mut node = NodePlan::new().center(&text).start().await;
    let customer = abandoned_chat(&node, json!({"email": "cleo@example.com"})).await;
    let session = customer.session.as_str();
    node.kill();
    node.start_and_wait().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let page = expect_listed(&ann, &[session]).await;
    assert_eq!(
        (&page["entries"][0]["nick"], &page["entries"][0]["reason"]),
        (&json!("Cleo"), &json!("unanswered"))
    );
    assert_eq!(reach(&ann, session).await, (json!("email"), Value::Null));
    let transcript = format!("/v1/records/{session}/transcript");
    assert!(ann.request("GET", &transcript).send().await.text.contains("Where is my parcel?"));
    let customer = Customer::existing(&node, session, customer.party, &customer.token);
    assert_eq!(customer.request("POST", "/follow-up").send().await.status, 204);

    let body = || json!({"text": "It arrives today."});
    let (first, second) = tokio::join!(reply(&ann, session, "a", body()), reply(&ben, session, "b", body()));
    let ((winner, key, won), (loser, lost)) = if first.status == 201 {
        ((&ann, "a", first), (&ben, second))
    } else {
        ((&ben, "b", second), (&ann, first))
    };
    assert_eq!(lost.status, 409, "{}", lost.text);
    let next = won.ok_json()["session"].as_str().unwrap().to_owned();
    assert_eq!(reply(winner, session, key, body()).await.ok_json()["session"], next);
    assert_eq!(reply(loser, session, "c", body()).await.error_code(), "follow_up_resolved");
    expect_listed(loser, &[]).await;
    assert_eq!(loser.request("GET", &transcript).send().await.status, 403);
    winner.request("GET", &format!("{transcript}?through={next}")).send().await.ok_json();
    assert!(smtp.first_message().await.contains("It arrives today."));

    winner.request("POST", &format!("/v1/sessions/{next}/conclude")).json(&json!({})).send().await.ok_json();
    let entered = customer.request("POST", "/follow-up").send().await.ok_json();
    let returned = Customer::existing(&node, &next, 1, entered["token"].as_str().unwrap());
    assert_eq!(texts(&returned.events().await)[0], "It arrives today.");
}

#[tokio::test]
async fn a_snoozed_live_chat_continues_by_email() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let text = format!(
        "{}[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n\
         [service.live]\nunit = 'demo'\nqueue = 'support'\ninbox = true\nleave_message = false\n\
         timers = {{ absent_after = '1s' }}\n",
        center(),
        smtp.port
    );
    let node = NodePlan::new().center(&text).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer =
        Customer::create_with(&node, &json!({"service": "live", "text": "Where is my parcel?"})).await;
    ann.accept(&mut desk, &customer.session).await;
    let path = format!("/v1/sessions/{}", customer.session);
    let act =
        async |act: &str, body: Value| ann.request("POST", &format!("{path}/{act}")).json(&body).send().await;
    let status = async || ann.request("GET", &path).send().await.ok_json();
    assert_eq!(status().await["can_snooze"], Value::Null);
    assert_eq!(act("park", json!({})).await.error_code(), "not_async");

    act("data", json!({"set": {"customer.email": "cleo@example.com"}})).await.ok_json();
    assert_eq!(status().await["can_snooze"], true);
    act("park", json!({})).await.ok_json();
    assert_eq!(status().await["head"]["inbox"]["assignee"], "ann");
    act("messages", json!({"id": "later", "text": "It arrives today."})).await.ok_json();
    assert!(smtp.first_message().await.contains("It arrives today."));
}

#[tokio::test]
async fn a_held_reply_keeps_its_name_in_the_inbox_after_a_restart_and_without_the_customer() {
    let mut node = Node::start().await;
    let customer = abandoned_chat(&node, json!({})).await;
    let sue = Agent::sign_in(&node, "sue").await;
    expect_listed(&sue, &[&customer.session]).await;
    let replied = reply(&sue, &customer.session, "key", json!({"text": "Today"})).await.ok_json();
    let next = replied["session"].as_str().unwrap();
    let entered = customer.request("POST", "/follow-up").send().await.ok_json();
    node.kill();
    node.start_and_wait().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let row = async |status: &str| {
        let page = sue.request("GET", "/v1/inbox?view=all").send().await.ok_json();
        page["entries"].as_array()?.iter().find(|it| it["session"] == next && it["status"] == status).cloned()
    };
    assert_eq!(until("the held row", || row("active")).await["nick"], "Cleo");
    let leave =
        Customer::existing(&node, next, 1, entered["token"].as_str().unwrap()).request("POST", "/leave");
    leave.json(&json!({"then": "close"})).send().await.ok_json();
    assert_eq!(until("the row in wrap-up", || row("wrap_up")).await["nick"], "Cleo");
}

#[tokio::test]
async fn any_agent_may_reopen_a_listed_conversation_without_a_message() {
    let node = Node::start().await;
    let customer = abandoned_chat(&node, json!({})).await;
    let (ann, ben) = (Agent::sign_in(&node, "ann").await, Agent::sign_in(&node, "ben").await);
    expect_listed(&ann, &[&customer.session]).await;
    let reopen = async |agent: &Agent| {
        let request = agent.request("POST", &format!("/v1/records/{}/reopen", customer.session));
        request.json(&json!({})).send().await
    };
    let next = reopen(&ann).await.ok_json()["session"].as_str().unwrap().to_owned();
    assert_eq!(ann.request("GET", &format!("/v1/inbox/{next}")).send().await.ok_json()["agent"], "ann");
    expect_listed(&ben, &[]).await;
    ann.request("POST", &format!("/v1/sessions/{next}/conclude")).json(&json!({})).send().await.ok_json();
    let late = reopen(&ben).await;
    assert_eq!(late.status, 403, "{}", late.text);
}

#[tokio::test]
async fn an_answered_web_chat_is_reopened_by_email_and_in_the_widget() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
    let text = format!("{}{mail}[messaging]\npublic_url = 'https://chat.example.com'\n", center());
    let node = NodePlan::new().center(&text).start().await;
    let body = json!({"service": "support", "nick": "Cleo", "contact": {"email": "cleo@example.com"}});
    let mut customer = Customer::create_with(&node, &body).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let record = format!("/v1/records/{}", customer.session);
    let reopen = async |text: &str| {
        let request = sue.request("POST", &format!("{record}/reopen")).header("Idempotency-Key", text);
        request.json(&json!({"text": text})).send().await
    };
    assert_eq!(reopen("Early").await.error_code(), "session_open");
    for text in ["Shipped", "Delivered"] {
        let conclude = format!("/v1/sessions/{}/conclude", customer.session);
        sue.request("POST", &conclude).json(&json!({})).send().await.ok_json();
        assert_eq!(sue.request("GET", &format!("{record}/reach")).send().await.ok_json()["via"], "email");
        let reopened =
            until("free capacity", || async { Some(reopen(text).await).filter(|it| it.status != 409) });
        let next = reopened.await.ok_json()["session"].as_str().unwrap().to_owned();
        assert_eq!(reopen(text).await.ok_json()["session"], next);
        assert_eq!(reopen("Again").await.error_code(), "session_open");
        let entry = sue.request("GET", &format!("/v1/inbox/{next}")).send().await.ok_json();
        assert_eq!((&entry["nick"], &entry["agent"]), (&json!("Cleo"), &json!("sue")));
        let entered = customer.request("POST", "/follow-up").send().await.ok_json();
        customer = Customer::existing(&node, &next, 1, entered["token"].as_str().unwrap());
        assert_eq!(texts(&customer.events().await)[0], text);
        if text == "Shipped" {
            assert!(smtp.first_message().await.contains(text));
        }
    }
}

#[tokio::test]
async fn the_board_the_metric_and_the_report_count_until_a_dismissal_a_block_or_an_erasure() {
    let node = Node::start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let mut sessions = Vec::new();
    for contact in [json!({}), json!({"email": "spam@example.com"}), json!({})] {
        sessions.push(abandoned_chat(&node, contact).await.session);
        expect_listed(&sue, &sessions.iter().map(String::as_str).collect::<Vec<_>>()).await;
    }
    assert_eq!(
        sue.request("GET", "/v1/follow-ups?limit=1").send().await.ok_json()["entries"]
            .as_array()
            .unwrap()
            .len(),
        1
    );
    assert_eq!(reach(&sue, &sessions[0]).await, (json!("widget"), json!("no_email_address")));
    assert_eq!(reach(&sue, &sessions[1]).await, (json!("widget"), json!("no_mail_server")));
    until("the counts", || async {
        let board = sue.request("GET", "/v1/board").send().await.ok_json();
        let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        let report = report(&sue, "metrics=follow_ups").await;
        let is_counted = board["follow_ups"] == 3 && metrics.contains("holdfast_follow_ups{unit=\"demo\"} 3");
        (is_counted && report["total"]["metrics"]["follow_ups"] == 3).then_some(())
    })
    .await;

    let dismiss = format!("/v1/follow-ups/{}/dismiss", sessions[0]);
    for _ in 0..2 {
        assert_eq!(sue.request("POST", &dismiss).send().await.status, 204);
    }
    sue.request("PUT", &format!("/v1/sessions/{}/block", sessions[1]))
        .json(&json!({}))
        .send()
        .await
        .ok_json();
    let erasure = json!({"session": sessions[2], "reference": "R-1", "confirmed_count": 1});
    sue.request("POST", "/v1/admin/erasures").json(&erasure).send().await.ok_json();
    expect_listed(&sue, &[]).await;
    let audit = http_request("GET", &format!("{}/v1/admin/audit?action=follow_up_dismiss", node.staff_url()))
        .bearer(API_KEY);
    assert!(audit.send().await.text.contains(&sessions[0]));
}

#[tokio::test]
async fn a_reply_on_a_channel_obeys_its_window_and_opt_outs() {
    let template = "template.news = { name = 'follow_up', text = 'We have news.' }";
    let harness = Harness::builder(&[Kind::WhatsApp, Kind::Twilio])
        .channel_keys(Kind::WhatsApp, template)
        .start()
        .await;
    let late = harness.phone(Kind::WhatsApp, 1);
    let stopped = harness.phone(Kind::Twilio, 2);
    late.backdated(Duration::from_secs(25 * 3_600)).send_text("Any news?").await;
    let session = close_unanswered(&harness, &late, 0).await;
    stopped.send_text("Hello").await;
    let other = close_unanswered(&harness, &stopped, 0).await;
    stopped.send(Action::OptOut).await;
    let ann = Agent::sign_in(&harness.node, "ann").await;
    expect_listed(&ann, &[&session, &other]).await;

    assert_eq!(reach(&ann, &other).await, (json!("none"), json!("opted_out")));
    assert_eq!(reply(&ann, &other, "a", json!({"text": "Hi"})).await.error_code(), "opted_out");
    assert_eq!(reach(&ann, &session).await, (json!("template"), json!("reply_window_closed")));
    assert_eq!(reply(&ann, &session, "b", json!({"text": "Hi"})).await.error_code(), "reply_window_closed");
    let next = reply(&ann, &session, "c", json!({"template": "news"})).await.ok_json();
    harness.wait_received(&late, |message| message.template.is_some()).await;
    harness
        .wait_event(next["session"].as_str().unwrap(), |it| it["type"] == "assigned" && it["agent"] == "ann")
        .await;
    expect_listed(&ann, &[&other]).await;
}

#[tokio::test]
async fn an_agents_reply_later_in_the_thread_resolves_its_earlier_conversations() {
    let harness = Harness::start(&[Kind::Telegram]).await;
    let phone = harness.phone(Kind::Telegram, 1);
    let mut sessions = Vec::new();
    for (earlier_count, text) in ["Hello", "Anybody there?"].into_iter().enumerate() {
        phone.send_text(text).await;
        sessions.push(close_unanswered(&harness, &phone, earlier_count).await);
    }
    phone.send_text("Good morning").await;
    let third =
        || async { Some(harness.sessions(&phone).await).filter(|all| all.len() == 3)?.into_iter().next() };
    let open = until("the third conversation", third).await;
    let ann = harness.accept_as_ann(&open).await;
    expect_listed(&ann, &[&sessions[0], &sessions[1]]).await;
    assert_eq!(reach(&ann, &sessions[0]).await, (json!("none"), json!("session_open")));
    assert_eq!(reply(&ann, &sessions[0], "a", json!({"text": "Hi"})).await.error_code(), "session_open");
    ann.request("POST", &format!("/v1/sessions/{open}/messages"))
        .json(&json!({"text": "Hi"}))
        .send()
        .await
        .ok_json();
    expect_listed(&ann, &[]).await;
}

#[tokio::test]
async fn after_the_survey_a_goodbye_is_only_stored_and_a_question_is_queued() {
    let harness = Harness::builder(&[Kind::Telegram]).service_keys("ask_rating = true").start().await;
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send_text("Where is my parcel?").await;
    let session = harness.wait_session(&phone).await;
    let ann = harness.accept_as_ann(&session).await;
    for (act, body) in [("messages", json!({"text": "It arrives today."})), ("conclude", json!({}))] {
        ann.request("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await.ok_json();
    }
    for text in ["That's all", "5", "Fast and friendly", "Thanks, bye"] {
        phone.send_text(text).await;
        harness.wait_event(&session, |event| event["text"] == text).await;
    }
    phone.send_text("Thanks, and I need an invoice").await;
    let newer = || async { harness.sessions(&phone).await.into_iter().find(|other| *other != session) };
    let next = until("the next conversation", newer).await;
    harness.wait_event(&next, |event| event["text"] == "Thanks, and I need an invoice").await;
    harness.accept(&ann, &next).await;
    harness.wait_event(&session, |event| event["type"] == "stopped").await;
    expect_listed(&ann, &[]).await;
}

#[tokio::test]
async fn an_answer_in_a_new_chat_leaves_the_same_customers_earlier_question_listed() {
    const SECRET: &str = "a-signing-key-of-at-least-32-characters";
    let portal = format!("[service.portal]\nunit = 'demo'\nqueue = 'support'\nidentity_key = '{SECRET}'\n");
    let node = NodePlan::new().center(&(center() + &portal)).start().await;
    let key = jsonwebtoken::EncodingKey::from_secret(SECRET.as_bytes()).expect("a key");
    let claims = json!({"sub": "cleo", "exp": 9_999_999_999_u64});
    let identity = jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).unwrap();
    let identified = async |text: &str| {
        let body = json!({"service": "portal", "text": text, "identity": identity});
        let customer = Customer::create_with(&node, &body).await;
        wait_for_events(&node, &customer.session, "identified", 1).await;
        customer
    };
    let ann = Agent::sign_in(&node, "ann").await;
    let billing = identified("Why was I charged twice?").await;
    billing.request("POST", "/leave").json(&json!({})).send().await.ok_json();
    expect_listed(&ann, &[&billing.session]).await;
    let mut desk = ann.go_ready().await;
    let shipping = identified("Where is my parcel?").await;
    ann.accept(&mut desk, &shipping.session).await;
    ann.send_text(&mut desk, &shipping.session, "m1", "It arrives today.").await;
    // The second entry shows that the list has caught up with the answer.
    shipping.send("m2", "Can I change the address?").await.ok_json();
    let conclude = format!("/v1/sessions/{}/conclude", shipping.session);
    ann.request("POST", &conclude).json(&json!({})).send().await.ok_json();
    wait_for_events(&node, &shipping.session, "stopped", 1).await;
    expect_listed(&ann, &[&billing.session, &shipping.session]).await;
}

const OTHER_UNIT: &str = "[unit.other]\ntitle = 'Other'\n[queue.other]\nunit = 'other'\n";

/// Applies a configuration, and returns the warnings.
async fn apply_config(node: &Node, text: &str) -> String {
    std::fs::write(node.scratch_dir().join("next.toml"), text).expect("written");
    let output = node.run_cli(&["apply", "next.toml"]).await;
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

#[tokio::test]
async fn a_follow_up_is_answered_after_its_service_is_removed_or_moved() {
    let service = |name: &str, unit: &str, queue: &str| {
        format!("[service.{name}]\nunit = '{unit}'\nqueue = '{queue}'\n")
    };
    let base = center() + OTHER_UNIT;
    let names = ["removed", "moved"];
    let services = names.map(|name| service(name, "demo", "support")).concat();
    let mut node = NodePlan::new().center(&format!("{base}{services}")).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut customers = Vec::new();
    for name in names {
        let customer = Customer::create_with(&node, &json!({"service": name, "text": "Where is it?"})).await;
        customer.request("POST", "/leave").json(&json!({})).send().await.ok_json();
        customers.push(customer);
    }
    expect_listed(&ann, &[&customers[0].session, &customers[1].session]).await;
    let warnings = apply_config(&node, &(base + &service("moved", "other", "other"))).await;
    assert!(warnings.contains("will use the service `support`"), "{warnings}");
    node.kill();
    node.start_and_wait().await;
    for (name, customer) in names.into_iter().zip(customers) {
        assert!(warnings.contains(&format!("service.{name}: Needs follow-up lists 1 ")), "{warnings}");
        assert_eq!(reach(&ann, &customer.session).await.0, "widget");
        reply(&ann, &customer.session, name, json!({"text": "It arrives today."})).await.ok_json();
        let entered = customer.request("POST", "/follow-up").send().await.ok_json();
        let [session, token] = ["session", "token"].map(|key| entered[key].as_str().unwrap());
        assert_eq!(
            texts(&Customer::existing(&node, session, 1, token).events().await),
            ["It arrives today."]
        );
    }
    expect_listed(&ann, &[]).await;
}

#[tokio::test]
async fn a_follow_up_is_answered_on_a_channel_that_moved_to_another_unit() {
    let harness = Harness::builder(&[Kind::Telegram]).extra_toml(OTHER_UNIT).start().await;
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send_text("Where is it?").await;
    let session = close_unanswered(&harness, &phone, 0).await;
    let ann = Agent::sign_in(&harness.node, "ann").await;
    expect_listed(&ann, &[&session]).await;
    let text = std::fs::read_to_string(harness.node.scratch_dir().join("center.toml")).unwrap();
    let moved = text.replace("\"demo\"\nqueue = \"support\"\nasync", "'other'\nqueue = 'other'\nasync");
    let warnings = apply_config(&harness.node, &moved).await;
    assert!(warnings.contains("channel.telegram: Needs follow-up lists 1 "), "{warnings}");
    reply(&ann, &session, "a", json!({"text": "It arrives today."})).await.ok_json();
    harness.wait_received(&phone, |message| message.text.contains("It arrives today.")).await;
    expect_listed(&ann, &[]).await;
}
