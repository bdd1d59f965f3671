//! The events and the act of the list "Needs follow-up".

use holdfast_base::codec::{Row, not_redacted};
use holdfast_base::types::SessionId;

/// The storage level from which conversations are listed.
pub const FOLLOW_UP_LEVEL: u32 = 4;

/// Whether a chat closed with a question that nobody dealt with. It is stored, so that neither an upgrade nor
/// a later change of the rule lists old conversations.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum Verdict {
    #[store(0)] Answered,
    #[store(1)] Unanswered,
}

/// The conversation no longer needs a follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct FollowUpResolved {
    /// The later conversation in which a person replied; `None` if it was dismissed.
    #[row(1)]
    pub replied_in: Option<SessionId>,
    /// Whether that conversation is in another thread, which this one's token must not open.
    #[row(2)]
    pub is_other_thread: bool,
}

impl FollowUpResolved {
    /// The conversation in which the customer finds the reply.
    pub(crate) fn continuation(self) -> Option<SessionId> {
        self.replied_in.filter(|_| !self.is_other_thread)
    }
}

not_redacted!(FollowUpResolved);
