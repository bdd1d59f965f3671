//! The `ask` step: sends the question, interprets the answer, asks again, and hands over when that fails.

use std::collections::BTreeMap;

use holdfast_base::types::Audience;
use holdfast_config::center::Center;
use holdfast_config::center::flow::steps::{ANSWERED_RESULT, Ask, Flow, OTHER_RESULT, Step, StepAction};
use holdfast_config::center::flow::survey;
use holdfast_text::courtesy::has_question_mark;
use holdfast_text::email::{find_address, resembles_address};
use holdfast_text::matching::{Match, match_choice};

use super::FlowPosition;
use crate::session::content::{Content, RichPart};
use crate::session::decide::DecisionBuilder;
use crate::session::event::{EventKind, StepState};
use crate::session::{DecisionContext, Phase, Session};

const QUESTION_RETRIES_MAX: u32 = 3;

impl Session {
    /// Whether the flow is waiting for the customer's answer. After the close, this is the only case in which
    /// the customer may still send a message.
    #[must_use]
    pub fn is_asking(&self, center: &Center) -> bool {
        let step = self.flow.as_ref().filter(|at| at.is_in_step).and_then(|at| {
            let flow = center.flow(&at.custom_step.as_ref()?.flow)?.1;
            flow.steps.get(flow.step_index(&at.step)?)
        });
        let can_answer = match self.phase {
            Phase::Online => self.has_customer(),
            Phase::Offline => self.surveyed_party().is_some(),
            Phase::NotCreated | Phase::Stopped => false,
        };
        can_answer && matches!(step, Some(Step { verb: StepAction::Ask(_), .. }))
    }

    /// Whether the flow is asking a question, and would accept this text as its answer.
    pub(in crate::session::decide) fn is_valid_answer(
        &self,
        text: &str,
        rules: &DecisionContext<'_>,
    ) -> bool {
        let Some(Step { verb: StepAction::Ask(ask), .. }) = self.custom_step(rules) else { return false };
        self.flow_position(rules).is_some_and(|position| parse_answer(position, ask, text).is_some())
    }
}

/// The step's result and the value to save, if the text answers the question.
fn parse_answer<'a>(position: FlowPosition<'_>, ask: &'a Ask, text: &str) -> Option<(&'a str, String)> {
    let is_survey = position.name == survey::FLOW_NAME;
    let choices: Vec<&str> = ask.choices.iter().map(String::as_str).collect();
    if !choices.is_empty() {
        let stars = survey::parse_stars(text).filter(|_| is_survey);
        match match_choice(stars.as_deref().unwrap_or(text), &choices) {
            Match::One(at) => Some((choices[at], choices[at].to_owned())),
            Match::Ambiguous | Match::None => None,
        }
    } else if position.flow.expects_email(ask) {
        find_address(text).map(|address| (ANSWERED_RESULT, address))
    } else {
        // A question is a new request, not a comment.
        (!is_survey || !has_question_mark(text)).then(|| (ANSWERED_RESULT, text.to_owned()))
    }
}

/// Whether the customer declines to give an address, and nothing in the step insists on one.
fn declines_address(flow: &Flow, step: &Step, ask: &Ask, text: &str) -> bool {
    let insists = ask.expect.is_some() || !ask.retry.0.is_empty() || step.on.contains_key(OTHER_RESULT);
    flow.expects_email(ask) && !insists && !resembles_address(text)
}

impl<'a> DecisionBuilder<'a> {
    pub(super) fn send_question(&mut self, ask: &Ask, is_retry: bool) {
        let retry = if is_retry { self.render_message(&ask.retry) } else { String::new() };
        let mut text = if retry.trim().is_empty() { self.render_message(&ask.text) } else { retry };
        let content =
            Content::quick_replies(ask.choices.iter().map(|choice| (choice.clone(), choice.clone())));
        let rich = (!ask.choices.is_empty()).then(|| Box::new(RichPart::Content(content)));
        let can_show = rich.as_ref().is_some_and(|rich| rich.check().is_ok());
        if rich.is_some() {
            // For clients that cannot show buttons.
            text.push('\n');
            text.push_str(&ask.choices.join("\n"));
        }
        self.push_as_flow(
            Audience::All,
            EventKind::Message { text, rich: rich.filter(|_| can_show), meta: None },
        );
    }

    pub(in crate::session::decide) fn on_answer(&mut self, text: &str) {
        let Some(position) = self.state.flow_position(self.rules) else { return };
        let Some(step @ Step { verb: StepAction::Ask(ask), .. }) = self.state.custom_step(self.rules) else {
            return;
        };
        let is_on_channel = self.state.channel().is_some();
        let is_ignored = (is_on_channel || !ask.choices.is_empty() && !step.on.contains_key(OTHER_RESULT))
            && self.state.is_courtesy(text, self.rules);
        let declined =
            || declines_address(position.flow, step, ask, text).then(|| (ANSWERED_RESULT, text.to_owned()));
        match parse_answer(position, ask, text) {
            None if is_ignored => {}
            answer => self.conclude_question(position.flow, step, ask, answer.or_else(declined)),
        }
    }

    /// Handles a customer's file. Its name answers a question that accepts any text.
    pub(in crate::session::decide) fn on_file_answer(&mut self, name: &str) {
        let Some(FlowPosition { flow, .. }) = self.state.flow_position(self.rules) else { return };
        let Some(step @ Step { verb: StepAction::Ask(ask), .. }) = self.state.custom_step(self.rules) else {
            return;
        };
        let accepts_any = ask.choices.is_empty() && !flow.expects_email(ask);
        self.conclude_question(flow, step, ask, accepts_any.then(|| (ANSWERED_RESULT, name.to_owned())));
    }

    /// Saves the answer and ends the step. Without one, the question may be repeated.
    fn conclude_question(&mut self, flow: &Flow, step: &Step, ask: &Ask, answer: Option<(&str, String)>) {
        let repeats = self
            .state
            .flow
            .as_ref()
            .and_then(|at| at.custom_step.as_ref())
            .map_or(0, |own| own.repeated_messages);
        match answer {
            Some((result, answer)) => {
                self.store_userdata(
                    ask.save.iter().map(|key| (key.clone(), answer.clone())).collect::<BTreeMap<_, _>>(),
                );
                self.end_step(result);
            }
            None if repeats < QUESTION_RETRIES_MAX && flow.requires_answer(step) => {
                self.send_question(ask, true)
            }
            None => self.end_step(OTHER_RESULT),
        }
    }

    /// Queues a customer whose question has no branch for its result. The step that leads to the service's own
    /// queue is preferred, because any other may be the branch of a choice.
    pub(super) fn hand_over_question(&mut self, position: FlowPosition<'a>, question: usize) {
        let steps = &position.flow.steps;
        let mut queues: Vec<(bool, bool, usize)> = Vec::new();
        for (step_index, step) in steps.iter().enumerate() {
            if let StepAction::Queue(queue_step) = &step.verb
                && !position.flow.is_after_chat(step_index)
            {
                queues.push((
                    queue_step.queue != self.rules.service.queue,
                    step_index < question,
                    step_index,
                ));
            }
        }
        queues.sort_unstable();
        match queues.into_iter().find(|(.., step_index)| self.condition_holds(&steps[*step_index])) {
            Some((.., step_index)) => self.enter_step(position, step_index),
            // The built-in flow takes over.
            None => self.push_step(Audience::Staff, "queue".to_owned(), StepState::BuiltInEntered),
        }
    }
}
