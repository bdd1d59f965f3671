//! Leave a message, from the night to the rating, against a mock SMTP server.

use serde_json::json;

use super::follow_ups::{expect_listed, reach, reply};
use super::push::wait_for_events;
use super::resume::{Email, resume};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};

pub(super) const TABLES: &str = r#"
[service_defaults]
inbox = false
[hours.never]
zone = "UTC"
open = []
[service.night]
unit = "demo"
queue = "support"
hours = "never"
timers = { absent_after = "1s", leave_after = "2s", longest_wait = "1s" }
"#;

#[tokio::test]
async fn a_message_left_at_night_is_answered_by_email_and_rated() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = \"smtp://127.0.0.1:{}?tls=none\"\nfrom = \"chat@example.com\"\n", smtp.port);
    let text = format!("{}{TABLES}{mail}[messaging]\npublic_url = \"https://chat.example.com\"\n", center());
    let mut node = NodePlan::new().center(&text).start().await;
    let service =
        http_request("GET", &format!("{}/v1/services/night", node.public_url())).send().await.ok_json();
    assert_eq!([&service["leave_message"], &service["reply_by_email"]], [true, true]);

    let silent = Customer::create(&node, "night").await;
    let reply = silent.request("GET", "").send().await.ok_json()["reply"].take();
    assert_eq!(
        reply,
        json!({ "deferred": "closed", "needs_message": true, "asks_email": true, "leave_after_s": 2 })
    );
    let body =
        json!({ "service": "night", "text": "Où est mon colis ?", "data": { "customer.language": "fr" } });
    let customer = Customer::create_with(&node, &body).await;
    let session = &customer.session;
    assert!(texts(&customer.events().await)[1].ends_with("indiquez votre adresse e-mail."));
    let address = json!({ "set": { "customer.email": "cleo@example.com" } });
    customer.request("POST", "/data").json(&address).send().await.ok_json();
    let status = customer.request("GET", "").send().await.ok_json();
    assert_eq!(status["reply"], json!({ "deferred": "closed", "by_email": true }));
    assert_eq!(status["async"], true);

    wait_for_events(&node, &silent.session, "closed", 1).await;
    node.kill();
    node.start_and_wait().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, session).await;
    wait_for_events(&node, session, "away", 1).await;
    ann.send_text(&mut desk, session, "m1", "Il arrive demain").await;
    let email = Email::parse(&smtp.first_message().await);
    assert!(email.header("Subject").starts_with("Votre message"));
    assert!(email.body.contains("Il arrive demain"), "{}", email.body);
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&json!({})).send().await.ok_json();

    let entered = resume(&node, session, email.link_token("resume")).await.ok_json();
    let back =
        Customer::existing(&node, session, customer.party, entered["token"].as_str().expect("a token"));
    assert_eq!(back.request("GET", "").send().await.ok_json()["asks"], true);
    back.send("r1", "5").await.ok_json();
    back.send("r2", "Très bien").await.ok_json();
    let status = format!("{}/v1/sessions/{session}", node.staff_url());
    // No email about the thanks for the rating delays the end.
    until("the stop", || async {
        (http_request("GET", &status).bearer(API_KEY).send().await.ok_json()["state"] == "stopped")
            .then_some(())
    })
    .await;
    let url = format!("{}/v1/records/{session}/statistics", node.staff_url());
    until("the rating to count", || async {
        let statistics = http_request("GET", &url).bearer(API_KEY).send().await.ok_json();
        (statistics["metrics"]["survey_answers"] == 1).then_some(())
    })
    .await;
}

pub(super) const PUBLIC_URL: &str = "[messaging]\npublic_url = 'https://chat.example.com'\n";

/// A left message whose customer is away, and which an agent has answered.
struct AnsweredMessage {
    node: Node,
    smtp: SmtpServer,
    ann: Agent,
    customer: Customer,
    /// Without it, the agent would leave the chat by absence.
    _desk: Socket,
}

impl AnsweredMessage {
    async fn start(tables: &str, recipient_replies: &[&'static str]) -> Self {
        Self::start_in("night", tables, recipient_replies).await
    }

    async fn start_in(service: &str, tables: &str, recipient_replies: &[&'static str]) -> Self {
        let smtp = SmtpServer::start(Behavior::PlainOnly).await;
        smtp.recording.lock().recipient_replies = recipient_replies.to_vec();
        let mail =
            format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
        let node = NodePlan::new().center(&format!("{}{TABLES}{mail}{tables}", center())).start().await;
        let body =
            json!({"service": service, "text": "Where is it?", "contact": {"email": "cleo@example.com"}});
        let customer = Customer::create_with(&node, &body).await;
        wait_for_events(&node, &customer.session, "away", 1).await;
        let ann = Agent::sign_in(&node, "ann").await;
        let mut desk = ann.go_ready().await;
        ann.accept(&mut desk, &customer.session).await;
        ann.send_text(&mut desk, &customer.session, "m1", "First answer").await;
        Self { node, smtp, ann, customer, _desk: desk }
    }

    async fn post(&self, act: &str, body: serde_json::Value) {
        self.ann
            .request("POST", &format!("/v1/sessions/{}/{act}", self.customer.session))
            .json(&body)
            .send()
            .await
            .ok_json();
    }

    /// Waits for the records of the emails, and checks their outcomes.
    async fn expect_outcomes(&self, expected: &[&str]) {
        let events =
            wait_for_events(&self.node, &self.customer.session, "delivery_recorded", expected.len()).await;
        let records = events.iter().filter(|event| event["type"] == "delivery_recorded");
        assert_eq!(records.filter_map(|event| event["outcome"].as_str()).collect::<Vec<_>>(), expected);
    }
}

#[tokio::test]
async fn resume_email_alone_sends_nothing_without_a_public_url() {
    let service = "[service.old]\nunit = 'demo'\nqueue = 'support'\nasync = true\nresume_email = true\n\
                   leave_message = false\ntimers.absent_after = '1s'\n";
    let chat = AnsweredMessage::start_in("old", service, &[]).await;
    let events = wait_for_events(&chat.node, &chat.customer.session, "delivery_recorded", 1).await;
    let record = events.iter().find(|event| event["type"] == "delivery_recorded").unwrap();
    assert_eq!([&record["outcome"], &record["reason"]], ["failed", "unconfigured"]);
    chat.post("close", json!({})).await;
    let session = chat.customer.session.as_str();
    expect_listed(&chat.ann, &[session]).await;
    assert_eq!(reach(&chat.ann, session).await, (json!("widget"), json!("no_public_url")));
    let replied = reply(&chat.ann, session, "k1", json!({"text": "Second answer"})).await.ok_json();
    assert_eq!(replied["via"], "widget");
    let events = wait_for_events(&chat.node, replied["session"].as_str().unwrap(), "assigned", 1).await;
    assert!(events.iter().all(|event| event["type"] != "delivery_target_added"));
    assert!(chat.smtp.recording.lock().messages.is_empty());
}

#[tokio::test]
async fn without_a_public_url_each_reply_is_emailed_once_and_without_links() {
    let chat = AnsweredMessage::start("", &[]).await;
    chat.expect_outcomes(&["sent"]).await;
    chat.post("messages", json!({"text": "Second answer"})).await;
    chat.post("conclude", json!({})).await;
    chat.expect_outcomes(&["sent", "sent"]).await;
    let messages = chat.smtp.recording.lock().messages.clone();
    let plain = messages.iter().filter_map(|email| email.split("text/html").next());
    let emails: String = plain.flat_map(str::lines).filter(|line| !line.starts_with('>')).collect();
    let counts = ["First answer", "Second answer", "http", "Unsubscribe", "rate this"]
        .map(|text| emails.matches(text).count());
    assert_eq!(counts, [1, 1, 0, 0, 0], "{emails}");
}

#[tokio::test]
async fn a_deferred_email_is_marked_once_and_concluding_sends_no_second_one() {
    let chat = AnsweredMessage::start(PUBLIC_URL, &["451 4.7.1 try again later"; 2]).await;
    chat.expect_outcomes(&["retrying", "sent"]).await;
    chat.post("conclude", json!({})).await;
    chat.expect_outcomes(&["retrying", "sent", "skipped"]).await;
    assert_eq!(chat.smtp.recording.lock().messages.len(), 1);
}

#[tokio::test]
async fn a_bounced_address_is_not_offered_but_one_that_the_relay_denied_is() {
    for (error, via, obstacle) in [
        ("550 5.1.1 no such user", "widget", "email_bounced"),
        ("550 5.7.1 relaying denied", "email", "email_failed"),
    ] {
        let chat = AnsweredMessage::start(PUBLIC_URL, &[error; 2]).await;
        let session = chat.customer.session.as_str();
        chat.expect_outcomes(&["failed"]).await;
        chat.post("conclude", json!({})).await;
        expect_listed(&chat.ann, &[session]).await;
        assert_eq!(reach(&chat.ann, session).await, (json!(via), json!(obstacle)));
        assert_eq!(reply(&chat.ann, session, "a", json!({"text": "Hello"})).await.ok_json()["via"], via);
    }
}

#[tokio::test]
async fn after_a_bounce_the_customer_is_asked_for_another_address() {
    let chat = AnsweredMessage::start(PUBLIC_URL, &["550 no such user"]).await;
    chat.expect_outcomes(&["failed"]).await;
    let outlook = async || chat.customer.request("GET", "").send().await.ok_json()["reply"].take();
    assert_eq!(outlook().await, json!({"deferred": "closed", "asks_email": true}));
    let address = json!({"set": {"customer.email": "cleo.park@example.com"}});
    chat.customer.request("POST", "/data").json(&address).send().await.ok_json();
    assert_eq!(outlook().await, json!({"deferred": "closed", "by_email": true}));
}
