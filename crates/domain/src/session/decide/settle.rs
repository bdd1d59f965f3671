//! Extends a decision with its consequences: repeatedly adds the next change that the session's state or its
//! flow requires, until no change is required. These changes depend only on the state, not on the last event.
//! A torn write or a takeover can leave a decision's events only partly stored. The owner then derives the
//! missing changes from the stored state, and so completes that decision.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Role, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};
use holdfast_config::center::{Monitoring, ServiceText};
use holdfast_config::flow::{self, Command};

use super::action::ActionMove;
use super::consult::ConsultMove;
use super::inbox::InboxMove;
use super::messaging::notify::EmailMove;
use super::wake::WakeMove;
use super::{DecisionBuilder, custom_flow};
use crate::session::event::{
    Actor, AfterLeave, CloseReason, ConcludeReason, DeliveryRecorded, EventKind, LeaveReason, OfferEnd,
    Party, StepState, StopReason,
};
use crate::session::{DecisionContext, Deferral, Phase, Present, Session, Work};

/// The userdata key that is set while a supervisor monitors silently.
const MONITORED: &str = "system.monitored";

/// The flow's nickname in the conversation.
const FLOW_NICK: &str = "Service";

/// One change that the current state requires.
pub(super) enum Next<'a> {
    Action(ActionMove),
    Close(CloseReason),
    /// The assigned agent is not present, so their assignment ends.
    Lose(Work),
    Withdraw,
    Consult(ConsultMove),
    Leave(PartyId),
    /// The configuration now requires another queue or priority.
    Move {
        queue: String,
        priority: i32,
    },
    /// The tags of a waiting conversation give another priority.
    Prioritize,
    /// Silent monitoring has started or stopped.
    Watched(bool),
    Flow(Command<'a>),
    /// What a custom flow does next.
    CustomFlow(custom_flow::Move),
    Wake(WakeMove),
    Inbox(InboxMove),
    CancelCompletion,
    Defer(Deferral),
    /// Too many outgoing messages are waiting for delivery on the channel, so the newest message is recorded
    /// as failed.
    Undeliverable(Box<DeliveryRecorded>),
    Email(EmailMove),
}

impl Session {
    /// The next change that the state requires. If a decision was only partly stored, a session may need
    /// changes even without new input.
    pub(super) fn next_move<'a>(&self, rules: &DecisionContext<'a>) -> Option<Next<'a>> {
        if let Some(next) = self.action_move(rules) {
            return Some(Next::Action(next));
        }
        let rule = match self.phase {
            Phase::NotCreated | Phase::Stopped => return None,
            Phase::Online => self
                .turn_away_blocked()
                .or_else(|| self.keep_alive(rules))
                .or_else(|| self.consult_move().map(Next::Consult)),
            Phase::Offline => self.consult_move().map(Next::Consult).or_else(|| self.wind_up(rules)),
        };
        rule.or_else(|| self.watched(rules))
            .or_else(|| self.excess_message().map(|record| Next::Undeliverable(Box::new(record))))
            .or_else(|| self.deferral_due(rules).map(Next::Defer))
            .or_else(|| self.step(rules).filter(|next| !self.waits_for_contact(next, rules)))
            .or_else(|| self.inbox_move(rules).map(Next::Inbox))
            .or_else(|| self.has_outdated_priority(rules).then_some(Next::Prioritize))
            .or_else(|| {
                let is_outdated = self.completion()?.is_interrupted || self.check_may_close(None).is_err();
                is_outdated.then_some(Next::CancelCompletion)
            })
            .or_else(|| self.email_move(rules).map(Next::Email))
    }

    /// The next change that an open chat requires, if any.
    fn keep_alive<'a>(&self, rules: &DecisionContext<'a>) -> Option<Next<'a>> {
        let forced = match self.after_leave {
            AfterLeave::Keep => false,
            AfterLeave::CloseIfNoAgent => !self.served_but(None),
            AfterLeave::Close => true,
        };
        if forced {
            return Some(Next::Close(CloseReason::AfterLeave));
        }
        if self.empty() || self.is_canceled_forward() {
            return Some(Next::Close(CloseReason::Empty));
        }
        // End the assignment of an agent who is no longer in the chat, so that the customer is not stranded.
        let is_lost = |work: &&Work| self.has_customer() && self.party_of(&work.agent).is_none();
        let lost = self.line.work.as_ref().filter(is_lost);
        if lost.is_some() && self.is_unused_reopening() {
            return Some(Next::Close(CloseReason::Empty));
        }
        lost.map(|work| Next::Lose(work.clone())).or_else(|| self.requeue_for_configuration(rules))
    }

    /// Moves a waiting customer to another queue or priority when the configuration changes. The customer
    /// belongs in the service's queue, unless they were transferred to another queue that still exists. The
    /// customer gets the priority of the queue in which they belong. The customer is not moved while an offer
    /// to an agent is open.
    fn requeue_for_configuration<'a>(&self, rules: &DecisionContext<'a>) -> Option<Next<'a>> {
        let place = self.line.place.as_ref().filter(|_| self.line.waiting && self.line.offer.is_none())?;
        // A flow keeps the queue of its step, unless a rule has replaced it.
        if self.flow_position(rules).is_some()
            && (self.line.sent || self.routed(&place.queue, rules) == place.queue)
        {
            return None;
        }
        let queues = &rules.center.queues;
        let is_sent = self.line.sent && queues.contains_key(&place.queue);
        let queue = if is_sent { &place.queue } else { self.routed(&rules.service.queue, rules) };
        let priority = queues.get(queue)?.priority;
        let is_right =
            place.queue == queue && place.priority == priority && self.has_current_requirements(queue, rules);
        (!is_right).then(|| Next::Move { queue: queue.to_owned(), priority })
    }

    /// Tells agents about silent monitoring, if the conversation's unit has the setting
    /// [`Monitoring::Shown`].
    fn watched<'a>(&self, rules: &DecisionContext<'_>) -> Option<Next<'a>> {
        let unit = rules.center.units.get(self.unit())?;
        if self.phase != Phase::Online || unit.monitoring != Monitoring::Shown {
            return None;
        }
        let is_watched = self
            .present
            .iter()
            .any(|here| here.party.role == Role::Supervisor && here.party.audience == Audience::Supervisors);
        (is_watched != self.data.contains_key(MONITORED)).then_some(Next::Watched(is_watched))
    }

    /// The next change that a closed chat requires, if any.
    fn wind_up<'a>(&self, rules: &DecisionContext<'_>) -> Option<Next<'a>> {
        if self.line.offer.is_some() && !self.follows_up(rules) {
            return Some(Next::Withdraw);
        }
        // A bot account has nothing to wrap up, so end its assignment at once to free its capacity.
        let is_bots = |work: &&Work| rules.is_bot(&work.agent) && !self.follows_up(rules);
        if let Some(work) = self.line.work.as_ref().filter(is_bots) {
            return Some(Next::Lose(work.clone()));
        }
        // All parties leave. The exception is an unfinished custom flow, because the flow may still send
        // messages.
        let goes_on = self.flow_position(rules).is_some_and(|position| position.place.is_some())
            || self.starts_after_chat(rules);
        let leaves = |here: &&Present| !goes_on || here.party.role != Role::Flow;
        self.present.iter().find(leaves).map(|here| Next::Leave(here.party.id))
    }

    /// Whether the session's current queue or its service's queue still exists.
    pub(super) fn has_queue(&self, rules: &DecisionContext<'_>) -> bool {
        let place = self.line.place.as_ref().map(|place| &place.queue);
        place.into_iter().chain([&rules.service.queue]).any(|queue| rules.center.queues.contains_key(queue))
    }

    /// The flow's next command, if any.
    pub(super) fn step<'a>(&self, rules: &DecisionContext<'a>) -> Option<Next<'a>> {
        if self.paused().is_some() {
            return self.wake_move().map(Next::Wake);
        }
        if let Some(position) = self.flow_position(rules) {
            let closing = || {
                let is_queued = self.phase == Phase::Online && self.line.waiting && !self.served_but(None);
                is_queued.then(|| flow::at_closing(self.facts(rules), &self.world(rules))).flatten()
            };
            return self
                .custom_move(position, rules)
                .map(Next::CustomFlow)
                .or_else(|| closing().map(Next::Flow));
        }
        if self.starts_after_chat(rules) {
            return Some(Next::CustomFlow(custom_flow::Move::On));
        }
        let at = self.flow.as_ref().map(|at| match at.own {
            None => flow::At { step: &at.step, begun: at.begun, has_sent: at.has_sent },
            // The step was removed from the configuration. Continue after the greeting of the built-in flow,
            // so that the customer is not stranded.
            Some(_) => flow::At { step: "greet", begun: false, has_sent: false },
        });
        flow::next(at, self.facts(rules), &self.world(rules)).map(Next::Flow)
    }

    /// The state of the service and of the queue that the conversation is heading for. With a custom flow,
    /// the opening hours apply unless the flow checks them itself.
    /// Where the hours do not apply, the service counts as open.
    pub(super) fn world<'a>(&self, rules: &DecisionContext<'a>) -> flow::World<'a> {
        let features = rules.features();
        let ignores_hours = |position: custom_flow::FlowPosition<'_>| {
            rules.service.hours.as_ref().is_some_and(|it| position.flow.checks_hours(it))
        };
        let heading = match self.custom_step(rules) {
            Some(Step { verb: StepAction::Queue(line), .. }) => &line.queue,
            Some(_) | None => &rules.service.queue,
        };
        let heading = rules.center.queues.get_key_value(self.routed(heading, rules));
        let (queue, (waiting, staffed)) = match heading.filter(|(name, _)| **name != rules.service.queue) {
            Some((name, queue)) => (queue, rules.queues.queue(name)),
            None => (rules.queue, (rules.waiting, rules.staffed)),
        };
        flow::World {
            service: rules.service,
            queue,
            open: rules.open || self.flow_position(rules).is_some_and(ignores_hours),
            staffed,
            waiting,
            gone: !self.has_queue(rules),
            takes_messages: features.leave_message,
        }
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn settle(&mut self) {
        while self.drafts.len() < limits::DECISION_EVENTS {
            self.file_machine_mail();
            let Some(next) = self.state.next_move(self.rules) else { return };
            match next {
                Next::Action(next) => self.move_action(next),
                Next::Close(why) => self.system(Audience::All, EventKind::Closed { why, verdict: None }),
                Next::Lose(Work { reservation, agent }) => {
                    let why = ConcludeReason::Left;
                    self.system(Audience::Staff, EventKind::Concluded { reservation, agent, why });
                }
                Next::Withdraw => self.withdraw(OfferEnd::Withdrawn),
                Next::Consult(next) => self.move_consult(next),
                Next::Leave(party) => self.end_stay(party),
                Next::Move { queue, priority } => self.wait_in(queue, priority),
                Next::Prioritize => self.requeue_with_priority(),
                Next::Watched(is_watched) => self.record_monitoring(is_watched),
                Next::Flow(command) => self.perform(command),
                Next::CustomFlow(next) => self.perform_move(next),
                Next::Wake(next) => self.perform_wake(next),
                Next::Inbox(next) => self.move_inbox(next),
                Next::CancelCompletion => self.cancel_completion(Actor::System),
                Next::Defer(why) => self.defer(why),
                Next::Undeliverable(record) => self.record_delivery(*record, None),
                Next::Email(next) => self.move_email(next),
            }
        }
    }

    /// Records the start or end of monitoring as userdata, so that participants who join later can see it.
    fn record_monitoring(&mut self, is_watched: bool) {
        let key = MONITORED.to_owned();
        let what = if is_watched {
            EventKind::Data { set: BTreeMap::from([(key, "yes".to_owned())]), removed: Vec::new() }
        } else {
            EventKind::Data { set: BTreeMap::new(), removed: vec![key] }
        };
        self.system(Audience::Staff, what);
    }

    /// Removes a party from the closed chat.
    pub(super) fn end_stay(&mut self, party: PartyId) {
        let idle = self.state.closed.is_some_and(|closed| closed.why == CloseReason::Idle);
        let reason = if idle { LeaveReason::Idle } else { LeaveReason::Closed };
        self.party_event(party, EventKind::Left { party, reason, then: AfterLeave::Keep });
    }

    pub(super) fn perform(&mut self, command: Command<'_>) {
        match command {
            Command::Begin(step) => self.at_step(step.to_owned(), StepState::Begun),
            Command::Done(result) => {
                let step = self.state.flow.as_ref().map(|at| at.step.clone()).unwrap_or_default();
                self.at_step(step, StepState::Done(result.to_owned()));
            }
            Command::Say(text) => {
                // If the greeting renders as an empty text, nothing is sent. End the step in that case.
                // Otherwise the flow would retry the greeting forever.
                if !self.send_service_text(text) && text == ServiceText::Greeting {
                    self.perform(Command::Done("greeted"));
                }
            }
            Command::PromiseReply => self.promise_reply(),
            Command::Queue { queue, priority } => self.queue(queue, priority),
            Command::Close => {
                self.system(Audience::All, EventKind::Closed { why: CloseReason::Flow, verdict: None })
            }
            Command::LetGo(text) => {
                self.send_service_text(text);
                self.system(Audience::All, EventKind::Closed { why: CloseReason::Flow, verdict: None });
            }
            Command::Stop => self.system(Audience::Staff, EventKind::Stopped { why: StopReason::Done }),
        }
    }

    pub(super) fn promise_reply(&mut self) {
        let text = self.closed_text();
        self.send_notice(ServiceText::ClosedReply, &text);
    }

    fn at_step(&mut self, step: String, state: StepState) {
        self.at_step_for(Audience::Staff, step, state);
    }

    pub(super) fn at_step_for(&mut self, audience: Audience, step: String, state: StepState) {
        let by = self.state.flow_party().map_or(Actor::System, Actor::Party);
        self.push(by, audience, EventKind::Step { step, state });
    }

    /// Sends a message as the flow. The flow joins as a visible party before its first message, so that the
    /// message has a named author.
    pub(super) fn say(&mut self, text: &str) {
        if !text.trim().is_empty() {
            self.by_flow(Audience::All, EventKind::message(text));
        }
    }

    /// Adds an event whose author is the flow.
    pub(super) fn by_flow(&mut self, audience: Audience, what: EventKind) {
        let party = self.state.flow_party().unwrap_or_else(|| {
            let id = PartyId(self.state.next_party);
            let nick = FLOW_NICK.to_owned();
            let party =
                Party { id, role: Role::Flow, nick, agent: None, audience: Audience::All, holder: None };
            self.system(Audience::All, EventKind::Joined(party));
            id
        });
        let audience = if self.is_survey_shown_elsewhere() { Audience::Nobody } else { audience };
        self.push(Actor::Party(party), audience, what);
    }

    /// Puts the customer in `queue`. A customer who has waited before gets their previous queue and priority
    /// instead.
    fn queue(&mut self, queue: &str, priority: i32) {
        let (queue, priority) = match &self.state.line.place {
            Some(place) => (place.queue.clone(), place.priority),
            None => (self.state.routed(queue, self.rules).to_owned(), priority),
        };
        self.wait_in(queue, priority);
    }

    /// Puts the customer in `queue`. The customer keeps their original wait start time, even after moving
    /// from another queue.
    pub(super) fn wait_in(&mut self, queue: String, priority: i32) {
        let since = self.state.line.place.as_ref().map_or(self.now, |place| place.since);
        let prefer = self.state.return_preference().or_else(|| self.state.returning_preference(self.rules));
        let queued = self.queued(queue, priority, since, prefer);
        self.system(Audience::All, queued);
    }
}

impl Session {
    pub(super) fn flow_party(&self) -> Option<PartyId> {
        self.present.iter().find(|here| here.party.role == Role::Flow).map(|here| here.party.id)
    }

    fn facts(&self, rules: &DecisionContext<'_>) -> flow::Facts {
        let sent_at = self.flow.as_ref().map_or(Time(0), |at| at.sent_at);
        flow::Facts {
            online: self.phase == Phase::Online,
            customer: self.has_customer(),
            queued: self.line.waiting,
            offered: self.line.offer.is_some(),
            was_notified: sent_at.plus(limits::CLOSING_NOTICE_GAP) >= rules.closed_at
                || self.is_back_by_due_time(),
            resumed: self.line.place.is_some(),
            served: self.served_but(None),
            assigned: self.line.work.is_some(),
            deferred: self.deferral().is_some(),
            needs_message: self.needs_message_to_queue(),
            settled: self.line.outbox.is_empty()
                && (self.phase == Phase::Online || self.open_action().is_none())
                && (self.phase == Phase::Online || !self.awaits_deliveries())
                && (self.phase == Phase::Online || self.stop_delayed_until(rules).is_none())
                && (self.phase == Phase::Online || !self.has_pending_attachments())
                && (self.phase == Phase::Online || !self.awaits_directory()),
        }
    }
}
