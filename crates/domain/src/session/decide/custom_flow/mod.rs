//! Runs a custom flow: decides when the current step ends and which step comes next. Between decisions, the
//! flow is always waiting in some step. The session's state alone determines whether that step is over.
//! Templates are rendered only when the flow performs a [`FlowMove`].

mod actions;
mod after_chat;
mod bot_notice;
mod outbound;
mod questions;
mod rating;
mod render;
mod step_transfer;
mod template_context;

use holdfast_base::types::{Audience, PartyId, Role, Time};
use holdfast_config::center::ServiceText;
use holdfast_config::center::flow::answers;
use holdfast_config::center::flow::steps::{Flow, Step, StepAction, WaitFor};

use super::DecisionBuilder;
use crate::session::event::{CloseReason, EventKind, StepEntry, StepState};
use crate::session::state::messaging::email::HANDED_OVER_RESULT;
use crate::session::{DecisionContext, Phase, SPAM_KEY, Session};

/// The default timeouts of an external call in milliseconds: first for a call during the chat, then for a
/// call after the chat.
const CALL_TIMEOUTS_MS: (u64, u64) = (10_000, 43_200_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FlowMove {
    Advance,
    /// Enter the `queue` step with this index and wait there. This move applies when the conversation is
    /// already queued or already has an agent.
    WaitInQueue(usize),
    /// The agent has left, so put the customer back in the queue.
    Requeue,
    /// The chat and its wrap-up have ended, so put the follow-up work in a queue.
    QueueFollowUp,
    /// An agent has joined, so remove the bot.
    RemoveBot,
    /// Hand the conversation over to an agent, because the flow's messages either fail to reach the customer
    /// or get no answer. The value is the index of the current step.
    HandOver(usize),
    EndStep(&'static str),
}

#[derive(Clone, Copy)]
pub(super) struct FlowPosition<'a> {
    pub(super) name: &'a str,
    pub(super) flow: &'a Flow,
    /// The index of the current step; `None` before the first step.
    pub(super) step_index: Option<usize>,
}

impl Session {
    /// The session's position in its custom flow. `None` means that the session uses the built-in flow, or
    /// that its current step was removed from the configuration.
    pub(super) fn flow_position<'a>(&self, rules: &DecisionContext<'a>) -> Option<FlowPosition<'a>> {
        let Some(at) = &self.flow else {
            let answers =
                || rules.center.flow(answers::FLOW_NAME).filter(|_| self.starts_with_answer_bot(rules));
            let (name, flow) = rules.center.chat_flow_of(rules.service).or_else(answers)?;
            return Some(FlowPosition { name, flow, step_index: None });
        };
        let (name, flow) = rules.center.flow(&at.custom_step.as_ref()?.flow)?;
        Some(FlowPosition { name, flow, step_index: Some(flow.step_index(&at.step)?) })
    }

    /// The custom step that the session has entered and not yet left.
    pub(crate) fn custom_step<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a Step> {
        let begun = self.flow.as_ref().is_some_and(|at| at.is_in_step);
        let position = self.flow_position(rules).filter(|_| begun)?;
        position.flow.steps.get(position.step_index?)
    }

    /// The flow's next move; `None` if the flow is waiting for an event or a deadline.
    pub(super) fn next_flow_move(
        &self,
        position: FlowPosition<'_>,
        rules: &DecisionContext<'_>,
    ) -> Option<FlowMove> {
        let FlowPosition { flow, step_index, .. } = position;
        let Some(step_index) = step_index else {
            // An agent joined the chat before the flow started.
            if self.phase == Phase::Online && self.has_serving_party_except(None) {
                return flow.step_on_agent_join(0).map(FlowMove::WaitInQueue);
            }
            return (self.phase == Phase::Offline || self.has_customer()).then_some(FlowMove::Advance);
        };
        let step = &flow.steps[step_index];
        let begun = self.flow.as_ref().is_some_and(|at| at.is_in_step) && !step.verb.is_instant();
        if self.phase == Phase::Offline {
            if !flow.is_after_chat(step_index) || !begun {
                return Some(FlowMove::Advance);
            }
            return match &step.verb {
                StepAction::Ask(_) if self.surveyed_party().is_none() => Some(FlowMove::EndStep("left")),
                StepAction::Queue(_) => self.follow_up_move(rules),
                StepAction::Wait(WaitFor::WrapUp) => {
                    self.routing.assignment.is_none().then_some(FlowMove::EndStep("done"))
                }
                StepAction::Pass
                | StepAction::Say(_)
                | StepAction::Set(_)
                | StepAction::Ask(_)
                | StepAction::Bot(_)
                | StepAction::Call(_)
                | StepAction::Mail(_)
                | StepAction::Wait(WaitFor::Millis(_))
                | StepAction::Close(_) => None,
            };
        }
        if !self.has_customer() {
            return None;
        }
        let is_queue = begun && matches!(step.verb, StepAction::Queue(_));
        match (self.has_or_awaits_agent(), is_queue) {
            (true, false) if position.name == answers::FLOW_NAME => Some(FlowMove::Advance),
            (true, false) => flow.step_on_agent_join(step_index).map(FlowMove::WaitInQueue),
            (true, true) if self.has_serving_party_except(None) && self.flow_bot_party().is_some() => {
                Some(FlowMove::RemoveBot)
            }
            (true, true) => self.is_queue_removed(rules).then_some(FlowMove::EndStep("timeout")),
            (false, true) if self.needs_message_to_queue() => None,
            (false, true) => Some(FlowMove::Requeue),
            (false, false) if self.is_flow_muted() => Some(FlowMove::HandOver(step_index)),
            // The step fails if its bot was removed.
            (false, false) if begun && matches!(step.verb, StepAction::Bot(_)) => {
                self.flow_bot_party().is_none().then_some(FlowMove::EndStep("failed"))
            }
            (false, false) => (!begun).then_some(FlowMove::Advance),
        }
    }

    /// The index of the current step, if that step waits for a reply by email and has no timeout of its own.
    /// Only `ask` and `bot` steps wait for replies.
    pub(super) fn ignored_email_step(&self, rules: &DecisionContext<'_>) -> Option<usize> {
        let step = self
            .custom_step(rules)
            .filter(|step| self.is_on_email() && step.within.is_none() && self.inbox().is_none())?;
        self.flow_position(rules)?
            .step_index
            .filter(|_| matches!(step.verb, StepAction::Ask(_) | StepAction::Bot(_)))
    }

    fn has_or_awaits_agent(&self) -> bool {
        self.has_serving_party_except(None)
            || self.routing.is_waiting
            || self.routing.offer.is_some()
            || self.routing.assignment.is_some()
    }

    pub(super) fn is_queue_removed(&self, rules: &DecisionContext<'_>) -> bool {
        let step_index = self
            .routing
            .queue_entry
            .as_ref()
            .filter(|_| self.routing.is_waiting && self.routing.offer.is_none());
        step_index.is_some_and(|step_index| !rules.center.queues.contains_key(&step_index.queue))
    }

    /// The customer who may answer a survey. Only a customer who was present when the chat ended qualifies.
    fn surveyed_party(&self) -> Option<PartyId> {
        let customer = self.past_parties.iter().rev().find(|gone| gone.role == Role::Customer)?;
        (customer.readable_until.is_none()
            && !self.messaging.inbound.is_superseded
            && self.data.get(SPAM_KEY).is_none_or(|value| value != "true"))
        .then_some(customer.id)
    }

    pub(super) fn may_answer_survey(&self, party: PartyId, rules: &DecisionContext<'_>) -> bool {
        let asks = || matches!(self.custom_step(rules), Some(Step { verb: StepAction::Ask(_), .. }));
        self.phase == Phase::Offline && self.surveyed_party() == Some(party) && asks()
    }

    /// The current step's deadline, and the result with which the step ends when the deadline passes.
    pub(crate) fn step_deadline(&self, rules: &DecisionContext<'_>) -> Option<(Time, &'static str)> {
        let step = self.custom_step(rules)?;
        let since = self.flow.as_ref()?.custom_step.as_ref()?.entered_at;
        match &step.verb {
            StepAction::Ask(_) => {
                let fallback = (self.phase == Phase::Offline).then(|| self.survey_wait_ms(rules));
                step.within.or(fallback).map(|millis| (since.plus(millis), "timeout"))
            }
            StepAction::Queue(_) if self.phase == Phase::Offline => {
                self.follow_up_deadline(step, since).map(|at| (at, "timeout"))
            }
            // The step does not time out while an offer to an agent is open.
            StepAction::Queue(_) => {
                let waits = self.routing.is_waiting
                    && self.routing.offer.is_none()
                    && !self.has_serving_party_except(None);
                self.wait_ends_at(step.within, rules).filter(|_| waits).map(|at| (at, "timeout"))
            }
            StepAction::Bot(_) => step.within.map(|millis| (since.plus(millis), "timeout")),
            StepAction::Call(_) | StepAction::Mail(_) => {
                let fallback =
                    if self.phase == Phase::Offline { CALL_TIMEOUTS_MS.1 } else { CALL_TIMEOUTS_MS.0 };
                Some((since.plus(step.within.unwrap_or(fallback)), "timeout"))
            }
            StepAction::Wait(WaitFor::Millis(millis)) => Some((since.plus(*millis), "done")),
            StepAction::Wait(WaitFor::WrapUp)
            | StepAction::Pass
            | StepAction::Say(_)
            | StepAction::Set(_)
            | StepAction::Close(_) => None,
        }
    }

    pub(super) fn announcement_due_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let Some(Step { verb: StepAction::Queue(queue_step), .. }) = self.custom_step(rules) else {
            return None;
        };
        let waits =
            self.routing.is_waiting && self.routing.offer.is_none() && !queue_step.announce.0.is_empty();
        let at = self.flow.as_ref().filter(|_| waits && !self.is_on_paid_channel(rules))?;
        if self.deferral().is_some() || self.is_on_email() {
            return None;
        }
        let announced_at =
            at.last_sent_at.max(at.custom_step.as_ref()?.entered_at).max(self.routing.unassigned_since);
        Some(announced_at.plus(queue_step.every))
    }
}

impl<'a> DecisionBuilder<'a> {
    pub(super) fn perform_move(&mut self, next: FlowMove) {
        match next {
            FlowMove::EndStep(result) => self.end_step(result),
            FlowMove::Advance => self.advance_flow(),
            FlowMove::QueueFollowUp => self.queue_follow_up(),
            FlowMove::RemoveBot => self.remove_bot(),
            FlowMove::HandOver(step_index) => {
                self.end_step(HANDED_OVER_RESULT);
                if let Some(position) = self.state.flow_position(self.rules) {
                    self.hand_over_question(position, step_index);
                }
            }
            FlowMove::WaitInQueue(step_index) => {
                self.remove_bot();
                if let Some(position) = self.state.flow_position(self.rules) {
                    self.push_entered(position, step_index, StepEntry::default());
                }
            }
            FlowMove::Requeue => {
                if self.state.deferral().is_none() {
                    self.send_service_text(ServiceText::Again);
                }
                if let Some(Step { verb: StepAction::Queue(queue_step), .. }) =
                    self.state.custom_step(self.rules)
                {
                    self.enqueue_for_step(queue_step);
                }
            }
        }
    }

    pub(super) fn end_step(&mut self, result: &str) {
        self.remove_bot();
        let asks =
            self.state.custom_step(self.rules).is_some_and(|step| matches!(step.verb, StepAction::Ask(_)));
        self.push_step(step_audience(asks), self.step_name(), StepState::Done(result.to_owned()));
    }

    /// Enters the next step whose condition holds. After the last step, the chat closes and the session
    /// continues as in the built-in flow.
    fn advance_flow(&mut self) {
        let Some(position) = self.state.flow_position(self.rules) else { return self.start_after_chat(None) };
        let flow = position.flow;
        let is_online = self.state.phase == Phase::Online;
        let next = match position.step_index {
            step_index
                if !is_online && !step_index.is_some_and(|step_index| flow.is_after_chat(step_index)) =>
            {
                return self.start_after_chat(Some(position));
            }
            None => {
                self.send_greeting(position);
                Some(0)
            }
            Some(step_index) => {
                let custom = self
                    .state
                    .flow
                    .as_ref()
                    .filter(|at| !at.is_in_step)
                    .and_then(|at| at.custom_step.as_ref());
                let result = custom.map_or("", |custom| &custom.result);
                if position.name == answers::FLOW_NAME && result != answers::SOLVED_RESULT {
                    return self.leave_answer_bot();
                }
                match (flow.is_unanswered(step_index, result), is_online) {
                    (true, true) => return self.hand_over_question(position, step_index),
                    (true, false) => flow.merge_step(step_index),
                    (false, _) => flow.next_step(step_index, result),
                }
            }
        };
        self.enter_first_matching_step(position, next);
    }

    /// Sends the service's greeting before the first step. The greeting is skipped if the first step is a
    /// queue and the service is closed. That step is about to tell the customer that the service is closed.
    fn send_greeting(&mut self, FlowPosition { flow, .. }: FlowPosition<'_>) {
        let queues_at_once = flow.steps.first().is_some_and(|step| matches!(step.verb, StepAction::Queue(_)));
        let is_closed = queues_at_once && !self.state.flow_environment(self.rules).is_service_open;
        if !is_closed && self.state.flow_party().is_none() {
            self.send_service_text(ServiceText::Greeting);
        }
    }

    /// Ends the current step with `result`, and continues at the service's `wake_step`. Returns false if the
    /// active configuration has no such step.
    pub(super) fn enter_wake_step(&mut self, result: &str) -> bool {
        let service = self.rules.service;
        let flows = &self.rules.center.flows;
        let Some((name, flow)) = service.flow.as_ref().and_then(|name| flows.get_key_value(name)) else {
            return false;
        };
        let step = service.asynchronous.wake_step.as_ref().and_then(|step| flow.step_index(step));
        // When the business sends the first message on a channel, the conversation is parked (set aside)
        // before its flow begins. Such a conversation has no step to end. Without a `wake_step`, it starts at
        // the first step.
        let is_new = self.state.flow.is_none() && self.state.channel().is_some();
        let step = step.or(is_new.then_some(0));
        let Some(step_index) = step.filter(|step_index| !flow.is_after_chat(*step_index)) else {
            return false;
        };
        if !is_new {
            self.end_step(result);
        }
        self.enter_first_matching_step(FlowPosition { name, flow, step_index: None }, Some(step_index));
        true
    }

    fn enter_first_matching_step(&mut self, position: FlowPosition<'a>, next: Option<usize>) {
        match self.first_matching_step(position.flow, next) {
            Some(step_index) => self.enter_step(position, step_index),
            None if self.state.phase == Phase::Online => {
                self.push_system(
                    Audience::All,
                    EventKind::Closed { reason: CloseReason::Flow, verdict: None },
                );
            }
            None => self.enter_next_after_chat(position),
        }
    }

    /// Starting at `next`, finds the first step whose condition holds. While the chat is open, the steps that
    /// run after the chat are excluded.
    fn first_matching_step(&mut self, flow: &Flow, next: Option<usize>) -> Option<usize> {
        let is_online = self.state.phase == Phase::Online;
        let mut places =
            (next?..flow.steps.len()).take_while(|step_index| !is_online || !flow.is_after_chat(*step_index));
        places.find(|step_index| self.condition_holds(&flow.steps[*step_index]))
    }

    fn push_entered(&mut self, position: FlowPosition<'_>, step_index: usize, entered: StepEntry) {
        let entered = StepEntry { flow: position.name.to_owned(), ..entered };
        let step = &position.flow.steps[step_index];
        let audience = step_audience(matches!(step.verb, StepAction::Ask(_)));
        self.push_step(audience, step.name.clone(), StepState::CustomEntered(Box::new(entered)));
    }
}

/// The audience of a step event. Customers see the event only if the step asks them a question.
const fn step_audience(asks: bool) -> Audience {
    if asks { Audience::All } else { Audience::Staff }
}

impl Session {
    /// Whether a conversation without a step goes to the bot. One that staff have started does not.
    fn starts_with_answer_bot(&self, rules: &DecisionContext<'_>) -> bool {
        rules.service.answer_bot
            && self.phase == Phase::Online
            && self.deferral().is_none()
            && self.paused_parking().is_none()
            && !self.has_or_awaits_agent()
    }
}

impl DecisionBuilder<'_> {
    /// Continues at the queue of the built-in flow, or at its first step, which applies the opening hours.
    fn leave_answer_bot(&mut self) {
        self.remove_bot();
        let step =
            if self.rules.is_service_open || self.state.has_or_awaits_agent() { "queue" } else { "greet" };
        self.push_step(Audience::Staff, step.to_owned(), StepState::BuiltInEntered);
    }
}
