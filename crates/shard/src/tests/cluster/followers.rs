//! Tests of subscriptions and pending requests across a change of owner.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join;
use holdfast_base::limits;
use holdfast_base::types::{Audience, JournalId, MessageId, Seq, SessionId};
use holdfast_domain::session::event::{Actor, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::mpsc;
use holdfast_shard_api::{Delivery, Mailbox, RequestError, place};
use holdfast_store::journal::keys;
use holdfast_store::rows::contract::whole_partition;
use holdfast_store::rows::embedded::Embedded;
use holdfast_store::rows::{Rows as _, Table};

use super::super::harness::{customer, expect_accepted, session, staff};
use super::fleet::{Fleet, Member};
use super::{node_of, run_test, start_fleet};

fn session_owned_by(fleet: &Fleet, name: &str) -> SessionId {
    let is = |id: &SessionId| {
        fleet.owner(place::shard_of_session(*id, super::fleet::SHARDS)).as_deref() == Some(name)
    };
    (0..).map(session).find(is).expect("the node must own a session")
}

/// A client connection. It records its deliveries, and attaches again after a `Delivery::Ended` that allows
/// resuming.
struct Connection<'f> {
    member: &'f Member,
    id: SessionId,
    mailbox: Mailbox,
    inbox: mpsc::Receiver<Delivery>,
    last_seq: u64,
    messages: Vec<String>,
    responses: Vec<(u64, u64)>,
}

impl<'f> Connection<'f> {
    async fn open(member: &'f Member, id: SessionId) -> Self {
        let (mailbox, inbox) = Mailbox::open(1024);
        let connection =
            Self { member, id, mailbox, inbox, last_seq: 0, messages: Vec::new(), responses: Vec::new() };
        connection.attach().await;
        connection
    }

    async fn attach(&self) {
        loop {
            let attached =
                self.member.router.attach(customer(), self.id, Seq(self.last_seq), self.mailbox.clone());
            match attached.await {
                Ok(_) => return,
                Err(error) => eprintln!("retrying the attach request after: {error}"),
            }
        }
    }

    fn submit(&self, tag: u64) {
        let act = Act::message(format!("t{tag}"), Audience::All);
        let request =
            ActRequest { by: customer().by, id: MessageId(format!("m{tag}")), known_seq: None, act };
        self.member.router.submit(customer(), self.id, request, (self.mailbox.clone(), tag));
    }

    /// Receives deliveries until the connection has the given total numbers of responses (`answers`) and
    /// messages (`shown`).
    async fn receive_until(&mut self, answers: usize, shown: usize) {
        while self.responses.len() < answers || self.messages.len() < shown {
            match self.inbox.recv().await.expect("the mailbox must be open") {
                Delivery::Event { event, .. } => {
                    assert!(event.seq.0 > self.last_seq, "events must be in order and unique");
                    self.last_seq = event.seq.0;
                    // Ignore the flow's messages.
                    if let (Actor::Party(_), EventKind::Message { text, .. }) = (&event.by, &event.kind)
                        && event.request_id.is_some()
                    {
                        self.messages.push(text.clone());
                    }
                }
                Delivery::ActResult { tag, result } => {
                    let receipt = result.unwrap_or_else(|error| panic!("{tag}: {error}"));
                    self.responses.push((tag, receipt.seq.0));
                }
                Delivery::Ended { resume, .. } => {
                    assert!(resume, "the subscription must be resumable");
                    self.attach().await;
                }
                Delivery::Typing { .. }
                | Delivery::Unmasked { .. }
                | Delivery::AgentEvent(_)
                | Delivery::WorkbinAlert(_)
                | Delivery::AgentEnded => {}
            }
        }
    }
}

#[test]
fn pending_requests_reach_the_next_owner_in_order() {
    run_test(async {
        for kill in [true, false] {
            let (fleet, store, mut members) = start_fleet(&["a", "b", "c"]).await;
            let id = session_owned_by(&fleet, "c");
            expect_accepted(&node_of(&members[0], &store).create(id).await);
            let (first, rest) = members.split_at_mut(1);
            let mut connection = Connection::open(&first[0], id).await;
            for tag in 1..=20 {
                connection.submit(tag);
            }
            connection.receive_until(5, 5).await;
            for tag in 21..=40 {
                connection.submit(tag);
            }
            if kill {
                rest[1].kill();
                fleet.evict("c");
            } else {
                rest[1].drain().await;
            }
            for tag in 41..=60 {
                connection.submit(tag);
            }
            connection.receive_until(60, 60).await;
            let expected: Vec<_> = (1..=60).map(|tag| format!("t{tag}")).collect();
            assert_eq!(connection.messages, expected, "expected each message once, in order; kill: {kill}");
            let mut answered = connection.responses.clone();
            answered.sort_unstable();
            assert!(
                answered.is_sorted_by_key(|(_, seq)| *seq),
                "the seqs must follow the sending order: {answered:?}"
            );
            assert_eq!(
                answered.iter().map(|(tag, _)| *tag).collect::<Vec<_>>(),
                (1..=60).collect::<Vec<_>>()
            );
        }
    });
}

#[test]
fn attaching_to_an_ended_worker_waits_without_spinning() {
    run_test(async {
        let (fleet, store, mut members) = start_fleet(&["a", "b"]).await;
        // Find the shard that the node will hand over first.
        let last = (0..super::fleet::SHARDS).rev().find(|shard| fleet.owner(*shard).as_deref() == Some("b"));
        let is_there = |id: &SessionId| Some(place::shard_of_session(*id, super::fleet::SHARDS)) == last;
        let id = (0..).map(session).find(is_there).expect("the node must own a session");
        expect_accepted(&node_of(&members[0], &store).create(id).await);
        let mut owner = members.remove(1);
        let connection = Connection::open(&owner, id).await;
        let Connection { mut inbox, mailbox, .. } = connection;
        // The node's workers stop, but the node cannot record the handover in the ownership map. The map
        // therefore still lists the node as the owner.
        owner.set_partitioned(true);
        let router = owner.router.clone();
        let leaving = owner.drain();
        let following = async {
            while !matches!(inbox.recv().await, Some(Delivery::Ended { resume: true, .. })) {}
            router.attach(customer(), id, Seq(0), mailbox).await
        };
        let nobody = tokio::time::timeout(Duration::from_millis(500), join(leaving, following)).await;
        assert!(nobody.is_err(), "attaching must wait while the shard has no worker");
        assert!(owner.spawned_tasks() < 1_000, "the node spawned too many tasks: {}", owner.spawned_tasks());
    });
}

#[test]
fn subscriptions_on_any_node_continue_after_a_takeover() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let id = session_owned_by(&fleet, "c");
        expect_accepted(&node_of(&members[0], &store).create(id).await);
        let mut following =
            [Connection::open(&members[0], id).await, Connection::open(&members[1], id).await];
        for number in 0..20 {
            let text = format!("m{number}");
            if number == 10 {
                members[2].kill();
                fleet.evict("c");
            }
            let result =
                node_of(&members[number % 2], &store).send_text(&customer(), id, (&text, None, &text)).await;
            expect_accepted(&result);
            for connection in &mut following {
                connection.receive_until(0, number + 1).await;
                assert_eq!(connection.messages.last(), Some(&text));
            }
        }
    });
}

async fn claim_count(store: &Arc<Embedded>, id: SessionId) -> usize {
    let slice = whole_partition(Table::Heads, &keys::journal(&JournalId::Session(id)).into());
    let rows = store.read(slice).await.expect("the store must respond").rows;
    rows.iter().filter(|row| !row.clustering.is_empty()).count()
}

/// After a node fails, most subscribers of its sessions reconnect but send nothing. The new owner must resume
/// their subscriptions without writing to the store.
#[test]
fn an_up_to_date_subscriber_resumes_without_a_write() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let id = session_owned_by(&fleet, "b");
        let here = node_of(&members[0], &store);
        expect_accepted(&here.create(id).await);
        let mut connection = Connection::open(&members[0], id).await;
        expect_accepted(&here.join("ann", id, "join").await);
        expect_accepted(&here.send_text(&customer(), id, ("m1", None, "first")).await);
        connection.receive_until(0, 1).await;
        let known = here.events(id).await.expect("the read should succeed").len() as u64;
        // Add an event that only staff can see. The customer never receives that event, but still counts as
        // up to date. The next owner must therefore resume the subscription without claiming the session.
        let aside = Act::message("between us", Audience::Staff);
        expect_accepted(&here.submit(&staff("ann"), id, ("aside", None, aside)).await);
        while connection.last_seq < known {
            let Some(Delivery::Event { event, .. }) = connection.inbox.recv().await else { continue };
            connection.last_seq = event.seq.0;
        }
        members[1].kill();
        fleet.evict("b");
        while !matches!(connection.inbox.recv().await, Some(Delivery::Ended { resume: true, .. })) {}
        connection.attach().await;
        assert_eq!(claim_count(&store, id).await, 1, "the new owner must not claim the session");
        expect_accepted(&here.send_text(&customer(), id, ("m2", None, "second")).await);
        connection.receive_until(0, 2).await;
        assert_eq!(
            (connection.messages, claim_count(&store, id).await),
            (vec!["first".into(), "second".into()], 2)
        );
    });
}

/// An idle stream to another node has no timer, but a request on that stream must still time out.
#[test]
fn an_unanswered_request_times_out_on_an_open_stream() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let id = session_owned_by(&fleet, "b");
        expect_accepted(&node_of(&members[0], &store).create(id).await);
        let mut connection = Connection::open(&members[0], id).await;
        // Make fence checks hang, so that the owner cannot respond. The checks must hang on every node.
        // Otherwise the owner would see that its peers still reach the store, and would give up its shards.
        members.iter().for_each(|member| member.store_link().hold_fence_checks(true));
        connection.submit(1);
        let answered = async {
            loop {
                if let Some(Delivery::ActResult { tag: 1, result }) = connection.inbox.recv().await {
                    break result.expect_err("the request must fail while fence checks hang");
                }
            }
        };
        let wait = Duration::from_millis(limits::ROUTER_TIMEOUT_MS + 5_000);
        let answer = tokio::time::timeout(wait, answered).await.expect("the request must time out");
        assert_eq!(answer, RequestError::Unknown);
    });
}

/// A read from seq 0 does not tell the new owner which events the client has already seen. The response must
/// therefore include every event that the previous owner may have shown.
#[test]
fn the_first_page_from_a_new_owner_includes_everything_already_shown() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let id = session_owned_by(&fleet, "b");
        let here = node_of(&members[0], &store);
        expect_accepted(&here.create(id).await);
        expect_accepted(&here.send_text(&customer(), id, ("m1", None, "hello")).await);
        let read = async || {
            members[0].router.page(customer(), id, Seq(0), 100).await.expect("expected a page").events.len()
        };
        let shown = read().await;
        members[0].store_link().hold_fence_checks(true);
        members[1].kill();
        fleet.evict("b");
        let (first, ()) = join(read(), async {
            while claim_count(&store, id).await < 2 {}
            // The new owner's claim is stored, but no fence check has confirmed the claim yet. A response at
            // this point must still contain all earlier events.
            for _ in 0..20 {
                let early = tokio::time::timeout(Duration::from_millis(10), read()).await;
                assert!(early.is_err() || early == Ok(shown), "expected {shown} events, got {early:?}");
            }
            members[0].store_link().hold_fence_checks(false);
        })
        .await;
        assert_eq!((first, read().await), (shown, shown));
    });
}

/// A client may report more events than the owner's journal contains. One possible cause is that the owner
/// has been evicted and has not noticed. The owner rules that out with a fence check, and then rejects the
/// request without waiting for a timeout.
#[test]
fn a_client_ahead_of_the_journal_is_rejected_quickly() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        for owner in ["a", "b"] {
            let id = session_owned_by(&fleet, owner);
            let here = node_of(&members[0], &store);
            expect_accepted(&here.create(id).await);
            let result = here.send_text(&customer(), id, ("m", Some(1_000), "hello")).await;
            assert_eq!(result, Err(Rejection::LostInRestore.into()), "{owner}");
            let (mailbox, _inbox) = Mailbox::open(1);
            let followed = members[0].router.attach(customer(), id, Seq(1_000), mailbox).await;
            assert_eq!(followed, Err(Rejection::LostInRestore.into()), "{owner}");
            let read = members[0].router.page(customer(), id, Seq(1_000), 10).await;
            assert_eq!(
                read.expect_err("a seq beyond the journal must be rejected"),
                Rejection::LostInRestore.into(),
                "{owner}"
            );
        }
    });
}

#[test]
fn a_closed_connection_leaves_no_state() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        for owner in ["a", "b"] {
            let id = session_owned_by(&fleet, owner);
            expect_accepted(&node_of(&members[0], &store).create(id).await);
            let mut connection = Connection::open(&members[0], id).await;
            for tag in 1..=3 {
                connection.submit(tag);
            }
            connection.receive_until(3, 3).await;
            members[0].router.detach(id, &connection.mailbox);
            let Connection { mailbox, mut inbox, .. } = connection;
            drop(mailbox);
            // The inbox closes when its last sender is dropped.
            let gone = async { while inbox.recv().await.is_some() {} };
            tokio::time::timeout(Duration::from_secs(10), gone).await.expect("the mailbox must be released");
        }
    });
}

#[test]
fn assignments_and_routing_survive_the_loss_of_two_nodes() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let id = session(1);
        let here = node_of(&members[0], &store);
        expect_accepted(&here.create(id).await);
        here.accept_offer("ann", id).await;
        // Kill two of the three nodes, regardless of which nodes own the agent, the session and the
        // matchmaker.
        for (member, name) in [(&members[1], "b"), (&members[2], "c")] {
            member.kill();
            fleet.evict(name);
            let held = here.agent_summary("ann").await.reservations;
            assert_eq!(
                held.values().map(|held| held.session).collect::<Vec<_>>(),
                vec![id],
                "ann must keep her chat"
            );
        }
        let second = session(2);
        expect_accepted(&here.create(second).await);
        let offered = async {
            while !here.agent_summary("ann").await.reservations.values().any(|held| held.session == second) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(20), offered).await.expect("ann must be offered the chat");
        let agents: BTreeMap<_, _> = here.agent_summary("ann").await.reservations;
        assert_eq!(agents.len(), 2, "ann must hold both chats");
    });
}
