//! What clients see of an erased conversation, and what is left of it in the node's files.

use std::path::{Path, PathBuf};

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::support::{admin, start};
use crate::messaging::support::Harness;
use crate::reports::support::wait_for_total;
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const CANARY: &str = "zqcanaryzq";

async fn erase(node: &Node, session: &str) {
    let body = json!({"session": session, "reference": "case-1", "confirmed_count": 1});
    let request = admin(node, "POST", "/v1/admin/erasures").header("idempotency-key", session).json(&body);
    let path =
        format!("/v1/admin/erasures/{}", request.send().await.ok_json()["id"].as_str().expect("an id"));
    until("the erasure", || async {
        (admin(node, "GET", &path).send().await.ok_json()["status"] == "complete").then_some(())
    })
    .await;
}

fn files(directory: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// The files that contain the text. Blocks of zeros are skipped, because the store's log is large.
pub(super) fn files_containing(directory: &Path, text: &str) -> Vec<PathBuf> {
    let contains = |path: &PathBuf| {
        let bytes = std::fs::read(path).unwrap_or_default();
        let used: Vec<&[u8]> = bytes.chunks(4096).filter(|block| **block != [0; 4096]).collect();
        String::from_utf8_lossy(&used.concat()).contains(text)
    };
    files(directory).into_iter().filter(contains).collect()
}

fn create_request(node: &Node) -> HttpRequest {
    let body = json!({"service": "support", "nick": CANARY, "text": CANARY, "contact": {"order": CANARY}});
    http_request("POST", &format!("{}/v1/sessions", node.public_url()))
        .header("idempotency-key", "a-creation-key-of-the-test")
        .json(&body)
}

async fn search_total(node: &Node, word: &str) -> Value {
    let page = admin(node, "GET", &format!("/v1/records?q={word}")).send().await;
    page.json()["total"].clone()
}

async fn assert_rejected(node: &Node, customer: &Customer) {
    let staff =
        ["sessions/{}", "sessions/{}/events", "records/{}", "records/{}/transcript", "records/{}/statistics"];
    let staff =
        staff.map(|path| admin(node, "GET", &format!("/v1/{}", path.replace("{}", &customer.session))));
    let own = ["", "/events", "/transcript", "/files/1"].map(|path| customer.request("GET", path));
    let message = customer.request("POST", "/messages").json(&json!({"id": "late", "text": CANARY}));
    for (number, request) in staff.into_iter().chain(own).chain([message, create_request(node)]).enumerate() {
        let response = request.send().await;
        assert_eq!(
            (response.status, response.error_code().as_str()),
            (410, "session_erased"),
            "{number}: {}",
            response.text
        );
    }
    let mut socket = customer.socket(0).await.expect("a socket");
    socket.find(|frame| frame.to_string().contains("session_erased").then_some(())).await;
    assert_eq!(socket.close_code().await, 4002);
}

#[tokio::test]
async fn an_erased_conversation_is_gone_from_the_api_and_from_every_file() {
    let mut node = start("").await;
    let made = create_request(&node).send().await.ok_json();
    let field = |name: &str| made[name].as_str().expect("a text");
    let customer = Customer::existing(&node, field("session"), 1, field("token"));
    customer.request("POST", "/files?name=a.txt").text(CANARY).send().await.ok_json();
    let kept = Customer::create(&node, "support").await;
    kept.send("m1", "zqkeptzq").await.ok_json();
    for ended in [&customer, &kept] {
        ended.request("POST", "/close").json(&json!({"id": "bye"})).send().await.ok_json();
    }
    until("the search hit", || async { (search_total(&node, CANARY).await == 1).then_some(()) }).await;
    assert_eq!(files_containing(&node.data_dir().join("files"), CANARY).len(), 1);

    erase(&node, &customer.session).await;
    assert_rejected(&node, &customer).await;
    assert_eq!(search_total(&node, CANARY).await, 0);
    assert_eq!(files(&node.data_dir().join("files")), Vec::<PathBuf>::new());
    let listed = admin(&node, "GET", "/v1/records").send().await.text;
    assert!(listed.contains(&kept.session) && !listed.contains(&customer.session), "{listed}");
    wait_for_total(&Agent::with_token(&node, API_KEY), "", "closed", 2).await;

    let data = node.data_dir().display().to_string();
    let refused = node.run_cli(&["store", "compact", "--data", &data]).await;
    assert!(
        refused.status.code() == Some(1) && String::from_utf8_lossy(&refused.stderr).contains("is in use")
    );
    assert!(node.stop().await.success());
    assert_eq!(files_containing(&node.data_dir(), CANARY), Vec::<PathBuf>::new());
    let elsewhere = node.scratch_dir().join("elsewhere").display().to_string();
    assert_eq!(node.run_cli(&["store", "compact", "--data", &elsewhere]).await.status.code(), Some(2));
    let compacted = node.run_cli(&["store", "compact", "--data", &data]).await;
    assert!(compacted.status.success(), "{compacted:?}");
    assert_eq!(files_containing(&node.data_dir(), CANARY), Vec::<PathBuf>::new());

    node.start_and_wait().await;
    assert_rejected(&node, &Customer::existing(&node, field("session"), 1, field("token"))).await;
    let transcript = admin(&node, "GET", &format!("/v1/records/{}/transcript", kept.session)).send().await;
    assert!(transcript.text.contains("zqkeptzq"), "{}", transcript.text);
}

#[tokio::test]
async fn a_held_file_is_hidden_and_a_genesys_client_sees_an_erased_chat_as_ended() {
    let node = start("[gms]\n").await;
    let customer = Customer::create(&node, "support").await;
    let seq =
        customer.request("POST", "/files?name=a.txt").text(CANARY).send().await.ok_json()["seq"].clone();
    let link = customer.request("GET", &format!("/files/{seq}")).send().await.ok_json();
    let hold = admin(&node, "POST", "/v1/admin/holds").header("idempotency-key", "a-hold-key-of-the-test");
    hold.json(&json!({"session": customer.session, "reference": "case-2"})).send().await.ok_json();
    for _ in 0..2 {
        assert_eq!(customer.request("DELETE", &format!("/files/{seq}")).send().await.status, 204);
    }
    let url = format!("{}{}", node.public_url(), link["url"].as_str().expect("a path"));
    assert_eq!(http_request("GET", &url).send().await.error_code(), "file_gone");
    assert_eq!(files_containing(&node.data_dir().join("files"), CANARY).len(), 1);

    let post = async |path: &str, form: String| {
        let request = http_request("POST", &format!("{}/genesys/2/chat/support{path}", node.public_url()));
        request.header("content-type", "application/x-www-form-urlencoded").text(form).send().await.ok_json()
    };
    let chat = post("", "nickname=Ada".to_owned()).await;
    let field = |name: &str| chat[name].as_str().expect("a text");
    until("the record", || async {
        admin(&node, "GET", "/v1/records").send().await.text.contains(field("chatId")).then_some(())
    })
    .await;
    erase(&node, field("chatId")).await;
    let form =
        format!("userId={}&secureKey={}&alias={}", field("userId"), field("secureKey"), field("alias"));
    let refreshed = post(&format!("/{}/refresh", field("chatId")), form).await;
    assert_eq!((&refreshed["chatEnded"], &refreshed["messages"]), (&json!(true), &json!([])), "{refreshed}");
}

#[tokio::test]
async fn a_redelivery_does_not_restore_an_erased_message_and_a_new_one_starts_a_conversation() {
    let harness = Harness::start(&[Kind::Messenger]).await;
    let phone = harness.phone(Kind::Messenger, 1);
    let webhook = phone.webhook(Action::text(CANARY));
    assert_eq!(harness.simulator.post(&webhook).await, Some(200));
    let first = harness.wait_session(&phone).await;
    erase(&harness.node, &first).await;
    assert_eq!(harness.simulator.post(&webhook).await, Some(200));
    phone.send_text("Hello again").await;
    assert_eq!(harness.simulator.post(&webhook).await, Some(200));
    let second = harness.wait_session(&phone).await;
    let events = json!(harness.events(&second).await).to_string();
    assert!(second != first && events.contains("Hello again") && !events.contains(CANARY), "{events}");
}
