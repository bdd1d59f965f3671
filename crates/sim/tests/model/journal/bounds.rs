//! Exhaustive searches of the unmutated protocol in each configuration. A debug build uses only the small
//! bounds. In a search's name, `3x2` means three owners and two messages.

use super::config::{JournalModel, MessageKind, ReadOrder};
use crate::search::{assert_holds, assert_holds_on_walks, is_huge, is_large};

fn check(name: &str, model: JournalModel) {
    assert_holds(&format!("journal {name}"), model);
}

/// A search that a debug build skips.
fn check_large(name: &str, model: JournalModel) {
    if is_large() {
        check(name, model);
    } else {
        eprintln!("model journal {name}: left out of a debug build");
    }
}

/// A search that runs only with `HOLDFAST_MODEL=huge`.
fn check_huge(name: &str, model: JournalModel) {
    if is_huge() {
        check(name, model);
    } else {
        eprintln!("model journal {name}: skipped without HOLDFAST_MODEL=huge");
    }
}

#[test]
fn rules_hold() {
    check("2x2", JournalModel::basic(2, 2));
    check("3x1", JournalModel::basic(3, 1));
    check("2x3", JournalModel::basic(2, 3));
    check_large("3x2", JournalModel::basic(3, 2));
    check_large("4x1", JournalModel::basic(4, 1));
    check_huge("3x3", JournalModel::basic(3, 3));
    check_large("2x4", JournalModel::basic(2, 4));
}

#[test]
fn segments_are_read_before_heads() {
    let with = |m: JournalModel| m.with(|m| m.read_order = ReadOrder::JournalFirst);
    check("2x2, segments first", with(JournalModel::basic(2, 2)));
    check("3x1, segments first", with(JournalModel::basic(3, 1)));
    check_large("3x2, segments first", with(JournalModel::basic(3, 2)));
    check_large("4x1, segments first", with(JournalModel::basic(4, 1)));
}

#[test]
fn rules_hold_with_read_repair() {
    let with = |m: JournalModel| m.with(|m| m.with_read_repair = true);
    check("2x2, read repair", with(JournalModel::basic(2, 2)));
    check("2x3, read repair", with(JournalModel::basic(2, 3)));
    check_large("3x2, read repair", with(JournalModel::basic(3, 2)));
    check_large("4x1, read repair", with(JournalModel::basic(4, 1)));
}

#[test]
fn rules_hold_with_handovers() {
    let with = |m: JournalModel| m.with(|m| m.with_handover = true);
    check("2x2, hand-overs", with(JournalModel::basic(2, 2)));
    check("3x1, hand-overs", with(JournalModel::basic(3, 1)));
    check_large("3x2, hand-overs", with(JournalModel::basic(3, 2)));
    check_large("4x1, hand-overs", with(JournalModel::basic(4, 1)));
}

#[test]
fn rules_hold_with_the_ownership_map() {
    let with = |m: JournalModel, nodes| m.with(|m| (m.node_count, m.with_handover) = (nodes, true));
    check("2x1, the map of 2 nodes", with(JournalModel::basic(2, 1), 2));
    check_large("2x2, the map of 2 nodes", with(JournalModel::basic(2, 2), 2));
    check_huge("3x1, the map of 2 nodes", with(JournalModel::basic(3, 1), 2));
    check_huge("3x1, the map of 3 nodes", with(JournalModel::basic(3, 1), 3));
}

#[test]
fn rules_hold_when_a_node_rejoins() {
    let with = |m: JournalModel| m.with(|m| m.same_node = Some((0, m.owner_count - 1)));
    check("3x1, re-incarnation", with(JournalModel::basic(3, 1)));
    check_large("3x2, re-incarnation", with(JournalModel::basic(3, 2)));
}

#[test]
fn rules_hold_when_journals_are_reloaded() {
    let with = |m: JournalModel| m.with(|m| m.with_reload = true);
    check("2x2, loaded again", with(JournalModel::basic(2, 2)));
    check_large("3x1, loaded again", with(JournalModel::basic(3, 1)));
    check_large("2x3, loaded again", with(JournalModel::basic(2, 3)));
}

#[test]
fn rules_hold_with_quarantines() {
    let with = |m: JournalModel| m.with(|m| m.with_quarantine = true);
    check("2x2, quarantine", with(JournalModel::basic(2, 2)));
    check_large("3x2, quarantine", with(JournalModel::basic(3, 2)));
}

#[test]
fn rules_hold_for_direct_store_readers() {
    // An event's watermark depends only on epoch starts that were on a quorum before the event was written.
    // The reader reads `heads` after the events, so it finds all of those epoch starts.
    let with =
        |m: JournalModel| m.with(|m| (m.with_direct_reader, m.read_order) = (true, ReadOrder::JournalFirst));
    check("2 owners and a reader x2", with(JournalModel::basic(3, 2)));
    check(
        "2 owners and a reader x2, read repair",
        with(JournalModel::basic(3, 2)).with(|m| m.with_read_repair = true),
    );
}

#[test]
fn rules_hold_with_two_event_decisions() {
    let of =
        |owners, kinds: &[MessageKind]| JournalModel::basic(owners, 0).with(|m| m.kinds = kinds.to_vec());
    let two = [MessageKind::Single, MessageKind::Double];
    check("2 owners, one event and a two-event decision", of(2, &two));
    check("2 owners, two decisions of two events each", of(2, &[MessageKind::Double; 2]));
    check("3 owners, a two-event decision", of(3, &two[1..]));
    check_huge("3 owners, one event and a two-event decision", of(3, &two));
    check_large(
        "2 owners, two events and a two-event decision",
        of(2, &[MessageKind::Single, MessageKind::Single, MessageKind::Double]),
    );
}

#[test]
fn rules_hold_with_small_windows() {
    let with = |m: JournalModel, size| m.with(|m| m.unpublished_max = Some(size));
    check("2x3, window of 1", with(JournalModel::basic(2, 3), 1));
    check("2x3, window of 2", with(JournalModel::basic(2, 3), 2));
    check_large("3x2, window of 1", with(JournalModel::basic(3, 2), 1));
    check_large("2x4, window of 1", with(JournalModel::basic(2, 4), 1));
    check_large("2x4, window of 2", with(JournalModel::basic(2, 4), 2));
}

#[test]
fn old_message_ids() {
    let with = |m: JournalModel| m.with(|m| (m.id_window, m.unpublished_max) = (Some(1), Some(1)));
    check("2x2, 1 id in memory", with(JournalModel::basic(2, 2)));
    check("2x3, 1 id in memory", with(JournalModel::basic(2, 3)));
    check_large("3x2, 1 id in memory", with(JournalModel::basic(3, 2)));
}

#[test]
fn checkpoints() {
    let with = |m: JournalModel| m.with(|m| m.with_checkpoints = true);
    check("2x2, checkpoints", with(JournalModel::basic(2, 2)));
    check_large("3x1, checkpoints", with(JournalModel::basic(3, 1)));
    check_large("2x3, checkpoints", with(JournalModel::basic(2, 3)));
    check_large("3x2, checkpoints", with(JournalModel::basic(3, 2)));
}

#[test]
fn rules_hold_through_archiving() {
    check("2x1 and a close", JournalModel::basic(2, 1).with_archiving());
    check("2x2 and a close", JournalModel::basic(2, 2).with_archiving());
    check(
        "2x1 and a close, purges",
        JournalModel::basic(2, 1).with_archiving().with(|m| m.with_purge = true),
    );
    check_large("3x1 and a close", JournalModel::basic(3, 1).with_archiving());
    check_large(
        "2x2 and a close, read repair",
        JournalModel::basic(2, 2).with_archiving().with(|m| m.with_read_repair = true),
    );
}

#[test]
fn generations() {
    let with = |generations: &[u8], messages| {
        JournalModel::basic(generations.len() as u8, messages).with(|m| m.generations = generations.to_vec())
    };
    check("generations 0 1 2, 1 message", with(&[0, 1, 2], 1));
    check("generations 0 0 1, 1 message", with(&[0, 0, 1], 1));
    check_large("generations 0 1 2, 2 messages", with(&[0, 1, 2], 2));
    check_large("generations 0 1 1 2, 1 message", with(&[0, 1, 1, 2], 1));
    check_large("generations 0 1 2 3, 1 message", with(&[0, 1, 2, 3], 1));
}

#[test]
fn everything_together() {
    let with = |m: JournalModel| {
        m.with_archiving().with(|m| (m.with_handover, m.with_checkpoints, m.with_purge) = (true, true, true))
    };
    check("2x1 and a close, everything", with(JournalModel::basic(2, 1)));
    check_large("2x2 and a close, everything", with(JournalModel::basic(2, 2)));
    check_huge("3x1 and a close, everything", with(JournalModel::basic(3, 1)));
}

/// Four owners, with all features enabled.
fn full_model() -> JournalModel {
    JournalModel::basic(4, 2).with(|m| {
        m.kinds.push(MessageKind::Double);
        (m.with_handover, m.with_checkpoints, m.with_purge, m.with_reload, m.with_quarantine) =
            (true, true, true, true, true);
        (m.id_window, m.unpublished_max) = (Some(2), Some(2));
    })
}

#[test]
fn everything_at_random() {
    assert_holds_on_walks("journal 4x3 and a close, everything", full_model().with_archiving());
    let by_map = |m: &mut JournalModel| m.node_count = 3;
    assert_holds_on_walks(
        "journal 4x3 and a close, everything, the map of 3 nodes",
        full_model().with_archiving().with(by_map),
    );
    let generations = |m: &mut JournalModel| m.generations = vec![0, 1, 1, 2];
    assert_holds_on_walks(
        "journal 4x3 and a close, everything, generations",
        full_model().with_archiving().with(generations),
    );
}
