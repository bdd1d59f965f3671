//! `[service.NAME.texts]`: the messages that a service sends to customers. Each is a template, and may be
//! given per language. The defaults are English, and `translations.toml` has the other languages.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use holdfast_base::limits;

use super::Service;
use crate::center::reader::formats::{Text, Translatable};
use crate::center::reader::{Format, Section};
use crate::center::templates::{FuelBudget, TemplateError, TemplateKind, check_text, is_template};
use crate::center::values::TranslatedText;

pub(in crate::center) static TRANSLATIONS: LazyLock<BTreeMap<String, TranslatedText>> = LazyLock::new(|| {
    let file = toml::de::DeTable::parse(include_str!("translations.toml")).expect("a test parses the file");
    let label = |texts: &toml::de::DeValue<'_>| {
        let texts = texts.as_table().into_iter().flatten();
        let texts = texts
            .filter_map(|(key, text)| Some((key.get_ref().to_string(), text.get_ref().as_str()?.into())));
        TranslatedText(texts.collect())
    };
    file.get_ref().iter().map(|(name, texts)| (name.get_ref().to_string(), label(texts.get_ref()))).collect()
});

/// A service's standard messages.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Texts {
    /// Sent outside opening hours.
    #[key(
        message_format(),
        always,
        default = "We are closed at the moment. Please come back during our opening hours."
    )]
    pub closed: TranslatedText,
    /// Sent when the queue has reached its `limit`.
    #[key(
        message_format(),
        always,
        default = "All lines are busy and the queue is full. Please try again later."
    )]
    pub full: TranslatedText,
    /// Sent when no agent is signed in for the queue.
    #[key(
        message_format(),
        always,
        default = "No agent is signed in at the moment. You are in line and will be served when one is."
    )]
    pub nobody: TranslatedText,
    /// Sent when `timers.longest_wait` has passed.
    #[key(
        message_format(),
        always,
        default = "We are sorry: no agent became free in time. Please try again later."
    )]
    pub waited: TranslatedText,
    /// The idle alert, sent before a chat is closed for inactivity.
    #[key(
        message_format(),
        always,
        default = "Are you still there? This chat will be closed soon unless someone writes."
    )]
    pub idle: TranslatedText,
    /// Sent when the agent has left and the customer is back in the queue.
    #[key(
        message_format(),
        default = "Your agent had to go. You have kept your place in line, and the next free agent will be with you."
    )]
    pub again: TranslatedText,
    /// Sent to queued customers at closing time, if they will still be served.
    #[key(
        message_format(),
        default = "We are closing now. You keep your place in line and will still be served."
    )]
    pub closing: TranslatedText,
    /// Sent on a messaging channel when a customer's file is rejected.
    #[key(
        message_format(),
        default = "We could not accept your file. Please try another format or a smaller file."
    )]
    pub file_rejected: TranslatedText,
    /// Sent instead of the default `file_rejected` if the file is too large. The size limit follows it.
    #[key(message_format(), default = "We could not accept your file. Maximum size:")]
    pub file_too_large: TranslatedText,
    /// Sent instead of the default `file_rejected` if there are too many files. Their limit follows it.
    #[key(
        message_format(),
        default = "We could not accept your file. Maximum number of files per conversation:"
    )]
    pub file_too_many: TranslatedText,
    /// Sent instead of the default `file_rejected` if the file could not be downloaded from the provider.
    #[key(
        message_format(),
        default = "We did not receive your file because of a technical problem. Please send it again."
    )]
    pub file_unavailable: TranslatedText,
    /// Sent to a blocked web visitor before the chat is closed.
    #[key(message_format(), default = "Chat is not available. Please contact us in another way.")]
    pub blocked: TranslatedText,
    /// Sent instead of the default `closed` if the conversation waits until the service opens.
    #[key(
        message_format(),
        default = "We are closed at the moment. We will reply as soon as we open again."
    )]
    pub closed_reply: TranslatedText,
    /// Follows that text, and precedes the date and time at which the service opens.
    #[key(message_format(), default = "Next opening time:")]
    pub next_opening: TranslatedText,
    /// Sent with `leave_message` when no agent is signed in, or the queue is full or slow.
    #[key(
        message_format(),
        default = "No agent is available at the moment. We will reply as soon as we can."
    )]
    pub unavailable: TranslatedText,
    /// Added with `leave_message` if the customer has not written yet.
    #[key(message_format(), default = "Please leave us a message.")]
    pub leave_message: TranslatedText,
    /// Added with `leave_message` if the reply can be emailed and no address is known.
    #[key(message_format(), default = "To get our reply by email too, please enter your email address.")]
    pub ask_email: TranslatedText,
    /// Sent when the customer has typed that address into the chat.
    #[key(message_format(), default = "Thank you. We will also send our reply by email.")]
    pub email_saved: TranslatedText,
    /// The first question of the built-in survey.
    #[key(
        message_format(),
        default = "How would you rate this conversation, from 1 (poor) to 5 (excellent)?"
    )]
    pub survey: TranslatedText,
    /// Its second question, after a rating.
    #[key(message_format(), default = "Thank you. If you like, add a comment about your rating.")]
    pub survey_comment: TranslatedText,
    /// Sent after the comment.
    #[key(
        message_format(),
        default = "Thank you for your feedback. If you need more help, please write to us again."
    )]
    pub survey_thanks: TranslatedText,
    /// The subject of a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "You have a new message")]
    pub resume_subject: TranslatedText,
    /// The line above the link in a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "Continue the conversation:")]
    pub resume_link: TranslatedText,
    /// The line above the unsubscribe link in a resume email.
    #[key(Translatable(Text(limits::SERVICE_TEXT_BYTES)), default = "Stop these emails:")]
    pub resume_unsubscribe: TranslatedText,
    /// Sent with `announce_bots` when a bot joins, and in each of its emails.
    #[key(message_format(), default = "This is an automated assistant, not a person.")]
    pub automated: TranslatedText,
    /// Follows `automated` in the answer bot's email.
    #[key(message_format(), default = "If this does not help, reply to this email to reach our team.")]
    pub reply_for_team: TranslatedText,
    /// The choice with which a customer confirms an action.
    #[key(Translatable(Text(limits::NICK_CHARS)), default = "Yes")]
    pub confirm_yes: TranslatedText,
    /// The choice with which a customer declines an action.
    #[key(Translatable(Text(limits::NICK_CHARS)), default = "No")]
    pub confirm_no: TranslatedText,
    /// Sent when a bot hands over because its action needs approval or has an unknown outcome.
    #[key(
        message_format(),
        default = "A member of our team will check this request. There is no need to repeat it."
    )]
    pub action_review: TranslatedText,
}

pub(super) fn message_format() -> impl Format<Value = TranslatedText> {
    Translatable(Text(limits::SERVICE_TEXT_BYTES)).refine(|label, input| {
        for text in label.0.values() {
            match check_text(text, TemplateKind::Flow, &mut input.findings.template_budget) {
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
    Greeting,
    Closed,
    Full,
    Nobody,
    Waited,
    Idle,
    Again,
    Closing,
    FileRejected,
    FileTooLarge,
    FileTooMany,
    FileUnavailable,
    Blocked,
    ClosedReply,
    NextOpening,
    Unavailable,
    LeaveMessage,
    AskEmail,
    EmailSaved,
    Survey,
    SurveyComment,
    SurveyThanks,
    ResumeSubject,
    ResumeLink,
    ResumeUnsubscribe,
    Automated,
    ReplyForTeam,
    ConfirmYes,
    ConfirmNo,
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

    pub(super) fn default_text(self) -> Option<&'static TranslatedText> {
        static DEFAULT: LazyLock<Service> = LazyLock::new(Service::default);
        DEFAULT.text(self)
    }

    /// The default text in a language, or else in English. There is no default greeting.
    #[must_use]
    pub fn built_in_text(self, language: &str) -> &'static str {
        let name = self.key().trim_start_matches("texts.");
        let translated = TRANSLATIONS.get(name).and_then(|label| label.translation(language));
        translated.or_else(|| Some(self.default_text()?.text([]))).unwrap_or_default()
    }

    /// Whether a text is rendered. Earlier releases sent all of them as written, so one with braces that are
    /// no valid placeholders still is.
    #[must_use]
    pub fn is_rendered(text: &str) -> bool {
        is_template(text)
            && !matches!(
                check_text(text, TemplateKind::Flow, &mut FuelBudget::minimal()),
                Err(TemplateError::Syntax(_) | TemplateError::UnknownName(_))
            )
    }
}
