//! Leave a message: when a conversation's reply is deferred, and what the customer is sent. The rules are the
//! same in the built-in flow and in a `queue` step of a custom one.

use std::collections::BTreeMap;

use holdfast_base::types::{Audience, Role, Seq, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};
use holdfast_config::center::{AtClosing, ServiceText};
use holdfast_config::flow;
use holdfast_text::own_address::{Correction, Mention};

use super::DecisionBuilder;
use super::custom_flow::FlowMove;
use crate::session::event::{Actor, EventKind};
use crate::session::{DEFERRAL_KEY, Decision, DecisionContext, Deferral, Draft, Phase, Session};

/// Milliseconds by which the longest wait is extended for a customer who was asked for a message.
const WRITING_GRACE_MS: u64 = 5 * 60_000;
/// The userdata key that is set from an unclear correction of the address until the customer's next message.
const ADDRESS_ASKED_KEY: &str = "system.address_asked";

impl Session {
    /// Why the reply must be deferred now, if it must.
    pub(super) fn required_deferral(&self, rules: &DecisionContext<'_>) -> Option<Deferral> {
        if !self.may_defer(rules) {
            return None;
        }
        let step = self.custom_step(rules);
        let environment = self.flow_environment(rules);
        let is_new = self.routing.queue_entry.is_none();
        let is_async = rules.service.asynchronous.enabled;
        let is_served_late = !is_new
            && !is_async
            && rules.service.at_closing == AtClosing::Serve
            && (self.routing.is_waiting || environment.is_staffed);
        if !environment.is_service_open && !is_served_late {
            Some(Deferral::ServiceClosed)
        } else if self.routing.is_waiting {
            None
        } else if is_new && !is_async && environment.others_waiting >= environment.queue.limit {
            (!step.is_some_and(|step| step.on.contains_key("full"))).then_some(Deferral::QueueFull)
        } else {
            (!environment.is_staffed && !step.is_some_and(Step::handles_timeout))
                .then_some(Deferral::Unstaffed)
        }
    }

    /// When the wait in the queue becomes too slow.
    pub(super) fn slow_wait_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let timers = &rules.service.timers;
        let applies = self.routing.is_waiting
            && self.may_defer(rules)
            && !self.custom_step(rules).is_some_and(Step::handles_timeout);
        applies
            .then(|| self.routing.unassigned_since.plus(timers.leave_message_after.min(timers.longest_wait)))
    }

    /// When the wait in the queue ends. `within` is the limit of the flow's step.
    pub(super) fn wait_ends_at(&self, within: Option<u64>, rules: &DecisionContext<'_>) -> Option<Time> {
        let default = (!rules.service.asynchronous.enabled).then_some(rules.service.timers.longest_wait);
        let limit = within.or(default).filter(|_| !self.is_left_message())?;
        Some(self.routing.unassigned_since.plus(limit).plus(if self.needs_message() {
            WRITING_GRACE_MS
        } else {
            0
        }))
    }

    /// Whether the service takes messages, and the customer is in a queue or about to enter one.
    fn may_defer(&self, rules: &DecisionContext<'_>) -> bool {
        let is_at_queue = || match self.custom_step(rules) {
            Some(step) => {
                matches!(&step.verb, StepAction::Queue(line) if rules.center.queues.contains_key(&line.queue))
            }
            None => {
                self.has_configured_queue(rules)
                    && self.flow.as_ref().is_some_and(|at| {
                        at.is_in_step && at.custom_step.is_none() && flow::is_queue_step(&at.step)
                    })
            }
        };
        rules.features().leave_message
            && self.phase == Phase::Online
            && self.deferral().is_none()
            && self.has_customer()
            && self.routing.offer.is_none()
            && self.routing.assignment.is_none()
            && !self.has_serving_party_except(None)
            && self.paused_parking().is_none()
            && !self.was_woken_by_due_time()
            && is_at_queue()
    }

    /// Whether a decision of the fast path may queue a deferred conversation, or give it an email address.
    pub(super) fn completes_message(&self, decision: &Decision, rules: &DecisionContext<'_>) -> bool {
        !decision.drafts.is_empty()
            && (self.needs_message()
                || self.asks_email(rules.center)
                || self.correctable_address(rules).is_some())
    }

    /// The address that a message may replace. Once a person has replied, an address may answer their question.
    fn correctable_address(&self, rules: &DecisionContext<'_>) -> Option<&str> {
        let is_open = self.can_email_reply(rules.center)
            && self.phase == Phase::Online
            && self.first_human_reply().is_none()
            && !self.has_had_guest();
        if is_open { self.email_address() } else { None }
    }

    /// Extends such a decision with its consequences.
    pub(super) fn with_left_message(
        &self,
        decision: Decision,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        let mut typed = None;
        for Draft { by, audience, kind, .. } in decision.drafts {
            if let EventKind::Message { text, .. } = &kind
                && self.is_customer_request(&by, &kind)
            {
                typed = Some(text.clone());
            }
            builder.push(by, audience, kind);
        }
        if let Some(text) = typed {
            builder.save_or_ask_address(&text);
        }
        builder.finish()
    }
}

impl DecisionBuilder<'_> {
    /// Saves the customer's own address, or asks for it again if this one may be someone else's.
    fn save_or_ask_address(&mut self, text: &str) {
        let mention = Mention::find(text);
        if let Some(saved) = self.state.correctable_address(self.rules) {
            let answer =
                mention.filter(|it| it.is_alone() && self.state.data.contains_key(ADDRESS_ASKED_KEY));
            let correction =
                answer.map(|it| Correction::Clear(it.address)).or_else(|| Correction::find(text, saved));
            let asked = if matches!(correction, Some(Correction::Unclear)) { "true" } else { "" };
            self.store_userdata(BTreeMap::from([(ADDRESS_ASKED_KEY.to_owned(), asked.to_owned())]));
            match correction {
                Some(Correction::Clear(address)) => self.save_address(address),
                Some(Correction::Unclear) => {
                    self.send_service_text(ServiceText::AskEmail);
                }
                None => {}
            }
        } else if let Some(mention) = mention.filter(|_| self.state.asks_email(self.rules.center)) {
            if mention.is_own() {
                self.save_address(mention.address);
            } else if !self.state.has_serving_party_except(None) {
                self.send_service_text(ServiceText::AskEmail);
            }
        }
    }

    fn save_address(&mut self, address: String) {
        self.store_userdata(BTreeMap::from([("customer.email".to_owned(), address)]));
        if self.state.needs_message() {
            self.send_service_text(ServiceText::LeaveMessage);
        } else if self.state.email_address().is_some() {
            self.send_service_text(ServiceText::EmailSaved);
        }
    }

    /// Marks the conversation, and sends one message: why, until when, and what the customer should provide.
    /// A customer who has their answer gets none, because no list would keep its promise.
    pub(super) fn defer_reply(&mut self, reason: Deferral) {
        self.mark_deferred(reason);
        if self.state.is_answered_by_person(self.rules.service) {
            return;
        }
        let mut parts = match reason {
            Deferral::ServiceClosed => vec![self.closed_text()],
            Deferral::Unstaffed if self.rules.service.is_customized(ServiceText::Nobody) => {
                vec![self.render_service_text(ServiceText::Nobody)]
            }
            Deferral::Unstaffed | Deferral::QueueFull | Deferral::SlowWait | Deferral::CustomerAway => {
                vec![self.render_service_text(ServiceText::Unavailable)]
            }
        };
        if self.state.needs_message() {
            parts.push(self.render_service_text(ServiceText::LeaveMessage));
        }
        if self.state.asks_email(self.rules.center) {
            parts.push(self.render_service_text(ServiceText::AskEmail));
        }
        let which = if reason == Deferral::ServiceClosed {
            ServiceText::ClosedReply
        } else {
            ServiceText::Unavailable
        };
        self.send_notice(which, &parts.join("\n"));
    }

    pub(super) fn defer_slow_wait(&mut self) {
        self.defer_reply(if self.state.flow_environment(self.rules).is_service_open {
            Deferral::SlowWait
        } else {
            Deferral::ServiceClosed
        });
    }

    /// Queues the message of a customer who has ignored the step at `step_index`. It becomes a left message
    /// if it could otherwise drop out of the queue: the customer is away, or the queue has led to this step.
    pub(super) fn queue_past_question(&mut self, step_index: usize) {
        let state = &self.state;
        let is_here =
            state.present.iter().any(|here| here.party.role == Role::Customer && here.away_since.is_none());
        if state.deferral().is_none()
            && (!is_here || state.routing.queue_entry.is_some() || state.was_handed_over())
        {
            self.defer_slow_wait();
        }
        self.perform_move(FlowMove::HandOver(step_index));
    }

    /// Makes a new conversation wait for its absent customer, and emails them the messages that follow.
    pub(crate) fn await_absent_customer(&mut self) {
        self.mark_deferred(Deferral::CustomerAway);
        if let Some(next) = self.state.next_email_target_change(self.rules) {
            self.change_email_target(next);
        }
        let customer = self.state.present.iter().find(|here| here.party.role == Role::Customer);
        if let Some(party) = customer.map(|here| here.party.id) {
            self.mark_away(party, Seq(0));
        }
    }

    /// The closed text for a conversation that waits: it promises a reply.
    pub(super) fn closed_text(&mut self) -> String {
        let service = self.rules.service;
        let center = self.rules.center;
        let is_customized =
            service.is_customized(ServiceText::Closed) && !service.texts.closed.text([]).trim().is_empty();
        let text = self.render_service_text(if is_customized {
            ServiceText::Closed
        } else {
            ServiceText::ClosedReply
        });
        let hours =
            center.hours_of(service).filter(|_| !is_customized || self.rules.features().leave_message);
        let language = service.language_of(ServiceText::NextOpening, self.state.language());
        match hours.and_then(|hours| hours.describe_next_open(self.now, language)) {
            Some(time) => format!("{text}\n{} {time}", self.render_service_text(ServiceText::NextOpening)),
            None => text,
        }
    }

    /// Whether this decision has deferred the conversation, and so has told the customer already.
    pub(super) fn has_just_deferred(&self) -> bool {
        self.state.deferral() != Some(Deferral::CustomerAway)
            && self
                .drafts
                .iter()
                .any(|draft| matches!(&draft.kind, EventKind::UserdataChanged { set, .. } if set.contains_key(DEFERRAL_KEY)))
    }

    pub(super) fn mark_deferred(&mut self, reason: Deferral) {
        let set = BTreeMap::from([(DEFERRAL_KEY.to_owned(), reason.name().to_owned())]);
        self.push(Actor::System, Audience::All, EventKind::UserdataChanged { set, removed: Vec::new() });
    }
}
