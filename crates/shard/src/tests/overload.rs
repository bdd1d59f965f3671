//! What the workers of an overloaded node accept.

use std::collections::VecDeque;

use futures_util::future::join_all;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::messaging::inbound::InboundEvent;
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Options, open_at};

use super::harness::{
    Clock, Node, SHARDS, center_with_agents, customer, expect_accepted, run_process, session,
};
use super::inbound::{CHANNELS_CONFIG, text};
use crate::services::overload::RequestClass;
use crate::start;

#[test]
fn an_overloaded_node_rejects_new_conversations_first_and_stores_nothing_of_them() {
    run_process(async {
        let clock = Clock::new();
        let options = Options { reserve_bytes: 0, cache_bytes: 1 << 20, ..Options::new("unused") };
        let store = open_at(Box::new(Disk::new()), options).unwrap();
        let shards = start(clock.runtime(), store.clone(), SHARDS).await.unwrap();
        let (overload, node) = (shards.overload, Node { router: shards.router, store });
        node.router.apply_center(0, center_with_agents() + CHANNELS_CONFIG).await.unwrap();
        expect_accepted(&node.create(session(1)).await);

        let event = |address: &str, id: &str| InboundEvent {
            addresses: vec![address.into()],
            provider_id: id.into(),
            sent_at: None,
            nick: None,
            reply_facts: Default::default(),
            data: Default::default(),
            kind: text("Hello"),
        };
        let (running, new) = ("4915155501234", "4915155505678");
        node.router.receive("wa", event(running, "1")).await.unwrap();

        let mut backlog = VecDeque::new();
        // The real wait for a CPU adds to the baseline, so the number of rounds varies.
        while overload.admit(RequestClass::New).is_ok() {
            assert!(backlog.len() < 100_000, "the node must notice the queue");
            backlog.extend((0..200).map(|_| overload.begin_operation()));
            clock.advance(100);
            backlog.drain(..5);
        }
        let (customer, ids) = (customer(), ["a", "b", "c", "d", "e", "f"]);
        let answers = join_all(ids.map(|id| node.send_text(&customer, session(1), (id, None, id)))).await;
        assert!(answers.iter().map(expect_accepted).is_sorted(), "a flood waits, and keeps its order");
        assert_eq!(node.create(session(2)).await, Err(RequestError::Busy { retry_ms: 2_000 }));
        assert!(expect_accepted(&node.create(session(1)).await).1, "a retry gets its original result");
        assert!(node.router.receive("wa", event(running, "2")).await.is_ok(), "this conversation is running");
        assert!(node.router.receive("wa", event(new, "3")).await.is_err(), "WhatsApp sends it again");

        clock.advance(3_000);
        let late = || node.send_text(&customer, session(1), ("late", None, "late"));
        assert_eq!(late().await, Err(RequestError::Busy { retry_ms: 1_000 }));
        assert!(node.router.receive("sms", event(new, "4")).await.is_ok(), "Twilio would not send it again");
        let note = ("own", None, Act::Note { text: "Nobody repeats this".into() });
        expect_accepted(&node.submit(&Principal::from_actor(Actor::System), session(1), note).await);

        backlog.clear();
        assert!(!expect_accepted(&late().await).1);
        assert!(!expect_accepted(&node.create(session(2)).await).1);
    });
}
