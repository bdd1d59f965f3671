//! Rows written by the first release, which every later release must read.

use bytes::Bytes;
use holdfast_base::types::{Seq, Time};

use super::super::adopt::{AdoptOutcome, JournalRows, adopt};
use super::super::checkpoint::Checkpoint;
use super::super::epoch_start::EpochStart;
use super::super::lists::{ListPosition, read_mark};
use super::super::record::{RecordHead, read_part};
use super::super::row::{StoredEvent, WriterState};
use super::super::{Epoch, keys};
use super::epoch;

/// Loads a golden row. Each line has a name, a space and hexadecimal bytes.
fn golden_row(name: &str) -> Bytes {
    let path = format!("{}/../../tests/golden/journal_v1.hex", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("the golden file should be readable");
    let line = text
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))
        .expect("the row should exist");
    (0..line.len() / 2).map(|at| u8::from_str_radix(&line[2 * at..2 * at + 2], 16).unwrap()).collect()
}

#[test]
fn golden_rows_stay_readable() {
    let rows = [("row", 3, 0), ("row_of_decision", 300, 2), ("row_of_later_release", 3, 0)];
    for (name, watermark, more) in rows {
        let row = StoredEvent::read(golden_row(name)).unwrap();
        assert_eq!(
            (row.watermark, row.rows_left, &row.body[..]),
            (Seq(watermark), more, &b"hello"[..]),
            "{name}"
        );
    }
    assert_eq!(
        golden_row("row"),
        StoredEvent::new(Seq(3), 0, b"hello").value,
        "the encoding of a single-event decision must not change"
    );
    let known = WriterState { watermark: Seq(3), is_indexed: true };
    let listed = StoredEvent::new(known, 0, b"hello");
    assert_eq!(
        (&listed.value[..], &listed),
        (&golden_row("row_of_listed")[..], &StoredEvent::read(listed.value.clone()).unwrap())
    );
}

#[test]
fn a_journal_of_rows_without_decisions_is_adopted_row_by_row() {
    let mut read = JournalRows::default();
    read.epoch_starts.insert(epoch(1), EpochStart::default());
    for seq in 1..=3 {
        read.rows.insert((epoch(1), Seq(seq)), StoredEvent::read(golden_row("row")).unwrap());
    }
    let AdoptOutcome::Adopted(adopted) = adopt(&read, epoch(2)) else { panic!("expected Adopted") };
    assert_eq!(adopted.last_seq, Seq(3));
}

#[test]
fn golden_epoch_starts_and_checkpoints_stay_readable() {
    let chain = vec![(Epoch(5), Seq(9)), (Epoch(1 << 44), Seq(12))];
    let epoch_start = EpochStart { chain: chain.clone(), watermark: Seq(11) };
    assert_eq!(EpochStart::read(&golden_row("cut")).unwrap(), epoch_start);
    let (seq, writer, ids) = (Seq(12), Epoch(1 << 44), vec![1, 0, 1 << 60]);
    let point = Checkpoint { seq, writer_epoch: writer, chain, id_hashes: ids, state: b"state".to_vec() };
    assert_eq!(Checkpoint::read(&golden_row("checkpoint")).unwrap(), point);
}

#[test]
fn golden_records_stay_readable() {
    let events = vec![(Seq(1), b"first".to_vec()), (Seq(2), b"second".to_vec())];
    assert_eq!(read_part(&golden_row("part")).unwrap(), events);
    let proof = RecordHead { part_count: 3, last_seq: Seq(70_000), state: b"state".to_vec() };
    assert_eq!(RecordHead::read(&golden_row("proof")).unwrap(), proof);
}

#[test]
fn golden_marks_stay_readable() {
    let place = ListPosition { epoch: Epoch::new(7, 9), counter: 70_000 };
    assert_eq!(keys::parse_position(&read_mark(&golden_row("mark_active")).unwrap()).unwrap(), place);
    assert_eq!(keys::wakeup_time(&read_mark(&golden_row("mark_wakeups")).unwrap()), Time(1 << 40));
}
