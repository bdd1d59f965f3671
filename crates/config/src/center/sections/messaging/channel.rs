//! `[channel.NAME]`: one account at a messaging provider, and the keys that all kinds have.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::Time;

use super::formats::{base_url, hosts};
use super::mailbox::Mailbox;
use super::providers::{Apple, Instagram, Messenger, Open, Smpp, Telegram, Twilio, Wechat, Whatsapp, X};
use crate::center::reader::formats::{Choice, Flag, HOUR_MS, Integer, List, Reference, TITLE, Text, named};
use crate::center::reader::{Format as _, Input, Section, Table};
use crate::center::sections::flow::formats::template;
use crate::center::sections::integrations::credentials::{check_url, endpoint, token};
use crate::center::sections::integrations::{RETRY_FOR_DEFAULT_MS, RETRY_FOR_FORMAT};
use crate::center::sections::routing::deadlines::DEADLINE_FORMAT;
use crate::center::values::Secret;

const DAY_MS: u64 = 24 * HOUR_MS;
const TEMPLATE_VALUES_MAX: usize = 20;

/// An account at a messaging provider. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Channel {
    /// The provider and the account's credentials.
    #[key(flatten)]
    pub provider: Provider,
    /// The service that its conversations belong to. It should be `async`.
    #[key(Reference("service"), required)]
    pub service: String,
    /// The name that staff see. By default the name of the table.
    #[key(TITLE, group = Basics, order = 1)]
    pub title: Option<String>,
    /// Time for a reply in the inbox, in opening hours. By default the queue's or the service's.
    #[key(DEADLINE_FORMAT, group = Deadlines)]
    pub reply_target: Option<u64>,
    /// The base URL of the provider's API, for a proxy or a simulator. By default the provider's own.
    #[key(base_url())]
    pub api_url: Option<String>,
    /// The only hosts from which files are downloaded, such as `*.example.com`. By default the provider's own.
    #[key(hosts())]
    pub media_hosts: Option<Vec<String>>,
    /// Requests per second that all nodes together send. By default the provider's limit for a new account.
    #[key(Integer(1..=100_000))]
    pub rate: Option<u32>,
    /// Whether the provider bills each message, so that queue announcements are sent only once. By default
    /// true for WhatsApp, SMS and X.
    #[key(Flag)]
    pub paid: Option<bool>,
    /// How long a message is retried before it fails.
    #[key(RETRY_FOR_FORMAT, default = RETRY_FOR_DEFAULT_MS)]
    pub retry_for: u64,
    /// If it is unknown whether the provider accepted a message, `resend` sends it again and marks it as
    /// possibly duplicated, and `ask` marks it as failed.
    #[key(Choice(&[("resend", OnUnknownDelivery::Resend), ("ask", OnUnknownDelivery::Ask)]))]
    pub on_unknown: OnUnknownDelivery,
    /// The webhook URL of another system that shares this account during a migration.
    #[key(endpoint())]
    pub upstream: Option<Secret>,
    /// The percentage of customers that Holdfast serves. The others are forwarded to `upstream`.
    #[key(Integer(0..=100), default = 100)]
    pub share: u32,
    /// The day on which the access token expires, such as `"2027-03-01"`. An alert fires 14 days earlier.
    #[key(TITLE.refine(check_date))]
    pub token_expires: Option<String>,
    /// A message that the provider has approved for use outside the reply window.
    #[key(named(), name = "template", group = Messages)]
    pub templates: BTreeMap<String, ChannelTemplate>,
}

/// The provider. Each kind has further keys.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(tag = "kind", required)]
pub enum Provider {
    /// A system of your own that exchanges signed JSON over HTTP.
    Open(Open),
    /// The WhatsApp Cloud API.
    Whatsapp(Whatsapp),
    /// SMS and MMS through Twilio.
    Twilio(Twilio),
    /// A Facebook page.
    Messenger(Messenger),
    /// Direct messages of an Instagram professional account.
    Instagram(Instagram),
    /// A Telegram bot.
    Telegram(Telegram),
    /// Apple Messages for Business.
    Apple(Apple),
    /// A WeChat service account.
    Wechat(Wechat),
    /// Direct messages on X.
    X(X),
    /// SMS through an SMS center that speaks SMPP 3.4.
    Smpp(Smpp),
    /// A mailbox with IMAP and SMTP.
    Email(Box<Mailbox>),
}

/// A [`Provider`] without its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChannelKind {
    Open,
    Whatsapp,
    Twilio,
    Messenger,
    Instagram,
    Telegram,
    Apple,
    Wechat,
    X,
    Smpp,
    Email,
}

/// What happens to a message whose delivery is unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnUnknownDelivery {
    /// It is sent again and marked as possibly duplicated.
    #[default]
    Resend,
    /// It fails, and an agent may resend it.
    Ask,
}

/// How long after a customer's message the provider accepts replies, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplyWindow {
    /// For flows, bots and API keys.
    pub automated_ms: u64,
    /// For agents; never shorter.
    pub agent_ms: u64,
    pub messages_max: Option<u32>,
}

/// An approved message.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct ChannelTemplate {
    /// Its name at the provider. By default the name of the table.
    #[key(token(limits::URL_BYTES), fallback = table.input.name.to_owned())]
    pub name: String,
    /// The language code under which it was approved.
    #[key(token(limits::TITLE_CHARS_MAX), default = "en", always)]
    pub language: String,
    /// Its text, with the placeholders `{{1}}`, `{{2}}` and so on. The transcript stores it with its values.
    #[key(Text(limits::SERVICE_TEXT_BYTES), required)]
    pub text: String,
    /// The default of each placeholder, as a flow template such as `{{ nick }}`. Agents can change them.
    #[key(List(template()))]
    pub values: Vec<String>,
    /// For a WhatsApp template with named values: the name of each placeholder, in the order of their numbers.
    #[key(List(token(limits::TITLE_CHARS_MAX)))]
    pub parameters: Vec<String>,
    /// For a WhatsApp template with a media header: the kind of file. Requires `header_url`.
    #[key(Choice(&[("image", TemplateHeaderKind::Image), ("video", TemplateHeaderKind::Video), ("document", TemplateHeaderKind::Document)]))]
    pub header: Option<TemplateHeaderKind>,
    /// The public URL of the header's file.
    #[key(Text(limits::URL_BYTES).check(check_url))]
    pub header_url: Option<String>,
}

/// The kind of file in a template's header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateHeaderKind {
    Image,
    Video,
    Document,
}

impl ChannelKind {
    /// The value of the key `kind`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Whatsapp => "whatsapp",
            Self::Twilio => "twilio",
            Self::Messenger => "messenger",
            Self::Instagram => "instagram",
            Self::Telegram => "telegram",
            Self::Apple => "apple",
            Self::Wechat => "wechat",
            Self::X => "x",
            Self::Smpp => "smpp",
            Self::Email => "email",
        }
    }

    /// Whether the provider offers a rejected message again for longer than a few seconds.
    #[must_use]
    pub const fn redelivers(self) -> bool {
        !matches!(self, Self::Twilio | Self::Apple | Self::Wechat | Self::X)
    }

    /// Whether it carries SMS.
    #[must_use]
    pub const fn is_sms(self) -> bool {
        matches!(self, Self::Twilio | Self::Smpp)
    }

    /// Whether it can write to an address that has never written.
    #[must_use]
    pub const fn can_start(self) -> bool {
        matches!(self, Self::Open | Self::Whatsapp | Self::Twilio | Self::Smpp)
    }
}

impl Channel {
    fn validate(&self, table: &mut Table<'_>) {
        if table.input.name == "web" {
            table.input.error("`web` is reserved for web chat; choose another name");
        }
        if self.upstream.is_some() && self.kind() == ChannelKind::Smpp {
            table.input_at("upstream").error("is not allowed: an SMPP account cannot be shared");
        }
        if self.upstream.is_some() && self.kind() == ChannelKind::Email {
            table.input_at("upstream").error("is not allowed: a mailbox cannot be shared");
        }
        if self.upstream.is_none() && self.share < 100 {
            table.input_at("share").error("requires `upstream`, which serves the other customers");
        }
    }

    /// Its provider's kind.
    #[must_use]
    pub const fn kind(&self) -> ChannelKind {
        match self.provider {
            Provider::Open(_) => ChannelKind::Open,
            Provider::Whatsapp(_) => ChannelKind::Whatsapp,
            Provider::Twilio(_) => ChannelKind::Twilio,
            Provider::Messenger(_) => ChannelKind::Messenger,
            Provider::Instagram(_) => ChannelKind::Instagram,
            Provider::Telegram(_) => ChannelKind::Telegram,
            Provider::Apple(_) => ChannelKind::Apple,
            Provider::Wechat(_) => ChannelKind::Wechat,
            Provider::X(_) => ChannelKind::X,
            Provider::Smpp(_) => ChannelKind::Smpp,
            Provider::Email(_) => ChannelKind::Email,
        }
    }

    /// The keys of an email channel.
    #[must_use]
    pub fn mailbox(&self) -> Option<&Mailbox> {
        if let Provider::Email(mailbox) = &self.provider { Some(mailbox) } else { None }
    }

    /// Whether the provider bills each message.
    #[must_use]
    pub fn is_paid(&self) -> bool {
        self.paid
            .unwrap_or(self.kind().is_sms() || matches!(self.kind(), ChannelKind::Whatsapp | ChannelKind::X))
    }

    /// Whether a request may simply be repeated, because the receiver drops duplicates by their id.
    #[must_use]
    pub fn drops_duplicates(&self) -> bool {
        self.kind() == ChannelKind::Open && self.on_unknown == OnUnknownDelivery::Resend
    }

    /// Whether a receipt can report that an accepted message has failed.
    #[must_use]
    pub const fn reports_failures(&self) -> bool {
        if let Provider::Open(open) = &self.provider {
            return open.receipts;
        }
        self.kind().is_sms() || matches!(self.kind(), ChannelKind::Whatsapp)
    }

    /// Requests per second for all nodes together.
    #[must_use]
    pub fn requests_per_second(&self) -> u32 {
        self.rate.unwrap_or(match self.kind() {
            ChannelKind::Open | ChannelKind::Messenger | ChannelKind::Instagram | ChannelKind::Twilio => 100,
            ChannelKind::Whatsapp => 80,
            ChannelKind::Apple | ChannelKind::Wechat => 50,
            ChannelKind::Telegram => 30,
            ChannelKind::Smpp | ChannelKind::Email => 10,
            ChannelKind::X => 1,
        })
    }

    /// `None` if replies are accepted at any time.
    #[must_use]
    pub fn reply_window(&self) -> Option<ReplyWindow> {
        let fixed =
            |window_ms| ReplyWindow { automated_ms: window_ms, agent_ms: window_ms, messages_max: None };
        match &self.provider {
            Provider::Open(open) => open.reply_window.map(fixed),
            Provider::Whatsapp(_) => Some(fixed(DAY_MS)),
            Provider::Messenger(Messenger { human_agent, .. })
            | Provider::Instagram(Instagram { human_agent, .. }) => Some(ReplyWindow {
                agent_ms: if *human_agent { 7 * DAY_MS } else { DAY_MS },
                ..fixed(DAY_MS)
            }),
            Provider::Wechat(_) => Some(ReplyWindow { messages_max: Some(5), ..fixed(2 * DAY_MS) }),
            Provider::Twilio(_)
            | Provider::Telegram(_)
            | Provider::Apple(_)
            | Provider::X(_)
            | Provider::Smpp(_)
            | Provider::Email(_) => None,
        }
    }

    /// The start of the day on which its token expires, in UTC.
    #[must_use]
    pub fn token_expiry(&self) -> Option<Time> {
        start_of_day(self.token_expires.as_ref()?)
    }
}

impl ChannelTemplate {
    fn validate(&self, table: &mut Table<'_>) {
        let placeholders = self.placeholder_count();
        if self.text.matches("{{").count() != self.pieces().filter(|(number, _)| number.is_some()).count() {
            let expected =
                format!("may only have the placeholders {{{{1}}}} to {{{{{TEMPLATE_VALUES_MAX}}}}}");
            table.input_at("text").error(format!("{expected}; put variables into `values`"));
        } else if self.values.len() > placeholders {
            table
                .input_at("values")
                .error(format!("has more entries than `text` has placeholders ({placeholders})"));
        }
        if !self.parameters.is_empty() && self.parameters.len() != placeholders {
            table
                .input_at("parameters")
                .error(format!("must name each placeholder of `text` ({placeholders})"));
        }
        if self.header.is_some() != self.header_url.is_some() {
            table.input_at("header").error("and `header_url` must be set together");
        }
    }

    /// The number of values that it takes.
    #[must_use]
    pub fn placeholder_count(&self) -> usize {
        self.pieces().filter_map(|(number, _)| number).max().unwrap_or(0)
    }

    /// Its text with these values. A missing value is empty.
    #[must_use]
    pub fn fill(&self, values: &[String]) -> String {
        let value = |number: Option<usize>| values.get(number? - 1).map(String::as_str);
        self.pieces().flat_map(|(number, text)| [value(number).unwrap_or_default(), text]).collect()
    }

    /// The literal parts of the text, each with the number of the placeholder before it.
    fn pieces(&self) -> impl Iterator<Item = (Option<usize>, &str)> {
        fn placeholder(piece: &str) -> Option<(Option<usize>, &str)> {
            let (number, rest) = piece.split_once("}}")?;
            let number =
                number.trim().parse().ok().filter(|number| (1..=TEMPLATE_VALUES_MAX).contains(number))?;
            Some((Some(number), rest))
        }
        let pieces = self.text.split("{{").enumerate();
        pieces.map(|(index, piece)| placeholder(piece).filter(|_| index > 0).unwrap_or((None, piece)))
    }
}

pub(super) fn start_of_day(date: &str) -> Option<Time> {
    let start = date.parse::<jiff::civil::Date>().ok()?.to_zoned_datetime(jiff::tz::TimeZone::UTC).ok()?;
    u64::try_from(start.timestamp().as_millisecond()).ok().map(Time)
}

fn check_date(text: String, input: &mut Input<'_>) -> Option<String> {
    if start_of_day(&text).is_none() {
        input.error("must be a date such as \"2027-03-01\"");
    }
    Some(text)
}
