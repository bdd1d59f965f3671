//! Sends a session's outbound request once the event that caused it is published; the next owner sends it
//! again under the same id. The response is an ordinary input. Retries belong to the port.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{Audience, JournalId, MessageId, PartyId, Role, Seq, Time};
use holdfast_config_store::centers::ServiceConfig;
use holdfast_domain::session::event::{ActionEvent, ActionStep, Actor, Event, EventKind, Notice, Proposal};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::outbound::{EndedAction, EntryKind, OutboundRequest, TranscriptEntry};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::session::{OutboundId, Session};
use holdfast_history::reading;
use holdfast_shard_api::outbound::{OutboundResult, Request};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::rows::{ReadError, Rows};

use crate::worker::journal::{Journals, Machine, OpenJournal, PendingInput};
use crate::worker::{Completion, JournalKey, Worker};

/// Events before a bot's turn that are searched for its transcript.
const TURN_EVENTS_MAX: u64 = 200;
/// The same for a bot with actions, each of which takes up to eight events.
const ACTION_TURN_EVENTS_MAX: u64 = 600;
/// Events that a transcript email covers.
const EMAIL_EVENTS_MAX: usize = 20_000;
/// Bytes of text after which a transcript ends. Mail servers accept no more.
const TRANSCRIPT_BYTES_MAX: usize = 32 << 20;

impl Worker {
    /// Sends the request unless it is already in flight.
    pub(crate) fn send_outbound(&mut self, journal: &mut OpenJournal, outbound: OutboundId) {
        if journal.outbound_in_flight == Some(outbound) {
            return;
        }
        journal.outbound_in_flight = Some(outbound);
        let key = journal.key();
        let Some((request, config)) = self.build_request(journal, outbound) else {
            // A bot that is no longer configured fails by the clock, at once.
            if let (OutboundId::Step(_), Some(session)) = (outbound, journal.session()) {
                log_failure(session, "the destination is no longer configured");
                self.spawn_completion(async move {
                    Completion::OutboundEnded(key, outbound, OutboundResult::Rejected)
                });
            }
            return;
        };
        let Machine::Session(session, _) = &journal.machine else { return };
        if self.services.status.get().is_held() {
            // It may have been sent before the restore, or contain what is about to be erased again.
            log_failure(session, "a restore has not been released yet");
            self.spawn_completion(async move {
                Completion::OutboundEnded(key, outbound, OutboundResult::Timeout)
            });
            return;
        }
        let rows = self.services.rows.clone();
        let id = journal.id.clone();
        let chain = journal.chain.clone();
        let runtime = self.services.runtime.clone();
        let outbound_port = self.services.outbound.clone();
        let builder = TranscriptBuilder::new(session, &request.payload);
        let redactions = session.redactions();
        self.spawn_completion(async move {
            let mut request = request;
            let (OutboundId::Step(upto) | OutboundId::Turn(_, upto)) = outbound;
            let rows = &*rows;
            let stored = (&chain, &redactions);
            while read_transcript(rows, &id, stored, upto, builder.clone(), &mut request.payload)
                .await
                .is_err()
            {
                runtime.sleep(Duration::from_millis(limits::RESEND_INTERVAL_MS)).await;
            }
            if let OutboundRequest::BotTurn(turn) = &mut request.payload {
                turn.mask_for_bot(config.bot_masks());
            }
            Completion::OutboundEnded(key, outbound, outbound_port.send(request).await)
        });
    }

    fn build_request(&self, journal: &OpenJournal, outbound: OutboundId) -> Option<(Request, ServiceConfig)> {
        let Machine::Session(session, _) = &journal.machine else { return None };
        let config = self.services.centers.service_config(session.service(), false, self.wall_clock())?;
        let context = self.decision_context(&config, journal.clock_offset);
        let (payload, timeout_ms) = session.outbound_request(outbound, &context, self.time_of(journal))?;
        let (party, seq) = match outbound {
            OutboundId::Step(seq) => (0, seq),
            OutboundId::Turn(party, seq) => (party.0, seq),
        };
        let request = Request {
            id: self
                .services
                .status
                .get()
                .unique_id(&format!("{}.{party}.{seq}", session.id()), session.last_event_at()),
            session: session.id(),
            service: session.service().to_owned(),
            timeout: Duration::from_millis(timeout_ms),
            payload,
        };
        Some((request, config))
    }

    /// Logs why the next clock input will fail the session's bot, if it will.
    pub(crate) fn report_overdue_bot(&self, journal: &OpenJournal, now: Time) {
        let Some(session) = journal.session().filter(|session| session.outbound_destination().is_some())
        else {
            return;
        };
        let Some(config) = self.services.centers.service_config(session.service(), false, self.wall_clock())
        else {
            return;
        };
        if let Some(cause) = session.bot_failure_reason(
            journal.deferred_turn,
            &self.decision_context(&config, journal.clock_offset),
            now,
        ) {
            log_failure(session, cause);
        }
    }

    /// Passes a response to the session, unless the request is obsolete.
    pub(crate) fn on_outbound_response(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        outbound: OutboundId,
        response: OutboundResult,
    ) {
        let Some(journal) =
            journals.get_open(&key).filter(|journal| journal.outbound_in_flight == Some(outbound))
        else {
            return;
        };
        let act = match (outbound, response) {
            (_, OutboundResult::BotDeferred) => {
                journal.deferred_turn = Some(outbound);
                return;
            }
            (OutboundId::Step(seq), response) => {
                let (result, userdata) = match response {
                    OutboundResult::Done(userdata) => ("ok", userdata),
                    OutboundResult::Timeout => ("timeout", BTreeMap::new()),
                    OutboundResult::Rejected | OutboundResult::BotTurn(..) | OutboundResult::BotDeferred => {
                        ("refused", BTreeMap::new())
                    }
                };
                Act::StepResponse { step_seq: seq, result: result.to_owned(), userdata }
            }
            (OutboundId::Turn(party, seq), OutboundResult::BotTurn(acts, step_result)) => {
                Act::BotTurn { party, seq, acts, step_result }
            }
            (OutboundId::Turn(party, seq), _) => {
                Act::BotTurn { party, seq, acts: Vec::new(), step_result: Some("failed".to_owned()) }
            }
        };
        let act = act.normalized();
        if let (Act::BotTurn { acts, step_result, .. }, Some(session)) = (&act, journal.session())
            && let Err(rejection) = session.check_turn(acts, step_result.as_deref(), &self.center)
        {
            log_failure(session, &format!("invalid response: {rejection}"));
        }
        let id = MessageId(format!("outside-{:032x}", self.services.runtime.random()));
        self.deliver(journals, key, PendingInput::internal(Actor::System, id, act));
    }
}

fn log_failure(session: &Session, error: &str) {
    tracing::warn!(outside = session.outbound_destination(), session = %session.id(), error, "outbound request failed");
}

/// Turns events into transcript entries, and tracks who is who on the way.
#[derive(Clone, Default)]
struct TranscriptBuilder {
    authors: BTreeMap<PartyId, (Role, String)>,
    /// The party whose direct messages are included.
    reader: Option<PartyId>,
    /// The bot whose actions are included.
    bot: Option<PartyId>,
    latest_proposal: Option<(Seq, Proposal)>,
}

impl TranscriptBuilder {
    fn new(session: &Session, request: &OutboundRequest) -> Self {
        let past = session.past_parties().map(|(id, role, _)| (id, (role, String::new())));
        let present = session.parties().map(|(party, _)| (party.id, (party.role, party.nick.clone())));
        let authors: BTreeMap<_, _> = past.chain(present).collect();
        // An email is for the customer whose chat this is, who must not get an invited guest's direct
        // messages.
        let customer = authors.iter().find(|(_, (role, _))| *role == Role::Customer).map(|(id, _)| *id);
        let reader = customer.filter(|_| matches!(request, OutboundRequest::TranscriptEmail(_)));
        let bot = if let OutboundRequest::BotTurn(turn) = request { Some(turn.party) } else { None };
        Self { authors, reader, bot, latest_proposal: None }
    }

    /// Action events are for staff. A bot reads only its own actions, without their bound arguments.
    fn action_entry(&mut self, event: &Event, action: &ActionEvent) -> Option<TranscriptEntry> {
        if let ActionStep::Proposed(proposal) = &action.step
            && event.by == Actor::Party(self.bot?)
        {
            self.latest_proposal = Some((event.seq, proposal.clone()));
        }
        let ActionStep::Ended { outcome, reason, result, is_truncated } = action.step.clone() else {
            return None;
        };
        let (proposal, Proposal { arguments, model_data, needs_confirmation, .. }) =
            self.latest_proposal.take_if(|(seq, _)| *seq == action.proposal_seq)?;
        let name = action.action.clone();
        let ended = EndedAction {
            proposal_seq: proposal,
            name,
            arguments,
            model_data,
            needed_confirmation: needs_confirmation,
            outcome,
            reason,
            result,
            is_truncated,
        };
        let (nick, text, kind) = (String::new(), String::new(), EntryKind::Action(Box::new(ended)));
        Some(TranscriptEntry {
            seq: event.seq,
            at: event.at,
            party: None,
            role: Role::System,
            nick,
            text,
            kind,
        })
    }

    /// A bot gets an email without its salutation and sign-off.
    fn text_of<'a>(&self, message: &'a EventKind) -> Option<&'a str> {
        if self.reader.is_some() { message.unfolded_text() } else { message.main_text() }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events have no entry")]
    fn entry(&mut self, event: &Event) -> Option<TranscriptEntry> {
        let party = if let Actor::Party(party) = event.by { Some(party) } else { None };
        let (text, kind) = match &event.kind {
            EventKind::Message { rich, .. } => (self.text_of(&event.kind)?, EntryKind::Message(rich.clone())),
            EventKind::Notice(Notice::Url(url)) => (url.as_str(), EntryKind::Url),
            EventKind::Notice(Notice::File { name, bytes, mime, .. }) => {
                (name.as_str(), EntryKind::File { bytes: *bytes, mime: mime.clone() })
            }
            EventKind::Notice(Notice::NickChanged(nick)) => {
                self.authors.get_mut(&party?)?.1.clone_from(nick);
                return None;
            }
            EventKind::Joined(joined) => {
                self.authors.insert(joined.id, (joined.role, joined.nick.clone()));
                return None;
            }
            EventKind::Action(action) => return self.action_entry(event, action),
            _ => return None,
        };
        let is_visible = match event.audience {
            Audience::All => true,
            Audience::Only(to) => self.reader.is_some_and(|reader| to == reader || party == Some(reader)),
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        };
        let author = party.and_then(|party| self.authors.get(&party));
        let (role, nick) = author.cloned().unwrap_or((Role::System, String::new()));
        let seq = event.seq;
        let at = event.at;
        is_visible.then(|| TranscriptEntry { seq, at, party, role, nick, text: text.to_owned(), kind })
    }
}

/// A transcript's entries, with edits, unsends and retractions applied.
#[derive(Default)]
struct Transcript {
    entries: Vec<TranscriptEntry>,
    /// An unsend names a file by its pending attachment, which this maps to the file's notice.
    file_notices: BTreeMap<Seq, Seq>,
    /// The notice of a file may follow its unsend.
    unsent_seqs: BTreeSet<Seq>,
}

impl Transcript {
    fn add(&mut self, event: &Event, entry: Option<TranscriptEntry>) {
        if let Some(attachment) = event.kind.meta().and_then(|meta| meta.attachment_seq) {
            if self.unsent_seqs.contains(&attachment) {
                return;
            }
            self.file_notices.insert(attachment, event.seq);
        } else if let EventKind::MessageDeleted(deleted) = &event.kind {
            self.unsent_seqs.insert(deleted.seq);
            let seq = self.file_notices.get(&deleted.seq).unwrap_or(&deleted.seq);
            self.entries.retain(|entry| entry.seq != *seq);
        } else if let EventKind::MessageEdited(edit) = &event.kind
            && let Some(edited) = self.entries.iter_mut().rfind(|it| it.seq == edit.seq && it.is_message())
        {
            edited.text.clone_from(&edit.text);
        }
        self.entries.extend(entry);
    }
}

/// Fills in the request's transcript, up to event `to`.
async fn read_transcript(
    rows: &dyn Rows,
    id: &JournalId,
    stored: (&Chain, &Redactions),
    to: Seq,
    mut builder: TranscriptBuilder,
    request: &mut OutboundRequest,
) -> Result<(), ReadError> {
    let (transcript, mut at, max_events, max_entries) = match request {
        OutboundRequest::WebhookCall { .. } => return Ok(()),
        OutboundRequest::BotTurn(turn) => {
            let events = if turn.actions.is_empty() { TURN_EVENTS_MAX } else { ACTION_TURN_EVENTS_MAX };
            let from = Seq(to.0.saturating_sub(events));
            let max_entries = 1 + turn.bot.context as usize;
            (&mut turn.transcript, from, usize::MAX, max_entries)
        }
        OutboundRequest::TranscriptEmail(email) => {
            (&mut email.transcript, Seq(0), EMAIL_EVENTS_MAX, usize::MAX)
        }
    };
    let mut amended = Transcript::default();
    let mut events = 0;
    let mut bytes = 0;
    while at < to && events < max_events && bytes < TRANSCRIPT_BYTES_MAX {
        let page = reading::read_events(rows, id, stored, (at, to), limits::EVENTS_PER_PAGE).await?;
        let Some(last) = page.last() else { break };
        (at, events) = (last.seq, events + page.len());
        for event in &page {
            let entry = builder.entry(event);
            bytes += entry.as_ref().map_or(0, |entry| entry.text.len());
            amended.add(event, entry);
        }
    }
    let mut entries = amended.entries;
    // Actions do not count, or a run of them would displace the message that caused it.
    let counted = entries.iter().enumerate().filter(|(_, entry)| entry.action().is_none());
    let first = counted.rev().nth(max_entries - 1).map_or(0, |(index, _)| index);
    entries.drain(..first);
    *transcript = entries;
    Ok(())
}

#[cfg(test)]
mod tests {
    use holdfast_domain::session::event::{MessageDeleted, MessageMeta};

    use super::*;

    fn notice(attachment: u64) -> EventKind {
        let meta =
            Some(Box::new(MessageMeta { attachment_seq: Some(Seq(attachment)), ..MessageMeta::default() }));
        let file_id = "file".to_owned();
        let name = format!("{attachment}.pdf");
        let mime = "text/plain".to_owned();
        EventKind::Notice(Notice::File { file_id, name, bytes: 1, mime, meta })
    }

    #[test]
    fn an_unsent_file_is_omitted_also_if_its_download_ends_later() {
        let unsend = |seq| EventKind::MessageDeleted(MessageDeleted { seq: Seq(seq), retracted: false });
        let mut builder = TranscriptBuilder::default();
        let mut transcript = Transcript::default();
        for (seq, kind) in (4..).map(Seq).zip([notice(1), unsend(1), unsend(2), notice(2), notice(3)]) {
            let by = Actor::Party(PartyId(1));
            let audience = Audience::All;
            let event = Event { seq, at: Time(0), by, audience, request_id: None, masked_count: 0, kind };
            transcript.add(&event, builder.entry(&event));
        }
        let names: Vec<&str> = transcript.entries.iter().map(|entry| entry.text.as_str()).collect();
        assert_eq!(names, ["3.pdf"]);
    }
}
