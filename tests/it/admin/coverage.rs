//! What erasures and legal holds cover: threads, duplicates, links, redeliveries, the board and a full store.

use std::io::Cursor;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::privacy::{open_chat, read_statuses, request_erasure, stopped_chat, wait_for_status};
use super::support::{admin, start};
use crate::messaging::support::Harness;
use crate::support::http::HttpResponse;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const INBOX: &str = "[service.inbox]\nunit = \"demo\"\nqueue = \"support\"\nasync = true\n";

async fn post(node: &Node, path: &str, body: Value) -> HttpResponse {
    admin(node, "POST", &format!("/v1/{path}")).json(&body).send().await
}

async fn preview(node: &Node, contact: &str) -> Value {
    until("the contact backfill", || async {
        let preview = post(node, "admin/erasures?dry_run=true", json!({"contact_id": contact})).await;
        (preview.status != 409).then(|| preview.ok_json())
    })
    .await
}

/// Places a hold, and returns its path.
async fn place_hold(node: &Node, field: &str, id: &str) -> String {
    let placed = post(node, "admin/holds", json!({field: id, "reference": "LIT-1"})).await.ok_json();
    format!("/v1/admin/holds/{}", placed["hold"]["id"].as_str().expect("an id"))
}

async fn release(node: &Node, hold: &str) {
    assert_eq!(admin(node, "DELETE", hold).send().await.status, 204);
}

async fn edit(node: &Node, contact: &str, body: Value) -> HttpResponse {
    let path = format!("/v1/contacts/{contact}");
    let version = admin(node, "GET", &path).send().await.ok_json()["version"].to_string();
    admin(node, "PATCH", &path).header("if-match", &version).json(&body).send().await
}

/// An anonymous conversation, the next one of its thread in which the customer gave an address, and its contact.
async fn late_identified_thread(node: &Node) -> [String; 3] {
    let first = Customer::create(node, "inbox").await;
    first.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let reopened = first.request("POST", "/reopen").send().await.ok_json();
    let field = |name: &str| reopened[name].as_str().expect("a text");
    let second = Customer::existing(node, field("session"), 1, field("token"));
    let email = json!({"set": {"customer.email": "quokka@example.com"}});
    second.request("POST", "/data").json(&email).send().await.ok_json();
    let contact = until("the contact", || async {
        let record = admin(node, "GET", &format!("/v1/records/{}", second.session)).send().await.json();
        record["contact_id"].as_str().filter(|id| *id != second.session).map(str::to_owned)
    });
    let contact = contact.await;
    [first.session, second.session, contact]
}

#[tokio::test]
async fn exports_holds_and_erasures_cover_the_anonymous_start_of_a_thread() {
    let node = start(INBOX).await;
    let [first, second, contact] = late_identified_thread(&node).await;
    assert_eq!(preview(&node, &contact).await["count"], 2);
    let export = admin(&node, "POST", "/v1/admin/access-exports").json(&json!({"contact_id": contact}));
    let mut zip = zip::ZipArchive::new(Cursor::new(export.send_raw().await.2)).expect("a ZIP file");
    let manifest = std::io::read_to_string(zip.by_name("manifest.json").expect("a manifest")).expect("text");
    assert!(manifest.contains(&first) && manifest.contains(&second), "{manifest}");

    for (field, id) in [("contact_id", &contact), ("session", &first), ("session", &second)] {
        let placed = place_hold(&node, field, id).await;
        let listed = preview(&node, &contact).await["conversations"].take();
        assert!(listed[0]["held"] == true && listed[1]["held"] == true, "{field} {id}: {listed}");
        release(&node, &placed).await;
    }
    wait_for_status(&node, &request_erasure(&node, json!({"contact_id": contact})).await, "complete").await;
    assert_eq!(read_statuses(&node, &[&first, &second]).await, [410, 410]);
}

#[tokio::test]
async fn the_preview_names_contacts_that_share_an_identifier_or_a_thread() {
    let node = start(INBOX).await;
    let [first, _, contact] = late_identified_thread(&node).await;
    let (_, twin) = stopped_chat(&node, "support", "wombat").await;
    assert_eq!(preview(&node, &contact).await["duplicates"], json!([]));
    let shared = json!({"add_identifiers": [{"kind": "email", "value": "quokka@example.com"}]});
    edit(&node, &twin, shared).await.ok_json();
    assert_eq!(preview(&node, &contact).await["duplicates"], json!([twin]));

    let (_, other) = stopped_chat(&node, "support", "numbat").await;
    post(&node, &format!("sessions/{first}/identify"), json!({"contact_id": other})).await.ok_json();
    let found = preview(&node, &contact).await;
    assert!(found["count"] == 1 && found["duplicates"].to_string().contains(&other), "{found}");
}

#[tokio::test]
async fn nothing_leaves_a_held_contact_until_the_release() {
    let node = start("").await;
    let (session, contact) = stopped_chat(&node, "support", "quokka").await;
    let (_, member) = stopped_chat(&node, "support", "wombat").await;
    let (_, other) = stopped_chat(&node, "support", "numbat").await;
    let placed = place_hold(&node, "contact_id", &contact).await;
    let [identify, split] = [format!("sessions/{session}/identify"), format!("contacts/{contact}/split")];
    post(&node, &format!("contacts/{contact}/merge"), json!({"from": member})).await.ok_json();
    post(&node, &identify, json!({"contact_id": contact})).await.ok_json();
    edit(&node, &contact, json!({"set": {"city": "Lyon"}})).await.ok_json();
    let note = post(&node, &format!("contacts/{contact}/notes"), json!({"text": "Called"})).await.ok_json();
    let note = format!("/v1/contacts/{contact}/notes/{}", note["note_id"].as_str().expect("an id"));

    let email = |name: &str| json!([{"kind": "email", "value": format!("{name}@example.com")}]);
    let removals = async || {
        [
            admin(&node, "DELETE", &note).send().await,
            edit(&node, &contact, json!({"set": {"city": "Bonn"}})).await,
            edit(&node, &contact, json!({"remove": ["city"]})).await,
            edit(&node, &contact, json!({"remove_identifiers": email("quokka")})).await,
            post(&node, &split, json!({"member": member})).await,
            post(&node, &identify, json!({"contact_id": other})).await,
            post(&node, &identify, json!({"identifiers": email("bilby")})).await,
        ]
    };
    for (number, answer) in removals().await.iter().enumerate() {
        assert!(answer.status == 409 && answer.error_code() == "on_hold", "{number}: {}", answer.text);
    }
    release(&node, &placed).await;
    assert_eq!(removals().await.map(|answer| answer.status), [204, 200, 200, 200, 200, 200, 200]);
}

#[tokio::test]
async fn a_mix_up_with_a_held_contact_is_repaired_under_a_second_hold() {
    let node = start("").await;
    let (session, contact) = stopped_chat(&node, "support", "quokka").await;
    let (_, member) = stopped_chat(&node, "support", "wombat").await;
    place_hold(&node, "contact_id", &contact).await;
    post(&node, &format!("contacts/{contact}/merge"), json!({"from": member})).await.ok_json();
    place_hold(&node, "contact_id", &member).await;
    post(&node, &format!("contacts/{contact}/split"), json!({"member": member})).await.ok_json();
    place_hold(&node, "session", &session).await;
    post(&node, &format!("sessions/{session}/identify"), json!({"contact_id": member})).await.ok_json();
}

#[tokio::test]
async fn the_preview_shows_what_each_conversation_supplied() {
    let node = start("").await;
    let (_, contact) = stopped_chat(&node, "support", "quokka").await;
    let preview = post(&node, "admin/erasures?dry_run=true", json!({"contact_id": contact})).await.ok_json();
    assert_eq!(preview["conversations"][0]["supplied"], json!(["Cleo", "quokka@example.com"]));
}

#[tokio::test]
async fn an_erased_message_is_dropped_whatever_time_its_redelivery_has() {
    let harness = Harness::start(&[Kind::Open]).await;
    let node = &harness.node;
    let phone = harness.phone(Kind::Open, 1);
    let original = phone.webhook(Action::text("zqcanaryzq"));
    let deliver = async |time: Option<String>| {
        let mut body: Value = serde_json::from_str(&original.body).expect("JSON");
        let channel = body["channel"].as_object_mut().expect("an object");
        channel.remove("time");
        channel.extend(time.map(|time| ("time".to_owned(), json!(time))));
        let mut webhook = original.clone();
        webhook.body = body.to_string();
        assert_eq!(harness.simulator.post(&webhook).await, Some(200));
    };
    deliver(None).await;
    let first = harness.wait_session(&phone).await;
    wait_for_status(node, &request_erasure(node, json!({"session": first})).await, "complete").await;
    for text in ["Hello again", "Still there?"] {
        deliver(None).await;
        deliver(Some(jiff::Timestamp::now().to_string())).await;
        phone.send_text(text).await;
    }
    let events = json!(harness.events(&harness.wait_session(&phone).await).await).to_string();
    assert!(events.contains("Still there?") && !events.contains("zqcanaryzq"), "{events}");
}

#[tokio::test]
async fn parked_and_newly_archived_conversations_are_erased_on_a_full_store() {
    let node = start(INBOX).await;
    let (parked, contact) = open_chat(&node, "inbox", "quokka").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let act = |name: &str| sue.request("POST", &format!("/v1/sessions/{}/{name}", parked.session));
    let after = act("pull").json(&json!({})).send().await.ok_json()["seq"].clone();
    act("park").json(&json!({"after": after})).send().await.ok_json();
    preview(&node, &contact).await;
    let (archived, _) = stopped_chat(&node, "support", "quokka").await;
    let full = json!({"drill": "a", "harm": "full_store", "for_ms": 60_000});
    node.ops_request("POST", "/v1/drill").json(&full).send().await.ok_json();
    assert_eq!(parked.send("m2", "Hello?").await.error_code(), "store_full");
    wait_for_status(&node, &request_erasure(&node, json!({"contact_id": contact})).await, "complete").await;
    assert_eq!(read_statuses(&node, &[&parked.session, &archived]).await, [410, 410]);
}

#[tokio::test]
async fn the_board_has_no_erased_name_once_the_erasure_is_complete() {
    let node = start("").await;
    let (_customer, contact) = open_chat(&node, "support", "quokka").await;
    let mut socket = Agent::sign_in(&node, "sue").await.socket().await.expect("a socket");
    let has_name = async || admin(&node, "GET", "/v1/board").send().await.text.contains("Cleo");
    until("the name on the board", || async { has_name().await.then_some(()) }).await;
    wait_for_status(&node, &request_erasure(&node, json!({"contact_id": contact})).await, "complete").await;
    assert!(socket.send(&json!({"op": "follow", "what": "board"})).await);
    let board = socket.find(|frame| frame.get("board").map(Value::to_string)).await;
    assert!(!board.contains("Cleo") && !has_name().await, "{board}");
}
