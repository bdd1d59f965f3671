//! Deliveries while owners crash, are cut off and drain: nothing is lost, the order holds, and every
//! duplicate on a channel is marked.

use std::collections::BTreeSet;

use futures_util::future::{join, join_all};
use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{DeliveryOutcome, DeliveryRecorded, TargetId, TargetKind};
use holdfast_shard_api::RequestError;

use super::super::super::delivery::{
    CHANNEL_CONFIG, Call, ScriptedPort, WEBHOOK_CONFIG, configure, delivery_records, open_on_channel,
    wait_until,
};
use super::super::super::harness::{Node, auditor};
use super::super::{node_of, run_test, start_fleet_with};

const CONVERSATIONS: u64 = 24;
const REPLIES: usize = 8;

/// Sends replies of two parts each, and returns their positions.
async fn send_replies(node: &Node, id: SessionId, numbers: std::ops::Range<usize>) -> Vec<u64> {
    let mut seqs = Vec::new();
    for number in numbers {
        let name = format!("r{number}");
        loop {
            match node.send_text(&auditor(), id, (&name, None, "one|two")).await {
                Ok(receipt) => break seqs.push(receipt.seq.0),
                Err(RequestError::Unknown | RequestError::Busy { .. }) => {}
                Err(error) => panic!("{name}: {error}"),
            }
        }
    }
    seqs
}

/// The ids in the order of their first attempts.
fn first_attempts<'a>(calls: &[&'a Call]) -> Vec<&'a str> {
    let mut seen = BTreeSet::new();
    calls.iter().map(|call| call.id.as_str()).filter(|id| seen.insert(*id)).collect()
}

/// Checks one conversation, and returns the number of its requests that the channel got more than once.
fn check_deliveries(id: SessionId, seqs: &[u64], calls: &[Call], records: &[DeliveryRecorded]) -> usize {
    let of_kind = |kind: TargetKind| -> Vec<&Call> {
        let is_reply = |call: &&Call| call.attempt.session == id && seqs.contains(&call.seq);
        calls.iter().filter(is_reply).filter(|call| call.attempt.payload.kind() == kind).collect()
    };
    let sent = of_kind(TargetKind::Channel);
    let posted = of_kind(TargetKind::Webhook);
    assert_eq!(first_attempts(&posted), seqs.iter().map(|seq| format!("{id}.{seq}")).collect::<Vec<_>>());
    let parts: Vec<_> = seqs.iter().flat_map(|seq| [0, 1].map(|part| format!("{id}.{seq}.{part}"))).collect();
    assert_eq!(first_attempts(&sent), parts);
    let is_sent =
        |record: &&DeliveryRecorded| record.target == TargetId(1) && record.outcome == DeliveryOutcome::Sent;
    let recorded: Vec<_> = records.iter().filter(is_sent).collect();
    assert_eq!(recorded.len(), parts.len(), "each part is recorded once");
    let is_duplicated = |(part, record): &(&String, &DeliveryRecorded)| {
        let times = sent.iter().filter(|call| call.id == **part).count();
        assert!(times == 1 || record.possibly_duplicated, "{part} was sent {times} times without a mark");
        times > 1
    };
    parts.iter().zip(recorded).filter(is_duplicated).count()
}

#[test]
fn deliveries_survive_takeovers_in_order_and_every_duplicate_is_marked() {
    run_test(async {
        let receiver = ScriptedPort::new();
        let (fleet, store, mut members) = start_fleet_with(&["a", "b", "c", "d"], receiver.clone()).await;
        let entry = node_of(&members[0], &store);
        configure(&entry, &[CHANNEL_CONFIG, WEBHOOK_CONFIG].concat()).await;
        join_all(members.iter().map(|member| member.router.refresh_center())).await;
        let ids = join_all((0..CONVERSATIONS).map(|number| open_on_channel(&*entry.router, number))).await;

        // Every conversation has a request in flight when one owner crashes and another is evicted without
        // knowing it.
        receiver.hold(true);
        let early = join_all(ids.iter().map(|id| send_replies(&entry, *id, 0..REPLIES / 2))).await;
        let in_flight = || {
            receiver.calls().iter().filter(|call| call.attempt.payload.kind() == TargetKind::Channel).count()
        };
        wait_until("the first requests", async || in_flight() == ids.len()).await;
        let orphans = ids.iter().filter(|id| fleet.is_owner("b", **id) || fleet.is_owner("c", **id)).count();
        members[1].kill();
        members[2].set_partitioned(true);
        ["b", "c"].into_iter().for_each(|name| fleet.evict(name));
        receiver.hold(false);
        let late = join_all(ids.iter().map(|id| send_replies(&entry, *id, REPLIES / 2..REPLIES)));
        let (late, ()) = join(late, members[3].drain()).await;

        let mut duplicates = 0;
        for ((id, early), late) in ids.iter().zip(early).zip(late) {
            let seqs = [early, late].concat();
            let is_last = |record: &&DeliveryRecorded| {
                record.seq.0 >= seqs[REPLIES - 1]
                    && record.outcome == DeliveryOutcome::Sent
                    && !record.has_more_parts
            };
            wait_until("both targets", async || {
                delivery_records(&entry, *id).await.iter().filter(is_last).count() == 2
            })
            .await;
            duplicates +=
                check_deliveries(*id, &seqs, &receiver.calls(), &delivery_records(&entry, *id).await);
        }
        assert!(
            orphans > 0 && duplicates > 0,
            "{orphans} conversations lost their owner, {duplicates} duplicates"
        );
    });
}
