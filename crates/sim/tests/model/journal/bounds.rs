//! Exhaustive searches of the unmutated protocol in each configuration. A debug build uses only the small
//! bounds. In a search's name, `3x2` means three owners and two messages.

use super::config::{Journal, Kind, Order};
use crate::search::{holds, holds_on_walks, huge, large};

fn check(name: &str, model: Journal) {
    holds(&format!("journal {name}"), model);
}

/// A search that a debug build skips.
fn check_large(name: &str, model: Journal) {
    if large() {
        check(name, model);
    } else {
        eprintln!("model journal {name}: left out of a debug build");
    }
}

/// A search that runs only with `HOLDFAST_MODEL=huge`.
fn check_huge(name: &str, model: Journal) {
    if huge() {
        check(name, model);
    } else {
        eprintln!("model journal {name}: skipped without HOLDFAST_MODEL=huge");
    }
}

#[test]
fn rules_hold() {
    check("2x2", Journal::of(2, 2));
    check("3x1", Journal::of(3, 1));
    check("2x3", Journal::of(2, 3));
    check_large("3x2", Journal::of(3, 2));
    check_large("4x1", Journal::of(4, 1));
    check_huge("3x3", Journal::of(3, 3));
    check_large("2x4", Journal::of(2, 4));
}

#[test]
fn segments_are_read_before_heads() {
    let with = |m: Journal| m.with(|m| m.order = Order::JournalFirst);
    check("2x2, segments first", with(Journal::of(2, 2)));
    check("3x1, segments first", with(Journal::of(3, 1)));
    check_large("3x2, segments first", with(Journal::of(3, 2)));
    check_large("4x1, segments first", with(Journal::of(4, 1)));
}

#[test]
fn rules_hold_with_read_repair() {
    let with = |m: Journal| m.with(|m| m.repair = true);
    check("2x2, read repair", with(Journal::of(2, 2)));
    check("2x3, read repair", with(Journal::of(2, 3)));
    check_large("3x2, read repair", with(Journal::of(3, 2)));
    check_large("4x1, read repair", with(Journal::of(4, 1)));
}

#[test]
fn rules_hold_with_handovers() {
    let with = |m: Journal| m.with(|m| m.handover = true);
    check("2x2, hand-overs", with(Journal::of(2, 2)));
    check("3x1, hand-overs", with(Journal::of(3, 1)));
    check_large("3x2, hand-overs", with(Journal::of(3, 2)));
    check_large("4x1, hand-overs", with(Journal::of(4, 1)));
}

#[test]
fn rules_hold_with_the_ownership_map() {
    let with = |m: Journal, nodes| m.with(|m| (m.nodes, m.handover) = (nodes, true));
    check("2x1, the map of 2 nodes", with(Journal::of(2, 1), 2));
    check_large("2x2, the map of 2 nodes", with(Journal::of(2, 2), 2));
    check_huge("3x1, the map of 2 nodes", with(Journal::of(3, 1), 2));
    check_huge("3x1, the map of 3 nodes", with(Journal::of(3, 1), 3));
}

#[test]
fn rules_hold_when_a_node_rejoins() {
    let with = |m: Journal| m.with(|m| m.same_node = Some((0, m.owners - 1)));
    check("3x1, re-incarnation", with(Journal::of(3, 1)));
    check_large("3x2, re-incarnation", with(Journal::of(3, 2)));
}

#[test]
fn rules_hold_when_journals_are_reloaded() {
    let with = |m: Journal| m.with(|m| m.reload = true);
    check("2x2, loaded again", with(Journal::of(2, 2)));
    check_large("3x1, loaded again", with(Journal::of(3, 1)));
    check_large("2x3, loaded again", with(Journal::of(2, 3)));
}

#[test]
fn rules_hold_with_quarantines() {
    let with = |m: Journal| m.with(|m| m.quarantine = true);
    check("2x2, quarantine", with(Journal::of(2, 2)));
    check_large("3x2, quarantine", with(Journal::of(3, 2)));
}

#[test]
fn rules_hold_for_direct_store_readers() {
    // An event's watermark depends only on epoch starts that were on a quorum before the event was written.
    // The reader reads `heads` after the events, so it finds all of those epoch starts.
    let with = |m: Journal| m.with(|m| (m.reader, m.order) = (true, Order::JournalFirst));
    check("2 owners and a reader x2", with(Journal::of(3, 2)));
    check("2 owners and a reader x2, read repair", with(Journal::of(3, 2)).with(|m| m.repair = true));
}

#[test]
fn rules_hold_with_two_event_decisions() {
    let of = |owners, kinds: &[Kind]| Journal::of(owners, 0).with(|m| m.kinds = kinds.to_vec());
    let two = [Kind::Single, Kind::Double];
    check("2 owners, one event and a two-event decision", of(2, &two));
    check("2 owners, two decisions of two events each", of(2, &[Kind::Double; 2]));
    check("3 owners, a two-event decision", of(3, &two[1..]));
    check_huge("3 owners, one event and a two-event decision", of(3, &two));
    check_large(
        "2 owners, two events and a two-event decision",
        of(2, &[Kind::Single, Kind::Single, Kind::Double]),
    );
}

#[test]
fn rules_hold_with_small_windows() {
    let with = |m: Journal, size| m.with(|m| m.window = Some(size));
    check("2x3, window of 1", with(Journal::of(2, 3), 1));
    check("2x3, window of 2", with(Journal::of(2, 3), 2));
    check_large("3x2, window of 1", with(Journal::of(3, 2), 1));
    check_large("2x4, window of 1", with(Journal::of(2, 4), 1));
    check_large("2x4, window of 2", with(Journal::of(2, 4), 2));
}

#[test]
fn old_message_ids() {
    let with = |m: Journal| m.with(|m| (m.ids, m.window) = (Some(1), Some(1)));
    check("2x2, 1 id in memory", with(Journal::of(2, 2)));
    check("2x3, 1 id in memory", with(Journal::of(2, 3)));
    check_large("3x2, 1 id in memory", with(Journal::of(3, 2)));
}

#[test]
fn checkpoints() {
    let with = |m: Journal| m.with(|m| m.points = true);
    check("2x2, checkpoints", with(Journal::of(2, 2)));
    check_large("3x1, checkpoints", with(Journal::of(3, 1)));
    check_large("2x3, checkpoints", with(Journal::of(2, 3)));
    check_large("3x2, checkpoints", with(Journal::of(3, 2)));
}

#[test]
fn rules_hold_through_archiving() {
    check("2x1 and a close", Journal::of(2, 1).with_archiving());
    check("2x2 and a close", Journal::of(2, 2).with_archiving());
    check("2x1 and a close, purges", Journal::of(2, 1).with_archiving().with(|m| m.purge = true));
    check_large("3x1 and a close", Journal::of(3, 1).with_archiving());
    check_large("2x2 and a close, read repair", Journal::of(2, 2).with_archiving().with(|m| m.repair = true));
}

#[test]
fn generations() {
    let with = |generations: &[u8], messages| {
        Journal::of(generations.len() as u8, messages).with(|m| m.generations = generations.to_vec())
    };
    check("generations 0 1 2, 1 message", with(&[0, 1, 2], 1));
    check("generations 0 0 1, 1 message", with(&[0, 0, 1], 1));
    check_large("generations 0 1 2, 2 messages", with(&[0, 1, 2], 2));
    check_large("generations 0 1 1 2, 1 message", with(&[0, 1, 1, 2], 1));
    check_large("generations 0 1 2 3, 1 message", with(&[0, 1, 2, 3], 1));
}

#[test]
fn everything_together() {
    let with = |m: Journal| m.with_archiving().with(|m| (m.handover, m.points, m.purge) = (true, true, true));
    check("2x1 and a close, everything", with(Journal::of(2, 1)));
    check_large("2x2 and a close, everything", with(Journal::of(2, 2)));
    check_huge("3x1 and a close, everything", with(Journal::of(3, 1)));
}

/// Four owners, with all features enabled.
fn whole() -> Journal {
    Journal::of(4, 2).with(|m| {
        m.kinds.push(Kind::Double);
        (m.handover, m.points, m.purge, m.reload, m.quarantine) = (true, true, true, true, true);
        (m.ids, m.window) = (Some(2), Some(2));
    })
}

#[test]
fn everything_at_random() {
    holds_on_walks("journal 4x3 and a close, everything", whole().with_archiving());
    let by_map = |m: &mut Journal| m.nodes = 3;
    holds_on_walks(
        "journal 4x3 and a close, everything, the map of 3 nodes",
        whole().with_archiving().with(by_map),
    );
    let generations = |m: &mut Journal| m.generations = vec![0, 1, 1, 2];
    holds_on_walks(
        "journal 4x3 and a close, everything, generations",
        whole().with_archiving().with(generations),
    );
}
