//! Rules 14 and 20: an active session stays listed despite late deletes (traces F9, F15).
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use holdfast_store::journal::lists::ListClock;

use super::super::flight::Flight;
use super::super::owner::Owner;
use super::super::testbed::Play;
use super::AB;

/// Rule 14: the first acknowledgement waits until the active-list row is stored.
pub async fn the_active_row_is_not_awaited(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.bear("m");
    let _nowhere = e0.list();
    e0.waits_for_list = kept;
    play.land_all(&m, &AB).await;
    e0.check_fence(AB).await;
    taken_over(play, &e0).await;
}

/// Rule 20: an owner's claim is complete only when it has written an active-list row in its own epoch, even
/// if an earlier owner has listed the session.
pub async fn relies_on_the_former_row(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    let unlisting = e0.unlist();
    let mut e1 = next(play, &e0).await;
    if kept {
        play.land(&e1.list(), &AB).await;
    }
    goes_on(play, &mut e1).await;
    play.land(&unlisting, &AB).await;
    taken_over(play, &e1).await;
}

/// Rule 20: list timestamps are derived from epochs. Here E0's clock is fast, E1's is slow, and both write
/// the same key, as happens with wake-ups.
pub async fn timestamps_from_clocks(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    // Greater than any timestamp derived from an epoch.
    let far = i64::MAX - 4_000;
    let unlisting = if kept { e0.unlist() } else { play.unlisting(e0.place, far + 2_000) };
    let mut e1 = next(play, &e0).await;
    let stamp = if kept { e1.stamps.next_stamp() } else { far + 1_000 };
    let own = e1.list_at(e0.place, stamp);
    play.land(&own, &AB).await;
    goes_on(play, &mut e1).await;
    play.land(&unlisting, &AB).await;
    taken_over(play, &e1).await;
}

/// Rule 20: the counter in list timestamps (`k`) belongs to the shard's worker, so it does not restart when a
/// session is unloaded.
pub async fn k_begins_again(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    play.land(&e0.unlist(), &AB).await;
    if !kept {
        e0.stamps = ListClock::new(e0.epoch);
    }
    play.land(&e0.list(), &AB).await;
    goes_on(play, &mut e0).await;
    taken_over(play, &e0).await;
}

/// Rule 20: when a session wakes, its active-list row is stored before the first acknowledgement.
pub async fn wakes_unlisted(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    play.land(&e0.unlist(), &AB).await;
    let _nowhere: Flight = e0.list();
    e0.waits_for_list = kept;
    let before = e0.published();
    goes_on(play, &mut e0).await;
    if e0.published() == before {
        // Nothing was published. The session stays dormant, and still has its wake-up.
        return;
    }
    taken_over(play, &e0).await;
}

/// E0, with a session that is listed and has a published event.
async fn listed<'p, 's>(play: &'p Play<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(play, 1);
    let m = e0.bear("m");
    let row = e0.list();
    play.land_all(&m, &AB).await;
    play.land(&row, &AB).await;
    e0.check_fence(AB).await;
    e0
}

/// E0's successor, which finds the session in the list and claims it.
async fn next<'p, 's>(play: &'p Play<'s>, e0: &Owner<'p, 's>) -> Owner<'p, 's> {
    let mut e1 = Owner::new(play, 2);
    play.fence(e0.incarnation, AB).await;
    assert!(play.lists(AB).await, "the session is still listed");
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    e1
}

async fn goes_on(play: &Play<'_>, owner: &mut Owner<'_, '_>) {
    let n = owner.append("n");
    play.land(&n, &AB).await;
    owner.check_fence(AB).await;
}

/// Fences the owner, and checks that a successor would find the session in the list.
async fn taken_over(play: &Play<'_>, from: &Owner<'_, '_>) {
    play.fence(from.incarnation, AB).await;
    play.history.listed(play.lists(AB).await);
}
