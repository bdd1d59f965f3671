//! The stored form of interval and rollup rows, and how rollups follow their interval rows.

use bytes::Bytes;
use holdfast_base::types::{AgentId, JournalId};
use holdfast_statistics::query::{QueryError, Selection, report};
use holdfast_statistics::reports::{Dimension, Dimensions, IntervalRow, Measure};
use holdfast_statistics::rows::{DayRollups, Resolution, RollupChange, interval_mutation};
use holdfast_store::rows::Mutation;

use super::store::{Statistics as _, paged_store};
use super::{FIRST_DAY, period, session, set};

fn handled_by(agent: &str) -> IntervalRow {
    let mut row = IntervalRow::default();
    let dimensions = Dimensions { unit: "u".into(), agent: Some(agent.into()), ..Dimensions::default() };
    row.vector(&dimensions).add(Measure::Handled, 1);
    row
}

/// The partition key, the clustering key and the body, in hexadecimal.
fn hex(mutation: Mutation) -> String {
    let Mutation::Put { partition, clustering, value, .. } = mutation else { panic!("not a write") };
    let hex = |bytes: Bytes| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
    [partition, clustering, value].map(hex).join(" ")
}

fn values(changes: &[RollupChange]) -> Vec<&str> {
    changes.iter().map(|change| change.key.value.as_str()).collect()
}

#[tokio::test]
async fn rows_match_their_golden_lines() {
    let store = paged_store(100);
    let quarters = [FIRST_DAY.quarter(2), FIRST_DAY.quarter(95)];
    quarters.iter().for_each(|quarter| store.put(*quarter, &session(1), &handled_by("ann")));
    let mut totals = IntervalRow::default();
    let (tags, missed_deadlines) = (vec!["t".into()], vec!["none".into()]);
    totals
        .vector(&Dimensions { unit: "u".into(), tags, missed_deadlines, ..Dimensions::default() })
        .add(Measure::Closed, 1);
    store.put(quarters[0], &session(2), &totals);

    let intervals = [session(1), JournalId::Agent(AgentId("ann".into()), 3)];
    let intervals =
        intervals.map(|id| interval_mutation(quarters[0], &id, handled_by("ann").encode().into(), 1));
    let rollups = store.rollup_changes(&quarters).await.into_iter().map(|change| change.mutation(1));
    let lines: Vec<String> = intervals.into_iter().chain(rollups).map(hex).collect();
    assert_eq!(lines, include_str!("golden.txt").lines().collect::<Vec<_>>(), "\n{}", lines.join("\n"));
}

#[tokio::test]
async fn only_changed_rollups_are_written_and_vanished_ones_are_emptied() {
    let store = paged_store(2);
    let quarter = FIRST_DAY.quarter(40);
    store.put(quarter, &session(1), &handled_by("ann"));
    assert_eq!(values(&store.roll_up(&[quarter]).await), ["u", "u", "ann", "ann"]);
    assert_eq!(store.rollup_changes(&[quarter]).await, []);

    store.put(quarter, &session(1), &handled_by("ben"));
    assert_eq!(values(&store.roll_up(&[quarter]).await), ["ann", "ann", "ben", "ben"]);
    let by_agent = Selection { units: set(&["u"]), group_by: Some(Dimension::Agent), ..Selection::default() };
    let rows =
        report(&store, &by_agent, &period("UTC", "2026-03-27", "2026-03-27"), None).await.unwrap().rows;
    assert_eq!(rows.iter().map(|row| row.id.as_deref()).collect::<Vec<_>>(), [Some("ben")]);
}

#[tokio::test]
async fn the_next_pass_completes_an_interrupted_one() {
    for stored in [Resolution::QuarterHour, Resolution::Daily] {
        let store = paged_store(2);
        let quarter = FIRST_DAY.quarter(40);
        store.put(quarter, &session(1), &handled_by("ann"));
        let changes = store.rollup_changes(&[quarter]).await;
        let (written, lost): (Vec<_>, Vec<_>) =
            changes.into_iter().partition(|change| change.resolution == stored);
        written.iter().for_each(|change| store.apply(change.mutation(1)));
        assert_eq!(store.rollup_changes(&[quarter]).await, lost);
    }
}

#[tokio::test]
async fn a_damaged_rollup_fails_reports_until_its_whole_day_is_summed_again() {
    let store = paged_store(2);
    let quarters = [FIRST_DAY.quarter(1), FIRST_DAY.quarter(2)];
    quarters.iter().for_each(|quarter| store.put(*quarter, &session(1), &handled_by("ann")));
    let intact = store.roll_up(&quarters).await.remove(0);
    let Mutation::Put { table, partition, clustering, .. } = intact.mutation(1) else {
        panic!("not a write")
    };
    store.apply(Mutation::Put {
        table,
        partition,
        clustering,
        value: Bytes::from_static(&[1, 1, 9]),
        timestamp: 2,
    });

    let everything = Selection { units: set(&["u"]), ..Selection::default() };
    let day = period("Europe/Berlin", "2026-03-27", "2026-03-27");
    assert!(matches!(report(&store, &everything, &day, None).await, Err(QueryError::Damaged(_))));
    assert_eq!(store.roll_up(&[FIRST_DAY.quarter(50)]).await, [intact]);

    store.apply(interval_mutation(quarters[0], &session(7), Bytes::from_static(&[0xff]), 1));
    let mut rollups = DayRollups::read(&store, FIRST_DAY).await.unwrap();
    assert_eq!(rollups.refresh(&store, &quarters).await.unwrap(), [(quarters[0], session(7))]);
    assert_eq!(rollups.take_changes(), []);
}
