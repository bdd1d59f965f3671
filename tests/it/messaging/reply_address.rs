//! Corrections of a mistyped email address, against a mock SMTP server.

use serde_json::{Value, json};

use super::leave_message::{PUBLIC_URL, TABLES};
use super::push::{Receiver, ec_key, register, reply, wait_for_events};
use super::resume::{Email, resume};
use super::whole_email::post_form;
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::socket::SocketRead;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const CORRECT_ADDRESS: &str = "alice@example.com";
const MISTYPED_ADDRESS: &str = "alise@example.com";

async fn start() -> (Node, SmtpServer, Agent) {
    start_with("").await
}

async fn start_with(tables: &str) -> (Node, SmtpServer, Agent) {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
    let node =
        NodePlan::new().center(&format!("{}{TABLES}{mail}{PUBLIC_URL}{tables}", center())).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    (node, smtp, sue)
}

async fn leave_message(node: &Node, address: &str) -> Customer {
    let body = json!({"service": "night", "text": "Where is it?", "contact": {"email": address}});
    let customer = Customer::create_with(node, &body).await;
    wait_for_events(node, &customer.session, "identified", 1).await;
    customer
}

fn identifiers(address: &str) -> Value {
    json!([{"kind": "email", "value": address}])
}

async fn post(agent: &Agent, customer: &Customer, act: &str, body: Value) -> Value {
    agent
        .request("POST", &format!("/v1/sessions/{}/{act}", customer.session))
        .json(&body)
        .send()
        .await
        .ok_json()
}

async fn corrected_address(node: &Node, customer: &Customer) -> Option<String> {
    let events = wait_for_events(node, &customer.session, "created", 1).await;
    events.iter().rev().find_map(|event| event["set"]["customer.email"].as_str().map(str::to_owned))
}

#[tokio::test]
async fn identifying_redirects_replies_and_revokes_emailed_links() {
    let (node, smtp, sue) = start().await;
    let customer = leave_message(&node, MISTYPED_ADDRESS).await;
    let session = &customer.session;
    wait_for_events(&node, session, "away", 1).await;
    reply(&node, session, json!({"text": "First answer"})).await;
    let first = Email::parse(&smtp.first_message().await);
    wait_for_events(&node, session, "delivery_recorded", 1).await;
    let holder = |entered: Value| {
        Customer::existing(&node, session, customer.party, entered["token"].as_str().expect("a token"))
    };
    let stranger = holder(resume(&node, session, first.link_token("resume")).await.ok_json());
    let renewed = holder(stranger.request("POST", "/token").send().await.ok_json());

    post(&sue, &customer, "identify", json!({"identifiers": identifiers(CORRECT_ADDRESS)})).await;
    assert_eq!(resume(&node, session, first.link_token("resume")).await.error_code(), "token_expired");
    for revoked in [stranger, renewed] {
        assert_eq!(revoked.request("GET", "/events?from=1").send().await.error_code(), "token_expired");
    }
    reply(&node, session, json!({"text": "Second answer"})).await;
    post(&sue, &customer, "close", json!({})).await;
    let second =
        until("an email", || std::future::ready(smtp.recording.lock().messages.get(1).cloned())).await;
    let second = Email::parse(&second);
    assert_eq!(second.header("To"), CORRECT_ADDRESS);
    resume(&node, session, second.link_token("resume")).await.ok_json();
    customer.request("GET", "").send().await.ok_json();
}

/// Leaves a message, and opens the link in the emailed answer as its wrong recipient.
async fn open_misdirected_link(node: &Node, smtp: &SmtpServer, address: &str) -> (Customer, Customer) {
    let customer = leave_message(node, address).await;
    wait_for_events(node, &customer.session, "away", 1).await;
    reply(node, &customer.session, json!({"text": "First answer"})).await;
    let email = Email::parse(&smtp.first_message().await);
    wait_for_events(node, &customer.session, "delivery_recorded", 1).await;
    let entered = resume(node, &customer.session, email.link_token("resume")).await.ok_json();
    let token = entered["token"].as_str().expect("a token");
    let other = Customer::existing(node, &customer.session, customer.party, token);
    (customer, other)
}

async fn edit_contact(agent: &Agent, customer: &Customer, edit: Value) {
    let path = format!("/v1/contacts/{}", customer.session);
    let version = agent.request("GET", &path).send().await.ok_json()["version"].to_string();
    agent.request("PATCH", &path).header("If-Match", &version).json(&edit).send().await.ok_json();
}

#[tokio::test]
async fn a_correction_ends_what_the_wrong_recipient_has_opened() {
    let receiver = Receiver::start().await;
    let (node, smtp, sue) = start_with(&receiver.web_table(&ec_key())).await;
    let (customer, other) = open_misdirected_link(&node, &smtp, MISTYPED_ADDRESS).await;
    let mut socket = other.socket(0).await.expect("a socket");
    socket.wait_message("First answer").await;
    wait_for_events(&node, &customer.session, "back", 1).await;
    assert_eq!(register(&other, "other", &receiver.subscription("/other")).await.status, 204);
    assert_eq!(register(&customer, "own", &receiver.subscription("/own")).await.status, 204);
    let mut stream =
        other.request("GET", "/events").header("accept", "text/event-stream").open_stream().await;

    post(&sue, &customer, "identify", json!({"identifiers": identifiers(CORRECT_ADDRESS)})).await;
    let mut seen = String::new();
    while let SocketRead::Frame(frame) = socket.next().await {
        seen += &frame.to_string();
    }
    while !seen.contains("token_expired") {
        seen += &String::from_utf8_lossy(&stream.next_chunk().await);
    }
    assert!(!seen.contains(CORRECT_ADDRESS), "{seen}");
    until("the customer's absence", || async {
        let events = wait_for_events(&node, &customer.session, "away", 1).await;
        let last = events.iter().rfind(|event| event["type"] == "away" || event["type"] == "back")?;
        (last["type"] == "away").then_some(())
    })
    .await;
    reply(&node, &customer.session, json!({"text": "Second answer"})).await;
    post(&sue, &customer, "close", json!({})).await;
    wait_for_events(&node, &customer.session, "stopped", 1).await;
    assert!(receiver.count("/own") > 0);
    assert_eq!(receiver.count("/other"), 0);
}

#[tokio::test]
async fn removing_an_address_revokes_its_links_before_and_after_the_close() {
    for is_closed in [false, true] {
        let (node, smtp, sue) = start().await;
        let (customer, other) = open_misdirected_link(&node, &smtp, "vera@example.org").await;
        if is_closed {
            post(&sue, &customer, "close", json!({})).await;
            wait_for_events(&node, &customer.session, "stopped", 1).await;
        }
        let address = identifiers("vera@example.org");
        edit_contact(&sue, &customer, json!({"remove_identifiers": address})).await;
        assert_eq!(other.request("GET", "/transcript").send().await.error_code(), "token_expired");
        customer.request("GET", "/transcript").send().await.ok_json();
        edit_contact(&sue, &customer, json!({"add_identifiers": address})).await;
        other.request("GET", "/transcript").send().await.ok_json();
    }
}

async fn email_to(smtp: &SmtpServer, address: &str, text: &str) {
    let is_wanted = |email: &Email| email.header("To") == address && email.body.contains(text);
    let find = || smtp.recording.lock().messages.iter().map(|it| Email::parse(it)).find(is_wanted);
    until(text, || std::future::ready(find())).await;
}

#[tokio::test]
async fn the_corrected_address_gets_the_answer_although_the_wrong_one_unsubscribed() {
    let (node, smtp, sue) = start().await;
    let (customer, _) = open_misdirected_link(&node, &smtp, "vera@example.org").await;
    let token = Email::parse(&smtp.first_message().await).link_token("unsubscribe").to_owned();
    let url = format!("{}/v1/sessions/{}/unsubscribe?token={token}", node.public_url(), customer.session);
    assert_eq!(http_request("POST", &url).send().await.status, 204);
    edit_contact(&sue, &customer, json!({"add_identifiers": identifiers(CORRECT_ADDRESS)})).await;
    edit_contact(&sue, &customer, json!({"remove_identifiers": identifiers("vera@example.org")})).await;
    email_to(&smtp, CORRECT_ADDRESS, "First answer").await;
    assert_eq!(http_request("POST", &url).send().await.status, 204);
    let events = wait_for_events(&node, &customer.session, "delivery_target_removed", 1).await;
    assert_eq!(events.iter().filter(|event| event["type"] == "delivery_target_removed").count(), 1);
}

#[tokio::test]
async fn a_reply_and_a_close_just_after_the_customer_left_are_emailed_also_after_a_correction() {
    let service = "[service.patient]\nunit = 'demo'\nqueue = 'support'\nhours = 'never'\n";
    let (node, smtp, sue) =
        start_with(&format!("{service}timers = {{ absent_after = '5m', leave_after = '9m' }}\n")).await;
    let body = json!({"service": "patient", "text": "Where is it?", "contact": {"email": MISTYPED_ADDRESS}});
    let customer = Customer::create_with(&node, &body).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    ann.send_text(&mut desk, &customer.session, "m1", "Tomorrow").await;
    post(&ann, &customer, "close", json!({})).await;
    email_to(&smtp, MISTYPED_ADDRESS, "Tomorrow").await;
    wait_for_events(&node, &customer.session, "delivery_recorded", 1).await;
    post(&sue, &customer, "identify", json!({"identifiers": identifiers(CORRECT_ADDRESS)})).await;
    email_to(&smtp, CORRECT_ADDRESS, "Tomorrow").await;
}

#[tokio::test]
async fn a_reply_that_completes_just_after_the_customer_left_is_emailed() {
    let service = "[service.patient]\nunit = 'demo'\nqueue = 'support'\nhours = 'never'\n";
    let (node, smtp, _sue) =
        start_with(&format!("{service}timers = {{ absent_after = '5m', leave_after = '9m' }}\n")).await;
    let body = json!({"service": "patient", "text": "Where is it?", "contact": {"email": CORRECT_ADDRESS}});
    let customer = Customer::create_with(&node, &body).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    let path = format!("/v1/sessions/{}/messages", customer.session);
    let message = json!({"text": "Tomorrow", "complete": {}});
    post_form(&ann, &path, "key", "message", &message, &[]).await.ok_json();
    email_to(&smtp, CORRECT_ADDRESS, "Tomorrow").await;
}

#[tokio::test]
async fn a_correction_covers_the_whole_thread() {
    let (node, _smtp, sue) =
        start_with("[service.later]\nunit = 'demo'\nqueue = 'support'\nasync = true\n").await;
    let body = json!({"service": "later", "text": "Where is it?", "contact": {"email": MISTYPED_ADDRESS}});
    let first = Customer::create_with(&node, &body).await;
    post(&sue, &first, "close", json!({})).await;
    wait_for_events(&node, &first.session, "stopped", 1).await;
    post(&sue, &first, "identify", json!({"identifiers": identifiers(CORRECT_ADDRESS)})).await;
    let entered = first.request("POST", "/reopen").send().await.ok_json();
    let second = Customer::existing(&node, entered["session"].as_str().unwrap(), 1, "");
    let record = until("the record", || async {
        let thread = sue.request("GET", &format!("/v1/threads/{}", first.session)).send().await;
        let record = sue.request("GET", &format!("/v1/records/{}", second.session)).send().await;
        thread.text.contains(&second.session).then(|| record.ok_json())
    })
    .await;
    assert_eq!(record["contact"]["email"], CORRECT_ADDRESS);
    post(&sue, &first, "identify", json!({"identifiers": identifiers("third@example.com")})).await;
    assert_eq!(corrected_address(&node, &second).await.as_deref(), Some("third@example.com"));
}

#[tokio::test]
async fn editing_or_choosing_the_contact_corrects_a_typo_but_not_a_second_address() {
    let (node, _smtp, sue) = start().await;
    let customer = leave_message(&node, MISTYPED_ADDRESS).await;
    let path = format!("/v1/contacts/{0}?through={0}", customer.session);
    let version = sue.request("GET", &path).send().await.ok_json()["version"].to_string();
    let edit = json!({"add_identifiers": identifiers(CORRECT_ADDRESS), "remove_identifiers": identifiers(MISTYPED_ADDRESS)});
    sue.request("PATCH", &path).header("If-Match", &version).json(&edit).send().await.ok_json();
    assert_eq!(corrected_address(&node, &customer).await.as_deref(), Some(CORRECT_ADDRESS));
    let body = json!({"identifiers": identifiers("dora@example.com")});
    let written = post(&sue, &leave_message(&node, "d@example.org").await, "identify", body).await;
    for (given, expected) in [("droa@example.com", Some("dora@example.com")), ("dora@work.example.org", None)]
    {
        let other = leave_message(&node, given).await;
        post(&sue, &other, "identify", json!({"contact_id": written["contact_id"]})).await;
        assert_eq!(corrected_address(&node, &other).await.as_deref(), expected);
    }
    let mistyped = leave_message(&node, "bbo@example.com").await;
    let right = leave_message(&node, "bob@example.com").await;
    let events = wait_for_events(&node, &mistyped.session, "identified", 1).await;
    let typed = events.iter().find_map(|event| event["contact_id"].as_str());
    post(&sue, &right, "identify", json!({"contact_id": typed})).await;
    assert_eq!(corrected_address(&node, &right).await, None);

    // A mistaken link and its repair show the visitor neither contact's address.
    let body = json!({"identifiers": identifiers("erin@example.net")});
    let erin = post(&sue, &leave_message(&node, "e@example.org").await, "identify", body).await;
    let visitor = leave_message(&node, "dora@example.com").await;
    post(&sue, &visitor, "identify", json!({"contact_id": erin["contact_id"]})).await;
    assert_eq!(corrected_address(&node, &visitor).await.as_deref(), Some("erin@example.net"));
    post(&sue, &visitor, "identify", json!({"identifiers": identifiers("vera@example.org")})).await;
    let seen = Value::from(visitor.events().await).to_string();
    assert!(seen.contains("Where is it?") && !seen.contains("erin@") && !seen.contains("vera@"), "{seen}");
}

#[tokio::test]
async fn a_follow_up_goes_to_the_address_that_was_corrected_after_the_close() {
    let (node, smtp, sue) = start().await;
    let customer = leave_message(&node, "vera@example.org").await;
    post(&sue, &customer, "close", json!({})).await;
    wait_for_events(&node, &customer.session, "stopped", 1).await;
    post(&sue, &customer, "identify", json!({"identifiers": identifiers(CORRECT_ADDRESS)})).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let _desk = ann.go_ready().await;
    super::follow_ups::reply(&ann, &customer.session, "k1", json!({"text": "Tomorrow"})).await.ok_json();
    assert_eq!(Email::parse(&smtp.first_message().await).header("To"), CORRECT_ADDRESS);
}

#[tokio::test]
async fn a_clear_correction_is_saved_and_an_unclear_one_gets_a_question() {
    let (node, _smtp, _) = start().await;
    for (text, is_clear) in [
        ("Wrong address, the correct one is NEW", true),
        ("Not OLD but NEW", true),
        ("NEW instead of OLD", true),
        ("Nicht OLD, sondern NEW", true),
        ("Falsche Adresse, die richtige ist NEW", true),
        ("Not NEW but OLD", false),
        ("The wrong address is NEW", false),
        ("I gave you the wrong email", false),
    ] {
        let customer = leave_message(&node, "bob@example.org").await;
        customer
            .send("m1", &text.replace("OLD", "bob@example.org").replace("NEW", CORRECT_ADDRESS))
            .await
            .ok_json();
        if !is_clear {
            assert_eq!(corrected_address(&node, &customer).await, None, "{text}");
            assert!(texts(&customer.events().await).concat().ends_with("your email address."), "{text}");
            customer.send("m2", CORRECT_ADDRESS).await.ok_json();
        }
        assert_eq!(corrected_address(&node, &customer).await.as_deref(), Some(CORRECT_ADDRESS), "{text}");
    }
}
