//! Distinguishes a customer's goodbye from a message that needs a reply. In doubt, a message needs one.

use holdfast_base::codec::Row;
use holdfast_text::courtesy::{has_question_mark, is_goodbye_to, is_greeting};
use holdfast_text::cues::{asks_to_wait, is_request};

use crate::session::Session;
use crate::session::waiting::AnswerTrust;

/// How clearly a message needs a reply, in ascending order.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub(super) enum Wording {
    /// Only thanks or a farewell.
    #[store(0)] Goodbye,
    #[store(2)] Statement,
    /// A question or a request. It needs a reply even where a statement would be an answer, as in a survey.
    #[store(3)] Question,
}

impl Wording {
    /// A goodbye may address an agent in the chat by name.
    pub(super) fn classify(text: &str, session: &Session) -> Self {
        let staff = session.present.iter().filter(|here| here.party.agent.is_some());
        if is_goodbye_to(text, staff.map(|here| here.party.nick.as_str())) {
            Self::Goodbye
        } else if has_question_mark(text) || is_request(text) {
            Self::Question
        } else {
            Self::Statement
        }
    }
}

impl Session {
    pub(in crate::session) fn is_greeting(&self, text: &str) -> bool {
        is_greeting(text, self.present.iter().map(|here| here.party.nick.as_str()))
    }

    /// Whether the answer is still due after a person's message: it asks the customer to wait, or only greets
    /// one who has already said what they need.
    pub(super) fn postpones_answer(&self, text: &str) -> bool {
        let exchange = &self.follow_up.dialog;
        let is_open = exchange.expects_answer() || self.waits.wait(AnswerTrust::All).is_some();
        let is_due = self.waits.has_request && !exchange.has_only_greeted && is_open;
        asks_to_wait(text) || is_due && self.is_greeting(text)
    }
}
