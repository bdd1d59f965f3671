//! `[service.NAME.texts]`: the messages that a service sends to customers. Each is a template, and may be
//! given per language.

use crate::center::reader::formats::{Text, Translatable};
use crate::center::reader::{Format, Section};
use crate::center::templates::{Budget, TemplateError, Variables, check_text, is_template};
use crate::center::values::Label;
use crate::limits;

/// A service's standard messages.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Texts {
    /// Sent outside opening hours.
    #[key(
        message(),
        always,
        default = "We are closed at the moment. Please come back during our opening hours."
    )]
    pub closed: Label,
    /// Sent when the queue has reached its `limit`.
    #[key(message(), always, default = "All lines are busy and the queue is full. Please try again later.")]
    pub full: Label,
    /// Sent when no agent is signed in for the queue.
    #[key(
        message(),
        always,
        default = "No agent is signed in at the moment. You are in line and will be served when one is."
    )]
    pub nobody: Label,
    /// Sent when `timers.longest_wait` has passed.
    #[key(
        message(),
        always,
        default = "We are sorry: no agent became free in time. Please try again later."
    )]
    pub waited: Label,
    /// The idle alert, sent before a chat is closed for inactivity.
    #[key(
        message(),
        always,
        default = "Are you still there? This chat will be closed soon unless someone writes."
    )]
    pub idle: Label,
    /// Sent when the agent has left and the customer is back in the queue.
    #[key(
        message(),
        default = "Your agent had to go. You have kept your place in line, and the next free agent will be with you."
    )]
    pub again: Label,
    /// Sent to queued customers at closing time, if they will still be served.
    #[key(message(), default = "We are closing now. You keep your place in line and will still be served.")]
    pub closing: Label,
    /// Sent on a messaging channel when a customer's file is rejected.
    #[key(
        message(),
        default = "We could not accept your file. Please try another format or a smaller file."
    )]
    pub file_rejected: Label,
    /// Sent to a blocked web visitor before the chat is closed.
    #[key(message(), default = "Chat is not available. Please contact us in another way.")]
    pub blocked: Label,
    /// The subject of a resume email.
    #[key(Translatable(Text(limits::SAID_MAX)), default = "You have a new message")]
    pub resume_subject: Label,
    /// The line above the link in a resume email.
    #[key(Translatable(Text(limits::SAID_MAX)), default = "Continue the conversation:")]
    pub resume_link: Label,
    /// The line above the unsubscribe link in a resume email.
    #[key(Translatable(Text(limits::SAID_MAX)), default = "Stop these emails:")]
    pub resume_unsubscribe: Label,
}

/// The format of the greeting and of each text.
pub(super) fn message() -> impl Format<Value = Label> {
    Translatable(Text(limits::SAID_MAX)).then(|label, input| {
        for text in label.0.values() {
            match check_text(text, Variables::Flow, &mut input.findings.template_budget) {
                Ok(()) => {}
                Err(error @ TemplateError::Syntax(_)) => {
                    input.warn(format!("{error}; it is sent as written"))
                }
                Err(error) => input.reject_if_new(error.to_string()),
            }
        }
        Some(label)
    })
}

/// Names the greeting or a field of [`Texts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceText {
    /// `greeting`
    Greeting,
    /// `texts.closed`
    Closed,
    /// `texts.full`
    Full,
    /// `texts.nobody`
    Nobody,
    /// `texts.waited`
    Waited,
    /// `texts.idle`
    Idle,
    /// `texts.again`
    Again,
    /// `texts.closing`
    Closing,
    /// `texts.file_rejected`
    FileRejected,
    /// `texts.blocked`
    Blocked,
}

impl ServiceText {
    /// Its key in a service's table.
    #[must_use]
    pub const fn key(self) -> &'static str {
        match self {
            Self::Greeting => "greeting",
            Self::Closed => "texts.closed",
            Self::Full => "texts.full",
            Self::Nobody => "texts.nobody",
            Self::Waited => "texts.waited",
            Self::Idle => "texts.idle",
            Self::Again => "texts.again",
            Self::Closing => "texts.closing",
            Self::FileRejected => "texts.file_rejected",
            Self::Blocked => "texts.blocked",
        }
    }

    /// Whether a text is rendered. Earlier releases sent all of them as written, so one with braces that are
    /// no valid placeholders still is.
    #[must_use]
    pub fn is_rendered(text: &str) -> bool {
        is_template(text)
            && !matches!(
                check_text(text, Variables::Flow, &mut Budget::minimal()),
                Err(TemplateError::Syntax(_) | TemplateError::UnknownName(_))
            )
    }
}
