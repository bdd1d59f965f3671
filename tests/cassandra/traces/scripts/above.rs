//! Guarantees of the layers that build on the journal: idempotent creation and deduplication after archiving
//! (F12), unknown outcomes (F13) and agent capacity (F14). Most of these traces run full nodes. Two run the
//! agent state machine on a scripted journal.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use std::sync::Arc;
use std::time::Duration;

use holdfast_api::ApiState;
use holdfast_api::auth::token::Signer;
use holdfast_api::policy::IdempotencyHeader;
use holdfast_api::policy::ids::Creator;
use holdfast_base::types::{AgentId, MessageId, ReservationId, Seq, SessionId, Time};
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput};
use holdfast_domain::agent::{AgentDay, DevicePresence};
use holdfast_domain::session::event::EventKind;
use holdfast_domain::session::input::Act;
use holdfast_domain::stored;
use holdfast_runtime::SystemRuntime;
use holdfast_shard::fence::CheckPace;
use holdfast_shard_api::RequestError;
use holdfast_store::journal::record::{self, PartBuilder};
use holdfast_store::rows::{Mutation, Rows, Table};
use tokio::sync::Notify;

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::super::through::InterceptedRows;
use super::AB;
use crate::suites::shards::harness::{Node, Run, customer};
use crate::suites::shards::{retry_until_accepted, retry_while_unknown, wait_for_record, wait_until_deleted};

// -- F12 --

/// The session id is derived from the idempotency key, so a retry finds the first session even at another
/// edge or after a takeover.
pub async fn a_session_is_created_twice(trace: &TraceRun<'_>, obeys_rule: bool) {
    let created = trace.run_full_nodes(move |run| {
        [0, 1].map(|_| run.with_running_node(async |node| create_session(&node, obeys_rule).await))
    });
    let [first, again] = created.await;
    trace.history.require("P3: one creation made two sessions", first == again);
}

/// Creates a session through a new edge, with a fixed idempotency key if `keyed`, or else a random id.
async fn create_session(node: &Node, keyed: bool) -> SessionId {
    let signer = Signer::new(&node.router.secret());
    let router = node.router.clone();
    let audit = Arc::new(|_| {});
    let edge = ApiState::new(router, signer, SystemRuntime::start(), audit, Default::default(), None);
    let key = IdempotencyHeader(keyed.then(|| "a key of 128 random bits".to_owned()));
    let id = key.session_id(&edge, "support", &Creator::Anonymous);
    let id = id.unwrap_or_else(|_| panic!("the idempotency key was rejected"));
    retry_until_accepted(async || node.create_session(id).await).await;
    id
}

/// The record keeps message ids, so a retry after archiving gets the original response.
pub async fn the_record_forgets_ids(trace: &TraceRun<'_>, obeys_rule: bool) {
    let response = trace.run_full_nodes(move |run| {
        let id = run.session_id(1);
        let first = run.with_running_node(async |_| {
            let node = run
                .start_node_wrapped(CheckPace::default(), |rows| {
                    if obeys_rule { rows } else { without_message_ids(rows) }
                })
                .await;
            retry_until_accepted(async || node.create_session(id).await).await;
            let (seq, _) = retry_until_accepted(async || node.send_text(id, "m", "hello").await).await;
            retry_until_accepted(async || node.submit(customer(), id, "bye", Act::Close).await).await;
            wait_for_record(&node, id).await;
            assert!(wait_until_deleted(&node, id).await, "the journal is gone");
            seq
        });
        let again = run.with_running_node(async |node| {
            retry_while_unknown(async || node.send_text(id, "m", "hello").await).await
        });
        (first, again.map(|receipt| receipt.seq).ok())
    });
    let (first, again) = response.await;
    trace.history.require("P3: a retry after archiving got a different response", again == Some(first));
}

fn without_message_ids(rows: Arc<dyn Rows>) -> Arc<dyn Rows> {
    Arc::new(InterceptedRows::with_write_hook(rows, |rows, mut batch| {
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
    let mut parts = PartBuilder::default();
    let any = holdfast_base::types::JournalId::Session(SessionId([0; 16]));
    for (seq, body) in record::read_part(value).expect("the record part should decode") {
        let mut event = stored::decode_event(seq, &body).expect("the event should decode");
        event.request_id = None;
        let mut body = Vec::new();
        stored::encode_event(&event, &mut body);
        assert!(parts.push(&any, seq, body.into()).is_none(), "the events should still fit into one part");
    }
    let Some(Mutation::Put { value: shorter, .. }) = parts.close(&any) else { return };
    *value = shorter;
}

// -- F13 --

const TAKEOVER_MESSAGE: &str = "between";

/// A message with an unknown outcome may be stored. Retrying it with a new id duplicates it.
pub async fn a_refusal_is_taken_for_a_no(trace: &TraceRun<'_>, obeys_rule: bool) {
    let texts = trace.run_full_nodes(move |run| {
        let id = run.session_id(1);
        run.with_running_node(async |_| resend_after_adoption(&run, id, obeys_rule).await)
    });
    trace.history.record_transcript(texts.await);
}

/// Delays the store's response to the first owner until the second owner has adopted the message. Then
/// resends the message to the second owner.
async fn resend_after_adoption(run: &Run, id: SessionId, obeys_rule: bool) -> Vec<String> {
    let stored = Arc::new(Notify::new());
    let response = Arc::new(Notify::new());
    let old = run
        .start_node_wrapped(CheckPace::default(), |rows| with_delayed_response(rows, &stored, &response))
        .await;
    retry_until_accepted(async || old.create_session(id).await).await;
    retry_until_accepted(async || old.send_text(id, "m1", "before").await).await;
    let answer = old.send_text(id, "m2", TAKEOVER_MESSAGE);
    let taken_over = async {
        stored.notified().await;
        let new = run.start_node().await;
        retry_until_accepted(async || new.send_text(id, "m1", "before").await).await;
        response.notify_one();
        new
    };
    let (answer, new) = futures_util::future::join(answer, taken_over).await;
    assert_eq!(answer, Err(RequestError::Unknown), "the outcome is reported as unknown");
    retry_until_accepted(async || {
        new.send_text(id, if obeys_rule { "m2" } else { "m3" }, TAKEOVER_MESSAGE).await
    })
    .await;
    new.customer_texts(id).await
}

/// A store that delays the response to the write of [`TAKEOVER_MESSAGE`].
fn with_delayed_response(rows: Arc<dyn Rows>, stored: &Arc<Notify>, response: &Arc<Notify>) -> Arc<dyn Rows> {
    let stored = stored.clone();
    let response = response.clone();
    Arc::new(InterceptedRows::with_write_hook(rows, move |rows, batch| {
        let write = rows.write(batch.clone());
        let late = batch.mutations.iter().any(is_takeover_message);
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

fn is_takeover_message(mutation: &Mutation) -> bool {
    let is_text =
        |value: &[u8]| value.windows(TAKEOVER_MESSAGE.len()).any(|part| part == TAKEOVER_MESSAGE.as_bytes());
    matches!(mutation, Mutation::Put { table: Table::Journal, value, .. } if is_text(value))
}

// -- F14 --

/// A matchmaker's view of free capacity is only a hint; capacity is granted by the agent's journal. Here the
/// first matchmaker is unaware that it was evicted.
pub async fn capacity_is_granted_where_it_is_soft(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut agent = agent_journal_owner(trace).await;
    let announced = replay_agent_day(&agent.published()).free_capacity();
    let mut granted = 0;
    for reservation in 1..=2 {
        // Both matchmakers rely on the same report of the agent's free capacity.
        let free = if obeys_rule { would_reserve(&agent, reservation) } else { announced > 0 };
        if free && obeys_rule {
            let reserved = agent.append(&format!("reserved {reservation}"));
            trace.deliver(&reserved, &AB).await;
            agent.check_fence(AB).await;
        }
        granted += u32::from(free);
    }
    trace.history.require("P9: an agent's capacity was granted twice", granted <= announced);
}

/// A reservation counts only once it is published, so an evicted owner cannot grant one.
pub async fn a_deposed_owner_grants_capacity(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = agent_journal_owner(trace).await;
    let mut e1 = Owner::new(trace, 2);
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    e1.check_fence(AB).await;
    let mut granted = 0;
    for (owner, reservation) in [(&mut e0, 1), (&mut e1, 2)] {
        assert!(would_reserve(owner, reservation), "each owner sees free capacity");
        let reserved = owner.append(&format!("reserved {reservation}"));
        trace.deliver(&reserved, &AB).await;
        owner.check_fence(AB).await;
        granted += u32::from(!obeys_rule || owner.published() == owner.known_events());
    }
    trace.history.require("P9: an agent's capacity was granted twice", granted <= 1);
}

/// An evicted node cannot publish, so it makes no offers even if it hosts the agent, the customer and a
/// matchmaker. Otherwise the agent would get offers from both nodes.
pub async fn a_deposed_node_goes_on_offering(trace: &TraceRun<'_>, obeys_rule: bool) {
    let offers = trace.run_full_nodes(move |run| {
        run.with_running_node(async |_| {
            let over = |rows| {
                if obeys_rule {
                    rows
                } else {
                    Arc::new(InterceptedRows::ignoring_fences(rows)) as Arc<dyn Rows>
                }
            };
            let old = run.start_node_wrapped(CheckPace::default(), over).await;
            submit_as_agent(
                &old,
                "in",
                AgentAct::SignIn { device: "desk".into(), capacity: 1, queues: vec!["support".into()] },
            )
            .await;
            submit_as_agent(&old, "ready", AgentAct::SetReady { ready: true, reason: None }).await;
            let new = run.start_node().await;
            let agent = new.query(async |router| router.agent_summary(ann()).await).await;
            assert!(agent.ready, "the new node should see the agent as ready");
            let there = run.session_id(1);
            let here = run.session_id(2);
            let began = if obeys_rule {
                old.create_session(there).await.is_ok()
            } else {
                retry_while_unknown(async || old.create_session(there).await).await.is_ok()
            };
            retry_until_accepted(async || new.create_session(here).await).await;
            wait_for_offer(&new, here).await;
            if began {
                wait_for_offer(&old, there).await;
            }
            1 + u32::from(began)
        })
    });
    trace.history.require("P9: an agent's capacity was granted twice", offers.await <= 1);
}

fn ann() -> AgentId {
    AgentId("ann".to_owned())
}

async fn submit_as_agent(node: &Node, id: &str, act: AgentAct) {
    retry_until_accepted(async || {
        node.router.act_as_agent(ann(), MessageId(id.to_owned()), act.clone()).await
    })
    .await;
}

async fn wait_for_offer(node: &Node, id: SessionId) {
    loop {
        if node
            .first_page(id)
            .await
            .events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Offered { .. }))
        {
            return;
        }
        node.pause(Duration::from_millis(20)).await;
    }
}

/// The owner of the journal of an agent with capacity 1.
async fn agent_journal_owner<'p, 's>(trace: &'p TraceRun<'s>) -> Owner<'p, 's> {
    let mut e0 = Owner::new(trace, 1);
    trace.deliver_all(&e0.create_session("opened"), &AB).await;
    for kind in ["signed in", "ready"] {
        let event = e0.append(kind);
        trace.deliver(&event, &AB).await;
    }
    e0.check_fence(AB).await;
    e0
}

fn would_reserve(owner: &Owner<'_, '_>, reservation: u128) -> bool {
    let proposal = AgentInput::Reserve {
        reservation: ReservationId(reservation),
        session: SessionId(reservation.to_be_bytes()),
        queue: "support".to_owned(),
        deadline: Time(30_000),
        terms: Default::default(),
    };
    let day = replay_agent_day(&owner.known_events());
    let mut presence = DevicePresence::for_day(Time(0), &day);
    day.decide(&mut presence, &proposal, &holdfast_config::center::Center::default(), Time(100)).is_ok()
}

fn replay_agent_day(events: &[String]) -> AgentDay {
    let mut day = AgentDay::new(AgentId("ann".to_owned()), 1);
    for (at, event) in (1..).zip(events) {
        let (device, queues) = ("desk".to_owned(), vec!["support".to_owned()]);
        let kind = match event.as_str() {
            "opened" => day.open_event(Default::default()),
            "signed in" => AgentEventKind::SignedIn { device, capacity: 1, queues },
            "ready" => AgentEventKind::State { ready: true, reason: None, changed_by: None },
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
        day.apply(&AgentEvent { seq: Seq(at), at: Time(at), request_id: None, kind });
    }
    day
}
