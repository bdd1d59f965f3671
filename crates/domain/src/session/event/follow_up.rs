//! The events and the act of the list "Needs follow-up".

use holdfast_base::codec::{DecodeError, Decoded, Field, Fields, Kinds, Row, Store, Writer, not_redacted};
use holdfast_base::types::{SessionId, Time};

/// Whether a chat closed with a question that nobody dealt with. It is stored, so that neither an upgrade nor
/// a later change of the rule lists old conversations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseVerdict {
    Answered,
    /// Only in journals from below level 6.
    Unanswered,
    /// A later edit or the loss of the answer lists it after all.
    AnsweredSoFar,
    UnansweredSince(Time),
}

impl Kinds<Store> for CloseVerdict {
    const KINDS: &'static [(u64, &'static str)] =
        &[(0, "Answered"), (1, "Unanswered"), (2, "AnsweredSoFar"), (3, "UnansweredSince")];

    fn kind(&self) -> u64 {
        match self {
            Self::Answered => 0,
            Self::Unanswered => 1,
            Self::AnsweredSoFar => 2,
            Self::UnansweredSince(_) => 3,
        }
    }

    /// The time has no number of its own; [`Field::put`] writes it after the kind.
    fn write_fields(&self, _: &mut Writer<'_, Store>) {}
}

/// A number, followed by the time if there is one.
impl Field<Store> for CloseVerdict {
    const WIDTH: u64 = 2;

    fn put(&self, row: &mut Writer<'_, Store>, key: u64) {
        row.u64(key, self.kind());
        if let Self::UnansweredSince(since) = self {
            row.put(key + 1, since);
        }
    }

    fn get(row: &Fields<'_, Store>, key: u64) -> Decoded<Self> {
        match row.get::<u64>(key)? {
            0 => Ok(Self::Answered),
            1 => Ok(Self::Unanswered),
            2 => Ok(Self::AnsweredSoFar),
            3 => row.get(key + 1).map(Self::UnansweredSince),
            value => Err(DecodeError::Unknown { field: key, value }),
        }
    }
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
    pub(crate) fn reply_session(self) -> Option<SessionId> {
        self.replied_in.filter(|_| !self.is_other_thread)
    }
}

not_redacted!(FollowUpResolved, CloseVerdict);
