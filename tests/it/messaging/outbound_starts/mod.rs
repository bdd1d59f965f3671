//! Conversations that staff start: what they open to the agent, and what becomes of a forward.

mod actions;
mod answers;
mod closing;
mod copied;
mod corrections;
mod forwards;
mod history;
mod limits;
mod related;
mod removal;
mod template;

use std::collections::BTreeMap;
use std::future::ready;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::admin::support::{admin, start};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::http::{HttpResponse, http_request};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const TABLES: &str = r#"
[service.support.files]
with_agent = false
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[service.rated]
unit = "demo"
queue = "support"
async = true
inbox = true
ask_rating = true
[channel.mail]
kind = "email"
from = "help@example.com"
imap_password = "secret"
since = "2026-01-01"
authentication_server = "mx.example.com"
poll_every = "100ms"
rate = 100
"#;

/// A node with team reading and an email channel on mock servers, and the agent `ann`.
struct Shop {
    node: Node,
    smtp: SmtpServer,
    inbox: String,
    ann: Agent,
}

async fn post(agent: &Agent, path: &str, body: Value) -> HttpResponse {
    agent.request("POST", path).json(&body).send().await
}

async fn act(agent: &Agent, session: &str, act: &str, body: Value) -> Value {
    post(agent, &format!("/v1/sessions/{session}/{act}"), body).await.ok_json()
}

fn session_of(response: &HttpResponse) -> String {
    response.ok_json()["session"].as_str().expect("a session").to_owned()
}

/// An email's text with its quoted-printable and Base64 parts decoded.
fn decoded_text(raw: &str) -> String {
    let escape = regex::bytes::Regex::new("=([0-9A-F]{2})").expect("a pattern");
    let byte = |found: &regex::bytes::Captures<'_>| {
        [u8::from_str_radix(&String::from_utf8_lossy(&found[1]), 16).expect("hex digits")]
    };
    let mut bytes = escape.replace_all(raw.replace("=\n", "").as_bytes(), byte).into_owned();
    for part in raw.split("\n--").filter_map(|part| part.split_once("\n\n")) {
        bytes.extend(STANDARD.decode(part.1.replace('\n', "")).unwrap_or_default());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

impl Shop {
    async fn start(service: &str) -> Self {
        Self::start_with(service, "").await
    }

    async fn start_with(service: &str, more: &str) -> Self {
        Self::start_with_delay(service, more, "0s").await
    }

    async fn start_with_delay(service: &str, more: &str, send_delay: &str) -> Self {
        let smtp = SmtpServer::start(Behavior::PlainOnly).await;
        let mut urls = BTreeMap::new();
        crate::released::mail::start(&mut urls);
        let tables = format!(
            "{more}[privacy]\nteam_reading = true\n{TABLES}service = '{service}'\nimap = {}\n\
             send_delay = '{send_delay}'\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\n",
            urls["imap"], smtp.port
        );
        let node = start(&tables).await;
        let inbox = format!("{}/inbox", urls["mail"].as_str().expect("a URL"));
        Self { ann: Agent::sign_in(&node, "ann").await, node, smtp, inbox }
    }

    async fn get(&self, path: &str) -> Value {
        admin(&self.node, "GET", path).send().await.ok_json()
    }

    async fn events(&self, session: &str) -> Vec<Value> {
        self.get(&format!("/v1/sessions/{session}/events")).await["events"]
            .as_array()
            .expect("events")
            .clone()
    }

    async fn wait_for_event(&self, session: &str, kind: &str) -> Value {
        until(kind, || async { self.events(session).await.into_iter().find(|it| it["type"] == kind) }).await
    }

    /// Delivers an authenticated email, and returns the conversation that gets it.
    async fn receive(&self, from: &str, headers: &str, text: &str) -> String {
        self.receive_with("pass", from, headers, text).await
    }

    /// The same with any result of the DMARC check. The email may become a note.
    async fn receive_with(&self, dmarc: &str, from: &str, headers: &str, text: &str) -> String {
        self.deliver(dmarc, from, headers, text).await;
        self.session_with(text).await
    }

    async fn deliver(&self, dmarc: &str, from: &str, headers: &str, text: &str) {
        let id = text.replace([' ', '\n', '>', ',', ':'], ".");
        let email = format!(
            "Authentication-Results: mx.example.com; dmarc={dmarc} header.from=example.org\r\nFrom: {from}\r\n\
             To: help@example.com\r\nMessage-ID: <{id}@example.org>\r\n{headers}\r\n\r\n{text}\r\n"
        );
        assert_eq!(http_request("POST", &self.inbox).json(&json!(email)).send().await.status, 200);
    }

    async fn session_with(&self, text: &str) -> String {
        until(text, || async {
            for record in self.get("/v1/records").await["records"].as_array()? {
                let session = record["session"].as_str()?;
                if self
                    .events(session)
                    .await
                    .iter()
                    .any(|event| event["text"].as_str().is_some_and(|it| it.ends_with(text)))
                {
                    return Some(session.to_owned());
                }
            }
            None
        })
        .await
    }

    /// Answers the sent email that has the text `original`.
    async fn answer(&self, from: &str, original: &str, text: &str) -> String {
        self.receive(from, &self.reply_headers(original).await, text).await
    }

    async fn reply_headers(&self, original: &str) -> String {
        let email = self.wait_for_sent(original).await;
        let id = email.split_whitespace().skip_while(|word| *word != "Message-ID:").nth(1).expect("an id");
        format!("Subject: Re: Your email\r\nIn-Reply-To: {id}")
    }

    async fn wait_for_state(&self, session: &str, state: &str) -> Value {
        let path = format!("/v1/records/{session}");
        until(state, || async { Some(self.get(&path).await).filter(|record| record["state"] == state) }).await
    }

    /// The conversations that an erasure covers, and whether each is held.
    async fn erasure_scope(&self, target: &Value) -> BTreeMap<String, bool> {
        let preview =
            admin(&self.node, "POST", "/v1/admin/erasures?dry_run=true").json(target).send().await.ok_json();
        let entry = |it: &Value| (it["session"].as_str().expect("a session").to_owned(), it["held"] == true);
        preview["conversations"].as_array().expect("conversations").iter().map(entry).collect()
    }

    async fn erase(&self, mut target: Value, count: usize) {
        (target["reference"], target["confirmed_count"]) = (json!("R"), json!(count));
        let erasure = admin(&self.node, "POST", "/v1/admin/erasures").json(&target).send().await.ok_json();
        let path = format!("/v1/admin/erasures/{}", erasure["id"].as_str().expect("an id"));
        until("the erasure", || async { (self.get(&path).await["status"] == "complete").then_some(()) })
            .await;
    }

    async fn wait_for_sent(&self, text: &str) -> String {
        let find = || {
            self.smtp.recording.lock().messages.iter().map(|it| decoded_text(it)).find(|it| it.contains(text))
        };
        until(text, || ready(find())).await
    }

    /// Starts an email conversation as `agent`. `more` has further fields.
    async fn start_email(&self, agent: &Agent, to: &str, text: &str, mut more: Value) -> HttpResponse {
        (more["channel"], more["to"], more["text"]) = (json!("mail"), json!(to), json!(text));
        post(agent, "/v1/sessions", more).await
    }

    async fn forward(&self, agent: &Agent, source: &str, seqs: &[&Value], remark: &str) -> HttpResponse {
        let more = json!({"subject": "Fwd: Lid", "forward": {"session": source, "messages": seqs}});
        self.start_email(agent, "maker@example.org", remark, more).await
    }

    /// A live chat that `ann` has taken, and the seq of its first message.
    async fn accepted_chat(&self, nick: &str, text: &str) -> (Customer, Value) {
        let body = json!({"service": "support", "nick": nick, "contact": {"email": "cleo@example.org"}});
        let customer = Customer::create_with(&self.node, &body).await;
        let seq = customer.send("first", text).await.ok_json()["seq"].clone();
        self.ann.accept(&mut self.ann.go_ready().await, &customer.session).await;
        (customer, seq)
    }
}
