//! The acts and events with which staff correct mistakes: undo, reopening, late notes and merges.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{Seq, SessionId, Time};

use super::{StartOnChannel, TagChange};
use crate::session::input::Act;

/// A request to correct a mistake, or to leave time for that.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum Correction {
    /// Completes an inbox conversation after a delay, in which a pull undoes it.
    #[peer(1)]
    Complete {
        #[peer(2)] disposition: Option<String>,
        #[peer(3)] note: Option<String>,
        #[peer(4)] #[show] outcome: CompleteAs,
        #[peer(10)] reply_after: Option<Seq>,
    },
    /// Adds a note to a conversation that has stopped. The sending node has audited it.
    #[peer(2)]
    LateNote { #[peer(3)] text: String },
    /// The same for a change of tags.
    #[peer(3)]
    LateTags(#[peer(5)] TagChange),
    /// Starts the next conversation of a thread without a message.
    #[peer(4)]
    Reopen { #[peer(6)] start: Box<StartOnChannel>, #[peer(7)] tags: Vec<String> },
    /// The first write of a merge, or the report of what became of a forward.
    #[peer(5)]
    Link(#[peer(8)] SessionLinked),
    /// The second write of a merge.
    #[peer(6)]
    Merge(#[peer(9)] Merge),
    /// Links the conversation in which another of our mailboxes receives this one's email, like a forward.
    #[peer(20)]
    LinkCopy { #[peer(20)] #[show] copy: SessionId },
}

/// A request to close a conversation that another one continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct Merge {
    #[peer(1)]
    pub into: SessionId,
    /// The wait that the target has taken over.
    #[peer(2)]
    pub waiting_since: Option<Time>,
    #[peer(3)]
    pub is_dry_run: bool,
}

/// What a completion does about a customer who waits.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum CompleteAs {
    /// It lists them for a follow-up.
    #[row(0)] Done,
    #[row(1)] Dismissed,
    #[row(2)] Spam,
}

/// The conversation has left the lists, and closes unless that is canceled in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct CompletionStarted {
    #[store(1)]
    pub closes_at: Time,
    #[store(2)]
    pub outcome: CompleteAs,
    /// Set if it was sent with a reply: its author's messages after this event. An undo cancels them.
    #[store(3)]
    pub reply_after: Option<Seq>,
    /// The waiting message whose email asks for the rating, so that the survey sends none of its own.
    #[store(10)]
    pub rating_message: Option<Seq>,
}

/// Another conversation belongs to this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct SessionLinked {
    #[row(1)]
    pub session: SessionId,
    #[row(2)]
    pub kind: LinkKind,
    /// The wait that this conversation takes over.
    #[row(3)]
    pub waiting_since: Option<Time>,
}

/// What the other conversation is to this one.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum LinkKind {
    /// It is being merged into this one. Its own `MergedInto` completes the merge.
    #[row(0)] MergedFrom,
    #[row(1)] MergedInto,
    /// It is a forward of this one, and has received an answer.
    #[row(2)] ForwardAnswered,
    /// This one reopens it without a message.
    #[row(3)] Reopens,
    /// The preceding note is an email that was meant for it.
    #[row(4)] Redirected,
    /// It is a forward of this one, and its email failed or was canceled.
    #[row(7, level = 7)] ForwardFailed,
}

impl Correction {
    /// The form of an act that a stopped conversation accepts, if it has one.
    #[must_use]
    pub fn from_late_act(act: &Act) -> Option<Self> {
        match act {
            Act::Note { text } => Some(Self::LateNote { text: text.clone() }),
            Act::ChangeTags(change) => Some(Self::LateTags(change.clone())),
            _ => None,
        }
    }
}

not_redacted!(Merge, CompletionStarted, SessionLinked);
