//! The first write after a takeover is sent right behind the claim, and nothing is acknowledged before the
//! claim is stored.

use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Either, join, select, select_all};
use holdfast_base::limits;
use holdfast_shard_api::RequestError;

use super::super::harness::{customer, expect_accepted, session};
use super::{node_of, run_test, start_fleet};

#[test]
fn the_first_write_is_sent_with_the_claim_and_acknowledged_after_it() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let owner = node_of(&members[0], &store);
        let lost: Vec<_> = (0..64).map(session).filter(|id| fleet.is_owner("b", *id)).take(2).collect();
        let [silent, other] = lost[..] else { panic!("b owns some of them") };
        for id in [silent, other] {
            expect_accepted(&owner.create(id).await);
            expect_accepted(&owner.send_text(&customer(), id, ("m", None, "hello")).await);
        }
        let store_link = members[0].store_link();
        store_link.hold_responses(Some(silent));
        members[1].kill();
        fleet.evict("b");
        // The duplicate needs only the claim. The new message is written before the claim is confirmed.
        let by = customer();
        let repeat = owner.send_text(&by, silent, ("m", None, "hello")).boxed_local();
        let new = owner.send_text(&by, silent, ("n", None, "still here")).boxed_local();
        let asking = select(repeat, new);
        let looking = async {
            let both = tokio::time::timeout(Duration::from_secs(5), store_link.until_responses_held(2)).await;
            both.expect("the message is written without waiting for the claim");
            // These acknowledgements prove that later fence checks have completed.
            for id in ["n", "o", "p"] {
                expect_accepted(&owner.send_text(&by, other, (id, None, "hello")).await);
            }
        };
        let asking = match select(asking, looking.boxed_local()).await {
            Either::Left(_) => panic!("a request was answered before the claim was stored"),
            Either::Right(((), asking)) => asking,
        };
        store_link.hold_responses(None);
        let (repeat, new) = match asking.await {
            Either::Left((repeat, new)) => (repeat, new.await),
            Either::Right((new, repeat)) => (repeat.await, new),
        };
        assert!(expect_accepted(&repeat).1, "it is a duplicate");
        assert!(!expect_accepted(&new).1, "it was new");
    });
}

#[test]
fn a_busy_next_owner_cannot_promise_that_nothing_was_stored() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let (entry, by) = (node_of(&members[0], &store), customer());
        let id = (0..64).map(session).find(|id| fleet.is_owner("b", *id)).expect("b owns some of them");
        expect_accepted(&entry.create(id).await);
        members[0].store_link().hold_openings(true);
        members[1].kill();
        let ids: Vec<_> = (0..=limits::SESSION_WAITING_INPUTS_MAX).map(|number| number.to_string()).collect();
        let sends = ids.iter().map(|number| entry.send_text(&by, id, (number, None, "hello")).boxed_local());
        let ((first, ..), ()) = join(select_all(sends), async { fleet.evict("b") }).await;
        assert_eq!(first, Err(RequestError::Unknown));
    });
}
