//! Erasure changes no figure.

use std::collections::BTreeSet;

use holdfast_base::types::JournalId;
use holdfast_statistics::stored::read_summary;
use holdfast_store::erasure::Marker;
use holdfast_store::journal::keys;
use holdfast_store::rows::Table;

use super::world::{History, JournalOverride, history_days};

#[tokio::test(start_paused = true)]
async fn journals_that_the_task_has_not_reached_are_counted_before_they_are_erased() {
    let history = History::generate().await;
    let expected = history.world();
    let world = history.world();
    let _reference = expected.start(1);
    expected.catch_up().await;

    // Without their list rows, the backfill finds no conversations.
    for key in world.store.table(Table::RecordIndex).keys() {
        world.store.damage(Table::RecordIndex, key, None);
    }
    let task = world.start(1);
    world.catch_up().await;
    assert!(world.statistics_rows() != expected.statistics_rows());
    let journals = world.archived_journals();
    let unreachable = world.sessions()[0];
    world.overrides.lock().insert(unreachable, JournalOverride::Unreachable);
    let finalize = async || task.finalizer.clone().finalize(journals.iter().cloned().collect()).await;
    assert_eq!(&journals - &finalize().await, [JournalId::Session(unreachable)].into());
    world.overrides.lock().insert(unreachable, JournalOverride::OpenFirstHalf);
    assert_eq!(&journals - &finalize().await, [JournalId::Session(unreachable)].into());
    world.overrides.lock().clear();
    assert_eq!(finalize().await, journals);
    assert!(world.statistics_rows() == expected.statistics_rows());

    world
        .overrides
        .lock()
        .extend(world.sessions().into_iter().map(|session| (session, JournalOverride::Erased)));
    assert_eq!(finalize().await, journals);
    world.rebuild(history_days()).await;
    assert!(world.statistics_rows() == expected.statistics_rows());
    assert_eq!(world.check(history_days()).await, BTreeSet::new());
}

#[tokio::test(start_paused = true)]
async fn the_backfill_finds_an_agents_days_after_erased_ones() {
    let history = History::generate().await;
    let first = history.world().archived_journals().pop_last().unwrap();
    let JournalId::Agent(agent, 1) = first.clone() else { panic!("{first:?} is no first day") };
    let second = JournalId::Agent(agent, 2);
    let records = history.store.table(Table::Records).into_iter();
    for (key, (_, value)) in records.filter(|((partition, _), _)| *partition == keys::journal(&first)) {
        history.store.damage(Table::Records, &key, None);
        history.store.damage(Table::Records, &(keys::journal(&second).into(), key.1), Some(value));
    }
    history.store.apply(Marker::default().put(&first));
    let world = history.world();
    let _task = world.start(1);
    world.catch_up().await;
    assert!(read_summary(&*world.store, &second).await.unwrap().is_some());
}
