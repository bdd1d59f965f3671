//! The interface that each simulated provider implements.

mod apple;
mod messenger;
mod meta;
mod open;
pub(crate) mod smpp;
mod telegram;
mod twilio;
mod wechat;
mod whatsapp;
mod whatsapp_content;
mod x;

use axum::response::Response;
use serde_json::Value;

use crate::http::{Failure, Request, respond};
use crate::webhook::Signed;
use crate::world::{Thread, World, now};
use crate::{Choice, File, Kind, Message, Status, Webhook};

/// How long a typing indicator shows, in milliseconds.
const TYPING: i64 = 10_000;
/// The phone number of customer 0.
const PHONE_BASE: u64 = 12_025_550_100;
/// Customers below this number can be reached before their phone is first used.
const UNUSED_PHONES: u32 = 10_000;

/// A provider's wire format and rules. Faults, redelivery and the phones are shared.
pub(crate) trait Provider: Sync {
    /// The keys of its channel in `center.toml`.
    fn settings(&self, api_url: &str) -> String;

    /// A phone's addresses. The first is the usual one.
    fn addresses(&self, number: u32) -> Vec<String>;

    /// `serial` is unique everywhere, and `position` only within a thread.
    fn message_id(&self, serial: u64, position: u64) -> String;

    /// How often it posts a webhook before it gives up.
    fn attempts(&self) -> u32 {
        40
    }

    /// The webhook body for an input, or `None` if the provider has no such thing.
    fn inbound(&self, event: &Event<'_>, input: &Input<'_>) -> Option<String>;

    /// The webhook body that reports a stage of a sent message, if there is one.
    fn receipt(&self, _thread: &Thread, _message: &Message, _stage: Stage<'_>) -> Option<String> {
        None
    }

    fn sign(&self, world: &World, webhook: &Webhook) -> Signed;

    /// Authenticates and validates an API request.
    fn api(&self, world: &mut World, request: &Request) -> Result<Reply, Failure>;

    /// The response to an accepted message.
    fn accepted(&self, thread: &Thread, message: &Message) -> Response;

    fn error(&self, failure: &Failure) -> Response;

    /// Whether it accepts the message, and reports this failure in a receipt.
    fn reports_later(&self, _failure: &Failure) -> bool {
        false
    }
}

/// What became of a sent message.
pub(crate) type Stage<'a> = Result<Status, &'a Failure>;

/// The sender, id and time of an input.
pub(crate) struct Event<'a> {
    pub thread: &'a Thread,
    pub id: &'a str,
    pub serial: u64,
    /// Unix milliseconds.
    pub time: i64,
    pub api_url: &'a str,
}

/// An [`Action`](crate::Action) with its references resolved.
pub(crate) enum Input<'a> {
    Text { text: String, quoted: Option<&'a Message> },
    File { file: &'a File, caption: &'a str, voice: bool },
    Location { latitude: f64, longitude: f64, name: &'a str },
    Reaction { message: &'a Message, emoji: &'a str },
    Edit { message: &'a Message, text: &'a str },
    Delete { message: &'a Message },
    Tap { message: &'a Message, choice: &'a Choice },
    Typing,
    Unknown,
    Echo { text: &'a str },
    OptOut,
}

/// The result of a valid API request.
pub(crate) enum Reply {
    Respond(Response),
    Download(File),
    Send(Box<Submission>),
}

/// A message for a phone.
pub(crate) struct Submission {
    pub number: u32,
    pub message: Message,
    /// The URL and name of a file that the provider downloads.
    pub link: Option<(String, String)>,
    /// Why the phone may not receive it.
    pub failure: Option<Failure>,
}

impl Submission {
    /// An empty message to this thread.
    fn new(thread: &Thread, request: &Request) -> Box<Self> {
        let message = Message { request: request.params.clone(), ..Message::default() };
        let failure = thread.opted_out.then_some(Failure::OptedOut);
        Box::new(Self { number: thread.number, message, link: None, failure })
    }
}

impl Kind {
    pub(crate) fn provider(self) -> &'static dyn Provider {
        match self {
            Self::WhatsApp => &whatsapp::WhatsApp,
            Self::Messenger => &messenger::MESSENGER,
            Self::Instagram => &messenger::INSTAGRAM,
            Self::Telegram => &telegram::Telegram,
            Self::Twilio => &twilio::Twilio,
            Self::Smpp => &smpp::Smpp,
            Self::Apple => &apple::Apple,
            Self::WeChat => &wechat::WeChat,
            Self::X => &x::X,
            Self::Open => &open::Open,
        }
    }

    pub(crate) fn receipt(
        self,
        thread: &Thread,
        message: &Message,
        stage: Stage<'_>,
        url: &str,
    ) -> Option<Webhook> {
        let body = self.provider().receipt(thread, message, stage)?;
        let url = if self == Self::Twilio { twilio::callback_url(message)? } else { url };
        Some(Webhook { id: message.id.clone(), body, kind: self, url: url.to_owned(), forged: false })
    }
}

/// The types of the optional actions that a channel supports.
pub(crate) fn features(kind: Kind) -> Vec<&'static str> {
    let thread = Thread::default();
    let message = &Message::default();
    let file = &File::default();
    let event = Event { thread: &thread, id: "", serial: 0, time: 0, api_url: "" };
    let inputs = [
        ("file", Input::File { file, caption: "", voice: false }),
        ("voice", Input::File { file, caption: "", voice: true }),
        ("location", Input::Location { latitude: 0.0, longitude: 0.0, name: "" }),
        ("reaction", Input::Reaction { message, emoji: "" }),
        ("edit", Input::Edit { message, text: "" }),
        ("delete", Input::Delete { message }),
        ("typing", Input::Typing),
        ("echo", Input::Echo { text: "" }),
        ("opt_out", Input::OptOut),
    ];
    let body = |input: &Input<'_>| kind.provider().inbound(&event, input);
    let supported = inputs.iter().filter(|(_, input)| body(input).is_some()).map(|(name, _)| *name);
    let quotes = !matches!(kind, Kind::Twilio | Kind::Smpp | Kind::Apple | Kind::WeChat | Kind::X);
    supported.chain(quotes.then_some("reply")).collect()
}

fn ok(body: Value) -> Result<Reply, Failure> {
    Ok(Reply::Respond(respond(200, body)))
}

fn stored(world: &mut World, id: &str) -> Result<File, Failure> {
    world.file(id).cloned().ok_or_else(|| Failure::Invalid("the media id is unknown".into()))
}

fn show_typing(thread: &mut Thread, on: bool) {
    thread.typing_until = if on { now() + TYPING } else { 0 };
}

/// A North American number, without the plus sign.
fn phone_number(number: u32) -> String {
    (PHONE_BASE + u64::from(number)).to_string()
}

/// The customer who has this address, on the channels where a business may write first.
pub(crate) fn customer_at(kind: Kind, address: &str) -> Option<u32> {
    let number = match kind {
        Kind::WhatsApp | Kind::Twilio | Kind::Smpp => {
            address.trim_start_matches('+').parse::<u64>().ok()?.checked_sub(PHONE_BASE)?
        }
        Kind::Open => address.strip_prefix("visitor-")?.parse::<u64>().ok()?,
        Kind::Messenger | Kind::Instagram | Kind::Telegram | Kind::Apple | Kind::WeChat | Kind::X => {
            return None;
        }
    };
    let number = u32::try_from(number).ok().filter(|number| *number < UNUSED_PHONES)?;
    kind.provider().addresses(number).iter().any(|own| own == address).then_some(number)
}

/// `image`, `audio`, `video`, or else `other`.
fn media_class<'a>(file: &File, other: &'a str) -> &'a str {
    ["image", "audio", "video"].into_iter().find(|class| file.mime.starts_with(class)).unwrap_or(other)
}
