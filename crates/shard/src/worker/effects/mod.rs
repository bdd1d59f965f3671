//! Performs the state machines' effects once the events behind them are published, and resends them until
//! they are answered. Effects are always derived from the state, so a takeover loses none.

pub(super) mod action;
mod attachments;
pub(super) mod delivery;
mod follow_up;
mod identify;
mod outbound;
mod returned_wait;
pub(super) mod routing;
mod spam;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Alert, ConsultInvitation, JournalId, Role, Seq, Time};
use holdfast_domain::agent::event::{AgentInput, WorkbinAlert};
use holdfast_domain::agent::{AgentEffect, PendingAgentEffect};
use holdfast_domain::session::Effect;
use holdfast_domain::session::input::FromAgent;
use holdfast_shard_api::messages::{ToAgent, ToMatchmaker, ToSession};
use holdfast_store::journal::record::put_head;

use super::Worker;
use super::journal::{Journals, Machine, NoteContent, NoteTopic, OpenJournal};

impl Worker {
    /// Performs the pending effects whose events are published.
    pub(super) fn run_effects(&mut self, journal: &mut OpenJournal) {
        if journal.gauge.is_quarantined() {
            return;
        }
        self.update_overview(journal);
        match &journal.machine {
            Machine::Session(..) => {
                self.identify(journal);
                self.run_deliveries(journal);
                self.run_session_effects(journal);
            }
            Machine::Agent(..) => self.run_agent_effects(journal),
        }
    }

    /// Resends unanswered effects, because they may have been lost with another shard's owner. Senders are
    /// waiting, so this skips idle conversations, and announces agents only to a new matchmaker.
    pub(super) fn resend_effects(&mut self, journals: &mut Journals) {
        let moves = self.services.local_shards.matchmaker_moves();
        let is_same_matchmaker = std::mem::replace(&mut self.matchmaker_moves, moves) == moves;
        for journal in journals.all_open() {
            let has_alert = journal.last_notes.keys().any(|topic| matches!(topic, NoteTopic::Alert(..)));
            journal
                .last_notes
                .retain(|_, (_, sent)| is_same_matchmaker && matches!(sent, NoteContent::Announce(_)));
            if has_alert || self.next_resend_at(journal).is_some() {
                self.run_effects(journal);
                self.after_change(journal);
            }
        }
    }

    /// Updates the supervisors' overview, if the state is published or unchanged since it was adopted.
    fn update_overview(&self, journal: &OpenJournal) {
        if journal.window.published() < journal.window.last_seq() && journal.adopted.is_none() {
            return;
        }
        let overviews = &self.services.overviews;
        match &journal.machine {
            Machine::Session(session, _) => overviews.record_session(self.shard, self.epoch, session),
            Machine::Agent(day, _) => overviews.record_agent(self.shard, self.epoch, day),
        }
    }

    fn run_session_effects(&mut self, journal: &mut OpenJournal) {
        let Some(session) = journal.session() else { return };
        let id = session.id();
        let effects = session.effects();
        let alerts = session.inbox_alerts(self.time_of(journal));
        for (agent, alert) in alerts {
            if self.is_published_or_claim(journal, alert.seq) {
                self.send_alert(journal, &agent, alert);
            }
        }
        let mut requests = Vec::new();
        let mut has_outbound = false;
        for effect in effects {
            if !self.is_published_or_claim(journal, effect.after_seq) {
                continue;
            }
            match effect.effect {
                Effect::FindAgent(request) => {
                    requests.push(request.consult_seq);
                    self.register_request(journal, id, request);
                }
                Effect::ReservationCommand { agent, reservation, command, is_offer_missed: missed } => {
                    if self.should_send(journal, NoteTopic::Command(reservation, command), NoteContent::Once)
                    {
                        let input = AgentInput::SessionCommand { reservation, command, missed };
                        self.services.local_shards.notify_agent(&agent, ToAgent::Command(id, input));
                    }
                }
                Effect::Invite { agent, invitation } => self.send_invitation(journal, &agent, invitation),
                Effect::Alert { agent, alert } => self.send_alert(journal, &agent, alert),
                Effect::Outbound(outbound) => {
                    has_outbound = true;
                    self.send_outbound(journal, outbound);
                }
                Effect::SendAction(proposal) => self.run_action(journal, proposal),
                Effect::Download(attachment) => self.start_download(journal, attachment),
                Effect::Archive => self.start_archiving(journal),
            }
        }
        journal.outbound_in_flight.take_if(|_| !has_outbound);
        self.withdraw_requests_except(journal, id, &requests);
    }

    /// Notifies the matchmaker, unless it was just sent the same.
    fn announce_to_matchmaker(
        &mut self,
        journal: &mut OpenJournal,
        content: NoteContent,
        message: ToMatchmaker,
    ) {
        if self.should_send(journal, NoteTopic::Matchmaker, content) {
            journal.is_announced = self.notify_matchmaker(message);
            if !journal.is_announced {
                journal.last_notes.remove(&NoteTopic::Matchmaker);
            }
        }
    }

    fn run_agent_effects(&mut self, journal: &mut OpenJournal) {
        let now = self.time_of(journal);
        let Machine::Agent(day, _) = &journal.machine else { return };
        let agent = day.agent().clone();
        let effects = day.effects(now);
        for effect in effects {
            if !self.is_published_or_claim(journal, effect.after_seq) {
                continue;
            }
            match effect.effect {
                AgentEffect::AnnounceSignedIn(mut available) => {
                    available.idle_since =
                        available.idle_since.shifted(self.clock_offset - journal.clock_offset);
                    let content = NoteContent::Announce(available.clone());
                    self.announce_to_matchmaker(
                        journal,
                        content,
                        ToMatchmaker::Announce(agent.clone(), available),
                    );
                }
                AgentEffect::AnnounceSignedOut => {
                    if journal.is_announced {
                        journal.is_announced =
                            !self.notify_matchmaker(ToMatchmaker::SignedOut(agent.clone()));
                        journal.last_notes.remove(&NoteTopic::Matchmaker);
                    }
                }
                AgentEffect::NotifySession { session, message } => {
                    let message = shift_deadline(message, self.clock_offset - journal.clock_offset);
                    if self.should_send(
                        journal,
                        NoteTopic::Reservation(session, message.reservation()),
                        NoteContent::ToSession(message.clone()),
                    ) {
                        self.services
                            .local_shards
                            .notify_session(session, ToSession::Agent(agent.clone(), message));
                    }
                }
                AgentEffect::CheckReservation { session, message } => {
                    if self
                        .should_send_check(journal, NoteTopic::LivenessCheck(session, message.reservation()))
                    {
                        self.services
                            .local_shards
                            .notify_session(session, ToSession::Agent(agent.clone(), message));
                    }
                }
                AgentEffect::ArchiveDay => self.start_archiving(journal),
            }
        }
    }

    /// Whether the event that an effect depends on is published. If it was only adopted, this sends the claim.
    fn is_published_or_claim(&mut self, journal: &mut OpenJournal, after: Seq) -> bool {
        let is_published = after <= journal.window.published();
        if !is_published {
            self.ensure_claimed(journal);
        }
        is_published
    }

    /// Whether to send an unanswered message now: it is new, or was last sent long enough ago.
    fn should_send(&mut self, journal: &mut OpenJournal, topic: NoteTopic, content: NoteContent) -> bool {
        let now = self.now();
        let interval_ms = match topic {
            // The matchmaker never replies. It only loses its state with its node, and then its successor is
            // notified.
            NoteTopic::Matchmaker | NoteTopic::Consult(_) => limits::ANNOUNCE_INTERVAL_MS,
            // An alert is answered only if the agent is signed out, and may last an hour.
            NoteTopic::Alert(..) => limits::ANNOUNCE_INTERVAL_MS,
            NoteTopic::Command(..)
            | NoteTopic::Invite(_)
            | NoteTopic::Reservation(..)
            | NoteTopic::LivenessCheck(..) => limits::RESEND_INTERVAL_MS,
        };
        if journal
            .last_notes
            .get(&topic)
            .is_some_and(|(at, before)| *before == content && now < at.plus(interval_ms))
        {
            return false;
        }
        if journal.last_notes.len() > limits::TRACKED_SENDS_MAX {
            journal.last_notes.retain(|_, (at, _)| now < at.plus(limits::ANNOUNCE_INTERVAL_MS));
        }
        journal.last_notes.insert(topic, (now, content));
        true
    }

    /// Like [`Self::should_send`] for a message that nothing waits for: rarely, and not immediately.
    fn should_send_check(&self, journal: &mut OpenJournal, topic: NoteTopic) -> bool {
        let now = self.now();
        let (last, _) = journal.last_notes.entry(topic.clone()).or_insert((now, NoteContent::Once));
        let due = now >= last.plus(limits::RESERVATION_CHECK_INTERVAL_MS);
        if due {
            *last = now;
        }
        due
    }

    pub(super) fn next_resend_at(&self, journal: &OpenJournal) -> Option<Time> {
        let now = self.now();
        if journal.gauge.is_quarantined() {
            return None;
        }
        match &journal.machine {
            Machine::Session(session, _) => {
                let pending = journal.is_announced
                    || !session.effects().is_empty()
                    || session.pending_identification().is_some();
                pending.then(|| now.plus(limits::RESEND_INTERVAL_MS))
            }
            Machine::Agent(day, _) => {
                let effects = day.effects(self.time_of(journal));
                effects.iter().filter_map(|effect| resend_at(journal, effect, now)).min()
            }
        }
    }

    /// Stores which day of an agent is the current one, so that it can be found by the agent's name.
    pub(super) fn store_current_day(&mut self, journal: &OpenJournal) {
        let JournalId::Agent(agent, run) = &journal.id else { return };
        let row = put_head(&JournalId::Agent(agent.clone(), 0), run.to_be_bytes().to_vec(), i64::from(*run));
        // If this write is lost, a reader finds the day by reading the days in order.
        self.write_best_effort(vec![row]);
    }
}

/// The message with its deadline shifted by `millis`. Journals exchange deadlines in wall-clock time.
pub(super) fn shift_deadline(mut message: FromAgent, millis: i64) -> FromAgent {
    match &mut message {
        FromAgent::Reserved { deadline, .. } => *deadline = deadline.shifted(millis),
        FromAgent::GaveUp { .. }
        | FromAgent::CheckHeld { .. }
        | FromAgent::SignedOut { .. }
        | FromAgent::Absent { .. }
        | FromAgent::CommandDone { .. } => {}
    }
    message
}

/// When an effect of an agent's journal must be resent if it stays unanswered.
fn resend_at(journal: &OpenJournal, effect: &PendingAgentEffect, now: Time) -> Option<Time> {
    let soon = || now.plus(limits::RESEND_INTERVAL_MS);
    match &effect.effect {
        AgentEffect::NotifySession { .. } | AgentEffect::ArchiveDay => Some(soon()),
        AgentEffect::CheckReservation { session, message } => {
            let last = journal.last_notes.get(&NoteTopic::LivenessCheck(*session, message.reservation()));
            Some(last.map_or_else(soon, |(at, _)| at.plus(limits::RESERVATION_CHECK_INTERVAL_MS)))
        }
        // It may have been lost, and nothing else tells the matchmaker that the agent is available.
        AgentEffect::AnnounceSignedIn(_) => {
            let last = journal.last_notes.get(&NoteTopic::Matchmaker);
            Some(last.map_or_else(soon, |(at, _)| at.plus(limits::ANNOUNCE_INTERVAL_MS)))
        }
        AgentEffect::AnnounceSignedOut => journal.is_announced.then(soon),
    }
}

/// A session's invitations and alerts, which go straight to one agent's journal. Their times are converted
/// to the wall clock.
impl Worker {
    fn send_invitation(
        &mut self,
        journal: &mut OpenJournal,
        agent: &AgentId,
        mut invitation: ConsultInvitation,
    ) {
        let Some(session) = journal.session().map(|session| session.id()) else { return };
        if self.should_send(journal, NoteTopic::Invite(invitation.reservation), NoteContent::Once) {
            invitation.deadline = invitation.deadline.shifted(self.clock_offset - journal.clock_offset);
            let input = AgentInput::Invite { session, invitation };
            self.services.local_shards.notify_agent(agent, ToAgent::Command(session, input));
        }
    }

    fn send_alert(&mut self, journal: &mut OpenJournal, agent: &AgentId, mut alert: Alert) {
        if !self.should_send(journal, NoteTopic::Alert(alert.seq, agent.clone()), NoteContent::Once) {
            return;
        }
        let Some(session) = journal.session() else { return };
        alert.route_at = alert.route_at.shifted(self.clock_offset - journal.clock_offset);
        let customer = session.parties().find(|(party, _)| party.role == Role::Customer);
        let nick = customer.map(|(party, _)| party.nick.clone());
        let input = AgentInput::Alert(WorkbinAlert { session: session.id(), alert, nick });
        self.services.local_shards.notify_agent(agent, ToAgent::Command(session.id(), input));
    }
}
