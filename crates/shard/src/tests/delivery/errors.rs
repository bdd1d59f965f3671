//! Errors of a channel that are ambiguous or arrive in a receipt, cancellation, and events after the stop.

use futures_util::future::join;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{EventKind, ReceiptStatus, UndeliveredReason};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::RecordQuery;
use holdfast_shard_api::messaging::delivery::Outcome;
use holdfast_shard_api::messaging::inbound::{
    DropReason, InboundAck, InboundKind, InboundMessage, InboundReceipt,
};

use super::super::harness::{Node, auditor, expect_accepted, run_process};
use super::channel::reply;
use super::{CHANNEL_CONFIG, Fixture, accept, is_archived, open_on_channel, receive};

/// A receipt that names only the provider's id of a request.
async fn send_receipt(node: &Node, request: &str, status: ReceiptStatus, retries: u32) -> InboundAck {
    let target = format!("p-{request}");
    let reason = Some(UndeliveredReason::RateLimited);
    let receipt = InboundReceipt {
        status,
        target: Some(target.clone()),
        correlation: None,
        covers_until: None,
        reason,
        error_code: None,
        retries_max: retries,
    };
    receive(&*node.router, 1, &target, InboundKind::Receipt(receipt)).await
}

fn message(text: &str) -> InboundMessage {
    InboundMessage { text: text.into(), ..InboundMessage::default() }
}

async fn echo(node: &Node, id: &str, text: &str) -> InboundAck {
    receive(&*node.router, 1, id, InboundKind::Echo { message: message(text), correlation: None }).await
}

async fn undelivered(node: &Node) -> Vec<SessionId> {
    let query = RecordQuery { undelivered: Some("sms".into()), limit: 10, ..RecordQuery::default() };
    node.router.records(auditor(), query).await.unwrap().heads.iter().map(|(id, _)| *id).collect()
}

async fn send_customer_message(node: &Node, id: &str) -> SessionId {
    match receive(&*node.router, 1, id, InboundKind::Message(message("Me again"))).await {
        InboundAck::Stored(Some(session)) => session,
        other => panic!("{other:?}"),
    }
}

impl Fixture {
    async fn archive(&self, node: &Node, id: SessionId) {
        expect_accepted(&node.submit(&auditor(), id, ("close", None, Act::Close)).await);
        self.advance_until("the record", 2_000, async || is_archived(node, id).await).await;
    }
}

#[test]
fn an_ambiguous_error_fails_the_message_after_four_attempts() {
    let rejected = ["Retrying Unavailable", "Failed Unavailable", "Sent"];
    let unknown = ["Unknown Unavailable", "Retrying! Timeout", "Failed Unavailable", "Sent"];
    for (may_be_sent, expected) in [(false, &rejected[..]), (true, &unknown[..])] {
        let world = Fixture::new();
        let error = Outcome::Ambiguous { cause: UndeliveredReason::Unavailable.into(), may_be_sent };
        world.port.respond(move |call| if call.text == "bad" { error.clone() } else { accept(call) });
        run_process(async {
            let (node, _) = world.start_node(CHANNEL_CONFIG).await;
            let id = open_on_channel(&*node.router, 1).await;
            reply(&node, id, "bad").await;
            reply(&node, id, "good").await;
            assert_eq!(world.wait_for_outcomes(&node, id, expected.len(), 200).await, expected);
            assert_eq!(world.port.texts(), ["bad", "bad", "bad", "bad", "good"]);
        });
    }
}

#[test]
fn a_temporary_error_in_a_receipt_is_retried_up_to_its_limit_unless_the_message_was_split() {
    let world = Fixture::new();
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        reply(&node, id, "throttled").await;
        for attempt in 0..3 {
            world.wait_for_outcomes(&node, id, 2 * attempt + 1, 200).await;
            assert_eq!(undelivered(&node).await, []);
            send_receipt(&node, &world.port.calls()[attempt].id, ReceiptStatus::Failed, 2).await;
        }
        world.advance_until("the failure", 0, async || undelivered(&node).await == [id]).await;
        let split = reply(&node, id, "a|b").await;
        world.wait_for_outcomes(&node, id, 7, 0).await;
        send_receipt(&node, &format!("{id}.{split}.1"), ReceiptStatus::Failed, 2).await;
        let last = node.events(id).await.unwrap().pop().unwrap();
        assert!(matches!(&last.kind, EventKind::DeliveryStatus(status) if status.seq == Seq(split)));
        assert_eq!(world.port.texts(), ["throttled", "throttled", "throttled", "a|b", "a|b"]);
    });
}

#[test]
fn a_waiting_message_can_be_canceled_but_not_one_that_is_being_sent() {
    let world = Fixture::new();
    world.port.hold(true);
    world.port.respond(|call| match call.text.as_str() {
        "stuck" => Outcome::retry(UndeliveredReason::Unavailable),
        _ => accept(call),
    });
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        let cancel = async |seq: u64| {
            node.submit(&auditor(), id, (&format!("cancel-{seq}"), None, Act::Retract { seq: Seq(seq) }))
                .await
        };
        let stuck = reply(&node, id, "stuck").await;
        let second = reply(&node, id, "second").await;
        reply(&node, id, "third").await;
        world.wait_for_calls(1, 0).await;
        assert_eq!(cancel(stuck).await, Err(Rejection::AlreadySent.into()));
        assert!(!expect_accepted(&cancel(second).await).1 && expect_accepted(&cancel(second).await).1);
        world.port.hold(false);
        world.advance_until("the cancellation", 0, async || cancel(stuck).await.is_ok()).await;
        let expected = ["Skipped Cancelled", "Retrying Unavailable", "Skipped Cancelled", "Sent"];
        assert_eq!(world.wait_for_outcomes(&node, id, 4, 0).await, expected);
        assert!(!world.port.texts().contains(&"second".to_owned()));
    });
}

#[test]
fn a_late_failure_is_listed_although_the_address_has_newer_conversations() {
    let world = Fixture::new();
    let (id, open) = run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        let request = format!("{id}.{}.0", reply(&node, id, "answer").await);
        world.archive(&node, id).await;
        for name in ["second", "third"] {
            world.archive(&node, send_customer_message(&node, name).await).await;
        }
        let open = send_customer_message(&node, "fourth").await;
        world.clock.advance(72 * 3_600_000);
        let delivered = send_receipt(&node, &request, ReceiptStatus::Delivered, 0).await;
        assert_eq!(delivered, InboundAck::Dropped(DropReason::Unmatched), "progress is not stored");
        assert_eq!(
            send_receipt(&node, &request, ReceiptStatus::Failed, 8).await,
            InboundAck::Stored(Some(id))
        );
        assert_eq!(undelivered(&node).await, [id]);
        assert_eq!(send_receipt(&node, &request, ReceiptStatus::Failed, 8).await, InboundAck::Duplicate(id));
        let is_resolved = async || {
            let last = node.events(id).await.unwrap().pop().unwrap();
            matches!(last.kind, EventKind::FollowUpResolved(_))
        };
        world.advance_until("the wait to move to the open conversation", 0, is_resolved).await;
        (id, open)
    });
    world.disk.kill();
    run_process(async {
        let (node, _) = world.start_node("").await;
        let events = node.events(id).await.unwrap();
        let [failure, last] = events.last_chunk::<2>().unwrap().each_ref().map(|event| &event.kind);
        assert!(matches!(failure, EventKind::DeliveryStatus(it) if it.status == ReceiptStatus::Failed));
        assert!(matches!(last, EventKind::FollowUpResolved(it) if it.replied_in == Some(open)));
        assert_eq!(undelivered(&node).await, [id]);
    });
}

#[test]
fn a_late_echo_clears_an_unknown_outcome_and_is_no_message_of_the_next_conversation() {
    for has_successor in [false, true] {
        let world = Fixture::new();
        world.port.respond_first(vec![Outcome::Unknown]);
        run_process(async {
            let (node, _) = world.start_node(&[CHANNEL_CONFIG, "on_unknown = \"ask\""].concat()).await;
            let id = open_on_channel(&*node.router, 1).await;
            reply(&node, id, "answer").await;
            world.archive(&node, id).await;
            world.advance_until("the failure", 0, async || undelivered(&node).await == [id]).await;
            if has_successor {
                send_customer_message(&node, "next").await;
            }
            assert_eq!(echo(&node, "e1", "answer").await, InboundAck::Stored(Some(id)));
            assert_eq!(undelivered(&node).await, []);
            assert_eq!(echo(&node, "e1", "answer").await, InboundAck::Duplicate(id));
            let external = echo(&node, "e2", "From the app").await;
            assert!(matches!(external, InboundAck::Stored(Some(other)) if other != id));
        });
    }
}

#[test]
fn the_echo_of_a_repeated_request_is_no_external_message() {
    let world = Fixture::new();
    world.port.respond_first(vec![Outcome::Unknown]);
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        reply(&node, id, "answer").await;
        world.wait_for_outcomes(&node, id, 3, 500).await;
        let before = node.events(id).await.unwrap().len();
        echo(&node, "first-copy", "answer").await;
        assert_eq!(node.events(id).await.unwrap().len(), before);
    });
}

#[test]
fn an_unsend_is_stored_while_webhooks_are_pending_and_while_the_record_is_written() {
    let pending = "[webhook.crm]\nurl = 'http://127.0.0.1:9/crm'\nevents = ['closed']\n\
        secret = 'whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA'\n";
    for webhook in ["", pending] {
        let world = Fixture::new();
        world.port.hold(true);
        run_process(async {
            let (node, _) = world.start_node(&[CHANNEL_CONFIG, webhook].concat()).await;
            let id = open_on_channel(&*node.router, 1).await;
            let has_contact =
                async || node.router.summary(auditor(), id).await.unwrap().head.contact_id.is_some();
            world.advance_until("the contact", 0, has_contact).await;
            let unsend = receive(&*node.router, 1, "u1", InboundKind::Unsend { target: "in-1".into() });
            let (closed, unsent) =
                join(node.submit(&auditor(), id, ("close", None, Act::Close)), unsend).await;
            assert!(closed.is_ok() && unsent == InboundAck::Stored(Some(id)), "{unsent:?}");
            world.port.hold(false);
            world.advance_until("the record", 500, async || is_archived(&node, id).await).await;
            let last = node.events(id).await.unwrap().pop().unwrap();
            assert!(matches!(last.kind, EventKind::MessageDeleted(_)), "{last:?}");
        });
    }
}
