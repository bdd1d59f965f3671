//! What a story cannot leave in a store: pending deliveries, half of a long SMS, and the buckets of a busy list.

use std::future::ready;
use std::path::Path;
use std::sync::Arc;

use axum::http::StatusCode;
use holdfast_channel_adapters::signature::{hex, hmac_sha256};
use holdfast_provider_simulator::{Action, Kind, Simulator};
use holdfast_store::monthly::{BUCKET_SPAN_MS, BUSY_WRITES_PER_DAY};
use parking_lot::Mutex;
use serde_json::{Value, json};

use super::story::{SECRETS_FILE, pack, plan_with_receiver, read, releases};
use super::{clock, extract};
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const ARCHIVE: &str = "unfinished.tar.gz";
const REPLIES: [&str; 2] = ["First pending reply", "Second pending reply"];
const DEVICE: &str = "pending-device";

/// The bodies that the channel, the webhook and the push service have received.
#[derive(Clone, Default)]
struct ReceivedBodies(Arc<Mutex<Vec<String>>>);

impl ReceivedBodies {
    fn plan(&self, folder: &Path, status: StatusCode) -> NodePlan {
        let bodies = self.0.clone();
        let routes = axum::Router::new().fallback(move |body: String| {
            bodies.lock().push(body);
            ready(status)
        });
        plan_with_receiver(folder, routes).center(&center(folder))
    }

    /// Waits for a body with all of these texts, and returns its position.
    async fn wait_for_position(&self, texts: &[&str]) -> usize {
        let matches = |body: &String| texts.iter().all(|text| body.contains(text));
        until(&format!("a delivery of {texts:?}"), || ready(self.0.lock().iter().position(matches))).await
    }
}

/// Only an absent customer is notified.
fn center(folder: &Path) -> String {
    read(folder, "center-2.toml") + "[service.inbox.timers]\nabsent_after = \"1s\"\n"
}

async fn apply(node: &Node, center: String) {
    let active = node.ops_request("GET", "/v1/config").send().await;
    node.ops_request("PUT", "/v1/config")
        .header("if-match", &active.etag)
        .text(center)
        .send()
        .await
        .ok_json();
}

async fn list_all_records(node: &Node, filter: &str) -> Vec<String> {
    let staff = Agent::with_token(node, API_KEY);
    let mut sessions = Vec::new();
    let mut cursor = String::new();
    loop {
        let page =
            staff.request("GET", &format!("/v1/records?{filter}&limit=2{cursor}")).send().await.ok_json();
        let records = page["records"].as_array().expect("records");
        sessions.extend(records.iter().map(|record| record["session"].as_str().expect("an id").to_owned()));
        let Some(next) = page["cursor"].as_str() else { return sessions };
        cursor = format!("&cursor={next}");
    }
}

async fn session_on(node: &Node, channel: &str) -> String {
    let filter = format!("service=inbox&channel={channel}");
    until("the conversation", || async { list_all_records(node, &filter).await.pop() }).await
}

fn long_text() -> String {
    "This text needs two parts. ".repeat(8) + "The end."
}

/// Adds an SMPP channel, and delivers one part of the long text.
async fn deliver_sms_part(node: &Node, folder: &Path, part: usize) {
    let simulator = Simulator::start(0, 1).await.expect("the simulator starts");
    apply(node, center(folder) + &simulator.channel_toml(Kind::Smpp, "inbox")).await;
    until("the bind", || ready((simulator.smpp_bind_counts().0 == 1).then_some(()))).await;
    let mut parts = simulator.phone(Kind::Smpp, 1).webhooks(Action::text(&long_text()));
    // The parts' reference number differs in every run, so the second part is archived with the store.
    let second = node.data_dir().join("second-sms-part");
    if part == 0 {
        std::fs::write(second, &parts[1].body).expect("written");
    } else {
        parts[1].body = std::fs::read_to_string(second).expect("the recorded part");
    }
    assert_eq!(simulator.post(&parts[part]).await, Some(200));
}

/// Lists one conversation in the month, one in both the month and a bucket, and two in a bucket. Each redaction
/// in an archived record rewrites its list entries, so the lists become busy while the store stays small.
async fn fill_buckets(node: &Node) {
    Customer::create(node, "support").await;
    let staff = Agent::with_token(node, API_KEY);
    let busy = Customer::create(node, "support").await;
    let sent = busy.send("m1", "A secret").await.ok_json();
    busy.request("POST", "/close").json(&json!({})).send().await.ok_json();
    until("the record", || async { list_all_records(node, "service=support&state=closed").await.pop() })
        .await;
    let path = format!("/v1/sessions/{}/messages/{}/redact", busy.session, sent["seq"]);
    for _ in 0..BUSY_WRITES_PER_DAY + 100 {
        staff.request("POST", &path).json(&json!({})).send().await.ok_json();
    }
    Customer::create(node, "support").await;
    Customer::create(node, "support").await;
    until("the entries", || async {
        (list_all_records(node, "service=support").await.len() == 4).then_some(())
    })
    .await;
    let now = jiff::Timestamp::now().as_millisecond().unsigned_abs();
    let pointer = (!(now - now % BUCKET_SPAN_MS + BUCKET_SPAN_MS - 1)).to_be_bytes();
    let log = std::fs::read(node.data_dir().join("store.log")).expect("the log");
    assert!(log.windows(pointer.len()).any(|bytes| bytes == pointer), "no bucket was written");
}

async fn leave_deliveries_pending(node: &Node, folder: &Path, received: &ReceivedBodies) {
    let secrets: Value = serde_json::from_str(&read(folder, SECRETS_FILE)).expect("secrets");
    let body = json!({"channel": {"from": {"id": "visitor-1"}, "messageId": "m-1"}, "text": "Hello"});
    let secret = secrets["secret"].as_str().expect("a secret");
    let signature = hex(&hmac_sha256(secret.as_bytes(), body.to_string().as_bytes()));
    let webhook = http_request("POST", &format!("{}/channels/partner", node.public_url()));
    webhook.header("x-hub-signature-256", &signature).json(&body).send().await.ok_json();
    let staff = Agent::with_token(node, API_KEY);
    let session = session_on(node, "partner").await;
    let post = async |session: &str, act: &str, body: Value| {
        staff.request("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await.ok_json();
    };
    for text in REPLIES {
        post(&session, "messages", json!({"text": text})).await;
    }
    received.wait_for_position(&["Outbound"]).await;

    let customer = Customer::create(node, "inbox").await;
    customer
        .request("PUT", "/push/phone")
        .json(&json!({"kind": "custom", "token": DEVICE}))
        .send()
        .await
        .ok_json();
    post(&customer.session, "messages", json!({"text": "Are you there?"})).await;
    received.wait_for_position(&[DEVICE]).await;
}

/// Writes the archive with the binary under test, unless it exists: it is slow, and depends on no story.
pub async fn record(folder: &Path) {
    if folder.join(ARCHIVE).exists() {
        return;
    }
    let received = ReceivedBodies::default();
    let mut node = received.plan(folder, StatusCode::SERVICE_UNAVAILABLE).start().await;
    fill_buckets(&node).await;
    deliver_sms_part(&node, folder, 0).await;
    // The active configuration must not name a port of this run.
    apply(&node, center(folder)).await;
    leave_deliveries_pending(&node, folder, &received).await;
    node.kill();
    pack(&folder.join(ARCHIVE), &node.data_dir());
}

async fn for_each_release(check: impl AsyncFn(&Node, &Path, &ReceivedBodies)) {
    if clock::libfaketime_path().is_none() {
        eprintln!("\n!!! SKIPPED: needs libfaketime\n");
        return;
    }
    let folders: Vec<_> = releases().into_iter().filter(|folder| folder.join(ARCHIVE).exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let received = ReceivedBodies::default();
        let plan = received.plan(&folder, StatusCode::OK);
        extract(&folder.join(ARCHIVE), &plan.data_dir());
        check(&clock::with_rewound_clock(plan).start().await, &folder, &received).await;
    }
}

#[tokio::test]
async fn pending_deliveries_of_a_release_are_sent_in_order() {
    for_each_release(async |_, _, received| {
        // The first marks a channel message, the second a webhook event.
        for target in ["Outbound", "\"event\""] {
            let first = received.wait_for_position(&[REPLIES[0], target]).await;
            assert!(first < received.wait_for_position(&[REPLIES[1], target]).await, "{target}");
        }
        received.wait_for_position(&[DEVICE]).await;
    })
    .await;
}

#[tokio::test]
async fn an_sms_part_that_a_release_stored_is_joined_with_the_next() {
    for_each_release(async |node, folder, _| {
        deliver_sms_part(node, folder, 1).await;
        let path = format!("/v1/sessions/{}/transcript", session_on(node, "smpp").await);
        let transcript = Agent::with_token(node, API_KEY).request("GET", &path).send().await.text;
        assert!(transcript.contains(&long_text()), "{transcript}");
    })
    .await;
}

#[tokio::test]
async fn the_list_buckets_of_a_release_are_merged_with_new_entries() {
    for_each_release(async |node, _, _| {
        let mut expected = list_all_records(node, "service=support").await;
        assert_eq!(expected.len(), 4);
        // The change lists an entry of a bucket in the month too.
        let tag =
            Agent::with_token(node, API_KEY).request("POST", &format!("/v1/sessions/{}/tags", expected[0]));
        tag.json(&json!({"add": ["refund"]})).send().await.ok_json();
        expected.insert(0, Customer::create(node, "support").await.session);
        until("each entry once", || async {
            (list_all_records(node, "service=support").await == expected).then_some(())
        })
        .await;
    })
    .await;
}
