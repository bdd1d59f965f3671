//! What these clients can ask for, each as what the public API does. Both ways that they speak, REST and CometD, come here.

use std::borrow::Cow;
use std::net::IpAddr;
use std::sync::Arc;

use serde_json::{Value, json};

use super::answer::Answer;
use super::attributes;
use super::chat::Chat;
use super::events::CUSTOM;
use super::files;
use super::form::Form;
use super::position;
use crate::ApiState;
use crate::api::sessions::{begin as begin_session, no_service};
use crate::center::flow::survey;
use crate::center::{Center, Repeats, Service, meant};
use crate::http::Key;
use crate::http::ids::{self, Caller};
use crate::http::meter::Sent;
use crate::json::errors::{Code, Problem};
use crate::session::event::{Actor, AfterLeave, Notice, SessionInit};
use crate::session::input::{Act, ActRequest};
use crate::session::refusal::Refusal;
use crate::shard::api::{Principal, Receipt, RequestError};
use crate::types::{Audience, MessageId, PartyId};

/// For how long the same words from the same place are a repeat, milliseconds.
const REPEATED_WITHIN: u64 = 120_000;
/// How many different texts may be said from one place under ids that find them again.
const FROM_ONE_PLACE: u8 = 8;

/// What can be asked of a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Say something.
    Send,
    /// Read.
    Refresh,
    /// Leave.
    Disconnect,
    /// Show that one types, or that one has stopped.
    Typing(bool),
    /// Show a page.
    PushUrl,
    /// Have another name.
    UpdateNickname,
    /// Something for programs.
    CustomNotice,
    /// Change userdata.
    UpdateData,
    /// Say how far one has read.
    ReadReceipt,
    /// What may be uploaded.
    FileLimits,
    /// Upload, fetch or delete a file.
    File,
}

impl Operation {
    /// The operation of a path below a conversation, or of the field `operation`; both ways have names of their own for some.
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

/// A conversation that begins, and all that there is of it.
pub async fn begin(
    shared: &Arc<ApiState>,
    named: &str,
    form: &Form,
    (address, key): (Option<IpAddr>, Key),
) -> Result<(Chat, Answer), Problem> {
    let center = shared.center();
    let is_async = form.data().any(|data| data == ("GCTI_Chat_AsyncMode", "true"));
    let (name, service) = service(&center, named, is_async).ok_or_else(no_service)?;
    if !service.anonymous {
        return Err(Code::IdentityRequired.into());
    }
    check_person(service, form)?;
    let session = key.session(shared, name, &Caller::Anonymous)?;
    shared.creations.count(address)?;
    let (nick, mut birth) = birth((name, service), center.version, form);
    if center.features(service).ask_rating {
        // The survey follows the close, and GMS clients accept no input after `chatEnded`.
        birth.data.entry(survey::ASK_KEY.to_owned()).or_insert_with(|| "false".to_owned());
    }
    let by = birth.creator.clone();
    let id = key.create(&(&nick, &birth.contact, &birth.data));
    let act = Act::Create { birth: Box::new(birth), customer: Some(nick), text: None }.normalized();
    let who = Principal { by, roles: Vec::new(), units: Vec::new() };
    let receipt = begin_session(shared, &who, session, (id.clone(), id), act).await?;
    let chat = Chat::begun(shared, session, receipt.party.unwrap_or(PartyId(1)));
    super::push::register(shared, &chat, form).await?;
    let answer = chat.read(shared, 1).await?;
    Ok((chat, answer))
}

/// What the service's form asks of a person: these clients have codes by which they mark the field.
fn check_person(service: &Service, form: &Form) -> Result<(), Problem> {
    let is_required = |name: &str| service.fields.iter().any(|field| field.name == name && field.required);
    if is_required("name") && form.get("nickname").is_none() {
        if form.get("firstName").or(form.get("lastName")).is_none() {
            wanted(form, "nickname")?;
        }
        wanted(form, "firstName")?;
        wanted(form, "lastName")?;
    }
    if is_required("email") && !wanted(form, "emailAddress")?.trim().trim_matches('@').contains('@') {
        return Err(Problem::malformed(
            "emailAddress",
            "`emailAddress` must be an email address, such as ada@example.com.",
        ));
    }
    Ok(())
}

/// The customer's name, and what the conversation is born with.
fn birth((name, service): (&String, &Service), config: u64, form: &Form) -> (String, SessionInit) {
    let names = [form.get("firstName"), form.get("lastName")];
    let full = names.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let known = [("name", full.as_str()), ("email", form.get("emailAddress").unwrap_or_default())];
    let known = known.into_iter().filter(|(_, value)| !value.is_empty());
    let mut data = form.kept_data();
    if let Some(subject) = form.get("subject") {
        data.entry("customer.subject".into()).or_insert_with(|| subject.to_owned());
    }
    let birth = SessionInit {
        service: name.clone(),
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
    (nick.to_owned(), birth)
}

/// The service that a client means.
pub fn service<'a>(center: &'a Center, named: &str, is_async: bool) -> Option<(&'a String, &'a Service)> {
    let gms = center.gms.as_ref()?;
    let later = gms.later.as_deref().filter(|_| is_async);
    let ours = later.or_else(|| gms.services.get(named).map(String::as_str)).unwrap_or(named);
    meant(&center.services, ours)
}

/// Does what is asked, and answers what there is from where the client stands.
pub async fn perform(
    shared: &Arc<ApiState>,
    chat: &Chat,
    operation: Operation,
    (form, key): (&Form, &Key),
) -> Result<Answer, Problem> {
    match operation {
        Operation::Refresh => {
            if let Some(preview) = form.get("message") {
                type_on(shared, chat, true, Some(preview)).await;
            }
            return read(shared, chat, Some(form.position().unwrap_or(1))).await;
        }
        Operation::Typing(on) => {
            type_on(shared, chat, on, form.get("message").filter(|_| on)).await;
            return read(shared, chat, form.position()).await;
        }
        Operation::FileLimits => return files::limits(shared, chat).await,
        Operation::UpdateData => super::push::register(shared, chat, form).await?,
        _ => {}
    }
    let mut act = act(operation, form)?;
    if let Act::Send { text, rich, .. } = &mut act {
        *rich = attributes::kept(shared, chat, form, text).await?.map(Box::new);
    }
    let receipt = write(shared, chat, act, (form.position(), key)).await?;
    if operation == Operation::Disconnect {
        let last = read(shared, chat, form.position())
            .await
            .unwrap_or_else(|_| chat.answer(position::after(receipt.seq)));
        return Ok(Answer { chat_ended: true, ..last });
    }
    match form.position() {
        None => Ok(chat.answer(position::after(receipt.seq))),
        position => read(shared, chat, position).await,
    }
}

/// What changes the conversation.
fn act(operation: Operation, form: &Form) -> Result<Act, Problem> {
    Ok(match operation {
        Operation::Disconnect => Act::Leave { then: AfterLeave::Keep },
        Operation::UpdateData => Act::Data { set: form.kept_data(), remove: Vec::new() },
        Operation::Send => Act::say(wanted(form, "message")?, Audience::All),
        Operation::PushUrl => notice(Notice::Url(wanted(form, "pushUrl")?.to_owned())),
        Operation::UpdateNickname => notice(Notice::Nick(wanted(form, "nickname")?.to_owned())),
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

fn wanted<'a>(form: &'a Form, name: &'static str) -> Result<&'a str, Problem> {
    form.get(name)
        .ok_or_else(|| Problem::field(Code::Malformed, name, format!("`{name}` is missing or empty")))
}

/// Text and attributes, so that both come back as they were sent.
fn custom(form: &Form) -> Notice {
    let attributes = form.get("eventAttributes").and_then(|text| serde_json::from_str::<Value>(text).ok());
    let data = json!({"message": form.get("message"), "eventAttributes": attributes});
    Notice::Custom { name: CUSTOM.into(), data: data.to_string() }
}

/// What a client is shown that asks from a number on; -1 asks for the newest, and 0 or none for how it stands.
async fn read(shared: &Arc<ApiState>, chat: &Chat, position: Option<i64>) -> Result<Answer, Problem> {
    match position.map(u64::try_from) {
        None | Some(Ok(0)) => chat.standing(shared).await,
        Some(Ok(from)) => chat.read(shared, from).await,
        Some(Err(_)) => chat.newest(shared).await,
    }
}

/// Typing too fast, or after the end, harms nobody: it is only not shown.
async fn type_on(shared: &Arc<ApiState>, chat: &Chat, on: bool, preview: Option<&str>) {
    let act = Act::Typing { on, preview: preview.map(str::to_owned) };
    let ask = ActRequest { by: Actor::Party(chat.party), id: MessageId("typing".into()), after: None, act };
    let _ = shared.sessions().ask(chat.who(), chat.session, ask).await;
}

/// A change, once: the same from the same place is a repeat for two minutes, whatever node it comes to. Without a place nothing is.
async fn write(
    shared: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    (position, key): (Option<i64>, &Key),
) -> Result<Receipt, Problem> {
    let sent = Sent::begin(&shared.runtime);
    let answer = write_once(shared, chat, act, (position, key)).await;
    sent.answered(answer.as_ref().map_or_else(|problem| problem.code.spec().status, |_| 200));
    answer
}

async fn write_once(
    shared: &Arc<ApiState>,
    chat: &Chat,
    act: Act,
    (position, key): (Option<i64>, &Key),
) -> Result<Receipt, Problem> {
    if key.0.is_some() {
        return Ok(ask(shared, chat, key.id(shared, None)?, &act).await?);
    }
    let guesses = shared.center().gms.as_ref().is_none_or(|gms| gms.repeats == Repeats::Guess);
    let place =
        position.and_then(|position| u64::try_from(position).ok()).filter(|place| *place > 0 && guesses);
    if let (Some(place), Some(said)) = (place, said(&act)) {
        for turn in 0..FROM_ONE_PLACE {
            match ask(shared, chat, guessed(place, &said, turn), &act).await {
                // Other words had the same mark.
                Err(RequestError::Refused(Refusal::IdReused)) => {}
                // Somebody says the same again who always names the same place.
                Ok(receipt)
                    if receipt.repeated && shared.runtime.now().since(receipt.at) > REPEATED_WITHIN => {}
                answer => return Ok(answer?),
            }
        }
    }
    Ok(ask(shared, chat, shared.draw_id(), &act).await?)
}

async fn ask(shared: &ApiState, chat: &Chat, id: MessageId, act: &Act) -> Result<Receipt, RequestError> {
    let ask = ActRequest { by: Actor::Party(chat.party), id, after: None, act: act.clone() };
    shared.sessions().ask(chat.who(), chat.session, ask).await
}

/// What tells one message from another; nothing for what may be done twice without harm.
fn said(act: &Act) -> Option<Cow<'_, str>> {
    match act {
        Act::Send { text, .. } | Act::Notice { notice: Notice::Url(text), .. } => Some(text.into()),
        Act::Notice { notice: Notice::Custom { data, .. }, .. } => Some(data.into()),
        _ => None,
    }
}

/// An id from a place and what was said there. It holds 16 bits of a hash: with all of it a number that was masked could be guessed from
/// the journal.
fn guessed(place: u64, said: &str, turn: u8) -> MessageId {
    let whole = ids::hashed("", said).0;
    MessageId(format!("gms-{place}-{}{}", &whole[..4], char::from(b'a' + turn)))
}
