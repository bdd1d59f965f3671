//! Event webhooks: order, batched progress, dormancy, archiving, failure and replay.

use std::sync::Arc;

use holdfast_base::types::{Audience, Seq, SessionId};
use holdfast_domain::session::event::{DeliveryOutcome, UndeliveredReason};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::RecordQuery;
use holdfast_shard_api::messaging::delivery::Outcome;
use parking_lot::Mutex;

use super::super::harness::{Node, auditor, customer, expect_accepted, run_process, session, staff};
use super::{Fixture, WEBHOOK_CONFIG, accept, configure, delivery_records, is_archived, is_listed};
use crate::services::recovery::WOKEN_JOURNALS_MAX;

fn unavailable() -> Outcome {
    Outcome::retry(UndeliveredReason::Unavailable)
}

async fn send_message(node: &Node, id: SessionId, text: &str) -> u64 {
    expect_accepted(&node.send_text(&customer(), id, (text, None, text)).await).0
}

/// A conversation with one message, which has stopped.
async fn run_short_chat(node: &Node, id: SessionId) {
    expect_accepted(&node.create(id).await);
    send_message(node, id, "only").await;
    expect_accepted(&node.submit(&customer(), id, ("bye", None, Act::Close)).await);
}

async fn undelivered(node: &Node) -> Vec<SessionId> {
    let query = RecordQuery { undelivered: Some("crm".into()), limit: 10, ..RecordQuery::default() };
    node.router.records(auditor(), query).await.unwrap().heads.into_iter().map(|(id, _)| id).collect()
}

#[test]
fn a_webhook_gets_a_backlog_in_order_and_its_progress_is_recorded_in_batches() {
    let world = Fixture::new();
    let id = session(1);
    run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        world.port.hold(true);
        expect_accepted(&node.create(id).await);
        let mut seqs = Vec::new();
        // More than the owner keeps in memory.
        for number in 0..80 {
            seqs.push(send_message(&node, id, &number.to_string()).await);
        }
        expect_accepted(
            &node.submit(&auditor(), id, ("aside", None, Act::message("internal", Audience::Staff))).await,
        );
        assert_eq!(world.wait_for_calls(1, 0).await.len(), 1, "one request is in flight");
        world.port.hold(false);
        let recorded =
            async || delivery_records(&node, id).await.iter().map(|record| record.seq.0).collect::<Vec<_>>();
        world.wait_for_calls(80, 0).await;
        world.advance_until("the last record", 500, async || recorded().await.last() == seqs.last()).await;
        assert_eq!(world.port.calls().iter().map(|call| call.seq).collect::<Vec<_>>(), seqs);
        assert!(recorded().await.ends_with(&[seqs[31], seqs[63], seqs[79]]), "{:?}", recorded().await);
    });
}

#[test]
fn a_stopped_session_is_dormant_while_its_webhook_is_down_and_archived_after_a_restart() {
    let world = Fixture::new();
    let id = session(1);
    world.port.respond(|_| unavailable());
    run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        run_short_chat(&node, id).await;
        world.advance_until("dormancy", 100, async || !is_listed(&node, id).await).await;
        let before = world.port.calls().len();
        world.wait_for_calls(before + 3, 500).await;
        assert!(world.port.texts().iter().all(|text| text == "only"), "nothing overtakes the first event");
        assert!(!is_archived(&node, id).await);
    });
    world.disk.kill();
    world.port.respond(accept);
    let before = world.port.calls().len();
    run_process(async {
        let (node, _) = world.start_node("").await;
        world.advance_until("the record", 500, async || is_archived(&node, id).await).await;
        assert_eq!(world.port.texts()[before..], ["only", ""]);
        assert_eq!(undelivered(&node).await, []);
    });
}

#[test]
fn overdue_retries_are_loaded_a_few_at_a_time_and_hanging_ones_do_not_block_the_rest() {
    let world = Fixture::new();
    let ids: Vec<_> = (0..WOKEN_JOURNALS_MAX as u64 + 40).map(session).collect();
    let retry_after = Some(std::time::Duration::from_secs(600));
    world.port.respond(move |_| Outcome::Retry { cause: UndeliveredReason::Unavailable.into(), retry_after });
    run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        for id in &ids {
            run_short_chat(&node, *id).await;
        }
        for id in &ids {
            world.advance_until("dormancy", 100, async || !is_listed(&node, *id).await).await;
        }
    });
    world.disk.kill();
    world.clock.advance(3_600_000);
    world.port.hold(true);
    let before = world.port.calls().len();
    run_process(async {
        let times = Arc::new(Mutex::new(Vec::new()));
        let runtime = world.clock.runtime();
        let noted = times.clone();
        let began = runtime.now();
        world.port.respond(move |call| {
            noted.lock().push(runtime.now().since(began));
            accept(call)
        });
        let (node, _) = world.start_node("").await;
        world.wait_for_calls(before + WOKEN_JOURNALS_MAX, 0).await;
        world.wait_for_calls(before + ids.len(), 100).await;
        let first_beyond = times.lock()[WOKEN_JOURNALS_MAX];
        assert!(first_beyond >= 4_900, "loaded after {first_beyond} ms, before any permit had expired");
        world.port.hold(false);
        for id in &ids {
            world.advance_until("the record", 100, async || is_archived(&node, *id).await).await;
        }
    });
}

#[test]
fn a_webhook_fails_after_retry_for_and_is_listed_until_it_is_replayed() {
    let world = Fixture::new();
    let id = session(1);
    world.port.respond(|_| unavailable());
    run_process(async {
        let (node, _) = world.start_node(&[WEBHOOK_CONFIG, "retry_for = \"20s\""].concat()).await;
        run_short_chat(&node, id).await;
        world
            .advance_until("the list", 500, async || {
                is_archived(&node, id).await && undelivered(&node).await == [id]
            })
            .await;
        let last = delivery_records(&node, id).await.pop().unwrap();
        assert_eq!((last.outcome, last.reason), (DeliveryOutcome::Failed, Some(UndeliveredReason::Expired)));

        let head = node.router.summary(auditor(), id).await.unwrap().head;
        let first = world.port.calls().remove(0);
        let failed = node.router.clone().replay_webhook("crm".into(), head.clone(), Seq(1)).await.unwrap();
        assert_eq!(
            (failed.sent_count, failed.next_seq, undelivered(&node).await),
            (0, Some(Seq(first.seq)), vec![id])
        );
        world.port.respond(accept);
        let before = world.port.calls().len();
        let replayed = node.router.clone().replay_webhook("crm".into(), head, Seq(first.seq)).await.unwrap();
        assert_eq!((replayed.sent_count, replayed.next_seq, undelivered(&node).await), (2, None, vec![]));
        assert_eq!(world.port.calls()[before].id, first.id);
    });
}

#[test]
fn a_webhook_that_is_gone_or_removed_does_not_delay_archiving() {
    let (world, [gone, removed]) = (Fixture::new(), [session(1), session(2)]);
    world.port.respond(move |call| if call.attempt.session == gone { Outcome::Gone } else { unavailable() });
    run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        run_short_chat(&node, gone).await;
        world.advance_until("the first record", 0, async || is_archived(&node, gone).await).await;
        assert_eq!(world.port.texts(), ["only"]);
        run_short_chat(&node, removed).await;
        world.wait_for_calls(2, 0).await;
        configure(&node, "").await;
        world
            .advance_until("the list", 500, async || {
                is_archived(&node, removed).await && undelivered(&node).await == [removed]
            })
            .await;
        assert_eq!(
            delivery_records(&node, removed).await.pop().unwrap().reason,
            Some(UndeliveredReason::Unconfigured)
        );
    });
}

#[test]
fn a_replay_withholds_a_retracted_message_from_the_customers_view() {
    let world = Fixture::new();
    let id = session(1);
    run_process(async {
        let (node, _) = world.start_node("").await;
        let without_flow = super::center_with_agents()
            .replace("[service.support]\n", "[service.support]\nretract_within = '15m'\n");
        node.router.apply_center(node.router.center().version, without_flow).await.unwrap();
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        let (seq, _) =
            expect_accepted(&node.send_text(&staff("ann"), id, ("oops", None, "wrong chat")).await);
        send_message(&node, id, "kept").await;
        expect_accepted(
            &node.submit(&staff("ann"), id, ("undo", None, Act::Retract { seq: Seq(seq) })).await,
        );
        configure(&node, WEBHOOK_CONFIG).await;
        let head = node.router.summary(auditor(), id).await.unwrap().head;
        node.router.clone().replay_webhook("crm".into(), head, Seq(1)).await.unwrap();
        let calls = world.port.calls();
        let texts = calls.iter().filter(|call| call.seq >= seq).map(|call| call.text.as_str());
        assert_eq!(Vec::from_iter(texts), ["kept"]);
    });
}

#[test]
fn an_erasure_abandons_pending_webhooks_before_and_after_the_stop() {
    let world = Fixture::new();
    world.port.respond(|_| Outcome::retry(UndeliveredReason::Unavailable));
    run_process(async {
        let (node, _) = world.start_node(WEBHOOK_CONFIG).await;
        let open = session(1);
        let closed = session(2);
        for id in [open, closed] {
            expect_accepted(&node.create(id).await);
            expect_accepted(&node.send_text(&customer(), id, ("m1", None, "secret")).await);
        }
        expect_accepted(&node.submit(&customer(), closed, ("bye", None, Act::Close)).await);
        world.wait_for_calls(2, 0).await;
        for id in [open, closed] {
            assert!(!is_archived(&node, id).await);
            node.router.eraser().stop(id).await.unwrap();
            assert!(is_archived(&node, id).await);
        }
    });
}
