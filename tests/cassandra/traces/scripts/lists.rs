//! Rules 14 and 20: an active session stays listed despite late deletes (traces F9, F15).
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_store::journal::lists::ListClock;

use super::super::flight::PendingWrite;
use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Rule 14: the first acknowledgement waits until the active-list row is stored.
pub async fn the_active_row_is_not_awaited(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    let _nowhere = e0.add_to_list();
    e0.waits_for_list = obeys_rule;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    fence_and_check_listed(trace, &e0).await;
}

/// Rule 20: an owner's claim is complete only when it has written an active-list row in its own epoch, even
/// if an earlier owner has listed the session.
pub async fn relies_on_the_former_row(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    let unlisting = e0.unlist();
    let mut e1 = claim_as_successor(trace, &e0).await;
    if obeys_rule {
        trace.deliver(&e1.add_to_list(), &AB).await;
    }
    append_and_publish(trace, &mut e1).await;
    trace.deliver(&unlisting, &AB).await;
    fence_and_check_listed(trace, &e1).await;
}

/// Rule 20: list timestamps are derived from epochs. Here E0's clock is fast, E1's is slow, and both write
/// the same key, as happens with wake-ups.
pub async fn timestamps_from_clocks(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    // Greater than any timestamp derived from an epoch.
    let far = i64::MAX - 4_000;
    let unlisting = if obeys_rule { e0.unlist() } else { trace.list_delete(e0.list_position, far + 2_000) };
    let mut e1 = claim_as_successor(trace, &e0).await;
    let stamp = if obeys_rule { e1.list_clock.next_stamp() } else { far + 1_000 };
    let own = e1.add_to_list_at(e0.list_position, stamp);
    trace.deliver(&own, &AB).await;
    append_and_publish(trace, &mut e1).await;
    trace.deliver(&unlisting, &AB).await;
    fence_and_check_listed(trace, &e1).await;
}

/// Rule 20: the counter in list timestamps (`k`) belongs to the shard's worker, so it does not restart when a
/// session is unloaded.
pub async fn k_begins_again(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    trace.deliver(&e0.unlist(), &AB).await;
    if !obeys_rule {
        e0.list_clock = ListClock::new(e0.epoch);
    }
    trace.deliver(&e0.add_to_list(), &AB).await;
    append_and_publish(trace, &mut e0).await;
    fence_and_check_listed(trace, &e0).await;
}

/// Rule 20: when a session wakes, its active-list row is stored before the first acknowledgement.
pub async fn wakes_unlisted(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    trace.deliver(&e0.unlist(), &AB).await;
    let _nowhere: PendingWrite = e0.add_to_list();
    e0.waits_for_list = obeys_rule;
    let before = e0.published();
    append_and_publish(trace, &mut e0).await;
    if e0.published() == before {
        // Nothing was published. The session stays dormant, and still has its wake-up.
        return;
    }
    fence_and_check_listed(trace, &e0).await;
}

async fn owner_of_listed_session<'p, 's>(trace: &'p TraceRun<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    let row = e0.add_to_list();
    trace.deliver_all(&m, &AB).await;
    trace.deliver(&row, &AB).await;
    e0.check_fence(AB).await;
    e0
}

/// E0's successor, which finds the session in the list and claims it.
async fn claim_as_successor<'p, 's>(trace: &'p TraceRun<'s>, e0: &Owner<'p, 's>) -> Owner<'p, 's> {
    let mut e1 = Owner::new(trace, 2);
    trace.write_fence(e0.incarnation, AB).await;
    assert!(trace.is_listed(AB).await, "the session is still listed");
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    e1
}

async fn append_and_publish(trace: &TraceRun<'_>, owner: &mut Owner<'_, '_>) {
    let n = owner.append("n");
    trace.deliver(&n, &AB).await;
    owner.check_fence(AB).await;
}

async fn fence_and_check_listed(trace: &TraceRun<'_>, from: &Owner<'_, '_>) {
    trace.write_fence(from.incarnation, AB).await;
    trace.history.check_listed(trace.is_listed(AB).await);
}
