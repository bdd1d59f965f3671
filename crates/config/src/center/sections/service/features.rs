//! The switches that a service and `[service_defaults]` share.

use crate::center::reader::Section;
use crate::center::reader::formats::Flag;

/// The switches as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Section)]
pub struct FeatureKeys {
    /// Takes a message when the service is closed or unstaffed, or its queue is full or slow. It is on by
    /// default. Services inherit it from `[service_defaults]`.
    #[key(Flag, on_for_new, group = Availability)]
    pub leave_message: Option<bool>,
    /// Has no effect: hours, greeting, `texts.nobody` and `leave_message` always apply with a flow too.
    #[key(Flag)]
    pub with_flow: Option<bool>,
    /// Asks a customer who was served for 1 to 5 stars and a comment after the chat. It is on by default.
    /// Services inherit it from `[service_defaults]`.
    #[key(Flag, on_for_new, group = AfterChat)]
    pub ask_rating: Option<bool>,
    /// Lists channel messages and left messages instead of offering them. Inherited from `[service_defaults]`,
    /// or else on unless a channel is not email.
    #[key(Flag, on_for_new, group = Availability)]
    pub inbox: Option<bool>,
    /// Lets a customer with a signed identity continue their open chat on another device. Services inherit it
    /// from `[service_defaults]`.
    #[key(Flag, on_for_new, group = Identity)]
    pub resume_by_identity: Option<bool>,
    /// Tells customers that a bot is automated, with `texts.automated`. It is on by default. Services inherit
    /// it from `[service_defaults]`.
    #[key(Flag, group = Automation)]
    pub announce_bots: Option<bool>,
}

impl FeatureKeys {
    /// Fills the unset switches from `defaults`.
    #[must_use]
    pub fn or(self, defaults: Self) -> Self {
        Self {
            leave_message: self.leave_message.or(defaults.leave_message),
            with_flow: self.with_flow.or(defaults.with_flow),
            ask_rating: self.ask_rating.or(defaults.ask_rating),
            inbox: self.inbox.or(defaults.inbox),
            resume_by_identity: self.resume_by_identity.or(defaults.resume_by_identity),
            announce_bots: self.announce_bots.or(defaults.announce_bots),
        }
    }
}

/// The switches that are in effect for a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Features {
    /// Whether it takes a message when nobody can reply soon.
    pub leave_message: bool,
    /// Whether it runs the built-in survey.
    pub ask_rating: bool,
    /// Whether its asynchronous conversations enter the inbox.
    pub has_inbox: bool,
}
