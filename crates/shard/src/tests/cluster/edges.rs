//! Tests of edges. An edge's customers must not be affected by a node's failure, and a compromised edge must
//! not be able to do more than a customer can.

use bytes::Bytes;
use futures_util::StreamExt as _;
use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, ReservationId, Role, Seq, SessionId};
use holdfast_config::center::StaffRole;
use holdfast_config::center::messaging::PublicPush;
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::{
    Actor, DeliveryTarget, EventKind, RemoveDeliveryTarget, TargetKind, TargetRemoval,
};
use holdfast_domain::session::input::{Act, ActRequest, FromAgent};
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::mpsc;
use holdfast_shard_api::nodes::{Method, Peers as _};
use holdfast_shard_api::request::Request;
use holdfast_shard_api::wire::{FromOwner, PeerError, PeerNote, PeerResponse, StreamRequest, ToOwner};
use holdfast_shard_api::{Delivery, Mailbox, Principal, Receipt, RequestError, place};
use holdfast_store::journal::Epoch;

use super::super::harness::{create_act, customer, expect_accepted, session, staff};
use super::fleet::{Edge, Fleet};
use super::{node_of, run_test, start_fleet};
use crate::router::{StreamFrame, StreamOpen};

const CALL_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(20);

fn session_owned_by(fleet: &Fleet, name: &str) -> SessionId {
    let is = |id: &SessionId| {
        fleet.owner(place::shard_of_session(*id, super::fleet::SHARDS)).as_deref() == Some(name)
    };
    (0..).map(session).find(is).expect("the node must own a session")
}

fn act_request(by: Actor, id: &str, act: Act) -> ActRequest {
    ActRequest { by, id: MessageId(id.into()), known_seq: None, act }
}

fn text_message(text: &str) -> Act {
    Act::message(text, Audience::All)
}

async fn submit(
    edge: &Edge,
    principal: Principal,
    id: SessionId,
    name: &str,
    act: Act,
) -> Result<Receipt, RequestError> {
    edge.router.act(principal.clone(), id, act_request(principal.by, name, act)).await
}

/// Forwards a session's messages to the channel `shown`, and attaches again whenever the stream ends.
async fn forward_messages(edge: &Edge, id: SessionId, shown: mpsc::Sender<String>) {
    let (mailbox, mut inbox) = Mailbox::open(1024);
    let mut last = Seq(0);
    edge.router.attach(customer(), id, last, mailbox.clone()).await.expect("the session must exist");
    while let Some(delivery) = inbox.recv().await {
        match delivery {
            Delivery::Event { event, .. } => {
                assert!(event.seq > last, "events must be in order and unique");
                last = event.seq;
                if let (EventKind::Message { text, .. }, Some(_)) = (&event.kind, &event.request_id)
                    && shown.send(text.clone()).await.is_err()
                {
                    return;
                }
            }
            Delivery::Ended { .. } => {
                while edge.router.attach(customer(), id, last, mailbox.clone()).await.is_err() {}
            }
            _ => {}
        }
    }
}

#[test]
fn an_edges_customer_is_unaffected_by_node_failures() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session_owned_by(&fleet, "c");
        expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        let (shown, mut seen) = mpsc::channel(64);
        let talk = async {
            // Kill the session's owner, and later a second node. Every node streams the cluster's state to
            // the edge, so each kill also ends one of those streams.
            for number in 0..30 {
                if let Some(member) = [(10, 2), (20, 1)]
                    .iter()
                    .find(|(at, _)| *at == number)
                    .map(|(_, member)| &members[*member])
                {
                    member.kill();
                    fleet.evict(&member.name);
                }
                let text = format!("m{number}");
                expect_accepted(&submit(&edge, customer(), id, &text, text_message(&text)).await);
                assert_eq!(seen.recv().await, Some(text), "messages must arrive in order");
            }
        };
        tokio::select! {
            () = talk => {}
            () = forward_messages(&edge, id, shown) => panic!("the follower ended early"),
        }
        assert!(!*edge.edge_view.isolated().borrow(), "the edge must still reach one node");
        let all = node_of(&members[0], &store).events(id).await.expect("the read should succeed");
        let outcome = all
            .iter()
            .filter(|event| matches!(&event.kind, EventKind::Message { .. }) && event.request_id.is_some());
        assert_eq!(outcome.count(), 30, "each message must be stored once");
    });
}

#[test]
fn a_pending_request_completes_after_its_frozen_owner_is_evicted() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b", "c"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session_owned_by(&fleet, "c");
        expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        let (shown, mut seen) = mpsc::channel(64);
        let talk = async {
            expect_accepted(&submit(&edge, customer(), id, "m0", text_message("m0")).await);
            assert_eq!(seen.recv().await.as_deref(), Some("m0"));
            members[2].freeze();
            let mut outcome = Box::pin(submit(&edge, customer(), id, "m1", text_message("m1")));
            assert!(futures_util::poll!(&mut outcome).is_pending(), "the frozen owner must not respond");
            fleet.evict("c");
            // The response must arrive well before the request times out.
            let answered = tokio::time::timeout(CALL_TIMEOUT / 4, outcome).await;
            expect_accepted(&answered.expect("the next owner must respond"));
            assert_eq!(seen.recv().await.as_deref(), Some("m1"), "the subscription must continue");
        };
        tokio::select! {
            () = talk => {}
            () = forward_messages(&edge, id, shown) => panic!("the follower ended early"),
        }
    });
}

#[test]
fn an_edge_knows_which_node_accepts_no_clients() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let edge = fleet.join_edge("dmz").await;
        for is_cut in [false, true, false] {
            members[1].store_link().set_partitioned(is_cut);
            while ["a", "b"].map(|node| edge.edge_view.accepts_clients(node)) != [true, !is_cut] {
                members[0].sleep_ms(10).await;
            }
        }
    });
}

#[test]
fn an_edge_is_isolated_while_it_reaches_no_node() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let edge = fleet.join_edge("dmz").await;
        let mut isolated = edge.edge_view.isolated();
        members[0].set_partitioned(true);
        expect_accepted(
            &submit(&edge, customer(), session_owned_by(&fleet, "b"), "create", create_act()).await,
        );
        assert!(!*isolated.borrow(), "the edge must still reach one node");
        edge.set_partitioned(true);
        tokio::time::timeout(CALL_TIMEOUT, isolated.wait_for(|isolated| *isolated))
            .await
            .expect("the edge must become isolated in time")
            .expect("the edge must be running");
        edge.set_partitioned(false);
        tokio::time::timeout(CALL_TIMEOUT, isolated.wait_for(|isolated| !isolated))
            .await
            .expect("the edge must reconnect in time")
            .expect("the edge must be running");
    });
}

#[test]
fn an_edge_receives_only_the_public_configuration() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let edge = fleet.join_edge("dmz").await;
        let known = members[0].router.center();
        let text = members[0]
            .router
            .center_text(None)
            .await
            .expect("expected a result")
            .expect("expected a version")
            .1;
        members[0].router.apply_center(known.version, text).await.expect("expected success");
        while edge.router.center().version == known.version {
            tokio::task::yield_now().await;
        }
        let received = edge.router.center();
        assert_eq!(received.version, known.version + 1);
        assert_eq!(received.services.keys().collect::<Vec<_>>(), known.services.keys().collect::<Vec<_>>());
        assert!(
            received.agents.is_empty() && received.keys.is_empty() && received.queues.is_empty(),
            "the edge must not receive agents, keys or queues"
        );
        assert_eq!(*edge.edge_view.token_key().borrow(), Some([9; 32]));
        assert_eq!(edge.edge_view.live_node_count(), 2);
    });
}

#[test]
fn an_edge_registers_devices_for_push_without_receiving_the_push_secrets() {
    const PUSH: &str = "[push.web]\nkey = '-----BEGIN PRIVATE KEY-----'\nsubject = 'mailto:ops@example.com'\n\
                        hosts = ['push.example.com']\n";
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let (version, text) = members[0]
            .router
            .center_text(None)
            .await
            .expect("expected a result")
            .expect("expected a version");
        members[0].router.apply_center(version, format!("{text}\n{PUSH}")).await.expect("expected success");
        while edge.router.center().version <= version {
            tokio::task::yield_now().await;
        }
        let center = edge.router.center();
        let (services, hosts) = (vec!["web".into()], vec!["push.example.com".into()]);
        assert_eq!(
            center.public_push(|_| None),
            PublicPush { services, web_push_hosts: hosts, vapid_key: Some("public".into()) }
        );
        assert!(center.push.is_none());

        let id = session(1);
        let device = Some("phone".to_owned());
        let created = expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        let target =
            DeliveryTarget { device: device.clone(), ..DeliveryTarget::new(TargetKind::Push, "web", "a") };
        let add = Act::AddDeliveryTarget(Box::new(target));
        let added = expect_accepted(&submit(&edge, customer(), id, "add", add).await);
        let removal = RemoveDeliveryTarget {
            kind: TargetKind::Push,
            id: None,
            device,
            reason: TargetRemoval::CustomerRequest,
        };
        let removed = expect_accepted(
            &submit(&edge, customer(), id, "remove", Act::RemoveDeliveryTarget(removal)).await,
        );
        assert!(created.0 < added.0 && added.0 < removed.0);
    });
}

/// Makes a raw call, as a compromised edge could.
async fn raw_call(edge: &Edge, node: &str, call: &Request) -> PeerResponse {
    let answer = edge
        .network
        .call(node, Method::Call, call.encode(), CALL_TIMEOUT)
        .await
        .expect("the node must respond");
    PeerResponse::decode(&answer).expect("the response must be valid")
}

fn assert_rejected(answer: &PeerResponse, of: &str) {
    let rejection = PeerResponse(Err(PeerError::Rejected(Rejection::NotAllowed.into())));
    assert_eq!(*answer, rejection, "{of}");
}

fn ann() -> AgentId {
    AgentId("ann".into())
}

fn integration() -> Principal {
    Principal { by: Actor::Integration("crm".into()), ..customer() }
}

#[test]
fn an_edge_cannot_make_staff_requests() {
    run_test(async {
        let (fleet, _store, _ships) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session(1);
        let act = AgentAct::SetReady { ready: true, reason: None };
        for (of, asks) in [
            ("an agent", Request::AgentSummary { agent: ann() }),
            ("an agent's change", Request::ChangeAgent { agent: ann(), id: MessageId("1".into()), act }),
            ("queues", Request::QueueStats),
            ("a wait report", Request::WaitReport { session: id }),
            ("the store", Request::ProbeStore),
            ("a hand-over", Request::AwaitRecovery { shard: 0, epoch: Epoch(1) }),
        ] {
            assert_rejected(&raw_call(&edge, "a", &asks).await, of);
        }
        let note =
            PeerNote::Session(id, ann(), FromAgent::GaveUp { reservation: ReservationId(1), agent: ann() });
        assert!(
            edge.network.call("a", Method::Note, note.encode(), CALL_TIMEOUT).await.is_err(),
            "a note from an edge must be rejected"
        );
        let open = StreamRequest::Agent { agent: ann(), device: "desk".into() }.encode();
        let opening = StreamOpen { stream_id: 7, epoch: 0, open }.encode();
        let mut stream = edge.network.open_stream("a", opening).expect("expected a link");
        assert!(stream.next().await.is_none(), "an edge must not get a stream to an agent's journal");
        let up = StreamFrame { stream_id: 7, number: 0, to_owner: ToOwner::Attach { from: Seq(0) }.encode() };
        assert!(edge.network.call("a", Method::StreamFrame, up.encode(), CALL_TIMEOUT).await.is_err());
    });
}

#[test]
fn an_edge_can_act_only_as_a_customer() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session(1);
        expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        expect_accepted(&node_of(&members[0], &store).join("ann", id, "join").await);
        let supervisor = Principal { roles: vec![StaffRole::Supervisor], ..customer() };
        let of_unit = Principal { units: vec!["demo".into()], ..customer() };
        let system = Principal { by: Actor::System, ..customer() };
        for principal in [staff("ann"), integration(), system.clone(), supervisor, of_unit] {
            let of = format!("{principal:?}");
            let by = principal.by.clone();
            let asks = Request::Change {
                principal: principal.clone(),
                session: id,
                request: act_request(by, "x", text_message("x")),
            };
            assert_rejected(&raw_call(&edge, "a", &asks).await, &of);
            let page = Request::Page { principal: principal.clone(), session: id, from: Seq(0), limit: 9 };
            assert_rejected(&raw_call(&edge, "a", &page).await, &of);
            assert_rejected(
                &raw_call(&edge, "a", &Request::Summary { principal: principal.clone(), session: id }).await,
                &of,
            );
            let opening = StreamOpen {
                stream_id: 8,
                epoch: 0,
                open: StreamRequest::Session { principal, session: id }.encode(),
            };
            let mut stream = edge.network.open_stream("a", opening.encode()).expect("expected a link");
            assert!(stream.next().await.is_none(), "{of}");
        }
        let agents_join = Act::Join {
            role: Role::Agent,
            nick: "x".into(),
            agent: Some(ann()),
            audience: Audience::All,
            invitation_holder: None,
        };
        let silent = Act::Join {
            role: Role::Customer,
            nick: "x".into(),
            agent: None,
            audience: Audience::Supervisors,
            invitation_holder: None,
        };
        for (by, act) in [
            (Actor::Staff(ann()), text_message("as another")),
            (Actor::System, agents_join),
            (Actor::System, silent),
            (customer().by, Act::Accept { reservation: ReservationId(1) }),
            (customer().by, Act::Note { text: "x".into() }),
            (customer().by, Act::RemoveParty { party: PartyId(2) }),
        ] {
            let principal = if by == Actor::System { system.clone() } else { customer() };
            let of = format!("{act:?}");
            let asks = Request::Change { principal, session: id, request: act_request(by, "x", act) };
            assert_rejected(&raw_call(&edge, "a", &asks).await, &of);
        }
        // Joining by invitation is the only act that an edge may send without a party.
        let join = Act::Join {
            role: Role::Customer,
            nick: "Di".into(),
            agent: None,
            audience: Audience::All,
            invitation_holder: None,
        };
        expect_accepted(&submit(&edge, system, id, "invited", join).await);
    });
}

#[test]
fn an_edge_cannot_use_an_agents_party_id() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session(1);
        expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        let here = node_of(&members[0], &store);
        let joined = here.join("ann", id, "join").await.expect("ann must be able to join");
        let party = joined.added_party.expect("ann must have a party");
        let whisper = Act::message("whisper", Audience::Staff);
        expect_accepted(&here.submit(&staff("ann"), id, ("whisper", None, whisper)).await);
        let as_ann = Principal { by: Actor::Party(party), ..customer() };
        let outcome = submit(&edge, as_ann.clone(), id, "x", text_message("it is I")).await;
        assert_eq!(outcome, Err(Rejection::NoSession.into()));
        let paged = edge.router.page(as_ann.clone(), id, Seq(0), 100).await;
        assert_eq!(paged, Err(Rejection::NoSession.into()));
        let (mailbox, _inbox) = Mailbox::open(8);
        let attached = edge.router.attach(as_ann, id, Seq(0), mailbox).await;
        assert_eq!(attached, Err(Rejection::NoSession.into()));
        let own =
            edge.router.page(customer(), id, Seq(0), 100).await.expect("the customer's read must succeed");
        let whispered =
            |what: &EventKind| matches!(what, EventKind::Message { text, .. } if text == "whisper");
        assert!(
            !own.events.iter().any(|event| whispered(&event.kind)),
            "a customer must not see a staff-only message"
        );
    });
}

#[test]
fn an_edge_cannot_choose_the_unit_or_read_contact_data() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let Act::Create { mut init, customer_nick: nick, first_message: text } = create_act() else {
            unreachable!("expected Act::Create")
        };
        init.unit = "another".into();
        init.contact_attributes.insert("phone".into(), "1".into());
        init.signed_subject = Some("cleo".into());
        let act =
            Act::Create { init: init.clone(), customer_nick: nick.clone(), first_message: text.clone() };
        expect_accepted(&submit(&edge, customer(), session(1), "create", act).await);
        let summary = members[0]
            .router
            .summary(super::super::harness::auditor(), session(1))
            .await
            .expect("the session must exist");
        assert_eq!((summary.head.unit.as_str(), summary.head.contact_attributes.len()), ("demo", 1));
        let shown = edge.router.summary(customer(), session(1)).await.expect("the session must exist");
        assert_eq!(shown.identity_hash(), summary.identity_hash());
        let shown = shown.head;
        assert_eq!((shown.service.as_str(), shown.state), ("support", summary.head.state));
        assert!(
            shown.contact_attributes.is_empty() && shown.signed_subject.is_none() && shown.unit.is_empty(),
            "{shown:?}"
        );
        init.service = "nowhere".into();
        let act =
            Act::Create { init: init.clone(), customer_nick: nick.clone(), first_message: text.clone() };
        assert_eq!(
            submit(&edge, customer(), session(2), "create", act).await,
            Err(Rejection::NotAllowed.into())
        );
        init.service = "support".into();
        init.creator = Actor::Staff(ann());
        let act = Act::Create { init, customer_nick: nick, first_message: text };
        assert_eq!(
            submit(&edge, customer(), session(3), "create", act).await,
            Err(Rejection::NotAllowed.into())
        );
        drop(store);
    });
}

#[test]
fn requests_on_an_edges_stream_are_checked_too() {
    run_test(async {
        let (fleet, _store, _ships) = start_fleet(&["a"]).await;
        let edge = fleet.join_edge("dmz").await;
        let id = session(1);
        expect_accepted(&submit(&edge, customer(), id, "create", create_act()).await);
        let open = StreamRequest::Session { principal: customer(), session: id }.encode();
        let mut stream = edge
            .network
            .open_stream("a", StreamOpen { stream_id: 9, epoch: 0, open }.encode())
            .expect("expected a link");
        let opened = stream.next().await.expect("the stream must open");
        assert_eq!(FromOwner::decode(&opened), Ok(FromOwner::Opened));
        let asks = [
            act_request(Actor::Staff(ann()), "1", text_message("as another")),
            act_request(Actor::System, "2", text_message("as nobody")),
            act_request(customer().by, "3", Act::Accept { reservation: ReservationId(1) }),
        ];
        for (tag, request) in (0..).zip(asks) {
            let up = StreamFrame {
                stream_id: 9,
                number: tag,
                to_owner: ToOwner::Submit { tag, request }.encode(),
            };
            edge.network
                .call("a", Method::StreamFrame, up.encode(), CALL_TIMEOUT)
                .await
                .expect("the frame must be accepted");
            let answer: Bytes = stream.next().await.expect("the node must respond");
            let result = Err(PeerError::Rejected(Rejection::NotAllowed.into()));
            assert_eq!(FromOwner::decode(&answer), Ok(FromOwner::ActResult { tag, result }));
        }
    });
}

/// A customer's devices reopen a closed conversation concurrently, through an edge and through two nodes.
/// Exactly one new session must be created, and every device must receive that session's id.
#[test]
fn reopening_concurrently_through_an_edge_and_two_nodes_creates_one_session() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let text =
            super::center_with_agents().replace("[service.support]\n", "[service.support]\nasync = true\n");
        members[0].router.apply_center(1, text).await.expect("expected success");
        members[1].router.refresh_center().await;
        let edge = fleet.join_edge("dmz").await;
        let first = session_owned_by(&fleet, "b");
        assert!(edge.router.center().services["support"].asynchronous.allows_reopening());
        expect_accepted(&submit(&edge, customer(), first, "create", create_act()).await);
        let reopen = || Request::Reopen { session: first, party: PartyId(1) };
        assert_eq!(edge.router.send(reopen()).await, Err(Rejection::SessionOpen.into()));
        let mut last = first;
        for _ in 0..3 {
            expect_accepted(&submit(&edge, customer(), last, "bye", Act::Close).await);
            let sent = [
                edge.router.send(reopen()),
                members[0].router.send(reopen()),
                members[1].router.send(reopen()),
            ];
            let responses = futures_util::future::join_all(sent).await.into_iter();
            let all: Vec<_> = responses.map(|it| it.and_then(|it| it.into_reopened()).unwrap()).collect();
            assert!(all.iter().all(|(session, _)| *session == all[0].0 && *session != last), "{all:?}");
            assert_eq!(all.iter().filter(|(_, receipt)| !receipt.is_duplicate).count(), 1, "{all:?}");
            last = all[0].0;
        }
        let summary = edge.router.summary(customer(), last).await.unwrap();
        assert_eq!((summary.head.thread, summary.parties[0].nick.as_str()), (Some(first), "Cleo"));

        // An edge must not be able to create a session that continues a thread or inherits a contact.
        let created =
            members[0].router.page(super::harness::auditor(), last, Seq(0), 1).await.unwrap().events;
        let EventKind::Created(init) = created[0].kind.clone() else { panic!("{created:?}") };
        let create =
            Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None };
        let denied = submit(&edge, customer(), session(77_777), "create", create).await;
        assert_eq!(denied, Err(Rejection::NotAllowed.into()));
    });
}
