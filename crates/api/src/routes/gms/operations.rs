//! Maps the chat operations of Genesys Mobile Services (GMS) to those of the public API, for both REST and
//! CometD.

use std::borrow::Cow;
use std::net::IpAddr;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::push::{PushKind, PushRegistration};
use holdfast_base::types::{Audience, MessageId, PartyId};
use holdfast_config::center::flow::survey;
use holdfast_config::center::{Center, DuplicatePolicy, Service, find_by_typed_name};
use holdfast_domain::session::PUSH_WHILE_PRESENT_DETAIL;
use holdfast_domain::session::event::{Actor, AfterLeave, Notice, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{Principal, Receipt, RequestError};
use serde_json::{Value, json};

use super::answer::GmsResponse;
use super::chat::Chat;
use super::events::CUSTOM_NOTICE_NAME;
use super::form::Form;
use super::{attributes, files, position};
use crate::http::meter::WriteTimer;
use crate::policy::ids::{self, Creator};
use crate::policy::{ApiState, IdempotencyHeader};
use crate::routes::customer::notifications;
use crate::routes::customer::sessions::{create_session as begin_session, unknown_service};

/// A message counts as a duplicate if the client sent the same text with the same transcript position within
/// this many milliseconds.
const DUPLICATE_WINDOW_MS: u64 = 120_000;
/// The maximum number of message ids that are derived from one text and position. After that many attempts,
/// the message gets a random id.
const DERIVED_IDS_MAX: u8 = 8;

/// An operation in an existing conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Send,
    Refresh,
    Disconnect,
    Typing(bool),
    PushUrl,
    UpdateNickname,
    /// Send application-defined data.
    CustomNotice,
    UpdateData,
    ReadReceipt,
    FileLimits,
    /// Upload, fetch or delete a file.
    File,
}

impl Operation {
    /// Parses an operation from a REST path or from the field `operation`. The path and the field use
    /// different names for some operations.
    pub fn parse(name: &str) -> Option<Self> {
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
pub async fn create_chat(
    state: &Arc<ApiState>,
    gms_name: &str,
    form: &Form,
    address: Option<IpAddr>,
    key: IdempotencyHeader,
) -> Result<(Chat, GmsResponse), Problem> {
    let center = state.center();
    let is_async = form.userdata().any(|data| data == ("GCTI_Chat_AsyncMode", "true"));
    let (name, service) = resolve_service(&center, gms_name, is_async).ok_or_else(unknown_service)?;
    if !service.anonymous {
        return Err(Code::IdentityRequired.into());
    }
    check_required_fields(service, form)?;
    let session = key.session_id(state, name, &Creator::Anonymous)?;
    state.creation_limiter.count(address)?;
    let (nick, mut init) = session_init(name, service, center.version, form);
    if center.features(service).ask_rating {
        // Disable the survey by default. The survey starts after the chat closes, and GMS clients accept no
        // input after `chatEnded`.
        init.data.entry(survey::ASK_RATING_KEY.to_owned()).or_insert_with(|| "false".to_owned());
    }
    let by = init.creator.clone();
    let id = key.creation_id(&(&nick, &init.contact_attributes, &init.data));
    let act =
        Act::Create { init: Box::new(init), customer_nick: Some(nick), first_message: None }.normalized();
    let principal = Principal::from_actor(by);
    let receipt = begin_session(state, &principal, session, id, act).await?;
    let chat = Chat::with_new_key(state, session, receipt.added_party.unwrap_or(PartyId(1)));
    register_push_target(state, &chat, form).await?;
    let result = chat.read(state, 1).await?;
    Ok((chat, result))
}

/// Checks the required fields of the service's form. Each field has its own GMS error code, so that clients
/// can highlight the invalid field.
fn check_required_fields(service: &Service, form: &Form) -> Result<(), Problem> {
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
fn session_init(name: &str, service: &Service, config_version: u64, form: &Form) -> (String, SessionInit) {
    let names = [form.get("firstName"), form.get("lastName")];
    let full = names.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let known = [("name", full.as_str()), ("email", form.get("emailAddress").unwrap_or_default())];
    let known = known.into_iter().filter(|(_, value)| !value.is_empty());
    let mut data = form.userdata_to_store();
    if let Some(subject) = form.get("subject") {
        data.entry("customer.subject".into()).or_insert_with(|| subject.to_owned());
    }
    let init = SessionInit {
        service: name.to_owned(),
        unit: service.unit.clone(),
        config_version,
        contact_attributes: known.map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
        signed_subject: None,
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
pub fn resolve_service<'a>(
    center: &'a Center,
    gms_name: &str,
    is_async: bool,
) -> Option<(&'a String, &'a Service)> {
    let gms = center.gms.as_ref()?;
    let later = gms.later.as_deref().filter(|_| is_async);
    let ours = later.or_else(|| gms.services.get(gms_name).map(String::as_str)).unwrap_or(gms_name);
    find_by_typed_name(&center.services, ours)
}

/// Performs an operation. The response contains the events from the client's position onward.
pub async fn perform(
    state: &Arc<ApiState>,
    chat: &Chat,
    operation: Operation,
    form: &Form,
    key: &IdempotencyHeader,
) -> Result<GmsResponse, Problem> {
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
    let mut act = to_act(operation, form)?;
    if let Act::Send { text, rich, .. } = &mut act {
        *rich = attributes::rich_to_store(state, chat, form, text).await?.map(Box::new);
    }
    let receipt = submit_once(state, chat, act, form.position(), key).await?;
    if operation == Operation::Disconnect {
        let last = read(state, chat, form.position())
            .await
            .unwrap_or_else(|_| chat.empty_response(position::next_after(receipt.seq)));
        return Ok(GmsResponse { chat_ended: true, ..last });
    }
    match form.position() {
        None => Ok(chat.empty_response(position::next_after(receipt.seq))),
        position => read(state, chat, position).await,
    }
}

fn to_act(operation: Operation, form: &Form) -> Result<Act, Problem> {
    Ok(match operation {
        Operation::Disconnect => Act::Leave { then: AfterLeave::Keep },
        Operation::UpdateData => Act::ChangeUserdata { set: form.userdata_to_store(), remove: Vec::new() },
        Operation::Send => Act::message(required_field(form, "message")?, Audience::All),
        Operation::PushUrl => notice(Notice::Url(required_field(form, "pushUrl")?.to_owned())),
        Operation::UpdateNickname => {
            notice(Notice::NickChanged(required_field(form, "nickname")?.to_owned()))
        }
        Operation::CustomNotice => notice(custom_notice(form)),
        Operation::ReadReceipt => {
            let read = form.position().and_then(|position| u64::try_from(position).ok()).unwrap_or(1);
            notice(Notice::Read(position::last_seen_seq(read)))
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
fn custom_notice(form: &Form) -> Notice {
    let attributes = form.get("eventAttributes").and_then(|text| serde_json::from_str::<Value>(text).ok());
    let data = json!({"message": form.get("message"), "eventAttributes": attributes});
    Notice::Custom { name: CUSTOM_NOTICE_NAME.into(), data: data.to_string() }
}

/// Reads the events starting at `position`. A negative position returns only the newest event, and 0 or
/// `None` returns the chat's state without events.
async fn read(state: &Arc<ApiState>, chat: &Chat, position: Option<i64>) -> Result<GmsResponse, Problem> {
    match position.map(u64::try_from) {
        None | Some(Ok(0)) => chat.current_state(state).await,
        Some(Ok(from)) => chat.read(state, from).await,
        Some(Err(_)) => chat.newest_event(state).await,
    }
}

/// Sends a typing indicator. Errors are ignored, because a lost indicator is harmless.
async fn send_typing(state: &Arc<ApiState>, chat: &Chat, is_typing: bool, preview: Option<&str>) {
    let act = Act::Typing { is_typing, preview: preview.map(str::to_owned) };
    let request =
        ActRequest { by: Actor::Party(chat.party), id: MessageId("typing".into()), known_seq: None, act };
    let _ = state.sessions().act(chat.principal(), chat.session, request).await;
}

/// Stores an act exactly once. Without an idempotency key, a request counts as a duplicate if the same
/// content was sent with the same transcript position in the last two minutes. The two requests may arrive at
/// different nodes. If the request has neither a key nor a position, duplicates cannot be detected.
async fn submit_once(
    state: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    position: Option<i64>,
    key: &IdempotencyHeader,
) -> Result<Receipt, Problem> {
    let timer = WriteTimer::start(&state.runtime);
    let result = write_once(state, chat, act, position, key).await;
    timer.finish(result.as_ref().err());
    result
}

async fn write_once(
    state: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    position: Option<i64>,
    key: &IdempotencyHeader,
) -> Result<Receipt, Problem> {
    if key.0.is_some() {
        return Ok(send_act(state, chat, key.message_id(state, None)?, &act).await?);
    }
    let detects_retries =
        state.center().gms.as_ref().is_none_or(|gms| gms.repeats == DuplicatePolicy::TreatAsRetry);
    let known_position = position
        .and_then(|position| u64::try_from(position).ok())
        .filter(|known_position| *known_position > 0 && detects_retries);
    if let (Some(known_position), Some(content)) = (known_position, dedup_content(&act)) {
        for attempt in 0..DERIVED_IDS_MAX {
            match send_act(state, chat, derived_id(known_position, &content, attempt), &act).await {
                // The id belongs to a different text with the same short hash.
                Err(RequestError::Rejected(Rejection::IdReused)) => {}
                // The stored message is too old for this request to be a retry. Treat the request as a new
                // message from a client whose position never advances.
                Ok(receipt)
                    if receipt.is_duplicate
                        && state.runtime.now().since(receipt.at) > DUPLICATE_WINDOW_MS => {}
                result => return Ok(result?),
            }
        }
    }
    Ok(send_act(state, chat, state.random_id(), &act).await?)
}

async fn send_act(state: &ApiState, chat: &Chat, id: MessageId, act: &Act) -> Result<Receipt, RequestError> {
    let request = ActRequest { by: Actor::Party(chat.party), id, known_seq: None, act: act.clone() };
    state.sessions().act(chat.principal(), chat.session, request).await
}

/// The content that distinguishes one message from another; `None` for acts that are safe to repeat.
fn dedup_content(act: &Act) -> Option<Cow<'_, str>> {
    match act {
        Act::Send { text, .. } | Act::Notice { notice: Notice::Url(text), .. } => Some(text.into()),
        Act::Notice { notice: Notice::Custom { data, .. }, .. } => Some(data.into()),
        _ => None,
    }
}

/// Derives a message id from a position and the content. The id contains only 16 bits of the content's hash.
/// With the full hash, a reader of the journal could recover masked content, such as a card number, by brute
/// force.
fn derived_id(position: u64, content: &str, attempt: u8) -> MessageId {
    let whole = ids::hashed_message_id("", content).0;
    MessageId(format!("gms-{position}-{}{}", &whole[..4], char::from(b'a' + attempt)))
}

/// A GMS chat has one device, which a new registration replaces.
const DEVICE_NAME: &str = "gms";

/// Registers the device that the form names, if any. GMS clients cannot be told that push is unavailable, so
/// an unknown, unconfigured or invalid device is dropped.
pub async fn register_push_target(state: &ApiState, chat: &Chat, form: &Form) -> Result<(), Problem> {
    let Some((registration, is_subscription)) = parse_registration(form) else { return Ok(()) };
    let Ok(mut target) = notifications::push_target(state, chat.party, DEVICE_NAME.into(), registration)
    else {
        return Ok(());
    };
    if is_subscription {
        target.details.insert(PUSH_WHILE_PRESENT_DETAIL.into(), String::new());
    }
    match notifications::submit_act(state, chat.session, chat.party, Act::AddDeliveryTarget(Box::new(target)))
        .await
    {
        // The flow may have closed the chat already.
        Ok(()) | Err(RequestError::Rejected(_)) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// The device, and whether it is a REST client's subscription, which replaces polling.
fn parse_registration(form: &Form) -> Option<(PushRegistration, bool)> {
    let get = |name: &str| form.userdata().filter(|(key, _)| *key == name).last().map(|(_, value)| value);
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
