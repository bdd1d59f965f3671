//! Tracks a customer's earlier requests to a bot, which may still be open after the customer asks something
//! else.

use holdfast_base::codec::Row;
use holdfast_text::topic;

use super::bots::BotAnswer;
use crate::session::Session;

/// Each `u128` field holds the combined topics ([`topic::bloom_filter`]) of one or more messages, or 0 if there are
/// none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(super) struct BotRequests {
    /// The latest message, which may still turn out to answer a question of the flow.
    #[store(1, default)]
    incoming_topics: u128,
    #[store(2)]
    may_be_field_value: bool,
    /// The request that the bot is working on.
    #[store(3, default)]
    current_topics: u128,
    /// The best response to it.
    #[store(4)]
    best_answer: Option<BotAnswer>,
    /// Earlier requests that got no answer.
    #[store(5, default)]
    missed_topics: u128,
    /// Earlier requests whose answer was not confirmed.
    #[store(6, default)]
    unconfirmed_topics: u128,
    /// Requests that were followed by another request before the bot responded.
    #[store(7, default)]
    overtaken_topics: u128,
    #[store(8, default)]
    all_topics: u128,
    /// Whether any of the bot's statements was related to the current request.
    #[store(9)]
    is_addressed: bool,
    /// Whether an earlier request got only an unrelated statement.
    #[store(10)]
    was_evaded: bool,
}

impl Session {
    /// Keeps the requests open, but drops everything that was derived from their words.
    pub(in crate::session) fn forget_topics(&mut self) {
        let Some(it) = self.follow_up.dialog.bot.requests.as_deref_mut() else { return };
        (it.all_topics, it.may_be_field_value) = (0, false);
        for known in [
            &mut it.incoming_topics,
            &mut it.current_topics,
            &mut it.missed_topics,
            &mut it.unconfirmed_topics,
            &mut it.overtaken_topics,
        ] {
            if *known != 0 {
                *known = topic::UNKNOWN_TOPIC;
            }
        }
    }
}

impl BotRequests {
    /// `answer` is the bot's response to the previous message.
    pub(super) fn on_customer_message(&mut self, topic: u128, is_detail: bool, answer: Option<BotAnswer>) {
        self.make_incoming_current();
        (self.incoming_topics, self.may_be_field_value, self.best_answer) =
            (topic, is_detail, self.best_answer.max(answer));
    }

    /// Discards the latest message as a request if it only answered the flow's question, as a choice or as a
    /// field value.
    pub(super) const fn discard_if_flow_answer(&mut self, is_choice: bool) {
        if is_choice || self.may_be_field_value {
            self.incoming_topics = 0;
        }
    }

    pub(super) fn make_incoming_current(&mut self) {
        let next = std::mem::take(&mut self.incoming_topics);
        if next == 0 {
            return;
        }
        let previous = std::mem::replace(&mut self.current_topics, next);
        self.all_topics |= next;
        let was_addressed = std::mem::take(&mut self.is_addressed);
        self.was_evaded |= previous != 0 && !was_addressed && self.best_answer == Some(BotAnswer::Given);
        match self.best_answer.take() {
            None => {
                self.overtaken_topics |= previous;
                self.current_topics |= previous;
            }
            Some(BotAnswer::Missing) => self.missed_topics |= previous,
            Some(BotAnswer::Given) => self.unconfirmed_topics |= previous,
            Some(BotAnswer::Confirmed) => {}
        }
        for earlier in [&mut self.missed_topics, &mut self.unconfirmed_topics, &mut self.overtaken_topics] {
            if topic::restates(next, *earlier) {
                *earlier = 0;
            }
        }
    }

    /// Records whether a bot message that looks like an answer addresses the current request. `text` is
    /// `None` for a file or URL.
    pub(super) fn on_answer(&mut self, text: Option<&str>) {
        self.is_addressed |= text.is_none_or(|text| topic::is_relevant_reply(text, self.current_topics));
    }

    /// Whether an apparent answer may really have been a bot's fallback, in wording that is not recognized.
    pub(super) fn may_be_evaded(&self, latest: Option<BotAnswer>) -> bool {
        self.was_evaded || self.current_topics != 0 && !self.is_addressed && latest == Some(BotAnswer::Given)
    }

    /// Whether a request got no answer. For the built-in bot this includes overtaken requests, because that
    /// bot answers only one of several consecutive messages.
    pub(super) const fn has_missed(&self, is_built_in: bool) -> bool {
        self.missed_topics != 0 || is_built_in && self.overtaken_topics != 0
    }

    pub(super) const fn has_unconfirmed(&self) -> bool {
        self.unconfirmed_topics != 0
    }

    /// Whether the customer's messages have all the significant words of `text`.
    pub(super) fn has_all_words_of(&self, text: &str) -> bool {
        topic::bloom_filter(text) & !self.all_topics == 0
    }
}
