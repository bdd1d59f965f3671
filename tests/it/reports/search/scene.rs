//! The conversations and items that the checks search.

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::{get, post, wait_for_count};
use crate::messaging::support::Harness;
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

pub const CARD: &str = "4111 1111 1111 1111";

/// The name, role and unit of further API keys. The unit `audit` reads the contacts of `demo`.
const API_KEYS: [(&str, &str, &str); 4] = [
    ("other", "supervisor", "other"),
    ("audit", "supervisor", "audit"),
    ("admin", "admin", "demo"),
    ("program", "agent", "demo"),
];

const TABLES: &str = r#"
[unit.other]
title = "Other"
[unit.audit]
title = "Audit"
reads = ["demo"]
[queue.other]
unit = "other"
[queue.unstaffed]
unit = "demo"
[service.other]
unit = "other"
queue = "other"
[service.shop]
unit = "demo"
queue = "sales"
retract_within = "15m"
[service.urgent]
unit = "demo"
queue = "unstaffed"
first_reply = "1s"
[tag.vip]
[tag.refund]
"#;

pub struct Scene {
    pub harness: Harness,
    /// A supervisor's key in the unit `demo`.
    pub supervisor: Agent,
    pub ann: Agent,
    pub ben: Agent,
    /// Cleo's conversation with Ann, which has text for every audience.
    pub cleo_with_ann: String,
    pub dora_with_ben: String,
    /// Cleo's second conversation, which Ben still holds.
    pub cleo_with_ben: String,
    pub other_unit_session: String,
    /// Has an edited and an unsent message.
    pub whatsapp_session: String,
    pub late_reply_session: String,
}

fn api_key(name: &str) -> String {
    format!("hk_{:0>64}", holdfast_api::auth::keys::hex(name.as_bytes()))
}

fn key_tables() -> String {
    let tables = API_KEYS.map(|(name, role, unit)| {
        let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, api_key(name).as_bytes());
        let hash = holdfast_api::auth::keys::hex(hash.as_ref());
        format!("[key.{name}]\nkey_sha256 = '{hash}'\nroles = ['{role}']\nunits = ['{unit}']\n")
    });
    tables.concat()
}

async fn act(caller: &Agent, session: &str, name: &str, body: Value) -> Value {
    post(caller, &format!("/v1/sessions/{session}/{name}"), body).await
}

async fn customer(harness: &Harness, service: &str, name: &str, text: &str) -> Customer {
    let contact = json!({"email": format!("{name}@example.com")});
    let data = json!({"customer.name": name});
    let body = json!({"service": service, "nick": name, "contact": contact, "data": data, "text": text});
    Customer::create_with(&harness.node, &body).await
}

async fn whatsapp_chat(harness: &Harness, key: &Agent) -> String {
    let phone = harness.phone(Kind::WhatsApp, 1);
    let typo = phone.send_text("typoword").await;
    let regret = phone.send_text("unsentword").await;
    phone.send(Action::Edit { message: typo, text: "editedword".into() }).await;
    phone.send(Action::Delete { message: regret }).await;
    let session = harness.wait_session(&phone).await;
    act(key, &session, "close", json!({})).await;
    session
}

async fn chat_with_ann(harness: &Harness, key: &Agent, ann: &Agent) -> String {
    let cleo =
        customer(harness, "shop", "cleo", "The glass lid is cracked. Order AB-1234: a refund, please").await;
    let session = &cleo.session;
    harness.accept(ann, session).await;
    cleo.send("card", &format!("My card is {CARD}")).await.ok_json();
    cleo.send("more", "Grüße aus Köln, 我想退款 <b>lid</b>").await.ok_json();
    act(ann, session, "messages", json!({"text": "whisperword", "audience": "staff"})).await;
    act(key, session, "messages", json!({"text": "coachword", "audience": "supervisors"})).await;
    act(ann, session, "messages", json!({"text": "directword", "to": cleo.party})).await;
    let seq = &act(ann, session, "messages", json!({"text": "retractedword"})).await["seq"];
    act(ann, session, &format!("messages/{seq}/retract"), json!({})).await;
    act(ann, session, "tags", json!({"add": ["vip", "refund"]})).await;
    act(ann, session, "conclude", json!({"note": "noteword"})).await;
    post(ann, "/v1/agents/me/state", json!({"state": "not_ready"})).await;
    cleo.session
}

async fn add_item(caller: &Agent, name: &str, kind: &str, text: &str) {
    let identifiers = json!([{"kind": "email", "value": format!("{name}@example.com")}]);
    let item =
        json!({"identifiers": identifiers, "kind": kind, "title": format!("From {name}"), "text": text});
    post(caller, "/v1/contacts/items", item).await;
}

impl Scene {
    /// Returns when the index has everything.
    pub async fn set_up() -> Self {
        let harness =
            Harness::builder(&[Kind::WhatsApp]).extra_toml(TABLES).extra_toml(&key_tables()).start().await;
        let key = Agent::with_token(&harness.node, API_KEY);
        let other = Agent::with_token(&harness.node, &api_key("other"));
        let late = customer(&harness, "urgent", "lena", "Is anybody there?").await.session;
        let whatsapp = whatsapp_chat(&harness, &key).await;
        let foreign = customer(&harness, "other", "otto", "A foreign lid").await.session;
        act(&other, &foreign, "close", json!({})).await;

        let ann = harness.ready_agent("ann").await;
        let cracked = chat_with_ann(&harness, &key, &ann).await;
        let ben = harness.ready_agent("ben").await;
        let loose = customer(&harness, "shop", "dora", "My lid is loose, and the glass too").await.session;
        harness.accept(&ben, &loose).await;
        act(&ben, &loose, "tags", json!({"add": ["vip"]})).await;
        act(&ben, &loose, "conclude", json!({})).await;
        let held = customer(&harness, "shop", "cleo", "Where is my new lid?").await.session;
        harness.accept(&ben, &held).await;

        add_item(&key, "cleo", "call", "Asked about the invoice").await;
        add_item(&key, "dora", "email", "Wants a new invoice").await;
        add_item(&other, "otto", "call", "A foreign invoice").await;
        harness.wait_event(&late, |event| event["type"] == "reply_deadline_missed").await;
        act(&key, &late, "close", json!({})).await;

        wait_for_count(&key, "/v1/records?q=example&state=closed", 3).await;
        wait_for_count(&key, "/v1/records?channel=whatsapp&state=closed,offline", 1).await;
        wait_for_count(&ben, "/v1/records?q=lid", 2).await;
        wait_for_count(&other, "/v1/records?q=lid", 1).await;
        wait_for_count(&other, "/v1/contacts/items", 1).await;
        wait_for_count(&key, "/v1/contacts/items", 2).await;
        Self {
            harness,
            supervisor: key,
            ann,
            ben,
            cleo_with_ann: cracked,
            dora_with_ben: loose,
            cleo_with_ben: held,
            other_unit_session: foreign,
            whatsapp_session: whatsapp,
            late_reply_session: late,
        }
    }

    /// One of [`API_KEYS`].
    pub fn with_key(&self, name: &str) -> Agent {
        Agent::with_token(&self.harness.node, &api_key(name))
    }

    pub async fn cleo_contact(&self) -> String {
        let contact = |session: String| async move {
            get(&self.supervisor, &format!("/v1/records/{session}")).await["contact_id"]
                .as_str()
                .map(str::to_owned)
        };
        until("the link", || async {
            let first = contact(self.cleo_with_ann.clone()).await;
            if first == contact(self.cleo_with_ben.clone()).await { first } else { None }
        })
        .await
    }
}
