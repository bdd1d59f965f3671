//! Rules 1 to 4 and 13: every owner that could still acknowledge is fenced before the journal is read (traces
//! F1, F5, F8).
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_store::rows::{FenceKey, fences};

use super::super::flight::PendingWrite;
use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// Rule 4: the previous owner is fenced before its successor reads the journal.
pub async fn nobody_is_fenced(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    if obeys_rule {
        trace.write_fence(e0.incarnation, AB).await;
    }
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F1: E1 gets the shard and dies before it has fenced E0.
pub async fn only_the_last_is_fenced(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    trace.write_fence(e1.incarnation, AB).await;
    if obeys_rule {
        trace.write_fence(e0.incarnation, AB).await;
    }
    e2.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F1: E1 releases a shard before recovering it. E1 needs no fence, but E0 still does.
pub async fn a_shard_is_handed_on_unrecovered(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    e1.stop();
    if obeys_rule {
        trace.write_fence(e0.incarnation, AB).await;
    }
    e2.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F5: the shard is moved although its owner has not released it and has not been evicted.
pub async fn a_shard_is_moved_live(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    if obeys_rule {
        // Without a release, the owner must be evicted and therefore fenced.
        trace.write_fence(e0.incarnation, AB).await;
    }
    e1.open(AB).await;
    e1.create_session("n");
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Rule 13: the worker stops before the release is proposed.
pub async fn released_and_goes_on(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    if obeys_rule {
        e0.stop();
    }
    // A clean release needs no fence.
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Fences have no TTL and are never deleted.
pub async fn fences_vanish(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    if !obeys_rule {
        trace.lose_fence(e0.incarnation).await;
    }
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F8: the second generation claims its number and crashes. The third must fence every generation from
/// `fenced_below` on.
pub async fn only_the_last_generation_is_fenced(trace: &TraceRun<'_>, obeys_rule: bool) {
    let first = trace.generation;
    let third = trace.generation + 2;
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::in_generation(trace, third, 1);
    let m = e0.create_session("m");
    for generation in if obeys_rule { first..third } else { third - 1..third } {
        trace.write_fence(FenceKey { generation, number: 0 }, AB).await;
    }
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// Trace F8: a generation is fenced in every bucket, because a fence check reads only one.
pub async fn only_one_bucket_is_fenced(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 17);
    let mut e1 = Owner::in_generation(trace, trace.generation + 1, 1);
    let m = e0.create_session("m");
    let mut rows = fences::mutations(FenceKey { generation: trace.generation, number: 0 });
    if !obeys_rule {
        rows.truncate(1);
    }
    trace.deliver(&PendingWrite::new(rows), &AB).await;
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}
