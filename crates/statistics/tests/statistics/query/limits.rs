//! What queries read, and where they stop.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_statistics::query::{
    DrillDown, INTERVAL_ROWS_MAX, QueryError, ROLLUP_BYTES_MAX, Selection, report,
};
use holdfast_statistics::reports::local::Step;
use holdfast_statistics::reports::metric::{FigureSource, Metric, Options};
use holdfast_statistics::reports::{Dimension, Dimensions, IntervalRow, Measure};
use holdfast_statistics::rows::interval_mutation;
use holdfast_store::rows::Mutation;

use super::store::{Statistics as _, Store, paged_store};
use super::{FIRST_DAY, period, session, set};

/// One conversation in the first quarter hour of [`FIRST_DAY`], and the write of its unit's quarter-hour rollup.
async fn one_conversation() -> (Store, Mutation) {
    let store = paged_store(usize::MAX);
    let mut row = IntervalRow::default();
    let queue = Some("q".into());
    let agent = Some("ann".into());
    row.vector(&Dimensions { unit: "u".into(), queue, agent, ..Dimensions::default() })
        .add(Measure::Handled, 1);
    store.put(FIRST_DAY.quarter(0), &session(0), &row);
    let rollup = store.roll_up(&[FIRST_DAY.quarter(0)]).await[0].mutation(1);
    store.take_reads();
    (store, rollup)
}

fn grouped_by(dimension: Option<Dimension>) -> Selection {
    Selection { units: set(&["u"]), group_by: dimension, ..Selection::default() }
}

fn agents_of_a_queue() -> Selection {
    Selection {
        filters: BTreeMap::from([(Dimension::Queue, set(&["q"]))]),
        ..grouped_by(Some(Dimension::Agent))
    }
}

#[tokio::test]
async fn a_year_takes_about_one_read_per_week() {
    let (store, _) = one_conversation().await;
    let year = period("Europe/Berlin", "2026-01-01", "2026-12-31");
    report(&store, &grouped_by(None), &year, Some(Step::WeekdayHour)).await.unwrap();
    assert_eq!(store.take_reads().len(), 54);
    // The two partial UTC days at the ends take one read for each bucket of agents.
    report(&store, &grouped_by(Some(Dimension::Agent)), &year, None).await.unwrap();
    assert_eq!(store.take_reads().len(), 52 + 2 * 8);
    // A second dimension reads one rollup per day, and only the quarter hours that have figures.
    report(&store, &agents_of_a_queue(), &year, None).await.unwrap();
    assert_eq!(store.take_reads().len(), 366 + 1);
}

#[tokio::test]
async fn any_failed_read_fails_the_report() {
    let (store, _) = one_conversation().await;
    let days = period("UTC", "2026-03-26", "2026-03-28");
    for read in 0..4 {
        store.fail_read_after(read);
        assert!(matches!(report(&store, &agents_of_a_queue(), &days, None).await, Err(QueryError::Read(_))));
    }
}

#[tokio::test]
async fn a_report_stops_at_its_limits_and_a_drill_down_continues() {
    let (store, rollup) = one_conversation().await;
    let years = period("UTC", "2024-01-01", "2026-12-31");
    let too_fine = report(&store, &grouped_by(None), &years, Some(Step::QuarterHour)).await;
    assert_eq!(too_fine.unwrap_err(), QueryError::TooManyRows);

    let day = period("UTC", "2026-03-27", "2026-03-27");
    let emptied = Bytes::from(IntervalRow::default().encode());
    for number in 1..=INTERVAL_ROWS_MAX as u32 {
        store.apply(interval_mutation(FIRST_DAY.quarter(0), &session(number), emptied.clone(), 1));
    }
    let too_many = report(&store, &agents_of_a_queue(), &day, None).await;
    assert_eq!(too_many.unwrap_err(), QueryError::TooManyIntervalRows);
    let subject = FigureSource::Metric(Metric::named("handled").unwrap());
    let options = Options::default();
    let query = DrillDown { selection: grouped_by(None), period: day.clone(), subject, options, limit: 10 };
    let first = query.page(&store, None).await.unwrap();
    assert_eq!((first.contributions.len(), first.cursor.is_some()), (1, true));
    let second = query.page(&store, first.cursor).await.unwrap();
    assert_eq!((second.contributions.len(), second.cursor), (0, None));

    let Mutation::Put { table, partition, clustering, .. } = rollup else { panic!("not a write") };
    store.apply(Mutation::Put {
        table,
        partition,
        clustering,
        value: vec![0; ROLLUP_BYTES_MAX].into(),
        timestamp: 2,
    });
    let too_large = report(&store, &grouped_by(None), &day, Some(Step::Hour)).await;
    assert_eq!(too_large.unwrap_err(), QueryError::TooManyRollups);
}
