//! Whether a bot has answered the customer, and whether the customer has confirmed it.

use holdfast_base::codec::Row;
use holdfast_config::center::flow::answers::SOLVED_RESULT;
use holdfast_text::bot_reply::{BotReply, is_prompt};
use holdfast_text::cues::is_thanks;
use holdfast_text::topic;

use super::Author;
use super::requests::BotRequests;
use super::wording::Wording;
use crate::session::Session;
use crate::session::content::RichPart;
use crate::session::event::{Event, EventKind, StepState};
use crate::session::lookup::{self, KnowledgeLookup, Outcome};

/// The choices that the answer bot sends after an answer, and at no other time.
const HELPED_CHOICES: [&str; 2] = ["yes", "no"];

#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub(super) enum BotAnswer {
    #[store(0)] Missing,
    #[store(1)] Given,
    #[store(2)] Confirmed,
}

/// The dialog with bots and API keys since a person last replied.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(super) struct BotDialog {
    /// `None` until one of them writes to a customer who needs a reply.
    #[store(1)]
    pub(super) answer: Option<BotAnswer>,
    /// Whether the bot has sent a [`BotReply::NonAnswer`] since the customer wrote.
    #[store(2)]
    has_missed: bool,
    #[store(3)]
    customer_response: Option<Wording>,
    #[store(4)]
    pub(super) requests: Option<Box<BotRequests>>,
    /// Whether the bot's latest message asks for a value that its answer needs.
    #[store(5)]
    is_asking_for_value: bool,
}

impl BotDialog {
    pub(super) fn on_customer(&mut self, text: Option<&str>, wording: Wording, pending: Option<Wording>) {
        let wording = pending.map_or(wording, |earlier| earlier.max(wording));
        (self.has_missed, self.customer_response) = (false, self.answer.map(|_| wording));
        if self.answer == Some(BotAnswer::Given) && wording == Wording::Goodbye && text.is_some_and(is_thanks)
        {
            self.answer = Some(BotAnswer::Confirmed);
        }
    }

    pub(super) fn has_missed_request(&self, is_built_in: bool) -> bool {
        self.answer.is_some() && self.requests.as_ref().is_some_and(|it| it.has_missed(is_built_in))
    }

    fn on_reply(&mut self, reply: BotReply) {
        self.has_missed |= reply == BotReply::NonAnswer;
        // The response to "OK" answers nothing, and the response to thanks revokes nothing.
        let may_answer = !self.has_missed && self.customer_response != Some(Wording::Goodbye);
        self.answer = self.answer.map(|known| match reply {
            _ if known == BotAnswer::Confirmed => known,
            BotReply::Answer if may_answer => BotAnswer::Given,
            BotReply::Answer | BotReply::Filler => known,
            BotReply::Promise | BotReply::NonAnswer => BotAnswer::Missing,
        });
    }
}

impl Session {
    /// Whether the customer confirmed that a bot answered their latest question, and it missed no earlier one.
    #[must_use]
    pub fn is_solved_by_bot(&self) -> bool {
        let bot = &self.follow_up.dialog.bot;
        bot.answer == Some(BotAnswer::Confirmed) && !bot.has_missed_request(self.has_searched_articles())
    }

    /// Tracks what a customer's message, file or URL asks for, before it counts as pending.
    pub(super) fn track_request(&mut self, event: &Event, text: Option<&str>, wording: Wording) {
        // A person who is serving the customer reads every message.
        if self.first_human_reply().is_some()
            && self.follow_up.dialog.bot.answer.is_none()
            && self.has_serving_party_except(None)
        {
            return;
        }
        let (topic, is_detail) = match text {
            Some(text) if wording < Wording::Question => topic::analyze(text),
            _ => (topic::bloom_filter(text.unwrap_or("attachment")), false),
        };
        let text = text.unwrap_or("attachment");
        let is_choice = self.question().is_some_and(|question| question.parse_answer(text).is_some())
            || matches!(&event.kind, EventKind::Message { rich: Some(rich), .. } if matches!(**rich, RichPart::Answer(_)));
        let is_courtesy = wording == Wording::Goodbye || self.is_greeting(text);
        let exchange = &mut self.follow_up.dialog;
        let adds_nothing = is_choice || is_courtesy || is_detail && exchange.bot.is_asking_for_value;
        let topic = if adds_nothing { 0 } else { topic };
        let answer = exchange.bot.answer.filter(|_| exchange.pending_wording < Some(Wording::Statement));
        exchange.bot.requests.get_or_insert_default().on_customer_message(topic, is_detail, answer);
    }

    pub(super) fn has_searched_articles(&self) -> bool {
        self.data.contains_key(lookup::KEY)
    }

    /// Tracks a message, file or URL of a bot or an API key, before it counts as a reply. Returns what it
    /// reads like.
    pub(super) fn track_bot_content(&mut self, event: &Event, text: Option<&str>) -> BotReply {
        let question = self.question().filter(|question| question.seq == event.seq);
        let follows_article = self.has_searched_articles()
            && question.is_some_and(|it| it.choices.iter().map(|(id, _)| id.as_str()).eq(HELPED_CHOICES));
        let names: Vec<_> = self.present.iter().map(|here| here.party.nick.as_str()).collect();
        let reply =
            text.map_or(BotReply::Answer, |text| BotReply::classify(text, question.is_some(), &names));
        let is_prompting = reply == BotReply::NonAnswer && question.is_none() && text.is_some_and(is_prompt);
        let exchange = &mut self.follow_up.dialog;
        exchange.bot.is_asking_for_value = is_prompting;
        if let Some(requests) = &mut exchange.bot.requests {
            requests.make_incoming_current();
            if reply == BotReply::Answer {
                requests.on_answer(text);
            }
        }
        if exchange.pending_wording >= Some(Wording::Statement) || !exchange.has_reply {
            exchange.bot.answer = Some(BotAnswer::Missing);
        }
        if follows_article {
            exchange.bot.answer = Some(BotAnswer::Given);
        } else {
            exchange.bot.on_reply(reply);
        }
        if follows_article { BotReply::Answer } else { reply }
    }

    /// Tracks what a bot reports about its own work.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events report nothing")]
    pub(super) fn track_bot_result(&mut self, event: &Event) {
        let is_solved = match &event.kind {
            EventKind::Step { state: StepState::Done(result), .. } => result == SOLVED_RESULT,
            EventKind::Disposition { code } => {
                code == SOLVED_RESULT && self.author(&event.by) == Author::BotAgent
            }
            _ => false,
        };
        let is_built_in = self.has_searched_articles();
        let bot = &mut self.follow_up.dialog.bot;
        // Dialogflow and Lex also end with this result after a fallback or a mere greeting.
        let is_plausible =
            !bot.has_missed && (bot.answer >= Some(BotAnswer::Given) || bot.customer_response.is_some());
        if is_solved && (is_built_in || is_plausible) {
            bot.answer = Some(BotAnswer::Confirmed);
        } else if let Some(lookup) = KnowledgeLookup::from_event(event) {
            bot.answer = Some(match lookup.outcome {
                Outcome::Helpful => BotAnswer::Confirmed,
                Outcome::Answered => BotAnswer::Given,
                _ => BotAnswer::Missing,
            });
        }
    }
}
