//! What is said first after a takeover: it travels behind the claim, and nothing is answered before that is stored.

use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Either, select};

use super::super::life::{accepted, customer, session};
use super::{fleet, node, play};

#[test]
fn what_is_said_first_travels_with_the_take_and_is_answered_after_it() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let owner = node(&ships[0], &store);
        let lost: Vec<_> = (0..64).map(session).filter(|id| fleet.has("b", *id)).take(2).collect();
        let [silent, other] = lost[..] else { panic!("b owns some of them") };
        for id in [silent, other] {
            accepted(&owner.create(id).await);
            accepted(&owner.say(&customer(), id, ("m", None, "hello")).await);
        }
        let strait = ships[0].strait();
        strait.hold_answers(Some(silent));
        ships[1].kill();
        fleet.depose("b");
        // A repeat needs nothing but the claim; the new word is written before that is answered.
        let by = customer();
        let repeat = owner.say(&by, silent, ("m", None, "hello")).boxed_local();
        let new = owner.say(&by, silent, ("n", None, "still here")).boxed_local();
        let asking = select(repeat, new);
        let looking = async {
            let both = tokio::time::timeout(Duration::from_secs(5), strait.unanswered(2)).await;
            both.expect("the word waits for the take to be answered");
            // Whoever else is answered has had looks that began after that.
            for id in ["n", "o", "p"] {
                accepted(&owner.say(&by, other, (id, None, "hello")).await);
            }
        };
        let asking = match select(asking, looking.boxed_local()).await {
            Either::Left(_) => panic!("one was answered before the take was stored"),
            Either::Right(((), asking)) => asking,
        };
        strait.hold_answers(None);
        let (repeat, new) = match asking.await {
            Either::Left((repeat, new)) => (repeat, new.await),
            Either::Right((new, repeat)) => (repeat.await, new),
        };
        assert!(accepted(&repeat).1, "it was known");
        assert!(!accepted(&new).1, "it was new");
    });
}
