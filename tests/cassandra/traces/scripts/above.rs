//! Guarantees of the layers that build on the journal: idempotent creation and deduplication after archiving
//! (F12), unknown outcomes (F13) and agent capacity (F14). Most of these traces run full nodes. Two run the
//! agent state machine on a scripted journal.
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use std::sync::Arc;
use std::time::Duration;

use holdfast_api::ApiState;
use holdfast_api::auth::token::Signer;
use holdfast_api::policy::Key;
use holdfast_api::policy::ids::Caller;
use holdfast_base::types::{AgentId, MessageId, ReservationId, Seq, SessionId, Time};
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput};
use holdfast_domain::agent::{AgentDay, DevicePresence};
use holdfast_domain::session::event::EventKind;
use holdfast_domain::session::input::Act;
use holdfast_domain::stored;
use holdfast_runtime::SystemRuntime;
use holdfast_shard::fence::CheckPace;
use holdfast_shard_api::RequestError;
use holdfast_store::journal::record::{self, Parts};
use holdfast_store::rows::{Mutation, Rows, Table};
use tokio::sync::Notify;

use super::super::owner::Owner;
use super::super::testbed::Play;
use super::super::through::Through;
use super::AB;
use crate::suites::shards::harness::{Node, Run, customer};
use crate::suites::shards::{answered, gone, recorded, surely};

// -- F12 --

/// The session id is derived from the idempotency key, so a retry finds the first session even at another
/// edge or after a takeover.
pub async fn a_session_is_created_twice(play: &Play<'_>, kept: bool) {
    let created =
        play.full_nodes(move |run| [0, 1].map(|_| run.live(async |node| created(&node, kept).await)));
    let [first, again] = created.await;
    play.history.must("P3: one creation made two sessions", first == again);
}

/// Creates a session through a new edge, with a fixed idempotency key if `keyed`, or else a random id.
async fn created(node: &Node, keyed: bool) -> SessionId {
    let signer = Signer::new(&node.router.secret());
    let router = node.router.clone();
    let audit = Arc::new(|_| {});
    let edge = ApiState::new((router, signer), SystemRuntime::start(), audit, Default::default(), None);
    let key = Key(keyed.then(|| "a key of 128 random bits".to_owned()));
    let id = key.session(&edge, "support", &Caller::Anonymous);
    let id = id.unwrap_or_else(|_| panic!("the idempotency key was rejected"));
    surely(async || node.create(id).await).await;
    id
}

/// The record keeps message ids, so a retry after archiving gets the original response.
pub async fn the_record_forgets_ids(play: &Play<'_>, kept: bool) {
    let response = play.full_nodes(move |run| {
        let id = run.session(1);
        let first = run.live(async |_| {
            let node =
                run.node_over(CheckPace::default(), |rows| if kept { rows } else { forgetful(rows) }).await;
            surely(async || node.create(id).await).await;
            let (seq, _) = surely(async || node.say(id, "m", "hello").await).await;
            surely(async || node.ask(customer(), id, "bye", Act::Close).await).await;
            recorded(&node, id).await;
            assert!(gone(&node, id).await, "the journal is gone");
            seq
        });
        let again = run.live(async |node| answered(async || node.say(id, "m", "hello").await).await);
        (first, again.map(|receipt| receipt.seq).ok())
    });
    let (first, again) = response.await;
    play.history.must("P3: a retry after archiving got a different response", again == Some(first));
}

/// A store that strips message ids from records.
fn forgetful(rows: Arc<dyn Rows>) -> Arc<dyn Rows> {
    Arc::new(Through::writing(rows, |rows, mut batch| {
        batch.mutations.iter_mut().for_each(without_ids);
        rows.write(batch)
    }))
}

fn without_ids(mutation: &mut Mutation) {
    let Mutation::Put { table: Table::Records, clustering, value, .. } = mutation else { return };
    if *clustering == record::part_key(0) {
        return;
    }
    // The journal id only affects the key, so any id will do.
    let mut parts = Parts::default();
    let any = holdfast_base::types::JournalId::Session(SessionId([0; 16]));
    for (seq, body) in record::read_part(value).expect("the record part should decode") {
        let mut event = stored::decode_event(seq, &body).expect("the event should decode");
        event.id = None;
        let mut body = Vec::new();
        stored::encode_event(&event, &mut body);
        assert!(parts.push(&any, seq, body.into()).is_none(), "the events should still fit into one part");
    }
    let Some(Mutation::Put { value: shorter, .. }) = parts.close(&any) else { return };
    *value = shorter;
}

// -- F13 --

/// The message sent during the takeover.
const SECOND: &str = "between";

/// A message with an unknown outcome may be stored. Retrying it with a new id duplicates it.
pub async fn a_refusal_is_taken_for_a_no(play: &Play<'_>, kept: bool) {
    let texts = play.full_nodes(move |run| {
        let id = run.session(1);
        run.live(async |_| refused_and_adopted(&run, id, kept).await)
    });
    play.history.shown(texts.await);
}

/// Delays the store's response to the first owner until the second owner has adopted the message. Then
/// resends the message to the second owner.
async fn refused_and_adopted(run: &Run, id: SessionId, kept: bool) -> Vec<String> {
    let stored = Arc::new(Notify::new());
    let response = Arc::new(Notify::new());
    let old = run.node_over(CheckPace::default(), |rows| late(rows, &stored, &response)).await;
    surely(async || old.create(id).await).await;
    surely(async || old.say(id, "m1", "before").await).await;
    let answer = old.say(id, "m2", SECOND);
    let taken_over = async {
        stored.notified().await;
        let new = run.node().await;
        surely(async || new.say(id, "m1", "before").await).await;
        response.notify_one();
        new
    };
    let (answer, new) = futures_util::future::join(answer, taken_over).await;
    assert_eq!(answer, Err(RequestError::Unknown), "the outcome is reported as unknown");
    surely(async || new.say(id, if kept { "m2" } else { "m3" }, SECOND).await).await;
    new.texts(id).await
}

/// A store that delays the response to the write of [`SECOND`].
fn late(rows: Arc<dyn Rows>, stored: &Arc<Notify>, response: &Arc<Notify>) -> Arc<dyn Rows> {
    let stored = stored.clone();
    let response = response.clone();
    Arc::new(Through::writing(rows, move |rows, batch| {
        let write = rows.write(batch.clone());
        let late = batch.mutations.iter().any(is_second);
        let stored = stored.clone();
        let response = response.clone();
        Box::pin(async move {
            let outcome = write.await;
            if late {
                stored.notify_one();
                response.notified().await;
            }
            outcome
        })
    }))
}

fn is_second(mutation: &Mutation) -> bool {
    let is_text = |value: &[u8]| value.windows(SECOND.len()).any(|part| part == SECOND.as_bytes());
    matches!(mutation, Mutation::Put { table: Table::Journal, value, .. } if is_text(value))
}

// -- F14 --

/// A matchmaker's view of free capacity is only a hint; capacity is granted by the agent's journal. Here the
/// first matchmaker is unaware that it was evicted.
pub async fn capacity_is_granted_where_it_is_soft(play: &Play<'_>, kept: bool) {
    let mut agent = at_work(play).await;
    let announced = day(&agent.published()).free();
    let mut granted = 0;
    for reservation in 1..=2 {
        // Both matchmakers rely on the same report of the agent's free capacity.
        let free = if kept { reserves(&agent, reservation) } else { announced > 0 };
        if free && kept {
            let reserved = agent.append(&format!("reserved {reservation}"));
            play.land(&reserved, &AB).await;
            agent.check_fence(AB).await;
        }
        granted += u32::from(free);
    }
    play.history.must("P9: an agent's capacity was granted twice", granted <= announced);
}

/// A reservation counts only once it is published, so an evicted owner cannot grant one.
pub async fn a_deposed_owner_grants_capacity(play: &Play<'_>, kept: bool) {
    let mut e0 = at_work(play).await;
    let mut e1 = Owner::new(play, 2);
    play.fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    play.land_all(&e1.take(), &AB).await;
    e1.check_fence(AB).await;
    let mut granted = 0;
    for (owner, reservation) in [(&mut e0, 1), (&mut e1, 2)] {
        assert!(reserves(owner, reservation), "each owner sees free capacity");
        let reserved = owner.append(&format!("reserved {reservation}"));
        play.land(&reserved, &AB).await;
        owner.check_fence(AB).await;
        granted += u32::from(!kept || owner.published() == owner.all());
    }
    play.history.must("P9: an agent's capacity was granted twice", granted <= 1);
}

/// An evicted node cannot publish, so it makes no offers even if it hosts the agent, the customer and a
/// matchmaker. Otherwise the agent would get offers from both nodes.
pub async fn a_deposed_node_goes_on_offering(play: &Play<'_>, kept: bool) {
    let offers = play.full_nodes(move |run| {
        run.live(async |_| {
            let over = |rows| if kept { rows } else { Arc::new(Through::blind(rows)) as Arc<dyn Rows> };
            let old = run.node_over(CheckPace::default(), over).await;
            works(
                &old,
                "in",
                AgentAct::SignIn { device: "desk".into(), capacity: 1, queues: vec!["support".into()] },
            )
            .await;
            works(&old, "ready", AgentAct::State { ready: true, reason: None }).await;
            let new = run.node().await;
            let agent = new.query(async |router| router.agent(ann()).await).await;
            assert!(agent.ready, "the new node should see the agent as ready");
            let there = run.session(1);
            let here = run.session(2);
            let began = if kept {
                old.create(there).await.is_ok()
            } else {
                answered(async || old.create(there).await).await.is_ok()
            };
            surely(async || new.create(here).await).await;
            offered(&new, here).await;
            if began {
                offered(&old, there).await;
            }
            1 + u32::from(began)
        })
    });
    play.history.must("P9: an agent's capacity was granted twice", offers.await <= 1);
}

fn ann() -> AgentId {
    AgentId("ann".to_owned())
}

/// Sends a command as the agent.
async fn works(node: &Node, id: &str, act: AgentAct) {
    surely(async || node.router.ask_agent(ann(), MessageId(id.to_owned()), act.clone()).await).await;
}

/// Waits until a session shows that it is offered to the agent.
async fn offered(node: &Node, id: SessionId) {
    loop {
        if node.page(id).await.events.iter().any(|event| matches!(event.what, EventKind::Offered { .. })) {
            return;
        }
        node.pause(Duration::from_millis(20)).await;
    }
}

/// The owner of the journal of an agent with capacity 1.
async fn at_work<'p, 's>(play: &'p Play<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(play, 1);
    play.land_all(&e0.bear("opened"), &AB).await;
    for what in ["signed in", "ready"] {
        let event = e0.append(what);
        play.land(&event, &AB).await;
    }
    e0.check_fence(AB).await;
    e0
}

/// Whether the agent's state machine would accept a reservation.
fn reserves(owner: &Owner<'_, '_>, reservation: u128) -> bool {
    let proposal = AgentInput::Reserve {
        reservation: ReservationId(reservation),
        session: SessionId(reservation.to_be_bytes()),
        queue: "support".to_owned(),
        deadline: Time(30_000),
        terms: Default::default(),
    };
    let day = day(&owner.all());
    let mut presence = DevicePresence::opened(Time(0), &day);
    day.decide(&mut presence, &proposal, &holdfast_config::center::Center::default(), Time(100)).is_ok()
}

/// Replays the events into the agent's state.
fn day(events: &[String]) -> AgentDay {
    let mut day = AgentDay::new(AgentId("ann".to_owned()), 1);
    for (at, event) in (1..).zip(events) {
        let (device, queues) = ("desk".to_owned(), vec!["support".to_owned()]);
        let what = match event.as_str() {
            "opened" => day.open_event(Default::default()),
            "signed in" => AgentEventKind::SignedIn { device, capacity: 1, queues },
            "ready" => AgentEventKind::State { ready: true, reason: None, by: None },
            reserved => {
                let number = reserved.rsplit(' ').next().and_then(|number| number.parse::<u128>().ok());
                let number = number.expect("the event should end with a reservation number");
                AgentEventKind::Reserved {
                    reservation: ReservationId(number),
                    session: SessionId(number.to_be_bytes()),
                    queue: "support".to_owned(),
                    deadline: Time(30_000),
                    terms: Default::default(),
                }
            }
        };
        day.apply(&AgentEvent { seq: Seq(at), at: Time(at), id: None, what });
    }
    day
}
