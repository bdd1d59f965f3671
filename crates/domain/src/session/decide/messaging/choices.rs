//! Interprets a customer's message on a channel as an answer: a button payload, or typed text such as "2".

use std::borrow::Cow;

use holdfast_config::center::flow::steps::{Step, StepAction};

use crate::session::content::{Answer, Question, Rich};
use crate::session::event::{ChannelEvent, ChannelEventKind, MediaRef};
use crate::session::{DecisionContext, Session, email};

/// A customer's message and what it means.
pub(super) struct Reading<'a> {
    /// The text to store.
    pub(super) text: Cow<'a, str>,
    pub(super) files: &'a [MediaRef],
    /// Set if it answers the latest question.
    pub(super) answer: Option<Answer>,
    /// What a flow receives: the titles of the chosen items, or else the text.
    pub(super) meaning: Cow<'a, str>,
}

impl Session {
    /// `None` unless the event is a customer's message.
    pub(super) fn read_message<'a>(
        &self,
        event: &'a ChannelEvent,
        rules: &DecisionContext<'_>,
    ) -> Option<Reading<'a>> {
        if let ChannelEventKind::Message(message) = &event.kind {
            let question =
                self.open_question(rules).filter(|_| message.files.iter().all(email::is_signature_file));
            let text = message.text.as_str();
            let new = event.main_text(text);
            let answer = question.and_then(|question| question.understand(new));
            Some(Reading { text: Cow::Borrowed(text), ..self.reading(new, &message.files, answer) })
        } else if let ChannelEventKind::Choice { text, answer } = &event.kind {
            let answer = self.question().and_then(|question| resolve(question, answer));
            let reading = self.reading(text, &[], answer);
            // Providers shorten the titles of buttons.
            Some(Reading { text: reading.meaning.clone(), ..reading })
        } else {
            None
        }
    }

    /// Whether the conversation is closed, and the message fits the question that its flow is asking or only
    /// says thanks.
    pub(super) fn answers_survey(
        &self,
        event: &ChannelEvent,
        reading: &Reading<'_>,
        rules: &DecisionContext<'_>,
    ) -> bool {
        let Some(party) = self.channel_party().filter(|_| reading.files.iter().all(email::is_signature_file))
        else {
            return false;
        };
        let text = &reading.meaning;
        self.takes_goodbye(party, text, rules)
            || self.is_surveyed(party, rules)
                && (self.fits_question(text, rules) && self.may_be_score(event, rules.center)
                    || self.is_courtesy(text, rules))
    }

    /// The question that typed text may answer. A flow's question without choices replaces any earlier one.
    fn open_question(&self, rules: &DecisionContext<'_>) -> Option<&Question> {
        let question = self.question().filter(|_| self.messaging.inbound.is_question_open)?;
        let asks = matches!(self.custom_step(rules), Some(Step { verb: StepAction::Ask(_), .. }));
        let step = self.flow.as_ref().and_then(|at| at.own.as_ref());
        (!asks || step.is_some_and(|step| step.seq < question.seq)).then_some(question)
    }

    fn reading<'a>(&self, text: &'a str, files: &'a [MediaRef], answer: Option<Answer>) -> Reading<'a> {
        let picked = answer.as_ref().map_or(&[][..], |answer| &answer.picked);
        let choices = self.question().map_or(&[][..], |question| &question.choices);
        let titles: Vec<&str> =
            choices.iter().filter(|(id, _)| picked.contains(id)).map(|(_, title)| title.as_str()).collect();
        let meaning = if titles.is_empty() { Cow::Borrowed(text) } else { Cow::Owned(titles.join(", ")) };
        Reading { text: Cow::Borrowed(text), files, answer, meaning }
    }
}

/// The answer with an id for each `#POSITION`; `None` if it does not fit this question.
fn resolve(question: &Question, answer: &Answer) -> Option<Answer> {
    let id_of = |picked: &String| {
        let by_id = question.choices.iter().find(|(id, _)| id == picked);
        let by_position = || question.choices.get(picked.strip_prefix('#')?.parse::<usize>().ok()?);
        by_id.or_else(by_position).map(|(id, _)| id.clone())
    };
    let picked = answer.picked.iter().map(id_of).collect::<Option<Vec<String>>>()?;
    let answer = Answer { picked, ..answer.clone() };
    let fits = answer.to == question.seq
        && question.check(&answer).is_ok()
        && Rich::Answer(answer.clone()).check().is_ok();
    fits.then_some(answer)
}
