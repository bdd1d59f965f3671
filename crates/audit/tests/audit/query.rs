//! Pages and filters.

use std::collections::BTreeSet;

use holdfast_audit::{
    Class, Cursor, Event, Filter, Outcome, SCANNED_PARTITIONS_MAX, SCANNED_ROWS_MAX, query,
};
use holdfast_base::types::Time;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use crate::support::{DAY_MS, HOUR_MS, MARCH_1_MS, Node, session};

const ACTORS: [&str; 3] = ["agent:ann", "agent:ben", "key:ann"];
const ACTIONS: [&str; 2] = ["sign_in", "record_read"];

fn boundary_times() -> impl Strategy<Value = u64> {
    let days = prop::sample::select(vec![0, 1, 30, 31, 61, 400]);
    (days, 0..3_u64, 0..3_u64)
        .prop_map(|(days, hours, millis)| MARCH_1_MS + days * DAY_MS + hours * HOUR_MS + millis - 1)
}

proptest! {
    #![proptest_config(Config { cases: 64, rng_seed: RngSeed::Fixed(48), failure_persistence: None, ..Config::default() })]

    #[test]
    fn the_pages_hold_exactly_the_matches_newest_first(
        recorded in prop::collection::vec((boundary_times(), any::<bool>(), 0..3_usize, 0..2_usize, 0..3_u8), 0..60),
        (from, to) in (prop::option::of(boundary_times()), prop::option::of(boundary_times())),
        (actor, action, object) in (prop::option::of(0..3_usize), prop::option::of(0..2_usize), prop::option::of(0..3_u8)),
        limit in 1..20_usize,
    ) {
        let filter = Filter {
            from: from.map(Time),
            to: to.map(Time),
            actor: actor.map(|index| ACTORS[index].to_owned()),
            action: action.map(|index| ACTIONS[index].to_owned()),
            object: object.map(|number| session(number).to_string()),
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
        let found = runtime.block_on(async {
            let node = Node::start();
            for (number, (at, is_change, actor, action, object)) in recorded.iter().enumerate() {
                node.set_time(*at);
                let event = Event::new(ACTORS[*actor], ACTIONS[*action]).object(session(*object)).detail(number);
                node.log.record(if *is_change { Class::Change } else { Class::Access }, &event, Outcome::Done);
            }
            node.log.flush().await.unwrap();
            node.query_all(&filter, limit).await
        });
        let matches = recorded.iter().enumerate().filter(|(_, (at, _, who, what, whom))| {
            (from.unwrap_or(0)..to.unwrap_or(u64::MAX)).contains(at)
                && (actor.unwrap_or(*who), action.unwrap_or(*what), object.unwrap_or(*whom)) == (*who, *what, *whom)
        });
        let expected: BTreeSet<_> = matches.map(|(number, (at, ..))| (*at, number)).collect();
        let found: Vec<(u64, usize)> = found.iter().map(|entry| (entry.at.0, entry.detail.parse().unwrap())).collect();
        prop_assert_eq!(found, expected.into_iter().rev().collect::<Vec<_>>());
    }
}

#[tokio::test(start_paused = true)]
async fn names_match_without_prefix_or_case_and_ids_also_in_the_detail() {
    let node = Node::start();
    let merge =
        Event::new("agent:ann", "contact_merge").object(session(1)).detail(format!("into {}", session(2)));
    node.log.record(Class::Access, &merge, Outcome::Done);
    node.log.record(
        Class::Change,
        &Event::new("key:ops", "agent_sign_out").object("agent:ann"),
        Outcome::Done,
    );
    node.wait_for_flush().await;
    let actions = async |filter: Filter| -> Vec<String> {
        node.query_all(&filter, 10).await.into_iter().map(|entry| entry.action).collect()
    };
    let object = |text: String| Filter { object: Some(text), ..Filter::default() };
    assert_eq!(actions(Filter { actor: Some("ANN".into()), ..Filter::default() }).await, ["contact_merge"]);
    assert_eq!(actions(object("ann".into())).await, ["agent_sign_out"]);
    assert_eq!(actions(object(session(2).to_string())).await, ["contact_merge"]);
    assert!(actions(object("an".into())).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn one_page_scans_a_bounded_number_of_rows_and_partitions() {
    let rare = Filter { action: Some("rare".into()), ..Filter::default() };
    for (entries, step) in [(SCANNED_ROWS_MAX as u64 + 10, 1), (3 * SCANNED_PARTITIONS_MAX as u64, HOUR_MS)] {
        let node = Node::start();
        node.log.record(Class::Change, &Event::new("system", "rare"), Outcome::Done);
        for number in 1..=entries {
            node.set_time(MARCH_1_MS + number * step);
            node.log.record(Class::Access, &Event::new("system", "common"), Outcome::Done);
        }
        node.wait_for_flush().await;
        let first = query(&*node.store, &rare, None, 100).await.unwrap();
        assert!(first.entries.is_empty() && first.next.is_some());
        assert!(
            node.store.take_reads().iter().map(|slice| &slice.partition).collect::<BTreeSet<_>>().len()
                <= SCANNED_PARTITIONS_MAX
        );
        assert_eq!(first.next, Cursor::parse(&first.next.unwrap().to_string()));
        assert_eq!(node.query_all(&rare, 100).await.len(), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn extreme_bounds_and_cursors_are_harmless() {
    let node = Node::start();
    node.log.record(Class::Change, &Event::new("system", "one"), Outcome::Done);
    node.wait_for_flush().await;
    let far = Some(Time(u64::MAX));
    assert_eq!(node.query_all(&Filter { to: far, ..Filter::default() }, 10).await.len(), 1);
    assert_eq!(node.query_all(&Filter { from: far, ..Filter::default() }, 10).await.len(), 0);
    for (digit, count) in [("f", 1), ("0", 0)] {
        let page =
            query(&*node.store, &Filter::default(), Cursor::parse(&digit.repeat(32)), 10).await.unwrap();
        assert_eq!((page.entries.len(), page.next), (count, None));
    }
    assert_eq!([Cursor::parse("1"), Cursor::parse(&format!("+{}", "1".repeat(31)))], [None, None]);
}
