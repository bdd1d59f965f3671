//! The events and acts of asynchronous chat: parking, waking and reopening.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{AgentId, SessionId, Time, WorkbinId};

/// A request to park a conversation.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Park {
    /// The default is the agent's own.
    #[peer(1)]
    pub workbin: Option<WorkbinId>,
    /// The default follows from the service's `park_for`.
    #[peer(2)]
    pub due_at: Option<Time>,
    #[peer(3, default)]
    pub on_due: OnDue,
    /// A staff note, which is stored as its own event.
    #[peer(4)]
    pub note: Option<String>,
}

/// The conversation rests without an agent until the customer writes or it is due.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Parked {
    #[store(1)]
    pub workbin: Option<WorkbinId>,
    #[store(2)]
    pub due_at: Time,
    #[store(3, default)]
    pub on_due: OnDue,
}

/// What happens to a parked conversation at its due time.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub enum OnDue {
    #[default]
    #[row(0)] Route,
    #[row(1)] Close,
}

/// The conversation is no longer parked.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Unparked {
    #[store(1)]
    pub reason: UnparkReason,
    /// Until when the workbin's agent may resume it before it is routed.
    #[store(2)]
    pub alert_until: Option<Time>,
}

/// What woke a parked conversation.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum UnparkReason {
    #[store(0)] CustomerMessage,
    #[store(1)] Due,
    #[store(2)] Pull,
    /// Staff transferred it or joined visibly.
    #[store(3)] Staff,
}

impl UnparkReason {
    /// The metric's label.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::CustomerMessage => "message",
            Self::Due => "due",
            Self::Pull => "pull",
            Self::Staff => "staff",
        }
    }
}

/// What a conversation inherits from the closed one that it continues.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Reopened {
    #[row(1)]
    pub thread: SessionId,
    #[row(2)]
    pub predecessor: SessionId,
    #[row(5)]
    pub last_agent: Option<AgentId>,
    /// Since when the customer has been waiting, if that conversation needs a follow-up.
    #[store(6, default)]
    #[peer(6)]
    pub waiting_since: Option<Time>,
    /// The customer's language. It is stored as userdata instead.
    #[store(skip)]
    #[peer(20)]
    pub language: Option<String>,
}

impl Reopened {
    /// A link that inherits nothing.
    #[must_use]
    pub const fn new(thread: SessionId, predecessor: SessionId) -> Self {
        Self { thread, predecessor, last_agent: None, waiting_since: None, language: None }
    }
}

not_redacted!(Parked, Unparked, Reopened);
