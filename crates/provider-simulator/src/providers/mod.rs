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
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{Choice, File, Kind, Message, Status, Webhook};

const TYPING_INDICATOR_MS: i64 = 10_000;
const FIRST_PHONE_NUMBER: u64 = 12_025_550_100;
/// Customers below this number can be reached before their phone is first used.
const REACHABLE_CUSTOMERS_MAX: u32 = 10_000;

/// A provider's wire format and rules. Faults, redelivery and the phones are shared.
pub(crate) trait Provider: Sync {
    fn settings_toml(&self, api_url: &str) -> String;

    /// A phone's addresses. The first is the usual one.
    fn addresses(&self, number: u32) -> Vec<String>;

    /// `serial` is unique everywhere, and `position` only within a thread.
    fn message_id(&self, serial: u64, position: u64) -> String;

    fn webhook_attempts_max(&self) -> u32 {
        40
    }

    /// The webhook body for an input, or `None` if the provider has no such thing.
    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String>;

    /// The webhook body that reports a stage of a sent message, if there is one.
    fn receipt_webhook(
        &self,
        _thread: &Thread,
        _message: &Message,
        _stage: DeliveryStage<'_>,
    ) -> Option<String> {
        None
    }

    fn sign(&self, world: &World, webhook: &Webhook) -> SignedWebhook;

    /// Authenticates and validates an API request.
    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure>;

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response;

    fn error(&self, failure: &Failure) -> Response;

    /// Whether it accepts the message, and reports this failure in a receipt.
    fn fails_in_receipt(&self, _failure: &Failure) -> bool {
        false
    }
}

pub(crate) type DeliveryStage<'a> = Result<Status, &'a Failure>;

/// The sender, id and time of an input.
pub(crate) struct InputMeta<'a> {
    pub thread: &'a Thread,
    pub id: &'a str,
    pub serial: u64,
    pub unix_ms: i64,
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

pub(crate) enum ApiReply {
    Respond(Response),
    Download(File),
    Send(Box<Submission>),
}

/// A message for a phone.
pub(crate) struct Submission {
    pub number: u32,
    pub message: Message,
    /// The URL and name of a file that the provider downloads.
    pub linked_file: Option<(String, String)>,
    /// Why the phone may not receive it.
    pub failure: Option<Failure>,
}

impl Submission {
    /// An empty message to this thread.
    fn new(thread: &Thread, request: &Request) -> Box<Self> {
        let message = Message { request: request.params.clone(), ..Message::default() };
        let failure = thread.opted_out.then_some(Failure::OptedOut);
        Box::new(Self { number: thread.number, message, linked_file: None, failure })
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

    pub(crate) fn receipt_webhook(
        self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
        url: &str,
    ) -> Option<Webhook> {
        let body = self.provider().receipt_webhook(thread, message, stage)?;
        let url = if self == Self::Twilio { twilio::callback_url(message)? } else { url };
        Some(Webhook { message_id: message.id.clone(), body, kind: self, url: url.to_owned(), forged: false })
    }
}

pub(crate) fn supported_actions(kind: Kind) -> Vec<&'static str> {
    let thread = Thread::default();
    let message = &Message::default();
    let file = &File::default();
    let event = InputMeta { thread: &thread, id: "", serial: 0, unix_ms: 0, api_url: "" };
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
    let body = |input: &Input<'_>| kind.provider().inbound_webhook(&event, input);
    let supported = inputs.iter().filter(|(_, input)| body(input).is_some()).map(|(name, _)| *name);
    let quotes = !matches!(kind, Kind::Twilio | Kind::Smpp | Kind::Apple | Kind::WeChat | Kind::X);
    supported.chain(quotes.then_some("reply")).collect()
}

fn ok(body: Value) -> Result<ApiReply, Failure> {
    Ok(ApiReply::Respond(respond(200, body)))
}

fn stored_file(world: &mut World, id: &str) -> Result<File, Failure> {
    world.file(id).cloned().ok_or_else(|| Failure::Invalid("the media id is unknown".into()))
}

fn show_typing(thread: &mut Thread, on: bool) {
    thread.typing_until = if on { now_ms() + TYPING_INDICATOR_MS } else { 0 };
}

/// A North American number, without the plus sign.
fn phone_number(number: u32) -> String {
    (FIRST_PHONE_NUMBER + u64::from(number)).to_string()
}

/// The customer who has this address, on the channels where a business may write first.
pub(crate) fn customer_at(kind: Kind, address: &str) -> Option<u32> {
    let number = match kind {
        Kind::WhatsApp | Kind::Twilio | Kind::Smpp => {
            address.trim_start_matches('+').parse::<u64>().ok()?.checked_sub(FIRST_PHONE_NUMBER)?
        }
        Kind::Open => address.strip_prefix("visitor-")?.parse::<u64>().ok()?,
        Kind::Messenger | Kind::Instagram | Kind::Telegram | Kind::Apple | Kind::WeChat | Kind::X => {
            return None;
        }
    };
    let number = u32::try_from(number).ok().filter(|number| *number < REACHABLE_CUSTOMERS_MAX)?;
    kind.provider().addresses(number).iter().any(|own| own == address).then_some(number)
}

/// `image`, `audio`, `video`, or else `fallback`.
fn media_class<'a>(file: &File, fallback: &'a str) -> &'a str {
    ["image", "audio", "video"].into_iter().find(|class| file.mime.starts_with(class)).unwrap_or(fallback)
}
