//! Rule 20 and the active list's *mark*, the position at which reads start. A row is deleted only when the
//! session can be found another way, and an owner never moves the mark beyond a live row, which would hide
//! that row from readers. The production `ActiveList` computes the marks.
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::journal::lists::{ActiveList, ListPosition};

use super::super::owner::Owner;
use super::super::testbed::Play;
use super::AB;

/// Enough deleted rows to make the list advance its mark.
const DEAD: u32 = 256;

/// Rule 20: a finished session's active-list row is deleted only after its last event is published, not
/// merely stored.
pub async fn the_last_delete_is_early(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    let close = e0.append("close");
    play.land(&close, &AB).await;
    if !kept {
        play.land(&e0.unlist(), &AB).await;
    }
    play.fence(e0.incarnation, AB).await;
    e0.check_fence(AB).await;
    assert!(e0.is_ended(), "E0 stops without publishing the closing event");
    play.history.listed(play.lists(AB).await || e0.finds_record(AB).await);
}

/// A dormant session's active-list row is deleted only after a clean fence check. The check proves that the
/// wake-up was stored before any later owner read the wake-up list.
pub async fn a_row_is_deleted_without_a_look(play: &Play<'_>, kept: bool) {
    let mut e0 = listed(play).await;
    let wakeup = play.wakeup(e0.stamps.next_stamp());
    play.fence(e0.incarnation, AB).await;
    let dormant = play.sleeps(AB).await;
    play.land(&wakeup, &AB).await;
    if !kept || e0.glance(AB).await {
        play.land(&e0.unlist(), &AB).await;
    }
    play.history.listed(play.lists(AB).await || dormant);
}

/// An owner must not move the mark beyond a row that is still being written.
pub async fn a_mark_passes_a_row_on_its_way(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.bear("m");
    let mut listing = ActiveList::new(e0.epoch);
    listing.found(ListPosition::default(), &[], true);
    others_have_gone(&mut e0, &mut listing);
    let row = e0.list();
    if kept {
        listing.listed(e0.place, &play.id);
    }
    marks(play, &mut e0, &mut listing).await;
    play.land_all(&m, &AB).await;
    play.land(&row, &AB).await;
    e0.check_fence(AB).await;
    play.fence(e0.incarnation, AB).await;
    play.history.listed(play.lists(AB).await);
}

/// An owner must not move the mark beyond an earlier owner's row until that row has been replaced.
pub async fn a_mark_passes_a_row_that_was_found(play: &Play<'_>, kept: bool) {
    let e0 = listed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.fence(e0.incarnation, AB).await;
    let found = play.places(AB).await.into_iter().map(|place| (place, play.id.clone())).collect::<Vec<_>>();
    assert_eq!(found.len(), 1, "the session should have exactly one active-list row");
    let mut listing = ActiveList::new(e1.epoch);
    listing.found(ListPosition::default(), if kept { &found } else { &[] }, true);
    marked_and_taken_over(play, &mut e1, &mut listing).await;
}

/// An owner writes a mark only after reading the whole list.
pub async fn a_mark_of_an_unread_list(play: &Play<'_>, kept: bool) {
    let e0 = listed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.fence(e0.incarnation, AB).await;
    let mut listing = ActiveList::new(e1.epoch);
    listing.found(ListPosition::default(), &[], !kept);
    marked_and_taken_over(play, &mut e1, &mut listing).await;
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

/// Lists and unlists other sessions, at positions after the known rows.
fn others_have_gone(owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    let other = JournalId::Session(SessionId([7; 16]));
    for _ in 0..DEAD {
        let (place, _) = owner.stamps.place();
        listing.listed(place, &other);
    }
    listing.remove_all(&other);
}

/// Stores the mark, if it has advanced.
async fn marks(play: &Play<'_>, owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    if let Some(mark) = listing.advance(owner.stamps.next()) {
        let timestamp = owner.stamps.next_stamp();
        play.land(&play.mark(mark, timestamp), &AB).await;
    }
}

async fn marked_and_taken_over(play: &Play<'_>, owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    others_have_gone(owner, listing);
    marks(play, owner, listing).await;
    play.fence(owner.incarnation, AB).await;
    play.history.listed(play.lists(AB).await);
}
