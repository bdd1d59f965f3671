//! The flow's part of a session's state.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{PartyId, Seq, Time};

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct FlowState {
    #[store(1)]
    pub(crate) step: String,
    #[store(2)]
    pub(crate) is_in_step: bool,
    /// Whether the flow has sent a message in this step.
    #[store(3)]
    pub(crate) has_sent_message: bool,
    /// When the flow last sent a message, in any step.
    #[store(4, default)]
    pub(crate) last_sent_at: Time,
    #[store(skip)]
    pub(crate) custom_step: Option<Box<CustomStep>>,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub(crate) struct CustomStep {
    #[store(1)]
    #[show]
    pub(crate) flow: String,
    #[store(2)]
    pub(crate) entered_seq: Seq,
    #[store(3)]
    pub(crate) entered_at: Time,
    /// The step's result. Until the step ends, this is the latest result of an earlier step.
    #[store(4, default)]
    pub(crate) result: String,
    /// The customer's nickname when the step started.
    #[store(5)]
    pub(crate) customer_nick: String,
    #[store(6)]
    pub(crate) outbound_request: BTreeMap<String, String>,
    #[store(7, flatten)]
    #[show]
    pub(crate) bot: Option<BotState>,
    /// The number of further messages that the flow has sent in this step, excluding idle alerts.
    #[store(11, default)]
    pub(crate) repeated_messages: u32,
}

/// The bot of the current step.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct BotState {
    #[store(7)]
    pub(crate) name: String,
    #[store(8)]
    pub(crate) party: PartyId,
    /// The events that the bot has not answered, oldest first. The first is the bot's current turn.
    #[store(9)]
    pub(crate) pending_turns: VecDeque<Seq>,
    #[store(10)]
    pub(crate) turn_started_at: Time,
}
