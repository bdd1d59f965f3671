//! One Send is one email with exactly its parts, against a mock SMTP server.

use std::future::ready;

use mail_parser::MessageParser;
use serde_json::{Value, json};

use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::http::HttpResponse;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

type File<'a> = (&'a str, &'a [u8]);

const PICTURE: File<'static> = ("shot.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR");
const NOTES: File<'static> = ("notes.txt", b"Notes");
const PROGRAM: File<'static> = ("setup.exe", b"MZ\x90\0\x03\0\0\0\x04\0");

struct Office {
    node: Node,
    smtp: SmtpServer,
    ann: Agent,
}

/// The channel `fast` sends at once, and `slow` does not send during a test. No email is received.
async fn start_office() -> Office {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mut tables = center();
    let hash = tables.lines().find(|line| line.starts_with("password_hash")).expect("a password").to_owned();
    tables += "[unit.far]\ntitle = 'Far'\n[service.team]\nunit = 'demo'\nqueue = 'support'\nasync = true\n\
        inbox = true\n[tag.settled]\n";
    tables += &format!("[agent.fay]\nnick = 'Fay'\nunits = ['far']\nroles = ['agent']\n{hash}\n");
    for (name, delay) in [("fast", "0s"), ("slow", "60s")] {
        tables += &format!(
            "[channel.{name}]\nkind = 'email'\nservice = 'team'\nfrom = '{name}@shop.test'\n\
             imap = 'imap://127.0.0.1:{port}?tls=none'\nsmtp = 'smtp://127.0.0.1:{port}?tls=none'\n\
             imap_password = 'secret'\nsince = '2020-01-01'\nsend_delay = '{delay}'\nrate = 100\n\
             signature = '{{{{ agent }}}} at Shop'\n",
            port = smtp.port
        );
    }
    let node = NodePlan::new().center(&tables).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    Office { node, smtp, ann }
}

async fn send(agent: &Agent, path: &str, key: &str, email: &Value, files: &[File<'_>]) -> HttpResponse {
    post_form(agent, path, key, "email", email, files).await
}

pub(super) async fn post_form(
    agent: &Agent,
    path: &str,
    key: &str,
    part: &str,
    json: &Value,
    files: &[File<'_>],
) -> HttpResponse {
    let mut body =
        format!("--b\r\nContent-Disposition: form-data; name=\"{part}\"\r\n\r\n{json}").into_bytes();
    for (name, content) in files {
        let head =
            format!("\r\n--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"{name}\"\r\n\r\n");
        body.extend(head.bytes().chain(content.iter().copied()));
    }
    body.extend(b"\r\n--b--\r\n");
    let request = agent.request("POST", path).header("content-type", "multipart/form-data; boundary=b");
    request.header("idempotency-key", key).body(body).send().await
}

impl Office {
    /// Returns the path of the new conversation.
    async fn start_email(&self, channel: &str, mut email: Value, files: &[File<'_>]) -> String {
        (email["channel"], email["to"]) = (json!(channel), json!("kim@example.org"));
        let key = email["subject"].as_str().unwrap_or("start").to_owned();
        let started = send(&self.ann, "/v1/sessions", &key, &email, files).await.ok_json();
        let retry = send(&self.ann, "/v1/sessions", &key, &email, files).await.ok_json();
        assert_eq!((&retry["session"], &retry["repeated"]), (&started["session"], &json!(true)));
        format!("/v1/sessions/{}", started["session"].as_str().expect("an id"))
    }

    async fn events(&self, path: &str, key: &str, value: Value) -> Vec<Value> {
        let transcript = self.ann.request("GET", &format!("{path}/events")).send().await.ok_json();
        let events = transcript["events"].as_array().expect("events");
        events.iter().filter(|event| event[key] == value).cloned().collect()
    }

    async fn wait_for(&self, path: &str, outcome: &str, count: usize) {
        until(outcome, || async {
            (self.events(path, "outcome", json!(outcome)).await.len() == count).then_some(())
        })
        .await;
    }

    async fn post(&self, path: &str) -> HttpResponse {
        self.ann.request("POST", path).json(&json!({})).send().await
    }

    async fn email(&self, index: usize) -> String {
        until("an email", || ready(self.smtp.recording.lock().messages.get(index).cloned())).await
    }
}

fn file_names(email: &str) -> Vec<String> {
    let parsed = MessageParser::default().parse(email).expect("an email");
    parsed.parts().filter_map(|part| part.attachment_name()).map(str::to_owned).collect()
}

#[tokio::test]
async fn an_email_fails_and_is_resent_as_a_whole_with_its_bcc_in_no_header() {
    let office = start_office().await;
    office.smtp.recording.lock().recipient_replies = vec!["550 5.1.1 unknown"];
    let signature = json!({"signature": "**Annie**", "channel": "fast"});
    assert_eq!(
        office.ann.request("PUT", "/v1/agents/me/signature").json(&signature).send().await.status,
        204
    );
    let email = json!({"text": "See ![it](file:2)", "cc": ["max@example.org"], "bcc": ["lee@example.org"]});
    let path = office.start_email("fast", email, &[NOTES, PICTURE]).await;
    office.wait_for(&path, "failed", 3).await;
    let first = office.events(&path, "type", json!("message")).await.remove(0);
    let (seq, envelope) = (first["seq"].as_u64().unwrap(), &first["envelope"]);
    assert_eq!((&envelope["parts"], &envelope["bcc"]), (&json!(3), &json!(["lee@example.org"])));

    assert_eq!(office.post(&format!("{path}/messages/{}/resend", seq + 1)).await.status, 422);
    office.post(&format!("{path}/messages/{seq}/resend")).await.ok_json();
    let sent = office.email(0).await;
    assert_eq!(file_names(&sent), ["shot.png", "notes.txt"]);
    assert!(sent.contains("Content-ID: <file-2@holdfast>") && sent.contains("Cc: max@example.org"), "{sent}");
    assert!(sent.contains("Annie") && !sent.contains("at Shop") && !sent.contains("lee@"), "{sent}");
    assert!(office.smtp.commands().contains("RCPT TO:<lee@example.org>"));
    office.wait_for(&path, "sent", 3).await;
    assert_eq!(office.post(&format!("{path}/messages/{seq}/retract")).await.error_code(), "already_sent");

    let redact = format!("{path}/messages/{seq}/redact");
    let sue = Agent::sign_in(&office.node, "sue").await;
    sue.request("POST", &redact).json(&json!({})).send().await.ok_json();
    let redacted = office.events(&path, "type", json!("message")).await.remove(0);
    assert_eq!(redacted["envelope"]["to"], json!(["kim@example.org"]));

    let forward = json!({"session": path.rsplit('/').next(), "messages": [seq + 1]});
    office.start_email("fast", json!({"subject": "Forward", "forward": forward}), &[PICTURE]).await;
    assert_eq!(file_names(&office.email(1).await), ["shot.png", "notes.txt"]);
}

#[tokio::test]
async fn a_forward_formats_our_messages_and_names_their_pictures() {
    let office = start_office().await;
    let path =
        office.start_email("slow", json!({"text": "We are **sorry**.\n![shot](file:1)"}), &[PICTURE]).await;
    let seq = office.events(&path, "type", json!("message")).await[0]["seq"].clone();
    let forward = json!({"session": path.rsplit('/').next(), "messages": [seq]});
    office.start_email("fast", json!({"subject": "Forward", "text": "See", "forward": forward}), &[]).await;
    let sent = office.email(0).await;
    let parsed = MessageParser::default().parse(&sent).expect("an email");
    let (html, text) = (parsed.body_html(0).expect("HTML"), parsed.body_text(0).expect("text"));
    assert!(html.contains("<strong>sorry</strong>") && html.contains("[shot]"), "{html}");
    assert!(text.contains("> We are sorry."), "{text}");
    for raw in ["**", "file:1", "&gt;", "↩"] {
        assert!(!html.contains(raw) && !text.contains(raw), "{raw}: {html}\n{text}");
    }
}

#[tokio::test]
async fn an_undo_cancels_all_parts_and_what_was_sent_with_them() {
    let office = start_office().await;
    let path = office.start_email("slow", json!({"text": "Hello"}), &[]).await;
    let messages = format!("{path}/messages");
    let cases = [("complete", "completing", "completion_canceled"), ("snooze", "parked", "unparked")];
    for (index, (then, effect, undone)) in cases.into_iter().enumerate() {
        let email = json!({ then: {} });
        let seq =
            send(&office.ann, &messages, then, &email, &[NOTES, PICTURE]).await.ok_json()["seq"].clone();
        assert_eq!(send(&office.ann, &messages, then, &email, &[NOTES, PICTURE]).await.ok_json()["seq"], seq);
        assert_eq!(send(&office.ann, &messages, then, &email, &[NOTES]).await.status, 409);
        assert_eq!(office.events(&path, "type", json!(effect)).await.len(), 1);
        office.post(&format!("{messages}/{seq}/retract")).await.ok_json();
        assert_eq!(office.events(&path, "outcome", json!("skipped")).await.len(), 2 * (index + 1));
        assert_eq!(office.events(&path, "type", json!(undone)).await.len(), 1);
    }
}

#[tokio::test]
async fn a_rejected_email_leaves_no_event() {
    let office = start_office().await;
    let path = office.start_email("slow", json!({"text": "Hello"}), &[]).await;
    let messages = format!("{path}/messages");
    let eleven: Vec<String> = (0..11).map(|number| format!("a{number}@example.org")).collect();
    let large = vec![b'a'; 8 << 20];
    let cases: [(Value, Vec<File<'_>>, u16, &str); 9] = [
        (json!({"text": "A"}), vec![NOTES, PROGRAM], 415, "file.2"),
        (json!({"text": "A"}), vec![NOTES; 33], 422, "file"),
        (json!({"text": "A"}), vec![("large.txt", large.as_slice()); 2], 413, "file"),
        (json!({"text": "A", "cc": &eleven[..6], "bcc": &eleven[6..]}), vec![], 422, "bcc"),
        (json!({"text": "A", "bcc": ["lee"]}), vec![], 422, "bcc"),
        (json!({"text": "![a](file:2)"}), vec![PICTURE], 422, "text"),
        (json!({"text": " "}), vec![], 422, "text"),
        (json!({"text": "A", "subject": "B"}), vec![NOTES], 422, "subject"),
        (json!({"text": "A", "snooze": {"due": "2020-01-01T00:00:00Z"}}), vec![NOTES], 422, "due"),
    ];
    for (email, files, status, field) in cases {
        let answer = send(&office.ann, &messages, "key", &email, &files).await;
        assert_eq!(
            (answer.status, answer.json()["field"].as_str()),
            (status, Some(field)),
            "{}",
            answer.text
        );
    }
    let stranger = Agent::sign_in(&office.node, "fay").await;
    assert_eq!(send(&stranger, &messages, "key", &json!({"text": "A"}), &[NOTES]).await.status, 404);
    assert_eq!(stranger.request("GET", "/v1/channels/slow/email").send().await.status, 404);
    assert_eq!(office.events(&path, "type", json!("message")).await.len(), 1);
    assert!(office.events(&path, "kind", json!("file")).await.is_empty());
    let channel = office.ann.request("GET", "/v1/channels/slow/email").send().await.ok_json();
    assert_eq!(channel, json!({"whole": true, "from": "slow@shop.test", "signature": "Ann at Shop"}));
}

#[tokio::test]
async fn an_email_and_its_steps_are_stored_together_or_not_at_all() {
    let office = start_office().await;
    let path = office.start_email("slow", json!({"text": "Hello"}), &[]).await;
    let messages = format!("{path}/messages");
    let counts = async || {
        let mut counts = Vec::new();
        for kind in ["message", "tags_changed", "transferred", "parked"] {
            counts.push(office.events(&path, "type", json!(kind)).await.len());
        }
        counts
    };
    let steps = |tag, agent| json!({"text": "Ben calls", "add_tags": [tag], "agent": agent, "snooze": {}});
    for (email, code) in [(steps("gone", "ben"), "no_tag"), (steps("settled", "fay"), "no_target")] {
        assert_eq!(send(&office.ann, &messages, "key", &email, &[]).await.error_code(), code);
    }
    assert_eq!(counts().await, [1, 0, 0, 0]);
    for (key, email, expected) in [
        ("key", steps("settled", "ben"), [2, 1, 1, 1]),
        ("no-text", json!({"remove_tags": ["settled"], "agent": "ann"}), [2, 2, 2, 1]),
    ] {
        let seq = send(&office.ann, &messages, key, &email, &[]).await.ok_json()["seq"].clone();
        assert_eq!(send(&office.ann, &messages, key, &email, &[]).await.ok_json()["seq"], seq);
        assert_eq!(counts().await, expected);
    }
    let chat = post_form(&office.ann, &messages, "chat", "message", &json!({"text": "A"}), &[]).await;
    assert_eq!((chat.status, chat.json()["field"].as_str()), (422, Some("message")));
}

#[tokio::test]
async fn a_chat_message_is_stored_with_its_files_and_steps_or_not_at_all() {
    let office = start_office().await;
    let customer = Customer::create(&office.node, "support").await;
    let asked = customer.send("first", "May I have the form?").await.ok_json()["seq"].clone();
    office.ann.accept(&mut office.ann.go_ready().await, &customer.session).await;
    let path = format!("/v1/sessions/{}", customer.session);
    let messages = format!("{path}/messages");
    let reply = async |message: Value, files: &[File<'_>]| {
        post_form(&office.ann, &messages, "key", "message", &message, files).await
    };
    assert_eq!(reply(json!({"text": "Here"}), &[NOTES, PROGRAM]).await.json()["field"], "file.2");
    assert_eq!(reply(json!({"text": "Here", "agent": "nobody"}), &[NOTES]).await.error_code(), "no_target");
    assert_eq!(
        reply(json!({"text": "Here", "complete": {}, "after": 1}), &[]).await.error_code(),
        "unread_messages"
    );
    assert_eq!(reply(json!({"text": "Here", "bcc": []}), &[]).await.json()["field"], "bcc");
    let message = json!({"text": "Here", "reply_to": asked, "add_tags": ["settled"], "agent": "ben"});
    let seq = reply(message.clone(), &[NOTES, PICTURE]).await.ok_json()["seq"].clone();
    assert_eq!(reply(message, &[NOTES, PICTURE]).await.ok_json()["seq"], seq);
    let events = customer.events().await;
    let parts: Vec<_> =
        events.iter().filter_map(|it| it["text"].as_str().or_else(|| it["name"].as_str())).collect();
    assert!(parts.ends_with(&["May I have the form?", "Here", "notes.txt", "shot.png"]), "{parts:?}");
    assert!(events.iter().any(|it| it["seq"] == seq && it["reply_to"] == asked), "{events:?}");
    for kind in ["tags_changed", "transferred"] {
        assert_eq!(office.events(&path, "type", json!(kind)).await.len(), 1, "{kind}");
    }
}
