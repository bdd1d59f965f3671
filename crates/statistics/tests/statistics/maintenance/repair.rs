//! A check names damage; a rebuild and the nightly work repair it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_statistics::maintenance::{
    CheckCursor, CheckError, Days, Difference, RebuildError, request_rebuild,
};
use holdfast_statistics::progress::day_revisions;
use holdfast_statistics::reports::{Day, Quarter};
use holdfast_statistics::stored::{StoredSummary, read_summary};
use holdfast_store::changes::{ChangeState, RETENTION_MS};
use holdfast_store::journal::keys;
use holdfast_store::journal::record::part_key;
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::MemoryRows;

use super::world::{CONVERSATIONS, HISTORY_END, History, JournalOverride, World, history_days};

/// The key and the quarter hour of a journal's first interval row.
fn first_interval(world: &World, id: &JournalId) -> ((Bytes, Bytes), Quarter) {
    let is_own =
        |(partition, clustering): &(Bytes, Bytes)| partition[0] == b'i' && *clustering == keys::journal(id);
    let key = world.statistics_rows().into_keys().find(is_own).expect("an interval row");
    let quarter = Quarter(u32::from_be_bytes(key.0[1..].try_into().unwrap()));
    (key, quarter)
}

fn summary_key(id: &JournalId) -> (Bytes, Bytes) {
    ([&b"s"[..], &keys::journal(id)].concat().into(), Bytes::new())
}

fn first_rollup(world: &World, kind: u8) -> (Bytes, Bytes) {
    world.statistics_rows().into_keys().find(|(partition, _)| partition[0] == kind).expect("a rollup")
}

#[tokio::test(start_paused = true)]
async fn a_check_names_each_kind_of_damage_and_a_rebuild_repairs_it() {
    let history = History::generate().await;
    let world = history.world();
    let early = CheckCursor::new(history_days()).check_page(Arc::new(world.clone())).await;
    assert!(matches!(early, Err(CheckError::Backfilling)));
    let _task = world.start(1);
    world.catch_up().await;
    assert_eq!(world.check(history_days()).await, BTreeSet::new());
    let figures = world.statistics_rows();
    let summaries = world.summaries().await;

    let ids: Vec<_> = world.sessions().into_iter().map(JournalId::Session).collect();
    let day = world.archived_journals().pop_last().unwrap();
    let stray = JournalId::Session(SessionId([9; 16]));
    let damage = |key: &(Bytes, Bytes), value| world.store.damage(Table::Statistics, key, value);
    let [lost, garbled, lost_time] = [&ids[0], &ids[1], &day].map(|id| first_interval(&world, id));
    damage(&lost.0, None);
    damage(&garbled.0, Some(Bytes::from_static(b"\x01\xff")));
    damage(&lost_time.0, None);
    damage(&(lost.0.0.clone(), keys::journal(&stray).into()), figures.get(&lost.0).cloned());
    damage(&summary_key(&ids[2]), Some(Bytes::from_static(b"junk")));
    damage(&summary_key(&ids[3]), None);
    let old = read_summary(&*world.store, &ids[4]).await.unwrap().unwrap();
    world.store.apply(StoredSummary { definition_version: 0, stamp: old.stamp + 1, ..old }.mutation(&ids[4]));
    damage(&first_rollup(&world, b'q'), Some(Bytes::from_static(b"junk")));
    damage(&first_rollup(&world, b'd'), None);

    let (rollups, others): (BTreeSet<_>, BTreeSet<_>) = world
        .check(history_days())
        .await
        .into_iter()
        .partition(|difference| matches!(difference, Difference::Rollup(..)));
    let expected = BTreeSet::from([
        Difference::Interval(ids[0].clone(), lost.1),
        Difference::Interval(ids[1].clone(), garbled.1),
        Difference::Interval(day, lost_time.1),
        Difference::Interval(stray, lost.1),
        Difference::Summary(ids[2].clone()),
        Difference::Uncounted(ids[3].clone(), Seq(0)),
        Difference::Outdated(ids[4].clone(), 0),
    ]);
    assert_eq!(others, expected);
    for kind in ["the daily rollup of unit", "the quarter-hour rollup of unit"] {
        assert!(rollups.iter().any(|difference| difference.to_string().starts_with(kind)), "{rollups:?}");
    }

    let revisions =
        async || day_revisions(&*world.store, history_days().first, history_days().last).await.unwrap();
    let before = revisions().await;
    world.rebuild(history_days()).await;
    assert!(revisions().await[&lost.1.day()] > before[&lost.1.day()]);
    assert_eq!(world.check(history_days()).await, BTreeSet::new());
    assert!(world.statistics_rows() == figures);
    assert_eq!(world.summaries().await, summaries);
}

#[tokio::test(start_paused = true)]
async fn an_undecodable_record_is_skipped_and_named() {
    let history = History::generate().await;
    let world = history.world();
    let session = world.sessions()[0];
    let part = (keys::journal(&JournalId::Session(session)).into(), part_key(1));
    history.store.damage(Table::Records, &part, Some(Bytes::from_static(b"\x01junk")));
    let _task = world.start(1);
    world.catch_up().await;
    let counted = world.summaries().await.into_iter().take(CONVERSATIONS).map(|summary| summary.is_some());
    assert_eq!(counted.collect::<Vec<_>>(), (0..CONVERSATIONS).map(|index| index > 0).collect::<Vec<_>>());
    let named: Vec<_> = world.check(history_days()).await.iter().map(ToString::to_string).collect();
    assert!(
        named.len() == 1 && named[0].starts_with(&format!("conversation {session} cannot be read")),
        "{named:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn the_rows_of_an_erased_conversation_stay() {
    let history = History::generate().await;
    let world = history.world();
    let _task = world.start(1);
    world.catch_up().await;
    let figures = world.statistics_rows();
    let sessions = world.sessions();
    // The change row of the second has not been written yet.
    world
        .overrides
        .lock()
        .extend([(sessions[0], JournalOverride::Erased), (sessions[1], JournalOverride::Erased)]);
    world.announce(sessions[0], ChangeState::Erased, world.clock.now()).await;
    world.catch_up().await;
    let summary = read_summary(&*world.store, &JournalId::Session(sessions[0])).await.unwrap();
    assert_eq!(summary.map(|summary| summary.state), Some(ChangeState::Erased));
    world.rebuild(history_days()).await;
    assert_eq!(world.check(history_days()).await, BTreeSet::new());
    assert!(world.statistics_rows() == figures);
}

#[tokio::test(start_paused = true)]
async fn the_night_finds_missed_changes_and_wrong_rollups_and_old_changes_expire() {
    let history = History::generate().await;
    let expected = history.world();
    let world = history.world();
    let id = world.sessions()[0];
    world.overrides.lock().insert(id, JournalOverride::OpenFirstHalf);
    let tasks = (expected.start(1), world.start(1));
    world.clock.wait_until("the backfill", async || world.has_passed(HISTORY_END.plus(180_000)).await).await;
    drop(tasks);
    // A node whose clock is an hour behind announces the end, so the task has passed that time.
    world.overrides.lock().clear();
    world.announce(id, ChangeState::Archived, HISTORY_END.shifted(-3_600_000)).await;
    let today = Quarter::containing(HISTORY_END.0).day().0.to_be_bytes();
    let is_todays =
        |(partition, clustering): &(Bytes, Bytes)| partition[0] == b'd' && clustering.starts_with(&today);
    world.store.damage(
        Table::Statistics,
        &world.statistics_rows().into_keys().rfind(is_todays).unwrap(),
        None,
    );

    // The history's zone is Berlin, where it is 02:00 at 01:00 UTC.
    let night = HISTORY_END.plus(70 * 60_000);
    let repairs = holdfast_metrics::reports().statistics_repairs.get();
    world.clock.skip_ms(night.since(world.clock.now()) - 20_000);
    let task = world.start(2);
    world.catch_up().await;
    assert!(world.statistics_rows() != expected.statistics_rows());
    world.clock.wait_until("the night", async || world.statistics_rows() == expected.statistics_rows()).await;
    assert!(world.clock.now() >= night);
    world.catch_up().await;
    assert!(holdfast_metrics::reports().statistics_repairs.get() > repairs);
    drop(task);

    let has_change =
        || world.store.table(Table::Changes).keys().any(|(_, clustering)| !clustering.is_empty());
    world.clock.skip_ms(RETENTION_MS);
    assert!(has_change());
    let _task = world.start(3);
    world.clock.wait_until("the expiry", async || !has_change()).await;
}

#[tokio::test(start_paused = true)]
async fn requests_for_rebuilds_and_cursors_of_checks_are_bounded() {
    let store = MemoryRows::default();
    let clock = PausedClock::starting_at(HISTORY_END);
    let request =
        async |first| request_rebuild(&store, &*clock, Days { first: Day(first), last: Day(9) }).await;
    let first = request(0).await.unwrap();
    assert_eq!(request(0).await.unwrap(), first);
    for day in 1..8 {
        clock.sleep(Duration::from_millis(1)).await;
        assert!(request(day).await.unwrap() > first);
    }
    assert!(matches!(request(8).await, Err(RebuildError::TooMany)));

    let cursor = CheckCursor::new(history_days()).to_bytes();
    assert!(CheckCursor::resume(Days { first: Day(0), ..history_days() }, &cursor).is_none());
    assert!((0..cursor.len()).all(|length| CheckCursor::resume(history_days(), &cursor[..length]).is_none()));
}
