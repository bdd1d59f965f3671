//! The conversation, pure: `decide` says what an input makes happen, `apply` makes it so. Replay uses `apply` only.
//! No IO, no clock, no randomness, no async, ordered maps only.
//!
//! | file | what it answers |
//! |---|---|
//! | [`event`], [`input`], [`refusal`] | the closed lists: what can have happened, be asked, be refused |
//! | [`content`] | what a message has beside its text |
//! | `state`, `apply` | what is remembered, and what each event does to it |
//! | `presence` | who was seen when, and how fast they write: forgotten by a takeover without harm |
//! | `decide`, `masked` | what an input makes happen · what is hidden of it first |
//! | `effects` | what the state wants from others, and when it wants to be woken |
//! | `view` | who may see what |
//! | `printed` | how acts and events are printed: without words |
//!
//! **Tearing.** A decision is several events; the journal adopts and publishes them whole or not at all. The rules are
//! level-triggered all the same: should a journal end within a decision, as one of an early release may, then
//! [`Session::next_wake`] is at once, and one [`input::Input::Clock`] makes it go on.

#[deny(clippy::wildcard_enum_match_arm)]
mod apply;
pub mod content;
#[deny(clippy::wildcard_enum_match_arm)]
mod decide;
#[deny(clippy::wildcard_enum_match_arm)]
mod effects;
pub mod event;
pub mod input;
mod printed;
#[deny(clippy::wildcard_enum_match_arm)]
mod properties;
pub mod refusal;
#[deny(clippy::wildcard_enum_match_arm)]
mod sanitize;
mod state;
#[cfg(test)]
pub(crate) mod tests;
#[deny(clippy::wildcard_enum_match_arm)]
mod view;

pub use decide::outcome::{Decision, DecisionContext, Draft, Ephemeral, Queues, Receipt, TemplateFailure};
pub use decide::presence::Presence;
pub use effects::{Asked, Effect, PendingEffect, outbound};
pub use refusal::Refusal;
pub use sanitize::mask::Hidden;
pub(crate) use state::{
    BotAt, Ended, Entry, FlowAt, IdleTimes, Offer, OwnStep, Past, Present, QueueEntry, RoutingState,
    SharedFile, Tally, Work,
};
pub use state::{Head, Phase, RecordState, Session};
pub use view::{Level, Reader};
