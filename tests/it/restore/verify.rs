//! `holdfast store verify` on a store whose rows were changed while the node was stopped.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::journal::keys;
use holdfast_store::journal::record::part_key;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table};

use super::expect_command;
use super::story::{chat_with_message, closed_chat, erase_contact};
use crate::support::Node;

async fn overwrite_record_events(node: &mut Node, session: &str) {
    assert!(node.stop().await.success());
    let put = Mutation::Put {
        table: Table::Records,
        partition: keys::journal(&JournalId::Session(SessionId::parse(session).expect("an id"))).into(),
        clustering: part_key(1),
        value: Bytes::from_static(b"something else"),
        timestamp: 1,
    };
    let rows = embedded::open(Options::new(node.data_dir())).expect("the store");
    rows.write(Batch { mutations: vec![put] }).await.expect("written");
    rows.close();
    drop(rows);
    node.start_and_wait().await;
}

#[tokio::test]
async fn verify_deletes_rows_beneath_a_marker_and_reports_damaged_records() {
    let mut node = Node::start().await;
    chat_with_message(&node, "support", "open").await;
    let damaged = closed_chat(&node, "damaged").await.0.session;
    let erased = closed_chat(&node, "erased").await.0.session;
    erase_contact(&node, &erased).await;
    // A restart repeats a request that has only just completed. After the next one, it has left the queue.
    erase_contact(&node, &closed_chat(&node, "next").await.0.session).await;

    overwrite_record_events(&mut node, &erased).await;
    expect_command(
        &node,
        "store verify",
        1,
        &format!("{erased}: it is erased, but rows remained in records"),
    )
    .await;
    expect_command(&node, "store verify --repair", 0, "1 repaired").await;
    expect_command(&node, "store verify", 0, "2 intact, 2 erased").await;

    overwrite_record_events(&mut node, &damaged).await;
    expect_command(&node, "store verify --repair", 1, &format!("Conversation {damaged}:")).await;
}
