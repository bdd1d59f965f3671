//! Rows and files that were altered while the node was stopped.

use std::fs;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::journal::keys;
use holdfast_store::rows::contract::{put_at, whole_partition};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Rows, Table};

use super::formats::flipped;
use super::with_encryption;
use crate::files::files_below;
use crate::restore::expect_command;
use crate::restore::story::{chat_with_message, closed_chat, contact_of, erase_contact, get, text};
use crate::support::http::http_request;
use crate::support::node::NodePlan;
use crate::support::{Customer, Node};

fn journal(customer: &Customer) -> JournalId {
    JournalId::Session(SessionId::parse(&customer.session).expect("an id"))
}

/// Alters one row of a partition, counted from its end, if it exists.
async fn alter_row(store: &dyn Rows, table: Table, partition: Bytes, from_end: usize) {
    let rows = store.read(whole_partition(table, &partition)).await.expect("read").rows;
    if let Some(row) = rows.iter().rev().nth(from_end) {
        let put = put_at(table, &partition, &row.clustering, (&flipped(&row.value, 5), i64::MAX - 2));
        store.write(Batch { mutations: vec![put] }).await.expect("written");
    }
}

async fn has_failures(node: &Node) -> bool {
    !node.ops_request("GET", "/metrics").send().await.text.contains("holdfast_decryption_failures_total 0\n")
}

#[tokio::test]
async fn a_damaged_row_is_reported_and_affects_only_its_conversation() {
    let mut node = with_encryption(NodePlan::new()).start().await;
    let (part, _) = closed_chat(&node, "part").await;
    let (record, _) = closed_chat(&node, "record").await;
    let (head, _) = closed_chat(&node, "head").await;
    let (open, _) = chat_with_message(&node, "support", "open").await;
    let (intact, _) = chat_with_message(&node, "support", "intact").await;
    contact_of(&node, &open.session).await;
    assert!(!has_failures(&node).await);
    node.stop().await;
    let store = embedded::open(Options::new(node.data_dir())).unwrap();
    alter_row(&*store, Table::Records, keys::journal(&journal(&part)).into(), 0).await;
    alter_row(&*store, Table::Records, keys::journal(&journal(&record)).into(), 1).await;
    alter_row(&*store, Table::RecordHeads, keys::journal(&journal(&head)).into(), 0).await;
    // If the last event counted as missing, the conversation would continue without it.
    alter_row(&*store, Table::Journal, keys::segment_partition(&journal(&open), 0), 0).await;
    for shard in 0..holdfast_base::limits::DEFAULT_SHARD_COUNT {
        alter_row(&*store, Table::ActiveSessions, keys::shard(shard), 0).await;
    }
    store.close();
    drop(store);
    node.start_and_wait().await;

    intact.send("m2", "still here").await.ok_json();
    assert_eq!(open.send("m2", "hello").await.error_code(), "quarantined");
    assert!(has_failures(&node).await);
    expect_command(&node, "store verify", 1, "4 damaged").await;
    erase_contact(&node, &part.session).await;
    assert_eq!(get(&node, &format!("records/{}/transcript", part.session)).await.status, 410);
}

#[tokio::test]
async fn the_download_of_a_damaged_file_fails() {
    let node = with_encryption(NodePlan::new()).start().await;
    let customer = Customer::create(&node, "support").await;
    let content = "0123456789".repeat(20_000);
    let sent = customer.request("POST", "/files?name=a.txt").text(content.clone()).send().await.ok_json();
    let link = customer.request("GET", &format!("/files/{}", sent["seq"])).send().await.ok_json();
    let download = || http_request("GET", &format!("{}{}", node.public_url(), text(&link["url"])));
    assert!(download().send().await.text == content);
    assert!(download().header("range", "bytes=65530-").send().await.text == content[65_530..]);
    let file = files_below(&node.data_dir().join("files")).remove(0);
    let stored = fs::read(&file).unwrap();
    for damaged in [flipped(&stored, 70_000), stored[..65_552].to_vec(), content.into_bytes(), Vec::new()] {
        fs::write(&file, damaged).unwrap();
        assert!(download().try_send().await.is_none());
    }
    assert!(has_failures(&node).await);
}
