//! The state of a completion that can still be undone, and of merges.

use holdfast_base::codec::Row;
use holdfast_base::types::SessionId;

use crate::session::event::{Actor, CompletionStarted};
use crate::session::input::Act;
use crate::session::{Phase, Rejection, Session};

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct CorrectionState {
    /// Kept after the close, so that a late undo gets its own error.
    #[store(1)]
    pub(crate) completion: Option<Completion>,
    #[store(2)]
    pub(crate) merged_into: Option<SessionId>,
    /// Session ids, including those whose merge was interrupted.
    #[store(3)]
    pub(crate) merged_from: Vec<String>,
    /// Whether staff reopened the previous conversation as this one, without a message.
    #[store(4)]
    pub(crate) is_reopened_by_staff: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct Completion {
    #[store(1)]
    pub(crate) plan: CompletionStarted,
    /// Whether something has happened since that its author has not seen, or that continues the work.
    #[store(2)]
    pub(crate) is_interrupted: bool,
    #[store(3)]
    pub(crate) by: Actor,
}

impl Session {
    pub(crate) fn is_reopened_silently(&self) -> bool {
        self.corrections.as_ref().is_some_and(|corrections| corrections.is_reopened_by_staff)
    }

    /// Whether staff reopened the conversation, and nobody has asked or answered anything in it. It then ends
    /// without an automatic message.
    pub(crate) fn is_unused_reopening(&self) -> bool {
        self.is_reopened_silently() && self.waits.is_unused()
    }

    /// The completion that can still be undone.
    pub(crate) fn completion(&self) -> Option<&Completion> {
        self.corrections.as_ref()?.completion.as_ref().filter(|_| self.phase == Phase::Online)
    }

    pub(crate) fn merged_into(&self) -> Option<SessionId> {
        self.corrections.as_ref()?.merged_into
    }

    pub(crate) fn merged_from(&self) -> &[String] {
        self.corrections.as_deref().map_or(&[], |state| state.merged_from.as_slice())
    }

    /// Why a conversation that has closed rejects this act.
    pub fn rejection_after_close(&self, act: &Act) -> Rejection {
        let was_undoable = self.corrections.as_ref().is_some_and(|state| state.completion.is_some());
        if was_undoable && matches!(act, Act::Pull(_)) {
            Rejection::AlreadyClosed
        } else if self.phase == Phase::Stopped {
            Rejection::Stopped
        } else {
            Rejection::Closed
        }
    }
}
