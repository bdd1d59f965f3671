//! What the files of a node hold of a word: in the search index, and after an erasure or a redaction.

use std::fs;
use std::future::ready;
use std::path::{Path, PathBuf};
use std::time::Duration;

use holdfast_store::rows::embedded::{self, Options, ReadOnlyStore};
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table};
use serde_json::json;

use super::with_encryption;
use crate::files::files_below;
use crate::released::clock;
use crate::restore::story::{get, post, text};
use crate::support::customer::texts;
use crate::support::node::NodePlan;
use crate::support::wait::{until, until_within};
use crate::support::{Customer, Node};

/// Not ASCII, so that the index stores its bytes unchanged.
const WORD: &str = "ξψζξφψζφξλ";

fn files_containing(directory: &Path, wanted: &[Vec<u8>]) -> Vec<PathBuf> {
    let escape = |bytes: &Vec<u8>| bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect::<String>();
    let pattern = format!("(?-u){}", wanted.iter().map(escape).collect::<Vec<_>>().join("|"));
    let pattern = regex::bytes::Regex::new(&pattern).expect("a pattern");
    // The indexer may delete a file meanwhile.
    files_below(directory)
        .into_iter()
        .filter(|file| pattern.is_match(&fs::read(file).unwrap_or_default()))
        .collect()
}

/// The word as text, and as in the index's dictionary: backwards, with a state after each byte.
fn word_encodings() -> Vec<Vec<u8>> {
    let indexed = WORD.as_bytes()[4..16].iter().rev().flat_map(|byte| [*byte, 0xC0]);
    vec![WORD.into(), indexed.collect()]
}

/// The extensions of the files of the node, in or beside its data directory, that hold the word.
fn extensions_with_word(node: &Node) -> Vec<String> {
    let files = files_containing(node.scratch_dir(), &word_encodings());
    let mut found: Vec<String> =
        files.iter().map(|file| file.extension().unwrap_or_default().display().to_string()).collect();
    found.sort();
    found.dedup();
    found
}

async fn wait_for_hits(node: &Node, total: u64) {
    let path = format!("records?q={}", WORD.bytes().map(|byte| format!("%{byte:02X}")).collect::<String>());
    until("the search", || async { (get(node, &path).await.json()["total"] == total).then_some(()) }).await;
}

/// An archived conversation with the word in a message and in a file, and the message's seq.
async fn archived_chat(node: &Node) -> (String, u64) {
    let customer = Customer::create(node, "support").await;
    let seq = customer.send("m1", WORD).await.ok_json()["seq"].as_u64().expect("a seq");
    customer.request("POST", "/files?name=a.txt").text(WORD).send().await.ok_json();
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let path = format!("sessions/{}", customer.session);
    until("the stop", || async { (get(node, &path).await.json()["state"] == "stopped").then_some(()) }).await;
    wait_for_hits(node, 1).await;
    (customer.session, seq)
}

/// Returns the request's path.
async fn request_erasure(node: &Node, session: &str) -> String {
    let body = json!({"session": session, "reference": "case-1", "confirmed_count": 1});
    let request =
        node.ops_request("POST", "/v1/admin/erasures").header("idempotency-key", session).json(&body);
    format!("admin/erasures/{}", text(&request.send().await.ok_json()["id"]))
}

async fn is_complete(node: &Node, request: &str) -> Option<()> {
    (get(node, request).await.ok_json()["status"] == "complete").then_some(())
}

/// The end of the longest row of the records, which in an encrypted store is the ciphertext of the events.
fn stored_record_tail(node: &Node) -> Vec<u8> {
    let store = ReadOnlyStore::open(&node.data_dir()).expect("a stopped store");
    let rows =
        [Table::Records, Table::Journal].map(|table| store.scan(table, None).expect("readable")).concat();
    let longest = rows.into_iter().map(|row| row.value).max_by_key(|value| value.len()).expect("a row");
    longest[longest.len() - 32..].to_vec()
}

#[tokio::test]
async fn after_its_certificate_an_erased_word_is_in_no_file() {
    let mut node = NodePlan::new().start().await;
    let (session, _) = archived_chat(&node).await;
    // The restart moves the rows from the log into the database.
    node.stop().await;
    node.start_and_wait().await;
    assert_eq!(extensions_with_word(&node), ["", "log", "redb", "term"]);
    let kept = Customer::create(&node, "support").await;
    kept.send("m1", "before").await.ok_json();
    let request = request_erasure(&node, &session).await;
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!(extensions_with_word(&node), [""; 0]);

    kept.send("m2", "after").await.ok_json();
    node.kill();
    node.start_and_wait().await;
    let texts = texts(&kept.events().await);
    assert!(["before", "after"].iter().all(|sent| texts.iter().any(|text| text == sent)), "{texts:?}");
    assert_eq!(extensions_with_word(&node), [""; 0]);
}

#[tokio::test]
async fn with_encryption_a_word_is_never_readable_and_its_ciphertext_is_erased() {
    let mut node = with_encryption(NodePlan::new()).start().await;
    let (session, _) = archived_chat(&node).await;
    assert_eq!(extensions_with_word(&node), [""; 0]);
    node.stop().await;
    let ciphertext = [stored_record_tail(&node)];
    node.start_and_wait().await;
    wait_for_hits(&node, 1).await;
    assert!(!node.log().contains("cannot be used"), "the index must be reused: {}", node.log());
    assert!(!files_containing(&node.data_dir(), &ciphertext).is_empty());

    let request = request_erasure(&node, &session).await;
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!(
        (files_containing(&node.data_dir(), &ciphertext), extensions_with_word(&node)),
        (Vec::new(), Vec::new())
    );
    wait_for_hits(&node, 0).await;
}

#[tokio::test]
async fn clear_and_unused_indexes_are_deleted() {
    let mut plain = NodePlan::new().start().await;
    let mut node = with_encryption(NodePlan::new()).start().await;
    tokio::join!(archived_chat(&plain), archived_chat(&node));
    tokio::join!(plain.stop(), node.stop());
    for directory in [node.data_dir().join("search"), node.scratch_dir().join("data-search")] {
        fs::create_dir_all(&directory).unwrap();
        for file in files_below(&plain.data_dir().join("search")) {
            fs::copy(&file, directory.join(file.file_name().unwrap())).unwrap();
        }
    }
    assert_eq!(extensions_with_word(&node), ["term"]);
    node.start_and_wait().await;
    wait_for_hits(&node, 1).await;
    assert_eq!(extensions_with_word(&node), [""; 0]);

    fs::write(plain.scratch_dir().join("holdfast.toml"), "search.index = false").unwrap();
    plain.start_and_wait().await;
    assert!(!extensions_with_word(&plain).contains(&"term".to_owned()));
}

#[tokio::test]
async fn an_erasure_is_not_certified_while_the_store_cannot_be_rewritten() {
    let node = NodePlan::new().start().await;
    let (session, _) = archived_chat(&node).await;
    let obstacle = node.data_dir().join("store.redb.new");
    fs::create_dir(&obstacle).unwrap();
    let request = request_erasure(&node, &session).await;
    let error = until("the error", || async {
        get(&node, &request).await.ok_json()["last_error"].as_str().map(str::to_owned)
    });
    assert!(error.await.contains("cannot rewrite the store"));
    assert_eq!(get(&node, &request).await.ok_json()["certificates"], 0);
    assert_eq!(get(&node, &format!("records/{session}")).await.status, 410);
    fs::remove_dir(obstacle).unwrap();
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!(extensions_with_word(&node), [""; 0]);
}

#[tokio::test]
async fn a_redacted_word_leaves_the_store_within_a_week() {
    let Some(library) = clock::libfaketime_path() else {
        return eprintln!("\n!!! SKIPPED: libfaketime is missing\n");
    };
    let plan = NodePlan::new();
    let offset = plan.data_dir().with_file_name("offset");
    fs::write(&offset, "+0").unwrap();
    let plan = plan.env("LD_PRELOAD", library.to_str().unwrap()).env("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    let plan = plan.env("NO_FAKE_STAT", "1").env("FAKETIME_TIMESTAMP_FILE", offset.to_str().unwrap());
    let mut node = plan.start().await;
    let (session, seq) = archived_chat(&node).await;
    post(&node, &format!("sessions/{session}/messages/{seq}/redact"), json!({"id": "r-1"})).await.ok_json();
    let journal = format!("records/{session}/transcript");
    until("the redaction", || async { (!get(&node, &journal).await.text.contains(WORD)).then_some(()) })
        .await;
    node.stop().await;
    assert!(extensions_with_word(&node).contains(&"log".to_owned()));
    fs::write(&offset, "+8d").unwrap();
    node.start_and_wait().await;
    until("the rewrite", || ready(node.log().contains("removed from the store's files").then_some(()))).await;
    assert!(
        !extensions_with_word(&node).iter().any(|extension| ["log", "redb"].contains(&extension.as_str()))
    );
}

/// Adds rows of 400 bytes to a stopped store.
async fn add_filler_rows(node: &Node, megabytes: u32) {
    let store = embedded::open(Options::new(node.data_dir())).expect("a stopped store");
    for batch in 0..megabytes {
        let put = |row: u32| Mutation::Put {
            table: Table::Journal,
            partition: format!("filler-{batch:08}").into(),
            clustering: row.to_be_bytes().to_vec().into(),
            value: vec![7; 380].into(),
            timestamp: 1,
        };
        store.write(Batch { mutations: (0..2_500).map(put).collect() }).await.expect("written");
    }
    store.close();
}

/// Sends without a pause until `is_done`, and returns the number of sends and the slowest.
#[expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]
async fn send_until(node: &Node, is_done: impl Fn(u32) -> bool) -> (u32, Duration) {
    let mut customer = Customer::create(node, "support").await;
    let (mut sends, mut slowest) = (0, Duration::ZERO);
    while !is_done(sends) {
        // A customer may send only so many messages at once.
        if sends % 50 == 49 {
            customer = Customer::create(node, "support").await;
        }
        let began = std::time::Instant::now();
        customer.send(&format!("m{sends}"), "hello").await.ok_json();
        (sends, slowest) = (sends + 1, slowest.max(began.elapsed()));
    }
    (sends, slowest)
}

#[tokio::test]
#[ignore = "a benchmark"]
async fn the_duration_of_a_rewrite_and_the_slowest_send() {
    for megabytes in [20, 200] {
        let plan = NodePlan::new();
        let mut node = plan.start().await;
        let (session, _) = archived_chat(&node).await;
        node.stop().await;
        add_filler_rows(&node, megabytes).await;
        node.start_and_wait().await;
        let before = send_until(&node, |sends| sends == 500).await;
        let request = request_erasure(&node, &session).await;
        let logged =
            || node.log().lines().find(|line| line.contains("removed from the store")).map(str::to_owned);
        let during = send_until(&node, |_| logged().is_some()).await;
        until_within(Duration::from_secs(60), "the certificate", || is_complete(&node, &request)).await;
        println!(
            "{megabytes} MB: sends and the slowest: {before:?} before, {during:?} during\n{:?}",
            logged()
        );
    }
}
