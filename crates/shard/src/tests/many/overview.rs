//! What supervisors are shown: the conversations of all nodes, on each of them, also after one has died.

use std::time::Duration;

use super::super::life::{accepted, session};
use super::fleet::Ship;
use super::{fleet, node, play};
use crate::api::overview::{Overview, SessionFilter};

/// Waits until a node shows it.
async fn shows(ship: &Ship, what: &str, so: impl Fn(&Overview) -> bool) {
    let mut seen = ship.router.overview();
    let shown = async {
        while !so(&seen.borrow_and_update().overview) {
            seen.changed().await.expect("the node lives");
        }
    };
    let in_time = tokio::time::timeout(Duration::from_secs(10), shown).await;
    assert!(in_time.is_ok(), "{} does not show {what}: {:?}", ship.name, seen.borrow().overview);
}

#[test]
fn every_node_shows_who_waits_on_all_of_them_and_goes_on_when_one_dies() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let ids: Vec<_> = (0..12).map(session).collect();
        for id in &ids {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let all = |overview: &Overview| {
            let waiting = overview.queues.values().map(|queue| queue.count).sum::<u32>();
            let is_there = |id: &crate::types::SessionId| {
                overview.sessions.iter().any(|line| line.id == *id && line.waits.is_some())
            };
            overview.silent.is_empty() && waiting == 12 && ids.iter().all(is_there)
        };
        for ship in &ships {
            shows(ship, "all who wait", all).await;
        }
        let all_lines = ships[0].router.overview().borrow().overview.sessions.clone();
        let (units, last) = (vec![all_lines[0].unit.clone()], &all_lines[3]);
        let (after_time, after_session) = (last.waits, Some(last.id));
        let filter = SessionFilter { limit: 5, units, after_time, after_session, ..SessionFilter::default() };
        assert_eq!(SessionFilter::decode(&filter.encode()).ok().as_ref(), Some(&filter));
        assert_eq!(ships[1].router.live_sessions(filter).await.sessions, all_lines[4..9]);
        ships[2].kill();
        fleet.depose("c");
        shows(&ships[0], "all who wait after a takeover", all).await;
    });
}
