//! Sending on a channel: parts, retries, unknown outcomes, receipts that overtake, and releases.

use std::time::Duration;

use holdfast_base::types::{Audience, Seq, SessionId};
use holdfast_domain::session::event::{EventKind, ReceiptStatus, UndeliveredReason};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::messaging::delivery::{Outcome, OutgoingMessage, Payload, Sent};
use holdfast_shard_api::messaging::inbound::{CorrelationId, InboundKind, InboundReceipt};

use super::super::harness::{Node, auditor, expect_accepted, run_process, staff};
use super::{CHANNEL_CONFIG, Call, Fixture, accept, configure, delivery_records, open_on_channel, receive};

pub(super) async fn reply(node: &Node, id: SessionId, text: &str) -> u64 {
    expect_accepted(&node.send_text(&auditor(), id, (&text.replace(' ', "-"), None, text)).await).0
}

async fn receipt(node: &Node, session: SessionId, seq: u64, status: ReceiptStatus) {
    let correlation = Some(CorrelationId { session, seq: Seq(seq), part: 0 });
    let receipt = InboundReceipt {
        status,
        target: None,
        correlation,
        covers_until: None,
        reason: None,
        error_code: None,
        retries_max: 0,
    };
    receive(&*node.router, 1, &format!("out-{seq}"), InboundKind::Receipt(receipt)).await;
}

/// Reports the failure of a part, by its correlation id or by the provider's. Returns whether it was recorded.
async fn report_failure(node: &Node, id: CorrelationId, is_correlated: bool) -> bool {
    let statuses = async || {
        let page = node.router.page(auditor(), id.session, Seq(0), 500).await.unwrap();
        page.events.iter().filter(|event| matches!(event.kind, EventKind::DeliveryStatus(_))).count()
    };
    let before = statuses().await;
    let provider_id = format!("p-{}.{}.{}", id.session, id.seq, id.part);
    let receipt = InboundReceipt {
        status: ReceiptStatus::Failed,
        target: Some(provider_id.clone()),
        correlation: is_correlated.then_some(id),
        covers_until: None,
        reason: None,
        error_code: None,
        retries_max: 0,
    };
    receive(&*node.router, 1, &provider_id, InboundKind::Receipt(receipt)).await;
    statuses().await > before
}

async fn resend(node: &Node, id: SessionId, seq: u64) -> u64 {
    expect_accepted(&node.submit(&auditor(), id, ("again", None, Act::Resend { seq: Seq(seq) })).await).0
}

fn message(call: &Call) -> &OutgoingMessage {
    let Payload::Channel(message) = &call.attempt.payload else { panic!("not for a channel") };
    message
}

impl Fixture {
    /// Waits for this number of records, and describes them. `+` is a part with a successor, `!` a possible
    /// duplicate.
    pub(super) async fn wait_for_outcomes(
        &self,
        node: &Node,
        id: SessionId,
        count: usize,
        step: u64,
    ) -> Vec<String> {
        self.advance_until("the records", step, async || delivery_records(node, id).await.len() >= count)
            .await;
        let describe = |record: &holdfast_domain::session::event::DeliveryRecorded| {
            let more = if record.has_more_parts { "+" } else { "" };
            let doubt = if record.possibly_duplicated { "!" } else { "" };
            let reason = record.reason.map(|reason| format!(" {reason:?}")).unwrap_or_default();
            format!("{:?}{more}{doubt}{reason}", record.outcome)
        };
        delivery_records(node, id).await.iter().map(describe).collect()
    }
}

#[test]
fn parts_are_sent_in_order_with_stable_ids_and_a_permanent_error_lets_the_next_message_proceed() {
    let world = Fixture::new();
    let retry = || Outcome::retry(UndeliveredReason::Unavailable);
    world.port.respond_first(vec![Outcome::failed(UndeliveredReason::Rejected), retry(), retry()]);
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        let bad = reply(&node, id, "bad").await;
        let long = reply(&node, id, "a|b").await;
        let last = reply(&node, id, "c").await;
        let expected = ["Failed Rejected", "Retrying Unavailable", "Sent+", "Sent", "Sent"];
        assert_eq!(world.wait_for_outcomes(&node, id, 5, 200).await, expected);
        let ids = [(bad, 0), (long, 0), (long, 0), (long, 0), (long, 1), (last, 0)];
        let sent: Vec<_> = world.port.calls().into_iter().map(|call| call.id).collect();
        assert_eq!(sent, ids.map(|(seq, part)| format!("{id}.{seq}.{part}")));
    });
}

#[test]
fn an_attempt_names_the_author_the_quote_and_the_last_inbound_message() {
    let world = Fixture::new();
    run_process(async {
        let (node, _) = world.start_node(&CHANNEL_CONFIG.replace("flow = \"quiet\"\n", "")).await;
        let id = open_on_channel(&*node.router, 1).await;
        let first = reply(&node, id, "first").await;
        node.accept_offer("ann", id).await;
        for (name, is_typing) in [("t1", true), ("t2", true), ("t3", false)] {
            expect_accepted(
                &node.submit(&staff("ann"), id, (name, None, Act::Typing { is_typing, preview: None })).await,
            );
        }
        let quote = Act::Send {
            text: "again".into(),
            rich: None,
            audience: Audience::All,
            reply_to: Some(Seq(first)),
        };
        expect_accepted(&node.submit(&staff("ann"), id, ("quote", None, quote)).await);
        world.advance_until("the quote", 0, async || world.port.texts().contains(&"again".to_owned())).await;
        let mut calls = world.port.calls();
        calls.retain(|call| ["first", "again"].contains(&call.text.as_str()));
        let by_key = message(&calls[0]);
        let by_ann = message(&calls[1]);
        assert!(!by_key.is_by_agent && by_key.author.is_none() && by_ann.is_by_agent);
        assert_eq!(by_ann.author.as_ref().unwrap().nick, "ann");
        assert_eq!(by_ann.quoted_provider_id, Some(format!("p-{}", calls[0].id)));
        assert_eq!(
            (by_ann.address.as_str(), by_ann.last_inbound.provider_id.as_deref()),
            ("+15550100001", Some("in-1"))
        );
        assert_eq!(*world.port.typing.lock(), [true, false]);
    });
}

#[test]
fn an_unknown_outcome_is_resolved_by_a_receipt_or_else_sent_again_and_marked() {
    let world = Fixture::new();
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        world.port.respond_first(vec![Outcome::Unknown]);
        let seq = reply(&node, id, "confirmed").await;
        world.wait_for_outcomes(&node, id, 1, 0).await;
        receipt(&node, id, seq, ReceiptStatus::Delivered).await;
        assert_eq!(world.wait_for_outcomes(&node, id, 3, 0).await, ["Unknown Timeout", "Sent+", "Sent"]);

        world.port.respond_first(vec![Outcome::Unknown, Outcome::Unknown]);
        reply(&node, id, "repeated").await;
        assert_eq!(
            world.wait_for_outcomes(&node, id, 6, 500).await[3..],
            ["Unknown Timeout", "Retrying! Timeout", "Sent!"]
        );
        let parts: Vec<_> = world.port.calls().iter().map(|call| message(call).part).collect();
        assert_eq!(parts, [0, 1, 0, 0, 0]);
    });
}

#[test]
fn a_receipt_that_overtakes_the_response_causes_no_second_request() {
    let world = Fixture::new();
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        world.port.hold(true);
        let seq = reply(&node, id, "quick").await;
        world.wait_for_calls(1, 0).await;
        receipt(&node, id, seq, ReceiptStatus::Sent).await;
        world.port.hold(false);
        reply(&node, id, "next").await;
        world.wait_for_calls(2, 0).await;
        assert_eq!(world.port.texts(), ["quick", "next"]);
    });
}

#[test]
fn a_message_waits_for_the_receipt_of_one_that_it_could_overtake() {
    let world = Fixture::new();
    world.port.respond_first(vec![Outcome::Sent(Sent { await_receipt: true, ..Sent::default() })]);
    run_process(async {
        let (node, _) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        let picture = reply(&node, id, "picture").await;
        world.wait_for_outcomes(&node, id, 1, 0).await;
        reply(&node, id, "caption").await;
        assert_eq!(world.port.texts(), ["picture"]);
        receipt(&node, id, picture, ReceiptStatus::Delivered).await;
        assert_eq!(world.wait_for_calls(2, 0).await[1].text, "caption");
    });
}

#[test]
fn after_a_crash_only_the_first_unrecorded_message_is_in_doubt_and_an_agent_can_resend_it() {
    let world = Fixture::new();
    world.port.hold(true);
    let (id, first) = run_process(async {
        let (node, _) = world.start_node(&[CHANNEL_CONFIG, "on_unknown = \"ask\""].concat()).await;
        let id = open_on_channel(&*node.router, 1).await;
        let first = reply(&node, id, "first").await;
        reply(&node, id, "second").await;
        world.wait_for_calls(1, 0).await;
        (id, first)
    });
    world.disk.kill();
    world.port.hold(false);
    run_process(async {
        let (node, _) = world.start_node("").await;
        assert_eq!(
            world.wait_for_outcomes(&node, id, 3, 500).await,
            ["Unknown Timeout", "Failed Timeout", "Sent"]
        );
        let position = resend(&node, id, first).await;
        assert_eq!(world.wait_for_calls(3, 0).await[2].id, format!("{id}.{position}.0"));
        assert_eq!(world.port.texts(), ["first", "second", "first"]);
    });
}

#[test]
fn a_late_failure_of_the_first_attempt_does_not_fail_the_resend() {
    for is_correlated in [true, false] {
        let world = Fixture::new();
        run_process(async {
            let (node, _) = world.start_node(CHANNEL_CONFIG).await;
            let session = open_on_channel(&*node.router, 1).await;
            let fail = |seq, part| {
                report_failure(&node, CorrelationId { session, seq: Seq(seq), part }, is_correlated)
            };
            let first = reply(&node, session, "a|b").await;
            world.wait_for_outcomes(&node, session, 2, 0).await;
            assert!(fail(first, 0).await);
            let second = resend(&node, session, first).await;
            world.wait_for_outcomes(&node, session, 4, 0).await;
            assert!(!fail(first, 1).await, "the resend has replaced this part");
            assert!(fail(second, 1).await, "the resend itself can fail");
        });
    }
}

#[test]
fn a_part_that_was_not_resent_can_still_fail() {
    for is_correlated in [true, false] {
        let world = Fixture::new();
        let mut is_rejected = [false, true].into_iter();
        world.port.respond(move |call| {
            if is_rejected.next() == Some(true) {
                Outcome::failed(UndeliveredReason::Rejected)
            } else {
                accept(call)
            }
        });
        run_process(async {
            let (node, _) = world.start_node(CHANNEL_CONFIG).await;
            let session = open_on_channel(&*node.router, 1).await;
            let seq = reply(&node, session, "a|b").await;
            world.wait_for_outcomes(&node, session, 2, 0).await;
            resend(&node, session, seq).await;
            assert_eq!(
                world.wait_for_outcomes(&node, session, 3, 0).await,
                ["Sent+", "Failed Rejected", "Sent"]
            );
            assert!(
                report_failure(&node, CorrelationId { session, seq: Seq(seq), part: 0 }, is_correlated).await
            );
        });
    }
}

#[test]
fn a_release_waits_for_the_running_request_so_that_it_is_not_repeated() {
    let world = Fixture::new();
    world.port.hold(true);
    let id = run_process(async {
        let (node, shards) = world.start_node(CHANNEL_CONFIG).await;
        let id = open_on_channel(&*node.router, 1).await;
        reply(&node, id, "once").await;
        world.wait_for_calls(1, 0).await;
        let mut stop = Box::pin(shards.stop(Duration::from_secs(30)));
        assert!(
            tokio::time::timeout(Duration::from_millis(50), &mut stop).await.is_err(),
            "the stop must wait"
        );
        world.port.hold(false);
        stop.await;
        id
    });
    world.disk.kill();
    run_process(async {
        let (node, _) = world.start_node("").await;
        assert_eq!(world.wait_for_outcomes(&node, id, 1, 0).await, ["Sent"]);
    });
    assert_eq!(world.port.texts(), ["once"]);
}

#[test]
fn a_message_fails_after_retry_for_or_when_its_channel_is_removed() {
    let world = Fixture::new();
    world.port.respond(|call| {
        if call.text == "fine" { accept(call) } else { Outcome::retry(UndeliveredReason::BadCredentials) }
    });
    run_process(async {
        let (node, _) = world.start_node(&[CHANNEL_CONFIG, "retry_for = \"2m\""].concat()).await;
        let id = open_on_channel(&*node.router, 1).await;
        reply(&node, id, "late").await;
        reply(&node, id, "fine").await;
        world.wait_for_outcomes(&node, id, 1, 0).await;
        assert_eq!(
            world.wait_for_outcomes(&node, id, 3, 2_000).await,
            ["Retrying BadCredentials", "Failed Expired", "Sent"]
        );
        reply(&node, id, "orphan").await;
        world.wait_for_outcomes(&node, id, 4, 0).await;
        configure(&node, CHANNEL_CONFIG.split("[channel.sms]").next().unwrap()).await;
        assert_eq!(world.wait_for_outcomes(&node, id, 5, 0).await[4], "Failed Unconfigured");
    });
}

#[test]
fn texts_that_a_flow_writes_at_once_share_a_request_on_a_channel_with_a_quota() {
    let world = Fixture::new();
    let service = CHANNEL_CONFIG.split("kind = ").next().unwrap().replace("quiet", "chatty");
    let wechat = "kind = 'wechat'\nservice = 'inbox'\napi_url = 'http://127.0.0.1:9'\napp_id = 'wx1'\n\
        account_id = 'gh_1'\napp_secret = '0123456789abcdef0123456789abcdef'\ntoken = '0123456789abcdef'\n\
        aes_key = 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA'\n";
    let flow = "[[flow.chatty]]\nstep = 'a'\nsay = 'One'\n[[flow.chatty]]\nstep = 'b'\nsay = 'Two'\n\
        [[flow.chatty]]\nstep = 'hold'\nwait = '1d'\n[[flow.chatty]]\nstep = 'agent'\nqueue = 'support'\n";
    run_process(async {
        let (node, _) = world.start_node(&[&service, wechat, flow].concat()).await;
        let id = open_on_channel(&*node.router, 1).await;
        assert_eq!(world.wait_for_outcomes(&node, id, 2, 0).await, ["Sent", "Sent"]);
        reply(&node, id, "Three").await;
        let calls = world.wait_for_calls(2, 0).await;
        assert_eq!(world.port.texts(), ["One\n\nTwo", "Three"]);
        assert_eq!(message(&calls[1]).session.send_history().sent_since_inbound, 2);
    });
}
