//! Reads a Telegram update.

use serde_json::Value;

use super::{UPDATES, content, message_id};
use crate::json::Lenient;
use crate::render::payload;
use crate::{Address, EntryPoint, Ignored, InboundEvent, InboundKind, InboundMessage, Profile, Time};

/// An event's provider id and kind.
type Occurrence = Result<(String, InboundKind), Ignored>;

pub(super) fn read(account: &str, update: &Value) -> InboundEvent {
    event(account, update).unwrap_or_else(|why| InboundEvent::ignored(account, why))
}

fn event(account: &str, update: &Value) -> Result<InboundEvent, Ignored> {
    let update_id = update["update_id"].string().ok_or(Ignored::Malformed)?;
    let Some(name) = UPDATES.into_iter().find(|name| update[*name].is_object()) else {
        let is_channel = update.get("channel_post").or(update.get("edited_channel_post")).is_some();
        return Err(if is_channel { Ignored::Group } else { Ignored::Notice });
    };
    let body = &update[name];
    let user = body.get("from").unwrap_or(&body["user"]);
    let chat = match body.get("chat").unwrap_or(&body["message"]["chat"]) {
        // A query can lack its message. A private chat has the id of its user.
        Value::Null if body["inline_message_id"].is_null() => &user["id"],
        chat if chat["type"] == "private" => &chat["id"],
        _ => return Err(Ignored::Group),
    };
    let chat = chat.string().ok_or(Ignored::Malformed)?;
    let id = || message_id(&chat, &body["message_id"]).ok_or(Ignored::Malformed);
    let time = body["edit_date"].number().or(body["date"].number());
    // Telegram can reuse update ids after a week without updates, so the time is part of an id too.
    let change_id = format!("{chat}:{name}:{update_id}:{}", time.unwrap_or_default());
    let (provider_id, kind) = match name {
        "message" => message(body, &chat, id()?)?,
        "edited_message" => (change_id, edit(body, id()?)?),
        "callback_query" => tap(body, &chat)?,
        "message_reaction" => (change_id, InboundKind::Reaction { target: id()?, emoji: emoji(body) }),
        _ => (change_id, membership(body)?),
    };
    Ok(InboundEvent {
        account: account.to_owned(),
        addresses: vec![Address::user(chat)],
        provider_id,
        sent_at: time.map(Time::from_seconds),
        profile: Profile {
            name: Some(content::full_name(user)).filter(|name| !name.is_empty()),
            username: user["username"].string(),
            locale: user["language_code"].string(),
            device: None,
            entry: entry_point(body),
        },
        kind,
    })
}

/// A link with a `start` parameter makes the app send the command `/start PARAMETER`.
fn entry_point(message: &Value) -> Option<Box<EntryPoint>> {
    let reference = message["text"].text().strip_prefix("/start ")?.trim().to_owned();
    EntryPoint { kind: Some("link".to_owned()), reference: Some(reference), ..EntryPoint::default() }.if_any()
}

fn message(body: &Value, chat: &str, id: String) -> Occurrence {
    let Some(message) = content::read(body) else {
        let kind = content::kind_name(body).ok_or(Ignored::Notice)?;
        return Ok((format!("{id}:unsupported"), InboundKind::Unsupported { kind }));
    };
    let reply_to = message_id(chat, &body["reply_to_message"]["message_id"]);
    Ok((id, InboundKind::Message(InboundMessage { reply_to, ..message })))
}

fn edit(body: &Value, target: String) -> Result<InboundKind, Ignored> {
    // A live location is edited every few seconds.
    let message = content::read(body).filter(|_| body["location"].is_null()).ok_or(Ignored::Notice)?;
    Ok(InboundKind::Edit { target, text: message.text })
}

/// A tap on a button. The query has only its payload, so the title comes from the message's keyboard.
fn tap(query: &Value, chat: &str) -> Occurrence {
    let data = query["data"].string().ok_or(Ignored::Notice)?;
    let mut buttons = query["message"]["reply_markup"]["inline_keyboard"].list().iter().flat_map(Value::list);
    let title =
        buttons.find(|button| button["callback_data"] == query["data"]).and_then(|it| it["text"].string());
    let message = InboundMessage {
        answer: payload::decode(&data),
        reply_to: message_id(chat, &query["message"]["message_id"]),
        ..InboundMessage::text(title.unwrap_or(data))
    };
    let id = query["id"].string().ok_or(Ignored::Malformed)?;
    Ok((format!("{chat}:callback:{id}"), InboundKind::Message(message)))
}

/// The latest standard emoji among the customer's reactions. Custom ones have no text form.
fn emoji(body: &Value) -> Option<String> {
    let reactions = body["new_reaction"].list();
    let standard = reactions.iter().rev().find_map(|reaction| reaction["emoji"].string());
    standard.or_else(|| reactions.first().map(|_| "❔".to_owned()))
}

/// In a private chat, the bot's status changes when the customer blocks or unblocks it.
fn membership(body: &Value) -> Result<InboundKind, Ignored> {
    match body["new_chat_member"]["status"].text() {
        "kicked" => Ok(InboundKind::OptOut),
        "member" => Ok(InboundKind::OptIn),
        _ => Err(Ignored::Notice),
    }
}
