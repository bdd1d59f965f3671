//! Redactions through real workers: old events, pending deliveries, archiving and the rewrite of a record.

use std::time::Duration;

use futures_util::future::join_all;
use holdfast_base::types::{Audience, JournalId, Seq, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{CharRange, MessageRedacted, UndeliveredReason};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::messaging::delivery::Outcome;
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_store::journal::keys;
use holdfast_store::reading;
use holdfast_store::rows::Table;

use super::super::harness::{Node, auditor, customer, expect_accepted, run_process, session};
use super::channel::reply;
use super::{CHANNEL_CONFIG, Fixture, WEBHOOK_CONFIG, accept, is_archived, is_listed, open_on_channel};

async fn send_message(node: &Node, id: SessionId, text: &str) -> (u64, bool) {
    expect_accepted(&node.send_text(&customer(), id, (&format!("id-{}", text.len()), None, text)).await)
}

async fn redact(
    node: &Node,
    principal: &Principal,
    id: SessionId,
    seq: u64,
    start: u32,
    end: u32,
) -> Result<Receipt, RequestError> {
    let redaction = MessageRedacted::new(Seq(seq), vec![CharRange { start, end }]);
    let act = Act::Redact { redaction, audience: Audience::All };
    node.submit(principal, id, (&format!("redact-{seq}-{start}"), None, act)).await
}

/// The text of an event, on which the owner and background readers must agree.
async fn event_text(node: &Node, id: SessionId, seq: u64) -> String {
    let page = node.router.page(auditor(), id, Seq(seq - 1), 1).await.unwrap();
    let journal = node.router.journals().session_journal(id).await.unwrap().unwrap();
    assert_eq!(*page.events[0], journal.events[usize::try_from(seq).unwrap() - 1]);
    page.events[0].kind.redactable_text().unwrap().to_owned()
}

async fn record_contains(node: &Node, id: SessionId, text: &str) -> bool {
    let partition = keys::journal(&JournalId::Session(id)).into();
    let rows = reading::partition(&*node.store, Table::Records, partition, Default::default()).await.unwrap();
    rows.iter().any(|row| String::from_utf8_lossy(&row.value).contains(text))
}

#[test]
fn a_pending_webhook_and_the_record_get_redacted_text_also_after_a_restart() {
    let world = Fixture::new();
    let id = session(1);
    world.port.respond(|_| Outcome::retry(UndeliveredReason::Unavailable));
    let (old, recent) = run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        expect_accepted(&node.create(id).await);
        let (old, _) = send_message(&node, id, "old secret").await;
        // More than the owner keeps in memory.
        for number in 0..80 {
            expect_accepted(
                &node.send_text(&customer(), id, (&format!("filler-{number}"), None, "filler")).await,
            );
        }
        let (recent, _) = send_message(&node, id, "recent secret").await;
        expect_accepted(&redact(&node, &auditor(), id, old, 4, 10).await);
        assert_eq!(event_text(&node, id, old).await, "old ******");
        assert_eq!(send_message(&node, id, "old secret").await, (old, true), "a retry is still recognized");
        expect_accepted(&node.submit(&customer(), id, ("bye", None, Act::Close)).await);
        expect_accepted(&redact(&node, &auditor(), id, recent, 7, 13).await);
        assert_eq!(event_text(&node, id, recent).await, "recent ******");
        assert!(!is_archived(&node, id).await);
        (old, recent)
    });
    world.disk.kill();
    world.port.respond(accept);
    let before = world.port.calls().len();
    run_process(async {
        let (node, _) = world.start_node("").await;
        world.advance_until("the record", 500, async || is_archived(&node, id).await).await;
        let texts = &world.port.texts()[before..];
        assert_eq!((&texts[0][..], &texts[81][..]), ("old ******", "recent ******"));
        assert_eq!(event_text(&node, id, old).await, "old ******");
        assert!(
            record_contains(&node, id, "recent ******").await && !record_contains(&node, id, "secret").await
        );
        assert_eq!(send_message(&node, id, "recent secret").await, (recent, true));
    });
}

#[test]
fn loading_a_dormant_session_for_a_redaction_does_not_send_the_original() {
    let world = Fixture::new();
    let retry_after = Some(Duration::from_secs(600));
    world.port.respond(move |_| Outcome::Retry { cause: UndeliveredReason::Unavailable.into(), retry_after });
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        let seq = reply(&node, id, "PIN 1234").await;
        world.wait_for_calls(1, 0).await;
        expect_accepted(&node.submit(&auditor(), id, ("close", None, Act::Close)).await);
        world.advance_until("dormancy", 200, async || !is_listed(&node, id).await).await;
        world.port.respond(accept);
        assert_eq!(event_text(&node, id, seq).await, "PIN 1234");
        expect_accepted(&redact(&node, &auditor(), id, seq, 4, 8).await);
        world.wait_for_calls(2, 500).await;
        assert_eq!(world.port.texts(), ["PIN 1234", "PIN ****"]);
    });
}

#[test]
fn concurrent_rewrites_of_one_record_all_take_effect() {
    let world = Fixture::new();
    let id = session(1);
    let seq = run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        expect_accepted(&node.create(id).await);
        let (seq, _) = send_message(&node, id, "0123456789").await;
        expect_accepted(&node.submit(&customer(), id, ("bye", None, Act::Close)).await);
        world.advance_until("the record", 500, async || is_archived(&node, id).await).await;
        let own = auditor();
        let other = Principal { units: vec!["other".into()], ..auditor() };
        assert_eq!(redact(&node, &other, id, seq, 0, 9).await, Err(Rejection::NoSession.into()));
        assert_eq!(redact(&node, &customer(), id, seq, 0, 9).await, Err(Rejection::NotAllowed.into()));
        assert_eq!(redact(&node, &own, id, 999, 0, 9).await, Err(Rejection::NoMessage.into()));
        let all = join_all([0, 2, 4, 6].map(|at| redact(&node, &own, id, seq, at, at + 1))).await;
        assert!(all.iter().all(Result::is_ok), "{all:?}");
        seq
    });
    world.disk.kill();
    run_process(async {
        let (node, _) = world.start_node("").await;
        assert_eq!(event_text(&node, id, seq).await, "*1*3*5*789");
        expect_accepted(&redact(&node, &auditor(), id, seq, 8, 10).await);
        assert!(
            record_contains(&node, id, "*1*3*5*7**").await && !record_contains(&node, id, "012345").await
        );
        assert_eq!(send_message(&node, id, "0123456789").await, (seq, true));
    });
}
