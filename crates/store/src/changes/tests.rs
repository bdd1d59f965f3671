//! Tests the change feed on the embedded store: stored formats, the reader, expiry and list iteration.

use std::sync::Arc;

use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_domain::contact::EntryId;

use super::*;
use crate::journal::record;
use crate::rows::embedded::disk::Disk;
use crate::rows::embedded::{Embedded, Options, open_at};
use crate::rows::{Batch, Mutation, Rows};

/// 2026-02-02T02:45:00Z, the start of a quarter hour.
const START: Time = Time(1_770_000_300_000);

fn store() -> Arc<Embedded> {
    let options = Options { reserve_bytes: 0, on_fatal: Arc::new(|_| ()), ..Options::new("unused") };
    open_at(Box::new(Disk::new()), options).unwrap()
}

fn session(number: u8) -> JournalId {
    JournalId::Session(SessionId([number; 16]))
}

fn change(offset_ms: u64, number: u8, seq: u64, state: ChangeState) -> Change {
    let subject = Subject::Journal(session(number));
    Change { at: START.plus(offset_ms), subject, seq: Seq(seq), state, unit: "demo".into() }
}

fn archived(offset_ms: u64, number: u8) -> Change {
    change(offset_ms, number, 9, ChangeState::Archived)
}

async fn put(rows: &dyn Rows, changes: &[Change]) {
    rows.write(Batch { mutations: changes.iter().map(Change::put).collect() }).await.unwrap();
}

async fn read(reader: &mut FeedReader, rows: &dyn Rows, offset_ms: u64) -> Vec<Change> {
    reader.read(rows, START.plus(offset_ms), 100).await.unwrap().changes
}

fn restarted(reader: &FeedReader) -> FeedReader {
    FeedReader::new(FeedCursor::from_bytes(&reader.cursor().to_bytes()).unwrap())
}

#[test]
fn stored_forms_are_stable() {
    let day = Subject::Journal(JournalId::Agent(AgentId("ann".into()), 2));
    let item = Subject::Item(EntryId(5));
    let writes = [
        ("open", change(1, 7, 3, ChangeState::Open).put()),
        ("archived", Change { subject: day, unit: String::new(), ..archived(1, 7) }.put()),
        ("redacted", change(1, 7, 3, ChangeState::Redacted).put()),
        ("erased", change(1, 7, 3, ChangeState::Erased).put()),
        ("item", Change { subject: item, ..change(1, 7, 0, ChangeState::Item) }.put()),
        ("listed-item", list_item(EntryId(5), START)),
    ];
    let mut samples = vec![
        ("cursor".to_owned(), FeedCursor::starting_at(START).to_bytes()),
        ("walk".to_owned(), ListWalk::between(MonthlyList::Items, Time(1), START).to_bytes()),
    ];
    for (name, write) in writes {
        let Mutation::Put { partition, clustering, value, timestamp: 1, .. } = write else {
            panic!("{name}")
        };
        samples.push((format!("{name}-partition"), partition.into()));
        samples.push((format!("{name}-key"), clustering.into()));
        samples.push((format!("{name}-value"), value.into()));
    }
    let file = "crates/store/src/changes/changes_v1.hex";
    holdfast_base::codec::golden::assert_golden(
        file,
        &samples,
        Vec::clone,
        |bytes| Ok(bytes.to_vec()),
        |line| line,
    );
}

#[test]
fn a_consumer_skips_only_what_it_has_processed() {
    use ChangeState::{Archived, Erased, Item, Open, Redacted};
    let cases = [
        ((5, Open), None, true),
        ((5, Open), Some((4, Open)), true),
        ((5, Open), Some((5, Open)), false),
        ((5, Open), Some((5, Archived)), false),
        ((5, Archived), Some((5, Open)), true),
        ((5, Archived), Some((5, Archived)), false),
        ((5, Redacted), Some((5, Redacted)), true),
        ((5, Erased), Some((5, Archived)), true),
        ((6, Archived), Some((5, Erased)), false),
        ((0, Item), Some((0, Item)), false),
    ];
    for ((seq, state), processed, is_news) in cases {
        let processed = processed.map(|(seq, state)| (Seq(seq), state));
        assert_eq!(
            change(0, 1, seq, state).needs_reread(processed),
            is_news,
            "{state:?} after {processed:?}"
        );
    }
    let subject = Subject::Journal(JournalId::Agent(AgentId("ann".into()), 1));
    let day = Change { subject, ..change(0, 1, 5, Open) };
    assert!(day.needs_reread(Some((Seq(5), Open))));
    assert!(!day.needs_reread(Some((Seq(5), Archived))));
}

#[tokio::test]
async fn each_row_is_returned_once_even_if_it_arrives_late() {
    let rows = store();
    let mut reader = FeedReader::new(FeedCursor::starting_at(START));
    put(&*rows, &[change(1_000, 1, 2, ChangeState::Open), archived(59_000, 1)]).await;
    assert_eq!(read(&mut reader, &*rows, 60_000).await, [archived(59_000, 1)]);
    put(&*rows, &[archived(58_000, 2), archived(2_000, 3)]).await;
    assert_eq!(read(&mut reader, &*rows, 65_000).await, [archived(58_000, 2)]);
    assert_eq!(read(&mut restarted(&reader), &*rows, 65_000).await.len(), 3);
    assert_eq!(read(&mut reader, &*rows, 123_000).await, [archived(2_000, 3)]);
    assert_eq!(read(&mut reader, &*rows, 200_000).await, []);
    assert_eq!(reader.cursor().time(), START.plus(80_000));
}

#[tokio::test]
async fn the_cursor_stays_before_deferred_and_paused_changes() {
    let rows = store();
    let mut reader = FeedReader::new(FeedCursor::starting_at(START));
    let open = |after, seq| change(after, 1, seq, ChangeState::Open);
    put(&*rows, &[open(0, 10_000)]).await;
    assert_eq!(read(&mut reader, &*rows, 0).await, [open(0, 10_000)]);
    put(&*rows, &[open(5_000, 10_001), open(9_000, 10_002)]).await;
    assert_eq!(read(&mut reader, &*rows, 499_000).await, []);
    assert_eq!(reader.cursor().time(), START.plus(5_000));
    assert_eq!(read(&mut reader, &*rows, 500_000).await, [open(9_000, 10_002)]);
    reader.defer(open(9_000, 10_002), START.plus(500_000));
    assert_eq!(reader.cursor().time(), START.plus(5_000));
    assert_eq!(read(&mut reader, &*rows, 500_001).await, []);
    assert_eq!(read(&mut reader, &*rows, 505_000).await, [open(9_000, 10_002)]);
    put(&*rows, &[change(506_000, 1, 10_003, ChangeState::Archived)]).await;
    assert_eq!(read(&mut reader, &*rows, 506_000).await.len(), 1, "archiving is reported at once");
}

#[tokio::test]
async fn a_consumer_that_restarts_after_every_batch_catches_up_over_days() {
    let rows = store();
    let mut reader = FeedReader::new(FeedCursor::starting_at(START));
    let written: Vec<_> = (0..60).map(|number| archived(u64::from(number) * 3_700_000, number)).collect();
    put(&*rows, &written).await;
    let now = START.plus(4 * DAY_MS);
    let mut found = Vec::new();
    loop {
        let batch = reader.read(&*rows, now, 7).await.unwrap();
        found.extend(batch.changes);
        assert!(written[found.len()..].iter().all(|change| change.at >= batch.as_of));
        if !batch.has_more {
            break assert_eq!(batch.as_of, now);
        }
        reader = restarted(&reader);
    }
    assert_eq!(found, written);
}

#[tokio::test]
async fn a_cursor_from_a_clock_that_was_ahead_does_not_hide_new_rows() {
    let rows = store();
    let mut reader = FeedReader::new(FeedCursor::starting_at(START.plus(DAY_MS)));
    put(&*rows, &[archived(0, 1)]).await;
    assert_eq!(read(&mut reader, &*rows, 1_000).await, [archived(0, 1)]);
}

#[tokio::test]
async fn partitions_are_deleted_only_when_expired_and_behind_the_cursor() {
    let rows = store();
    put(&*rows, &[archived(0, 1), archived(DAY_MS, 2), archived(2 * DAY_MS, 3)]).await;
    let steps = [
        (0, 0, 3),
        (RETENTION_MS, RETENTION_MS, 3),
        (DAY_MS, 2 * RETENTION_MS, 2),
        (9 * DAY_MS, RETENTION_MS + 2 * DAY_MS, 1),
    ];
    for (cursor, now, left) in steps {
        for _ in 0..3 {
            delete_expired(&*rows, FeedCursor::starting_at(START.plus(cursor)), START.plus(now))
                .await
                .unwrap();
        }
        let mut scan = FeedScan::new(START, START.plus(3 * DAY_MS));
        let mut found = 0;
        while !scan.is_finished() {
            found += scan.next(&*rows, 1).await.unwrap().len();
        }
        assert_eq!(found, left, "with the cursor at {cursor}");
    }
}

async fn walk(rows: &dyn Rows, mut walk: ListWalk) -> Vec<Time> {
    let mut found = Vec::new();
    while !walk.is_finished() {
        found.extend(walk.next(rows, 2).await.unwrap().into_iter().map(|listed| listed.at));
        walk = ListWalk::from_bytes(&walk.to_bytes()).unwrap();
    }
    found
}

#[tokio::test]
async fn lists_are_walked_newest_first_across_months_and_restarts() {
    let rows = store();
    let february = Time(1_769_904_000_000);
    let records = [
        ("2026-02", START),
        ("2026-02", february),
        ("2026-01", february.shifted(-1)),
        ("2023-11", Time(1_700_000_000_000)),
    ];
    let items = [START.plus(DAY_MS), START, START, Time(1_000_000_000_000), Time(0)];
    let listed = records.iter().map(|(month, at)| record::put_index_row("all", month, *at, &session(1), 1));
    let mutations = listed.chain(items.iter().zip(1..).map(|(at, id)| list_item(EntryId(id), *at))).collect();
    rows.write(Batch { mutations }).await.unwrap();
    let started = records.map(|(_, at)| at);
    assert_eq!(walk(&*rows, ListWalk::all(MonthlyList::Records, START)).await, started);
    assert_eq!(walk(&*rows, ListWalk::all(MonthlyList::Items, START)).await, items);
    assert_eq!(
        walk(&*rows, ListWalk::between(MonthlyList::Records, started[2], started[1])).await,
        started[1..3]
    );
    assert!(ListWalk::from_bytes(b"\x01r123").is_err());
}
