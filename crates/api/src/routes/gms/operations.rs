//! Maps the chat operations of Genesys Mobile Services (GMS) to those of the public API, for both REST and
//! CometD.

use std::borrow::Cow;
use std::net::IpAddr;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::push::{PushKind, PushRegistration};
use holdfast_base::types::{Audience, MessageId, PartyId};
use holdfast_config::center::flow::survey;
use holdfast_config::center::{Center, Repeats, Service, meant};
use holdfast_domain::session::PUSH_WHILE_PRESENT;
use holdfast_domain::session::event::{Actor, AfterLeave, Notice, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{Principal, Receipt, RequestError};
use serde_json::{Value, json};

use super::answer::Answer;
use super::chat::Chat;
use super::events::CUSTOM;
use super::form::Form;
use super::{attributes, files, position};
use crate::http::meter::Sent;
use crate::policy::ids::{self, Caller};
use crate::policy::{ApiState, Key};
use crate::routes::customer::notifications;
use crate::routes::customer::sessions::{begin as begin_session, no_service};

/// A message counts as a duplicate if the client sent the same text with the same transcript position within
/// this many milliseconds.
const REPEATED_WITHIN: u64 = 120_000;
/// The maximum number of message ids that are derived from one text and position. After that many attempts,
/// the message gets a random id.
const MAX_DERIVED_IDS: u8 = 8;

/// An operation in an existing conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Send,
    /// Read new events.
    Refresh,
    /// Leave the chat.
    Disconnect,
    /// Start or stop the typing indicator.
    Typing(bool),
    /// Share a URL.
    PushUrl,
    UpdateNickname,
    /// Send application-defined data.
    CustomNotice,
    UpdateData,
    ReadReceipt,
    /// Get the upload limits.
    FileLimits,
    /// Upload, fetch or delete a file.
    File,
}

impl Operation {
    /// Parses an operation from a REST path or from the field `operation`. The path and the field use
    /// different names for some operations.
    pub fn of(name: &str) -> Option<Self> {
        Some(match name {
            "send" | "sendMessage" => Self::Send,
            "refresh" => Self::Refresh,
            "disconnect" => Self::Disconnect,
            "startTyping" => Self::Typing(true),
            "stopTyping" => Self::Typing(false),
            "pushUrl" => Self::PushUrl,
            "updateNickname" => Self::UpdateNickname,
            "customNotice" => Self::CustomNotice,
            "updateData" => Self::UpdateData,
            "readReceipt" => Self::ReadReceipt,
            "file/limits" | "fileGetLimits" | "fileGetsLimits" => Self::FileLimits,
            "file" | "fileUpload" | "fileDownload" | "fileDelete" => Self::File,
            _ if name.starts_with("file/") => Self::File,
            _ => return None,
        })
    }
}

/// Creates a conversation, and returns it with its events so far.
pub async fn begin(
    state: &Arc<ApiState>,
    named: &str,
    form: &Form,
    address: Option<IpAddr>,
    key: Key,
) -> Result<(Chat, Answer), Problem> {
    let center = state.center();
    let is_async = form.data().any(|data| data == ("GCTI_Chat_AsyncMode", "true"));
    let (name, service) = service(&center, named, is_async).ok_or_else(no_service)?;
    if !service.anonymous {
        return Err(Code::IdentityRequired.into());
    }
    check_person(service, form)?;
    let session = key.session(state, name, &Caller::Anonymous)?;
    state.creations.count(address)?;
    let (nick, mut init) = session_init(name, service, center.version, form);
    if center.features(service).ask_rating {
        // Disable the survey by default. The survey starts after the chat closes, and GMS clients accept no
        // input after `chatEnded`.
        init.data.entry(survey::ASK_KEY.to_owned()).or_insert_with(|| "false".to_owned());
    }
    let by = init.creator.clone();
    let id = key.create(&(&nick, &init.contact, &init.data));
    let act = Act::Create { init: Box::new(init), customer: Some(nick), text: None }.normalized();
    let principal = Principal::of(by);
    let receipt = begin_session(state, &principal, session, id, act).await?;
    let chat = Chat::begun(state, session, receipt.party.unwrap_or(PartyId(1)));
    register_push_target(state, &chat, form).await?;
    let answer = chat.read(state, 1).await?;
    Ok((chat, answer))
}

/// Checks the required fields of the service's form. Each field has its own GMS error code, so that clients
/// can highlight the invalid field.
fn check_person(service: &Service, form: &Form) -> Result<(), Problem> {
    let is_required = |name: &str| service.fields.iter().any(|field| field.name == name && field.required);
    if is_required("name") && form.get("nickname").is_none() {
        if form.get("firstName").or(form.get("lastName")).is_none() {
            required_field(form, "nickname")?;
        }
        required_field(form, "firstName")?;
        required_field(form, "lastName")?;
    }
    if is_required("email") && !required_field(form, "emailAddress")?.trim().trim_matches('@').contains('@') {
        return Err(Problem::malformed(
            "emailAddress",
            "`emailAddress` must be an email address, such as ada@example.com.",
        ));
    }
    Ok(())
}

/// The customer's nickname and the session's initial data.
fn session_init(name: &str, service: &Service, config: u64, form: &Form) -> (String, SessionInit) {
    let names = [form.get("firstName"), form.get("lastName")];
    let full = names.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let known = [("name", full.as_str()), ("email", form.get("emailAddress").unwrap_or_default())];
    let known = known.into_iter().filter(|(_, value)| !value.is_empty());
    let mut data = form.kept_data();
    if let Some(subject) = form.get("subject") {
        data.entry("customer.subject".into()).or_insert_with(|| subject.to_owned());
    }
    let init = SessionInit {
        service: name.to_owned(),
        unit: service.unit.clone(),
        config,
        contact: known.map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
        identity: None,
        creator: Actor::Party(PartyId(1)),
        data,
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let nick = form.get("nickname").unwrap_or(if full.is_empty() { "Customer" } else { &full });
    (nick.to_owned(), init)
}

/// Resolves a GMS service name to a configured service.
pub fn service<'a>(center: &'a Center, named: &str, is_async: bool) -> Option<(&'a String, &'a Service)> {
    let gms = center.gms.as_ref()?;
    let later = gms.later.as_deref().filter(|_| is_async);
    let ours = later.or_else(|| gms.services.get(named).map(String::as_str)).unwrap_or(named);
    meant(&center.services, ours)
}

/// Performs an operation. The response contains the events from the client's position onward.
pub async fn perform(
    state: &Arc<ApiState>,
    chat: &Chat,
    operation: Operation,
    form: &Form,
    key: &Key,
) -> Result<Answer, Problem> {
    match operation {
        Operation::Refresh => {
            if let Some(preview) = form.get("message") {
                send_typing(state, chat, true, Some(preview)).await;
            }
            return read(state, chat, Some(form.position().unwrap_or(1))).await;
        }
        Operation::Typing(on) => {
            send_typing(state, chat, on, form.get("message").filter(|_| on)).await;
            return read(state, chat, form.position()).await;
        }
        Operation::FileLimits => return files::limits(state, chat).await,
        Operation::UpdateData => register_push_target(state, chat, form).await?,
        _ => {}
    }
    let mut act = act(operation, form)?;
    if let Act::Send { text, rich, .. } = &mut act {
        *rich = attributes::kept(state, chat, form, text).await?.map(Box::new);
    }
    let receipt = write(state, chat, act, form.position(), key).await?;
    if operation == Operation::Disconnect {
        let last = read(state, chat, form.position())
            .await
            .unwrap_or_else(|_| chat.answer(position::after(receipt.seq)));
        return Ok(Answer { chat_ended: true, ..last });
    }
    match form.position() {
        None => Ok(chat.answer(position::after(receipt.seq))),
        position => read(state, chat, position).await,
    }
}

/// The act for an operation that changes the conversation.
fn act(operation: Operation, form: &Form) -> Result<Act, Problem> {
    Ok(match operation {
        Operation::Disconnect => Act::Leave { then: AfterLeave::Keep },
        Operation::UpdateData => Act::Data { set: form.kept_data(), remove: Vec::new() },
        Operation::Send => Act::say(required_field(form, "message")?, Audience::All),
        Operation::PushUrl => notice(Notice::Url(required_field(form, "pushUrl")?.to_owned())),
        Operation::UpdateNickname => notice(Notice::Nick(required_field(form, "nickname")?.to_owned())),
        Operation::CustomNotice => notice(custom(form)),
        Operation::ReadReceipt => {
            let read = form.position().and_then(|position| u64::try_from(position).ok()).unwrap_or(1);
            notice(Notice::Read(position::seen(read)))
        }
        Operation::File => {
            return Err(Problem::field(
                Code::Malformed,
                "file",
                "File operations require an HTTP request to /2/chat-ntf.",
            ));
        }
        Operation::Refresh | Operation::Typing(_) | Operation::FileLimits => {
            return Err(Code::Internal.into());
        }
    })
}

fn notice(notice: Notice) -> Act {
    Act::Notice { notice, audience: Audience::All }
}

fn required_field<'a>(form: &'a Form, name: &'static str) -> Result<&'a str, Problem> {
    form.get(name)
        .ok_or_else(|| Problem::field(Code::Malformed, name, format!("`{name}` is missing or empty")))
}

/// Builds a custom notice from the form's `message` and `eventAttributes`. Both fields are stored, so that
/// the transcript returns them unchanged.
fn custom(form: &Form) -> Notice {
    let attributes = form.get("eventAttributes").and_then(|text| serde_json::from_str::<Value>(text).ok());
    let data = json!({"message": form.get("message"), "eventAttributes": attributes});
    Notice::Custom { name: CUSTOM.into(), data: data.to_string() }
}

/// Reads the events starting at `position`. A negative position returns only the newest event, and 0 or
/// `None` returns the chat's state without events.
async fn read(state: &Arc<ApiState>, chat: &Chat, position: Option<i64>) -> Result<Answer, Problem> {
    match position.map(u64::try_from) {
        None | Some(Ok(0)) => chat.current_state(state).await,
        Some(Ok(from)) => chat.read(state, from).await,
        Some(Err(_)) => chat.newest(state).await,
    }
}

/// Sends a typing indicator. Errors are ignored, because a lost indicator is harmless.
async fn send_typing(state: &Arc<ApiState>, chat: &Chat, on: bool, preview: Option<&str>) {
    let act = Act::Typing { on, preview: preview.map(str::to_owned) };
    let request =
        ActRequest { by: Actor::Party(chat.party), id: MessageId("typing".into()), after: None, act };
    let _ = state.sessions().ask(chat.principal(), chat.session, request).await;
}

/// Stores an act exactly once. Without an idempotency key, a request counts as a duplicate if the same
/// content was sent with the same transcript position in the last two minutes. The two requests may arrive at
/// different nodes. If the request has neither a key nor a position, duplicates cannot be detected.
async fn write(
    state: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    position: Option<i64>,
    key: &Key,
) -> Result<Receipt, Problem> {
    let sent = Sent::begin(&state.runtime);
    let answer = write_once(state, chat, act, position, key).await;
    sent.answered(answer.as_ref().err());
    answer
}

async fn write_once(
    state: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    position: Option<i64>,
    key: &Key,
) -> Result<Receipt, Problem> {
    if key.0.is_some() {
        return Ok(ask(state, chat, key.id(state, None)?, &act).await?);
    }
    let guesses = state.center().gms.as_ref().is_none_or(|gms| gms.repeats == Repeats::Guess);
    let place =
        position.and_then(|position| u64::try_from(position).ok()).filter(|place| *place > 0 && guesses);
    if let (Some(place), Some(content)) = (place, content(&act)) {
        for attempt in 0..MAX_DERIVED_IDS {
            match ask(state, chat, derived_id(place, &content, attempt), &act).await {
                // The id belongs to a different text with the same short hash.
                Err(RequestError::Rejected(Rejection::IdReused)) => {}
                // The stored message is too old for this request to be a retry. Treat the request as a new
                // message from a client whose position never advances.
                Ok(receipt)
                    if receipt.repeated && state.runtime.now().since(receipt.at) > REPEATED_WITHIN => {}
                answer => return Ok(answer?),
            }
        }
    }
    Ok(ask(state, chat, state.random_id(), &act).await?)
}

async fn ask(state: &ApiState, chat: &Chat, id: MessageId, act: &Act) -> Result<Receipt, RequestError> {
    let request = ActRequest { by: Actor::Party(chat.party), id, after: None, act: act.clone() };
    state.sessions().ask(chat.principal(), chat.session, request).await
}

/// The content that distinguishes one message from another; `None` for acts that are safe to repeat.
fn content(act: &Act) -> Option<Cow<'_, str>> {
    match act {
        Act::Send { text, .. } | Act::Notice { notice: Notice::Url(text), .. } => Some(text.into()),
        Act::Notice { notice: Notice::Custom { data, .. }, .. } => Some(data.into()),
        _ => None,
    }
}

/// Derives a message id from a position and the content. The id contains only 16 bits of the content's hash.
/// With the full hash, a reader of the journal could recover masked content, such as a card number, by brute
/// force.
fn derived_id(place: u64, content: &str, attempt: u8) -> MessageId {
    let whole = ids::hashed("", content).0;
    MessageId(format!("gms-{place}-{}{}", &whole[..4], char::from(b'a' + attempt)))
}

/// A GMS chat has one device, which a new registration replaces.
const DEVICE: &str = "gms";

/// Registers the device that the form names, if any. GMS clients cannot be told that push is unavailable, so
/// an unknown, unconfigured or invalid device is dropped.
pub async fn register_push_target(state: &ApiState, chat: &Chat, form: &Form) -> Result<(), Problem> {
    let Some((registration, is_subscription)) = registration(form) else { return Ok(()) };
    let Ok(mut target) = notifications::push_target(state, chat.party, DEVICE.into(), registration) else {
        return Ok(());
    };
    if is_subscription {
        target.details.insert(PUSH_WHILE_PRESENT.into(), String::new());
    }
    match notifications::ask(state, chat.session, chat.party, Act::AddDeliveryTarget(Box::new(target))).await
    {
        // The flow may have closed the chat already.
        Ok(()) | Err(RequestError::Rejected(_)) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// The device, and whether it is a REST client's subscription, which replaces polling.
fn registration(form: &Form) -> Option<(PushRegistration, bool)> {
    let get = |name: &str| form.data().filter(|(key, _)| *key == name).last().map(|(_, value)| value);
    let is_subscription = get("GCTI_Chat_PushSubscribe").is_some_and(|on| on.eq_ignore_ascii_case("true"));
    let (kind, token) = if is_subscription {
        (get("GCTI_GMS_PushDeviceType")?, get("GCTI_GMS_PushDeviceId")?)
    } else {
        (get("push_notification_type")?, get("push_notification_deviceid")?)
    };
    let kind = match kind.to_ascii_lowercase().as_str() {
        "fcm" | "gcm" | "android" => PushKind::Fcm,
        "ios" => PushKind::Apns,
        "customhttp" => PushKind::Custom,
        _ => return None,
    };
    let token = Some(token.to_owned());
    Some((
        PushRegistration { kind, endpoint: None, keys: None, expiration_time: None, token },
        is_subscription,
    ))
}
