//! Example-based tests of the journal's rules. The model checker covers their interleavings.

mod golden;
mod listing;

use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};

use super::adopt::{AdoptOutcome, JournalRows, adopt};
use super::checkpoint::Checkpoint;
use super::epoch_start::EpochStart;
use super::ids::{IdLookup, RECENT_EVENTS_MAX, RecentIds, hash};
use super::row::StoredEvent;
use super::window::{PublishWindow, WriteProgress, publishable};
use super::{Epoch, claim, keys, lists, record};
use crate::rows::Mutation;

const ID: JournalId = JournalId::Session(SessionId([7; 16]));

fn epoch(n: u32) -> Epoch {
    Epoch::new(1, n)
}

fn row(text: &str, watermark: u64) -> StoredEvent {
    StoredEvent::new(Seq(watermark), 0, text.as_bytes())
}

/// Builds `JournalRows` from epoch starts as `(epoch, chain)` and rows as `(epoch, seq, text, watermark)`.
fn journal_rows(epoch_starts: &[(u32, &[(u32, u64)])], rows: &[(u32, u64, &str, u64)]) -> JournalRows {
    let mut read = JournalRows::default();
    for (e, chain) in epoch_starts {
        let chain = chain.iter().map(|(e, s)| (epoch(*e), Seq(*s))).collect();
        read.epoch_starts.insert(epoch(*e), EpochStart { chain, watermark: Seq(0) });
    }
    for (e, s, text, watermark) in rows {
        read.rows.insert((epoch(*e), Seq(*s)), row(text, *watermark));
    }
    read
}

fn texts(outcome: &AdoptOutcome) -> String {
    let AdoptOutcome::Adopted(adopted) = outcome else { return format!("{outcome:?}") };
    let texts = adopted.rows.iter().map(|(_, _, s)| String::from_utf8_lossy(&s.body).into_owned());
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn rows_that_no_chain_names_are_ghosts() {
    let read =
        journal_rows(&[(1, &[]), (2, &[(1, 1)])], &[(1, 1, "a", 0), (1, 2, "ghost", 0), (2, 2, "b", 1)]);
    assert_eq!(texts(&adopt(&read, epoch(3))), "a b");
}

#[test]
fn adoption_stops_at_the_first_gap() {
    let read = journal_rows(&[(1, &[])], &[(1, 1, "a", 0), (1, 3, "c", 0)]);
    assert_eq!(texts(&adopt(&read, epoch(2))), "a");
}

#[test]
fn rows_after_a_gap_in_the_chain_are_not_adopted() {
    let read = journal_rows(&[(1, &[]), (2, &[(1, 2)])], &[(1, 1, "a", 0), (2, 3, "c", 0)]);
    assert_eq!(texts(&adopt(&read, epoch(3))), "a");
}

#[test]
fn a_journal_without_an_epoch_start_is_empty() {
    let read = journal_rows(&[], &[(1, 1, "a", 0)]);
    assert_eq!(adopt(&read, epoch(2)), AdoptOutcome::Empty);
}

#[test]
fn any_row_of_a_later_epoch_reveals_an_eviction() {
    assert_eq!(adopt(&journal_rows(&[(1, &[])], &[(3, 1, "a", 0)]), epoch(2)), AdoptOutcome::Evicted);
    assert_eq!(adopt(&journal_rows(&[(3, &[])], &[]), epoch(2)), AdoptOutcome::Evicted);
    let mut with = journal_rows(&[(1, &[])], &[]);
    with.checkpoint = Some(Checkpoint {
        seq: Seq(0),
        writer_epoch: epoch(3),
        chain: vec![],
        id_hashes: vec![],
        state: vec![],
    });
    assert_eq!(adopt(&with, epoch(2)), AdoptOutcome::Evicted);
}

#[test]
fn the_loss_of_a_published_event_is_detected() {
    let read = journal_rows(&[(1, &[])], &[(1, 1, "a", 0), (1, 3, "c", 2)]);
    assert_eq!(adopt(&read, epoch(2)), AdoptOutcome::Damaged { last_seq: Seq(1), watermark: Seq(2) });
}

#[test]
fn a_checkpoint_replaces_everything_below_it() {
    let mut read = journal_rows(&[(1, &[]), (2, &[(1, 5)])], &[(2, 6, "f", 5)]);
    read.checkpoint = Some(Checkpoint {
        seq: Seq(5),
        writer_epoch: epoch(1),
        chain: vec![(epoch(1), Seq(5))],
        id_hashes: vec![],
        state: vec![],
    });
    let AdoptOutcome::Adopted(adopted) = adopt(&read, epoch(3)) else { panic!("expected Adopted") };
    assert_eq!((adopted.last_seq, adopted.watermark), (Seq(6), Seq(5)));
    assert_eq!(adopted.chain, vec![(epoch(1), Seq(5)), (epoch(2), Seq(6))]);
}

#[test]
fn a_claim_copies_the_rows_above_the_watermark_byte_for_byte() {
    let read = journal_rows(&[(1, &[])], &[(1, 1, "a", 0), (1, 2, "b", 1), (1, 3, "c", 1)]);
    let AdoptOutcome::Adopted(adopted) = adopt(&read, epoch(2)) else { panic!("expected Adopted") };
    let writes = claim::claim(&ID, epoch(2), &adopted);
    let values: Vec<_> = writes
        .iter()
        .map(|w| matches!(w, Mutation::Put { value, .. } if *value == row("b", 1).value))
        .collect();
    assert_eq!(
        (writes.len(), values.iter().filter(|is| **is).count()),
        (3, 1),
        "the claim should hold the epoch start and events 2 and 3; event 1 is already published"
    );
}

#[test]
fn publishing_waits_for_the_claim_the_list_row_and_all_earlier_events() {
    let ready = |claim, list, from, stored: [bool; 2]| {
        publishable(claim, list, Seq(from), stored.into_iter().map(|stored| (stored, true)))
    };
    assert_eq!(ready(WriteProgress::Sent, WriteProgress::Stored, 0, [true, true]), None);
    assert_eq!(ready(WriteProgress::Stored, WriteProgress::Sent, 0, [true, true]), None);
    assert_eq!(ready(WriteProgress::Stored, WriteProgress::Stored, 0, [false, true]), None);
    assert_eq!(ready(WriteProgress::Stored, WriteProgress::Stored, 3, [true, false]), Some(Seq(4)));
}

#[test]
fn only_whole_decisions_are_published() {
    let mut window = PublishWindow::open(Seq(0), Seq(0), true);
    window.mark_listing_stored();
    for ends in [true, false, false, true, false] {
        window.push(1, ends);
    }
    window.mark_stored(Seq(1), Seq(3));
    assert_eq!(window.publishable(), Some(Seq(1)));
    window.publish(Seq(1));
    assert_eq!(window.publishable(), None, "a partly stored decision is not publishable");
    window.mark_stored(Seq(5), Seq(5));
    window.mark_stored(Seq(4), Seq(4));
    assert_eq!(window.publishable(), Some(Seq(4)));
}

/// The `JournalRows` of one epoch, from each row's text and the number of later rows in its decision.
fn decision_rows(rows: &[(&str, u32)], watermark: u64) -> JournalRows {
    let mut read = journal_rows(&[(1, &[])], &[]);
    for ((text, more), seq) in rows.iter().zip(1..) {
        read.rows.insert((epoch(1), Seq(seq)), StoredEvent::new(Seq(watermark), *more, text.as_bytes()));
    }
    read
}

#[test]
fn a_decision_is_adopted_whole_or_not_at_all() {
    let whole = decision_rows(&[("a", 0), ("b", 2), ("c", 1), ("d", 0)], 1);
    assert_eq!(texts(&adopt(&whole, epoch(2))), "a b c d");
    let torn = decision_rows(&[("a", 0), ("b", 2), ("c", 1)], 1);
    let AdoptOutcome::Adopted(adopted) = adopt(&torn, epoch(2)) else { panic!("expected Adopted") };
    assert_eq!((adopted.last_seq, adopted.chain, adopted.rows.len()), (Seq(1), vec![(epoch(1), Seq(1))], 1));
    // If its last row arrives after the claim, the decision stays outside the chain.
    let mut later = whole;
    later.epoch_starts.insert(epoch(2), EpochStart { chain: vec![(epoch(1), Seq(1))], watermark: Seq(1) });
    assert_eq!(texts(&adopt(&later, epoch(3))), "a");
    // An incomplete first decision leaves an empty journal. Published events are never dropped.
    assert_eq!(texts(&adopt(&decision_rows(&[("a", 1)], 0), epoch(2))), "");
    assert_eq!(texts(&adopt(&decision_rows(&[("a", 0), ("b", 2), ("c", 1)], 3), epoch(2))), "a b c");
}

#[test]
fn an_incomplete_decision_of_the_current_epoch_is_kept() {
    let own = decision_rows(&[("a", 0), ("b", 1)], 0);
    assert_eq!(texts(&adopt(&own, epoch(1))), "a b", "a key of this epoch must never be reused");
}

#[test]
fn adopted_rows_count_in_the_window() {
    let mut window = PublishWindow::open(Seq(0), Seq(32), false);
    assert!(!window.has_capacity());
    window.mark_claim_sent();
    window.mark_listing_sent();
    window.mark_listing_stored();
    window.mark_claim_stored(Seq(32));
    assert_eq!(window.publishable(), Some(Seq(32)));
    window.publish(Seq(32));
    assert!(window.has_capacity() && window.is_idle());
}

#[test]
fn an_oversized_input_blocks_the_window_only_until_it_is_published() {
    let mut window = PublishWindow::open(Seq(0), Seq(0), true);
    window.mark_listing_sent();
    window.mark_listing_stored();
    window.push(super::window::UNPUBLISHED_BYTES_MAX + 1, true);
    assert!(!window.has_capacity());
    window.mark_stored(Seq(1), Seq(1));
    window.publish(Seq(1));
    assert!(window.has_capacity());
}

#[test]
fn an_id_older_than_the_window_requires_a_store_read() {
    let mut ids = RecentIds::default();
    ids.push(hash("p1", "first"));
    for _ in 1..RECENT_EVENTS_MAX {
        ids.push(0);
    }
    assert_eq!(ids.look_up(hash("p1", "first"), Some(Seq(0))), IdLookup::HashMatch(Seq(1)));
    ids.push(0);
    assert_eq!(ids.look_up(hash("p1", "first"), Some(Seq(0))), IdLookup::OutsideWindow(Seq(0)));
    assert_eq!(ids.look_up(hash("p1", "first"), Some(Seq(1))), IdLookup::New);
    assert_eq!(ids.look_up(hash("p1", "first"), None), IdLookup::New);
    assert_eq!(RecentIds::open(&ids.hashes(), Seq(RECENT_EVENTS_MAX as u64 + 1)), ids);
}

#[test]
fn later_epochs_win_over_any_counter() {
    assert!(lists::stamp(epoch(2), 1) > lists::stamp(epoch(1), lists::COUNTER_MAX));
    assert!(lists::stamp(Epoch::new(2, 1), 1) > lists::stamp(Epoch::new(1, 0x1f_ffff), lists::COUNTER_MAX));
    assert!(lists::stamp(Epoch::new(0xf_ffff, 0x1f_ffff), lists::COUNTER_MAX) > 0);
}

#[test]
fn stored_values_round_trip() {
    let epoch_start = EpochStart { chain: vec![(epoch(1), Seq(9)), (epoch(4), Seq(12))], watermark: Seq(11) };
    assert_eq!(EpochStart::read(&epoch_start.to_bytes()).unwrap(), epoch_start);
    for stored in [row("hello", 3), StoredEvent::new(Seq(3), 70_000, b"hello")] {
        assert_eq!(StoredEvent::read(stored.value.clone()).unwrap(), stored);
    }
    let point = Checkpoint {
        seq: Seq(12),
        writer_epoch: epoch(4),
        chain: epoch_start.chain,
        id_hashes: vec![1, 0, 3],
        state: vec![9; 40],
    };
    let Mutation::Put { value, timestamp, .. } = point.put(&ID) else { panic!("expected a put") };
    assert_eq!((Checkpoint::read(&value).unwrap(), timestamp), (point, 12));
    for id in [ID, JournalId::Agent(AgentId("ann".into()), 3)] {
        assert_eq!(keys::parse_journal(&keys::journal(&id)).unwrap(), id);
        assert_eq!(keys::parse_wakeup(&keys::wakeup(Time(5), &id)).unwrap(), (Time(5), id.clone()));
        assert_eq!(record::parse_index_key(&record::index_key(Time(5), &id)).unwrap(), (Time(5), id));
    }
}

#[test]
fn record_part_boundaries_depend_only_on_the_events() {
    let mut parts = record::PartBuilder::default();
    let body = bytes::Bytes::from(vec![1; 400_000]);
    let closed: Vec<_> = (1..=5).filter_map(|n| parts.push(&ID, Seq(n), body.clone())).collect();
    let last = parts.close(&ID).unwrap();
    assert_eq!((closed.len(), parts.count()), (2, 3));
    let Mutation::Put { value, .. } = last else { panic!("expected a put") };
    let events = record::read_part(&value).unwrap();
    assert_eq!(events.iter().map(|(seq, _)| seq.0).collect::<Vec<_>>(), [5]);
}

#[test]
fn damaged_values_are_rejected_without_a_panic() {
    for bytes in [
        &[][..],
        &[9],
        &[1],
        &[1, 0xff],
        &[1, 0xa1, 0x01, 0x5b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff],
    ] {
        assert!(StoredEvent::read(bytes::Bytes::copy_from_slice(bytes)).is_err());
        let _ = (
            EpochStart::read(bytes),
            Checkpoint::read(bytes),
            record::read_part(bytes),
            record::RecordHead::read(bytes),
        );
        let _ = (keys::parse_journal(bytes), keys::parse_event(bytes), keys::parse_wakeup(bytes));
    }
}

#[test]
fn a_missing_required_field_is_an_error() {
    // A default epoch start would discard all events of earlier epochs.
    for empty in [&[1, 0xa0][..], &[1, 0xbf, 0xff]] {
        assert!(EpochStart::read(empty).is_err());
        assert!(Checkpoint::read(empty).is_err());
        assert!(record::RecordHead::read(empty).is_err());
        assert!(StoredEvent::read(bytes::Bytes::copy_from_slice(empty)).is_err());
    }
    let odd = [1, 0xa2, 0x00, 0x05, 0x01, 0x83, 0x01, 0x02, 0x03];
    assert!(EpochStart::read(&odd).is_err(), "a chain with an incomplete pair is invalid");
    assert!(record::read_part(&[1, 0x9f, 0xff]).is_err(), "an indefinite-length array is invalid");
}

#[test]
fn an_indefinite_length_map_is_readable() {
    let open = [1, 0xbf, 0x00, 0x05, 0x01, 0x82, 0x01, 0x02, 0x09, 0x63, b'n', b'e', b'w', 0xff];
    assert_eq!(
        EpochStart::read(&open).unwrap(),
        EpochStart { chain: vec![(Epoch(1), Seq(2))], watermark: Seq(5) }
    );
}
