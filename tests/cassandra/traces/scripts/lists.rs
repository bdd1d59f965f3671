//! Rules 14 and 20: an active session stays listed despite late deletes (traces F9, F15).
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use holdfast_store::journal::lists::ListClock;

use super::super::flight::PendingWrite;
use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Rule 14: the first acknowledgement waits until the active-list row is stored.
pub async fn the_active_row_is_not_awaited(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.create_session("m");
    let _nowhere = e0.add_to_list();
    e0.waits_for_list = kept;
    play.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    fence_and_check_listed(play, &e0).await;
}

/// Rule 20: an owner's claim is complete only when it has written an active-list row in its own epoch, even
/// if an earlier owner has listed the session.
pub async fn relies_on_the_former_row(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = owner_of_listed_session(play).await;
    let unlisting = e0.unlist();
    let mut e1 = claim_as_successor(play, &e0).await;
    if kept {
        play.deliver(&e1.add_to_list(), &AB).await;
    }
    goes_on(play, &mut e1).await;
    play.deliver(&unlisting, &AB).await;
    fence_and_check_listed(play, &e1).await;
}

/// Rule 20: list timestamps are derived from epochs. Here E0's clock is fast, E1's is slow, and both write
/// the same key, as happens with wake-ups.
pub async fn timestamps_from_clocks(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = owner_of_listed_session(play).await;
    // Greater than any timestamp derived from an epoch.
    let far = i64::MAX - 4_000;
    let unlisting = if kept { e0.unlist() } else { play.list_delete(e0.list_position, far + 2_000) };
    let mut e1 = claim_as_successor(play, &e0).await;
    let stamp = if kept { e1.list_clock.next_stamp() } else { far + 1_000 };
    let own = e1.add_to_list_at(e0.list_position, stamp);
    play.deliver(&own, &AB).await;
    goes_on(play, &mut e1).await;
    play.deliver(&unlisting, &AB).await;
    fence_and_check_listed(play, &e1).await;
}

/// Rule 20: the counter in list timestamps (`k`) belongs to the shard's worker, so it does not restart when a
/// session is unloaded.
pub async fn k_begins_again(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = owner_of_listed_session(play).await;
    play.deliver(&e0.unlist(), &AB).await;
    if !kept {
        e0.list_clock = ListClock::new(e0.epoch);
    }
    play.deliver(&e0.add_to_list(), &AB).await;
    goes_on(play, &mut e0).await;
    fence_and_check_listed(play, &e0).await;
}

/// Rule 20: when a session wakes, its active-list row is stored before the first acknowledgement.
pub async fn wakes_unlisted(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = owner_of_listed_session(play).await;
    play.deliver(&e0.unlist(), &AB).await;
    let _nowhere: PendingWrite = e0.add_to_list();
    e0.waits_for_list = kept;
    let before = e0.published();
    goes_on(play, &mut e0).await;
    if e0.published() == before {
        // Nothing was published. The session stays dormant, and still has its wake-up.
        return;
    }
    fence_and_check_listed(play, &e0).await;
}

async fn owner_of_listed_session<'p, 's>(play: &'p TraceRun<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(play, 1);
    let m = e0.create_session("m");
    let row = e0.add_to_list();
    play.deliver_all(&m, &AB).await;
    play.deliver(&row, &AB).await;
    e0.check_fence(AB).await;
    e0
}

/// E0's successor, which finds the session in the list and claims it.
async fn claim_as_successor<'p, 's>(play: &'p TraceRun<'s>, e0: &Owner<'p, 's>) -> Owner<'p, 's> {
    let mut e1 = Owner::new(play, 2);
    play.write_fence(e0.incarnation, AB).await;
    assert!(play.is_listed(AB).await, "the session is still listed");
    e1.open(AB).await;
    play.deliver_all(&e1.claim(), &AB).await;
    e1
}

async fn goes_on(play: &TraceRun<'_>, owner: &mut Owner<'_, '_>) {
    let n = owner.append("n");
    play.deliver(&n, &AB).await;
    owner.check_fence(AB).await;
}

async fn fence_and_check_listed(play: &TraceRun<'_>, from: &Owner<'_, '_>) {
    play.write_fence(from.incarnation, AB).await;
    play.history.check_listed(play.is_listed(AB).await);
}
