//! Rule 9 and trace F7: a key is never written with two values, and retried messages are deduplicated.
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use holdfast_base::types::Seq;
use holdfast_store::journal::ids::{self, IdLookup, Ids};
use holdfast_store::journal::row::Stored;
use holdfast_store::journal::window;
use holdfast_store::reading;
use holdfast_store::rows::Rows;

use super::super::owner::Owner;
use super::super::testbed::Play;
use super::AB;

/// Trace F7: a worker that has lost its state must not continue in the same incarnation.
pub async fn goes_on_without_memory(play: &Play<'_>, kept: bool) {
    let mut before_restart = Owner::new(play, 1);
    // In the same epoch, "z" and "a" have the same key and timestamp, so the greater value, "z", wins.
    let z = before_restart.bear("z");
    let mut after_restart = Owner::new(play, if kept { 2 } else { 1 });
    if kept {
        play.fence(before_restart.incarnation, AB).await;
        after_restart.open(AB).await;
    }
    play.land_all(&after_restart.bear("a"), &AB).await;
    after_restart.check_fence(AB).await;
    play.land_all(&z, &AB).await;
    let mut next = Owner::new(play, 3);
    play.fence(after_restart.incarnation, AB).await;
    next.open(AB).await;
}

/// Rule 9: deduplication includes adopted events.
pub async fn ids_are_not_looked_up(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    play.land_all(&e0.bear("m"), &AB).await;
    e0.check_fence(AB).await;
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    let again = if kept { e1.send("m") } else { Some(e1.append("m")) };
    if let Some(again) = again {
        play.land(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: a message id that is too old to be in memory is looked up in the journal.
pub async fn old_ids_are_not_paged_for(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    let mut flights = e0.bear("message 0").to_vec();
    for number in 1..=ids::WINDOW {
        flights.push(e0.append(&format!("message {number}")));
        if flights.len() >= window::EVENTS || number == ids::WINDOW {
            play.land_together(&flights, &AB).await;
            flights.clear();
            e0.check_fence(AB).await;
        }
    }
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    let all = e1.all();
    assert_eq!(all.len(), ids::WINDOW + 1, "everything is adopted");
    let hash = |message: &str| ids::hash("customer", message);
    let hashes = all[all.len() - ids::WINDOW..].iter().map(|message| hash(message)).collect::<Vec<_>>();
    let window = Ids::open(&hashes, Seq(all.len() as u64));
    let found = window.look_up(hash("message 0"), Some(Seq(0)));
    assert_eq!(found, IdLookup::Before(Seq(0)), "the id is older than the window");
    let paged = if kept { e1.send("message 0") } else { Some(e1.append("message 0")) };
    if let Some(again) = paged {
        play.land(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: every retry carries the `after` of the first attempt. E1's id window holds one event.
pub async fn after_is_renewed(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    play.land_all(&e0.bear("m"), &AB).await;
    let n = e0.append("n");
    play.land(&n, &AB).await;
    e0.check_fence(AB).await;
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    e1.check_fence(AB).await;
    let window = Ids::open(&[ids::hash("customer", "n")], Seq(2));
    let again = match window.look_up(ids::hash("customer", "m"), Some(Seq(if kept { 0 } else { 2 }))) {
        IdLookup::New => Some(e1.append("m")),
        // Search the events before the window.
        IdLookup::Before(_) | IdLookup::Perhaps(_) => e1.send("m"),
    };
    if let Some(again) = again {
        play.land(&again, &AB).await;
    }
    e1.check_fence(AB).await;
}

/// Rule 9: an owner with fewer events than `after` rejects the message. Here the client cites an event that
/// does not exist.
pub async fn a_stale_owner_accepts(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    for (message, after) in [("m", 1), ("n", 0), ("m", 1)] {
        let all = e0.all();
        if kept && all.len() < after {
            continue;
        }
        // The id window holds one event.
        let last = all.last().map(|last| ids::hash("customer", last));
        let window = Ids::open(last.as_slice(), Seq(all.len() as u64));
        if window.look_up(ids::hash("customer", message), Some(Seq(after as u64))) == IdLookup::New {
            let event = e0.append(message);
            play.land_all(&[e0.epoch_start(), event], &AB).await;
            e0.check_fence(AB).await;
        }
    }
}

/// Rule 9: the search for an old id follows the chain. Other rows are not part of the journal.
pub async fn rows_off_the_chain_are_found(play: &Play<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let mut e1 = Owner::new(play, 2);
    let mut e2 = Owner::new(play, 3);
    play.land_all(&e0.bear("l"), &AB).await;
    e0.check_fence(AB).await;
    let ghost = e0.append("m");
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    let own = ["n", "o"].map(|message| e1.append(message));
    play.land_all(&own, &AB).await;
    e1.check_fence(AB).await;
    play.land(&ghost, &AB).await;
    let along = (e1.chain().clone(), (Seq(1), Seq(3)));
    let is_m = |stored: &Stored| stored.body == "m";
    let found = if kept {
        let rows = async |rows: &dyn Rows| reading::rows(rows, &play.id, &along.0, along.1, 10).await;
        play.ask(AB, rows).await.iter().any(|(_, stored)| is_m(stored))
    } else {
        let rows = e1.read_journal(AB).await.into_iter();
        rows.map(|row| Stored::read(row.value).expect("a decodable row")).any(|stored| is_m(&stored))
    };
    if !found {
        let m = e1.append("m");
        play.land(&m, &AB).await;
        e1.check_fence(AB).await;
    }
    play.history.record_response("m", true);
    play.fence(e1.incarnation, AB).await;
    e2.open(AB).await;
}
