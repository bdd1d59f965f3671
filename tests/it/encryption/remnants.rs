//! What the files of a node hold of a word: in the search index, and after an erasure or a redaction.

use std::fs;
use std::future::ready;
use std::path::{Path, PathBuf};
use std::time::Duration;

use holdfast_store::rows::embedded::{self, Options, ReadOnlyStore};
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table};
use serde_json::json;

use super::encrypted;
use crate::files::copies;
use crate::released::clock;
use crate::restore::story::{get, post, text};
use crate::support::customer::texts;
use crate::support::node::Plan;
use crate::support::wait::{until, until_within};
use crate::support::{Customer, Node};

/// Not ASCII, so that the index stores its bytes unchanged.
const WORD: &str = "ξψζξφψζφξλ";

/// The files with any of these byte strings.
fn containing(directory: &Path, wanted: &[Vec<u8>]) -> Vec<PathBuf> {
    let escape = |bytes: &Vec<u8>| bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect::<String>();
    let pattern = format!("(?-u){}", wanted.iter().map(escape).collect::<Vec<_>>().join("|"));
    let pattern = regex::bytes::Regex::new(&pattern).expect("a pattern");
    // The indexer may delete a file meanwhile.
    copies(directory)
        .into_iter()
        .filter(|file| pattern.is_match(&fs::read(file).unwrap_or_default()))
        .collect()
}

/// The word as text, and as in the index's dictionary: backwards, with a state after each byte.
fn forms() -> Vec<Vec<u8>> {
    let indexed = WORD.as_bytes()[4..16].iter().rev().flat_map(|byte| [*byte, 0xC0]);
    vec![WORD.into(), indexed.collect()]
}

/// The extensions of the files of the node, in or beside its data directory, that hold the word.
fn exposed(node: &Node) -> Vec<String> {
    let files = containing(node.scratch(), &forms());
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
async fn chat(node: &Node) -> (String, u64) {
    let customer = Customer::create(node, "support").await;
    let seq = customer.send("m1", WORD).await.good()["seq"].as_u64().expect("a seq");
    customer.request("POST", "/files?name=a.txt").text(WORD).send().await.good();
    customer.request("POST", "/close").json(&json!({})).send().await.good();
    let path = format!("sessions/{}", customer.session);
    until("the stop", || async { (get(node, &path).await.json()["state"] == "stopped").then_some(()) }).await;
    wait_for_hits(node, 1).await;
    (customer.session, seq)
}

/// Returns the request's path.
async fn request_erasure(node: &Node, session: &str) -> String {
    let body = json!({"session": session, "reference": "case-1", "confirmed_count": 1});
    let request = node.admin("POST", "/v1/admin/erasures").header("idempotency-key", session).json(&body);
    format!("admin/erasures/{}", text(&request.send().await.good()["id"]))
}

async fn is_complete(node: &Node, request: &str) -> Option<()> {
    (get(node, request).await.good()["status"] == "complete").then_some(())
}

/// The end of the longest row of the records, which in an encrypted store is the ciphertext of the events.
fn stored_record(node: &Node) -> Vec<u8> {
    let store = ReadOnlyStore::open(&node.data()).expect("a stopped store");
    let rows =
        [Table::Records, Table::Journal].map(|table| store.scan(table, None).expect("readable")).concat();
    let longest = rows.into_iter().map(|row| row.value).max_by_key(|value| value.len()).expect("a row");
    longest[longest.len() - 32..].to_vec()
}

#[tokio::test]
async fn after_its_certificate_an_erased_word_is_in_no_file() {
    let mut node = Plan::new().start().await;
    let (session, _) = chat(&node).await;
    // The restart moves the rows from the log into the database.
    node.stop().await;
    node.start_again().await;
    assert_eq!(exposed(&node), ["", "log", "redb", "term"]);
    let kept = Customer::create(&node, "support").await;
    kept.send("m1", "before").await.good();
    let request = request_erasure(&node, &session).await;
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!(exposed(&node), [""; 0]);

    kept.send("m2", "after").await.good();
    node.kill();
    node.start_again().await;
    let texts = texts(&kept.events().await);
    assert!(["before", "after"].iter().all(|sent| texts.iter().any(|text| text == sent)), "{texts:?}");
    assert_eq!(exposed(&node), [""; 0]);
}

#[tokio::test]
async fn with_encryption_a_word_is_never_readable_and_its_ciphertext_is_erased() {
    let mut node = encrypted(Plan::new()).start().await;
    let (session, _) = chat(&node).await;
    assert_eq!(exposed(&node), [""; 0]);
    node.stop().await;
    let ciphertext = [stored_record(&node)];
    node.start_again().await;
    wait_for_hits(&node, 1).await;
    assert!(!node.log().contains("cannot be used"), "the index must be reused: {}", node.log());
    assert!(!containing(&node.data(), &ciphertext).is_empty());

    let request = request_erasure(&node, &session).await;
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!((containing(&node.data(), &ciphertext), exposed(&node)), (Vec::new(), Vec::new()));
    wait_for_hits(&node, 0).await;
}

#[tokio::test]
async fn clear_and_unused_indexes_are_deleted() {
    let mut plain = Plan::new().start().await;
    let mut node = encrypted(Plan::new()).start().await;
    tokio::join!(chat(&plain), chat(&node));
    tokio::join!(plain.stop(), node.stop());
    for directory in [node.data().join("search"), node.scratch().join("data-search")] {
        fs::create_dir_all(&directory).unwrap();
        for file in copies(&plain.data().join("search")) {
            fs::copy(&file, directory.join(file.file_name().unwrap())).unwrap();
        }
    }
    assert_eq!(exposed(&node), ["term"]);
    node.start_again().await;
    wait_for_hits(&node, 1).await;
    assert_eq!(exposed(&node), [""; 0]);

    fs::write(plain.scratch().join("holdfast.toml"), "search.index = false").unwrap();
    plain.start_again().await;
    assert!(!exposed(&plain).contains(&"term".to_owned()));
}

#[tokio::test]
async fn an_erasure_is_not_certified_while_the_store_cannot_be_rewritten() {
    let node = Plan::new().start().await;
    let (session, _) = chat(&node).await;
    let obstacle = node.data().join("store.redb.new");
    fs::create_dir(&obstacle).unwrap();
    let request = request_erasure(&node, &session).await;
    let error = until("the error", || async {
        get(&node, &request).await.good()["last_error"].as_str().map(str::to_owned)
    });
    assert!(error.await.contains("cannot rewrite the store"));
    assert_eq!(get(&node, &request).await.good()["certificates"], 0);
    assert_eq!(get(&node, &format!("records/{session}")).await.status, 410);
    fs::remove_dir(obstacle).unwrap();
    until("the certificate", || is_complete(&node, &request)).await;
    assert_eq!(exposed(&node), [""; 0]);
}

#[tokio::test]
async fn a_redacted_word_leaves_the_store_within_a_week() {
    let Some(library) = clock::library() else { return eprintln!("\n!!! SKIPPED: libfaketime is missing\n") };
    let plan = Plan::new();
    let offset = plan.data().with_file_name("offset");
    fs::write(&offset, "+0").unwrap();
    let plan = plan.set("LD_PRELOAD", library.to_str().unwrap()).set("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    let plan = plan.set("NO_FAKE_STAT", "1").set("FAKETIME_TIMESTAMP_FILE", offset.to_str().unwrap());
    let mut node = plan.start().await;
    let (session, seq) = chat(&node).await;
    post(&node, &format!("sessions/{session}/messages/{seq}/redact"), json!({"id": "r-1"})).await.good();
    let journal = format!("records/{session}/transcript");
    until("the redaction", || async { (!get(&node, &journal).await.text.contains(WORD)).then_some(()) })
        .await;
    node.stop().await;
    assert!(exposed(&node).contains(&"log".to_owned()));
    fs::write(&offset, "+8d").unwrap();
    node.start_again().await;
    until("the rewrite", || ready(node.log().contains("removed from the store's files").then_some(()))).await;
    assert!(!exposed(&node).iter().any(|extension| ["log", "redb"].contains(&extension.as_str())));
}

/// Adds rows of 400 bytes to a stopped store.
async fn fill(node: &Node, megabytes: u32) {
    let store = embedded::open(Options::new(node.data())).expect("a stopped store");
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
        customer.send(&format!("m{sends}"), "hello").await.good();
        (sends, slowest) = (sends + 1, slowest.max(began.elapsed()));
    }
    (sends, slowest)
}

#[tokio::test]
#[ignore = "a benchmark"]
async fn the_duration_of_a_rewrite_and_the_slowest_send() {
    for megabytes in [20, 200] {
        let plan = Plan::new();
        let mut node = plan.start().await;
        let (session, _) = chat(&node).await;
        node.stop().await;
        fill(&node, megabytes).await;
        node.start_again().await;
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
