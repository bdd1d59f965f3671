//! Where the console's forms show a key.

/// The position of a key in its form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct FormPlacement {
    /// Without one, the key is shown with the advanced settings, unless it is required or its form is short.
    pub group: Option<FormGroup>,
    /// Keys with a number come first in their group, lowest first. The others follow in declaration order.
    pub order: Option<u8>,
}

/// The task that a key belongs to. Forms show the groups in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FormGroup {
    /// What most entries need.
    Basics,
    Appearance,
    PreChatForm,
    /// Opening hours, and what happens when no agent can reply.
    Availability,
    /// The survey and dispositions.
    AfterChat,
    /// Flows, articles and models.
    Automation,
    Routing,
    /// Reply deadlines, service levels and timeouts.
    Deadlines,
    /// Conversations that continue while the customer is away.
    Asynchronous,
    /// Standard messages and files.
    Messages,
    Identity,
    /// Masking and retention.
    Privacy,
    Advanced,
}

impl FormGroup {
    /// Its name in the JSON Schema.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Basics => "basics",
            Self::Appearance => "appearance",
            Self::PreChatForm => "form",
            Self::Availability => "availability",
            Self::AfterChat => "after_chat",
            Self::Automation => "automation",
            Self::Routing => "routing",
            Self::Deadlines => "deadlines",
            Self::Asynchronous => "asynchronous",
            Self::Messages => "messages",
            Self::Identity => "identity",
            Self::Privacy => "privacy",
            Self::Advanced => "advanced",
        }
    }
}
