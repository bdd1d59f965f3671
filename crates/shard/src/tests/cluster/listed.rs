//! After a takeover, the new owner rewrites only the record heads that its predecessor may not have written.

use super::super::harness::{customer, expect_accepted, session};
use super::{node_of, run_test, start_fleet};

const SESSIONS: u64 = 64;

#[test]
fn a_new_owner_rewrites_only_heads_that_may_be_outdated() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let first = node_of(&members[0], &store);
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&first.create(*id).await);
        }
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        let (silent, talking) = lost.split_at(lost.len() / 2);
        let written_by = async |member: usize, of: &[holdfast_base::types::SessionId]| {
            while !of.iter().all(|id| members[member].store_link().has_written_head(*id)) {
                tokio::task::yield_now().await;
            }
        };
        written_by(1, &lost).await;
        // A new event records up to which event the stored record head is current.
        for id in talking {
            expect_accepted(&first.send_text(&customer(), *id, ("m", None, "hello")).await);
        }
        members[1].kill();
        fleet.evict("b");
        for id in talking {
            expect_accepted(&first.send_text(&customer(), *id, ("n", None, "still here")).await);
        }
        written_by(0, silent).await;
        let again = talking.iter().filter(|id| members[0].store_link().has_written_head(**id)).count();
        assert_eq!(again, 0, "of {}: nothing that lists show has changed", talking.len());
    });
}
