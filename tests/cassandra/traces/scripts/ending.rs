//! Rules 5, 15 and 16: an archived session never continues (trace F9).
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use super::super::flight::Flight;
use super::super::owner::{Opened, Owner};
use super::super::testbed::Play;
use super::{A, AB, BC};

/// Rule 16: the record is written only after the last event is published, not merely stored.
pub async fn the_record_is_early(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    play.land_all(&e0.bear("m"), &AB).await;
    e0.check_fence(AB).await;
    let close = e0.append("close");
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    let n = e1.append("n");
    play.land(&n, &AB).await;
    e1.check_fence(AB).await;
    play.land(&close, &AB).await;
    if kept {
        e0.check_fence(AB).await;
    }
    if !e0.is_ended() {
        play.land(&e0.record(), &AB).await;
        play.history.shown(e0.all());
    }
}

/// Rule 5: the record is read after all other reads have completed.
pub async fn the_record_is_read_first(play: &Play<'_>, kept: bool) {
    let e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.fence(e0.incarnation, AB).await;
    let early = !kept && e1.finds_record(AB).await;
    assert!(!early, "the record is not stored yet");
    play.land(&e0.record(), &AB).await;
    play.land(&e0.delete(), &AB).await;
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    if !(kept && e1.finds_record(AB).await) {
        e1.adopt(&heads, journal);
    }
}

/// Rule 5: the record must be read.
pub async fn the_record_is_not_read(play: &Play<'_>, kept: bool) {
    let e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.land(&e0.record(), &AB).await;
    play.land(&e0.delete(), &AB).await;
    play.fence(e0.incarnation, AB).await;
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    if !(kept && e1.finds_record(AB).await) {
        e1.adopt(&heads, journal);
    }
}

/// Rule 16: the journal is deleted only after the record is stored.
pub async fn the_journal_is_deleted_early(play: &Play<'_>, kept: bool) {
    let e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    let record: Flight = e0.record();
    if record.is_stored() || !kept {
        play.land(&e0.delete(), &AB).await;
    }
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
}

/// Rule 15: a session with a client-supplied id is read before it is created, even if it is not listed.
pub async fn created_unread(play: &Play<'_>, kept: bool) {
    let e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.land(&e0.record(), &AB).await;
    play.fence(e0.incarnation, AB).await;
    assert!(!play.lists(AB).await, "the archived session is not listed");
    if kept && e1.open(AB).await == Opened::Over {
        return;
    }
    play.land_all(&e1.bear("n"), &AB).await;
    e1.check_fence(AB).await;
}

/// Rule 16: an owner that finds a record rewrites it before deleting the journal, because the original write
/// may have reached only one replica.
pub async fn a_found_record_is_trusted(play: &Play<'_>, kept: bool) {
    let e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    let mut e2 = Owner::new(play, 3);
    finishes(play, &e0, &mut e1, kept).await;
    e2.open(BC).await;
}

/// Rule 16: the record is also rewritten before the session is unlisted.
pub async fn a_found_record_is_trusted_and_unlisted(play: &Play<'_>, kept: bool) {
    let mut e0 = closed(play).await;
    let mut e1 = Owner::new(play, 2);
    play.land(&e0.list(), &AB).await;
    finishes(play, &e0, &mut e1, kept).await;
    let timestamp = e1.stamps.next_stamp();
    play.land(&play.unlisting(e0.place, timestamp), &BC).await;
    play.history.listed(play.lists(BC).await || e1.finds_record(BC).await);
}

/// E1 finds E0's record on a single replica, and completes the archiving.
async fn finishes(play: &Play<'_>, e0: &Owner<'_, '_>, e1: &mut Owner<'_, '_>, kept: bool) {
    let record = e0.record();
    play.land(&record, &[A]).await;
    play.fence(e0.incarnation, BC).await;
    assert_eq!(e1.open(AB).await, Opened::Over, "the record is found");
    if kept {
        play.land(&record, &BC).await;
    }
    play.land(&e0.delete(), &BC).await;
    play.fence(e1.incarnation, BC).await;
}

/// E0, with a session whose last event is published.
async fn closed<'p, 's>(play: &'p Play<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(play, 1);
    play.land_all(&e0.bear("m"), &AB).await;
    let close = e0.append("close");
    play.land(&close, &AB).await;
    e0.check_fence(AB).await;
    e0
}
