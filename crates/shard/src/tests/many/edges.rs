//! Edges in front of the nodes: customers talk through them and notice no death of a node; whoever holds one can do what
//! customers do, and nothing else.

use bytes::Bytes;
use futures_util::StreamExt as _;

use super::super::life::{accepted, birth, customer, session, staff};
use super::fleet::{Edge, Fleet};
use super::{fleet, node, play};
use crate::agent::event::AgentAct;
use crate::api::nodes::{Method, Peers as _};
use crate::api::place;
use crate::api::request::Request;
use crate::api::{Delivery, Mailbox, Principal, Receipt, RequestError};
use crate::center::StaffRole;
use crate::center::messaging::PublicPush;
use crate::router::{StreamFrame, StreamOpen};
use crate::runtime::mpsc;
use crate::session::event::{
    Actor, DeliveryTarget, EventKind, RemoveDeliveryTarget, TargetKind, TargetRemoval,
};
use crate::session::input::{Act, ActRequest, FromAgent};
use crate::session::refusal::Refusal;
use crate::store::journal::Epoch;
use crate::types::{AgentId, Audience, MessageId, PartyId, ReservationId, Role, Seq, SessionId};
use crate::wire::{Answer, Down, Open, PeerError, PeerNote, Up};

const WITHIN: std::time::Duration = std::time::Duration::from_secs(20);

fn owned_by(fleet: &Fleet, name: &str) -> SessionId {
    let is = |id: &SessionId| {
        fleet.owner(place::shard_of_session(*id, super::fleet::SHARDS)).as_deref() == Some(name)
    };
    (0..).map(session).find(is).expect("some session is")
}

fn asked(by: Actor, id: &str, act: Act) -> ActRequest {
    ActRequest { by, id: MessageId(id.into()), after: None, act }
}

fn words(text: &str) -> Act {
    Act::say(text, Audience::All)
}

async fn ask(
    edge: &Edge,
    who: Principal,
    id: SessionId,
    (name, act): (&str, Act),
) -> Result<Receipt, RequestError> {
    edge.router.ask(who.clone(), id, asked(who.by, name, act)).await
}

/// Shows what comes, attached again whenever it is told to.
async fn follow(edge: &Edge, id: SessionId, shown: mpsc::Sender<String>) {
    let (mailbox, mut inbox) = Mailbox::open(1024);
    let mut last = Seq(0);
    edge.router.attach(customer(), id, last, mailbox.clone()).await.expect("it is there");
    while let Some(delivery) = inbox.recv().await {
        match delivery {
            Delivery::Event { event, .. } => {
                assert!(event.seq > last, "never backward, never twice");
                last = event.seq;
                if let (EventKind::Message { text, .. }, Some(_)) = (&event.what, &event.id)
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
fn a_customer_of_an_edge_notices_no_death_of_a_node() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let edge = fleet.edge("dmz").await;
        let id = owned_by(&fleet, "c");
        accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        let (shown, mut seen) = mpsc::channel(64);
        let talk = async {
            // Its owner dies, and then the next one: each time somebody goes on, and whom the edge listened to is gone.
            for number in 0..30 {
                if let Some(ship) =
                    [(10, 2), (20, 1)].iter().find(|(at, _)| *at == number).map(|(_, ship)| &ships[*ship])
                {
                    ship.kill();
                    fleet.depose(&ship.name);
                }
                let text = format!("m{number}");
                accepted(&ask(&edge, customer(), id, (&text, words(&text))).await);
                assert_eq!(seen.recv().await, Some(text), "shown in its turn");
            }
        };
        tokio::select! {
            () = talk => {}
            () = follow(&edge, id, shown) => panic!("it follows for as long as somebody talks"),
        }
        assert!(!*edge.heard.isolated().borrow(), "one node is left, and that is enough");
        let all = node(&ships[0], &store).all(id).await.expect("it can be read");
        let said =
            all.iter().filter(|event| matches!(&event.what, EventKind::Message { .. }) && event.id.is_some());
        assert_eq!(said.count(), 30, "each once");
    });
}

#[test]
fn an_owner_that_stands_still_holds_nobody_up_once_it_is_deposed() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b", "c"]).await;
        let edge = fleet.edge("dmz").await;
        let id = owned_by(&fleet, "c");
        accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        let (shown, mut seen) = mpsc::channel(64);
        let talk = async {
            accepted(&ask(&edge, customer(), id, ("m0", words("m0"))).await);
            assert_eq!(seen.recv().await.as_deref(), Some("m0"));
            ships[2].stands_still();
            let mut said = Box::pin(ask(&edge, customer(), id, ("m1", words("m1"))));
            assert!(futures_util::poll!(&mut said).is_pending(), "nobody answers");
            fleet.depose("c");
            // Long before whoever asks would have given up.
            let answered = tokio::time::timeout(WITHIN / 4, said).await;
            accepted(&answered.expect("the next owner answers"));
            assert_eq!(seen.recv().await.as_deref(), Some("m1"), "and whoever follows goes on");
        };
        tokio::select! {
            () = talk => {}
            () = follow(&edge, id, shown) => panic!("it follows for as long as somebody talks"),
        }
    });
}

#[test]
fn an_edge_that_hears_nobody_sends_its_clients_elsewhere_until_it_does() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        let edge = fleet.edge("dmz").await;
        let mut isolated = edge.heard.isolated();
        ships[0].cut(true);
        accepted(&ask(&edge, customer(), owned_by(&fleet, "b"), ("create", birth())).await);
        assert!(!*isolated.borrow(), "one is heard");
        edge.cut(true);
        tokio::time::timeout(WITHIN, isolated.wait_for(|isolated| *isolated))
            .await
            .expect("soon")
            .expect("it lives");
        edge.cut(false);
        tokio::time::timeout(WITHIN, isolated.wait_for(|isolated| !isolated))
            .await
            .expect("soon")
            .expect("it lives");
    });
}

#[test]
fn an_edge_hears_of_the_contact_center_what_its_door_needs() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        let edge = fleet.edge("dmz").await;
        let known = ships[0].router.center();
        let text = ships[0].router.center_text(None).await.expect("it is stored").expect("there is one").1;
        ships[0].router.apply_center(known.version, text).await.expect("applied");
        while edge.router.center().version == known.version {
            tokio::task::yield_now().await;
        }
        let heard = edge.router.center();
        assert_eq!(heard.version, known.version + 1);
        assert_eq!(heard.services.keys().collect::<Vec<_>>(), known.services.keys().collect::<Vec<_>>());
        assert!(
            heard.agents.is_empty() && heard.keys.is_empty() && heard.queues.is_empty(),
            "and nothing else"
        );
        assert_eq!(*edge.heard.key().borrow(), Some([9; 32]));
        assert_eq!(edge.heard.count(), 2);
    });
}

#[test]
fn an_edge_offers_push_without_its_secrets_and_registers_devices() {
    const PUSH: &str = "[push.web]\nkey = '-----BEGIN PRIVATE KEY-----'\nsubject = 'mailto:ops@example.com'\n\
                        hosts = ['push.example.com']\n";
    play(async {
        let (fleet, _store, ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let (version, text) = ships[0].router.center_text(None).await.expect("stored").expect("a version");
        ships[0].router.apply_center(version, format!("{text}\n{PUSH}")).await.expect("applied");
        while edge.router.center().version <= version {
            tokio::task::yield_now().await;
        }
        let center = edge.router.center();
        let (services, hosts) = (vec!["web".into()], vec!["push.example.com".into()]);
        assert_eq!(
            center.public_push(|_| None),
            PublicPush { services, hosts, vapid_key: Some("public".into()) }
        );
        assert!(center.push.is_none());

        let (id, device) = (session(1), Some("phone".to_owned()));
        let created = accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        let target =
            DeliveryTarget { device: device.clone(), ..DeliveryTarget::new(TargetKind::Push, "web", "a") };
        let add = Act::AddDeliveryTarget(Box::new(target));
        let added = accepted(&ask(&edge, customer(), id, ("add", add)).await);
        let removal =
            RemoveDeliveryTarget { kind: TargetKind::Push, id: None, device, why: TargetRemoval::Requested };
        let removed =
            accepted(&ask(&edge, customer(), id, ("remove", Act::RemoveDeliveryTarget(removal))).await);
        assert!(created.0 < added.0 && added.0 < removed.0);
    });
}

/// What whoever holds an edge gets for a call.
async fn call(edge: &Edge, node: &str, call: &Request) -> Answer {
    let answer = edge.ways.call(node, Method::Call, call.encode(), WITHIN).await.expect("an answer");
    Answer::decode(&answer).expect("it can be read")
}

fn refused(answer: &Answer, of: &str) {
    let refusal = Answer(Err(PeerError::Refused(Refusal::NotAllowed.into())));
    assert_eq!(*answer, refusal, "{of}");
}

fn ann() -> AgentId {
    AgentId("ann".into())
}

fn program() -> Principal {
    Principal { by: Actor::Integration("crm".into()), roles: Vec::new(), units: Vec::new() }
}

#[test]
fn an_edge_may_ask_for_nothing_of_staff() {
    play(async {
        let (fleet, _store, _ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let id = session(1);
        let act = AgentAct::State { ready: true, reason: None };
        for (of, asks) in [
            ("an agent", Request::AgentSummary { agent: ann() }),
            ("an agent's change", Request::ChangeAgent { agent: ann(), id: MessageId("1".into()), act }),
            ("queues", Request::QueueStats),
            ("a wait report", Request::WaitReport { session: id }),
            ("the store", Request::StoreAnswers),
            ("a hand-over", Request::Recovered { shard: 0, epoch: Epoch(1) }),
        ] {
            refused(&call(&edge, "a", &asks).await, of);
        }
        let note =
            PeerNote::Session(id, ann(), FromAgent::GaveUp { reservation: ReservationId(1), agent: ann() });
        assert!(
            edge.ways.call("a", Method::Note, note.encode(), WITHIN).await.is_err(),
            "nobody takes its notes"
        );
        let open = Open::Agent { agent: ann(), device: "desk".into() }.encode();
        let opening = StreamOpen { token: 7, epoch: 0, open }.encode();
        let mut lane = edge.ways.open("a", opening).expect("there is a way");
        assert!(lane.next().await.is_none(), "no lane to an agent");
        let up = StreamFrame { token: 7, number: 0, up: Up::Attach { from: Seq(0) }.encode() };
        assert!(edge.ways.call("a", Method::Up, up.encode(), WITHIN).await.is_err());
    });
}

#[test]
fn an_edge_may_speak_as_a_customer_and_as_nobody_else() {
    play(async {
        let (fleet, store, ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let id = session(1);
        accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        accepted(&node(&ships[0], &store).join("ann", id, "join").await);
        let supervisor = Principal { roles: vec![StaffRole::Supervisor], ..customer() };
        let of_unit = Principal { units: vec!["demo".into()], ..customer() };
        let system = Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() };
        for who in [staff("ann"), program(), system.clone(), supervisor, of_unit] {
            let of = format!("{who:?}");
            let by = who.by.clone();
            let asks = Request::Change { who: who.clone(), session: id, ask: asked(by, "x", words("x")) };
            refused(&call(&edge, "a", &asks).await, &of);
            let page = Request::Page { who: who.clone(), session: id, from: Seq(0), limit: 9 };
            refused(&call(&edge, "a", &page).await, &of);
            refused(&call(&edge, "a", &Request::Summary { who: who.clone(), session: id }).await, &of);
            let opening =
                StreamOpen { token: 8, epoch: 0, open: Open::Session { who, session: id }.encode() };
            assert!(edge.ways.open("a", opening.encode()).expect("a way").next().await.is_none(), "{of}");
        }
        let agents_join = Act::Join {
            role: Role::Agent,
            nick: "x".into(),
            agent: Some(ann()),
            audience: Audience::All,
            holder: None,
        };
        let silent = Act::Join {
            role: Role::Customer,
            nick: "x".into(),
            agent: None,
            audience: Audience::Supervisors,
            holder: None,
        };
        for (by, act) in [
            (Actor::Staff(ann()), words("as another")),
            (Actor::System, agents_join),
            (Actor::System, silent),
            (customer().by, Act::Accept { reservation: ReservationId(1) }),
            (customer().by, Act::Note { text: "x".into() }),
            (customer().by, Act::Remove { party: PartyId(2) }),
        ] {
            let who = if by == Actor::System { system.clone() } else { customer() };
            let of = format!("{act:?}");
            let asks = Request::Change { who, session: id, ask: asked(by, "x", act) };
            refused(&call(&edge, "a", &asks).await, &of);
        }
        // A customer's invitation is the one thing that nobody's party asks for.
        let join = Act::Join {
            role: Role::Customer,
            nick: "Di".into(),
            agent: None,
            audience: Audience::All,
            holder: None,
        };
        accepted(&ask(&edge, system, id, ("invited", join)).await);
    });
}

#[test]
fn the_number_of_an_agents_party_opens_nothing() {
    play(async {
        let (fleet, store, ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let id = session(1);
        accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        let here = node(&ships[0], &store);
        let joined = here.join("ann", id, "join").await.expect("she joins");
        let party = joined.party.expect("a party of hers");
        let whisper = Act::say("whisper", Audience::Staff);
        accepted(&here.ask(&staff("ann"), id, ("whisper", None, whisper)).await);
        let as_ann = Principal { by: Actor::Party(party), roles: Vec::new(), units: Vec::new() };
        let said = ask(&edge, as_ann.clone(), id, ("x", words("it is I"))).await;
        assert_eq!(said, Err(Refusal::NoSession.into()));
        let paged = edge.router.page(as_ann.clone(), id, Seq(0), 100).await;
        assert_eq!(paged, Err(Refusal::NoSession.into()));
        let (mailbox, _inbox) = Mailbox::open(8);
        let attached = edge.router.attach(as_ann, id, Seq(0), mailbox).await;
        assert_eq!(attached, Err(Refusal::NoSession.into()));
        let own = edge.router.page(customer(), id, Seq(0), 100).await.expect("the customer's own");
        let whispered =
            |what: &EventKind| matches!(what, EventKind::Message { text, .. } if text == "whisper");
        assert!(
            !own.events.iter().any(|event| whispered(&event.what)),
            "and a customer is shown what is theirs"
        );
    });
}

#[test]
fn an_edge_says_no_unit_and_is_shown_nothing_of_the_person() {
    play(async {
        let (fleet, store, ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let Act::Create { mut birth, customer: nick, text } = birth() else { unreachable!("it is a create") };
        birth.unit = "another".into();
        birth.contact.insert("phone".into(), "1".into());
        birth.identity = Some("cleo".into());
        let act = Act::Create { birth: birth.clone(), customer: nick.clone(), text: text.clone() };
        accepted(&ask(&edge, customer(), session(1), ("create", act)).await);
        let summary =
            ships[0].router.summary(super::super::life::auditor(), session(1)).await.expect("it is there");
        assert_eq!((summary.head.unit.as_str(), summary.head.contact.len()), ("demo", 1));
        let shown = edge.router.summary(customer(), session(1)).await.expect("it is there");
        assert_eq!(shown.identity_hash(), summary.identity_hash());
        let shown = shown.head;
        assert_eq!((shown.service.as_str(), shown.state), ("support", summary.head.state));
        assert!(shown.contact.is_empty() && shown.identity.is_none() && shown.unit.is_empty(), "{shown:?}");
        birth.service = "nowhere".into();
        let act = Act::Create { birth: birth.clone(), customer: nick.clone(), text: text.clone() };
        assert_eq!(
            ask(&edge, customer(), session(2), ("create", act)).await,
            Err(Refusal::NotAllowed.into())
        );
        birth.service = "support".into();
        birth.creator = Actor::Staff(ann());
        let act = Act::Create { birth, customer: nick, text };
        assert_eq!(
            ask(&edge, customer(), session(3), ("create", act)).await,
            Err(Refusal::NotAllowed.into())
        );
        drop(store);
    });
}

#[test]
fn what_goes_up_a_lane_of_an_edge_is_looked_at_too() {
    play(async {
        let (fleet, _store, _ships) = fleet(&["a"]).await;
        let edge = fleet.edge("dmz").await;
        let id = session(1);
        accepted(&ask(&edge, customer(), id, ("create", birth())).await);
        let open = Open::Session { who: customer(), session: id }.encode();
        let mut lane = edge.ways.open("a", StreamOpen { token: 9, epoch: 0, open }.encode()).expect("a way");
        let opened = lane.next().await.expect("the lane is served");
        assert_eq!(Down::decode(&opened), Ok(Down::Opened));
        let asks = [
            asked(Actor::Staff(ann()), "1", words("as another")),
            asked(Actor::System, "2", words("as nobody")),
            asked(customer().by, "3", Act::Accept { reservation: ReservationId(1) }),
        ];
        for (tag, ask) in (0..).zip(asks) {
            let up = StreamFrame { token: 9, number: tag, up: Up::Submit { tag, ask }.encode() };
            edge.ways.call("a", Method::Up, up.encode(), WITHIN).await.expect("it has its place");
            let answer: Bytes = lane.next().await.expect("an answer");
            let result = Err(PeerError::Refused(Refusal::NotAllowed.into()));
            assert_eq!(Down::decode(&answer), Ok(Down::Answer { tag, result }));
        }
    });
}

#[test]
fn devices_reopen_into_one_session_through_an_edge_and_any_node() {
    play(async {
        let (fleet, _store, ships) = fleet(&["a", "b"]).await;
        let text = super::center().replace("[service.support]\n", "[service.support]\nasync = true\n");
        ships[0].router.apply_center(1, text).await.expect("applied");
        ships[1].router.look_for_center().await;
        let (edge, first) = (fleet.edge("dmz").await, owned_by(&fleet, "b"));
        assert!(edge.router.center().services["support"].asynchronous.reopens());
        accepted(&ask(&edge, customer(), first, ("create", birth())).await);
        let reopen = || Request::Reopen { session: first, party: PartyId(1) };
        assert_eq!(edge.router.send(reopen()).await, Err(Refusal::SessionOpen.into()));
        let mut last = first;
        for _ in 0..3 {
            accepted(&ask(&edge, customer(), last, ("bye", Act::Close)).await);
            let sent =
                [edge.router.send(reopen()), ships[0].router.send(reopen()), ships[1].router.send(reopen())];
            let responses = futures_util::future::join_all(sent).await.into_iter();
            let all: Vec<_> = responses.map(|it| it.and_then(|it| it.into_reopened()).unwrap()).collect();
            assert!(all.iter().all(|(session, _)| *session == all[0].0 && *session != last), "{all:?}");
            assert_eq!(all.iter().filter(|(_, receipt)| !receipt.repeated).count(), 1, "{all:?}");
            last = all[0].0;
        }
        let summary = edge.router.summary(customer(), last).await.unwrap();
        assert_eq!((summary.head.thread, summary.parties[0].nick.as_str()), (Some(first), "Cleo"));

        // Only a node may name a thread, or the contact that a session inherits.
        let created = ships[0].router.page(super::life::auditor(), last, Seq(0), 1).await.unwrap().events;
        let EventKind::Created(init) = created[0].what.clone() else { panic!("{created:?}") };
        let create = Act::Create { birth: Box::new(init), customer: Some("Cleo".into()), text: None };
        let denied = ask(&edge, customer(), session(77_777), ("create", create)).await;
        assert_eq!(denied, Err(Refusal::NotAllowed.into()));
    });
}
