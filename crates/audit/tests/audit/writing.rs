//! What is stored, and when.

use holdfast_audit::{Class, Entry, Event, Outcome, QUEUE_ENTRIES_MAX, StoreError};
use holdfast_store::rows::doubles::Fault;

use crate::support::{MARCH_1_MS, Node};

fn outcomes(entries: &[Entry]) -> Vec<(Outcome, &str)> {
    entries.iter().map(|entry| (entry.outcome, entry.detail.as_str())).collect()
}

fn change() -> Event {
    Event::new("agent:sue", "config_change").detail("on version 1")
}

#[tokio::test(start_paused = true)]
async fn a_change_is_announced_before_it_runs_and_its_outcome_follows() {
    let node = Node::start();
    let started = node.log.begin_change(change()).await.unwrap();
    assert_eq!(outcomes(&node.all().await), [(Outcome::Requested, "on version 1")]);
    started.finish(Outcome::Done, Some("version 2".into())).await;
    assert_eq!(
        outcomes(&node.all().await),
        [(Outcome::Done, "version 2"), (Outcome::Requested, "on version 1")]
    );

    drop(node.log.begin_change(change()).await.unwrap());
    node.wait_for_flush().await;
    assert_eq!(node.all().await[0].outcome, Outcome::Unknown, "an interrupted change");
}

#[tokio::test(start_paused = true)]
async fn a_change_does_not_start_without_its_entry_and_its_outcome_survives_an_outage() {
    let node = Node::start();
    node.store.fault_after_writes(0, Fault::Hold);
    assert_eq!(node.log.begin_change(change()).await.err(), Some(StoreError::Timeout));

    node.store.fault_after_writes(1, Fault::Fail);
    node.log.begin_change(change()).await.unwrap().finish(Outcome::Done, None).await;
    node.wait_for_flush().await;
    assert_eq!(node.all().await.len(), 1);
    node.store.clear_faults();
    node.wait_for_flush().await;
    assert_eq!(node.all().await[0].outcome, Outcome::Done);
}

#[tokio::test(start_paused = true)]
async fn a_full_store_takes_changes_and_keeps_reads_queued() {
    let node = Node::start();
    node.store.simulate_full();
    node.log.record(Class::Access, &Event::new("agent:ann", "record_read"), Outcome::Done);
    node.log.begin_change(change()).await.unwrap().finish(Outcome::Done, None).await;
    node.wait_for_flush().await;
    assert_eq!(node.all().await.len(), 2);
    node.store.clear_faults();
    node.wait_for_flush().await;
    assert_eq!(node.all().await.len(), 3);
}

#[tokio::test(start_paused = true)]
async fn retries_store_each_entry_once_and_an_overflow_leaves_a_gap_entry() {
    let node = Node::start();
    node.store.fault_after_writes(0, Fault::LoseResponse);
    for _ in 0..QUEUE_ENTRIES_MAX + 25 {
        node.log.record(Class::Access, &Event::new("agent:ann", "record_read"), Outcome::Done);
    }
    node.wait_for_flush().await;
    node.set_time(MARCH_1_MS + 5_000);
    node.store.clear_faults();
    node.wait_for_flush().await;
    let entries = node.all().await;
    assert_eq!(entries.len(), QUEUE_ENTRIES_MAX + 1);
    assert_eq!((entries[0].action.as_str(), entries[0].count), ("gap", 25));
    assert_eq!(holdfast_metrics::privacy().audit_dropped.get(), 25);
}

#[tokio::test(start_paused = true)]
async fn failed_sign_ins_are_summed_by_account_and_minute() {
    let node = Node::start();
    let fail = |actor: &str, host: u8| {
        let address = Some([192, 0, 2, host].into());
        node.log.record_aggregated(&Event { client_address: address, ..Event::new(actor, "sign_in") });
    };
    (0..100).for_each(|host| fail("agent:ann", host));
    (0..3).for_each(|_| fail("agent:ben", 9));
    node.wait_for_flush().await;
    assert_eq!(node.all().await.len(), 2, "the first of each account is stored at once");
    node.set_time(MARCH_1_MS + 60_000);
    node.wait_for_flush().await;
    (0..2).for_each(|_| fail("agent:ann", 1));
    node.log.close().await;

    let entries = node.all().await;
    let seen: Vec<_> =
        entries.iter().rev().map(|entry| (&entry.actor[6..], entry.count, &*entry.client_address)).collect();
    let first_minute =
        [("ann", 1, "192.0.2.0"), ("ann", 99, ""), ("ben", 1, "192.0.2.9"), ("ben", 2, "192.0.2.9")];
    assert_eq!(seen, [&first_minute[..], &[("ann", 1, "192.0.2.1"); 2]].concat());
}

#[tokio::test(start_paused = true)]
async fn a_polled_read_is_stored_once_an_hour_for_each_object_and_outcome() {
    let node = Node::start();
    let read = |object, outcome| {
        node.log.record_hourly(&Event::new("key:crm", "events_read").object(object), outcome)
    };
    for time in [MARCH_1_MS, MARCH_1_MS + 3_599_999, MARCH_1_MS + 3_600_000] {
        node.set_time(time);
        read("a", Outcome::Done);
        read("a", Outcome::Rejected);
        read("b", Outcome::Done);
    }
    node.wait_for_flush().await;
    assert_eq!(node.all().await.len(), 6);
}

#[tokio::test(start_paused = true)]
async fn an_entry_takes_at_most_one_kibibyte_and_has_no_control_characters() {
    let node = Node::start();
    let long = "a\n€".repeat(1_000);
    let address = Some([0xffff; 8].into());
    let event =
        Event { client_address: address, request_id: long.clone(), ..Event::new(&long, "statistics_export") };
    node.log.record(Class::Access, &event.object(&long).detail(&long), Outcome::Done);
    node.wait_for_flush().await;
    let bytes = node.all().await[0].to_bytes();
    assert!(
        (700..=1_024 - 100).contains(&bytes.len()),
        "room for the longest node and action: {}",
        bytes.len()
    );
    assert!(Entry::from_bytes(&bytes).unwrap().detail.starts_with("a €a €"));
}

#[test]
fn the_stored_form_never_changes() {
    let stored = b"\x01\xbf\x01\x01\x02\x05\x03\x06\x04\x61n\x05\x61a\x06\x61h\x07\x61x\x08\x61o\x09\x61d\x0a\x03\x0b\x61r\x0c\x02\xff";
    let entry = Entry::from_bytes(stored).unwrap();
    let Entry { node, actor, client_address: address, action, object, detail, request_id, .. } = &entry;
    assert_eq!(
        [node, actor, address, action, object, detail, request_id],
        ["n", "a", "h", "x", "o", "d", "r"]
    );
    let numbers = (entry.class, entry.at.0, entry.id, entry.outcome, entry.count);
    assert_eq!(numbers, (Class::Change, 5, 6, Outcome::Rejected, 2));
    assert_eq!(entry.to_bytes(), stored);
}
