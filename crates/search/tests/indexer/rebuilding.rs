//! When and how the index is rebuilt.

use std::fs;
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_search::indexer::{DocumentKind, Status};
use holdfast_shard_api::background::SourceError;
use holdfast_store::changes::ChangeState;

use crate::conversation::Conversation;
use crate::node::{DAY_MS, Node, START_TIME};

/// Conversations 1, 2 and 3, which are 2, 20 and 50 days old.
async fn three_aged_sessions(node: &Node) -> [Conversation; 3] {
    let aged = |(number, days): (u128, u64)| {
        Conversation::new(number, Time(START_TIME.0 - days * DAY_MS)).with_message("hello")
    };
    let conversations = [(1, 2), (2, 20), (3, 50)].map(aged);
    node.store(&conversations).await;
    conversations
}

#[tokio::test]
async fn only_an_unusable_index_is_rebuilt_at_the_start() {
    type Damage = fn(&mut Node);
    let changes: [(usize, Damage); 5] = [
        (0, |_| {}),
        (1, |node| fs::remove_dir_all(&node.options.directory).unwrap()),
        (1, |node| {
            let name = node.files().0.into_iter().find(|name| name.ends_with(".idx")).unwrap();
            fs::write(node.options.directory.join(name), "damaged").unwrap();
        }),
        (1, |node| node.options.secret = [2; 32]),
        (1, |node| node.advance_clock(36 * DAY_MS)),
    ];
    let mut node = Node::new();
    let [first, _, last] = three_aged_sessions(&node).await;
    node.start_and_complete().await;
    for (index, (reads, change)) in changes.into_iter().enumerate() {
        node.stop().await;
        let before = node.read_count(&last);
        change(&mut node);
        if index == 4 {
            // The row that announced this erasure has expired.
            node.source.journals.lock().remove(&first.id);
        }
        node.start_and_complete().await;
        let found = node.search(DocumentKind::Conversation, "hello").await.unwrap();
        assert_eq!(
            (found.page.total, found.complete_from),
            (if index == 4 { 2 } else { 3 }, None),
            "change {index}"
        );
        assert_eq!(node.read_count(&last) - before, reads, "change {index}");
    }
    node.stop().await;
}

#[tokio::test]
async fn a_restart_does_not_repeat_the_rebuild() {
    let mut node = Node::new();
    let recent = Conversation::new(1, START_TIME).with_message("hello");
    node.store(std::slice::from_ref(&recent)).await;
    node.start_and_complete().await;
    node.stop().await;
    node.publish(&Conversation::new(2, node.now()).with_message("news"), ChangeState::Open).await;
    node.start();
    node.wait_for_hits("news", &[2]).await;
    assert_eq!(node.read_count(&recent), 1);
    node.stop().await;
}

#[tokio::test]
async fn an_index_that_is_deleted_while_open_is_rebuilt() {
    let mut node = Node::new();
    let [first, ..] = three_aged_sessions(&node).await;
    node.start_and_complete().await;
    fs::rename(&node.options.directory, node.options.directory.with_extension("deleted")).unwrap();
    node.wait_until("the rebuild", async || {
        node.read_count(&first) == 2 && node.indexer().status() == Status::Complete
    })
    .await;
    node.wait_for_hits("hello", &[1, 2, 3]).await;
    node.stop().await;
}

#[tokio::test]
async fn an_unusable_directory_is_tried_again() {
    let mut node = Node::new();
    three_aged_sessions(&node).await;
    let holder = holdfast_search::Writer::open(&node.options.directory, "another process", None).unwrap();
    node.start();
    let mut other = Node::new();
    other.start_and_complete().await;
    other.stop().await;
    assert_eq!(node.indexer().status(), Status::Unavailable);
    drop(holder);
    node.wait_for_hits("hello", &[1, 2, 3]).await;
    node.stop().await;
}

#[tokio::test]
async fn a_rebuild_starts_with_the_newest_follows_the_feed_and_resumes() {
    let mut node = Node::new();
    let started = |number: u128| Time(START_TIME.0 - 2 * DAY_MS - number as u64 * 1_000);
    let conversations: Vec<_> =
        (1..=520).map(|it| Conversation::new(it, started(it)).with_message("hello")).collect();
    node.store(&conversations[..260]).await;
    node.store(&conversations[260..]).await;
    let newest = &conversations[0];
    let oldest = &conversations[519];
    node.source.journals.lock().insert(oldest.id, Err(SourceError::Unavailable("no owner".into())));
    node.start();
    let total = async |node: &Node| {
        node.search(DocumentKind::Conversation, "hello").await.map(|found| found.page.total)
    };
    node.wait_until("all but the oldest", async || total(&node).await == Some(519)).await;
    node.publish(&Conversation::new(999, START_TIME).with_message("news"), ChangeState::Open).await;
    node.wait_for_hits("news", &[999]).await;
    let complete_from =
        node.search(DocumentKind::Conversation, "hello").await.unwrap().complete_from.unwrap();
    assert!(oldest.started.0 < complete_from && complete_from < newest.started.0);
    assert_eq!(node.indexer().status(), Status::Rebuilding);

    node.stop().await;
    node.store(std::slice::from_ref(oldest)).await;
    node.start_and_complete().await;
    assert_eq!((total(&node).await, node.read_count(newest)), (Some(520), 1));
    node.stop().await;
}

#[tokio::test]
async fn max_age_removes_old_conversations_and_can_be_raised() {
    let mut node = Node::new();
    let [_, _, oldest] = three_aged_sessions(&node).await;
    node.options.max_age = Some(Duration::from_millis(21 * DAY_MS));
    node.start_and_complete().await;
    node.publish(&oldest, ChangeState::Archived).await;
    node.publish(&Conversation::new(4, START_TIME).with_message("hello"), ChangeState::Archived).await;
    node.wait_for_hits("hello", &[4, 1, 2]).await;
    node.advance_clock(2 * DAY_MS);
    node.wait_for_hits("hello", &[4, 1]).await;

    node.stop().await;
    node.options.max_age = None;
    node.start();
    node.wait_for_hits("hello", &[4, 1, 2, 3]).await;
    node.stop().await;
}
