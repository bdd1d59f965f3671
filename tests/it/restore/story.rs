//! The decisions that a restore must not undo. The embedded store's test and Cassandra's both play this story.

use std::future::ready;
use std::path::Path;

use holdfast_provider_simulator::{Kind, Phone, PushService, Simulator};
use serde_json::{Value, json};

use super::support::agent::PASSWORD;
use super::support::http::{HttpResponse, http_request};
use super::support::node::{API_KEY, NodePlan, center};
use super::support::wait::until;
use super::support::{Agent, Customer, Node};

const AGENTS: [&str; 2] = ["ann", "ben"];
const NEW_PASSWORD: &str = "a password from after the backup";
const SECRET: &str = "hunter2";
const REPLY: &str = "written after the restore";

fn api_key(round: usize) -> String {
    format!("hk_{round:064}")
}

fn key_table(round: usize) -> String {
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, api_key(round).as_bytes());
    let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    format!("[key.crm{round}]\nkey_sha256 = \"{hash}\"\nroles = [\"supervisor\"]\nunits = [\"demo\"]\n")
}

/// A node with an SMS channel, push notifications, and its decision log in `log`.
pub fn plan(simulator: &Simulator, log: &Path) -> NodePlan {
    let tables = [
        center(),
        "[service.inbox]\nunit = \"demo\"\nqueue = \"support\"\nasync = true\n".to_owned(),
        simulator.messaging_toml(),
        simulator.channel_toml(Kind::Twilio, "inbox"),
        simulator.push_toml(PushService::Fcm),
        key_table(0),
        key_table(1),
    ];
    NodePlan::new().center(&tables.join("\n")).env("HOLDFAST_DECISION_LOG__URL", &log.display().to_string())
}

pub async fn get(node: &Node, path: &str) -> HttpResponse {
    Agent::with_token(node, API_KEY).request("GET", &format!("/v1/{path}")).send().await
}

pub async fn post(node: &Node, path: &str, body: Value) -> HttpResponse {
    Agent::with_token(node, API_KEY).request("POST", &format!("/v1/{path}")).json(&body).send().await
}

pub fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

async fn events(node: &Node, session: &str) -> String {
    get(node, &format!("sessions/{session}/events")).await.ok_json().to_string()
}

/// A conversation, and the seq of its message.
pub async fn chat_with_message(node: &Node, service: &str, name: &str) -> (Customer, u64) {
    let body =
        json!({"service": service, "nick": "Cleo", "contact": {"email": format!("{name}@example.com")}});
    let customer = Customer::create_with(node, &body).await;
    let sent = customer.send("m1", &format!("{SECRET} belongs to {name}")).await.ok_json();
    (customer, sent["seq"].as_u64().expect("a seq"))
}

pub async fn closed_chat(node: &Node, name: &str) -> (Customer, u64) {
    let (customer, seq) = chat_with_message(node, "support", name).await;
    contact_of(node, &customer.session).await;
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let path = format!("sessions/{}", customer.session);
    until("the stop", || async { (get(node, &path).await.json()["state"] == "stopped").then_some(()) }).await;
    (customer, seq)
}

pub async fn contact_of(node: &Node, session: &str) -> String {
    until("the contact", || async {
        let found = get(node, &format!("sessions/{session}")).await.json();
        found["head"]["contact_id"].as_str().filter(|id| *id != session).map(str::to_owned)
    })
    .await
}

/// Erases the contact of a conversation, and returns its id.
pub async fn erase_contact(node: &Node, session: &str) -> String {
    let contact = contact_of(node, session).await;
    let body = json!({"contact_id": contact, "reference": "DSR-1", "confirmed_count": 1});
    let accepted = until("the contact backfill", || async {
        Some(post(node, "admin/erasures", body.clone()).await).filter(|response| response.status != 409)
    });
    let path = format!("admin/erasures/{}", text(&accepted.await.ok_json()["id"]));
    until("the erasure", || async { (get(node, &path).await.json()["status"] == "complete").then_some(()) })
        .await;
    contact
}

pub async fn place_hold(node: &Node, session: &str) -> String {
    text(
        &post(node, "admin/holds", json!({"session": session, "reference": "LIT-1"})).await.ok_json()["hold"]
            ["id"],
    )
}

pub async fn put_article(node: &Node, id: &str, internal: bool) {
    let body = json!({"title": id, "text": "Text", "units": ["demo"], "internal": internal});
    let put = Agent::with_token(node, API_KEY).request("PUT", &format!("/v1/knowledge/articles/{id}"));
    put.header("if-match", "*").json(&body).send().await.ok_json();
}

/// Returns whether the device was registered. Its removal is a hidden event, which leaves a gap between seqs.
async fn remove_device(node: &Node, customer: &Customer) -> bool {
    let mark = || async {
        let sent = customer.request("POST", "/messages").json(&json!({"text": "mark"})).send().await;
        sent.ok_json()["seq"].as_u64().expect("a seq")
    };
    let first = mark().await;
    customer.request("DELETE", "/push/phone").send().await.ok_json();
    let last = mark().await;
    let page = get(node, &format!("sessions/{}/events", customer.session)).await.ok_json();
    let visible = page["events"].as_array().expect("events");
    (first..last).any(|seq| visible.iter().all(|event| event["seq"] != seq))
}

async fn start_sms_session(node: &Node, simulator: &Simulator, number: u32) -> (Phone, String) {
    let phone = simulator.phone(Kind::Twilio, number);
    let greeting = format!("this is phone {number}");
    phone.send_text(&greeting).await;
    let session = until("the phone's conversation", || async {
        let newest = get(node, "records?service=inbox&limit=1").await.ok_json();
        let session = newest["records"][0]["session"].as_str()?.to_owned();
        events(node, &session).await.contains(&greeting).then_some(session)
    });
    (phone, session.await)
}

/// What one backup contains, and what is decided about it afterward.
pub struct BackupRound {
    number: usize,
    revoked_agent: Agent,
    /// An open conversation, which also has a push device, and an archived one.
    chats_to_redact: [(Customer, u64); 2],
    erased_session: String,
    erased_contact: String,
    kept_session: String,
    transcript: Value,
    released_hold: String,
    placed_hold: String,
    opted_out: (Phone, String),
    subscribed: (Phone, String),
}

impl BackupRound {
    /// Before the backup. `number` is 0 or 1.
    pub async fn before_backup(node: &Node, simulator: &Simulator, number: usize) -> Self {
        let open = chat_with_message(node, "inbox", &format!("open{number}")).await;
        open.0
            .request("PUT", "/push/phone")
            .json(&json!({"kind": "fcm", "token": "device"}))
            .send()
            .await
            .ok_json();
        put_article(node, &format!("article{number}"), false).await;
        let kept_session = closed_chat(node, &format!("kept{number}")).await.0.session;
        Self {
            number,
            revoked_agent: Agent::sign_in(node, "sue").await,
            chats_to_redact: [open, closed_chat(node, &format!("closed{number}")).await],
            erased_session: closed_chat(node, &format!("erased{number}")).await.0.session,
            erased_contact: String::new(),
            transcript: get(node, &format!("sessions/{kept_session}/events")).await.ok_json()["events"]
                .take(),
            released_hold: place_hold(node, &kept_session).await,
            placed_hold: String::new(),
            kept_session,
            opted_out: start_sms_session(node, simulator, 10 + number as u32).await,
            subscribed: start_sms_session(node, simulator, 20 + number as u32).await,
        }
    }

    pub async fn decide_after_backup(&mut self, node: &Node) {
        assert!(remove_device(node, &self.chats_to_redact[0].0).await);
        post(node, "admin/agents/sue/sign-out", json!({})).await.ok_json();
        let change = json!({"current": PASSWORD, "new": NEW_PASSWORD});
        let agent = Agent::sign_in(node, AGENTS[self.number]).await;
        agent.request("POST", "/v1/agents/me/password").json(&change).send().await.ok_json();
        let config = node.ops_request("GET", "/v1/config").send().await;
        let without_key = config.text.replace(&key_table(self.number), "");
        node.ops_request("PUT", "/v1/config")
            .header("if-match", &config.etag)
            .text(without_key)
            .send()
            .await
            .ok_json();
        let lost = chat_with_message(node, "support", &format!("lost{}", self.number)).await;
        for (customer, seq) in self.chats_to_redact.iter().chain([&lost]) {
            let ranges = json!({"ranges": [{"start": 0, "end": SECRET.len()}]});
            post(node, &format!("sessions/{}/messages/{seq}/redact", customer.session), ranges)
                .await
                .ok_json();
        }
        put_article(node, &format!("article{}", self.number), true).await;
        self.opted_out.0.send_text("STOP").await;
        self.placed_hold = place_hold(node, &self.chats_to_redact[1].0.session).await;
        node.ops_request("DELETE", &format!("/v1/admin/holds/{}", self.released_hold)).send().await.ok_json();
        self.erased_contact = erase_contact(node, &self.erased_session).await;
    }

    /// As soon as a restored node is ready.
    pub async fn check_restored(&self, node: &Node) {
        assert_eq!(get(node, &format!("sessions/{}/events", self.erased_session)).await.status, 410);
        assert_eq!(get(node, &format!("contacts/{}", self.erased_contact)).await.status, 404);
        for (customer, _) in &self.chats_to_redact {
            let events = events(node, &customer.session).await;
            assert!(!events.contains(SECRET) && events.contains("******* belongs to"), "{events}");
        }
        assert!(!remove_device(node, &self.chats_to_redact[0].0).await, "the device is registered again");
        assert_eq!(
            get(node, &format!("sessions/{}/events", self.kept_session)).await.ok_json()["events"],
            self.transcript
        );
        for token in [self.revoked_agent.token.clone(), api_key(self.number)] {
            assert_eq!(
                Agent::with_token(node, &token).request("GET", "/v1/records").send().await.status,
                401
            );
        }
        for (password, is_valid) in [(PASSWORD, false), (NEW_PASSWORD, true)] {
            let body = json!({"agent": AGENTS[self.number], "password": password, "device": "test"});
            let response =
                http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await;
            assert_eq!(response.status < 300, is_valid, "{}", response.text);
        }
        let article = get(node, &format!("knowledge/articles/article{}", self.number)).await.text;
        assert!(article.contains("\"internal\":true"), "{article}");
        let holds = get(node, "admin/holds").await.text;
        assert!(holds.contains(&self.placed_hold) && !holds.contains(&self.released_hold), "{holds}");
        assert_eq!(
            get(node, &format!("sessions/{}/channel", self.opted_out.1)).await.ok_json()["opted_out"],
            true
        );
    }

    /// Writes to both phones, which get nothing during `verify`. After `release`, only one of them does.
    pub async fn check_deliveries(&self, node: &Node, verify: impl Future, release: impl Future) {
        let has_reply = |phone: &Phone| format!("{:?}", phone.received()).contains(REPLY);
        for (_, session) in [&self.opted_out, &self.subscribed] {
            post(node, &format!("sessions/{session}/messages"), json!({"text": REPLY})).await.ok_json();
        }
        verify.await;
        assert!(!has_reply(&self.subscribed.0), "deliveries wait for the release");
        release.await;
        until("the held message", || ready(has_reply(&self.subscribed.0).then_some(()))).await;
        until("the failure", || async {
            events(node, &self.opted_out.1).await.contains(":\"opted_out\"").then_some(())
        })
        .await;
        assert!(!has_reply(&self.opted_out.0));
    }
}
