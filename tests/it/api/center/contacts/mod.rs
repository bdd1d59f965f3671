//! Contacts through the public and staff APIs, and the fixture that these tests share.

mod access;
mod coincidence;
mod editing;
mod identification;
mod identifiers;
mod policy;
mod search;
mod units;

use serde_json::{Value, json};

use crate::support::http::HttpResponse;
use crate::support::node::{self, API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const IDENTITY_KEY: &str = "a key that only these tests know, of some length";
/// A supervisor's key in the unit `other`.
const OTHER_KEY: &str = "hk_1111111111111111111111111111111111111111111111111111111111111111";
/// A supervisor's key in the unit `audit`, which reads `demo`.
const AUDIT_KEY: &str = "hk_2222222222222222222222222222222222222222222222222222222222222222";
/// An admin's key in the unit `demo`.
const ADMIN_KEY: &str = "hk_3333333333333333333333333333333333333333333333333333333333333333";

const CONTACTS: &str = r#"
[contacts]
phone_region = "DE"
ignore = ["none@example.com"]

[unit.other]
title = "Other"

[unit.audit]
title = "Audit"
reads = ["demo"]

[queue.other]
unit = "other"

[service.other]
unit = "other"
queue = "other"

[tag.vip]

[tag.foreign]
units = ["other"]

[crm_link.account]
title = "Open in CRM"
url = "https://crm.example.com/accounts/{{ contact.customer }}?from={{ service }}"

[crm_link.foreign]
title = "Another unit's CRM"
units = ["other"]
url = "https://other.example.com/"

[service.portal]
unit = "demo"
queue = "support"
flow = "portal"
identity_key = "IDENTITY_KEY"

[[flow.portal]]
step = "hello"
say = "id={{ contact_id }} agent={{ previous.nick }} tags={{ contact_tags | join(',') }}"

[[flow.portal]]
step = "mark"
add_tags = ["vip"]
of = "contact"

[[flow.portal]]
step = "agent"
queue = "support"
"#;

fn center() -> String {
    let keys = [
        ("other", OTHER_KEY, "supervisor"),
        ("audit", AUDIT_KEY, "supervisor"),
        ("demo", ADMIN_KEY, "admin"),
    ];
    let keys = keys.map(|(unit, key, role)| {
        let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, key.as_bytes());
        let hash = holdfast_api::auth::keys::hex(hash.as_ref());
        format!("[key.{unit}]\nkey_sha256 = \"{hash}\"\nroles = [\"{role}\"]\nunits = [\"{unit}\"]\n")
    });
    format!("{}{}{}", node::center(), CONTACTS.replace("IDENTITY_KEY", IDENTITY_KEY), keys.concat())
}

/// A node, and a supervisor's key in the unit `demo`.
async fn start() -> (Node, Agent) {
    let node = NodePlan::new().center(&center()).start().await;
    let supervisor = Agent::with_token(&node, API_KEY);
    (node, supervisor)
}

async fn customer(node: &Node, service: &str, attributes: Value) -> Customer {
    Customer::create_with(node, &json!({"service": service, "nick": "Cleo", "contact": attributes})).await
}

async fn get(caller: &Agent, path: &str) -> Value {
    caller.request("GET", path).send().await.ok_json()
}

async fn post(caller: &Agent, path: &str, body: Value) -> HttpResponse {
    caller.request("POST", path).json(&body).send().await
}

/// Waits until a conversation is linked, and returns its contact's id.
async fn contact_of(staff: &Agent, session: &str) -> String {
    until("the link to a contact", || async {
        let head = get(staff, &format!("/v1/sessions/{session}")).await["head"].clone();
        head["contact_id"].as_str().filter(|id| *id != session).map(str::to_owned)
    })
    .await
}

/// Closes a conversation, concludes it if an agent has it, and waits until it has stopped.
async fn finish(staff: &Agent, customer: &Customer, agent: Option<&Agent>) {
    let path = format!("/v1/sessions/{}", customer.session);
    match agent {
        Some(agent) => post(agent, &format!("{path}/conclude"), json!({})).await.ok_json(),
        None => post(staff, &format!("{path}/close"), json!({})).await.ok_json(),
    };
    until("the stop", || async { (get(staff, &path).await["state"] == "stopped").then_some(()) }).await;
}

fn email(address: &str) -> Value {
    json!([{"kind": "email", "value": address}])
}

async fn create(staff: &Agent, address: &str, attributes: Value) -> String {
    let body = json!({"identifiers": email(address), "attributes": attributes});
    post(staff, "/v1/contacts", body).await.ok_json()["contact_id"].as_str().expect("an id").to_owned()
}

/// One field of each element of a list.
fn column(list: &Value, pointer: &str) -> Vec<String> {
    let fields = list.as_array().expect("a list").iter().filter_map(|entry| entry.pointer(pointer)?.as_str());
    fields.map(str::to_owned).collect()
}

async fn expect_history(staff: &Agent, contact: &str, sessions: &[&str]) {
    until("the contact's history", || async {
        let history = staff.request("GET", &format!("/v1/contacts/{contact}/history")).send().await;
        (history.status == 200 && column(&history.json()["entries"], "/record/session") == sessions)
            .then_some(())
    })
    .await;
}
