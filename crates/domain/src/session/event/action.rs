//! The event and the act of declared actions, which read or change data in other systems.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::Seq;
pub use holdfast_config::center::integrations::{ARGUMENTS_BYTES_MAX, ActionEffect};

/// The size of a stored result.
pub const RESULT_BYTES_MAX: usize = 16 * 1024;
/// The size of a proposal's `model_data`, which may hold a model's reasoning.
pub const MODEL_DATA_BYTES_MAX: usize = 64 * 1024;
/// The stored name of an action that its proposer does not have.
pub const UNKNOWN_ACTION: &str = "unknown";

/// A step of an action.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ActionEvent {
    /// The event that proposed it, which may be this one.
    #[store(1)]
    pub proposal_seq: Seq,
    /// The action's configured name, or [`UNKNOWN_ACTION`].
    #[store(2)]
    #[show]
    pub action: String,
    #[store(3, flatten)]
    #[show]
    pub step: ActionStep,
}

/// What happened to an action.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 3)]
pub enum ActionStep {
    #[store(1)]
    Proposed(#[store(4)] Proposal),
    #[store(2)]
    Confirmed,
    /// The event's author agreed.
    #[store(3)]
    Approved,
    /// The request may leave once this event is published.
    #[store(4)]
    Started,
    #[store(5)]
    Ended {
        #[store(5)] #[show] outcome: ActionOutcome,
        #[store(6)] #[show] reason: ActionEnd,
        /// The receiver's response, or the mistake in an invalid proposal.
        #[store(7)] result: String,
        /// Whether the result exceeded [`RESULT_BYTES_MAX`].
        #[store(8)] #[show] is_truncated: bool,
    },
    /// A person recorded whether an action with an unknown outcome took effect.
    #[store(6)]
    Resolved { #[store(9)] happened: bool },
}

/// What is to be done, and who must agree first.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Proposal {
    /// The proposer's arguments as a JSON object; `{}` if they could not be stored. A redaction may leave
    /// text that is not JSON.
    #[store(1)]
    pub arguments: String,
    /// The arguments that `bind` supplied. No bot may read them.
    #[store(2)]
    pub bound_arguments: BTreeMap<String, String>,
    #[store(3)]
    #[show]
    pub effect: ActionEffect,
    /// The name of the webhook or MCP server; empty if the proposal is invalid.
    #[store(4)]
    #[show]
    pub receiver: String,
    #[store(5)]
    pub config_fingerprint: u64,
    #[store(6)]
    pub needs_confirmation: bool,
    #[store(7)]
    pub needs_approval: bool,
    /// Whether the same write has already succeeded in this conversation.
    #[store(8)]
    pub is_duplicate: bool,
    /// JSON that a model needs back with its call. Only that model may read it.
    #[store(9)]
    pub model_data: String,
    #[store(10, default)]
    pub timeout_ms: u64,
}

/// How an action ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum ActionOutcome {
    #[store(0)] Ok,
    /// It was invalid, was never delivered, or the receiver rejected it. Also a read without a response.
    #[store(1)] Rejected,
    /// The customer or an agent did not agree.
    #[store(2)] Declined,
    #[store(3)] Expired,
    /// The write may have taken effect.
    #[store(4)] Unknown,
}

/// Why an action ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ActionEnd {
    #[store(0)] Responded,
    #[store(1)] InvalidProposal,
    /// No connection was made in time.
    #[store(2)] NotSent,
    /// The request may have arrived, but no response says what it did.
    #[store(3)] NoResponse,
    #[store(4)] CustomerDeclined,
    /// The customer wrote something other than an answer.
    #[store(5)] OtherMessage,
    #[store(6)] StaffDeclined,
    /// The chat closed, the question could not be delivered, or the bot left before the customer answered.
    #[store(7)] Abandoned,
    /// Its configuration changed, or its arguments were redacted.
    #[store(8)] Changed,
    /// It was open in a restored backup.
    #[store(9)] Restored,
    /// Another conversation of the customer has an unknown outcome.
    #[store(10)] OtherOutcomeUnknown,
}

/// A request that concerns an action. `proposal` is the event that proposed it.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum ActionCommand {
    /// An agent runs an action. `arguments` is a JSON object.
    #[peer(1)]
    Run { #[peer(2)] action: String, #[peer(3)] arguments: String },
    #[peer(2)]
    Approve { #[peer(4)] proposal: Seq },
    #[peer(3)]
    Decline { #[peer(4)] proposal: Seq },
    /// Records whether an action with an unknown outcome took effect.
    #[peer(4)]
    Resolve { #[peer(4)] proposal: Seq, #[peer(5)] happened: bool },
    /// The worker's report of a started action. A late one has no effect.
    #[peer(5)]
    Report { #[peer(4)] proposal: Seq, #[peer(6)] #[show] outcome: CallOutcome, #[peer(7)] result: String },
}

/// What the worker knows after its last attempt.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum CallOutcome {
    #[peer(0)] Ok,
    /// The receiver rejected it, and no earlier attempt may have arrived.
    #[peer(1)] Rejected,
    /// No attempt of any owner can have arrived.
    #[peer(2)] NotSent,
    /// An attempt may have arrived.
    #[peer(3)] MaybeSent,
    /// It was not sent, because another conversation of the customer has an unknown outcome.
    #[peer(4)] Withheld,
}

/// A bot's proposal, before any check.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct BotProposal {
    #[peer(1)]
    pub action: String,
    /// Expected to be a JSON object.
    #[peer(2)]
    pub arguments: String,
    #[peer(3)]
    pub model_data: String,
}

impl ActionOutcome {
    /// Its name in the API and in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Rejected => "refused",
            Self::Declined => "declined",
            Self::Expired => "expired",
            Self::Unknown => "unknown",
        }
    }
}

impl ActionEnd {
    /// Its name in the API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Responded => "response",
            Self::InvalidProposal => "invalid",
            Self::NotSent => "not_sent",
            Self::NoResponse => "no_response",
            Self::CustomerDeclined => "customer",
            Self::OtherMessage => "other_message",
            Self::StaffDeclined => "staff",
            Self::Abandoned => "abandoned",
            Self::Changed => "changed",
            Self::Restored => "restored",
            Self::OtherOutcomeUnknown => "earlier_unknown",
        }
    }
}
