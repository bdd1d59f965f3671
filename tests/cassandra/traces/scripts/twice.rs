//! Rule 9 and trace F7: a key is never written with two values, and retried messages are deduplicated.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_base::types::Seq;
use holdfast_store::journal::ids::{self, IdLookup, RecentIds};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::window;
use holdfast_store::reading;
use holdfast_store::rows::Rows;

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Trace F7: a worker that has lost its state must not continue in the same incarnation.
pub async fn goes_on_without_memory(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut before_restart = Owner::new(trace, 1);
    // In the same epoch, "z" and "a" have the same key and timestamp, so the greater value, "z", wins.
    let z = before_restart.create_session("z");
    let mut after_restart = Owner::new(trace, if obeys_rule { 2 } else { 1 });
    if obeys_rule {
        trace.write_fence(before_restart.incarnation, AB).await;
        after_restart.open(AB).await;
    }
    trace.deliver_all(&after_restart.create_session("a"), &AB).await;
    after_restart.check_fence(AB).await;
    trace.deliver_all(&z, &AB).await;
    let mut next = Owner::new(trace, 3);
    trace.write_fence(after_restart.incarnation, AB).await;
    next.open(AB).await;
}

/// Rule 9: deduplication includes adopted events.
pub async fn ids_are_not_looked_up(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let again = if obeys_rule { e1.send("m") } else { Some(e1.append("m")) };
    if let Some(again) = again {
        trace.deliver(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: a message id that is too old to be in memory is looked up in the journal.
pub async fn old_ids_are_not_paged_for(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut writes = e0.create_session("message 0").to_vec();
    for number in 1..=ids::RECENT_EVENTS_MAX {
        writes.push(e0.append(&format!("message {number}")));
        if writes.len() >= window::UNPUBLISHED_EVENTS_MAX || number == ids::RECENT_EVENTS_MAX {
            trace.deliver_batched(&writes, &AB).await;
            writes.clear();
            e0.check_fence(AB).await;
        }
    }
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let all = e1.known_events();
    assert_eq!(all.len(), ids::RECENT_EVENTS_MAX + 1, "everything is adopted");
    let hash = |message: &str| ids::hash("customer", message);
    let hashes =
        all[all.len() - ids::RECENT_EVENTS_MAX..].iter().map(|message| hash(message)).collect::<Vec<_>>();
    let window = RecentIds::open(&hashes, Seq(all.len() as u64));
    let found = window.look_up(hash("message 0"), Some(Seq(0)));
    assert_eq!(found, IdLookup::OutsideWindow(Seq(0)), "the id is older than the window");
    let paged = if obeys_rule { e1.send("message 0") } else { Some(e1.append("message 0")) };
    if let Some(again) = paged {
        trace.deliver(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: every retry carries the `after` of the first attempt. E1's id window holds one event.
pub async fn after_is_renewed(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    let n = e0.append("n");
    trace.deliver(&n, &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    e1.check_fence(AB).await;
    let window = RecentIds::open(&[ids::hash("customer", "n")], Seq(2));
    let again = match window.look_up(ids::hash("customer", "m"), Some(Seq(if obeys_rule { 0 } else { 2 }))) {
        IdLookup::New => Some(e1.append("m")),
        // Search the events before the window.
        IdLookup::OutsideWindow(_) | IdLookup::HashMatch(_) => e1.send("m"),
    };
    if let Some(again) = again {
        trace.deliver(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: an owner with fewer events than `after` rejects the message. Here the client cites an event that
/// does not exist.
pub async fn a_stale_owner_accepts(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    for (message, after) in [("m", 1), ("n", 0), ("m", 1)] {
        let all = e0.known_events();
        if obeys_rule && all.len() < after {
            continue;
        }
        // The id window holds one event.
        let last = all.last().map(|last| ids::hash("customer", last));
        let window = RecentIds::open(last.as_slice(), Seq(all.len() as u64));
        if window.look_up(ids::hash("customer", message), Some(Seq(after as u64))) == IdLookup::New {
            let event = e0.append(message);
            trace.deliver_all(&[e0.epoch_start(), event], &AB).await;
            e0.check_fence(AB).await;
        }
    }
}

/// Rule 9: the search for an old id follows the chain. Other rows are not part of the journal.
pub async fn rows_off_the_chain_are_found(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    trace.deliver_all(&e0.create_session("l"), &AB).await;
    e0.check_fence(AB).await;
    let ghost = e0.append("m");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let own = ["n", "o"].map(|message| e1.append(message));
    trace.deliver_all(&own, &AB).await;
    e1.check_fence(AB).await;
    trace.deliver(&ghost, &AB).await;
    let along = (e1.chain().clone(), (Seq(1), Seq(3)));
    let is_m = |stored: &StoredEvent| stored.body == "m";
    let found = if obeys_rule {
        let rows =
            async |rows: &dyn Rows| reading::published_events(rows, &trace.id, &along.0, along.1, 10).await;
        trace.read_with(AB, rows).await.iter().any(|(_, stored)| is_m(stored))
    } else {
        let rows = e1.read_journal(AB).await.into_iter();
        rows.map(|row| StoredEvent::read(row.value).expect("a decodable row")).any(|stored| is_m(&stored))
    };
    if !found {
        let m = e1.append("m");
        trace.deliver(&m, &AB).await;
        e1.check_fence(AB).await;
    }
    trace.history.record_response("m", true);
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}
