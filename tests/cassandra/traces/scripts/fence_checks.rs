//! Rules 5, 8, 10 and 11: reads start after the fences are stored, fence checks start after the events are
//! stored, and nothing is published earlier (traces F2, F6).
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::{A, AB, AC, BC, C};

/// Rule 11: a stored event may be published only after a clean fence check.
pub async fn without_a_look(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    if obeys_rule {
        e0.check_fence(AB).await;
    } else {
        e0.publish(e0.publishable_count());
    }
}

/// Rule 11: a fence check covers only writes that were acknowledged before it was sent.
pub async fn the_look_begins_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    let before = e0.publishable_count();
    let clean = e0.is_fence_clean(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    let upto = if obeys_rule { before } else { e0.publishable_count() };
    e0.publish(upto.filter(|_| clean));
}

/// Rule 5: the journal is read after the last fence is stored.
pub async fn the_journal_is_read_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    let early = e1.read_journal(BC).await;
    trace.deliver_all(&m, &AC).await;
    e0.check_fence(AC).await;
    trace.write_fence(e0.incarnation, AB).await;
    let heads = e1.read_heads(AB).await;
    let journal = if obeys_rule { e1.read_journal(AB).await } else { early };
    e1.adopt(&heads, journal);
}

/// Rule 5: the epoch starts are read after the last fence is stored.
pub async fn the_heads_are_read_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    let early = e1.read_heads(BC).await;
    trace.deliver_all(&m, &AC).await;
    e0.check_fence(AC).await;
    trace.write_fence(e0.incarnation, AB).await;
    let heads = if obeys_rule { e1.read_heads(AB).await } else { early };
    let journal = e1.read_journal(AB).await;
    e1.adopt(&heads, journal);
}

/// Trace F2: E1, unaware that it is fenced, adopts a row that E2 did not see.
pub async fn what_was_adopted_is_not_looked_for(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(BC).await;
    trace.deliver_all(&m, &[A]).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    if obeys_rule {
        e1.check_fence(AB).await;
    } else {
        e1.publish(e1.publishable_count());
    }
}

/// Trace F6: a reader that does not own the shard returns only final events.
pub async fn a_reader_shows_the_store(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&m, &[C]).await;
    let mut reader = Owner::reader(trace);
    reader.open(AC).await;
    trace.history.record_transcript(if obeys_rule { reader.published() } else { reader.known_events() });
    trace.deliver_all(&e1.create_session("n"), &AB).await;
    e1.check_fence(AB).await;
}

/// Trace F6: a reader that does not own the shard reads the events first, and then the epoch-start rows, so
/// that those rows are at least as recent as the events.
pub async fn a_reader_reads_the_heads_first(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let [epoch_start, late] = e0.create_session("m");
    trace.deliver(&epoch_start, &[A]).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    let mut reader = Owner::reader(trace);
    let early = reader.read_heads(AB).await;
    let n = e1.append("n");
    trace.deliver_all(&[e1.epoch_start(), n], &AB).await;
    e1.check_fence(AB).await;
    let m = e1.append("m");
    trace.deliver_all(&[m, late], &[A]).await;
    let journal = reader.read_journal(AB).await;
    let heads = if obeys_rule { reader.read_heads(AB).await } else { early };
    reader.adopt(&heads, journal);
    trace.history.record_transcript(reader.published());
}

/// Rule 3: an evicted node stops its workers before it rejoins, because a fence check is valid for only one
/// incarnation.
pub async fn another_incarnation_looks(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    if !obeys_rule {
        e0.incarnation = Owner::new(trace, 3).incarnation;
    }
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F13: reporting that a message is absent requires a claim and a fence check. Here E1 is unaware that
/// it is fenced.
pub async fn not_found_without_a_look(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    trace.write_fence(e1.incarnation, AB).await;
    e1.open(BC).await;
    trace.deliver_all(&m, &[A]).await;
    e2.open(AB).await;
    trace.deliver_all(&e2.claim(), &AB).await;
    e2.check_fence(AB).await;
    trace.deliver_all(&e1.claim(), &BC).await;
    if !obeys_rule || e1.is_fence_clean(AB).await {
        trace.history.record_response("m", e1.known_events().iter().any(|message| message == "m"));
    }
}
