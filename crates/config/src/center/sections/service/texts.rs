//! `[service.NAME.texts]`: the messages that a service sends to customers. Each is a template, and may be
//! given per language. The defaults are English, and `translations.toml` has the other languages.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use holdfast_base::limits;

use super::Service;
use crate::center::reader::formats::{Text, Translatable};
use crate::center::reader::{Format, Section};
use crate::center::templates::{Budget, TemplateError, Variables, check_text, is_template};
use crate::center::values::Label;

/// The translations of each default text, by its key.
pub(in crate::center) static TRANSLATIONS: LazyLock<BTreeMap<String, Label>> = LazyLock::new(|| {
    let file = toml::de::DeTable::parse(include_str!("translations.toml")).expect("a test parses the file");
    let label = |texts: &toml::de::DeValue<'_>| {
        let texts = texts.as_table().into_iter().flatten();
        let texts = texts
            .filter_map(|(key, text)| Some((key.get_ref().to_string(), text.get_ref().as_str()?.into())));
        Label(texts.collect())
    };
    file.get_ref().iter().map(|(name, texts)| (name.get_ref().to_string(), label(texts.get_ref()))).collect()
});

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
    /// Sent instead of the default `file_rejected` if the file is too large. The size limit follows it.
    #[key(message(), default = "We could not accept your file. Maximum size:")]
    pub file_too_large: Label,
    /// Sent instead of the default `file_rejected` if there are too many files. Their limit follows it.
    #[key(message(), default = "We could not accept your file. Maximum number of files per conversation:")]
    pub file_too_many: Label,
    /// Sent instead of the default `file_rejected` if the file could not be downloaded from the provider.
    #[key(
        message(),
        default = "We did not receive your file because of a technical problem. Please send it again."
    )]
    pub file_unavailable: Label,
    /// Sent to a blocked web visitor before the chat is closed.
    #[key(message(), default = "Chat is not available. Please contact us in another way.")]
    pub blocked: Label,
    /// Sent instead of the default `closed` if the conversation waits until the service opens.
    #[key(message(), default = "We are closed at the moment. We will reply as soon as we open again.")]
    pub closed_reply: Label,
    /// Follows that text, and precedes the date and time at which the service opens.
    #[key(message(), default = "Next opening time:")]
    pub next_opening: Label,
    /// Sent with `leave_message` when no agent is signed in, or the queue is full or slow.
    #[key(message(), default = "No agent is available at the moment. We will reply as soon as we can.")]
    pub unavailable: Label,
    /// Added with `leave_message` if the customer has not written yet.
    #[key(message(), default = "Please leave us a message.")]
    pub leave_message: Label,
    /// Added with `leave_message` if the reply can be emailed and no address is known.
    #[key(message(), default = "To get our reply by email too, please enter your email address.")]
    pub ask_email: Label,
    /// Sent when the customer has typed that address into the chat.
    #[key(message(), default = "Thank you. We will also send our reply by email.")]
    pub email_saved: Label,
    /// The first question of the built-in survey.
    #[key(message(), default = "How would you rate this conversation, from 1 (poor) to 5 (excellent)?")]
    pub survey: Label,
    /// Its second question, after a rating.
    #[key(message(), default = "Thank you. If you like, add a comment about your rating.")]
    pub survey_comment: Label,
    /// Sent after the comment.
    #[key(
        message(),
        default = "Thank you for your feedback. If you need more help, please write to us again."
    )]
    pub survey_thanks: Label,
    /// The subject of a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "You have a new message")]
    pub resume_subject: Label,
    /// The line above the link in a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "Continue the conversation:")]
    pub resume_link: Label,
    /// The line above the unsubscribe link in a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "Stop these emails:")]
    pub resume_unsubscribe: Label,
    /// Sent with `announce_bots` when a bot joins, and in each of its emails.
    #[key(message(), default = "This is an automated assistant, not a person.")]
    pub automated: Label,
    /// Follows `automated` in the answer bot's email.
    #[key(message(), default = "If this does not help, reply to this email to reach our team.")]
    pub reply_for_team: Label,
    /// The choice with which a customer confirms an action.
    #[key(Translatable(Text(limits::NICK_CHARS)), default = "Yes")]
    pub confirm_yes: Label,
    /// The choice with which a customer declines an action.
    #[key(Translatable(Text(limits::NICK_CHARS)), default = "No")]
    pub confirm_no: Label,
    /// Sent when a bot hands over because its action needs approval or has an unknown outcome.
    #[key(
        message(),
        default = "A member of our team will check this request. There is no need to repeat it."
    )]
    pub action_review: Label,
}

/// The format of the greeting and of each text.
pub(super) fn message() -> impl Format<Value = Label> {
    Translatable(Text(limits::SERVICE_TEXT_BYTES)).then(|label, input| {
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
    /// `texts.file_too_large`
    FileTooLarge,
    /// `texts.file_too_many`
    FileTooMany,
    /// `texts.file_unavailable`
    FileUnavailable,
    /// `texts.blocked`
    Blocked,
    /// `texts.closed_reply`
    ClosedReply,
    /// `texts.next_opening`
    NextOpening,
    /// `texts.unavailable`
    Unavailable,
    /// `texts.leave_message`
    LeaveMessage,
    /// `texts.ask_email`
    AskEmail,
    /// `texts.email_saved`
    EmailSaved,
    /// `texts.survey`
    Survey,
    /// `texts.survey_comment`
    SurveyComment,
    /// `texts.survey_thanks`
    SurveyThanks,
    /// `texts.resume_subject`
    ResumeSubject,
    /// `texts.resume_link`
    ResumeLink,
    /// `texts.resume_unsubscribe`
    ResumeUnsubscribe,
    /// `texts.automated`
    Automated,
    /// `texts.reply_for_team`
    ReplyForTeam,
    /// `texts.confirm_yes`
    ConfirmYes,
    /// `texts.confirm_no`
    ConfirmNo,
    /// `texts.action_review`
    ActionReview,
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
            Self::FileTooLarge => "texts.file_too_large",
            Self::FileTooMany => "texts.file_too_many",
            Self::FileUnavailable => "texts.file_unavailable",
            Self::Blocked => "texts.blocked",
            Self::ClosedReply => "texts.closed_reply",
            Self::NextOpening => "texts.next_opening",
            Self::Unavailable => "texts.unavailable",
            Self::LeaveMessage => "texts.leave_message",
            Self::AskEmail => "texts.ask_email",
            Self::EmailSaved => "texts.email_saved",
            Self::Survey => "texts.survey",
            Self::SurveyComment => "texts.survey_comment",
            Self::SurveyThanks => "texts.survey_thanks",
            Self::ResumeSubject => "texts.resume_subject",
            Self::ResumeLink => "texts.resume_link",
            Self::ResumeUnsubscribe => "texts.resume_unsubscribe",
            Self::Automated => "texts.automated",
            Self::ReplyForTeam => "texts.reply_for_team",
            Self::ConfirmYes => "texts.confirm_yes",
            Self::ConfirmNo => "texts.confirm_no",
            Self::ActionReview => "texts.action_review",
        }
    }

    pub(super) fn default_label(self) -> Option<&'static Label> {
        static DEFAULT: LazyLock<Service> = LazyLock::new(Service::default);
        DEFAULT.text(self)
    }

    /// The default text in a language, or else in English. There is no default greeting.
    #[must_use]
    pub fn built_in(self, language: &str) -> &'static str {
        let name = self.key().trim_start_matches("texts.");
        let translated = TRANSLATIONS.get(name).and_then(|label| label.translation(language));
        translated.or_else(|| Some(self.default_label()?.text([]))).unwrap_or_default()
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
