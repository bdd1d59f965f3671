//! What a new owner reads: what somebody asks for at once, and what nobody asks for in turns that all shards share.

use std::pin::pin;
use std::time::Duration;

use futures_util::future::{join, join_all, select};

use super::super::life::{Node, accepted, customer, session};
use super::fleet::SHARDS;
use super::{fleet, node, play};
use crate::api::place::{shard_of_agent, shard_of_session};
use crate::api::{Delivery, Mailbox};
use crate::limits;
use crate::session::input::{Act, ActRequest};
use crate::types::{AgentId, Audience, MessageId, Seq, SessionId};

const SESSIONS: u64 = 192;
/// How many turns there are on the two processors of a simulation.
const TURNS: usize = 2 * limits::RECOVERIES;

/// Somebody talks to a node while something else goes on there: it has few turns as long as it is asked for anything.
async fn while_asked(owner: &Node, id: SessionId, what: impl Future<Output = ()>) {
    // Whoever says what they know of has no earlier message looked up.
    let say = async |after: Option<u64>| {
        let name = format!("t{after:?}");
        accepted(&owner.say(&customer(), id, (&name, after, "hello")).await).0
    };
    let mut last = say(None).await;
    let talking = async {
        loop {
            last = say(Some(last)).await;
        }
    };
    select(pin!(what), pin!(talking)).await;
}

/// Who follows and says something on one connection to one node, about a session of another one.
#[test]
fn what_is_said_does_not_wait_for_what_the_same_connection_follows() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let sessions: Vec<_> = (0..3 * SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.has("b", *id)).expect("b has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("c", *id)).collect();
        let strait = ships[1].strait();
        strait.hold_openings(true);
        ships[2].kill();
        let owner = node(&ships[1], &store);
        while_asked(&owner, own, async {
            fleet.depose("c");
        })
        .await;
        let taken: Vec<_> = lost.into_iter().filter(|id| fleet.has("b", *id)).collect();
        assert!(taken.len() > TURNS + 1, "{} sessions of c are not enough", taken.len());
        let (mailbox, mut inbox) = Mailbox::open(1024);
        let attach = |id: &SessionId| ships[0].router.attach(customer(), *id, Seq(0), mailbox.clone());
        let following = join_all(taken.iter().map(attach));
        let saying = async {
            strait.held(TURNS).await;
            let asked = taken.iter().copied().find(|id| !strait.holds(*id)).expect("not all have their turn");
            let act = Act::say("hello", Audience::All);
            let ask = ActRequest { by: customer().by, id: MessageId("m".into()), after: None, act };
            ships[0].router.submit(customer(), asked, ask, (mailbox.clone(), 7));
            strait.holds_in_time(asked).await;
            strait.hold_openings(false);
        };
        // The traffic ends with the hold, or it would throttle recovery until the followers time out.
        let (heard, ()) = join(following, while_asked(&owner, own, saying)).await;
        assert!(heard.iter().all(Result::is_ok), "everybody who follows hears in the end: {heard:?}");
        loop {
            if let Delivery::Answer { tag, result } = inbox.recv().await.expect("the mailbox is open") {
                break assert!(tag == 7 && result.is_ok(), "{tag}: {result:?}");
            }
        }
    });
}

#[test]
fn who_asks_does_not_wait_for_what_nobody_asked_for() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.has("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("b", *id)).collect();
        assert!(lost.len() > TURNS + 1, "{} sessions of b are not enough", lost.len());
        let strait = ships[0].strait();
        strait.hold_openings(true);
        ships[1].kill();
        while_asked(&node(&ships[0], &store), own, async {
            fleet.depose("b");
            strait.held(TURNS).await;
            // Many wait for their turn; whoever of them is asked for does not.
            let asked = lost.into_iter().find(|id| !strait.holds(*id)).expect("not all have their turn");
            let owner = node(&ships[0], &store);
            let saying = async { owner.say(&customer(), asked, ("m", None, "hello")).await };
            let opening = async {
                strait.holds_in_time(asked).await;
                strait.hold_openings(false);
            };
            let (said, ()) = join(saying, opening).await;
            accepted(&said);
            assert!(strait.most() < limits::RECOVERIES_UNASKED, "the others took their turns");
        })
        .await;
    });
}

#[test]
fn more_are_opened_at_once_while_each_only_waits_for_a_store_that_is_far_away() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        for id in (0..2 * SESSIONS).map(session) {
            accepted(&node(&ships[0], &store).create(id).await);
        }
        let strait = ships[0].strait();
        strait.put_away(30);
        ships[1].kill();
        fleet.depose("b");
        while strait.most() < 4 * TURNS {
            tokio::task::yield_now().await;
        }
    });
}

#[test]
fn who_says_something_does_not_wait_for_those_who_only_listen() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.has("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("b", *id)).collect();
        let strait = ships[0].strait();
        strait.hold_openings(true);
        ships[1].kill();
        while_asked(&node(&ships[0], &store), own, async {
            fleet.depose("b");
            // Everybody who follows one of them comes at once.
            let (mailbox, _inbox) = Mailbox::open(1024);
            let attach = |id: &SessionId| ships[0].router.attach(customer(), *id, Seq(0), mailbox.clone());
            let listening = join_all(lost.iter().map(attach));
            let asking = async {
                strait.held(TURNS).await;
                let asked =
                    lost.iter().copied().find(|id| !strait.holds(*id)).expect("not all have their turn");
                let owner = node(&ships[0], &store);
                let saying = async { owner.say(&customer(), asked, ("m", None, "hello")).await };
                let opening = async {
                    strait.holds_in_time(asked).await;
                    strait.hold_openings(false);
                };
                accepted(&join(saying, opening).await.0);
            };
            let (heard, ()) = join(listening, asking).await;
            assert!(heard.iter().all(Result::is_ok), "everybody who follows hears in the end: {heard:?}");
            assert!(strait.most() < limits::RECOVERIES_UNASKED, "who follows took their turns");
        })
        .await;
    });
}

#[test]
fn reconnecting_desks_do_not_read_their_journals_ahead_of_a_sender() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.has("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("b", *id)).collect();
        let strait = ships[0].strait();
        strait.hold_openings(true);
        ships[1].kill();
        while_asked(&node(&ships[0], &store), own, async {
            fleet.depose("b");
            strait.held(TURNS).await;
            let asked = lost.into_iter().find(|id| !strait.holds(*id)).expect("not all have a permit");
            // The agents share its shard, which is therefore still recovering.
            let agents = (0..10_000).map(|number| AgentId(format!("desk-{number}")));
            let agents =
                agents.filter(|agent| shard_of_agent(agent, SHARDS) == shard_of_session(asked, SHARDS));
            let summaries = join_all(agents.take(30).map(|agent| ships[0].router.agent(agent)));
            let (owner, who) = (node(&ships[0], &store), customer());
            let opening = async {
                strait.holds_in_time(asked).await;
                ships[0].pass(50).await;
                let reads = strait.most();
                strait.hold_openings(false);
                reads
            };
            let saying = join(owner.say(&who, asked, ("m", None, "hello")), opening);
            let (summaries, (said, reads)) = join(summaries, saying).await;
            accepted(&said);
            assert!(summaries.iter().all(Result::is_ok), "{summaries:?}");
            assert!(reads < summaries.len(), "{reads} journals were read at once");
        })
        .await;
    });
}

#[test]
fn a_store_that_was_asked_too_much_at_once_is_not_asked_all_of_it_again() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&ships[0], &store).create(*id).await);
        }
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.has("b", *id)).collect();
        let bears = limits::READ_AGAIN_AT_ONCE + limits::RECOVERIES_UNASKED;
        assert!(lost.len() > 2 * bears, "{} sessions are not too many", lost.len());
        let strait = ships[0].strait();
        strait.put_away(20);
        strait.bear(bears);
        ships[1].kill();
        fleet.depose("b");
        let owner = node(&ships[0], &store);
        let say = async |id| accepted(&owner.say(&customer(), id, ("m", None, "hello")).await);
        let all = join_all(lost.iter().map(|id| say(*id)));
        tokio::time::timeout(Duration::from_secs(30), all).await.expect("everybody is answered");
        assert!(strait.most() > bears, "it was asked too much at first");
    });
}

#[test]
fn sleepers_are_looked_for_when_those_who_are_awake_have_had_their_time() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        // Whoever has just begun looks for its own.
        ships[0].pass(2 * limits::SLEEPERS_AFTER).await;
        let strait = ships[0].strait();
        let before = strait.looked();
        ships[1].kill();
        fleet.depose("b");
        ships[0].pass(limits::SLEEPERS_AFTER / 2).await;
        assert_eq!(strait.looked(), before, "it is too early");
        while strait.looked() == before {
            tokio::task::yield_now().await;
        }
    });
}
