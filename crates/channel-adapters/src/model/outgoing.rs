//! Messages to a customer, and the parts that they are sent in.

use super::Time;

/// One stored message. [`split`](crate::render::split) turns it into parts.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct OutboundMessage {
    pub seq: u64,
    /// The text, a file's caption, or the fallback of the content or template.
    pub text: String,
    pub content: Option<Content>,
    /// A shared file, or the stored file that a media item displays.
    pub file: Option<OutgoingFile>,
    pub template: Option<Template>,
    /// The provider's id of the quoted message.
    pub reply_to: Option<String>,
}

/// A stored file.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct OutgoingFile {
    /// The server's handle, which adapters only pass back in a request body.
    pub id: String,
    pub name: String,
    pub mime: String,
    pub size: u64,
    /// A signed public link, for the fallback and for providers that fetch files themselves.
    pub url: String,
}

/// A message template that the provider has approved.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Template {
    /// The provider's name or id of the template.
    pub name: String,
    pub language: String,
    /// The values of `{{1}}`, `{{2}}` and so on.
    pub values: Vec<String>,
    /// The provider's names of the values, if it does not number them.
    pub parameter_names: Vec<String>,
    /// The kind and URL of the file in its header.
    pub header: Option<(String, String)>,
}

/// Content to display or to answer.
#[derive(Clone, PartialEq, Eq)]
pub struct Content {
    pub kind: ContentKind,
    pub button_label: Option<String>,
    pub is_multi_select: bool,
    pub items: Vec<Item>,
}

/// The kinds of content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContentKind {
    QuickReplies,
    List,
    Cards,
    Form,
    Time,
    Link,
    Media,
}

/// A choice, card, form field, time slot, link or media item.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Item {
    pub id: String,
    pub title: String,
    pub text: Option<String>,
    pub image_url: Option<String>,
    pub section: Option<String>,
    /// The target of a link or media item.
    pub url: Option<String>,
    /// The start of a time slot.
    pub starts_at: Option<Time>,
    /// The length of a time slot.
    pub duration_minutes: Option<u32>,
    /// The type of a form field; text if absent.
    pub input: Option<FieldInput>,
    pub required: bool,
    /// The options of a form field.
    pub choices: Vec<String>,
    pub actions: Vec<Action>,
}

/// A button of a card, which sends an answer or opens a page.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Action {
    pub id: String,
    pub title: String,
    pub url: Option<String>,
}

/// The type of a form field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldInput {
    Text,
    Email,
    Phone,
    Number,
    Date,
    Choice,
}

/// One provider message, within the channel's capabilities.
#[derive(Clone, PartialEq, Eq)]
pub struct Part {
    pub seq: u64,
    pub body: PartBody,
    /// The provider's id of the quoted message; only on the first part.
    pub reply_to: Option<String>,
    /// How the message was changed to fit the channel; the same on all of its parts.
    pub fallback: Option<Fallback>,
}

/// The content of a part.
#[derive(Clone, PartialEq, Eq)]
pub enum PartBody {
    Text(String),
    /// The caption can be empty.
    File {
        file: OutgoingFile,
        caption: String,
    },
    /// An image that the provider fetches from a public URL. The caption can be empty.
    Image {
        url: String,
        caption: String,
    },
    /// Native content. The ids of choices and of answering actions are already button payloads, which
    /// [`payload::decode`](crate::render::payload::decode) reads; form fields keep their ids. The text is
    /// empty only where the limit for it is 0.
    Content {
        text: String,
        content: Content,
    },
    /// `text` is the template with its values filled in.
    Template {
        template: Template,
        text: String,
    },
}

/// How a message was changed to fit a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fallback {
    NumberedMenu,
    /// Choices became another kind of buttons.
    OtherButtons,
    CardSequence,
    /// A link or media item became text with its URL.
    TextLink,
    FileLink,
    /// A form or template became its text.
    PlainText,
}

impl Fallback {
    /// Its name in stored data, the API and metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::NumberedMenu => "numbered_menu",
            Self::OtherButtons => "other_buttons",
            Self::CardSequence => "card_sequence",
            Self::TextLink => "text_link",
            Self::FileLink => "file_link",
            Self::PlainText => "plain_text",
        }
    }
}

redacted_debug!(OutboundMessage, OutgoingFile, Template, Content, Item, Action, Part, PartBody);
