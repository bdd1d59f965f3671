//! Extends a decision with its consequences: repeatedly adds the next change that the session's state or its
//! flow requires, until no change is required. These changes depend only on the state, not on the last event.
//! A torn write or a takeover can leave a decision's events only partly stored. The owner then derives the
//! missing changes from the stored state, and so completes that decision.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Role, Time};
use holdfast_config::center::{Monitoring, ServiceText};
use holdfast_config::flow::{self, Command};

use super::action::ActionMove;
use super::consult::ConsultMove;
use super::inbox::InboxMove;
use super::messaging::notify::EmailTargetChange;
use super::wake::WakeMove;
use super::{DecisionBuilder, custom_flow};
use crate::session::event::{
    Actor, AfterLeave, CloseReason, ConcludeReason, DeliveryRecorded, EventKind, LeaveReason, OfferEnd,
    Party, StepState, StopReason,
};
use crate::session::{AcceptedOffer, DecisionContext, Deferral, Phase, PresentParty, Session};

/// The userdata key that is set while a supervisor monitors silently.
const MONITORED_KEY: &str = "system.monitored";

const FLOW_NICK: &str = "Service";

pub(super) enum NextChange<'a> {
    Action(ActionMove),
    Close(CloseReason),
    /// The assigned agent is not present, so their assignment ends.
    EndAssignment(AcceptedOffer),
    WithdrawOffer,
    Consult(ConsultMove),
    Leave(PartyId),
    /// The configuration now requires another queue or priority.
    Requeue {
        queue: String,
        priority: i32,
    },
    /// The tags of a waiting conversation give another priority.
    Reprioritize,
    MonitoringChanged(bool),
    Flow(Command<'a>),
    CustomFlow(custom_flow::FlowMove),
    Wake(WakeMove),
    Inbox(InboxMove),
    CancelCompletion,
    Defer(Deferral),
    /// Too many outgoing messages are waiting for delivery on the channel, so the newest message is recorded
    /// as failed.
    Undeliverable(Box<DeliveryRecorded>),
    EmailTarget(EmailTargetChange),
}

impl Session {
    /// The next change that the state requires. If a decision was only partly stored, a session may need
    /// changes even without new input.
    pub(super) fn next_change<'a>(&self, rules: &DecisionContext<'a>) -> Option<NextChange<'a>> {
        if let Some(next) = self.next_action_move(rules) {
            return Some(NextChange::Action(next));
        }
        let rule = match self.phase {
            Phase::NotCreated | Phase::Stopped => return None,
            Phase::Online => self
                .close_if_blocked()
                .or_else(|| self.open_chat_change(rules))
                .or_else(|| self.next_consult_move().map(NextChange::Consult)),
            Phase::Offline => {
                self.next_consult_move().map(NextChange::Consult).or_else(|| self.closed_chat_change(rules))
            }
        };
        rule.or_else(|| self.monitoring_change(rules))
            .or_else(|| {
                self.excess_message_failure().map(|record| NextChange::Undeliverable(Box::new(record)))
            })
            .or_else(|| self.required_deferral(rules).map(NextChange::Defer))
            .or_else(|| self.next_flow_command(rules).filter(|next| !self.waits_for_contact(next, rules)))
            .or_else(|| self.next_inbox_move(rules).map(NextChange::Inbox))
            .or_else(|| self.has_outdated_priority(rules).then_some(NextChange::Reprioritize))
            .or_else(|| {
                let is_outdated = self.completion()?.is_interrupted || self.check_may_close(None).is_err();
                is_outdated.then_some(NextChange::CancelCompletion)
            })
            .or_else(|| self.next_email_target_change(rules).map(NextChange::EmailTarget))
    }

    fn open_chat_change<'a>(&self, rules: &DecisionContext<'a>) -> Option<NextChange<'a>> {
        let forced = match self.after_leave {
            AfterLeave::Keep => false,
            AfterLeave::CloseIfNoAgent => !self.has_serving_party_except(None),
            AfterLeave::Close => true,
        };
        if forced {
            return Some(NextChange::Close(CloseReason::AfterLeave));
        }
        if self.has_no_parties_left() || self.is_canceled_forward() {
            return Some(NextChange::Close(CloseReason::NoPartiesLeft));
        }
        // End the assignment of an agent who is no longer in the chat, so that the customer is not stranded.
        let is_lost = |work: &&AcceptedOffer| self.has_customer() && self.party_of(&work.agent).is_none();
        let lost = self.routing.assignment.as_ref().filter(is_lost);
        if lost.is_some() && self.is_unused_reopening() {
            return Some(NextChange::Close(CloseReason::NoPartiesLeft));
        }
        lost.map(|work| NextChange::EndAssignment(work.clone()))
            .or_else(|| self.requeue_for_configuration(rules))
    }

    /// Moves a waiting customer to another queue or priority when the configuration changes. The customer
    /// belongs in the service's queue, unless they were transferred to another queue that still exists. The
    /// customer gets the priority of the queue in which they belong. The customer is not moved while an offer
    /// to an agent is open.
    fn requeue_for_configuration<'a>(&self, rules: &DecisionContext<'a>) -> Option<NextChange<'a>> {
        let entry = self
            .routing
            .queue_entry
            .as_ref()
            .filter(|_| self.routing.is_waiting && self.routing.offer.is_none())?;
        // A flow keeps the queue of its step, unless a rule has replaced it.
        if self.flow_position(rules).is_some()
            && (self.routing.is_transferred
                || self.routed_queue(self.requested_queue(&entry.queue, rules), rules) == entry.queue)
        {
            return None;
        }
        let queues = &rules.center.queues;
        let is_sent = self.routing.is_transferred && queues.contains_key(&entry.queue);
        let queue = if is_sent { &entry.queue } else { self.routed_queue(&rules.service.queue, rules) };
        let priority = queues.get(queue)?.priority;
        let is_right =
            entry.queue == queue && entry.priority == priority && self.has_current_requirements(queue, rules);
        (!is_right).then(|| NextChange::Requeue { queue: queue.to_owned(), priority })
    }

    /// Tells agents about silent monitoring, if the conversation's unit has the setting
    /// [`Monitoring::Shown`].
    fn monitoring_change<'a>(&self, rules: &DecisionContext<'_>) -> Option<NextChange<'a>> {
        let unit = rules.center.units.get(self.unit())?;
        if self.phase != Phase::Online || unit.monitoring != Monitoring::Shown {
            return None;
        }
        let is_watched = self
            .present
            .iter()
            .any(|here| here.party.role == Role::Supervisor && here.party.audience == Audience::Supervisors);
        (is_watched != self.data.contains_key(MONITORED_KEY))
            .then_some(NextChange::MonitoringChanged(is_watched))
    }

    fn closed_chat_change<'a>(&self, rules: &DecisionContext<'_>) -> Option<NextChange<'a>> {
        if self.routing.offer.is_some() && !self.is_in_follow_up_step(rules) {
            return Some(NextChange::WithdrawOffer);
        }
        // A bot account has nothing to wrap up, so end its assignment at once to free its capacity.
        let is_bots = |work: &&AcceptedOffer| rules.is_bot(&work.agent) && !self.is_in_follow_up_step(rules);
        if let Some(work) = self.routing.assignment.as_ref().filter(is_bots) {
            return Some(NextChange::EndAssignment(work.clone()));
        }
        // All parties leave. The exception is an unfinished custom flow, because the flow may still send
        // messages.
        let goes_on = self.flow_position(rules).is_some_and(|position| position.step_index.is_some())
            || self.is_after_chat_flow_due(rules);
        let leaves = |here: &&PresentParty| !goes_on || here.party.role != Role::Flow;
        self.present.iter().find(leaves).map(|here| NextChange::Leave(here.party.id))
    }

    /// Whether the session's current queue or its service's queue still exists.
    pub(super) fn has_configured_queue(&self, rules: &DecisionContext<'_>) -> bool {
        let entry = self.routing.queue_entry.as_ref().map(|entry| &entry.queue);
        entry.into_iter().chain([&rules.service.queue]).any(|queue| rules.center.queues.contains_key(queue))
    }

    pub(super) fn next_flow_command<'a>(&self, rules: &DecisionContext<'a>) -> Option<NextChange<'a>> {
        if self.paused_parking().is_some() {
            return self.wake_move().map(NextChange::Wake);
        }
        if let Some(position) = self.flow_position(rules) {
            let closing = || {
                let is_queued = self.phase == Phase::Online
                    && self.routing.is_waiting
                    && !self.has_serving_party_except(None);
                is_queued
                    .then(|| flow::after_hours_command(self.flow_facts(rules), &self.flow_environment(rules)))
                    .flatten()
            };
            return self
                .next_flow_move(position, rules)
                .map(NextChange::CustomFlow)
                .or_else(|| closing().map(NextChange::Flow));
        }
        if self.is_after_chat_flow_due(rules) {
            return Some(NextChange::CustomFlow(custom_flow::FlowMove::Advance));
        }
        let at = self.flow.as_ref().map(|at| match at.custom_step {
            None => flow::Position {
                step: &at.step,
                is_in_step: at.is_in_step,
                has_sent_message: at.has_sent_message,
            },
            // The step was removed from the configuration. Continue after the greeting of the built-in flow,
            // so that the customer is not stranded.
            Some(_) => flow::Position { step: "greet", is_in_step: false, has_sent_message: false },
        });
        flow::next(at, self.flow_facts(rules), &self.flow_environment(rules)).map(NextChange::Flow)
    }

    /// The state of the service and of the queue that the conversation is heading for. With a custom flow,
    /// the opening hours apply unless the flow checks them itself.
    /// Where the hours do not apply, the service counts as open.
    pub(super) fn flow_environment<'a>(&self, rules: &DecisionContext<'a>) -> flow::Environment<'a> {
        let features = rules.features();
        let ignores_hours = |position: custom_flow::FlowPosition<'_>| {
            rules.service.hours.as_ref().is_some_and(|it| position.flow.checks_hours(it))
        };
        let heading = self.step_queue(rules).unwrap_or(&rules.service.queue);
        let heading = rules.center.queues.get_key_value(self.routed_queue(heading, rules));
        let (queue, (others_waiting, is_staffed)) =
            match heading.filter(|(name, _)| **name != rules.service.queue) {
                Some((name, queue)) => (queue, rules.queues.length_and_staffing(name)),
                None => (rules.service_queue, (rules.others_waiting, rules.is_staffed)),
            };
        flow::Environment {
            service: rules.service,
            queue,
            is_service_open: rules.is_service_open || self.flow_position(rules).is_some_and(ignores_hours),
            is_staffed,
            others_waiting,
            is_queue_removed: !self.has_configured_queue(rules),
            takes_messages: features.leave_message,
        }
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn settle(&mut self) {
        while self.drafts.len() < limits::DECISION_EVENTS_MAX {
            self.dismiss_machine_mail();
            let Some(next) = self.state.next_change(self.rules) else { return };
            match next {
                NextChange::Action(next) => self.move_action(next),
                NextChange::Close(reason) => {
                    self.push_system(Audience::All, EventKind::Closed { reason, verdict: None })
                }
                NextChange::EndAssignment(AcceptedOffer { reservation, agent }) => {
                    let reason = ConcludeReason::AgentLeft;
                    self.push_system(Audience::Staff, EventKind::Concluded { reservation, agent, reason });
                }
                NextChange::WithdrawOffer => self.withdraw_offer(OfferEnd::Withdrawn),
                NextChange::Consult(next) => self.move_consult(next),
                NextChange::Leave(party) => self.remove_after_close(party),
                NextChange::Requeue { queue, priority } => self.enqueue_keeping_wait(queue, priority),
                NextChange::Reprioritize => self.requeue_with_priority(),
                NextChange::MonitoringChanged(is_watched) => self.record_monitoring(is_watched),
                NextChange::Flow(command) => self.run_command(command),
                NextChange::CustomFlow(next) => self.perform_move(next),
                NextChange::Wake(next) => self.perform_wake(next),
                NextChange::Inbox(next) => self.move_inbox(next),
                NextChange::CancelCompletion => self.cancel_completion(Actor::System),
                NextChange::Defer(reason) => self.defer_reply(reason),
                NextChange::Undeliverable(record) => self.record_delivery(*record, None),
                NextChange::EmailTarget(next) => self.change_email_target(next),
            }
        }
    }

    /// Records the start or end of monitoring as userdata, so that participants who join later can see it.
    fn record_monitoring(&mut self, is_watched: bool) {
        let key = MONITORED_KEY.to_owned();
        let kind = if is_watched {
            EventKind::UserdataChanged { set: BTreeMap::from([(key, "yes".to_owned())]), removed: Vec::new() }
        } else {
            EventKind::UserdataChanged { set: BTreeMap::new(), removed: vec![key] }
        };
        self.push_system(Audience::Staff, kind);
    }

    pub(super) fn remove_after_close(&mut self, party: PartyId) {
        let idle = self.state.closed.is_some_and(|closed| closed.reason == CloseReason::Idle);
        let reason = if idle { LeaveReason::Idle } else { LeaveReason::ChatClosed };
        self.push_party_event(party, EventKind::Left { party, reason, then: AfterLeave::Keep });
    }

    pub(super) fn run_command(&mut self, command: Command<'_>) {
        match command {
            Command::EnterStep(step) => self.push_staff_step(step.to_owned(), StepState::BuiltInEntered),
            Command::LeaveStep(result) => {
                let step = self.state.flow.as_ref().map(|at| at.step.clone()).unwrap_or_default();
                self.push_staff_step(step, StepState::Done(result.to_owned()));
            }
            Command::SendText(text) => {
                // If the greeting renders as an empty text, nothing is sent. End the step in that case.
                // Otherwise the flow would retry the greeting forever.
                if !self.send_service_text(text) && text == ServiceText::Greeting {
                    self.run_command(Command::LeaveStep("greeted"));
                }
            }
            Command::PromiseReply => self.promise_reply(),
            Command::Queue { queue, priority } => self.enqueue(queue, priority),
            Command::CloseChat => self
                .push_system(Audience::All, EventKind::Closed { reason: CloseReason::Flow, verdict: None }),
            Command::SendAndClose(text) => {
                self.send_service_text(text);
                self.push_system(
                    Audience::All,
                    EventKind::Closed { reason: CloseReason::Flow, verdict: None },
                );
            }
            Command::Stop => {
                self.push_system(Audience::Staff, EventKind::Stopped { reason: StopReason::Done })
            }
        }
    }

    pub(super) fn promise_reply(&mut self) {
        let text = self.closed_text();
        self.send_notice(ServiceText::ClosedReply, &text);
    }

    fn push_staff_step(&mut self, step: String, state: StepState) {
        self.push_step(Audience::Staff, step, state);
    }

    pub(super) fn push_step(&mut self, audience: Audience, step: String, state: StepState) {
        let by = self.state.flow_party().map_or(Actor::System, Actor::Party);
        self.push(by, audience, EventKind::Step { step, state });
    }

    /// Sends a message as the flow. The flow joins as a visible party before its first message, so that the
    /// message has a named author.
    pub(super) fn send_as_flow(&mut self, text: &str) {
        if !text.trim().is_empty() {
            self.push_as_flow(Audience::All, EventKind::message(text));
        }
    }

    pub(super) fn push_as_flow(&mut self, audience: Audience, kind: EventKind) {
        let party = self.state.flow_party().unwrap_or_else(|| {
            let id = PartyId(self.state.next_party_id);
            let nick = FLOW_NICK.to_owned();
            let party = Party {
                id,
                role: Role::Flow,
                nick,
                agent: None,
                audience: Audience::All,
                invitation_holder: None,
            };
            self.push_system(Audience::All, EventKind::Joined(party));
            id
        });
        let audience = if self.is_survey_shown_elsewhere() { Audience::Nobody } else { audience };
        self.push(Actor::Party(party), audience, kind);
    }

    /// Puts the customer in `queue`. A customer who has waited before gets their previous queue and priority
    /// instead.
    fn enqueue(&mut self, queue: &str, priority: i32) {
        let (queue, priority) = match &self.state.routing.queue_entry {
            Some(entry) => (entry.queue.clone(), entry.priority),
            None => (self.state.routed_queue(queue, self.rules).to_owned(), priority),
        };
        self.enqueue_keeping_wait(queue, priority);
    }

    /// Puts the customer in `queue`. The customer keeps their original wait start time, even after moving
    /// from another queue.
    pub(super) fn enqueue_keeping_wait(&mut self, queue: String, priority: i32) {
        let since = self.state.routing.queue_entry.as_ref().map_or(self.now, |entry| entry.since);
        let prefer = self.state.return_preference().or_else(|| self.state.returning_preference(self.rules));
        let queued = self.queued_event(queue, priority, since, prefer);
        self.push_system(Audience::All, queued);
    }
}

impl Session {
    pub(super) fn flow_party(&self) -> Option<PartyId> {
        self.present.iter().find(|here| here.party.role == Role::Flow).map(|here| here.party.id)
    }

    fn flow_facts(&self, rules: &DecisionContext<'_>) -> flow::Facts {
        let sent_at = self.flow.as_ref().map_or(Time(0), |at| at.last_sent_at);
        flow::Facts {
            is_chat_open: self.phase == Phase::Online,
            has_customer: self.has_customer(),
            is_queued: self.routing.is_waiting,
            has_open_offer: self.routing.offer.is_some(),
            was_notified: sent_at.plus(limits::CLOSING_NOTICE_GAP_MS) >= rules.hours_ended_at
                || self.was_woken_by_due_time(),
            was_queued: self.routing.queue_entry.is_some(),
            has_visible_agent: self.has_serving_party_except(None),
            is_assigned: self.routing.assignment.is_some(),
            is_reply_promised: self.deferral().is_some(),
            awaits_message: self.needs_message_to_queue(),
            can_stop: self.routing.outbox.is_empty()
                && (self.phase == Phase::Online || self.open_action().is_none())
                && (self.phase == Phase::Online || !self.awaits_deliveries())
                && (self.phase == Phase::Online || self.stop_delayed_until(rules).is_none())
                && (self.phase == Phase::Online || !self.has_pending_attachments())
                && (self.phase == Phase::Online || !self.awaits_directory()),
        }
    }
}
