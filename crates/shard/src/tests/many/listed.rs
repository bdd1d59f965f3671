//! What a new owner tells the lists of records: only what its predecessor may not have told them.

use super::super::life::{accepted, customer, session};
use super::{fleet, node, play};

const SESSIONS: u64 = 64;

#[test]
fn a_new_owner_tells_lists_only_what_they_may_not_know() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let first = node(&ships[0], &store);
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&first.create(*id).await);
        }
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("b", *id)).collect();
        let (silent, talking) = lost.split_at(lost.len() / 2);
        let told_by = async |ship: usize, of: &[crate::types::SessionId]| {
            while !of.iter().all(|id| ships[ship].strait().has_told(*id)) {
                tokio::task::yield_now().await;
            }
        };
        told_by(1, &lost).await;
        // What is said now says that the lists know what was before.
        for id in talking {
            accepted(&first.say(&customer(), *id, ("m", None, "hello")).await);
        }
        ships[1].kill();
        fleet.depose("b");
        for id in talking {
            accepted(&first.say(&customer(), *id, ("n", None, "still here")).await);
        }
        told_by(0, silent).await;
        let again = talking.iter().filter(|id| ships[0].strait().has_told(**id)).count();
        assert_eq!(again, 0, "of {}: nothing that lists show has changed", talking.len());
    });
}
