//! The state machine of a conversation: `decide` turns an input into events, and `apply` updates the state.
//! Replay uses only `apply`. Pure: no I/O, clock, randomness or async, and ordered maps only.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`event`], [`input`], [`rejection`] | All events, inputs and rejections |
//! | [`content`] | The structured part of a message |
//! | [`amendments`] | The final text of messages that were edited or deleted |
//! | [`redaction`] | Removes text from stored events |
//! | [`forward`] | How a forward quotes messages and files |
//! | [`language`] | The customer's language |
//! | [`links`] | Which links a bot must not label |
//! | `properties` | What other modules need to know about each kind of act and event |
//! | `sanitize` | Normalizes, validates and masks an act |
//! | `decide` | Decides an input |
//! | [`rules`] | Which configured rules match; their backtest |
//! | `state`, `apply` | The state, and how each event changes it |
//! | `effects` | What the state needs from the matchmaker, agents' journals and external systems |
//! | `waiting` | Whether the customer waits, and since when |
//! | `follow_up` | Classifies requests and answers; lists a closed conversation that still needs a reply |
//! | `view` | Who may see what |
//!
//! **Torn decisions.** The journal adopts and publishes the events of a decision together or not at all, but
//! a journal of an early release may end within one. The rules are therefore level-triggered: in that case
//! [`Session::next_wake`] is due immediately, and one [`input::Input::Clock`] completes the decision.

pub mod amendments;
#[deny(clippy::wildcard_enum_match_arm)]
mod apply;
mod bot_view;
pub mod content;
#[deny(clippy::wildcard_enum_match_arm)]
mod decide;
#[deny(clippy::wildcard_enum_match_arm)]
mod effects;
pub mod email;
mod encoding;
pub mod event;
#[deny(clippy::wildcard_enum_match_arm)]
mod follow_up;
pub mod forward;
pub mod idempotency;
pub mod input;
pub mod language;
pub mod links;
pub mod lookup;
#[deny(clippy::wildcard_enum_match_arm)]
mod properties;
pub mod redaction;
pub mod reference;
pub mod rejection;
#[deny(clippy::wildcard_enum_match_arm)]
pub mod rules;
#[deny(clippy::wildcard_enum_match_arm)]
mod sanitize;
mod state;
#[cfg(test)]
pub(crate) mod tests;
#[deny(clippy::wildcard_enum_match_arm)]
mod view;
#[deny(clippy::wildcard_enum_match_arm)]
mod waiting;

pub use decide::outcome::{
    Decision, DecisionContext, Draft, QueueLookup, ReceiptDetail, TemplateFailure, TypingSignal,
};
pub use decide::presence::LastSeen;
pub use decide::presence::{Presence, UPLOAD_REPORT_INTERVAL_MS};
pub use decide::routing::request::{default_requirements, queue_tiers};
pub use effects::{ActionRequest, Effect, OutboundId, PendingEffect, outbound};
pub use follow_up::{FollowUp, FollowUpReason, Recipient};
pub use rejection::Rejection;
pub use sanitize::mask::MaskedParts;
pub use state::action::{ActionStage, OpenAction};
pub use state::consult::{Colleague, OpenConsult};
pub use state::deferral::{DEFERRAL_KEY, Deferral, ReplyOutlook};
pub use state::inbox::{EventMark, Inbox, SPAM_KEY, UnseenMention};
pub use state::messaging::attachments::PendingAttachment;
pub use state::messaging::delivery::{NextSend, TargetState, Undelivered};
pub use state::messaging::notify::{
    PUSH_RECIPIENT_DETAIL, PUSH_WHILE_PRESENT_DETAIL, REMOVED_EMAIL_KEY, address_hash,
};
pub use state::park::{ParkStage, Parking};
pub(crate) use state::{
    AcceptedOffer, BotState, ChatEnd, CustomStep, FlowState, IdleTimes, Offer, PastParty, PendingCommand,
    PresentParty, QueueEntry, SharedFile,
};
pub use state::{Excerpt, Head, Phase, Preview, RecordState, Session, one_line_excerpt};
pub use view::{Reader, ViewLevel};
pub use waiting::history::{PersonAnswer, WaitHistory};
pub use waiting::return_wait_act;
