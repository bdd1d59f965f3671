//! Mutations of fences, fence checks and reads (rules 4, 5, 10 and 11), and of the store's durability.

use super::super::config::{Break, Journal, Order};
use super::super::properties::{AHEAD, SHOWN};
use super::{assert_loses_events, assert_violates};

#[test]
fn no_fence_is_written() {
    assert_loses_events("no fence", Journal::of(2, 1), &[Break::NoFence]);
}

#[test]
fn events_are_published_without_a_fence_check() {
    assert_loses_events("no fence check", Journal::of(2, 1), &[Break::NoLook]);
}

#[test]
fn the_fence_check_begins_before_the_write_is_stored() {
    assert_loses_events("fence check before the write is stored", Journal::of(2, 1), &[Break::EarlyLook]);
}

#[test]
fn only_the_last_owner_is_fenced() {
    assert_loses_events("last owner fenced only", Journal::of(3, 1), &[Break::FenceLastOnly]);
}

#[test]
fn only_the_last_owner_is_fenced_and_it_had_not_recovered() {
    let model = Journal::of(3, 1).with(|m| m.handover = true);
    assert_loses_events(
        "last owner fenced only, hand-over of an unrecovered shard",
        model,
        &[Break::FenceLastOnly],
    );
}

#[test]
fn segments_are_read_before_the_fences_are_stored() {
    let model = Journal::of(2, 1).with(|m| m.order = Order::JournalFirst);
    assert_loses_events("journal read before the fences", model, &[Break::EarlyRead]);
}

#[test]
fn heads_are_read_before_the_fences_are_stored() {
    assert_loses_events("heads read before the fences", Journal::of(2, 1), &[Break::EarlyRead]);
}

#[test]
fn fences_vanish() {
    assert_loses_events("fences vanish", Journal::of(2, 1), &[Break::FencesVanish]);
}

#[test]
fn a_replica_loses_its_data() {
    assert_loses_events("a replica loses its data", Journal::of(2, 1), &[Break::ReplicaForgets]);
}

#[test]
fn adopted_events_are_published_without_a_fence_check() {
    assert_loses_events(
        "adopted events published without a fence check, rewriting",
        Journal::of(3, 2),
        &[Break::AdoptedNotLookedFor],
    );
    let repair = Journal::of(3, 2).with(|m| (m.repair, m.rewrite) = (true, false));
    assert_loses_events("adopted, no fence check, read repair", repair, &[Break::AdoptedNotLookedFor]);
}

#[test]
fn a_reader_shows_all_that_the_store_holds() {
    for repair in [false, true] {
        let order = Order::JournalFirst;
        let model = Journal::of(3, 2).with(|m| (m.reader, m.repair, m.order) = (true, repair, order));
        let name = if repair { "reader ignores watermark, read repair" } else { "reader ignores watermark" };
        assert_violates(name, model, &[Break::ReaderShowsAll], &[SHOWN]);
    }
}

#[test]
fn a_reader_of_the_store_reads_the_heads_first() {
    let model = Journal::of(3, 2).with(|m| m.reader = true);
    assert_violates("a reader of the store reads the heads first", model, &[], &[SHOWN]);
}

#[test]
fn a_client_that_is_ahead_is_rejected_after_an_earlier_fence_check() {
    let model = Journal::of(2, 2);
    assert_violates("client rejected by a stale fence check", model, &[Break::AheadByEarlierLook], &[AHEAD]);
}

#[test]
fn an_old_incarnation_uses_the_fence_checks_of_the_new_one() {
    let model = Journal::of(3, 1).with(|m| m.same_node = Some((0, 2)));
    assert_loses_events("fence checks of another incarnation are used", model, &[Break::OldIncarnation]);
}
