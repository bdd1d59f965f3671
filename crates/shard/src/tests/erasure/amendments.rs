//! An amendment of a record is stopped after each of its writes. A successor then amends or erases the record,
//! and the evicted owner's remaining writes arrive last. A seeded test interrupts several owners in a row.

use std::pin::pin;

use futures_util::future::{Either, select};
use holdfast_base::types::{JournalId, SessionId};
use holdfast_domain::session::event::EventKind;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundKind};
use holdfast_store::rows::doubles::Fault;
use holdfast_store::rows::embedded::disk::SeededRng;

use super::{CANARY, Owner};
use crate::tests::delivery::{CHANNEL_CONFIG, configure, open_on_channel, receive, wait_until};
use crate::tests::harness::{auditor, expect_accepted, run_process};

async fn edit(owner: &Owner) -> InboundAck {
    let edit = InboundKind::Edit { target: "in-1".into(), text: CANARY.into(), revision: Some(1) };
    receive(&*owner.node.router, 1, "edit", edit).await
}

/// Runs `check` with the evicted owner and its successor, once for each write of a late edit.
fn after_each_write(check: impl AsyncFn(&Owner, &Owner, SessionId)) {
    for writes in 0.. {
        let was_interrupted = run_process(async {
            let old = Owner::new().await;
            configure(&old.node, CHANNEL_CONFIG).await;
            let id = open_on_channel(&*old.node.router, 1).await;
            expect_accepted(&old.node.submit(&auditor(), id, ("close", None, Act::Close)).await);
            wait_until("the archiving", async || !old.is_listed(id).await).await;
            old.connection.fault_after_writes(writes, Fault::Hold);
            if matches!(
                select(pin!(edit(&old)), pin!(old.connection.wait_until_held())).await,
                Either::Left(_)
            ) {
                return false;
            }
            check(&old, &old.successor().await, id).await;
            true
        });
        if !was_interrupted {
            return assert!(writes >= 6, "only {writes} writes were interrupted");
        }
    }
}

/// Waits until the listed head is that of the record, and returns the record's edits and unsends.
async fn wait_for_amendments(owner: &Owner, id: SessionId) -> (usize, usize) {
    wait_until("the active list", async || !owner.is_listed(id).await).await;
    let events = owner.node.router.journals().session_journal(id).await.unwrap().unwrap().events;
    assert_eq!(owner.node.events(id).await.unwrap().last().unwrap().seq, events.last().unwrap().seq);
    let head = owner.node.router.contacts().head(id).await.unwrap().unwrap();
    assert_eq!(head.seq, events.last().unwrap().seq);
    let count = |is: fn(&EventKind) -> bool| events.iter().filter(|event| is(&event.kind)).count();
    (
        count(|what| matches!(what, EventKind::MessageEdited(_))),
        count(|what| matches!(what, EventKind::MessageDeleted(_))),
    )
}

#[test]
fn a_successor_completes_an_interrupted_amendment_and_stores_its_retry_once() {
    after_each_write(async |old, new, id| {
        assert!(wait_for_amendments(new, id).await.0 <= 1);
        let unsend = InboundKind::Unsend { target: "in-1".into() };
        assert_eq!(receive(&*new.node.router, 1, "unsend", unsend).await, InboundAck::Stored(Some(id)));
        edit(new).await;
        assert_eq!(wait_for_amendments(new, id).await, (1, 1));
        old.connection.release().await;
        assert_eq!(edit(new).await, InboundAck::Duplicate(id));
        // A late active-list row is found only by the next owner.
        assert_eq!(wait_for_amendments(&new.successor().await, id).await, (1, 1));
    });
}

#[test]
fn an_evicted_owners_amendment_does_not_survive_an_erasure() {
    after_each_write(async |old, new, id| {
        new.eraser.erase(JournalId::Session(id)).await.unwrap();
        old.connection.release().await;
        assert!(matches!(edit(new).await, InboundAck::Dropped(_)));
        assert_eq!(new.store.tables_containing(CANARY).await, []);
        assert_eq!(new.eraser.remnants(JournalId::Session(id)).await, Ok(Vec::new()));
    });
}

async fn numbered_edit(owner: &Owner, number: usize) -> InboundAck {
    let edit =
        InboundKind::Edit { target: "in-1".into(), text: format!("{CANARY} {number}"), revision: None };
    receive(&*owner.node.router, 1, &format!("edit-{number}"), edit).await
}

/// Each owner is evicted after a random number of writes, the first one while it archives. Its remaining writes
/// arrive under a random later owner.
async fn amend_through_takeovers(seed: u64) {
    const EDITS: usize = 4;
    let mut rng = SeededRng::new(seed);
    let mut owner = Owner::new().await;
    let mut evicted = Vec::new();
    configure(&owner.node, CHANNEL_CONFIG).await;
    let id = open_on_channel(&*owner.node.router, 1).await;
    expect_accepted(&owner.node.submit(&auditor(), id, ("close", None, Act::Close)).await);
    let mut unacknowledged = Vec::new();
    let mut confirmed = Vec::new();
    for number in 0..EDITS {
        owner.connection.fault_after_writes(rng.index(12), Fault::Hold);
        if matches!(
            select(pin!(numbered_edit(&owner, number)), pin!(owner.connection.wait_until_held())).await,
            Either::Right(_)
        ) {
            unacknowledged.push(number);
        }
        let successor = owner.successor().await;
        evicted.push(std::mem::replace(&mut owner, successor));
        if rng.one_in(2) {
            evicted[rng.index(evicted.len())].connection.release().await;
        }
        if let Some(number) = unacknowledged.pop_if(|_| rng.one_in(2)) {
            numbered_edit(&owner, number).await;
            confirmed.push(owner.node.events(id).await.unwrap());
        }
    }
    for number in unacknowledged {
        numbered_edit(&owner, number).await;
    }
    for old in &evicted {
        old.connection.release().await;
    }
    for number in 0..EDITS {
        assert_eq!(numbered_edit(&owner, number).await, InboundAck::Duplicate(id));
    }
    // An evicted owner can still write a claim, whose active-list row only a later owner would find.
    for old in evicted.iter().chain([&owner]) {
        old.connection.fault_after_writes(0, Fault::Hold);
    }
    let last = owner.successor().await;
    assert_eq!(wait_for_amendments(&last, id).await, (EDITS, 0));
    let events = last.node.events(id).await.unwrap();
    assert!(confirmed.iter().all(|earlier| events.starts_with(earlier)), "an acknowledged event changed");
    last.eraser.erase(JournalId::Session(id)).await.unwrap();
    assert_eq!(last.store.tables_containing(CANARY).await, []);
}

#[test]
fn each_amendment_is_stored_once_through_random_takeovers_and_late_writes() {
    let seeds = std::env::var("HOLDFAST_SIM_SEEDS").map_or(6, |seeds| seeds.parse().unwrap());
    for seed in 1..=seeds {
        eprintln!("seed {seed}");
        run_process(amend_through_takeovers(seed));
    }
}
