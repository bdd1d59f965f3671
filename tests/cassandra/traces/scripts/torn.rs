//! A decision with several events is published and adopted atomically.
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use holdfast_base::types::Seq;
use holdfast_store::journal::Epoch;
use holdfast_store::journal::adopt::Read;
use holdfast_store::journal::row::Stored;

use super::super::owner::Owner;
use super::super::testbed::Play;
use super::AB;

/// Half a decision is stored and published, and the next owner drops it.
pub async fn half_a_decision_is_published(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    let parts = e0.decide(&["m, half", "m, whole"]);
    e0.publishes_halves = !kept;
    play.land_all(&[e0.epoch_start(), parts[0].clone()], &AB).await;
    e0.check_fence(AB).await;
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
}

/// The next owner finds half a decision and continues from it.
pub async fn a_torn_decision_is_adopted(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    let parts = e0.decide(&["m, half", "m, whole"]);
    play.land_all(&[e0.epoch_start(), parts[0].clone()], &AB).await;
    play.fence(e0.incarnation, AB).await;
    if !kept {
        e1.twist = ignore_decision_boundaries;
    }
    e1.open(AB).await;
}

/// Half a decision is published, and a later watermark covers it. The next owner ignores the watermark and
/// drops the published event.
pub async fn a_torn_tail_is_dropped_though_published(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    play.land_all(&e0.bear("l"), &AB).await;
    let half = e0.append_part("m, half", 1);
    let _nowhere = e0.append("m, whole");
    e0.publishes_halves = true;
    play.land(&half, &AB).await;
    e0.check_fence(AB).await;
    let n = e0.append("n");
    play.land(&n, &AB).await;
    play.fence(e0.incarnation, AB).await;
    if !kept {
        e1.twist = nothing_is_final;
    }
    e1.open(AB).await;
}

/// Treats every row as the end of a decision.
fn ignore_decision_boundaries(read: &mut Read, _: Epoch) {
    for stored in read.rows.values_mut() {
        *stored = Stored::new(stored.watermark, 0, &stored.body);
    }
}

/// Discards all evidence of what was published.
fn nothing_is_final(read: &mut Read, _: Epoch) {
    for stored in read.rows.values_mut() {
        *stored = Stored::new(Seq(0), stored.rows_left, &stored.body);
    }
    read.epoch_starts.values_mut().for_each(|epoch_start| epoch_start.watermark = Seq(0));
}
