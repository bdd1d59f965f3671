//! What customers receive: the quote, the rating links, and no chat texts.

use serde_json::{Value, json};

use super::{Shop, act, decoded_text, post, session_of};
use crate::admin::support::{admin, start};
use crate::messaging::push::wait_for_events;
use crate::support::http::{HttpResponse, http_request};
use crate::support::{Agent, Customer};

const CLEO: &str = "cleo@example.org";
const PUBLIC_URL: &str = "[messaging]\npublic_url = 'https://chat.example.com'\n";

fn rating_token(email: &str) -> String {
    email.split("&rate=").nth(1).and_then(|rest| rest.split('&').next()).expect("a rating link").to_owned()
}

impl Shop {
    async fn rate(&self, session: &str, token: &str, mut body: Value) -> HttpResponse {
        body["token"] = json!(token);
        http_request("POST", &format!("{}/v1/sessions/{session}/rating", self.node.public_url()))
            .json(&body)
            .send()
            .await
    }

    fn all_sent(&self) -> Vec<String> {
        self.smtp.recording.lock().messages.iter().map(|it| decoded_text(it)).collect()
    }

    async fn send_as_ann(&self, session: &str, text: &str) -> Value {
        act(&self.ann, session, "messages", json!({ "text": text })).await["seq"].clone()
    }
}

#[tokio::test]
async fn a_completing_reply_has_rating_links_that_work_once_and_allow_nothing_else() {
    let shop = Shop::start_with_delay("rated", PUBLIC_URL, "6s").await;
    let session = shop.receive(CLEO, "Subject: Lid", "Where is the lid").await;
    shop.send_as_ann(&session, "It arrives today.").await;
    act(&shop.ann, &session, "conclude", json!({})).await;
    let email = shop.wait_for_sent("It arrives today.").await;
    assert!((1..=5).all(|score| email.contains(&format!("&score={score}"))), "{email}");
    assert!(email.contains("&title=") && !email.contains("&title=#"), "{email}");
    let token = rating_token(&email);

    let path = format!("{}/v1/sessions/{session}", shop.node.public_url());
    assert_eq!(http_request("GET", &format!("{path}/events")).bearer(&token).send().await.status, 401);
    let resumed =
        http_request("POST", &format!("{path}/resume")).json(&json!({ "token": token })).send().await;
    assert_eq!(resumed.status, 401);
    let other = shop.receive("max@example.org", "Subject: Cup", "Where is the cup").await;
    assert_eq!(shop.rate(&other, &token, json!({"score": 1})).await.error_code(), "wrong_session");
    for body in
        [json!({"score": 6}), json!({"comment": "a"}), json!({"score": 1, "comment": "a".repeat(1001)})]
    {
        assert_eq!(shop.rate(&session, &token, body).await.status, 422);
    }
    assert_eq!(shop.rate(&session, &token, json!({})).await.status, 204);

    for _ in 0..2 {
        assert_eq!(shop.rate(&session, &token, json!({"score": 4, "comment": "Quick"})).await.status, 204);
    }
    for body in [json!({}), json!({"score": 1}), json!({"score": 4, "comment": "Slow"})] {
        assert_eq!(shop.rate(&session, &token, body).await.error_code(), "session_closed");
    }
    let events = shop.events(&session).await;
    for (key, value) in [("customer.stars", "4"), ("customer.comment", "Quick")] {
        assert!(events.iter().any(|it| it["set"][key] == value), "{key}");
    }
    let public = events.iter().filter(|it| it["type"] == "message" && it["audience"] == "all");
    let texts: Vec<_> = public.filter_map(|it| it["text"].as_str()).collect();
    assert_eq!(texts, ["Where is the lid", "It arrives today.", "4", "Quick"]);

    let reopened = post(&shop.ann, &format!("/v1/records/{session}/reopen"), json!({})).await;
    shop.send_as_ann(&session_of(&reopened), "Has it arrived?").await;
    let email = shop.wait_for_sent("Has it arrived?").await;
    let quoted: Vec<&str> = email.lines().filter_map(|line| line.strip_prefix("> ")).collect();
    assert_eq!(quoted, ["It arrives today.", "Where is the lid"]);
}

#[tokio::test]
async fn without_a_public_url_the_rating_asks_for_a_number_but_not_where_staff_wrote_first() {
    let shop = Shop::start("rated").await;
    let started =
        session_of(&shop.start_email(&shop.ann, "max@example.org", "Offer", json!({"subject": "A"})).await);
    shop.wait_for_sent("Offer").await;
    act(&shop.ann, &started, "conclude", json!({})).await;
    shop.wait_for_event(&started, "closed").await;

    let session = shop.receive(CLEO, "Subject: Your email", "Where is the lid").await;
    shop.send_as_ann(&session, "It arrives today.").await;
    shop.wait_for_sent("It arrives today.").await;
    act(&shop.ann, &session, "conclude", json!({})).await;
    let question = shop.wait_for_sent("Please reply with a number from 1 to 5.").await;
    assert!(!question.contains("Where is the lid"), "{question}");
    assert_eq!(shop.all_sent().len(), 3);
    assert!(shop.events(&started).await.iter().all(|it| it["step"] != "survey.stars"));
    assert_eq!(shop.answer(CLEO, "with a number", "5").await, session);
    shop.wait_for_sent("add a comment").await;
}

#[tokio::test]
async fn a_reply_quotes_the_last_three_public_messages_as_they_are_now() {
    let shop = Shop::start("team").await;
    let session = shop.receive(CLEO, "Subject: Your email", "First question").await;
    shop.send_as_ann(&session, "First **answer**").await;
    assert!(shop.wait_for_sent("First answer").await.contains("> First question"));
    shop.answer(CLEO, "First answer", "My code is swordfish").await;
    act(&shop.ann, &session, "notes", json!({"text": "A note"})).await;
    act(&shop.ann, &session, "messages", json!({"text": "A whisper", "audience": "staff"})).await;
    let events = shop.events(&session).await;
    let seq = &events.iter().find(|it| it["text"] == "My code is swordfish").expect("the message")["seq"];
    let redaction = admin(&shop.node, "POST", &format!("/v1/sessions/{session}/messages/{seq}/redact"));
    redaction.json(&json!({"field": "text", "ranges": [{"start": 11, "end": 20}]})).send().await.ok_json();
    shop.answer(CLEO, "First answer", "Any news").await;
    shop.send_as_ann(&session, "Second answer").await;
    let email = shop.wait_for_sent("Second answer").await;
    let quoted: Vec<&str> = email.lines().filter_map(|line| line.strip_prefix("> ")).collect();
    assert_eq!(quoted, ["Any news", "My code is *********", "First answer"]);
    assert!(["A note", "A whisper", "swordfish"].iter().all(|text| !email.contains(text)), "{email}");
}

#[tokio::test]
async fn the_answer_to_a_left_message_has_the_question_and_no_idle_alert_follows() {
    let shop = Shop::start("team").await;
    let tables = format!(
        "{PUBLIC_URL}[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'Shop <chat@example.com>'\n\
         [service.web]\nunit = 'demo'\nqueue = 'support'\ninbox = true\nleave_message = true\nasync = true\n\
         timers = {{ absent_after = '1s', idle_alert_after = '6s', idle_close_after = '1s' }}\n",
        shop.smtp.port
    );
    let node = start(&tables).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let body = json!({
        "service": "web", "text": "Wo ist mein Paket?",
        "contact": {"email": CLEO}, "data": {"customer.language": "de"},
    });
    let session = Customer::create_with(&node, &body).await.session;
    ann.accept(&mut desk, &session).await;
    act(&ann, &session, "messages", json!({"text": "Es kommt heute."})).await;
    let email = shop.wait_for_sent("Es kommt heute.").await;
    for text in ["Subject: Ihre Nachricht an Shop", "> Wo ist mein Paket?", ">Unterhaltung fortsetzen</a>"] {
        assert!(email.contains(text), "{text}: {email}");
    }
    let events = wait_for_events(&node, &session, "delivery_recorded", 2).await;
    assert!(events.iter().any(|event| event["type"] == "idle_alert"));
    assert_eq!(shop.all_sent().len(), 1);
}
