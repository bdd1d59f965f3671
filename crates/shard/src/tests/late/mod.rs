//! A store whose steps come late, in an unlucky order, or fail once: nobody who has ended stays on the active list, nobody sleeps
//! too long, and no agent's promise is forgotten.

mod days;
mod feed;
mod records;
mod slow;
mod weeks;

use std::pin::pin;
use std::sync::Arc;

use futures_util::future::{Either, select};

use self::slow::{Nth, Oddities, Step, next_owner};
use super::life::{Clock, Node, SHARDS, accepted, customer, live, session};
use super::list::{listed, pass_through, until};
use crate::api::RequestError;
use crate::api::place;
use crate::session::Refusal;
use crate::store::journal::lists::{ListPosition, list, stamp};
use crate::store::journal::{Epoch, claim, keys};
use crate::store::rows::embedded::disk::Disk;
use crate::store::rows::{Batch, Mutation, Rows as _, Table};
use crate::types::{JournalId, SessionId};

/// Sessions of a shard.
fn sessions<const N: usize>(shard: u16) -> [SessionId; N] {
    let mut ids = (1..).map(session).filter(|id| place::shard_of_session(*id, SHARDS) == shard);
    [(); N].map(|()| ids.next().unwrap())
}

/// The row by which an owner of the first life listed a journal last.
fn row(shard: u16, id: &JournalId) -> Mutation {
    let place = ListPosition { epoch: Epoch::new(1, 1), k: 9_000 };
    list(shard, id, (place, stamp(place.epoch, place.k)))
}

async fn write(node: &Node, mutations: Vec<Mutation>) {
    assert_eq!(node.store.write(Batch { mutations }).await, Ok(()));
}

fn reads(table: Table, id: &JournalId, count: usize) -> Nth {
    (Step::Reads(table, keys::journal(id).into()), count)
}

fn wrote(table: Table, id: &JournalId, count: usize) -> Nth {
    (Step::Wrote(table, keys::journal(id).into()), count)
}

fn reads_list(shard: u16) -> Nth {
    (Step::Reads(Table::ActiveSessions, keys::shard(shard)), 1)
}

/// Two sessions of shard 0: one that lives, and one that has ended while the last of its removal's writes were lost: these rows
/// are there again.
fn one_lives_one_ended(
    clock: &Arc<Clock>,
    disk: &Disk,
    again: impl Fn(&JournalId) -> Vec<Mutation>,
) -> [SessionId; 2] {
    let [lives, ended] = sessions(0);
    live(async {
        let node = Node::start(disk, clock).await.unwrap();
        accepted(&node.create(lives).await);
        pass_through(&node, &[ended]).await;
        until((&node, 0), |_, ids| ids.iter().eq([&lives])).await;
        write(&node, again(&JournalId::Session(ended))).await;
        assert!(listed((&node, 0)).await.1.contains(&ended));
    });
    disk.kill();
    [lives, ended]
}

/// The next owner is asked for a session that has ended, while steps go in an order; the list must forget it.
fn is_forgotten(clock: &Arc<Clock>, disk: &Disk, [lives, ended]: [SessionId; 2], order: Vec<(Nth, Nth)>) {
    live(async {
        let (node, _) = next_owner((clock, disk), Oddities { order, ..Oddities::default() }).await;
        let refused = node.say(&customer(), ended, ("late", None, "hello?")).await;
        assert_eq!(refused, Err(RequestError::Refused(Refusal::Stopped)));
        until((&node, 0), |_, ids| ids.iter().eq([&lives])).await;
    });
}

#[test]
fn who_is_asked_for_while_the_list_is_read_and_has_ended_is_taken_off_it() {
    let (clock, disk) = (Clock::new(), Disk::new());
    let ids = one_lives_one_ended(&clock, &disk, |id| vec![row(0, id)]);
    let [lives, ended] = ids.map(JournalId::Session);
    let order = vec![
        // Somebody asks before the list is read, and is answered after the list has passed to the next session.
        (reads_list(0), reads(Table::Heads, &ended, 1)),
        (reads(Table::Records, &ended, 1), reads(Table::Heads, &lives, 1)),
    ];
    is_forgotten(&clock, &disk, ids, order);
}

#[test]
fn whose_journal_is_removed_while_the_list_is_read_is_taken_off_it() {
    let (clock, disk) = (Clock::new(), Disk::new());
    let ids = one_lives_one_ended(&clock, &disk, |id| vec![row(0, id), claim::birth(id, Epoch::new(1, 1))]);
    let ended = JournalId::Session(ids[1]);
    let order = vec![
        // The removal begins before the list is read, and ends while what the list named is being opened.
        (reads_list(0), wrote(Table::Records, &ended, 1)),
        (wrote(Table::Heads, &ended, 1), reads(Table::Heads, &ended, 2)),
        (reads(Table::Records, &ended, 2), wrote(Table::Heads, &ended, 1)),
    ];
    is_forgotten(&clock, &disk, ids, order);
}

#[test]
fn a_row_whose_delete_is_refused_is_deleted_later() {
    let (clock, disk, [lives]) = (Clock::new(), Disk::new(), sessions(0));
    live(async { accepted(&Node::start(&disk, &clock).await.unwrap().create(lives).await) });
    disk.kill();
    live(async {
        // The first deletes the row of the owner before, for the new one has listed the session itself.
        let fails = vec![(Step::Deletes(Table::ActiveSessions, keys::shard(0)), 1)];
        let (node, _) = next_owner((&clock, &disk), Oddities { fails, ..Oddities::default() }).await;
        accepted(&node.say(&customer(), lives, ("m", None, "still here")).await);
        until((&node, 0), |active, _| active.rows.len() == 1 && active.rows[0].0.epoch.generation() == 2)
            .await;
    });
}

#[test]
fn an_earlier_owners_row_stays_while_its_replacement_is_unwritten() {
    let (clock, disk, [lives, others @ ..]) = (Clock::new(), Disk::new(), sessions::<12>(0));
    live(async { accepted(&Node::start(&disk, &clock).await.unwrap().create(lives).await) });
    disk.kill();
    live(async {
        let [id, fifth] = [lives, others[4]].map(JournalId::Session);
        let claim = wrote(Table::Heads, &id, 1);
        // The claim waits for itself, so it is never stored. The list is read after it was sent.
        let order = vec![(claim.clone(), claim), (reads_list(0), wrote(Table::Heads, &fifth, 1))];
        let (node, _) = next_owner((&clock, &disk), Oddities { order, ..Oddities::default() }).await;
        let who = customer();
        let send = pin!(node.say(&who, lives, ("m", None, "still here")));
        let fence_checks = pin!(async {
            for other in others {
                accepted(&node.create(other).await);
            }
        });
        assert!(matches!(select(send, fence_checks).await, Either::Right(_)));
        assert!(listed((&node, 0)).await.1.contains(&lives));
    });
}
