//! The event of a missed reply deadline.

use holdfast_base::codec::{Row, not_redacted};
use holdfast_base::types::AgentId;

/// A customer has waited too long for a reply.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ReplyDeadlineMissed {
    #[store(1)]
    pub kind: DeadlineKind,
    #[store(2)]
    pub assigned_agent: Option<AgentId>,
}

/// The deadline that was missed.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum DeadlineKind {
    #[row(0)] FirstReply,
    #[row(1)] NextReply,
    /// The assigned agent sent nothing within `idle_alert_after`.
    #[row(2)] Idle,
}

not_redacted!(ReplyDeadlineMissed);
