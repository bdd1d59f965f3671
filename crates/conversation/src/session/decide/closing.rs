//! The one rule for when staff, API keys and rules may close a conversation. Customers and timers always may.

use super::{Caller, Rank};
use crate::session::event::{Actor, CloseWhy, EventKind};
use crate::session::{Decision, Draft, Refusal, Session};

impl Session {
    /// Rejects a close that would drop unfinished work.
    pub(super) fn check_may_close(&self) -> Result<(), Refusal> {
        if self.awaits_approval() { Err(Refusal::ActionOpen) } else { Ok(()) }
    }

    /// Applies that rule to any act whose decision closes the conversation, at once or after the time to undo.
    pub(super) fn admit_close(&self, caller: &Caller<'_>, decision: Decision) -> Result<Decision, Refusal> {
        let closes = |draft: &Draft| {
            matches!(
                draft.what,
                EventKind::Completing(_)
                    | EventKind::Closed { why: CloseWhy::Asked | CloseWhy::AfterLeave, .. }
            )
        };
        if caller.rank != Rank::Customer && caller.by != Actor::System && decision.drafts.iter().any(closes) {
            self.check_may_close()?;
        }
        Ok(decision)
    }
}
