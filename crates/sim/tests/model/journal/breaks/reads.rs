//! Mutations of fences, fence checks and reads (rules 4, 5, 10 and 11), and of the store's durability.

use super::super::config::{Break, JournalModel, ReadOrder};
use super::super::properties::{NEVER_REPORTED_MISSING, NO_GHOSTS};
use super::{assert_loses_events, assert_violates};

#[test]
fn no_fence_is_written() {
    assert_loses_events("no fence", JournalModel::basic(2, 1), &[Break::NoFence]);
}

#[test]
fn events_are_published_without_a_fence_check() {
    assert_loses_events("no fence check", JournalModel::basic(2, 1), &[Break::NoFenceCheck]);
}

#[test]
fn the_fence_check_begins_before_the_write_is_stored() {
    assert_loses_events(
        "fence check before the write is stored",
        JournalModel::basic(2, 1),
        &[Break::EarlyFenceCheck],
    );
}

#[test]
fn only_the_last_owner_is_fenced() {
    assert_loses_events("last owner fenced only", JournalModel::basic(3, 1), &[Break::FenceLastOnly]);
}

#[test]
fn only_the_last_owner_is_fenced_and_it_had_not_recovered() {
    let model = JournalModel::basic(3, 1).with(|m| m.with_handover = true);
    assert_loses_events(
        "last owner fenced only, hand-over of an unrecovered shard",
        model,
        &[Break::FenceLastOnly],
    );
}

#[test]
fn segments_are_read_before_the_fences_are_stored() {
    let model = JournalModel::basic(2, 1).with(|m| m.read_order = ReadOrder::JournalFirst);
    assert_loses_events("journal read before the fences", model, &[Break::EarlyRead]);
}

#[test]
fn heads_are_read_before_the_fences_are_stored() {
    assert_loses_events("heads read before the fences", JournalModel::basic(2, 1), &[Break::EarlyRead]);
}

#[test]
fn fences_vanish() {
    assert_loses_events("fences vanish", JournalModel::basic(2, 1), &[Break::FencesVanish]);
}

#[test]
fn a_replica_loses_its_data() {
    assert_loses_events("a replica loses its data", JournalModel::basic(2, 1), &[Break::ReplicaForgets]);
}

#[test]
fn adopted_events_are_published_without_a_fence_check() {
    assert_loses_events(
        "adopted events published without a fence check, rewriting",
        JournalModel::basic(3, 2),
        &[Break::AdoptedNotChecked],
    );
    let repair = JournalModel::basic(3, 2).with(|m| (m.with_read_repair, m.rewrites_adopted) = (true, false));
    assert_loses_events("adopted, no fence check, read repair", repair, &[Break::AdoptedNotChecked]);
}

#[test]
fn a_reader_shows_all_that_the_store_holds() {
    for repair in [false, true] {
        let order = ReadOrder::JournalFirst;
        let model = JournalModel::basic(3, 2)
            .with(|m| (m.with_direct_reader, m.with_read_repair, m.read_order) = (true, repair, order));
        let name = if repair { "reader ignores watermark, read repair" } else { "reader ignores watermark" };
        assert_violates(name, model, &[Break::ReaderShowsAll], &[NO_GHOSTS]);
    }
}

#[test]
fn a_reader_of_the_store_reads_the_heads_first() {
    let model = JournalModel::basic(3, 2).with(|m| m.with_direct_reader = true);
    assert_violates("a reader of the store reads the heads first", model, &[], &[NO_GHOSTS]);
}

#[test]
fn a_client_that_is_ahead_is_rejected_after_an_earlier_fence_check() {
    let model = JournalModel::basic(2, 2);
    assert_violates(
        "client rejected by a stale fence check",
        model,
        &[Break::AheadByEarlierCheck],
        &[NEVER_REPORTED_MISSING],
    );
}

#[test]
fn an_old_incarnation_uses_the_fence_checks_of_the_new_one() {
    let model = JournalModel::basic(3, 1).with(|m| m.same_node = Some((0, 2)));
    assert_loses_events("fence checks of another incarnation are used", model, &[Break::OldIncarnation]);
}
