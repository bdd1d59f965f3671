//! The response that describes a conversation's channel to staff.

use holdfast_channel_adapters::{Capabilities, CardLimits, ChoiceLimits, FileRule, LengthUnit};
use serde::Serialize;
use utoipa::ToSchema;

use crate::time::Moment;

/// A conversation's channel, and what the caller can send on it.
#[derive(Serialize, ToSchema)]
pub struct SessionChannel<'a> {
    /// The channel's name in the configuration.
    pub channel: &'a str,
    /// The provider, such as `whatsapp`. `twilio` and `smpp` carry SMS.
    pub kind: &'a str,
    pub title: &'a str,
    /// The customer's address, to which replies go. A phone number starts with `+`. The email address of a
    /// sender who is not authenticated starts with `unverified:`. In a thread of another service than the
    /// channel's, `service=NAME:` directly precedes the email address.
    pub address: &'a str,
    /// Whether the provider bills each message.
    pub paid: bool,
    /// Whether the provider reports delivery or reading. Otherwise `sent` is final.
    pub receipts: bool,
    /// Null while this node cannot read the channel's secrets.
    #[schema(required)]
    pub capabilities: Option<ChannelCapabilities<'a>>,
    /// Null if the channel accepts replies at any time.
    #[schema(required)]
    pub window: Option<ReplyWindowState>,
    /// Null unless the channel limits the number of replies.
    #[schema(required)]
    pub quota: Option<ReplyQuota>,
    /// If true, nothing can be sent, not even a template.
    pub opted_out: bool,
    /// Null unless the customer is blocked.
    #[schema(required)]
    pub blocked_until: Option<Moment>,
    pub templates: Vec<OfferedTemplate<'a>>,
    /// Present if messages can have `cc`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub cc: bool,
    /// Present if the caller started the thread, and it does not open the customer's history to them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub hides_history: bool,
    /// The conversation whose messages this one forwards.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub forwarded_from: Option<String>,
}

/// The caller's reply window.
#[derive(Serialize, ToSchema)]
pub struct ReplyWindowState {
    /// False once it has closed or the quota is used up. Then only templates can be sent.
    pub open: bool,
    /// When it closes or closed; null if the customer has never written.
    #[schema(required)]
    pub closes_at: Option<Moment>,
}

/// The replies that the channel allows until the customer writes again.
#[derive(Serialize, ToSchema)]
pub struct ReplyQuota {
    pub limit: u32,
    pub left: u32,
}

/// An approved template.
#[derive(Serialize, ToSchema)]
pub struct OfferedTemplate<'a> {
    /// The value of `template` in a request.
    pub key: &'a str,
    pub language: &'a str,
    /// The text with its placeholders `{{1}}`, `{{2}}` and so on.
    pub text: &'a str,
    /// The default of each placeholder for this conversation; empty if none is known.
    pub values: Vec<String>,
}

/// What the channel displays natively for this customer. Other content is sent as text, and other files as links.
#[derive(Serialize, ToSchema)]
pub struct ChannelCapabilities<'a> {
    unit: TextUnit,
    /// The longest text of one provider message. Longer texts are split.
    text: usize,
    /// The first rule that matches a file's type and size applies.
    files: Vec<ChannelFileRule<'a>>,
    #[schema(required)]
    quick_replies: Option<ChannelChoiceLimits>,
    #[schema(required)]
    list: Option<ChannelChoiceLimits>,
    #[schema(required)]
    time: Option<ChannelChoiceLimits>,
    #[schema(required)]
    cards: Option<ChannelCardLimits>,
    /// Whether a link gets a button or a preview.
    link: bool,
    forms: bool,
    /// Whether `reply_to` is shown as a quote.
    quotes: bool,
    /// Whether the customer sees typing indicators.
    typing: bool,
}

/// How a provider measures text.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum TextUnit {
    Chars,
    Utf16,
    Bytes,
}

/// Files that a channel carries.
#[derive(Serialize, ToSchema)]
struct ChannelFileRule<'a> {
    /// Media types, such as `image/png`, `image/*` or `*`.
    types: &'a [String],
    max_bytes: u64,
}

/// The limits of one kind of buttons.
#[derive(Serialize, ToSchema)]
struct ChannelChoiceLimits {
    min_items: usize,
    max_items: usize,
    /// The longest title of a choice.
    title: usize,
    /// Whether the customer can choose several.
    multiple: bool,
}

/// The limits of a carousel. Cards that exceed them are sent one by one.
#[derive(Serialize, ToSchema)]
struct ChannelCardLimits {
    min_cards: usize,
    max_cards: usize,
    max_actions: usize,
}

impl<'a> From<&'a Capabilities> for ChannelCapabilities<'a> {
    fn from(capabilities: &'a Capabilities) -> Self {
        let file =
            |rule: &'a FileRule| ChannelFileRule { types: &rule.media_types, max_bytes: rule.max_bytes };
        let choices =
            |ChoiceLimits { min_items, max_items, title_max: title, is_multi_select: multiple, .. }| {
                ChannelChoiceLimits { min_items, max_items, title, multiple }
            };
        let cards = |CardLimits { min_cards, max_cards, max_actions, .. }| ChannelCardLimits {
            min_cards,
            max_cards,
            max_actions,
        };
        Self {
            unit: match capabilities.length_unit {
                LengthUnit::Chars => TextUnit::Chars,
                LengthUnit::Utf16 => TextUnit::Utf16,
                LengthUnit::Bytes => TextUnit::Bytes,
            },
            text: capabilities.text_max,
            files: capabilities.file_rules.iter().map(file).collect(),
            quick_replies: capabilities.quick_replies.map(choices),
            list: capabilities.list.map(choices),
            time: capabilities.time_picker.map(choices),
            cards: capabilities.cards.map(cards),
            link: capabilities.link.is_some(),
            forms: capabilities.has_forms,
            quotes: capabilities.has_quotes,
            typing: capabilities.has_typing,
        }
    }
}
