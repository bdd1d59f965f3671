//! Encryption at rest with key files on the embedded store. `tests/interop/encryption` adds Vault, Cassandra
//! and a bucket.

mod damage;
mod formats;
mod keys;
mod remnants;
mod restartable;

use std::fs;
use std::path::Path;

use futures_util::future::join_all;
use holdfast_encryption::keys::Key;
use holdfast_provider_simulator::Kind;
use secrecy::ExposeSecret as _;
use serde_json::json;

use crate::files::files_below;
use crate::messaging::support::Harness;
use crate::restore::story::{chat_with_message, closed_chat, contact_of, post, text};
use crate::support::node::{NodePlan, center};

fn key(number: u8) -> Key {
    Key::from_bytes(&[number; 32]).expect("32 bytes")
}

/// Writes the key files `1.key` to `5.key`. The node and its commands use the first.
pub fn with_encryption(plan: NodePlan) -> NodePlan {
    let home = plan.data_dir().with_file_name("");
    for number in 1..=5 {
        fs::write(home.join(format!("{number}.key")), key(number).to_base64().expose_secret())
            .expect("written");
    }
    configure(&home, "encryption.key_file = '1.key'");
    plan
}

fn configure(home: &Path, settings: &str) {
    fs::write(home.join("holdfast.toml"), settings).expect("written");
}

fn has_word(directory: &Path, word: &str) -> bool {
    let word = regex::bytes::Regex::new(&regex::escape(word)).expect("a pattern");
    files_below(directory).iter().any(|file| word.is_match(&fs::read(file).expect("readable")))
}

/// The words that are found in the store and the uploads, and the number of warnings about a literal secret.
async fn exposed_words(plan: NodePlan) -> (Vec<&'static str>, usize) {
    let secret = "qzsecret".repeat(5);
    let service = format!("[service.signed]\nunit = 'demo'\nqueue = 'support'\nidentity_key = '{secret}'\n");
    let mut node = plan.center(&(center() + &service)).env("HOLDFAST_SEARCH__INDEX", "false").start().await;
    closed_chat(&node, "qzclosed").await;
    let (customer, _) = chat_with_message(&node, "support", "qzopen").await;
    customer.request("POST", "/files?name=qzname.txt").text("qzfile").send().await.ok_json();
    node.ops_request("POST", "/v1/response-files").text("qzlibrary").send().await.ok_json();
    let notes = format!("contacts/{}/notes", contact_of(&node, &customer.session).await);
    post(&node, &notes, json!({"id": "n1", "text": "qznote"})).await.ok_json();
    let mut printed = node.log();
    for command in [&["config", "check", "center.toml"][..], &["diff", "center.toml"]] {
        printed.push_str(&String::from_utf8_lossy(&node.run_cli(command).await.stderr));
    }
    node.kill();
    let words = ["qzsecret", "qzclosed", "qzopen", "qzname", "qzfile", "qzlibrary", "qznote"];
    let found = words.into_iter().filter(|word| has_word(&node.data_dir(), word));
    (found.collect(), printed.matches("exported in plain text").count())
}

#[tokio::test]
async fn text_and_secrets_are_on_disk_only_without_encryption() {
    let ((words, warnings), hidden) =
        tokio::join!(exposed_words(NodePlan::new()), exposed_words(with_encryption(NodePlan::new())));
    assert_eq!((words.len(), warnings), (7, 3), "{words:?}");
    assert_eq!(hidden, (Vec::new(), 0));
}

/// The texts and addresses that are found in the store after an exchange on every channel.
async fn exposed_by_channels(plan: NodePlan) -> Vec<String> {
    let plan = plan.env("HOLDFAST_SEARCH__INDEX", "false");
    let mut harness = Harness::builder(&Kind::ALL).service_keys("inbox = true").start_with(plan).await;
    let mut words = join_all(Kind::ALL.map(|kind| exchange_messages(&harness, kind))).await;
    words.extend(["qzquestion", "qzanswer"].map(str::to_owned));
    harness.node.kill();
    words.retain(|word| has_word(&harness.node.data_dir(), word));
    words
}

/// Returns the customer's address.
async fn exchange_messages(harness: &Harness, kind: Kind) -> String {
    let phone = harness.phone(kind, 1);
    phone.send_text("qzquestion").await;
    let session = harness.wait_session(&phone).await;
    let seq = harness.reply(&session, "qzanswer").await;
    harness.wait_event(&session, |event| event["of"] == seq && event["outcome"] == "sent").await;
    text(&harness.wait_event(&session, |event| event["type"] == "delivery_target_added").await["address"])
}

#[tokio::test]
async fn channel_addresses_are_on_disk_only_without_encryption() {
    assert_eq!(exposed_by_channels(NodePlan::new()).await.len(), Kind::ALL.len() + 2);
    assert_eq!(exposed_by_channels(with_encryption(NodePlan::new())).await, [""; 0]);
}
