//! The `ask` step: sends the question, interprets the answer, asks again, and hands over when that fails.

use std::collections::BTreeMap;

use super::FlowPosition;
use crate::center::Center;
use crate::center::flow::steps::{ANSWERED, Ask, Flow, OTHER, Step, StepAction};
use crate::session::content::{Content, Rich};
use crate::session::decide::DecisionBuilder;
use crate::session::event::{EventKind, StepState};
use crate::session::{DecisionContext, Phase, Session};
use crate::text::email::find_address;
use crate::text::matching::{Match, match_choice};
use crate::types::Audience;

/// How often a question is repeated after unrecognized answers.
const RETRIES_MAX: u32 = 3;

impl Session {
    /// Whether the flow is waiting for the customer's answer. After the close, this is the only case in which
    /// the customer may still send a message.
    #[must_use]
    pub fn asks(&self, center: &Center) -> bool {
        let step = self.flow.as_ref().filter(|at| at.begun).and_then(|at| {
            let flow = center.flows.get(&at.own.as_ref()?.flow)?;
            flow.steps.get(flow.find(&at.step)?)
        });
        let can_answer = match self.phase {
            Phase::Online => self.has_customer(),
            Phase::Offline => self.surveyed().is_some(),
            Phase::Unborn | Phase::Stopped => false,
        };
        can_answer && matches!(step, Some(Step { verb: StepAction::Ask(_), .. }))
    }

    /// Whether the flow is asking a question, and would accept this text as its answer.
    pub(in crate::session::decide) fn fits_question(&self, text: &str, rules: &DecisionContext<'_>) -> bool {
        let Some(Step { verb: StepAction::Ask(ask), .. }) = self.custom_step(rules) else { return false };
        self.flow_position(rules).is_some_and(|position| understand(position.flow, ask, text).is_some())
    }
}

/// The step's result and the value to save, if the text answers the question.
fn understand<'a>(flow: &Flow, ask: &'a Ask, text: &str) -> Option<(&'a str, String)> {
    let choices: Vec<&str> = ask.choices.iter().map(String::as_str).collect();
    if !choices.is_empty() {
        match match_choice(text, &choices) {
            Match::One(at) => Some((choices[at], choices[at].to_owned())),
            Match::Ambiguous | Match::None => None,
        }
    } else if flow.expects_email(ask) {
        find_address(text).map(|address| (ANSWERED, address))
    } else {
        Some((ANSWERED, text.to_owned()))
    }
}

impl<'a> DecisionBuilder<'a> {
    pub(super) fn put_question(&mut self, ask: &Ask, is_retry: bool) {
        let retry = if is_retry { self.message(&ask.retry) } else { String::new() };
        let mut text = if retry.trim().is_empty() { self.message(&ask.text) } else { retry };
        let content =
            Content::quick_replies(ask.choices.iter().map(|choice| (choice.clone(), choice.clone())));
        let rich = (!ask.choices.is_empty()).then(|| Box::new(Rich::Content(content)));
        let can_show = rich.as_ref().is_some_and(|rich| rich.check().is_ok());
        if rich.is_some() {
            // For clients that cannot show buttons.
            text.push('\n');
            text.push_str(&ask.choices.join("\n"));
        }
        self.by_flow(Audience::All, EventKind::Message { text, rich: rich.filter(|_| can_show), meta: None });
    }

    /// Handles a customer message that may answer the open question.
    pub(in crate::session::decide) fn on_answer(&mut self, text: &str) {
        let Some(position) = self.state.flow_position(self.rules) else { return };
        let Some(step @ Step { verb: StepAction::Ask(ask), .. }) = self.state.custom_step(self.rules) else {
            return;
        };
        let repeats = self.state.flow.as_ref().and_then(|at| at.own.as_ref()).map_or(0, |own| own.repeats);
        match understand(position.flow, ask, text) {
            Some((result, answer)) => {
                self.keep(
                    ask.save.iter().map(|key| (key.clone(), answer.clone())).collect::<BTreeMap<_, _>>(),
                );
                self.end_step(result);
            }
            None if repeats < RETRIES_MAX && position.flow.requires_answer(step) => {
                self.put_question(ask, true)
            }
            None => self.end_step(OTHER),
        }
    }

    /// Queues a customer whose question has no branch for its result. The step that leads to the service's own
    /// queue is preferred, because any other may be the branch of a choice.
    pub(super) fn hand_over(&mut self, position: FlowPosition<'a>, question: usize) {
        let steps = &position.flow.steps;
        let mut queues: Vec<(bool, bool, usize)> = Vec::new();
        for (place, step) in steps.iter().enumerate() {
            if let StepAction::Queue(line) = &step.verb
                && !position.flow.is_after(place)
            {
                queues.push((line.queue != self.rules.service.queue, place < question, place));
            }
        }
        queues.sort_unstable();
        match queues.into_iter().find(|(.., place)| self.holds(&steps[*place])) {
            Some((.., place)) => self.enter_step(position, place),
            // The built-in flow takes over.
            None => self.at_step_for(Audience::Staff, "queue".to_owned(), StepState::Begun),
        }
    }
}
