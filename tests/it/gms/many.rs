//! Many clients poll while the node is killed repeatedly. Every message must be delivered once and in order.
//! `HOLDFAST_POLLERS=1000` runs more conversations than CI does, at the polling rate of real widgets.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use holdfast_load_test::corpus::{self, Conversation};
use holdfast_load_test::history::Side;
use holdfast_text::normalize::multiline;
use serde_json::json;
use tokio::task::JoinSet;

use super::super::support::http::http_request;
use super::super::support::node::API_KEY;
use super::{Chat, assert_well_formed, gms_node};

const DEFAULT_SESSIONS: usize = 20;
const DEFAULT_KILLS_MAX: usize = 3;

#[expect(clippy::disallowed_methods, reason = "third-party clients sleep between polls")]
async fn wait(millis: u64) {
    tokio::time::sleep(Duration::from_millis(millis)).await;
}

/// A client that retries each request unchanged until the request succeeds.
struct Widget {
    chat: Chat,
    seen: BTreeMap<u64, String>,
    poll_interval_ms: u64,
}

impl Widget {
    async fn call(&mut self, operation: &str, more: &[(&str, &str)]) {
        let next = self.chat.next_position.to_string();
        let mut fields = vec![("secureKey", self.chat.key.as_str()), ("transcriptPosition", next.as_str())];
        fields.extend(more);
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        let url = format!("{}/{}/{operation}", self.chat.base, self.chat.id);
        let response = loop {
            let request =
                http_request("POST", &url).header("content-type", "application/x-www-form-urlencoded");
            let response = request.text(body.clone()).try_send().await.map(|response| response.json());
            match response.filter(|response| response["statusCode"] == 0) {
                Some(response) => break response,
                None => wait(self.poll_interval_ms / 5).await,
            }
        };
        assert_well_formed(&response);
        for message in response["messages"].as_array().into_iter().flatten() {
            let index = message["index"].as_u64().expect("an index");
            assert!(
                index >= self.chat.next_position,
                "expected an index of at least {}, got {index}",
                self.chat.next_position
            );
            // Ignore the flow's messages. Both the flow's messages and this test's replies have the sender
            // type `External`, but only the replies have participant id 0.
            let is_flow = message["from"]["type"] == "External" && message["from"]["participantId"] != 0;
            if message["type"] == "Message" && !is_flow {
                let text = message["text"].as_str().unwrap_or_default().to_owned();
                assert!(self.seen.insert(index, text).is_none(), "message {index} arrived twice");
            }
        }
        self.chat.next_position = response["nextPosition"].as_u64().expect("a position");
    }

    async fn wait_for(&mut self, text: &str) {
        // Search only new messages, because the same text may occur several times.
        let before = self.seen.len();
        while !self.seen.values().skip(before).any(|seen| seen == text) {
            wait(self.poll_interval_ms).await;
            self.call("refresh", &[]).await;
        }
    }
}

/// Sends a reply to the customer through the native API, and retries with the same id until the request
/// succeeds.
async fn send_reply(staff: &str, session: &str, id: usize, text: &str) {
    let url = format!("{staff}/v1/sessions/{session}/messages");
    let body = json!({"id": format!("a{id}"), "text": text});
    while http_request("POST", &url)
        .bearer(API_KEY)
        .json(&body)
        .try_send()
        .await
        .is_none_or(|response| response.status != 200)
    {
        wait(50).await;
    }
}

async fn converse(mut widget: Widget, staff: String, conversation: Conversation) {
    let mut sent = Vec::new();
    for (at, turn) in conversation.turns.iter().enumerate() {
        let text = multiline(&turn.text).into_owned();
        if turn.side == Side::Customer {
            widget.call("send", &[("message", &turn.text), ("messageType", "text")]).await;
        } else {
            send_reply(&staff, &widget.chat.id, at, &turn.text).await;
            widget.wait_for(&text).await;
        }
        sent.push(text);
    }
    let seen: Vec<String> = widget.seen.into_values().collect();
    assert_eq!(seen, sent, "{}", widget.chat.id);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn polling_clients_get_every_message_once_despite_crashes() {
    let many = std::env::var("HOLDFAST_POLLERS").ok().and_then(|count| count.parse().ok());
    let (count, pace) = many.map_or((DEFAULT_SESSIONS, 50), |count| (count, 500));
    let sample = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it/crash/corpus.jsonl");
    let corpus = corpus::read(&sample, usize::MAX).expect("the sample");
    let mut node = gms_node().await;
    let left = Arc::new(AtomicUsize::new(count));
    let mut talks = JoinSet::new();
    for conversation in corpus.iter().cycle().take(count) {
        let (chat, _) = Chat::begin(&node).await;
        let widget = Widget { chat, seen: BTreeMap::new(), poll_interval_ms: pace };
        let staff = node.staff_url();
        let conversation = conversation.clone();
        let left = Arc::clone(&left);
        talks.spawn(async move {
            converse(widget, staff, conversation).await;
            left.fetch_sub(1, Ordering::Relaxed);
        });
    }
    let mut kills = 0;
    while left.load(Ordering::Relaxed) > 0 && (many.is_some() || kills < DEFAULT_KILLS_MAX) {
        wait(if many.is_some() { 3_000 } else { 300 }).await;
        node.kill();
        node.start_and_wait().await;
        kills += 1;
        if let Some(Err(failed)) = talks.try_join_next() {
            panic!("{failed}");
        }
    }
    while let Some(conversation) = talks.join_next().await {
        conversation.expect("a conversation");
    }
    println!("{count} conversations, {kills} kills");
}
