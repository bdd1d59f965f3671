//! Rules 5, 15 and 16: an archived session never continues (trace F9).
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use super::super::flight::PendingWrite;
use super::super::owner::{OpenOutcome, Owner};
use super::super::testbed::TraceRun;
use super::{A, AB, BC};

/// Rule 16: the record is written only after the last event is published, not merely stored.
pub async fn the_record_is_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    let close = e0.append("close");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let n = e1.append("n");
    trace.deliver(&n, &AB).await;
    e1.check_fence(AB).await;
    trace.deliver(&close, &AB).await;
    if obeys_rule {
        e0.check_fence(AB).await;
    }
    if !e0.is_stopped() {
        trace.deliver(&e0.record(), &AB).await;
        trace.history.record_transcript(e0.known_events());
    }
}

/// Rule 5: the record is read after all other reads have completed.
pub async fn the_record_is_read_first(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.write_fence(e0.incarnation, AB).await;
    let early = !obeys_rule && e1.has_record(AB).await;
    assert!(!early, "the record is not stored yet");
    trace.deliver(&e0.record(), &AB).await;
    trace.deliver(&e0.delete_journal(), &AB).await;
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    if !(obeys_rule && e1.has_record(AB).await) {
        e1.adopt(&heads, journal);
    }
}

/// Rule 5: the record must be read.
pub async fn the_record_is_not_read(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.deliver(&e0.record(), &AB).await;
    trace.deliver(&e0.delete_journal(), &AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    if !(obeys_rule && e1.has_record(AB).await) {
        e1.adopt(&heads, journal);
    }
}

/// Rule 16: the journal is deleted only after the record is stored.
pub async fn the_journal_is_deleted_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    let record: PendingWrite = e0.record();
    if record.is_stored() || !obeys_rule {
        trace.deliver(&e0.delete_journal(), &AB).await;
    }
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
}

/// Rule 15: a session with a client-supplied id is read before it is created, even if it is not listed.
pub async fn created_unread(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.deliver(&e0.record(), &AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    assert!(!trace.is_listed(AB).await, "the archived session is not listed");
    if obeys_rule && e1.open(AB).await == OpenOutcome::Archived {
        return;
    }
    trace.deliver_all(&e1.create_session("n"), &AB).await;
    e1.check_fence(AB).await;
}

/// Rule 16: an owner that finds a record rewrites it before deleting the journal, because the original write
/// may have reached only one replica.
pub async fn a_found_record_is_trusted(trace: &TraceRun<'_>, obeys_rule: bool) {
    let e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    finish_archiving(trace, &e0, &mut e1, obeys_rule).await;
    e2.open(BC).await;
}

/// Rule 16: the record is also rewritten before the session is unlisted.
pub async fn a_found_record_is_trusted_and_unlisted(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = owner_of_closed_session(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.deliver(&e0.add_to_list(), &AB).await;
    finish_archiving(trace, &e0, &mut e1, obeys_rule).await;
    let timestamp = e1.list_clock.next_stamp();
    trace.deliver(&trace.list_delete(e0.list_position, timestamp), &BC).await;
    trace.history.check_listed(trace.is_listed(BC).await || e1.has_record(BC).await);
}

/// E1 finds E0's record on a single replica, and completes the archiving.
async fn finish_archiving(
    trace: &TraceRun<'_>,
    e0: &Owner<'_, '_>,
    e1: &mut Owner<'_, '_>,
    obeys_rule: bool,
) {
    let record = e0.record();
    trace.deliver(&record, &[A]).await;
    trace.write_fence(e0.incarnation, BC).await;
    assert_eq!(e1.open(AB).await, OpenOutcome::Archived, "the record is found");
    if obeys_rule {
        trace.deliver(&record, &BC).await;
    }
    trace.deliver(&e0.delete_journal(), &BC).await;
    trace.write_fence(e1.incarnation, BC).await;
}

/// E0, with a session whose last event is published.
async fn owner_of_closed_session<'p, 's>(trace: &'p TraceRun<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(trace, 1);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    let close = e0.append("close");
    trace.deliver(&close, &AB).await;
    e0.check_fence(AB).await;
    e0
}
