//! The largest partitions of an installation with 10,000 agents and a million conversations a day.
//!
//! Keys and values come from the product's own encoders. Each encoded row stands for many, and the test sums
//! them by partition key. `--nocapture` prints the table in `docs/runbook/capacity.md`.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_audit::{Class, Entry, Outcome, restore};
use holdfast_base::types::{ContactId, JournalId, Seq, SessionId, Time, WorkbinEntry, WorkbinId};
use holdfast_domain::contact::{Profile, SessionFacts};
use holdfast_history::records::month_key as record_month;
use holdfast_history::workbins::workbin_rows as dated_workbin_rows;
use holdfast_statistics::reports::{Dimension, Quarter};
use holdfast_statistics::rows::{DayRollups, Resolution, RollupChange, interval_mutation, read_intervals};
use holdfast_store::changes::{Change, ChangeState, Subject};
use holdfast_store::contacts::{Hasher, rows as contact_rows};
use holdfast_store::journal::{lists, record};
use holdfast_store::monthly::{BUSY_WRITES_PER_DAY, ListWriter, TRACKED_LISTS_MAX};
use holdfast_store::rows::doubles::MemoryRows;
use holdfast_store::rows::{Mutation, Table};

use super::world::{HISTORY_END, History};

const PARTITION_BYTES_MAX: u64 = 100_000_000;
/// What an uncompressed SSTable adds to a row: flags, lengths and a timestamp of up to nine bytes.
const ROW_OVERHEAD_BYTES: u64 = 18;

const AGENTS: u64 = 10_000;
const SESSIONS_PER_DAY: u64 = 1_000_000;
const CONTACTS: u64 = 200_000_000;
const PARKED_SESSIONS: u64 = 7 * SESSIONS_PER_DAY;
const NODE_STARTS_PER_MONTH: u64 = 5;
const LIST_WRITES_PER_SESSION: u64 = 30;

/// 2026-03-01 at 00:00 UTC.
const MONTH_START: Time = Time(1_772_323_200_000);
const SESSION: JournalId = JournalId::Session(SessionId([7; 16]));
const UNIT: &str = "customer-service";

#[derive(Default)]
struct PartitionBytes(BTreeMap<Bytes, u64>);

impl PartitionBytes {
    fn add(&mut self, row: &Mutation, count: u64) {
        let Mutation::Put { partition, clustering, value, .. } = row else { panic!("{row:?} is no row") };
        let bytes = (clustering.len() + value.len()) as u64 + ROW_OVERHEAD_BYTES;
        *self.0.entry(partition.clone()).or_default() += bytes * count;
    }

    fn largest(&self) -> u64 {
        self.0.values().copied().max().expect("rows were added")
    }
}

fn largest(rows: impl IntoIterator<Item = (Mutation, u64)>) -> u64 {
    let mut sizes = PartitionBytes::default();
    rows.into_iter().for_each(|(row, count)| sizes.add(&row, count));
    sizes.largest()
}

/// The quarter hours of a month, each with its share of a daily number. One hour has three times the mean.
fn spread_over_month(daily: u64) -> impl Iterator<Item = (Time, u64)> {
    (0..31 * 96).map(move |quarter| {
        let share = if quarter % 96 / 4 == 12 { daily * 3 / 96 } else { daily * 21 / 23 / 96 };
        (MONTH_START.plus(quarter * Quarter::MILLIS), share)
    })
}

/// Ids with every value of a byte, each with its share of a total.
fn spread_over_ids(total: u64) -> impl Iterator<Item = ([u8; 16], u64)> {
    (0..=u8::MAX).map(move |byte| ([byte; 16], total / 256))
}

fn list_entry(at: Time) -> Mutation {
    record::put_index_row("all", &record_month(at), at, &SESSION, 1)
}

/// The month's own partition and the largest bucket of a list that holds every conversation.
fn record_list_bytes(nodes: u64) -> (u64, u64) {
    let writer = ListWriter::default();
    let mut own = PartitionBytes::default();
    let mut buckets = PartitionBytes::default();
    writer.set_node_count(nodes as usize);
    for day in 0..31 {
        let entries =
            vec![list_entry(MONTH_START.plus(day * 96 * Quarter::MILLIS)); BUSY_WRITES_PER_DAY as usize];
        let starts = if day == 0 { NODE_STARTS_PER_MONTH } else { 0 };
        let entry = entries[0].clone();
        let in_month = writer.route_to_buckets(entries).iter().filter(|row| **row == entry).count() as u64;
        own.add(&entry, in_month * nodes * (1 + starts));
    }
    // The writes that the writers may fail to count.
    own.add(
        &list_entry(MONTH_START),
        31 * SESSIONS_PER_DAY * LIST_WRITES_PER_SESSION / TRACKED_LISTS_MAX as u64,
    );
    for (at, count) in spread_over_month(SESSIONS_PER_DAY) {
        let mut rows = writer.route_to_buckets([list_entry(at)]);
        buckets.add(&rows.pop().expect("the entry"), count);
        rows.iter().for_each(|pointer| own.add(pointer, 1));
    }
    (own.largest(), buckets.largest())
}

/// Twelve rows for each conversation, and one for each agent every five minutes.
fn change_feed_bytes() -> u64 {
    largest(spread_over_month(12 * SESSIONS_PER_DAY).map(|(at, count)| {
        let subject = Subject::Journal(SESSION);
        let state = ChangeState::Open;
        (Change { at, subject, seq: Seq(1), state, unit: UNIT.into() }.put(), count + 3 * AGENTS)
    }))
}

async fn audit_bytes(class: Class, daily: u64) -> u64 {
    let mut sizes = PartitionBytes::default();
    for (at, count) in spread_over_month(daily) {
        let entry = Entry {
            class,
            at,
            id: u64::MAX,
            node: "holdfast-0".into(),
            actor: "agent:firstname.lastname".into(),
            client_address: "192.168.100.100".into(),
            action: "transcript_read".into(),
            object: SessionId([7; 16]).to_string(),
            detail: String::new(),
            outcome: Outcome::Done,
            request_id: "0".repeat(32),
            count: 1,
        };
        let store = MemoryRows::default();
        restore(&store, &[entry]).await.unwrap();
        for ((partition, clustering), (timestamp, value)) in store.table(Table::Audit) {
            // The others are the copy under the conversation's id, and the row that lists the period.
            if !partition.starts_with(b"object") && !value.is_empty() {
                sizes.add(
                    &Mutation::Put { table: Table::Audit, partition, clustering, value, timestamp },
                    count,
                );
            }
        }
    }
    sizes.largest()
}

/// The list of all contacts, and that of a name which one in ten has.
fn contact_list_bytes() -> (u64, u64) {
    let hasher = Hasher::new(&[7; 32]);
    let mut all = PartitionBytes::default();
    let mut named = PartitionBytes::default();
    let session = SessionId([7; 16]);
    let name = Some("Kim".to_owned());
    let first =
        SessionFacts { session, unit: UNIT.into(), started_at: MONTH_START, identifiers: Vec::new(), name };
    for (id, count) in spread_over_ids(CONTACTS) {
        let profile = Profile { id: ContactId(id), ..Profile::for_session(&first) };
        all.add(&contact_rows::put_list_row(&profile, MONTH_START), count);
        for term in hasher.terms(&profile) {
            named.add(&contact_rows::put_term(term, &profile), count / 10);
        }
        for row in hasher.prefix_rows(&profile) {
            named.add(&row.put(profile.stamp), count / 10);
        }
    }
    (all.largest(), named.largest())
}

fn workbin_bytes() -> u64 {
    let entry = WorkbinEntry {
        workbin: WorkbinId::Group("all".into()),
        due: MONTH_START,
        seq: Seq(9),
        is_unread: false,
    };
    largest(spread_over_ids(PARKED_SESSIONS).map(|(id, count)| {
        (dated_workbin_rows(SessionId(id), None, Some(&entry), entry.due).remove(0), count)
    }))
}

/// Each parked conversation has a current wake-up and an outdated one.
fn wakeup_bytes() -> u64 {
    largest(
        spread_over_ids(2 * PARKED_SESSIONS)
            .map(|(id, count)| (lists::put_wakeup(id[0].into(), MONTH_START, &SESSION, 1), count)),
    )
}

/// Interval rows, and the agents' quarter-hour and daily rollups. All are as long as the longest in a
/// generated history. A conversation has rows in three quarter hours, and an agent in all of them.
async fn statistics_bytes() -> (u64, u64, u64) {
    let world = History::generate().await.world();
    let _task = world.start(1);
    world.catch_up().await;
    let store = &*world.store;
    let day = Quarter::containing(HISTORY_END.0).day();
    let quarters = day.quarters().collect::<Vec<_>>();
    let mut bodies = Vec::new();
    for quarter in &quarters {
        bodies.extend(read_intervals(store, *quarter).await.unwrap().into_iter().map(|(_, body)| body));
    }
    let body = bodies.into_iter().max_by_key(Bytes::len).expect("interval rows");
    let intervals = largest(spread_over_month(3 * SESSIONS_PER_DAY).map(|(at, count)| {
        (interval_mutation(Quarter::containing(at.0), &SESSION, body.clone(), 1), count + AGENTS)
    }));
    let mut rollups = DayRollups::empty(day);
    rollups.refresh(store, &quarters).await.unwrap();
    let rollups = rollups.take_changes();
    // The generated agents have few conversations. A busy one has all of a day's measures in each of the 40
    // quarter hours of a shift.
    let daily = rollups.into_iter().filter(|row| row.key.dimension == Dimension::Agent);
    let daily = daily.filter(|row| row.resolution == Resolution::Daily);
    let daily = daily.max_by_key(|row| largest([(row.mutation(1), 1)])).expect("an agent's rollup");
    let of_agents = |resolution: Resolution, days: u32, count: u64| {
        let agents = (0..AGENTS).step_by(10).map(|agent| format!("firstname.lastname{agent}"));
        largest(agents.flat_map(|agent| {
            let mut row: RollupChange = daily.clone();
            (row.key.value, row.resolution) = (agent, resolution);
            (0..days).map(move |_| {
                row.day.0 += 1;
                (row.mutation(1), 10 * count)
            })
        }))
    };
    (intervals, of_agents(Resolution::QuarterHour, 2, 40), of_agents(Resolution::Daily, 14, 1))
}

#[tokio::test(start_paused = true)]
async fn no_partition_passes_100_mb_at_a_million_conversations_a_day() {
    let (own, bucket) = record_list_bytes(30);
    let (all_contacts, name) = contact_list_bytes();
    let (intervals, quarter_rollups, daily_rollups) = statistics_bytes().await;
    let sizes = [
        ("record list, month, 7 nodes", record_list_bytes(7).0),
        ("record list, month, 30 nodes", own),
        ("record list, bucket", bucket),
        ("change feed", change_feed_bytes()),
        ("interval rows", intervals),
        ("agents' quarter-hour rollups", quarter_rollups),
        ("agents' daily rollups", daily_rollups),
        ("audit log, access", audit_bytes(Class::Access, 5 * SESSIONS_PER_DAY).await),
        ("audit log, changes", audit_bytes(Class::Change, SESSIONS_PER_DAY / 10).await),
        ("list of all contacts", all_contacts),
        ("contacts with one name", name),
        ("group workbin", workbin_bytes()),
        ("wake-ups", wakeup_bytes()),
    ];
    let without_buckets =
        largest(spread_over_month(SESSIONS_PER_DAY).map(|(at, count)| (list_entry(at), count)));
    for (kind, bytes) in sizes.into_iter().chain([("record list below level 3", without_buckets)]) {
        println!("{kind}: {:.1} MB", bytes as f64 / 1e6);
    }
    assert!(sizes.iter().all(|(_, bytes)| *bytes <= PARTITION_BYTES_MAX), "{sizes:#?}");
    assert!(without_buckets > PARTITION_BYTES_MAX);
}
