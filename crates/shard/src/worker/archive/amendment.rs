//! Changes an archived conversation (protocol rules A1 to A5): appends late events to its record, or redacts one
//! of its parts. The conversation counts as loading meanwhile, so amendments never overlap with each other, an
//! erasure or an import.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use holdfast_base::codec::{Row, Store};
use holdfast_base::types::{JournalId, SessionId};
use holdfast_config_store::former::FormerLookup;
use holdfast_domain::session::event::{Event, EventKind, MessageRedacted};
use holdfast_domain::session::input::{Act, ActRequest, Input};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::session::{Presence, Rejection, Session};
use holdfast_domain::stored;
use holdfast_history::redaction::{parts_without_html, rewritten_part};
use holdfast_shard_api::messages::{Reply, ToSession};
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_store::changes::{self, Change, ChangeState};
use holdfast_store::journal::record::{RecordHead, rewrite_part};
use holdfast_store::rows::Mutation;

use super::feed::journal_change;
use super::write_until_stored;
use crate::worker::append::record_metrics;
use crate::worker::journal::{Journals, PendingInput};
use crate::worker::read::is_in_unit;
use crate::worker::requests::{channel, earlier, recorded};
use crate::worker::{Completion, JournalKey, Worker, WorkerServices};

/// A request to an archived conversation, with the record as it was read.
pub(in crate::worker) struct Amendment {
    session: Session,
    head: RecordHead,
    principal: Principal,
    request: ActRequest,
    reply: Reply,
}

/// What the record's events say about a request.
pub(in crate::worker) enum RecordFinding {
    /// With the events that its text may continue, oldest first.
    New(Vec<Arc<Event>>),
    Duplicate(Receipt),
    /// The writes of the parts that a redaction changes. The one with its event is last.
    RedactedParts(Vec<Mutation>),
}

pub(in crate::worker) enum AmendmentStep {
    Searched(Box<Amendment>, Result<RecordFinding, RequestError>),
    Stored(SessionId),
}

struct RecordRevision {
    /// The writes of its parts, in order.
    parts: Vec<Mutation>,
    state: ChangeState,
    receipt: Receipt,
}

/// The writes of one amendment, in the order of rule A2.
struct AmendmentWrites {
    /// The active-list row, and part 0 as it was read.
    claim: Vec<Mutation>,
    parts: Vec<Mutation>,
    listing: Vec<Mutation>,
    change: Change,
    list_deletes: Vec<Mutation>,
}

impl Worker {
    /// Serves the inputs of an archived session up to the first that may change it. Later ones wait until the
    /// record has been read again.
    pub(super) fn serve_or_amend(
        &mut self,
        journals: &mut Journals,
        session: Session,
        head: RecordHead,
        waiting: Vec<PendingInput>,
    ) {
        let mut waiting = waiting.into_iter();
        while let Some(input) = waiting.next() {
            match input {
                PendingInput::Session(ToSession::Act(principal, request, reply))
                    if request.act.may_follow_stop() =>
                {
                    if !is_in_unit(&session, &principal) {
                        reply.send(Err(Rejection::NoSession.into()));
                        continue;
                    }
                    journals.reload(JournalKey::Session(session.id()), waiting.collect());
                    let request = ActRequest { act: request.act.normalized(), ..request };
                    return self.search_record(Box::new(Amendment {
                        session,
                        head,
                        principal,
                        request,
                        reply,
                    }));
                }
                PendingInput::Session(input) => {
                    self.serve_from_record(session.clone(), head.part_count, input)
                }
                PendingInput::Agent(_) => {}
            }
        }
    }

    fn search_record(&mut self, mut amendment: Box<Amendment>) {
        let services = self.services.clone();
        let writes = self.background_writes.clone();
        let stamp = self.stamps.next_stamp();
        self.spawn_completion(async move {
            // An archiver stores part 0 again, and the embedded store would let that replace a newer one.
            writes.wait_until_idle(&JournalId::Session(amendment.session.id())).await;
            let finding = amendment.read_finding(&services, stamp).await;
            Completion::Amendment(AmendmentStep::Searched(amendment, finding))
        });
    }

    pub(in crate::worker) fn on_amendment_step(&mut self, journals: &mut Journals, step: AmendmentStep) {
        let session = match step {
            AmendmentStep::Searched(mut amendment, finding) => {
                let session = amendment.session.id();
                let before = amendment.session.seq();
                let result = match finding {
                    // An event after `Stopped` may be that of an interrupted amendment, which must be confirmed.
                    Ok(RecordFinding::Duplicate(receipt))
                        if Some(receipt.seq) <= amendment.session.stopped_seq() =>
                    {
                        Ok(receipt)
                    }
                    Ok(finding) => match self.plan_writes(&mut amendment, finding) {
                        Ok((writes, receipt)) => {
                            // Its request to this conversation waits until the amendment is stored.
                            self.transfer_wait(&amendment.session, before);
                            return self.start_writes(*amendment, writes, receipt);
                        }
                        Err(error) => Err(error),
                    },
                    Err(error) => Err(error),
                };
                amendment.reply.send(result);
                session
            }
            AmendmentStep::Stored(session) => {
                self.on_archived(journals, &JournalId::Session(session));
                session
            }
        };
        self.resume_inputs(journals, JournalKey::Session(session));
    }

    /// Revises the amendment's session and part 0, and returns the writes that store them.
    fn plan_writes(
        &mut self,
        amendment: &mut Amendment,
        finding: RecordFinding,
    ) -> Result<(AmendmentWrites, Receipt), RequestError> {
        let id = JournalId::Session(amendment.session.id());
        let before = amendment.session.head();
        let first_part = amendment.head.rewrite(&id, self.stamps.next_stamp());
        let stamp = self.stamps.next_stamp();
        let RecordRevision { parts, state, receipt } = match finding {
            RecordFinding::Duplicate(receipt) => {
                RecordRevision { parts: Vec::new(), state: ChangeState::Archived, receipt }
            }
            RecordFinding::RedactedParts(parts) => {
                self.check_space().map(|()| amendment.redact(parts, stamp))?
            }
            RecordFinding::New(earlier) => self
                .decide_late(amendment, &earlier)
                .map(|(events, masked_count)| amendment.append(&events, masked_count, stamp))?,
        };
        let change = journal_change(&id, amendment.head.last_seq, state, amendment.session.unit());
        let listing = self.amended_rows(&before, amendment.session.head());
        let (_, listed) = self.new_list_row(&id);
        let positions = self.active_list.flag_ending(&id);
        let list_deletes = self.list_deletes(&id, positions);
        Ok((
            AmendmentWrites { claim: vec![listed, first_part], parts, listing, change, list_deletes },
            receipt,
        ))
    }

    /// The events that the request causes, and the number of its masked values.
    fn decide_late(
        &self,
        amendment: &Amendment,
        earlier: &[Arc<Event>],
    ) -> Result<(Vec<Event>, u32), RequestError> {
        let Amendment { session, request, .. } = amendment;
        let now = self.wall_clock().max(session.last_event_at());
        let config =
            self.services.centers.service_config(session.service(), false, now).ok_or(Rejection::Stopped)?;
        let context = self.decision_context(&config, self.clock_offset);
        let input = Input::Request(request.clone());
        let recent = earlier.iter().rev().map(|event| &**event);
        let decide = || session.decide_with_recent(recent, &mut Presence::default(), &input, &context, now);
        let decision = catch_unwind(AssertUnwindSafe(decide)).map_err(|_| RequestError::Quarantined)??;
        let levels = decision.drafts.iter().map(|draft| <EventKind as Row<Store>>::level(&draft.kind));
        if let Some(required) = levels.max().filter(|required| *required > context.center.level) {
            return Err(Rejection::LevelTooLow { required }.into());
        }
        self.check_space()?;
        let seqs = std::iter::successors(Some(session.seq().next()), |seq| Some(seq.next()));
        let events = decision.drafts.into_iter().zip(seqs).map(|(draft, seq)| draft.into_event(seq, now));
        Ok((events.collect(), decision.masked_count))
    }

    fn start_writes(&mut self, amendment: Amendment, writes: AmendmentWrites, receipt: Receipt) {
        let services = self.services.clone();
        let session = amendment.session.id();
        let reply = amendment.reply;
        self.spawn_completion(async move {
            let rows = &*services.rows;
            let runtime = &*services.runtime;
            write_until_stored(rows, runtime, writes.claim).await;
            services.fence_checks.confirm().await;
            for part in writes.parts {
                write_until_stored(rows, runtime, vec![part]).await;
            }
            services.fence_checks.confirm().await;
            write_until_stored(rows, runtime, writes.listing).await;
            changes::announce(rows, runtime, writes.change).await;
            write_until_stored(rows, runtime, writes.list_deletes).await;
            reply.send(Ok(receipt));
            Completion::Amendment(AmendmentStep::Stored(session))
        });
    }
}

impl Amendment {
    /// Reads what the decision needs. `stamp` is for a redacted part.
    async fn read_finding(
        &mut self,
        services: &WorkerServices,
        stamp: i64,
    ) -> Result<RecordFinding, RequestError> {
        let Self { session, head, principal, request, .. } = self;
        let duplicate = if let Act::Redact { redaction, .. } = &request.act {
            redaction.check(&principal.by)?;
            return redacted_parts(services, session.id(), head, redaction, stamp).await;
        } else if let Act::ReceiveChannelEvent(event) = &mut request.act {
            channel::search_record(services, session, head.part_count, &request.id, event).await?
        } else {
            recorded::original_result(services, session, head.part_count, principal, request).await?
        };
        if let Some(receipt) = duplicate {
            return Ok(RecordFinding::Duplicate(receipt));
        }
        let service = FormerLookup::Service(session.service().to_owned(), session.config_version());
        if services.centers.unread_version_for(&service).is_some() {
            services.load_earlier_center(service).await.map_err(|_| RequestError::Unknown)?;
        }
        let events = earlier::read_from_record(&*services.rows, session, head.part_count, &request.act).await;
        events.map(RecordFinding::New).map_err(|_| RequestError::Unknown)
    }

    /// Part 0 goes first, because a retry finds the copies in the state from the event's text.
    fn redact(&mut self, parts: Vec<Mutation>, stamp: i64) -> RecordRevision {
        let Self { session, request, .. } = self;
        let is_in_state =
            matches!(&request.act, Act::Redact { redaction, .. } if session.redact_state(redaction));
        let first_part = is_in_state.then(|| self.first_part(stamp));
        let parts = first_part.into_iter().chain(parts).collect();
        RecordRevision { parts, state: ChangeState::Redacted, receipt: self.receipt() }
    }

    /// The events become a new part, which counts once part 0 names it.
    fn append(&mut self, events: &[Event], masked_count: u32, stamp: i64) -> RecordRevision {
        let mut bodies = Vec::new();
        for event in events {
            record_metrics(&self.session, event);
            self.session.apply(event);
            let mut body = Vec::new();
            stored::encode_event(event, &mut body);
            bodies.push((event.seq, body.into()));
        }
        let mut parts = Vec::new();
        let mut receipt = self.receipt();
        if let Some(own) = events.iter().find(|event| event.request_id.is_some()).or(events.first()) {
            (self.head.part_count, self.head.last_seq) = (self.head.part_count + 1, self.session.seq());
            let id = JournalId::Session(self.session.id());
            parts = vec![rewrite_part(&id, self.head.part_count, &bodies, stamp), self.first_part(stamp)];
            receipt = Receipt { seq: own.seq, masked_count, ..receipt };
        }
        RecordRevision { parts, state: ChangeState::Archived, receipt }
    }

    /// The write of part 0 with the current state.
    fn first_part(&mut self, stamp: i64) -> Mutation {
        self.head.state.clear();
        stored::encode_session(&self.session, &mut self.head.state);
        self.head.rewrite(&JournalId::Session(self.session.id()), stamp)
    }

    const fn receipt(&self) -> Receipt {
        Receipt {
            seq: self.head.last_seq,
            at: self.session.last_event_at(),
            is_duplicate: false,
            added_party: None,
            masked_count: 0,
        }
    }
}

async fn redacted_parts(
    services: &WorkerServices,
    session: SessionId,
    head: &RecordHead,
    redaction: &MessageRedacted,
    stamp: i64,
) -> Result<RecordFinding, RequestError> {
    let id = JournalId::Session(session);
    let redactions = Redactions::from(redaction.clone());
    let part = rewritten_part(&*services.rows, &id, head, &redactions, redaction.seq, stamp).await;
    let part = part.map_err(|_| RequestError::Unknown)?.ok_or(Rejection::NoMessage)?;
    let others = parts_without_html(&*services.rows, &id, head, &redactions, redaction.seq, stamp).await;
    let mut parts = others.map_err(|_| RequestError::Unknown)?;
    parts.push(part);
    Ok(RecordFinding::RedactedParts(parts))
}
