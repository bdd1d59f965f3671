//! Tests with a store that delays or reorders operations, or makes an operation fail once. Ended journals
//! must be removed from the shard's list of active journals (the active list), dormant journals must wake on
//! time, and agents must not lose their reservations.

mod days;
mod feed;
mod records;
mod slow;
mod weeks;

use std::pin::pin;
use std::sync::Arc;

use futures_util::future::{Either, select};
use holdfast_base::types::{JournalId, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_shard_api::{RequestError, place};
use holdfast_store::journal::lists::{ListPosition, list, stamp};
use holdfast_store::journal::{Epoch, claim, keys};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table};

use self::slow::{Faults, NthStep, StoreStep, start_next_owner};
use super::harness::{Clock, Node, SHARDS, customer, expect_accepted, run_process, session};
use super::list::{create_and_close, read_active_list, wait_for_list};

fn sessions_in_shard<const N: usize>(shard: u16) -> [SessionId; N] {
    let mut ids = (1..).map(session).filter(|id| place::shard_of_session(*id, SHARDS) == shard);
    [(); N].map(|()| ids.next().unwrap())
}

/// Builds an active-list row for a journal, as if the first node that ran on this disk had written the row.
/// The row sorts after all rows that the first node really wrote.
fn active_list_row(shard: u16, id: &JournalId) -> Mutation {
    let place = ListPosition { epoch: Epoch::new(1, 1), counter: 9_000 };
    list(shard, id, (place, stamp(place.epoch, place.counter)))
}

async fn write(node: &Node, mutations: Vec<Mutation>) {
    assert_eq!(node.store.write(Batch { mutations }).await, Ok(()));
}

fn nth_read(table: Table, id: &JournalId, count: usize) -> NthStep {
    (StoreStep::ReadStarted(table, keys::journal(id).into()), count)
}

fn nth_write(table: Table, id: &JournalId, count: usize) -> NthStep {
    (StoreStep::WriteDone(table, keys::journal(id).into()), count)
}

fn first_list_read(shard: u16) -> NthStep {
    (StoreStep::ReadStarted(Table::ActiveSessions, keys::shard(shard)), 1)
}

/// Creates two sessions in shard 0, one open and one ended. Then restores some of the ended session's rows,
/// as if their deletes had been lost. The callback `restored_rows` builds those rows.
fn one_open_one_ended(
    clock: &Arc<Clock>,
    disk: &Disk,
    restored_rows: impl Fn(&JournalId) -> Vec<Mutation>,
) -> [SessionId; 2] {
    let [open, ended] = sessions_in_shard(0);
    run_process(async {
        let node = Node::start(disk, clock).await.unwrap();
        expect_accepted(&node.create(open).await);
        create_and_close(&node, &[ended]).await;
        wait_for_list(&node, 0, |_, ids| ids.iter().eq([&open])).await;
        write(&node, restored_rows(&JournalId::Session(ended))).await;
        assert!(read_active_list(&node, 0).await.1.contains(&ended));
    });
    disk.kill();
    [open, ended]
}

/// Starts the next owner, whose store operations happen in the given `order`. Sends that owner a request for
/// the ended session, and waits until that session has left the active list.
fn assert_forgotten(
    clock: &Arc<Clock>,
    disk: &Disk,
    [open, ended]: [SessionId; 2],
    order: Vec<(NthStep, NthStep)>,
) {
    run_process(async {
        let (node, _) = start_next_owner(clock, disk, Faults { order, ..Faults::default() }).await;
        let rejected = node.send_text(&customer(), ended, ("late", None, "hello?")).await;
        assert_eq!(rejected, Err(RequestError::Rejected(Rejection::Stopped)));
        wait_for_list(&node, 0, |_, ids| ids.iter().eq([&open])).await;
    });
}

#[test]
fn an_ended_session_that_is_requested_during_recovery_is_unlisted() {
    let clock = Clock::new();
    let disk = Disk::new();
    let ids = one_open_one_ended(&clock, &disk, |id| vec![active_list_row(0, id)]);
    let [open, ended] = ids.map(JournalId::Session);
    let order = vec![
        // The request arrives before the list is read, and is answered after recovery has moved on to the
        // next session.
        (first_list_read(0), nth_read(Table::Heads, &ended, 1)),
        (nth_read(Table::Records, &ended, 1), nth_read(Table::Heads, &open, 1)),
    ];
    assert_forgotten(&clock, &disk, ids, order);
}

#[test]
fn a_journal_that_is_removed_during_recovery_is_unlisted() {
    let clock = Clock::new();
    let disk = Disk::new();
    let ids = one_open_one_ended(&clock, &disk, |id| {
        vec![active_list_row(0, id), claim::first_claim(id, Epoch::new(1, 1))]
    });
    let ended = JournalId::Session(ids[1]);
    let order = vec![
        // The node starts to remove the ended session's journal, and only then reads the active list.
        // Recovery finds the session on that list. The removal finishes while recovery is opening the
        // journal.
        (first_list_read(0), nth_write(Table::Records, &ended, 1)),
        (nth_write(Table::Heads, &ended, 1), nth_read(Table::Heads, &ended, 2)),
        (nth_read(Table::Records, &ended, 2), nth_write(Table::Heads, &ended, 1)),
    ];
    assert_forgotten(&clock, &disk, ids, order);
}

#[test]
fn a_rejected_delete_of_a_list_row_is_retried() {
    let clock = Clock::new();
    let disk = Disk::new();
    let [open] = sessions_in_shard(0);
    run_process(async { expect_accepted(&Node::start(&disk, &clock).await.unwrap().create(open).await) });
    disk.kill();
    run_process(async {
        // The new owner writes its own active-list row for the session, and then deletes the previous owner's
        // row. Make that delete fail once.
        let fails = vec![(StoreStep::DeleteStarted(Table::ActiveSessions, keys::shard(0)), 1)];
        let (node, _) =
            start_next_owner(&clock, &disk, Faults { failing_steps: fails, ..Faults::default() }).await;
        expect_accepted(&node.send_text(&customer(), open, ("m", None, "still here")).await);
        wait_for_list(&node, 0, |active, _| {
            active.rows.len() == 1 && active.rows[0].0.epoch.generation() == 2
        })
        .await;
    });
}

#[test]
fn the_previous_owners_list_row_is_kept_until_the_new_row_is_stored() {
    let (clock, disk, [open, others @ ..]) = (Clock::new(), Disk::new(), sessions_in_shard::<12>(0));
    run_process(async { expect_accepted(&Node::start(&disk, &clock).await.unwrap().create(open).await) });
    disk.kill();
    run_process(async {
        let [id, fifth] = [open, others[4]].map(JournalId::Session);
        let claim = nth_write(Table::Heads, &id, 1);
        // In each pair, the first step waits for the second. The first pair is a deliberate deadlock, so the
        // claim is never stored. The second pair delays the read of the active list until the fifth session
        // in `others` is stored. By then, the claim has been sent.
        let order = vec![(claim.clone(), claim), (first_list_read(0), nth_write(Table::Heads, &fifth, 1))];
        let (node, _) = start_next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        let principal = customer();
        let send = pin!(node.send_text(&principal, open, ("m", None, "still here")));
        let fence_checks = pin!(async {
            for other in others {
                expect_accepted(&node.create(other).await);
            }
        });
        assert!(matches!(select(send, fence_checks).await, Either::Right(_)));
        assert!(read_active_list(&node, 0).await.1.contains(&open));
    });
}
