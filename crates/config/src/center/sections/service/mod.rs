//! `[service.NAME]`: an entry point for customers. Its larger nested tables have files of their own.

pub mod appearance;
pub mod asynchronous;
pub mod features;
pub mod files;
pub mod form;
pub mod texts;
pub mod timers;

use holdfast_base::limits;

use self::appearance::Appearance;
use self::asynchronous::Asynchronous;
use self::features::FeatureKeys;
use self::files::Files;
use self::form::{FORM_FORMAT, FormField};
use self::texts::{ServiceText, Texts, message_format};
use self::timers::Timers;
use super::contacts::phone_region;
use super::integrations::gms::Upstream;
use super::reports::Survey;
use super::routing::deadlines::{DEADLINE_FORMAT, ReplyDeadlines};
use crate::center::reader::formats::{
    Choice, CodeList, Duration, Flag, HOUR_MS, Integer, List, Reference, TITLE, nested, secret,
};
use crate::center::reader::{Format, Section, Table};
use crate::center::templates::{FuelBudget, TemplateContext};
use crate::center::values::{Secret, TranslatedText};

/// The most capacity that one conversation may take.
const SESSION_WEIGHT_MAX: u32 = 100;

/// An entry point for customers.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Service {
    /// The unit that owns the service's conversations.
    #[key(Reference("unit"), required)]
    pub unit: String,
    /// The queue in which its customers wait, unless a flow or rule chooses another.
    #[key(Reference("queue"), required)]
    pub queue: String,
    /// Display name. By default the name of the table.
    #[key(TITLE, group = Basics, order = 1)]
    pub title: Option<String>,
    /// How the widget looks. Attributes of the snippet on a website override it.
    #[key(nested::<Appearance>(), group = Appearance)]
    pub appearance: Option<Appearance>,
    /// The pre-chat form. `name`, `email` and `phone` identify the contact; any other field becomes the
    /// userdata key `customer.NAME`.
    #[key(FORM_FORMAT, group = PreChatForm)]
    pub fields: Vec<FormField>,
    /// The first message to the customer, as a template. By default there is none.
    #[key(message_format(), group = Basics, order = 2)]
    pub greeting: Option<TranslatedText>,
    /// Opening hours. Without them the service is always open.
    #[key(Reference("hours"), group = Availability)]
    pub hours: Option<String>,
    /// A custom flow. Without one the service sends its greeting and queues the customer.
    #[key(Reference("flow"), group = Automation)]
    pub flow: Option<String>,
    /// A bot answers from your public articles before the customer is queued. It needs no flow and no model.
    #[key(Flag, group = Automation)]
    pub answer_bot: bool,
    /// The chat model that words the bot's answers. Without one, the bot offers the articles themselves.
    #[key(Reference("model"), group = Automation)]
    pub answer_model: Option<String>,
    /// Suggests articles to agents, and lets them search the knowledge base.
    #[key(Flag, group = Automation)]
    pub assist: bool,
    /// The chat model that adds drafts, summaries and translations to `assist`.
    #[key(Reference("model"), group = Automation)]
    pub assist_model: Option<String>,
    /// Leave a message, settings with a flow, and the built-in survey.
    #[key(flatten)]
    pub features: FeatureKeys,
    /// What happens to queued customers at closing time: `serve` keeps them in the queue, and `close` ends
    /// their chats.
    #[key(Choice(&[("serve", AtClosing::Serve), ("close", AtClosing::Close)]), group = Availability)]
    pub at_closing: AtClosing,
    /// The codes with which agents can conclude an interaction. By default any code is allowed.
    #[key(CodeList, always, group = AfterChat)]
    pub dispositions: Vec<String>,
    /// The built-in or custom masks that are applied before storage. By default `card` and `iban`.
    #[key(List(Reference("mask")), group = Privacy)]
    pub masks: Option<Vec<String>>,
    /// Additional masks for what is sent to bots. By default `email` and `phone`.
    #[key(List(Reference("mask")), group = Privacy)]
    pub bot_masks: Option<Vec<String>>,
    /// Whether customers may chat without a signed identity.
    #[key(Flag, default = true, always, group = Identity)]
    pub anonymous: bool,
    /// Verifies signed identities: an HS256 secret, or an ES256 public key in PEM. Without it, signed
    /// identities are rejected.
    #[key(identity_key(), unset_if_unavailable, group = Identity)]
    pub identity_key: Option<Secret>,
    /// The login system that issues its signed identities. Services with the same realm share contacts by
    /// subject. By default the name of the service.
    #[key(TITLE, group = Identity)]
    pub identity_realm: Option<String>,
    /// Trusts the claims `email`, `phone_number` and `customer` of a signed identity, so that agents find
    /// them and they open an imported contact. Off by default.
    #[key(Flag, group = Identity)]
    pub identity_claims: Option<bool>,
    /// Overrides `phone_region` of `[contacts]`.
    #[key(phone_region(), group = Identity)]
    pub phone_region: Option<String>,
    /// How much of an agent's capacity one conversation takes. By default 1.
    #[key(Integer(1..=SESSION_WEIGHT_MAX))]
    pub weight: Option<u32>,
    /// How much of a colleague's capacity a consult takes. With 0 a busy expert can still help.
    #[key(Integer(0..=SESSION_WEIGHT_MAX))]
    pub consult_weight: u32,
    /// Whether the widget reports the origin and path of the customer's current page, as the userdata
    /// `customer.page`.
    #[key(Flag, group = Privacy)]
    pub track_page: bool,
    /// Shows agents what a customer is typing before it is sent. The widget tells the customer so.
    #[key(Flag, group = Privacy, level = 7)]
    pub typing_preview: bool,
    /// How long an agent may retract their own message in web chat. `0s` disables it.
    #[key(Duration(0..=24 * HOUR_MS), group = Messages)]
    pub retract_within: u64,
    /// Whether and how conversations are parked and reopened.
    #[key(flatten)]
    pub asynchronous: Asynchronous,
    /// The reply deadlines, unless the queue overrides them.
    #[key(flatten)]
    pub deadlines: ReplyDeadlines,
    /// Time for an inbox reply, in opening hours; after half of it, colleagues see the conversation. By default
    /// 8 hours, or 1 hour on messengers and SMS.
    #[key(DEADLINE_FORMAT, group = Deadlines)]
    pub reply_target: Option<u64>,
    /// The timeouts that end a wait, an absence, a silence or a wrap-up.
    #[key(nested::<Timers>(), always, group = Deadlines)]
    pub timers: Timers,
    /// Standard messages to customers. Each is a template, and may be given per language.
    #[key(nested::<Texts>(), always, group = Messages)]
    pub texts: Texts,
    /// The rate limit for each participant of a conversation.
    #[key(nested::<Rate>(), name = "limits", always)]
    pub rate: Rate,
    /// Limits for files. Without this table the defaults apply, and clients may also share files that are
    /// stored elsewhere.
    #[key(nested::<Files>(), group = Messages)]
    pub files: Option<Files>,
    /// How reports read customer satisfaction. By default `customer.stars` holds 1 to 5, and 4 is satisfied.
    #[key(nested::<Survey>(), group = AfterChat)]
    pub survey: Option<Survey>,
    /// How long a conversation is kept after its end. By default it is kept forever.
    #[key(super::privacy::RETENTION_FORMAT, group = Privacy, order = 1)]
    pub keep: Option<u64>,
    /// An existing Genesys Mobile Services server that handles part of this service's chats during a
    /// migration.
    #[key(nested::<Upstream>())]
    pub gms: Option<Upstream>,
    /// Whether it has a channel other than email.
    #[key(skip)]
    pub has_messaging_app: bool,
}

/// What happens to queued customers when a service closes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AtClosing {
    /// They are notified, and served as long as agents are signed in.
    #[default]
    Serve,
    /// They are notified, and their chats are closed.
    Close,
}

/// How fast one participant may write in one session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Section)]
pub struct Rate {
    /// Sustained rate of messages and other events. 0 disables the limit.
    #[key(Integer(0..=limits::PARTY_EVENT_RATE_MAX), default = limits::PARTY_EVENTS_PER_SECOND, always)]
    pub events_per_second: u32,
    /// Number of events that may be sent at once. 0 disables the limit.
    #[key(Integer(0..=limits::PARTY_EVENT_RATE_MAX), default = limits::PARTY_EVENTS_BURST, always)]
    pub burst: u32,
}

/// A public key is not confidential.
fn identity_key() -> impl Format<Value = Secret> {
    let check = |key: &str| {
        let expected = "must be a shared secret or a public key in PEM, not a private key";
        if key.contains("PRIVATE KEY-----") { Err(expected) } else { Ok(()) }
    };
    secret(limits::SERVICE_TEXT_BYTES, check).warn_if(|key| !key.contains("-----BEGIN"))
}

impl Service {
    /// Gives an asynchronous service its longer idle timers, unless they are set.
    fn validate(&mut self, table: &mut Table<'_>) {
        if !self.asynchronous.enabled {
            return;
        }
        let timers = table.input_at("timers");
        let is_set = |key: &str| timers.value.as_table().is_some_and(|timers| timers.contains_key(key));
        if !is_set("idle_alert_after") {
            self.timers.idle_alert_after = asynchronous::IDLE_ALERT_AFTER_MS;
        }
        if !is_set("idle_close_after") {
            self.timers.idle_close_after = asynchronous::IDLE_CLOSE_AFTER_MS;
        }
    }

    /// One of its texts. Only the greeting can be missing.
    #[must_use]
    pub const fn text(&self, kind: ServiceText) -> Option<&TranslatedText> {
        match kind {
            ServiceText::Greeting => self.greeting.as_ref(),
            ServiceText::Closed => Some(&self.texts.closed),
            ServiceText::Full => Some(&self.texts.full),
            ServiceText::Nobody => Some(&self.texts.nobody),
            ServiceText::Waited => Some(&self.texts.waited),
            ServiceText::Idle => Some(&self.texts.idle),
            ServiceText::Again => Some(&self.texts.again),
            ServiceText::Closing => Some(&self.texts.closing),
            ServiceText::FileRejected => Some(&self.texts.file_rejected),
            ServiceText::FileTooLarge => Some(&self.texts.file_too_large),
            ServiceText::FileTooMany => Some(&self.texts.file_too_many),
            ServiceText::FileUnavailable => Some(&self.texts.file_unavailable),
            ServiceText::Blocked => Some(&self.texts.blocked),
            ServiceText::ClosedReply => Some(&self.texts.closed_reply),
            ServiceText::NextOpening => Some(&self.texts.next_opening),
            ServiceText::Unavailable => Some(&self.texts.unavailable),
            ServiceText::LeaveMessage => Some(&self.texts.leave_message),
            ServiceText::AskEmail => Some(&self.texts.ask_email),
            ServiceText::EmailSaved => Some(&self.texts.email_saved),
            ServiceText::Survey => Some(&self.texts.survey),
            ServiceText::SurveyComment => Some(&self.texts.survey_comment),
            ServiceText::SurveyThanks => Some(&self.texts.survey_thanks),
            ServiceText::ResumeSubject => Some(&self.texts.resume_subject),
            ServiceText::ResumeLink => Some(&self.texts.resume_link),
            ServiceText::ResumeUnsubscribe => Some(&self.texts.resume_unsubscribe),
            ServiceText::Automated => Some(&self.texts.automated),
            ServiceText::ReplyForTeam => Some(&self.texts.reply_for_team),
            ServiceText::ConfirmYes => Some(&self.texts.confirm_yes),
            ServiceText::ConfirmNo => Some(&self.texts.confirm_no),
            ServiceText::ActionReview => Some(&self.texts.action_review),
        }
    }

    /// Whether a text differs from its default. An export contains some defaults, which are not customized.
    #[must_use]
    pub fn is_customized(&self, kind: ServiceText) -> bool {
        self.text(kind) != kind.default_text()
    }

    /// One of its texts in a language: as configured, or else the built-in translation.
    #[must_use]
    pub fn localized(&self, kind: ServiceText, language: &str) -> &str {
        match self.text(kind).filter(|_| self.is_customized(kind)) {
            Some(label) => label.text([language]),
            None => kind.built_in_text(language),
        }
    }

    /// The language of the text that [`Self::localized`] selects, or the customer's if it names none.
    pub fn language_of<'a>(&'a self, kind: ServiceText, language: &'a str) -> &'a str {
        let selected = self.localized(kind, language);
        let mut texts = self.text(kind).into_iter().flat_map(|label| &label.0);
        texts
            .find(|(key, text)| !key.is_empty() && *text == selected)
            .map_or(language, |(key, _)| key.as_str())
    }

    /// The greeting before a session exists, when every variable is empty. `None` if it needs a session.
    #[must_use]
    pub fn public_greeting(&self, languages: &[&str]) -> Option<String> {
        let text = self.greeting.as_ref()?.text(languages.iter().copied());
        if !ServiceText::is_rendered(text) {
            return Some(text.to_owned());
        }
        TemplateContext::default().render_within(text, &mut FuelBudget::minimal()).ok()
    }
}
