//! The oracle records clients' requests, responses and reads, and checks them against `docs/promises.md`. A
//! request without a response may or may not have taken effect. Safety is checked at every step, and the rest
//! at the end.
//!
//! | Module | Promise |
//! |---|---|
//! | `durable` | P1: acknowledged messages are durable |
//! | `order` | P2: all readers see one order, without gaps |
//! | `once` | P3: each message is stored once |
//! | `ghosts` | P4: readers see only events of the final transcript |
//! | `owners` | P5: only one owner acknowledges |
//! | `nobody` | P6: recovery needs no client action |
//! | `views` | P7: readers see only events for their audience |
//! | `capacity` | P9: agents stay within capacity |
//! | `replay` | P10: replaying the events reproduces the state |
//! | `bounds` | P11: writes in flight are bounded |
//! | `actions` | P15: a write arrives only as agreed, and at most once |
//! | `feed` | A consumer of the change feed misses no journal |

mod actions;
mod bounds;
mod capacity;
mod durable;
pub mod feed;
mod ghosts;
pub mod nobody;
mod once;
mod order;
mod owners;
mod replay;
mod views;

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_domain::session::event::Event;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::{AgentSummary, Principal, Receipt, RequestError};
use parking_lot::Mutex;

use crate::store::Store;
use crate::world::World;

const FAILURES_MAX: usize = 20;

#[derive(Default)]
pub struct ObservedSession {
    shown_events: BTreeMap<u64, Arc<Event>>,
    shown_seqs: BTreeMap<MessageId, u64>,
    requests: BTreeMap<MessageId, ActRequest>,
    acked_seqs: BTreeMap<MessageId, u64>,
    /// The requests that were rejected permanently.
    rejected: BTreeMap<MessageId, String>,
    /// Each pair of seqs that a reader saw in succession.
    successive_seqs: Vec<(AccessLevel, u64, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AccessLevel {
    Customer,
    Staff,
}

#[derive(Clone)]
pub struct Oracle(Arc<Inner>);

struct Inner {
    world: World,
    sessions: Mutex<BTreeMap<SessionId, ObservedSession>>,
    failures: Mutex<Vec<String>>,
}

impl Oracle {
    pub fn new(world: &World) -> Self {
        let sessions = Mutex::default();
        let failures = Mutex::default();
        Self(Arc::new(Inner { world: world.clone(), sessions, failures }))
    }

    /// The violations, in the order of their detection.
    pub fn failures(&self) -> Vec<String> {
        self.0.failures.lock().clone()
    }

    pub fn has_no_failures(&self) -> bool {
        self.0.failures.lock().is_empty()
    }

    fn record_failures(&self, found: impl IntoIterator<Item = String>) {
        for failure in found {
            self.0.world.trace_line(&format!("FAILURE {failure}"));
            let mut failures = self.0.failures.lock();
            if failures.len() < FAILURES_MAX {
                failures.push(failure);
            }
        }
    }

    fn with_session<R>(&self, id: SessionId, act: impl FnOnce(&mut ObservedSession) -> R) -> R {
        act(self.0.sessions.lock().entry(id).or_default())
    }

    pub fn record_request(&self, id: SessionId, _principal: &Principal, request: &ActRequest) {
        self.with_session(id, |session| session.requests.insert(request.id.clone(), request.clone()));
    }

    /// Checks and records an acknowledgement.
    pub fn record_ack(&self, id: SessionId, _principal: &Principal, request: &ActRequest, receipt: &Receipt) {
        self.0.world.trace_line(&format!("{id}: {} is acknowledged at {}", request.id.0, receipt.seq));
        let found = self.with_session(id, |session| {
            let mut found = Vec::new();
            // Other acts may be no-ops that produce no event.
            if matches!(request.act, Act::Send { .. } | Act::Create { .. }) {
                found.extend(owners::check_ack(session, &request.id, receipt));
                found.extend(once::check_ack(session, &request.id, receipt));
                found.extend(durable::check_ack(session, &request.id, receipt));
                session.acked_seqs.insert(request.id.clone(), receipt.seq.0);
            }
            found
        });
        self.record_failures(found.into_iter().map(|failure| format!("{id}: {failure}")));
    }

    /// Checks and records a permanent rejection.
    pub fn record_rejection(
        &self,
        id: SessionId,
        _principal: &Principal,
        request: &ActRequest,
        error: &RequestError,
    ) {
        self.0.world.trace_line(&format!("{id}: {} is refused: {error}", request.id.0));
        let found = self.with_session(id, |session| {
            session.rejected.insert(request.id.clone(), error.to_string());
            durable::check_rejection(request, error)
        });
        self.record_failures(found.map(|failure| format!("{id}: {failure}")));
    }

    pub fn check_read_rejection(
        &self,
        id: SessionId,
        _principal: &Principal,
        after: Seq,
        error: &RequestError,
    ) {
        let why = durable::describe_impossible(error);
        self.record_failures(
            why.map(|why| format!("{id}: P1: a read after {after} failed because the session {why}")),
        );
    }

    pub fn check_duplicate(
        &self,
        id: SessionId,
        of: &MessageId,
        first: &Receipt,
        again: &Result<Receipt, RequestError>,
    ) {
        self.record_failures(
            once::check_duplicate(of, first, again).map(|failure| format!("{id}: {failure}")),
        );
    }

    /// Checks and records an event that a reader received after seq `after`.
    pub fn record_shown(&self, id: SessionId, principal: &Principal, after: Seq, event: &Arc<Event>) {
        let level = if principal.roles.is_empty() { AccessLevel::Customer } else { AccessLevel::Staff };
        let found = self.with_session(id, |session| {
            let mut found = Vec::new();
            found.extend(order::check_shown(after, event));
            found.extend(views::check_shown(level, event));
            found.extend(ghosts::check_shown(session, event));
            found.extend(once::check_shown(session, event));
            found.extend(durable::check_shown(session, event));
            session.successive_seqs.push((level, after.0, event.seq.0));
            session.shown_events.entry(event.seq.0).or_insert_with(|| event.clone());
            found
        });
        self.record_failures(found.into_iter().map(|failure| format!("{id}: {failure}")));
    }

    pub fn check_capacity(&self, name: &str, capacity: u32, summary: &AgentSummary) {
        self.record_failures(capacity::check_summary(name, capacity, summary));
    }

    /// The final check, after all sessions are archived: compares the records with everything that clients
    /// observed.
    pub fn audit(&self, store: &Store) {
        let sessions = self.0.sessions.lock();
        let mut found = Vec::new();
        for (id, session) in sessions.iter() {
            let record = match replay::read_record(store, *id) {
                Ok(record) => record,
                Err(why) => {
                    found.push(format!("{id}: {why}"));
                    continue;
                }
            };
            let of = [
                order::audit(session, &record),
                durable::audit(session, &record),
                once::audit(&record),
                ghosts::audit(session, &record),
                replay::audit(store, *id, &record),
            ];
            found.extend(of.into_iter().flatten().map(|failure| format!("{id}: {failure}")));
        }
        found.extend(capacity::audit(store));
        found.extend(bounds::audit(store));
        drop(sessions);
        self.record_failures(found);
    }
}
