//! What customers and staff removed after a backup stays removed.

use std::collections::BTreeMap;

use holdfast_provider_simulator::{Action, Kind, Simulator};
use serde_json::{Value, json};

use super::story::{chat, closed_chat, contact_of, erase, get, post, text};
use super::{LOG, LOG_VARIABLE, back_up, restore};
use crate::admin::accounts::enable_second_factor;
use crate::support::agent::PASSWORD;
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::{KEY, Plan, center};
use crate::support::wait::until;
use crate::support::{Agent, Node};

pub fn staff(node: &Node, method: &str, path: &str) -> HttpRequest {
    Agent::with_token(node, KEY).request(method, &format!("/v1/{path}"))
}

async fn edit(node: &Node, path: &str, body: Value) {
    let version = get(node, path).await.tag;
    staff(node, "PATCH", path).header("if-match", &version).json(&body).send().await.good();
}

/// A conversation and its contact.
pub async fn visitor(node: &Node, name: &str) -> (String, String) {
    let session = chat(node, "support", name).await.0.session;
    let contact = contact_of(node, &session).await;
    (session, contact)
}

#[tokio::test]
async fn contacts_keep_their_removals_blocks_and_corrections() {
    let mut node = Plan::new().set(LOG_VARIABLE, LOG).start().await;
    let ada = visitor(&node, "ada").await;
    let bob = visitor(&node, "bob").await;
    let cyd = visitor(&node, "cyd").await;
    let moved = visitor(&node, "dee").await;
    let stranger = visitor(&node, "eve").await;
    let path = format!("contacts/{}", ada.1);
    let phone = json!([{"kind": "phone", "value": "+4930901820"}]);
    edit(&node, &path, json!({"set": {"illness": "asthma", "plan": "gold"}, "add_identifiers": phone})).await;
    let note = post(&node, &format!("{path}/notes"), json!({"text": "gossip"})).await.good();
    post(&node, &format!("{path}/merge"), json!({"from": bob.1})).await.good();
    back_up(&mut node, "backup").await;

    edit(&node, &path, json!({"remove": ["illness"], "remove_identifiers": phone})).await;
    staff(&node, "DELETE", &format!("{path}/notes/{}", text(&note["note_id"]))).send().await.good();
    post(&node, &format!("{path}/split"), json!({"member": bob.1})).await.good();
    post(&node, &format!("{path}/merge"), json!({"from": cyd.1})).await.good();
    post(&node, &format!("sessions/{}/identify", moved.0), json!({"contact_id": ada.1})).await.good();
    let newcomer = json!({"identifiers": [{"kind": "email", "value": "fay@example.com"}]});
    post(&node, &format!("sessions/{}/identify", stranger.0), newcomer).await.good();
    let later = visitor(&node, "bob").await.0;
    staff(&node, "PUT", &format!("sessions/{later}/block")).json(&json!({})).send().await.good();
    restore(&mut node, "backup").await;

    let profile = get(&node, &path).await.text;
    assert!(
        profile.contains("gold") && !profile.contains("asthma") && !profile.contains("+4930"),
        "{profile}"
    );
    assert!(!get(&node, &format!("{path}/notes")).await.good().to_string().contains("gossip"));
    let history = get(&node, &format!("{path}/history")).await.text;
    assert_eq!([&bob, &cyd, &moved].map(|(session, _)| history.contains(session)), [false, true, true]);
    assert_ne!(contact_of(&node, &stranger.0).await, stranger.1);
    assert_eq!(get(&node, &format!("sessions/{}/block", bob.0)).await.good()["blocked"], true);
}

/// The conversation on the channel whose events have this text.
pub async fn conversation_with(node: &Node, message: &str) -> String {
    until("the conversation", || async {
        let newest = get(node, "records?service=inbox&limit=1").await.good();
        let session = newest["records"][0]["session"].as_str()?.to_owned();
        let events = get(node, &format!("sessions/{session}/events")).await.text;
        events.contains(message).then_some(session)
    })
    .await
}

#[tokio::test]
async fn unsent_messages_deleted_files_and_erased_people_stay_away_despite_a_later_hold() {
    let simulator = Simulator::start(0, 1).await.unwrap();
    let tables = [
        center(),
        "[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\n".to_owned(),
        "[service.uploads]\nunit = 'demo'\nqueue = 'support'\nfiles = { types = ['text/plain'] }\n"
            .to_owned(),
        simulator.messaging_toml(),
        simulator.channel_toml(Kind::WhatsApp, "inbox"),
    ];
    let mut node = Plan::new().center(&tables.join("\n")).set(LOG_VARIABLE, LOG).start().await;
    simulator.connect(&[node.public()]).unwrap();
    let phone = simulator.phone(Kind::WhatsApp, 1);
    let newcomer = simulator.phone(Kind::WhatsApp, 2);
    phone.text("Harmless").await;
    let message = phone.text("Regrettable").await;
    let session = conversation_with(&node, "Regrettable").await;
    let (customer, _) = chat(&node, "uploads", "ada").await;
    let uploaded = customer.request("POST", "/files?name=a.txt").text("passport").send().await.good();
    let file = format!("/files/{}", uploaded["seq"]);
    let erased = closed_chat(&node, "bob").await.0.session;
    back_up(&mut node, "backup").await;

    phone.send(Action::Delete { message }).await;
    customer.request("DELETE", &file).send().await.good();
    newcomer.text("Forget me").await;
    let forgotten = conversation_with(&node, "Forget me").await;
    tokio::join!(erase(&node, &erased), erase(&node, &forgotten));
    post(&node, "admin/holds", json!({"service": "support", "reference": "LIT-1"})).await.good();
    restore(&mut node, "backup").await;

    let transcript = get(&node, &format!("sessions/{session}/transcript?format=json")).await.text;
    assert!(transcript.contains("Harmless") && !transcript.contains("Regrettable"), "{transcript}");
    assert_eq!(customer.request("GET", &file).send().await.code(), "file_gone");
    assert_eq!(get(&node, &format!("sessions/{erased}/events")).await.status, 410);
    newcomer.text("I am back").await;
    assert_ne!(conversation_with(&node, "I am back").await, forgotten);
}

#[tokio::test]
async fn second_factors_stay_and_used_codes_and_links_do_not_return() {
    let mut node = Plan::new().set(LOG_VARIABLE, LOG).start().await;
    let base = format!("{}/v1/sign-in", node.staff());
    let sign_in = |path: &str, body: &Value| http_request("POST", &format!("{base}{path}")).json(body).send();
    let codes = enable_second_factor(&node, "ann").await["recovery_codes"].take();
    let with_code = |index: usize| json!({"agent": "ann", "password": PASSWORD, "code": codes[index]});
    let link = post(&node, "admin/agents/sue/link", json!({"staff_url": node.staff()})).await.good();
    let url = text(&link["url"]);
    let parts: BTreeMap<_, _> = url.split(['#', '&']).filter_map(|part| part.split_once('=')).collect();
    let expires: u64 = parts["expires"].parse().unwrap();
    let by_link = json!({"link": {"account": "sue", "expires": expires, "key": parts["key"]}, "new": "quokka-wombat-7"});
    back_up(&mut node, "backup").await;

    sign_in("/second-factor", &with_code(0)).await.good();
    sign_in("/link/password", &by_link).await.good();
    enable_second_factor(&node, "ben").await;
    restore(&mut node, "backup").await;

    assert_eq!(sign_in("/second-factor", &with_code(0)).await.code(), "wrong_code");
    sign_in("/second-factor", &with_code(1)).await.good();
    assert_eq!(sign_in("/link/password", &by_link).await.code(), "link_invalid");
    let without_code = sign_in("", &json!({"agent": "ben", "password": PASSWORD})).await;
    assert_eq!(without_code.code(), "second_factor_required");
}
