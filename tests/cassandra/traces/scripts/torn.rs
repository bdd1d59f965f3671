//! A decision with several events is published and adopted atomically.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_base::types::Seq;
use holdfast_store::journal::Epoch;
use holdfast_store::journal::adopt::JournalRows;
use holdfast_store::journal::row::StoredEvent;

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Half a decision is stored and published, and the next owner drops it.
pub async fn half_a_decision_is_published(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let parts = e0.decide(&["m, half", "m, whole"]);
    e0.publishes_partial_decisions = !obeys_rule;
    trace.deliver_all(&[e0.epoch_start(), parts[0].clone()], &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
}

/// The next owner finds half a decision and continues from it.
pub async fn a_torn_decision_is_adopted(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let parts = e0.decide(&["m, half", "m, whole"]);
    trace.deliver_all(&[e0.epoch_start(), parts[0].clone()], &AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    if !obeys_rule {
        e1.alter_read = ignore_decision_boundaries;
    }
    e1.open(AB).await;
}

/// Half a decision is published, and a later watermark covers it. The next owner ignores the watermark and
/// drops the published event.
pub async fn a_torn_tail_is_dropped_though_published(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("l"), &AB).await;
    let half = e0.append_part("m, half", 1);
    let _nowhere = e0.append("m, whole");
    e0.publishes_partial_decisions = true;
    trace.deliver(&half, &AB).await;
    e0.check_fence(AB).await;
    let n = e0.append("n");
    trace.deliver(&n, &AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    if !obeys_rule {
        e1.alter_read = forget_published;
    }
    e1.open(AB).await;
}

/// Treats every row as the end of a decision.
fn ignore_decision_boundaries(read: &mut JournalRows, _: Epoch) {
    for stored in read.rows.values_mut() {
        *stored = StoredEvent::new(stored.watermark, 0, &stored.body);
    }
}

/// Discards all evidence of what was published.
fn forget_published(read: &mut JournalRows, _: Epoch) {
    for stored in read.rows.values_mut() {
        *stored = StoredEvent::new(Seq(0), stored.rows_left, &stored.body);
    }
    read.epoch_starts.values_mut().for_each(|epoch_start| epoch_start.watermark = Seq(0));
}
