//! Passes inputs to the state machine of an agent's day, and appends the resulting events.

use std::panic::{AssertUnwindSafe, catch_unwind};

use holdfast_base::types::{ConsultInvitation, Seq, SessionId};
use holdfast_domain::agent::event::{AgentAct, AgentEventKind, AgentInput, Pull};
use holdfast_domain::agent::{AgentDraft, AgentReceipt, AgentRejection};
use holdfast_history::reading::HeldBefore;
use holdfast_shard_api::messages::{Reply, ToAgent, ToMatchmaker};
use holdfast_shard_api::{Delivery, Receipt, RequestError};
use holdfast_store::journal::ids::{IdLookup, hash};

use crate::worker::Worker;
use crate::worker::journal::{AfterPublish, Machine, OpenJournal};

impl Worker {
    pub(super) fn on_agent_input(&mut self, journal: &mut OpenJournal, input: ToAgent) {
        match input {
            ToAgent::Act(id, act, reply) => {
                self.on_agent_request(journal, AgentInput::Request { id, act }, reply)
            }
            ToAgent::Command(session, input) => self.on_session_message(journal, session, input),
            ToAgent::Reserve(reservation, input) => match self.decide_with_deadline(journal, input) {
                Ok(_) => self.reply_when_published(journal, AfterPublish::Reserved(reservation)),
                Err(rejection) => {
                    self.notify_matchmaker(ToMatchmaker::ProposalResult(reservation, Err(rejection)));
                }
            },
            ToAgent::Reply(reservation, answer) => {
                let _ = self.decide_agent(journal, &AgentInput::SessionReply { reservation, reply: answer });
            }
            ToAgent::Summary(reply) => self.serve_agent_summary(journal, reply),
            ToAgent::Attach(device, to, reply) => self.attach_agent(journal, device, to, reply),
            ToAgent::Detach(mailbox) => self.detach(journal, &mailbox),
        }
    }

    fn on_session_message(&mut self, journal: &mut OpenJournal, session: SessionId, input: AgentInput) {
        let alert = if let AgentInput::Alert(alert) = &input { Some(Box::new(alert.clone())) } else { None };
        match (self.decide_with_deadline(journal, input), alert) {
            (Ok(AgentReceipt::SessionResponse(message)), _) => {
                self.reply_when_published(journal, AfterPublish::ToSession(session, message));
            }
            (Ok(_), Some(alert)) => {
                for follower in &journal.followers {
                    follower.mailbox.put(Delivery::WorkbinAlert(alert.clone()));
                }
            }
            (Ok(_) | Err(_), _) => {}
        }
    }

    /// The reservation's id makes a pull idempotent, and tells a retry that the reservation has ended.
    fn on_pull(&mut self, journal: &mut OpenJournal, input: &AgentInput, pull: &Pull, reply: Reply) {
        let before = journal.window.last_seq();
        let result = self.decide_agent(journal, input).and_then(|_| {
            let Machine::Agent(day, _) = &journal.machine else { return Err(AgentRejection::Ended) };
            let known =
                day.reservations().get(&pull.reservation_id(day.agent())).ok_or(AgentRejection::Over)?;
            let at = known.held.offer_deadline.shifted(self.clock_offset - journal.clock_offset);
            Ok(Receipt {
                seq: known.stage_seq,
                at,
                is_duplicate: known.stage_seq <= before,
                added_party: None,
                masked_count: 0,
            })
        });
        self.reply_when_published(journal, AfterPublish::Reply(reply, result.map_err(RequestError::from)));
    }

    fn on_agent_request(&mut self, journal: &mut OpenJournal, input: AgentInput, reply: Reply) {
        let AgentInput::Request { id, act } = &input else { return };
        if let AgentAct::Pull(pull) = act {
            return self.on_pull(journal, &input, pull, reply);
        }
        if let IdLookup::HashMatch(seq) = journal.recent_ids.look_up(hash("", &id.0), None) {
            // Callers generate a new id for each request, so the same id is the same request.
            let receipt = Receipt {
                seq,
                at: self.time_of(journal),
                is_duplicate: true,
                added_party: None,
                masked_count: 0,
            };
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Ok(receipt)));
        }
        if journal.window.last_seq() == Seq(0) && matches!(act, AgentAct::SignIn { .. }) {
            self.begin_day(journal, HeldBefore::default());
        }
        let before = journal.window.last_seq();
        let result = self.decide_agent(journal, &input);
        let seq = if journal.window.last_seq() > before { before.next() } else { before };
        let receipt = Receipt {
            seq,
            at: self.time_of(journal),
            is_duplicate: false,
            added_party: None,
            masked_count: 0,
        };
        let result = result.map(|_| receipt).map_err(RequestError::AgentRejected);
        self.reply_when_published(journal, AfterPublish::Reply(reply, result));
    }

    pub(super) fn decide_agent(
        &mut self,
        journal: &mut OpenJournal,
        input: &AgentInput,
    ) -> Result<AgentReceipt, AgentRejection> {
        let now = self.time_of(journal);
        let Machine::Agent(day, presence) = &mut journal.machine else { return Err(AgentRejection::Ended) };
        if journal.gauge.is_quarantined() {
            return Err(AgentRejection::Ended);
        }
        let center = self.services.centers.current();
        let decided = catch_unwind(AssertUnwindSafe(|| day.decide(presence, input, &center, now)));
        let Ok(decision) = decided else {
            self.quarantine(journal, &"the agent state machine panicked on an input");
            return Err(AgentRejection::Ended);
        };
        let decision = decision?;
        // These only end or carry over what is stored, even if this node has yet to learn of its level.
        let adds = |what: &&AgentEventKind| {
            !matches!(what, AgentEventKind::Ended { .. } | AgentEventKind::BusyEnded { .. })
        };
        let events = decision.drafts.iter().map(|draft| &draft.kind).filter(adds);
        self.check_level(journal, events, matches!(input, AgentInput::Request { .. }))
            .map_err(|required| AgentRejection::LevelTooLow { required })?;
        self.append_agent(journal, decision.drafts, now);
        Ok(decision.receipt)
    }

    /// The deadline of a proposal or invitation is in wall-clock time, like every time that journals exchange.
    fn decide_with_deadline(
        &mut self,
        journal: &mut OpenJournal,
        mut input: AgentInput,
    ) -> Result<AgentReceipt, AgentRejection> {
        if let AgentInput::Reserve { deadline, .. }
        | AgentInput::Invite { invitation: ConsultInvitation { deadline, .. }, .. } = &mut input
        {
            *deadline = deadline.shifted(journal.clock_offset - self.clock_offset);
        }
        self.decide_agent(journal, &input)
    }

    /// Appends event 1 of an agent's day, with the reservations that the previous day still held.
    pub(crate) fn begin_day(&mut self, journal: &mut OpenJournal, held: HeldBefore) {
        let now = self.time_of(journal);
        let Machine::Agent(day, _) = &journal.machine else { return };
        let kind = day.open_event(held);
        self.append_agent(journal, vec![AgentDraft { request_id: None, kind }], now);
        self.store_current_day(journal);
    }
}
