//! Rule 20 and the active list's *mark*, the position at which reads start. A row is deleted only when the
//! session can be found another way, and an owner never moves the mark beyond a live row, which would hide
//! that row from readers. The production `ActiveList` computes the marks.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::journal::lists::{ActiveList, ListPosition};

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Enough deleted rows to make the list advance its mark.
const DELETED_ROWS: u32 = 256;

/// Rule 20: a finished session's active-list row is deleted only after its last event is published, not
/// merely stored.
pub async fn the_last_delete_is_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    let close = e0.append("close");
    trace.deliver(&close, &AB).await;
    if !obeys_rule {
        trace.deliver(&e0.unlist(), &AB).await;
    }
    trace.write_fence(e0.incarnation, AB).await;
    e0.check_fence(AB).await;
    assert!(e0.is_stopped(), "E0 stops without publishing the closing event");
    trace.history.check_listed(trace.is_listed(AB).await || e0.has_record(AB).await);
}

/// A dormant session's active-list row is deleted only after a clean fence check. The check proves that the
/// wake-up was stored before any later owner read the wake-up list.
pub async fn a_row_is_deleted_without_a_look(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_listed_session(trace).await;
    let wakeup = trace.wakeup_write(e0.list_clock.next_stamp());
    trace.write_fence(e0.incarnation, AB).await;
    let dormant = trace.has_wakeup(AB).await;
    trace.deliver(&wakeup, &AB).await;
    if !obeys_rule || e0.is_fence_clean(AB).await {
        trace.deliver(&e0.unlist(), &AB).await;
    }
    trace.history.check_listed(trace.is_listed(AB).await || dormant);
}

/// An owner must not move the mark beyond a row that is still being written.
pub async fn a_mark_passes_a_row_on_its_way(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    let mut listing = ActiveList::new(e0.epoch);
    listing.add_stored_rows(ListPosition::default(), &[], true);
    list_and_unlist_others(&mut e0, &mut listing);
    let row = e0.add_to_list();
    if obeys_rule {
        listing.insert(e0.list_position, &trace.id);
    }
    store_mark(trace, &mut e0, &mut listing).await;
    trace.deliver_all(&m, &AB).await;
    trace.deliver(&row, &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    trace.history.check_listed(trace.is_listed(AB).await);
}

/// An owner must not move the mark beyond an earlier owner's row until that row has been replaced.
pub async fn a_mark_passes_a_row_that_was_found(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_listed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.write_fence(e0.incarnation, AB).await;
    let found = trace
        .list_positions(AB)
        .await
        .into_iter()
        .map(|position| (position, trace.id.clone()))
        .collect::<Vec<_>>();
    assert_eq!(found.len(), 1, "the session should have exactly one active-list row");
    let mut listing = ActiveList::new(e1.epoch);
    listing.add_stored_rows(ListPosition::default(), if obeys_rule { &found } else { &[] }, true);
    mark_and_take_over(trace, &mut e1, &mut listing).await;
}

/// An owner writes a mark only after reading the whole list.
pub async fn a_mark_of_an_unread_list(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_listed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.write_fence(e0.incarnation, AB).await;
    let mut listing = ActiveList::new(e1.epoch);
    listing.add_stored_rows(ListPosition::default(), &[], !obeys_rule);
    mark_and_take_over(trace, &mut e1, &mut listing).await;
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

/// Lists and unlists other sessions, at positions after the known rows.
fn list_and_unlist_others(owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    let other = JournalId::Session(SessionId([7; 16]));
    for _ in 0..DELETED_ROWS {
        let (position, _) = owner.list_clock.allocate_position();
        listing.insert(position, &other);
    }
    listing.remove_all(&other);
}

/// Stores the mark, if it has advanced.
async fn store_mark(trace: &TraceRun<'_>, owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    if let Some(mark) = listing.advance_mark(owner.list_clock.next_position()) {
        let timestamp = owner.list_clock.next_stamp();
        trace.deliver(&trace.mark_write(mark, timestamp), &AB).await;
    }
}

async fn mark_and_take_over(trace: &TraceRun<'_>, owner: &mut Owner<'_, '_>, listing: &mut ActiveList) {
    list_and_unlist_others(owner, listing);
    store_mark(trace, owner, listing).await;
    trace.write_fence(owner.incarnation, AB).await;
    trace.history.check_listed(trace.is_listed(AB).await);
}
