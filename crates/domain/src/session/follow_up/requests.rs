//! Tracks a customer's earlier requests to a bot, which may still be open after the customer asks something
//! else.

use holdfast_base::codec::Row;
use holdfast_text::topic;

use super::bots::BotAnswer;
use crate::session::Session;

/// Each `u128` field holds the combined topics ([`topic::of`]) of one or more messages, or 0 if there are
/// none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(super) struct Requests {
    /// The latest message, which may still turn out to answer a question of the flow.
    #[store(1, default)]
    incoming: u128,
    /// Whether that message could be the value of a field.
    #[store(2)]
    is_detail: bool,
    /// The request that the bot is working on.
    #[store(3, default)]
    current: u128,
    /// The best response to it.
    #[store(4)]
    answer: Option<BotAnswer>,
    /// Earlier requests that got no answer.
    #[store(5, default)]
    missed: u128,
    /// Earlier requests whose answer was not confirmed.
    #[store(6, default)]
    unconfirmed: u128,
    /// Requests that were followed by another request before the bot responded.
    #[store(7, default)]
    overtaken: u128,
    #[store(8, default)]
    all: u128,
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
        let Some(it) = self.follow_up.exchange.bot.requests.as_deref_mut() else { return };
        (it.all, it.is_detail) = (0, false);
        for known in
            [&mut it.incoming, &mut it.current, &mut it.missed, &mut it.unconfirmed, &mut it.overtaken]
        {
            if *known != 0 {
                *known = topic::UNKNOWN;
            }
        }
    }
}

impl Requests {
    /// `answer` is the bot's response to the previous message.
    pub(super) fn receive(&mut self, topic: u128, is_detail: bool, answer: Option<BotAnswer>) {
        self.advance();
        (self.incoming, self.is_detail, self.answer) = (topic, is_detail, self.answer.max(answer));
    }

    /// Discards the latest message as a request if it only answered the flow's question, as a choice or as a
    /// field value.
    pub(super) const fn consume(&mut self, is_choice: bool) {
        if is_choice || self.is_detail {
            self.incoming = 0;
        }
    }

    /// Makes the latest message the current request.
    pub(super) fn advance(&mut self) {
        let next = std::mem::take(&mut self.incoming);
        if next == 0 {
            return;
        }
        let previous = std::mem::replace(&mut self.current, next);
        self.all |= next;
        let was_addressed = std::mem::take(&mut self.is_addressed);
        self.was_evaded |= previous != 0 && !was_addressed && self.answer == Some(BotAnswer::Given);
        match self.answer.take() {
            None => {
                self.overtaken |= previous;
                self.current |= previous;
            }
            Some(BotAnswer::Missing) => self.missed |= previous,
            Some(BotAnswer::Given) => self.unconfirmed |= previous,
            Some(BotAnswer::Confirmed) => {}
        }
        for earlier in [&mut self.missed, &mut self.unconfirmed, &mut self.overtaken] {
            if topic::restates(next, *earlier) {
                *earlier = 0;
            }
        }
    }

    /// Records whether a bot message that looks like an answer addresses the current request. `text` is
    /// `None` for a file or URL.
    pub(super) fn on_answer(&mut self, text: Option<&str>) {
        self.is_addressed |= text.is_none_or(|text| topic::addresses(text, self.current));
    }

    /// Whether an apparent answer may really have been a bot's fallback, in wording that is not recognized.
    pub(super) fn may_be_evaded(&self, latest: Option<BotAnswer>) -> bool {
        self.was_evaded || self.current != 0 && !self.is_addressed && latest == Some(BotAnswer::Given)
    }

    /// Whether a request got no answer. For the built-in bot this includes `overtaken` requests, because that
    /// bot answers only one of several consecutive messages.
    pub(super) const fn has_missed(&self, is_built_in: bool) -> bool {
        self.missed != 0 || is_built_in && self.overtaken != 0
    }

    pub(super) const fn has_unconfirmed(&self) -> bool {
        self.unconfirmed != 0
    }

    /// Whether the customer's messages have all the significant words of `text`.
    pub(super) fn includes(&self, text: &str) -> bool {
        topic::of(text) & !self.all == 0
    }
}
