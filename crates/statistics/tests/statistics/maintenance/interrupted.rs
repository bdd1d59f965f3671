//! A task that is dropped, evicted or delayed leaves the same rows as one that is not.

use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_base::types::JournalId;
use holdfast_runtime::Runtime;
use holdfast_statistics::progress::{day_revisions, status};
use holdfast_statistics::stored::read_summary;
use holdfast_store::changes::ChangeState;
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::{Fault, FaultyRows, MemoryRows};

use super::world::{CONVERSATIONS, HISTORY_END, History, JournalOverride, RunningTask, World, history_days};

/// Backfills half of each conversation and then follows their ends, until a write is held. Half of it is stored.
async fn run_until_held(
    history: &History,
    passing_writes: usize,
) -> (World, Arc<FaultyRows<MemoryRows>>, RunningTask) {
    let world = history.world();
    world
        .overrides
        .lock()
        .extend(world.sessions().into_iter().map(|id| (id, JournalOverride::OpenFirstHalf)));
    let gate = Arc::new(FaultyRows::new(world.store.clone()));
    let mut gated = world.clone();
    gate.fault_after_writes(passing_writes, Fault::Hold);
    gated.rows = gate.clone();
    let task = gated.start(1);
    world
        .clock
        .wait_until("the backfill", async || {
            !gate.held_writes().is_empty() || world.has_passed(HISTORY_END.shifted(-1)).await
        })
        .await;
    world.overrides.lock().clear();
    let now = world.clock.now();
    for id in world.sessions() {
        world.announce(id, ChangeState::Archived, now).await;
    }
    world
        .clock
        .wait_until("the feed", async || !gate.held_writes().is_empty() || world.has_passed(now).await)
        .await;
    let mutations = gate.held_writes().into_iter().take(1).flat_map(|batch| batch.mutations);
    mutations.skip(1).step_by(2).for_each(|mutation| world.store.apply(mutation));
    (world, gate, task)
}

async fn undisturbed_world(history: &History) -> World {
    let world = history.world();
    let _task = world.start(1);
    world.catch_up().await;
    world
}

#[tokio::test(start_paused = true)]
async fn a_successor_completes_a_task_that_was_dropped_or_evicted_at_any_write() {
    let history = History::generate().await;
    let expected = undisturbed_world(&history).await;
    assert_eq!(expected.sessions().len(), CONVERSATIONS);
    assert!(expected.summaries().await.iter().flatten().count() > CONVERSATIONS, "working days count too");
    for passing_writes in 0.. {
        let (world, gate, evicted) = run_until_held(&history, passing_writes).await;
        let was_held = !gate.held_writes().is_empty();
        evicted.fence();
        let _successor = world.start(2);
        world.catch_up().await;
        // So far the first task is as good as dead. Now its writes arrive, and it runs until its fence check.
        for when in ["without", "with"] {
            assert!(
                world.statistics_rows() == expected.statistics_rows(),
                "{when} the late writes after write {passing_writes}"
            );
            assert_eq!(
                world.summaries().await,
                expected.summaries().await,
                "{when} them after write {passing_writes}"
            );
            gate.release().await;
            world.catch_up().await;
        }
        if !was_held {
            assert!(
                passing_writes > 12,
                "the scenario has three passes with rows, but only {passing_writes} writes"
            );
            break;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn an_evicted_task_stores_no_summary_and_no_progress() {
    let history = History::generate().await;
    let world = history.world();
    let evicted = world.start(1);
    world.catch_up().await;
    let id = world.sessions()[0];
    let before = status(&*world.store).await.unwrap();
    let summary = read_summary(&*world.store, &JournalId::Session(id)).await.unwrap();
    evicted.fence();
    world.announce(id, ChangeState::Redacted, world.clock.now()).await;
    let is_writing = async || {
        let revisions =
            day_revisions(&*world.store, history_days().first, history_days().last).await.unwrap();
        revisions.values().any(|revision| *revision < 0)
    };
    world.clock.wait_until("the pass", is_writing).await;
    world.clock.sleep(Duration::from_secs(30)).await;
    assert_eq!(status(&*world.store).await.unwrap(), before);
    assert_eq!(read_summary(&*world.store, &JournalId::Session(id)).await.unwrap(), summary);
}

#[tokio::test(start_paused = true)]
async fn repeated_changes_and_restarts_rewrite_nothing() {
    let history = History::generate().await;
    let world = undisturbed_world(&history).await;
    let rows = || {
        let mut rows = world.store.table(Table::Statistics);
        rows.retain(|(partition, _), _| partition[0] != b'p');
        rows
    };
    let before = rows();
    let _task = world.start(2);
    for id in world.sessions() {
        world.announce(id, ChangeState::Open, world.clock.now()).await;
        world.announce(id, ChangeState::Archived, world.clock.now().plus(3_000)).await;
    }
    // This includes the second reading of each row.
    world.clock.wait_until("five minutes", async || world.has_passed(HISTORY_END.plus(300_000)).await).await;
    assert!(rows() == before);
}

#[tokio::test(start_paused = true)]
async fn an_unreachable_journal_or_store_delays_the_figures_and_loses_nothing() {
    let history = History::generate().await;
    let expected = undisturbed_world(&history).await;
    let world = history.world();
    let id = world.sessions()[0];
    world.overrides.lock().insert(id, JournalOverride::OpenFirstHalf);
    let first = world.start(1);
    world.catch_up().await;
    world.overrides.lock().insert(id, JournalOverride::Unreachable);
    let announced = world.clock.now();
    world.announce(id, ChangeState::Archived, announced).await;
    world.clock.sleep(Duration::from_secs(300)).await;
    assert!(!world.has_passed(announced).await, "`as_of` stays before the change");
    drop(first);
    world.store.is_down.store(true, SeqCst);
    world.overrides.lock().clear();
    let _second = world.start(2);
    world.clock.sleep(Duration::from_secs(30)).await;
    world.store.is_down.store(false, SeqCst);
    world.catch_up().await;
    assert!(world.statistics_rows() == expected.statistics_rows());
}
