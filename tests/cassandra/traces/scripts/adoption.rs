//! Rules 6, 7, 8 and 19: once an owner has adopted and published events, all later owners adopt the same ones
//! (traces F3, F4, F11, F15).
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_base::types::Seq;
use holdfast_store::journal::adopt::{self, JournalRows};
use holdfast_store::journal::epoch_start::EpochStart;
use holdfast_store::journal::window::{self, PublishWindow};
use holdfast_store::journal::{Epoch, keys};
use holdfast_store::rows::Table;

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::{A, AB, AC, B, BC, C};

/// Rule 6: without epoch starts, the highest epoch wins at each seq, and a retried message appears twice.
pub async fn no_cut(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    let n = e0.append("n");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.create_session("n"), &AB).await;
    e1.check_fence(AB).await;
    trace.deliver_all(&m, &AB).await;
    trace.deliver(&n, &AB).await;
    trace.write_fence(e1.incarnation, AB).await;
    if !obeys_rule {
        e2.alter_read = ignore_epoch_starts;
    }
    e2.open(AB).await;
}

/// Trace F3: an owner stores its epoch start before publishing anything, even if it appends nothing.
pub async fn a_lazy_cut(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let mut e3 = Owner::new(trace, 4);
    let m = e0.create_session("m");
    trace.write_fence(e0.incarnation, BC).await;
    e1.open(BC).await;
    let [late, _never] = e1.create_session("m");
    trace.deliver_all(&m, &[A]).await;
    trace.write_fence(e1.incarnation, AC).await;
    e2.open(AC).await;
    assert!(e2.send("m").is_none(), "the message is a duplicate");
    trace.deliver(&e2.rewrite_adopted(), &BC).await;
    e2.waits_for_epoch_start = obeys_rule;
    if obeys_rule {
        trace.deliver(&e2.epoch_start(), &BC).await;
    }
    e2.check_fence(BC).await;
    trace.deliver(&late, &[A]).await;
    trace.write_fence(e2.incarnation, AB).await;
    e3.open(AB).await;
}

/// Trace F4: adopted rows reach a quorum before they are published.
pub async fn adopted_rows_are_not_repeated(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let m = e0.create_session("m");
    trace.deliver_all(&m, &[C]).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AC).await;
    trace.deliver(&e1.epoch_start(), &BC).await;
    e1.waits_for_rewrite = obeys_rule;
    if obeys_rule {
        trace.deliver(&e1.rewrite_adopted(), &BC).await;
    }
    e1.check_fence(BC).await;
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}

/// Rule 8: publishing waits for the epoch start.
pub async fn the_cut_is_not_awaited(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver(&e1.rewrite_adopted(), &AB).await;
    let n = e1.append("n");
    trace.deliver(&n, &AB).await;
    e1.waits_for_epoch_start = obeys_rule;
    e1.check_fence(AB).await;
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}

/// Trace F15: a checkpoint covers only published events. Otherwise it would preserve events that a later
/// epoch start excludes.
pub async fn a_checkpoint_is_not_published(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    let n = e0.append("n");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let o = e1.append("o");
    trace.deliver(&o, &AB).await;
    e1.check_fence(AB).await;
    trace.deliver(&n, &AB).await;
    e0.check_fence(AB).await;
    let point = if obeys_rule { e0.checkpoint() } else { Some(e0.checkpoint_at(2)) };
    if let Some(point) = point {
        trace.deliver(&point, &AB).await;
    }
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}

/// Rules 8 and 14: creating a session also requires a claim. Here the successor reads the events first, and
/// then the epoch-start rows.
pub async fn the_cut_of_a_birth_is_not_awaited(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let [_nowhere, m] = e0.create_session("m");
    e0.waits_for_epoch_start = obeys_rule;
    trace.deliver(&m, &AB).await;
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    let journal = e1.read_journal(AB).await;
    let heads = e1.read_heads(AB).await;
    e1.adopt(&heads, journal);
}

/// Rule 8: publishing also waits for the rewritten rows. E1's epoch start is stored, but its rewrite is not.
/// Here every owner reads the journal first.
pub async fn the_repeats_are_not_awaited(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let [epoch_start, m] = e0.create_session("m");
    trace.write_fence(e0.incarnation, AB).await;
    trace.deliver(&m, &[A]).await;
    let journal = e1.read_journal(AB).await;
    trace.deliver(&epoch_start, &[A]).await;
    let heads = e1.read_heads(AB).await;
    e1.adopt(&heads, journal);
    let [epoch_start, repeats] = e1.claim();
    trace.deliver(&epoch_start, &[A, B, C]).await;
    e1.waits_for_rewrite = obeys_rule;
    e1.check_fence(BC).await;
    trace.write_fence(e1.incarnation, BC).await;
    let journal = e2.read_journal(BC).await;
    trace.deliver(&repeats, &BC).await;
    let heads = e2.read_heads(BC).await;
    e2.adopt(&heads, journal);
}

/// Rule 19: E1's read of the `heads` table is slow. Replica A responds before E2 starts, and replica C
/// responds when it has E2's checkpoint but not its epoch start. The checkpoint's epoch tells E1 that it was
/// superseded.
pub async fn a_newer_owners_checkpoint_is_used(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let [epoch_start, _nowhere] = e0.create_session("l");
    trace.deliver(&epoch_start, &[A]).await;
    trace.write_fence(e0.incarnation, AB).await;
    let heads = |server| trace.read_one(Table::Heads, keys::journal(&trace.id).into(), server);
    let mut found = heads(A).await;
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
    let m = e2.append("m");
    trace.deliver_all(&[e2.epoch_start(), m], &AB).await;
    e2.check_fence(AB).await;
    trace.deliver(&e2.checkpoint().expect("E2 should have published an event"), &[C]).await;
    found.extend(heads(C).await);
    if !obeys_rule {
        e1.alter_read = |read, mine| read.checkpoint.iter_mut().for_each(|point| point.writer_epoch = mine);
    }
    let journal = e1.read_journal(AB).await;
    e1.adopt(&found, journal);
}

/// Rule 9: adopted rows count toward the limit on unpublished events. Otherwise the number of rows that a
/// claim must rewrite could grow with every takeover.
pub async fn adopted_rows_do_not_count(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let mut e2 = Owner::new(trace, 3);
    let mut writes = e0.create_session("message 0").to_vec();
    writes.extend((1..window::UNPUBLISHED_EVENTS_MAX).map(|number| e0.append(&format!("message {number}"))));
    trace.deliver_batched(&writes, &AB).await;
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let last = Seq(e1.known_events().len() as u64);
    let mut inputs = PublishWindow::open(if obeys_rule { Seq(0) } else { last }, last, false);
    let mut writes = Vec::new();
    while inputs.has_capacity() {
        let seq = inputs.push(16, true);
        writes.push(e1.append(&format!("message {seq}")));
    }
    trace.deliver_batched(&writes, &AB).await;
    trace.write_fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}

/// Trace F11: the protocol assumes that a replica keeps what it acknowledges. Here A does not.
pub async fn a_replica_forgets(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    let m = e0.create_session("m");
    if obeys_rule {
        trace.deliver_all(&m, &AB).await;
    } else {
        trace.deliver_all(&m, &[B]).await;
        m.iter().for_each(|part| part.record_acks(&[A]));
    }
    e0.check_fence(AB).await;
    trace.write_fence(e0.incarnation, AC).await;
    e1.open(AC).await;
}

/// Selects the highest epoch's row at each seq, up to the first gap.
fn ignore_epoch_starts(read: &mut JournalRows, _: Epoch) {
    let mut chain = Vec::new();
    for seq in (1..).map(Seq) {
        let Some((epoch, _)) = read.rows.keys().rev().find(|(_, at)| *at == seq) else { break };
        adopt::extend(&mut chain, *epoch, seq);
    }
    let highest = chain.iter().map(|(epoch, _)| *epoch).max();
    if let Some(highest) = highest {
        let epoch_start = EpochStart { chain, watermark: Seq(0) };
        read.epoch_starts = std::iter::once((highest, epoch_start)).collect();
    }
}
