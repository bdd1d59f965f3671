//! What a conversation adds to a profile stays tied to it, and flows learn only their own customer's data.

mod flows;
mod imports;
mod random;
mod survivors;
mod values;

use serde_json::{Value, json};

use super::access_export::{export, text_of_files};
use super::support::admin;
use crate::support::customer::texts;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const SECRET: &str = "a key that only these tests know, of some length";

const TABLES: &str = r#"
[contacts]
[tag.vip]
[tag.debtor]
[tag.partner]
[tag.returning]

[[flow.portal]]
step = "ready"
ask = "Ready?"
save = "customer.ready"

[[flow.portal]]
step = "hello"
say = "agent={{ previous.nick }} tags={{ contact_tags | join(',') }}"

[[flow.portal]]
step = "mark"
if = "contact.mark"
add_tags = ["returning"]
of = "contact"

[[flow.portal]]
step = "agent"
queue = "support"

[service.portal]
unit = "demo"
queue = "support"
flow = "portal"
"#;

const TRUST_CLAIMS: &str = "identity_claims = true\n";

fn tables() -> String {
    format!("{TABLES}identity_key = \"{SECRET}\"\n{TRUST_CLAIMS}")
}

fn previous_release_toml() -> String {
    tables().replace(TRUST_CLAIMS, "")
}

fn previous_release_plan() -> NodePlan {
    NodePlan::new().center(&(center() + &previous_release_toml()))
}

fn plan() -> NodePlan {
    NodePlan::new().center(&(center() + &tables()))
}

async fn get(node: &Node, path: &str) -> Value {
    admin(node, "GET", path).send().await.ok_json()
}

async fn post(node: &Node, path: &str, body: Value) -> Value {
    admin(node, "POST", path).json(&body).send().await.ok_json()
}

fn string(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

fn identity_token(mut claims: Value) -> String {
    claims["exp"] = json!(9_999_999_999_u64);
    let key = jsonwebtoken::EncodingKey::from_secret(SECRET.as_bytes()).expect("a key");
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token")
}

/// An open, linked conversation.
struct Chat {
    session: String,
    /// The contact that it was first linked to.
    contact: String,
    greeting: String,
}

/// Starts a chat, which is anonymous if `claims` is null.
async fn chat(node: &Node, nick: &str, claims: Value, attributes: Value) -> Chat {
    let mut body = json!({"service": "portal", "nick": nick, "contact": attributes});
    if !claims.is_null() {
        body["identity"] = json!(identity_token(claims));
    }
    let customer = Customer::create_with(node, &body).await;
    let text = async |start: &str| texts(&customer.events().await).into_iter().find(|t| t.starts_with(start));
    // A flow waits only half a second for the contact, so its question holds the greeting back until the link.
    let contact = string(&wait_for_link(node, &customer.session).await["contact_id"]);
    until("the question", || text("Ready?")).await;
    customer.send("ready", "Yes").await.ok_json();
    let greeting = until("the greeting", || text("agent=")).await;
    until("the history", || async {
        history(node, &contact).await.contains(&customer.session).then_some(())
    })
    .await;
    Chat { session: customer.session, contact, greeting }
}

async fn wait_for_link(node: &Node, session: &str) -> Value {
    until("the link", || async {
        let page = get(node, &format!("/v1/sessions/{session}/events")).await;
        page["events"].as_array()?.iter().find(|event| event["type"] == "identified").cloned()
    })
    .await
}

/// Gives a linked conversation an email address, and waits until the directory has seen it.
async fn give_address(node: &Node, session: &str, address: &str) {
    let path = format!("/v1/sessions/{session}");
    let set = post(node, &format!("{path}/data"), json!({"set": {"customer.email": address}})).await;
    until("the directory's result", || async {
        let page = get(node, &format!("{path}/events?from={}", set["seq"])).await;
        page["events"].as_array()?.iter().any(|event| event["type"] == "identified").then_some(())
    })
    .await;
}

async fn history(node: &Node, contact: &str) -> Vec<String> {
    let page = get(node, &format!("/v1/contacts/{contact}/history?limit=100")).await;
    page["entries"]
        .as_array()
        .expect("entries")
        .iter()
        .filter_map(|entry| entry.pointer("/record/session").map(string))
        .collect()
}

/// Links a conversation to the contact with this customer number, and returns that contact.
async fn link(node: &Node, session: &str, number: &str) -> String {
    let body = json!({"identifiers": [{"kind": "customer", "value": number}]});
    string(&post(node, &format!("/v1/sessions/{session}/identify"), body).await["contact_id"])
}

/// Adds an item by an email address, and returns its contact.
async fn add_item(node: &Node, address: &str, title: &str) -> String {
    let body = json!({"identifiers": [{"kind": "email", "value": address}], "kind": "order", "title": title});
    string(&post(node, "/v1/contacts/items", body).await["contact_id"])
}

async fn tag(node: &Node, contact: &str, through: Option<&str>, tag: &str) {
    let query = through.map(|session| format!("?through={session}")).unwrap_or_default();
    let path = format!("/v1/contacts/{contact}{query}");
    let version = get(node, &path).await["version"].to_string();
    admin(node, "PATCH", &path)
        .header("If-Match", &version)
        .json(&json!({"add_tags": [tag]}))
        .send()
        .await
        .ok_json();
}

/// Imports a row of customer number, name, email address and phone number, unless it is ambiguous.
async fn import(node: &Node, row: &str) {
    let file = format!("customer,name,email,phone\n{row}\n");
    let preview = admin(node, "POST", "/v1/admin/import/contacts/preview")
        .body(file.into_bytes())
        .send()
        .await
        .ok_json();
    if preview["rows"][0]["status"] != "invalid" {
        let request = admin(node, "POST", "/v1/admin/import/contacts/apply");
        let request = request.header("If-Match", &preview["version"].to_string());
        request.json(&json!({"rows": preview["rows"]})).send().await.ok_json();
    }
}

async fn find(node: &Node, query: &str) -> Vec<String> {
    let found = get(node, &format!("/v1/contacts?{query}")).await;
    found["contacts"]
        .as_array()
        .expect("contacts")
        .iter()
        .map(|contact| string(&contact["contact_id"]))
        .collect()
}

/// The text of an access export, with the contact's tags and notes.
async fn export_text(node: &Node, contact: &str, exclude: &[&String]) -> String {
    let entries = export(node, &json!({"contact_id": contact, "exclude": exclude, "internal": true})).await;
    text_of_files(&entries, "", "")
}

async fn erase(node: &Node, mut body: Value) {
    body["confirmed_count"] =
        post(node, "/v1/admin/erasures?dry_run=true", body.clone()).await["count"].clone();
    body["reference"] = json!("case");
    let path = format!("/v1/admin/erasures/{}", string(&post(node, "/v1/admin/erasures", body).await["id"]));
    until("the erasure", || async { (get(node, &path).await["status"] == "complete").then_some(()) }).await;
}
