//! The provider-neutral types: what a phone does, and what it shows.

use bytes::Bytes;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use crate::crypto;

/// A simulated provider. Each has one account, whose channel is named after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    WhatsApp,
    Messenger,
    Instagram,
    Telegram,
    Twilio,
    Smpp,
    Apple,
    WeChat,
    X,
    Open,
}

impl Kind {
    /// All providers.
    pub const ALL: [Self; 10] = [
        Self::WhatsApp,
        Self::Messenger,
        Self::Instagram,
        Self::Telegram,
        Self::Twilio,
        Self::Smpp,
        Self::Apple,
        Self::WeChat,
        Self::X,
        Self::Open,
    ];

    /// The name and the `kind` of its channel.
    pub const fn name(self) -> &'static str {
        self.names().0
    }

    /// The name that people see.
    pub const fn title(self) -> &'static str {
        self.names().1
    }

    /// The inverse of [`Self::name`].
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::WhatsApp => ("whatsapp", "WhatsApp"),
            Self::Messenger => ("messenger", "Messenger"),
            Self::Instagram => ("instagram", "Instagram"),
            Self::Telegram => ("telegram", "Telegram"),
            Self::Twilio => ("twilio", "SMS"),
            Self::Smpp => ("smpp", "SMS (SMPP)"),
            Self::Apple => ("apple", "Apple Messages"),
            Self::WeChat => ("wechat", "WeChat"),
            Self::X => ("x", "X"),
            Self::Open => ("open", "Open"),
        }
    }
}

/// What a customer does. `message` and `reply_to` are a [`Message::id`].
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    Text {
        text: String,
        reply_to: Option<String>,
    },
    File {
        name: String,
        mime: String,
        #[serde(deserialize_with = "deserialize_base64")]
        data: Vec<u8>,
        caption: Option<String>,
    },
    /// A voice note: one second of silence.
    Voice,
    Location {
        latitude: f64,
        longitude: f64,
        name: String,
    },
    /// An empty emoji removes the reaction.
    Reaction {
        message: String,
        emoji: String,
    },
    Edit {
        message: String,
        text: String,
    },
    Delete {
        message: String,
    },
    /// Taps the latest button with this title, or types its number if the choices arrived as a menu.
    Tap {
        title: String,
    },
    /// Reads all messages.
    Read,
    Typing,
    /// Sends a kind of message that no adapter knows.
    Unknown,
    /// The business writes to this customer from another app.
    Echo {
        text: String,
    },
    /// Sends `STOP`, blocks the bot, unfollows the account or closes the conversation.
    OptOut,
}

impl Action {
    /// A text that quotes nothing.
    pub fn text(text: &str) -> Self {
        Self::Text { text: text.to_owned(), reply_to: None }
    }

    /// A file without a caption.
    pub fn file(name: &str, mime: &str, data: &[u8]) -> Self {
        Self::File { name: name.to_owned(), mime: mime.to_owned(), data: data.to_vec(), caption: None }
    }

    /// The choice with this title.
    pub fn tap(title: &str) -> Self {
        Self::Tap { title: title.to_owned() }
    }
}

fn deserialize_base64<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
    let text = String::deserialize(deserializer)?;
    crypto::from_base64(&text).ok_or_else(|| serde::de::Error::custom("data must be Base64"))
}

/// A message on a phone, in either direction.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Message {
    /// The provider's id.
    pub id: String,
    pub from_business: bool,
    /// Unix milliseconds.
    pub time: i64,
    /// All visible text, including captions, headers and links.
    pub text: String,
    pub file: Option<File>,
    pub choices: Vec<Choice>,
    /// The name of the template. Its values are the lines of `text`.
    pub template: Option<String>,
    /// The id of the quoted message.
    pub quoted: Option<String>,
    pub status: Status,
    /// The customer's reaction.
    pub reaction: Option<String>,
    pub edits: u32,
    pub deleted: bool,
    /// The parameters with which the business sent it.
    pub request: Value,
}

/// How far a message has come. A customer's message is delivered once Holdfast acknowledges it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    #[default]
    Sent,
    Delivered,
    Read,
    Failed,
}

/// A file at a provider. The simulator serves it at `/files/ID`.
#[derive(Clone, Default, Serialize)]
pub struct File {
    pub id: String,
    pub name: String,
    pub mime: String,
    #[serde(skip)]
    pub data: Bytes,
}

impl std::fmt::Debug for File {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} ({}, {} bytes)", self.name, self.mime, self.data.len())
    }
}

/// A button or a list row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Choice {
    pub title: String,
    pub payload: String,
}

impl Choice {
    pub(crate) fn new(title: &str, payload: &str) -> Self {
        Self { title: title.to_owned(), payload: payload.to_owned() }
    }
}

impl Message {
    /// Appends a line of visible text, unless it is empty.
    pub(crate) fn add_line(&mut self, line: &str) {
        if !self.text.is_empty() && !line.is_empty() {
            self.text.push('\n');
        }
        self.text.push_str(line);
    }

    /// The number of a line such as `2. Billing` in a text menu.
    pub(crate) fn menu_number(&self, title: &str) -> Option<u32> {
        let mut items = self.text.lines().filter_map(|line| line.split_once(". "));
        items.find_map(|(number, rest)| number.parse().ok().filter(|_| rest.starts_with(title)))
    }
}
