//! Tells a customer's goodbye from a message that needs a reply. In doubt, a message needs one.

use crate::codec::Row;
use crate::text::courtesy::{has_question_mark, is_courtesy};

/// A longer message is never a goodbye.
const GOODBYE_BYTES: usize = 160;

/// How clearly a message needs a reply, in ascending order.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub(super) enum Wording {
    /// Only thanks or a farewell.
    #[store(0)] Goodbye,
    /// Thanks or a farewell among other words.
    #[store(1)] Polite,
    #[store(2)] Statement,
    /// It has a question mark.
    #[store(3)] Question,
}

impl Wording {
    pub(super) fn of(text: &str) -> Self {
        let mut words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        if has_question_mark(text) {
            Self::Question
        } else if text.len() > GOODBYE_BYTES {
            Self::Statement
        } else if is_courtesy(text) {
            Self::Goodbye
        } else if words.any(is_courtesy) {
            Self::Polite
        } else {
            Self::Statement
        }
    }
}
