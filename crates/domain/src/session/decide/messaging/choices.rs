//! Interprets a customer's message on a channel as an answer: a button payload, or typed text such as "2".

use std::borrow::Cow;

use holdfast_config::center::flow::steps::{Step, StepAction};

use crate::session::content::{Answer, Question, RichPart};
use crate::session::event::{ChannelEvent, ChannelEventKind, MediaRef};
use crate::session::{DecisionContext, Session, email};

pub(super) struct ParsedMessage<'a> {
    pub(super) text: Cow<'a, str>,
    pub(super) files: &'a [MediaRef],
    /// Set if it answers the latest question.
    pub(super) answer: Option<Answer>,
    /// What a flow receives: the titles of the chosen items, or else the text.
    pub(super) flow_text: Cow<'a, str>,
}

impl Session {
    /// `None` unless the event is a customer's message.
    pub(super) fn parse_message<'a>(
        &self,
        event: &'a ChannelEvent,
        rules: &DecisionContext<'_>,
    ) -> Option<ParsedMessage<'a>> {
        if let ChannelEventKind::Message(message) = &event.kind {
            let question =
                self.open_question(rules).filter(|_| message.files.iter().all(email::is_signature_file));
            let text = message.text.as_str();
            let new = event.main_text(text);
            let answer = question.and_then(|question| question.parse_answer(new));
            Some(ParsedMessage {
                text: Cow::Borrowed(text),
                ..self.parsed_message(new, &message.files, answer)
            })
        } else if let ChannelEventKind::Choice { text, answer } = &event.kind {
            let answer = self.question().and_then(|question| resolve_positions(question, answer));
            let parsed = self.parsed_message(text, &[], answer);
            // Providers shorten the titles of buttons.
            Some(ParsedMessage { text: parsed.flow_text.clone(), ..parsed })
        } else {
            None
        }
    }

    /// Whether the conversation is closed, and the message fits the question that its flow is asking or only
    /// says thanks.
    pub(super) fn answers_survey(
        &self,
        event: &ChannelEvent,
        parsed: &ParsedMessage<'_>,
        rules: &DecisionContext<'_>,
    ) -> bool {
        let Some(party) = self.channel_party().filter(|_| parsed.files.iter().all(email::is_signature_file))
        else {
            return false;
        };
        let text = &parsed.flow_text;
        self.is_expected_goodbye(party, text, rules)
            || self.may_answer_survey(party, rules)
                && (self.is_valid_answer(text, rules) && self.may_be_rating(event, rules.center)
                    || self.is_courtesy(text, rules))
    }

    /// The question that typed text may answer. A flow's question without choices replaces any earlier one.
    fn open_question(&self, rules: &DecisionContext<'_>) -> Option<&Question> {
        let question = self.question().filter(|_| self.messaging.inbound.is_question_open)?;
        let asks = matches!(self.custom_step(rules), Some(Step { verb: StepAction::Ask(_), .. }));
        let step = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        (!asks || step.is_some_and(|step| step.entered_seq < question.seq)).then_some(question)
    }

    fn parsed_message<'a>(
        &self,
        text: &'a str,
        files: &'a [MediaRef],
        answer: Option<Answer>,
    ) -> ParsedMessage<'a> {
        let picked = answer.as_ref().map_or(&[][..], |answer| &answer.picked_ids);
        let choices = self.question().map_or(&[][..], |question| &question.choices);
        let titles: Vec<&str> =
            choices.iter().filter(|(id, _)| picked.contains(id)).map(|(_, title)| title.as_str()).collect();
        let flow_text = if titles.is_empty() { Cow::Borrowed(text) } else { Cow::Owned(titles.join(", ")) };
        ParsedMessage { text: Cow::Borrowed(text), files, answer, flow_text }
    }
}

/// The answer with an id for each `#POSITION`; `None` if it does not fit this question.
fn resolve_positions(question: &Question, answer: &Answer) -> Option<Answer> {
    let id_of = |picked: &String| {
        let by_id = question.choices.iter().find(|(id, _)| id == picked);
        let by_position = || question.choices.get(picked.strip_prefix('#')?.parse::<usize>().ok()?);
        by_id.or_else(by_position).map(|(id, _)| id.clone())
    };
    let picked = answer.picked_ids.iter().map(id_of).collect::<Option<Vec<String>>>()?;
    let answer = Answer { picked_ids: picked, ..answer.clone() };
    let fits = answer.question_seq == question.seq
        && question.check(&answer).is_ok()
        && RichPart::Answer(answer.clone()).check().is_ok();
    fits.then_some(answer)
}
