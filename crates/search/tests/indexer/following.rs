//! The indexer as a consumer of the change feed.

use std::sync::atomic::Ordering::Relaxed;

use holdfast_base::types::{AgentId, ContactId, JournalId};
use holdfast_config::center::Center;
use holdfast_domain::contact::{EntryId, ExternalItem};
use holdfast_domain::session::event::EventKind;
use holdfast_search::Request;
use holdfast_search::indexer::{DocumentKind, Search, Status, item_excerpts, parse_query};
use holdfast_shard_api::background::SourceError;
use holdfast_store::changes::{Change, ChangeState, Subject};
use holdfast_store::contacts::{keys, rows};
use holdfast_store::rows::{Mutation, Table};

use crate::conversation::{Conversation, UNIT};
use crate::node::{DAY_MS, HOUR_MS, Node, START_TIME};

#[tokio::test]
async fn the_index_follows_the_feed() {
    let mut node = Node::new();
    node.start_and_complete().await;
    let agent = Subject::Journal(JournalId::Agent(AgentId("ann".into()), 1));
    node.write([node.change_of(agent, ChangeState::Open).put()]).await;
    let first = Conversation::new(1, START_TIME).with_message("hello");
    node.publish(&first, ChangeState::Open).await;
    node.wait_for_hits("hello", &[1]).await;

    let mut first = first.with_message("my secret");
    node.publish(&first, ChangeState::Archived).await;
    node.wait_for_hits("hello secret", &[1]).await;
    let elsewhere =
        Search { kind: DocumentKind::Conversation, units: vec!["sales".into()], request: Request::default() };
    assert_eq!(node.indexer().search(elsewhere).await.unwrap().page.total, 0);

    node.write([node.change(&first, ChangeState::Archived).put()]).await;
    node.publish(&Conversation::new(2, START_TIME.plus(1)).with_message("hello"), ChangeState::Archived)
        .await;
    node.wait_for_hits("hello", &[2, 1]).await;
    assert_eq!(node.read_count(&first), 2, "a change that is indexed needs no read");

    first.events.last_mut().unwrap().kind = EventKind::message("removed");
    node.publish(&first, ChangeState::Redacted).await;
    node.wait_for_hits("removed", &[1]).await;
    node.wait_for_hits("secret", &[]).await;

    node.source.journals.lock().remove(&first.id);
    node.write([node.change(&first, ChangeState::Erased).put()]).await;
    node.wait_for_hits("hello", &[2]).await;
    node.stop().await;
}

#[tokio::test]
async fn a_conversation_that_cannot_be_read_delays_no_other() {
    let mut node = Node::new();
    node.start_and_complete().await;
    let [unavailable, unreadable, short, good] =
        [1, 2, 3, 4].map(|it| Conversation::new(it, START_TIME).with_message("hello"));
    node.source.journals.lock().extend([
        (unavailable.id, Err(SourceError::Unavailable("no owner".into()))),
        (unreadable.id, Err(SourceError::Unreadable("damaged".into()))),
        (short.id, Ok(short.events[..3].to_vec())),
    ]);
    node.write([&unavailable, &unreadable, &short].map(|it| node.change(it, ChangeState::Open).put())).await;
    node.publish(&good, ChangeState::Open).await;
    node.wait_for_hits("hello", &[4]).await;

    node.stop().await;
    node.store(&[unavailable, short]).await;
    node.start();
    node.wait_for_hits("hello", &[1, 3, 4]).await;
    node.stop().await;
}

#[tokio::test]
async fn items_are_indexed_apart_from_conversations() {
    let item = |id, at| ExternalItem {
        id: EntryId(id),
        contact: ContactId([7; 16]),
        unit: UNIT.to_owned(),
        kind: "email".to_owned(),
        at,
        title: "Invoice".to_owned(),
        text: Some("It is overdue".to_owned()),
        url: None,
        content_hash: 1,
    };
    let mut node = Node::new();
    node.write(rows::put_item(&item(1, START_TIME.shifted(-1_000)), 1)).await;
    node.start_and_complete().await;
    let expect = async |numbers: &[u128]| {
        let found = async || node.search(DocumentKind::Item, "overdue invoice").await.unwrap().page.hits;
        node.wait_until("items", async || {
            found().await.iter().map(|hit| u128::from_be_bytes(hit.id)).eq(numbers.to_vec())
        })
        .await;
    };
    expect(&[1]).await;
    node.write(rows::put_item(&item(2, START_TIME), 1)).await;
    node.write([node.change_of(Subject::Item(EntryId(2)), ChangeState::Item).put()]).await;
    expect(&[2, 1]).await;
    node.wait_for_hits("invoice", &[]).await;

    node.write([Mutation::DeletePartition { table: Table::Contacts, partition: keys::item(EntryId(1)) }])
        .await;
    node.write([node.change_of(Subject::Item(EntryId(1)), ChangeState::Erased).put()]).await;
    expect(&[2]).await;
    let query = parse_query("overdue", &Center::default()).unwrap();
    assert_eq!(item_excerpts(&query, &item(2, START_TIME), &Center::default()).unwrap().matching, [1]);
    node.stop().await;
}

#[tokio::test]
async fn the_night_finds_late_rows_and_purges_erased_text() {
    let mut node = Node::new();
    let conversations = [1, 2, 3, 4]
        .map(|number| Conversation::new(number, START_TIME.shifted(-172_800_000)).with_message("hello"));
    node.store(&conversations).await;
    node.start_and_complete().await;
    node.advance_clock(HOUR_MS);
    node.source.journals.lock().remove(&conversations[0].id);
    node.write([node.change(&conversations[0], ChangeState::Erased).put()]).await;
    node.wait_for_hits("hello", &[2, 3, 4]).await;
    let has_deletions = || node.files().0.iter().any(|name| name.ends_with(".del"));
    assert!(has_deletions());

    // The clock of this row's writer is half an hour behind.
    let late = Conversation::new(5, START_TIME.plus(HOUR_MS / 2)).with_message("late");
    node.store(std::slice::from_ref(&late)).await;
    node.write([Change { at: late.started, ..node.change(&late, ChangeState::Archived) }.put()]).await;
    node.publish(&Conversation::new(6, START_TIME).with_message("timely"), ChangeState::Archived).await;
    node.wait_for_hits("timely", &[6]).await;
    assert_eq!(node.read_count(&late), 0);

    node.advance_clock(DAY_MS);
    node.wait_for_hits("late", &[5]).await;
    node.wait_until("the purge", async || !has_deletions()).await;
    node.wait_for_hits("hello", &[2, 3, 4]).await;
    node.stop().await;
}

#[tokio::test]
async fn erased_text_is_purged_on_request_and_when_a_node_returns() {
    let mut node = Node::new();
    let conversations = [1, 2, 3, 4, 5, 6]
        .map(|number| Conversation::new(number, START_TIME.shifted(-172_800_000)).with_message("hello"));
    node.store(&conversations).await;
    node.start_and_complete().await;
    let segments =
        |node: &Node| node.files().0.into_iter().filter(|name| name.ends_with(".term")).collect::<Vec<_>>();
    let is_rewritten = |node: &Node, before: &[String]| {
        segments(node) != before && !node.files().0.iter().any(|name| name.ends_with(".del"))
    };

    // The owner's clock is a minute ahead, so the indexer would not read the row yet.
    let before = segments(&node);
    let change = node.change(&conversations[0], ChangeState::Erased);
    node.source.journals.lock().remove(&conversations[0].id);
    node.write([Change { at: change.at.plus(60_000), ..change }.put()]).await;
    node.indexer().purge().await;
    assert!(is_rewritten(&node, &before));
    node.wait_for_hits("hello", &[2, 3, 4, 5, 6]).await;

    node.stop().await;
    let before = segments(&node);
    node.source.journals.lock().remove(&conversations[1].id);
    node.write([node.change(&conversations[1], ChangeState::Erased).put()]).await;
    node.advance_clock(1_000);
    node.start();
    node.wait_for_hits("hello", &[3, 4, 5, 6]).await;
    node.wait_until("the purge", async || is_rewritten(&node, &before)).await;
    node.stop().await;
}

#[tokio::test]
async fn low_disk_space_pauses_indexing_but_not_searching() {
    let mut node = Node::new();
    node.store(&[Conversation::new(1, START_TIME).with_message("hello")]).await;
    node.start_and_complete().await;
    node.stop().await;
    node.options.reserve_bytes = u64::MAX;
    let new = Conversation::new(2, START_TIME).with_message("hello");
    node.publish(&new, ChangeState::Archived).await;
    node.advance_clock(5 * HOUR_MS);
    node.start_and_complete().await;
    // The tests share the gauge, and only this one is five hours behind.
    let lag = async || (18_000..18_600).contains(&holdfast_metrics::reports().search_lag.get());
    node.wait_until("the lag in the metric", lag).await;
    node.wait_for_hits("hello", &[1]).await;
    assert_eq!(node.read_count(&new), 0);

    node.stop().await;
    node.options.reserve_bytes = 0;
    node.start();
    node.wait_for_hits("hello", &[1, 2]).await;
    node.stop().await;
}

#[tokio::test]
async fn nothing_happens_without_a_configuration_and_an_empty_index_commits_nothing() {
    let mut node = Node::new();
    node.source.version.store(0, Relaxed);
    node.start();
    // Another node completes its index meanwhile.
    let mut other = Node::new();
    other.start_and_complete().await;
    other.stop().await;
    assert!(!other.files().1.contains("payload"));
    assert_eq!(node.indexer().status(), Status::Unavailable);
    assert!(
        node.search(DocumentKind::Conversation, "hello").await.is_none() && !node.options.directory.exists()
    );

    let conversation = Conversation::new(1, START_TIME).with_message("hello");
    node.store(std::slice::from_ref(&conversation)).await;
    node.source.version.store(1, Relaxed);
    node.wait_for_hits("hello", &[1]).await;

    node.stop().await;
}
