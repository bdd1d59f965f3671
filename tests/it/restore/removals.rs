//! What customers and staff removed after a backup stays removed.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{Seq, SessionId};
use holdfast_decision_log::{Decision, DecisionLog, LogLocation};
use holdfast_files::backend::open_directory;
use holdfast_provider_simulator::{Action, Kind, Simulator};
use holdfast_runtime::SystemRuntime;
use holdfast_shard::generation::read_cluster;
use holdfast_store::rows::embedded;
use holdfast_store::status::StatusCell;
use serde_json::{Value, json};

use super::log::wait_until_logged;
use super::story::{chat_with_message, closed_chat, contact_of, erase_contact, get, place_hold, post, text};
use super::{LOG_DIR, LOG_VARIABLE, back_up, copy, expect_command, replace_store, restore};
use crate::admin::accounts::enable_second_factor;
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::support::agent::PASSWORD;
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Node};

pub fn staff_request(node: &Node, method: &str, path: &str) -> HttpRequest {
    Agent::with_token(node, API_KEY).request(method, &format!("/v1/{path}"))
}

async fn edit(node: &Node, path: &str, body: Value) {
    let version = get(node, path).await.etag;
    staff_request(node, "PATCH", path).header("if-match", &version).json(&body).send().await.ok_json();
}

pub async fn session_and_contact(node: &Node, name: &str) -> (String, String) {
    let session = chat_with_message(node, "support", name).await.0.session;
    let contact = contact_of(node, &session).await;
    (session, contact)
}

#[tokio::test]
async fn contacts_keep_their_removals_blocks_and_corrections() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let ada = session_and_contact(&node, "ada").await;
    let bob = session_and_contact(&node, "bob").await;
    let cyd = session_and_contact(&node, "cyd").await;
    let moved = session_and_contact(&node, "dee").await;
    let stranger = session_and_contact(&node, "eve").await;
    let path = format!("contacts/{}", ada.1);
    let phone = json!([{"kind": "phone", "value": "+4930901820"}]);
    edit(&node, &path, json!({"set": {"illness": "asthma", "plan": "gold"}, "add_identifiers": phone})).await;
    let note = post(&node, &format!("{path}/notes"), json!({"text": "gossip"})).await.ok_json();
    post(&node, &format!("{path}/merge"), json!({"from": bob.1})).await.ok_json();
    back_up(&mut node, "backup").await;

    edit(&node, &path, json!({"remove": ["illness"], "remove_identifiers": phone})).await;
    staff_request(&node, "DELETE", &format!("{path}/notes/{}", text(&note["note_id"])))
        .send()
        .await
        .ok_json();
    post(&node, &format!("{path}/split"), json!({"member": bob.1})).await.ok_json();
    post(&node, &format!("{path}/merge"), json!({"from": cyd.1})).await.ok_json();
    post(&node, &format!("sessions/{}/identify", moved.0), json!({"contact_id": ada.1})).await.ok_json();
    let newcomer = json!({"identifiers": [{"kind": "email", "value": "fay@example.com"}]});
    post(&node, &format!("sessions/{}/identify", stranger.0), newcomer).await.ok_json();
    let later = session_and_contact(&node, "bob").await.0;
    staff_request(&node, "PUT", &format!("sessions/{later}/block")).json(&json!({})).send().await.ok_json();
    restore(&mut node, "backup").await;

    let profile = get(&node, &path).await.text;
    assert!(
        profile.contains("gold") && !profile.contains("asthma") && !profile.contains("+4930"),
        "{profile}"
    );
    assert!(!get(&node, &format!("{path}/notes")).await.ok_json().to_string().contains("gossip"));
    let history = get(&node, &format!("{path}/history")).await.text;
    assert_eq!([&bob, &cyd, &moved].map(|(session, _)| history.contains(session)), [false, true, true]);
    assert_ne!(contact_of(&node, &stranger.0).await, stranger.1);
    assert_eq!(get(&node, &format!("sessions/{}/block", bob.0)).await.ok_json()["blocked"], true);
}

#[tokio::test]
async fn an_open_conversation_loses_the_address_that_staff_corrected_after_the_backup() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let mail =
        format!("[mail]\nsmtp = 'smtp://127.0.0.1:{}?tls=none'\nfrom = 'chat@example.com'\n", smtp.port);
    let mut node = NodePlan::new().center(&(center() + &mail)).env(LOG_VARIABLE, LOG_DIR).start().await;
    let correct = async |node: &Node, contact: &str, [old, new]: [&str; 2]| {
        let [old, new] =
            [old, new].map(|name| json!([{"kind": "email", "value": format!("{name}@example.com")}]));
        edit(
            node,
            &format!("contacts/{contact}"),
            json!({"remove_identifiers": old, "add_identifiers": new}),
        )
        .await;
    };
    let once = session_and_contact(&node, "ada").await;
    let twice = session_and_contact(&node, "bob").await;
    correct(&node, &twice.1, ["bob", "cyd"]).await;
    back_up(&mut node, "backup").await;

    correct(&node, &once.1, ["ada", "dee"]).await;
    correct(&node, &twice.1, ["cyd", "eve"]).await;
    restore(&mut node, "backup").await;

    for (session, wrong) in [(once.0, "ada@example.com"), (twice.0, "cyd@example.com")] {
        let page = get(&node, &format!("sessions/{session}/events")).await.ok_json();
        let mut events = page["events"].as_array().unwrap().iter();
        assert!(events.any(|event| event["set"]["customer.removed_email"] == wrong), "{page}");
    }
}

pub async fn session_with_text(node: &Node, message: &str) -> String {
    until("the conversation", || async {
        let newest = get(node, "records?service=inbox&limit=1").await.ok_json();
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
    let mut node = NodePlan::new().center(&tables.join("\n")).env(LOG_VARIABLE, LOG_DIR).start().await;
    simulator.set_nodes(&[node.public_url()]).unwrap();
    let phone = simulator.phone(Kind::WhatsApp, 1);
    let newcomer = simulator.phone(Kind::WhatsApp, 2);
    phone.send_text("Harmless").await;
    let message = phone.send_text("Regrettable").await;
    let session = session_with_text(&node, "Regrettable").await;
    let (customer, _) = chat_with_message(&node, "uploads", "ada").await;
    let uploaded = customer.request("POST", "/files?name=a.txt").text("passport").send().await.ok_json();
    let file = format!("/files/{}", uploaded["seq"]);
    let erased = closed_chat(&node, "bob").await.0.session;
    back_up(&mut node, "backup").await;

    phone.send(Action::Delete { message }).await;
    customer.request("DELETE", &file).send().await.ok_json();
    newcomer.send_text("Forget me").await;
    let forgotten = session_with_text(&node, "Forget me").await;
    tokio::join!(erase_contact(&node, &erased), erase_contact(&node, &forgotten));
    post(&node, "admin/holds", json!({"service": "support", "reference": "LIT-1"})).await.ok_json();
    restore(&mut node, "backup").await;

    let transcript = get(&node, &format!("sessions/{session}/transcript?format=json")).await.text;
    assert!(transcript.contains("Harmless") && !transcript.contains("Regrettable"), "{transcript}");
    assert_eq!(customer.request("GET", &file).send().await.error_code(), "file_gone");
    assert_eq!(get(&node, &format!("sessions/{erased}/events")).await.status, 410);
    newcomer.send_text("I am back").await;
    assert_ne!(session_with_text(&node, "I am back").await, forgotten);
}

#[tokio::test]
async fn a_partial_erasure_is_repeated_despite_a_later_hold() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let erased = closed_chat(&node, "ada").await.0.session;
    let held = closed_chat(&node, "ada").await.0.session;
    place_hold(&node, &held).await;
    back_up(&mut node, "backup").await;

    let contact = contact_of(&node, &erased).await;
    let body = json!({"contact_id": contact, "reference": "DSR-1", "confirmed_count": 2});
    let accepted = until("the contact backfill", || async {
        Some(post(&node, "admin/erasures", body.clone()).await).filter(|response| response.status != 409)
    });
    let path = format!("admin/erasures/{}", text(&accepted.await.ok_json()["id"]));
    until("the erasure", || async { (get(&node, &path).await.json()["status"] == "partial").then_some(()) })
        .await;
    post(&node, "admin/holds", json!({"service": "support", "reference": "LIT-2"})).await.ok_json();
    wait_until_logged(&node).await;
    restore(&mut node, "backup").await;

    assert_eq!(get(&node, &format!("sessions/{erased}/events")).await.status, 410);
    assert_eq!(get(&node, &format!("sessions/{held}/events")).await.status, 200);
}

#[tokio::test]
async fn a_restore_names_the_erasures_that_may_lack_fingerprints() {
    let mut node = NodePlan::new().at_level_6().env(LOG_VARIABLE, LOG_DIR).start().await;
    let session = closed_chat(&node, "ada").await.0.session;
    back_up(&mut node, "backup").await;

    erase_contact(&node, &session).await;
    let id = text(&get(&node, "admin/erasures").await.ok_json()["erasures"][0]["id"]);
    wait_until_logged(&node).await;
    replace_store(&mut node, "backup");
    expect_command(&node, "store restore", 0, &format!("the erasure requests: {id}\n")).await;
}

#[tokio::test]
async fn a_message_that_may_have_been_erased_is_rejected_with_a_warning() {
    let simulator = Simulator::start(0, 1).await.unwrap();
    let tables = [
        center(),
        "[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\n".to_owned(),
        simulator.messaging_toml(),
        simulator.channel_toml(Kind::WhatsApp, "inbox"),
    ];
    let mut node = NodePlan::new().center(&tables.join("\n")).env(LOG_VARIABLE, LOG_DIR).start().await;
    simulator.set_nodes(&[node.public_url()]).unwrap();
    let phone = simulator.phone(Kind::WhatsApp, 1);
    phone.send_text("Forget me").await;
    let session = session_with_text(&node, "Forget me").await;
    back_up(&mut node, "backup").await;

    erase_contact(&node, &session).await;
    wait_until_logged(&node).await;
    restore(&mut node, "backup").await;

    phone.backdated(Duration::from_secs(300)).send_text("Quokka").await;
    let is_warning = |line: &str| line.contains("may have been erased") && line.contains(&session);
    until("the warning", || async { node.log().lines().any(is_warning).then_some(()) }).await;
    assert!(!node.log().contains("Quokka"));
}

/// Logs, as release 0.6.0 does, the deletion of a file that the backup lacks.
async fn log_deletion_without_fingerprint(node: &Node, session: &str) {
    let [backup, other, directory] = ["backup", "other", LOG_DIR].map(|name| node.scratch_dir().join(name));
    copy(&backup, &other);
    let rows = embedded::open(embedded::Options::new(other)).expect("the store");
    let secret = read_cluster(&*rows).await.expect("a read").expect("a cluster").secret;
    let location = LogLocation::new(open_directory(&directory).expect("the log").0, "");
    let log = DecisionLog::new(location, false, rows.clone(), SystemRuntime::start());
    let _opened = log.open(&secret, StatusCell::default());
    log.record_in_background(&Decision::FileRemoved {
        session: SessionId::parse(session).expect("an id"),
        seq: Seq(99),
        key: 1,
        thread: None,
        fingerprints: Bytes::new(),
        merged: Vec::new(),
    });
    log.flush_within(Duration::from_secs(30)).await;
    rows.close();
}

/// The file notice or the failure of a conversation's attachment.
async fn download_result(node: &Node, session: &str) -> Value {
    until("the download", || async {
        let page = get(node, &format!("sessions/{session}/events")).await.ok_json();
        let is_result = |event: &&Value| event["kind"] == "file" || event["type"] == "attachment_failed";
        page["events"].as_array()?.iter().find(is_result).cloned()
    })
    .await
}

#[tokio::test]
async fn a_deleted_attachment_is_not_stored_again_whichever_release_logged_its_deletion() {
    let simulator = Simulator::start(0, 1).await.unwrap();
    let tables = [
        center(),
        "[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\n".to_owned(),
        simulator.messaging_toml(),
        simulator.channel_toml(Kind::WhatsApp, "inbox"),
    ];
    let mut node = NodePlan::new().center(&tables.join("\n")).env(LOG_VARIABLE, LOG_DIR).start().await;
    simulator.set_nodes(&[node.public_url()]).unwrap();
    let [ada, bob] = [1, 2].map(|number| simulator.phone(Kind::WhatsApp, number));
    let picture = || Action::file("a.webp", "image/webp", b"RIFF\x1a\0\0\0WEBPVP8L\x0d\0\0\0");
    ada.send_text("From Ada").await;
    let current = session_with_text(&node, "From Ada").await;
    bob.send_text("From Bob").await;
    let previous = session_with_text(&node, "From Bob").await;
    back_up(&mut node, "backup").await;

    ada.send(picture()).await;
    let seq = download_result(&node, &current).await["seq"].take();
    staff_request(&node, "DELETE", &format!("sessions/{current}/files/{seq}")).send().await.ok_json();
    wait_until_logged(&node).await;
    log_deletion_without_fingerprint(&node, &previous).await;
    replace_store(&mut node, "backup");
    expect_command(&node, "store restore", 0, &format!("deleted files in: {previous}\n")).await;
    node.start_and_wait().await;

    for (phone, session, why) in [(ada, current, "not_allowed"), (bob, previous, "unavailable")] {
        let redelivering = phone.backdated(Duration::from_secs(300));
        redelivering.send(picture()).await;
        assert_eq!(download_result(&node, &session).await["why"], why);
    }
}

#[tokio::test]
async fn second_factors_stay_and_used_codes_and_links_do_not_return() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let base = format!("{}/v1/sign-in", node.staff_url());
    let sign_in = |path: &str, body: &Value| http_request("POST", &format!("{base}{path}")).json(body).send();
    let codes = enable_second_factor(&node, "ann").await["recovery_codes"].take();
    let with_code = |index: usize| json!({"agent": "ann", "password": PASSWORD, "code": codes[index]});
    let link = post(&node, "admin/agents/sue/link", json!({"staff_url": node.staff_url()})).await.ok_json();
    let url = text(&link["url"]);
    let parts: BTreeMap<_, _> = url.split(['#', '&']).filter_map(|part| part.split_once('=')).collect();
    let expires: u64 = parts["expires"].parse().unwrap();
    let by_link = json!({"link": {"account": "sue", "expires": expires, "key": parts["key"]}, "new": "quokka-wombat-7"});
    back_up(&mut node, "backup").await;

    sign_in("/second-factor", &with_code(0)).await.ok_json();
    sign_in("/link/password", &by_link).await.ok_json();
    enable_second_factor(&node, "ben").await;
    restore(&mut node, "backup").await;

    assert_eq!(sign_in("/second-factor", &with_code(0)).await.error_code(), "wrong_code");
    sign_in("/second-factor", &with_code(1)).await.ok_json();
    assert_eq!(sign_in("/link/password", &by_link).await.error_code(), "link_invalid");
    let without_code = sign_in("", &json!({"agent": "ben", "password": PASSWORD})).await;
    assert_eq!(without_code.error_code(), "second_factor_required");
}
