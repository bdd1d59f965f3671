//! Tests of recovery after a takeover. Journals with a request are read immediately, and the others wait for
//! permits that all shards share.

use std::pin::pin;
use std::time::Duration;

use futures_util::future::{join, join_all, select};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience, MessageId, Seq, SessionId};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::place::{shard_of_agent, shard_of_session};
use holdfast_shard_api::{Delivery, Mailbox};

use super::super::harness::{Node, customer, expect_accepted, session};
use super::fleet::SHARDS;
use super::{node_of, run_test, start_fleet};

const SESSIONS: u64 = 192;
/// The number of recovery permits on a busy node with two processors.
const BUSY_NODE_PERMITS: usize = 2 * limits::RECOVERY_READS_PER_CPU;

/// Runs `work` while a client keeps sending, because a node with traffic has few recovery permits.
async fn with_traffic(owner: &Node, id: SessionId, work: impl Future<Output = ()>) {
    // With `after`, the owner need not search earlier events for a duplicate.
    let say = async |after: Option<u64>| {
        let name = format!("t{after:?}");
        expect_accepted(&owner.send_text(&customer(), id, (&name, after, "hello")).await).0
    };
    let mut last = say(None).await;
    let talking = async {
        loop {
            last = say(Some(last)).await;
        }
    };
    select(pin!(work), pin!(talking)).await;
}

/// One connection both subscribes and sends to sessions that another node owns.
#[test]
fn a_send_does_not_wait_for_the_same_connections_subscriptions() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let sessions: Vec<_> = (0..3 * SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.is_owner("b", *id)).expect("b has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("c", *id)).collect();
        let store_link = members[1].store_link();
        store_link.hold_openings(true);
        members[2].kill();
        let owner = node_of(&members[1], &store);
        with_traffic(&owner, own, async {
            fleet.evict("c");
        })
        .await;
        let taken: Vec<_> = lost.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        assert!(taken.len() > BUSY_NODE_PERMITS + 1, "{} sessions of c are not enough", taken.len());
        let (mailbox, mut inbox) = Mailbox::open(1024);
        let attach = |id: &SessionId| members[0].router.attach(customer(), *id, Seq(0), mailbox.clone());
        let following = join_all(taken.iter().map(attach));
        let sending = async {
            store_link.until_openings_held(BUSY_NODE_PERMITS).await;
            let asked = taken
                .iter()
                .copied()
                .find(|id| !store_link.is_opening_held(*id))
                .expect("not all have a permit");
            let act = Act::message("hello", Audience::All);
            let request = ActRequest { by: customer().by, id: MessageId("m".into()), known_seq: None, act };
            members[0].router.submit(customer(), asked, request, (mailbox.clone(), 7));
            store_link.until_held(asked).await;
            store_link.hold_openings(false);
        };
        // The traffic stops when the hold is released. Otherwise it would throttle recovery until the
        // followers time out.
        let (attached, ()) = join(following, with_traffic(&owner, own, sending)).await;
        assert!(attached.iter().all(Result::is_ok), "every subscriber attaches: {attached:?}");
        loop {
            if let Delivery::ActResult { tag, result } = inbox.recv().await.expect("the mailbox is open") {
                break assert!(tag == 7 && result.is_ok(), "{tag}: {result:?}");
            }
        }
    });
}

#[test]
fn a_request_does_not_wait_for_background_recovery() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.is_owner("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        assert!(lost.len() > BUSY_NODE_PERMITS + 1, "{} sessions of b are not enough", lost.len());
        let store_link = members[0].store_link();
        store_link.hold_openings(true);
        members[1].kill();
        with_traffic(&node_of(&members[0], &store), own, async {
            fleet.evict("b");
            store_link.until_openings_held(BUSY_NODE_PERMITS).await;
            // Many journals wait for a permit, but one with a request does not.
            let asked =
                lost.into_iter().find(|id| !store_link.is_opening_held(*id)).expect("not all have a permit");
            let owner = node_of(&members[0], &store);
            let sending = async { owner.send_text(&customer(), asked, ("m", None, "hello")).await };
            let opening = async {
                store_link.until_held(asked).await;
                store_link.hold_openings(false);
            };
            let (sent, ()) = join(sending, opening).await;
            expect_accepted(&sent);
            assert!(
                store_link.peak_held_openings() < limits::IDLE_RECOVERY_READS_MIN,
                "the others waited for permits"
            );
        })
        .await;
    });
}

#[test]
fn recovery_concurrency_grows_with_store_latency() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        for id in (0..2 * SESSIONS).map(session) {
            expect_accepted(&node_of(&members[0], &store).create(id).await);
        }
        let store_link = members[0].store_link();
        store_link.delay_openings(30);
        members[1].kill();
        fleet.evict("b");
        while store_link.peak_held_openings() < 4 * BUSY_NODE_PERMITS {
            tokio::task::yield_now().await;
        }
    });
}

#[test]
fn a_sender_does_not_wait_for_subscribers() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.is_owner("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        let store_link = members[0].store_link();
        store_link.hold_openings(true);
        members[1].kill();
        with_traffic(&node_of(&members[0], &store), own, async {
            fleet.evict("b");
            // All subscribers reconnect at once.
            let (mailbox, _inbox) = Mailbox::open(1024);
            let attach = |id: &SessionId| members[0].router.attach(customer(), *id, Seq(0), mailbox.clone());
            let listening = join_all(lost.iter().map(attach));
            let asking = async {
                store_link.until_openings_held(BUSY_NODE_PERMITS).await;
                let asked = lost
                    .iter()
                    .copied()
                    .find(|id| !store_link.is_opening_held(*id))
                    .expect("not all have a permit");
                let owner = node_of(&members[0], &store);
                let sending = async { owner.send_text(&customer(), asked, ("m", None, "hello")).await };
                let opening = async {
                    store_link.until_held(asked).await;
                    store_link.hold_openings(false);
                };
                expect_accepted(&join(sending, opening).await.0);
            };
            let (attached, ()) = join(listening, asking).await;
            assert!(attached.iter().all(Result::is_ok), "every subscriber attaches: {attached:?}");
            assert!(
                store_link.peak_held_openings() < limits::IDLE_RECOVERY_READS_MIN,
                "subscribers waited for permits"
            );
        })
        .await;
    });
}

#[test]
fn reconnecting_desks_do_not_read_their_journals_ahead_of_a_sender() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let own = sessions.iter().copied().find(|id| fleet.is_owner("a", *id)).expect("a has some");
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        let store_link = members[0].store_link();
        store_link.hold_openings(true);
        members[1].kill();
        with_traffic(&node_of(&members[0], &store), own, async {
            fleet.evict("b");
            store_link.until_openings_held(BUSY_NODE_PERMITS).await;
            let asked =
                lost.into_iter().find(|id| !store_link.is_opening_held(*id)).expect("not all have a permit");
            // The agents are in the same shard as `asked`, so their shard is still recovering.
            let agents = (0..10_000).map(|number| AgentId(format!("desk-{number}")));
            let agents =
                agents.filter(|agent| shard_of_agent(agent, SHARDS) == shard_of_session(asked, SHARDS));
            let summaries = join_all(agents.take(30).map(|agent| members[0].router.agent_summary(agent)));
            let owner = node_of(&members[0], &store);
            let principal = customer();
            let opening = async {
                store_link.until_held(asked).await;
                members[0].sleep_ms(50).await;
                let reads = store_link.peak_held_openings();
                store_link.hold_openings(false);
                reads
            };
            let sending = join(owner.send_text(&principal, asked, ("m", None, "hello")), opening);
            let (summaries, (sent, reads)) = join(summaries, sending).await;
            expect_accepted(&sent);
            assert!(summaries.iter().all(Result::is_ok), "{summaries:?}");
            assert!(reads < summaries.len(), "{reads} journals were read at once");
        })
        .await;
    });
}

#[test]
fn retries_after_an_overload_have_limited_concurrency() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let lost: Vec<_> = sessions.into_iter().filter(|id| fleet.is_owner("b", *id)).collect();
        let capacity = limits::CONCURRENT_READ_RETRIES + limits::IDLE_RECOVERY_READS_MIN;
        assert!(lost.len() > 2 * capacity, "{} sessions are not too many", lost.len());
        let store_link = members[0].store_link();
        store_link.delay_openings(20);
        store_link.limit_openings(capacity);
        members[1].kill();
        fleet.evict("b");
        let owner = node_of(&members[0], &store);
        let say = async |id| expect_accepted(&owner.send_text(&customer(), id, ("m", None, "hello")).await);
        let all = join_all(lost.iter().map(|id| say(*id)));
        tokio::time::timeout(Duration::from_secs(30), all).await.expect("all requests are answered");
        assert!(store_link.peak_held_openings() > capacity, "the store was overloaded at first");
    });
}

#[test]
fn wakeups_are_read_only_after_active_journals_had_time_to_recover() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        // Let the nodes finish reading the wake-ups of their initial shards.
        members[0].sleep_ms(2 * limits::DORMANT_SCAN_DELAY_MS).await;
        let store_link = members[0].store_link();
        let before = store_link.wakeup_reads();
        members[1].kill();
        fleet.evict("b");
        members[0].sleep_ms(limits::DORMANT_SCAN_DELAY_MS / 2).await;
        assert_eq!(store_link.wakeup_reads(), before, "it is too early");
        while store_link.wakeup_reads() == before {
            tokio::task::yield_now().await;
        }
    });
}
