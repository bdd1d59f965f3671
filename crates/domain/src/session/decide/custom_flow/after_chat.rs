//! What runs after the chat: the flow's steps from `closed` on, and the built-in survey.

use holdfast_base::types::{Audience, PartyId, Role, Seq, Time};
use holdfast_config::center::flow::steps::{CLOSED_STEP, Flow};
use holdfast_config::center::flow::{answers, survey};
use holdfast_config::flow;
use holdfast_text::courtesy::{is_courtesy_to, is_goodbye_to};

use super::FlowPosition;
use crate::session::decide::DecisionBuilder;
use crate::session::event::{CloseReason, StepState};
use crate::session::{DecisionContext, Phase, Session};

const MINUTE_MS: u64 = 60_000;
/// How long a question stays open after the chat, unless its step has a limit.
const SURVEY_WAIT_MS: u64 = 10 * MINUTE_MS;
/// The same on a channel, where customers read their messages later.
const CHANNEL_SURVEY_WAIT_MS: u64 = 24 * 60 * MINUTE_MS;
/// The same for a customer who returns by a resume or rating link, which works this long.
const ABSENT_SURVEY_WAIT_MS: u64 = 7 * 24 * 60 * MINUTE_MS;
/// How long a goodbye is accepted after the built-in survey.
const GOODBYE_WAIT_MS: u64 = 60 * MINUTE_MS;
/// Events after a question within which a courtesy is ignored. It bounds what a closed chat accepts.
const COURTESY_EVENTS_MAX: u64 = 40;

impl Session {
    /// The flows that run after the chat, in order. `custom` is the one that has run so far. The survey may
    /// stay open for days, so it is last, unless the customer would have to wait for it.
    fn after_chat_flows<'a>(
        &self,
        custom: Option<FlowPosition<'a>>,
        rules: &DecisionContext<'a>,
    ) -> Vec<FlowPosition<'a>> {
        let at_start = |(name, flow): (&'a str, &'a Flow)| FlowPosition { name, flow, step_index: None };
        let custom = custom
            .filter(|custom| custom.name != survey::FLOW_NAME && custom.name != answers::FLOW_NAME)
            .map(|custom| (custom.name, custom.flow))
            .or_else(|| rules.center.flow_of(rules.service));
        let custom = custom.filter(|(_, flow)| flow.step_index(CLOSED_STEP).is_some()).map(at_start);
        let survey = self.deserves_survey(rules).then(|| at_start((survey::FLOW_NAME, survey::flow())));
        let order = if custom.is_some_and(|custom| custom.flow.waits_after_chat()) {
            [survey, custom]
        } else {
            [custom, survey]
        };
        order.into_iter().flatten().collect()
    }

    /// Whether the chat has ended in the built-in flow, and another flow is about to continue.
    pub(in crate::session::decide) fn is_after_chat_flow_due(&self, rules: &DecisionContext<'_>) -> bool {
        self.phase == Phase::Offline
            && self.flow.as_ref().is_none_or(|at| at.custom_step.is_none() && !flow::is_after_chat(&at.step))
            && self.flow_position(rules).is_none()
            && !self.after_chat_flows(None, rules).is_empty()
    }

    fn deserves_survey(&self, rules: &DecisionContext<'_>) -> bool {
        let is_blocked = self.contact.identification.as_ref().is_some_and(|link| link.is_blocked);
        rules.features().ask_rating
            && self.surveyed_party().is_some()
            && self.data.get(survey::ASK_RATING_KEY).is_none_or(|value| value != "false")
            && !is_blocked
            && !self.is_forward()
            && !self.is_unsolicited_email()
            && self.was_served()
            && !self.waits.has_closed_waiting
    }

    /// Whether an agent or a bot has dealt with the customer.
    fn was_served(&self) -> bool {
        let reason = self.closed.map(|closed| closed.reason);
        let result =
            self.flow.as_ref().and_then(|at| at.custom_step.as_ref()).map(|custom| custom.result.as_str());
        let has_failed =
            reason == Some(CloseReason::LongestWait) || matches!(result, Some("failed" | "timeout" | "full"));
        let present = self.present.iter().map(|here| (here.party.role, here.party.agent.is_some()));
        let mut parties =
            present.chain(self.past_parties.iter().map(|gone| (gone.role, gone.agent.is_some())));
        // A flow's bot that handed over to a queue has not dealt with anything.
        let had_bot = parties
            .clone()
            .any(|(role, is_agent)| role == Role::Bot && (is_agent || self.routing.queue_entry.is_none()));
        // A reply from a mail program or a provider's app ends the wait, but its author is not ours to rate.
        let had_person = parties.any(|(role, _)| matches!(role, Role::Agent | Role::Supervisor));
        self.deadlines.has_first_reply && had_person
            || self.last_human_agent().is_some()
                && self.inbox.current.is_none()
                && (reason == Some(CloseReason::Requested) || self.routing.is_transferred && !has_failed)
            || had_bot && self.park.last_customer_seq > Seq(0) && !has_failed
    }

    pub(super) fn survey_wait_ms(&self, rules: &DecisionContext<'_>) -> u64 {
        self.long_survey_wait_ms(rules).unwrap_or(SURVEY_WAIT_MS)
    }

    /// The longer time that a customer gets who is not looking at the chat. `post_max` is extended by it.
    pub(in crate::session::decide) fn long_survey_wait_ms(&self, rules: &DecisionContext<'_>) -> Option<u64> {
        let is_built_in = rules.features().ask_rating;
        if self.channel().is_some() {
            let has_links = self.is_on_email() && rules.center.public_url().is_some();
            return is_built_in.then_some(if has_links {
                ABSENT_SURVEY_WAIT_MS
            } else {
                CHANNEL_SURVEY_WAIT_MS
            });
        }
        let is_notified = self.messaging.notify.customers.iter().any(|customer| customer.is_away);
        (self.is_left_message() || is_built_in && is_notified).then_some(ABSENT_SURVEY_WAIT_MS)
    }

    /// Whether a message after the chat only thanks or says goodbye, and so leaves the question open.
    pub(in crate::session::decide) fn is_courtesy(&self, text: &str, rules: &DecisionContext<'_>) -> bool {
        let custom = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        let is_recent =
            |seq: Seq| self.phase == Phase::Offline && self.seq.0 < seq.0.saturating_add(COURTESY_EVENTS_MAX);
        let agents = self.totals.agents.iter().filter_map(|agent| rules.center.agents.get(agent));
        let names = agents.map(|agent| agent.nick.as_str());
        match (self.follow_up.survey_end, custom) {
            (Some((_, seq)), _) => is_recent(seq) && is_goodbye_to(text, names),
            (None, Some(custom)) if custom.flow == survey::FLOW_NAME => {
                is_recent(custom.entered_seq) && is_goodbye_to(text, names)
            }
            // "No, thanks" may be meant as the answer to a custom question.
            (None, Some(custom)) => is_recent(custom.entered_seq) && is_courtesy_to(text, names),
            (None, None) => false,
        }
    }

    /// Until when `Stopped` waits for a goodbye after the survey, which would otherwise start a conversation.
    fn goodbye_expected_until(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let until = self.follow_up.survey_end?.0.plus(GOODBYE_WAIT_MS);
        let settings = &rules.service.asynchronous;
        let can_write = self.channel().is_some() || settings.enabled && settings.reopen_within > 0;
        (can_write && self.surveyed_party().is_some() && self.last_event_at < until).then_some(until)
    }

    pub(in crate::session::decide) fn is_expected_goodbye(
        &self,
        party: PartyId,
        text: &str,
        rules: &DecisionContext<'_>,
    ) -> bool {
        self.goodbye_expected_until(rules).is_some()
            && self.surveyed_party() == Some(party)
            && self.is_courtesy(text, rules)
    }

    /// Until when `Stopped` waits for receipts or a goodbye.
    pub(in crate::session::decide) fn stop_delayed_until(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        self.receipts_expected_until(rules.center).max(self.goodbye_expected_until(rules))
    }
}

impl<'a> DecisionBuilder<'a> {
    pub(super) fn start_after_chat(&mut self, custom: Option<FlowPosition<'a>>) {
        let flows = self.state.after_chat_flows(custom, self.rules);
        self.enter_first_flow(&flows);
    }

    pub(super) fn enter_next_after_chat(&mut self, ended: FlowPosition<'a>) {
        let flows = self.state.after_chat_flows(Some(ended), self.rules);
        let rest = match flows.iter().position(|flow| flow.name == ended.name) {
            Some(at) => &flows[at + 1..],
            // The survey was cut short. The flow's steps have run, unless they follow it.
            None if flows.first().is_some_and(|custom| custom.flow.waits_after_chat()) => &flows[..],
            None => &[],
        };
        self.enter_first_flow(rest);
    }

    fn enter_first_flow(&mut self, flows: &[FlowPosition<'a>]) {
        for position in flows {
            if let Some(step_index) =
                self.first_matching_step(position.flow, position.flow.step_index(CLOSED_STEP))
            {
                return self.enter_step(*position, step_index);
            }
        }
        self.push_step(Audience::Staff, "post-process".to_owned(), StepState::BuiltInEntered);
    }
}
