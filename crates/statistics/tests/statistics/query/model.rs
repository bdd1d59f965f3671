//! Whichever rows a query reads, its result equals a plain sum over all interval rows.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::JournalId;
use holdfast_statistics::query::{Cursor, DrillDown, Selection, report, totals_by_unit};
use holdfast_statistics::reports::local::{Intervals, Period, Step};
use holdfast_statistics::reports::metric::{FigureSource, Metric, Options};
use holdfast_statistics::reports::{
    Day, Dimension, Dimensions, IntervalRow, Measure, Quarter, TimeBasis, Vector,
};
use proptest::collection::{btree_map, btree_set, vec};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::store::{Statistics as _, Store, paged_store};
use super::{FIRST_DAY, period, session};

/// Spans two of the seven-day periods of daily rollups.
const DAYS: u32 = 9;

#[derive(Clone, Debug)]
struct Fact {
    quarter: Quarter,
    session: u32,
    dimensions: Dimensions,
    vector: Vector,
}

fn name() -> impl Strategy<Value = String> {
    select(&["a", "a", "a", "a", "ab", "ab", "b", "c", "d", "e"][..]).prop_map(str::to_owned)
}

fn fact() -> impl Strategy<Value = Fact> {
    let totals = proptest::option::of((btree_set(name(), 0..4), btree_set(name(), 1..3)));
    let values = (name(), proptest::array::uniform5(proptest::option::weighted(0.8, name())), totals);
    // Few distinct quarter hours, so that they are shared, and many of them near midnight.
    let index = select(&[0, 1, 40, 72, 73, 87, 88, 91, 92, 95][..]);
    (0..DAYS, index, 0..12u32, values, 0..3u64).prop_map(|(day, index, session, values, amount)| {
        let (unit, [service, channel, queue, agent, bot], totals) = values;
        let (tags, missed) = totals.unwrap_or_default();
        let tags = Vec::from_iter(tags);
        let missed_deadlines = Vec::from_iter(missed);
        let mut vector = Vector::default();
        vector.add(Measure::Offered, amount);
        vector.add_timed(Measure::LongestWait, u64::from(session) + 1, amount);
        vector.add_labeled(Measure::Dispositions, &unit, 1);
        let dimensions = Dimensions { unit, service, channel, queue, agent, bot, tags, missed_deadlines };
        Fact { quarter: Day(FIRST_DAY.0 + day).quarter(index), session, dimensions, vector }
    })
}

fn selection() -> impl Strategy<Value = Selection> {
    let dimension = || select(&Dimension::ALL[..]);
    let values = || prop_oneof![3 => btree_set(name(), 1), 2 => btree_set(name(), 2..6)];
    let ids = prop_oneof![Just(BTreeSet::new()), values()];
    let filters = btree_map(dimension(), values(), 0..3);
    let group_by = proptest::option::weighted(0.7, dimension());
    (btree_set(name(), 2..5), filters, group_by, ids).prop_map(|(units, filters, group_by, ids)| Selection {
        units,
        filters,
        group_by,
        group_ids: if group_by.is_some() { ids } else { BTreeSet::new() },
    })
}

fn any_period() -> impl Strategy<Value = Period> {
    let zone = select(&["UTC", "Europe/Berlin", "Asia/Kathmandu"][..]);
    let from = select(&["2026-03-26", "2026-03-28", "2026-03-28T10:15:00Z"][..]);
    let to = select(&["2026-03-29", "2026-04-02T22:00:00Z", "2026-04-05"][..]);
    (zone, from, to).prop_map(|(zone, from, to)| period(zone, from, to))
}

async fn store_with(facts: &[Fact]) -> Store {
    let store = paged_store(3);
    let mut rows = BTreeMap::<(Quarter, u32), IntervalRow>::new();
    for fact in facts {
        rows.entry((fact.quarter, fact.session)).or_default().vector(&fact.dimensions).merge(&fact.vector);
    }
    rows.iter().for_each(|((quarter, number), row)| store.put(*quarter, &session(*number), row));
    let quarters: Vec<Quarter> = rows.keys().map(|(quarter, _)| *quarter).collect();
    for day in quarters.chunk_by(|one, other| one.day() == other.day()) {
        store.roll_up(day).await;
    }
    store
}

/// The ids of the rows in which a fact counts.
fn group_ids(selection: &Selection, period: &Period, fact: &Fact) -> Vec<Option<String>> {
    let values = |dimension| fact.dimensions.values(dimension).iter().cloned().collect::<BTreeSet<_>>();
    let wants_totals = selection.filters.keys().chain(&selection.group_by).any(|each| each.is_multivalued());
    let passes = selection.filters.iter().all(|(dimension, wanted)| match dimension {
        Dimension::Tag => wanted.is_subset(&values(*dimension)),
        _ => !wanted.is_disjoint(&values(*dimension)),
    });
    let is_in_period = (period.start()..period.end()).contains(&fact.quarter);
    let is_allowed = selection.units.contains(&fact.dimensions.unit);
    if !(passes && is_in_period && is_allowed && wants_totals == fact.dimensions.is_conversation_total()) {
        return Vec::new();
    }
    let Some(group_by) = selection.group_by else { return vec![None] };
    values(group_by)
        .into_iter()
        .filter(|id| selection.group_ids.is_empty() || selection.group_ids.contains(id))
        .map(Some)
        .collect()
}

async fn check_report(
    store: &Store,
    facts: &[Fact],
    selection: &Selection,
    period: &Period,
    step: Option<Step>,
) {
    let intervals = Intervals::new(period, step);
    let mut rows = BTreeMap::<_, Vector>::new();
    let mut total = Vector::default();
    if selection.group_by.is_none() {
        rows.extend((0..intervals.all().len()).map(|position| ((None, position), Vector::default())));
    }
    for fact in facts {
        let ids = group_ids(selection, period, fact);
        if !ids.is_empty() {
            total.merge(&fact.vector);
        }
        for id in ids {
            rows.entry((id, intervals.position(fact.quarter).unwrap())).or_default().merge(&fact.vector);
        }
    }
    let expected: Vec<_> =
        rows.into_iter().map(|((id, at), vector)| (id, intervals.all()[at], vector)).collect();
    let report = report(store, selection, period, step).await.unwrap();
    let found: Vec<_> = report.rows.into_iter().map(|row| (row.id, row.interval, row.vector)).collect();
    assert_eq!((found, report.total), (expected, total), "{selection:?}");
}

async fn check_drill_down(store: &Store, facts: &[Fact], selection: Selection, period: Period) {
    let mut expected = BTreeMap::<JournalId, u64>::new();
    for fact in facts.iter().filter(|fact| !group_ids(&selection, &period, fact).is_empty()) {
        *expected.entry(session(fact.session)).or_default() +=
            fact.vector.get(Measure::Offered, TimeBasis::Clock);
    }
    expected.retain(|_, offered| *offered > 0);
    let subject = FigureSource::Metric(Metric::named("offered").unwrap());
    let query = DrillDown { selection, period, subject, options: Options::default(), limit: 3 };
    let mut found = BTreeMap::<JournalId, u64>::new();
    let mut cursor = None;
    let mut latest = Quarter(u32::MAX);
    loop {
        let page = query.page(store, cursor).await.unwrap();
        let distinct: BTreeSet<_> = page.contributions.iter().map(|each| each.session).collect();
        assert!(distinct.len() == page.contributions.len() && distinct.len() <= query.limit);
        for contribution in page.contributions {
            assert!(
                contribution.latest_quarter <= std::mem::replace(&mut latest, contribution.latest_quarter)
            );
            *found.entry(JournalId::Session(contribution.session)).or_default() +=
                contribution.figure.numerator;
        }
        let Some(next) = page.cursor else { break };
        cursor = Some(Cursor::parse(&next.to_string()).unwrap());
    }
    assert_eq!(found, expected, "{:?}", query.selection);
}

async fn check_totals_by_unit(store: &Store, facts: &[Fact], units: BTreeSet<String>, period: &Period) {
    let selection = Selection { units, group_by: Some(Dimension::Queue), ..Selection::default() };
    let mut expected = BTreeMap::<(String, String), Vector>::new();
    for fact in facts {
        for queue in group_ids(&selection, period, fact).into_iter().flatten() {
            expected.entry((queue, fact.dimensions.unit.clone())).or_default().merge(&fact.vector);
        }
    }
    let mut found = BTreeMap::new();
    for (queue, units) in totals_by_unit(store, Dimension::Queue, selection.units, period).await.unwrap() {
        let counted = units.into_iter().filter(|(_, vector)| !vector.is_empty());
        found.extend(counted.map(|(unit, vector)| ((queue.clone(), unit), vector)));
    }
    assert_eq!(found, expected);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 12,
        max_shrink_iters: 50,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn reports_and_drill_downs_equal_a_plain_sum(
        facts in vec(fact(), 150),
        queries in vec((selection(), any_period(), proptest::option::of(select(&Step::NAMES[..]))), 30),
    ) {
        tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(async {
            let store = store_with(&facts).await;
            check_totals_by_unit(&store, &facts, queries[0].0.units.clone(), &queries[0].1).await;
            for (selection, period, step) in queries {
                check_report(&store, &facts, &selection, &period, step.map(|(_, step)| step)).await;
                check_drill_down(&store, &facts, selection, period).await;
            }
        });
    }
}
