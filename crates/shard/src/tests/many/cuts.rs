//! Nodes that are cut off: from the store while others reach it, and from the others while they go on.

use super::super::life::{accepted, session};
use super::fleet::Ship;
use super::{Acked, even, fleet, node, play, talk_everywhere};
use crate::limits;

const SESSIONS: u64 = 12;

/// Milliseconds in which a node finds out that the store does not answer it, and has asked the others.
const fn noticed() -> u64 {
    limits::IDLE_LOOK_MS + limits::STORE_SILENT + limits::STORE_ASKED
}

/// The store stands still for everybody, and then answers the first alone.
async fn back_for_one(ships: &[Ship]) {
    ships.iter().for_each(|ship| ship.strait().cut(true));
    ships[0].pass(2 * noticed()).await;
    ships[0].strait().cut(false);
}

#[test]
fn an_owner_that_the_store_does_not_answer_leaves_its_sessions_to_others() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let acked = Acked::default();
        let cutting = async {
            acked.grows_by(200).await;
            ships[1].strait().cut(true);
            fleet.until(|shares| shares.get("a") == Some(&16)).await;
            acked.grows_by(200).await;
            assert!(!*ships[1].isolated().borrow(), "others are reached: its clients stay");
            ships[1].strait().cut(false);
        };
        talk_everywhere((&ships, &store), (&sessions, 60), &acked, cutting).await;
        acked.holds(&node(&ships[0], &store), &sessions).await;
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
    });
}

#[test]
fn nobody_gives_up_when_the_store_answers_nobody() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        accepted(&node(&ships[0], &store).create(session(1)).await);
        ships.iter().for_each(|ship| ship.strait().cut(true));
        ships[0].pass(2 * noticed()).await;
        assert_eq!(fleet.shares().len(), 2, "both keep what they have");
        assert_eq!(fleet.lives(), 2, "and nobody began another life");
        ships.iter().for_each(|ship| ship.strait().cut(false));
        accepted(&node(&ships[1], &store).create(session(2)).await);
    });
}

#[test]
fn a_store_that_stands_still_for_a_moment_costs_nobody_a_life() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        accepted(&node(&ships[0], &store).create(session(1)).await);
        for hang in (450..1_300).step_by(100) {
            ships.iter().for_each(|ship| ship.strait().cut(true));
            ships[0].pass(hang).await;
            for ship in &ships {
                ship.strait().cut(false);
                ships[0].pass(20).await;
            }
            ships[0].pass(noticed()).await;
            assert_eq!((fleet.shares().len(), fleet.lives()), (2, 2), "after {hang} ms");
        }
    });
}

#[test]
fn who_reaches_a_store_that_was_away_a_moment_later_than_others_keeps_its_life() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        accepted(&node(&ships[0], &store).create(session(1)).await);
        back_for_one(&ships).await;
        ships[0].pass(noticed()).await;
        assert_eq!((fleet.shares().len(), fleet.lives()), (2, 2), "it has a moment to connect again");
        ships[1].strait().cut(false);
        ships[0].pass(2 * noticed()).await;
        assert_eq!((fleet.shares().len(), fleet.lives()), (2, 2));
        ships[1].strait().cut(true);
        fleet.until(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn who_does_not_reach_a_store_that_came_back_for_others_leaves_its_sessions_to_them() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        back_for_one(&ships).await;
        fleet.until(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn who_was_deposed_does_not_join_again_before_the_store_answers() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        ships.iter().for_each(|ship| ship.strait().cut(true));
        ships[0].pass(noticed()).await;
        fleet.depose("b");
        ships[0].strait().cut(false);
        ships[0].pass(3 * noticed()).await;
        ships[1].strait().cut(false);
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
        assert_eq!(fleet.lives(), 3, "it would take shards that it cannot read, and lose them again");
    });
}

#[test]
fn who_lost_everything_to_nodes_out_of_reach_sends_clients_away_until_it_is_back() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        let mut isolated = ships[1].isolated();
        ships[1].cut(true);
        fleet.depose("b");
        isolated.wait_for(|isolated| *isolated).await.expect("it says so");
        ships[1].cut(false);
        isolated.wait_for(|isolated| !isolated).await.expect("it is back");
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
        assert!(!*ships[0].isolated().borrow());
    });
}
