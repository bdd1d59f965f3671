//! Reads a Telegram update.

use serde_json::Value;

use super::{UPDATE_KINDS, content, message_id};
use crate::json::LenientJson;
use crate::render::payload;
use crate::{Address, EntryPoint, IgnoreReason, InboundEvent, InboundKind, InboundMessage, Profile, Time};

type IdAndKind = Result<(String, InboundKind), IgnoreReason>;

pub(super) fn read_update(account: &str, update: &Value) -> InboundEvent {
    parse_event(account, update).unwrap_or_else(|reason| InboundEvent::ignored(account, reason))
}

fn parse_event(account: &str, update: &Value) -> Result<InboundEvent, IgnoreReason> {
    let update_id = update["update_id"].non_blank().ok_or(IgnoreReason::Malformed)?;
    let Some(name) = UPDATE_KINDS.into_iter().find(|name| update[*name].is_object()) else {
        let is_channel = update.get("channel_post").or(update.get("edited_channel_post")).is_some();
        return Err(if is_channel { IgnoreReason::Group } else { IgnoreReason::Notice });
    };
    let body = &update[name];
    let user = body.get("from").unwrap_or(&body["user"]);
    let chat = match body.get("chat").unwrap_or(&body["message"]["chat"]) {
        // A query can lack its message. A private chat has the id of its user.
        Value::Null if body["inline_message_id"].is_null() => &user["id"],
        chat if chat["type"] == "private" => &chat["id"],
        _ => return Err(IgnoreReason::Group),
    };
    let chat = chat.non_blank().ok_or(IgnoreReason::Malformed)?;
    let id = || message_id(&chat, &body["message_id"]).ok_or(IgnoreReason::Malformed);
    let time = body["edit_date"].number().or(body["date"].number());
    // Telegram can reuse update ids after a week without updates, so the time is part of an id too.
    let change_id = format!("{chat}:{name}:{update_id}:{}", time.unwrap_or_default());
    let (provider_id, kind) = match name {
        "message" => message(body, &chat, id()?)?,
        "edited_message" => (change_id, edit(body, id()?)?),
        "callback_query" => button_tap(body, &chat)?,
        "message_reaction" => {
            (change_id, InboundKind::Reaction { target: id()?, emoji: reaction_emoji(body) })
        }
        _ => (change_id, block_status_change(body)?),
    };
    Ok(InboundEvent {
        account: account.to_owned(),
        addresses: vec![Address::user(chat)],
        provider_id,
        sent_at: time.map(Time::from_seconds),
        profile: Profile {
            name: Some(content::full_name(user)).filter(|name| !name.is_empty()),
            username: user["username"].non_blank(),
            locale: user["language_code"].non_blank(),
            device: None,
            entry: entry_point(body),
        },
        kind,
    })
}

/// A link with a `start` parameter makes the app send the command `/start PARAMETER`.
fn entry_point(message: &Value) -> Option<Box<EntryPoint>> {
    let reference = message["text"].text().strip_prefix("/start ")?.trim().to_owned();
    EntryPoint { kind: Some("link".to_owned()), reference: Some(reference), ..EntryPoint::default() }
        .non_empty()
}

fn message(body: &Value, chat: &str, id: String) -> IdAndKind {
    let Some(message) = content::parse_message(body) else {
        let kind = content::kind_name(body).ok_or(IgnoreReason::Notice)?;
        return Ok((format!("{id}:unsupported"), InboundKind::Unsupported { kind }));
    };
    let reply_to = message_id(chat, &body["reply_to_message"]["message_id"]);
    Ok((id, InboundKind::Message(InboundMessage { reply_to, ..message })))
}

fn edit(body: &Value, target: String) -> Result<InboundKind, IgnoreReason> {
    // A live location is edited every few seconds.
    let message =
        content::parse_message(body).filter(|_| body["location"].is_null()).ok_or(IgnoreReason::Notice)?;
    Ok(InboundKind::Edit { target, text: message.text })
}

/// A tap on a button. The query has only its payload, so the title comes from the message's keyboard.
fn button_tap(query: &Value, chat: &str) -> IdAndKind {
    let data = query["data"].non_blank().ok_or(IgnoreReason::Notice)?;
    let mut buttons = query["message"]["reply_markup"]["inline_keyboard"].list().iter().flat_map(Value::list);
    let title =
        buttons.find(|button| button["callback_data"] == query["data"]).and_then(|it| it["text"].non_blank());
    let message = InboundMessage {
        answer: payload::decode(&data),
        reply_to: message_id(chat, &query["message"]["message_id"]),
        ..InboundMessage::text(title.unwrap_or(data))
    };
    let id = query["id"].non_blank().ok_or(IgnoreReason::Malformed)?;
    Ok((format!("{chat}:callback:{id}"), InboundKind::Message(message)))
}

/// The latest standard emoji among the customer's reactions. Custom ones have no text form.
fn reaction_emoji(body: &Value) -> Option<String> {
    let reactions = body["new_reaction"].list();
    let standard = reactions.iter().rev().find_map(|reaction| reaction["emoji"].non_blank());
    standard.or_else(|| reactions.first().map(|_| "❔".to_owned()))
}

/// In a private chat, the bot's status changes when the customer blocks or unblocks it.
fn block_status_change(body: &Value) -> Result<InboundKind, IgnoreReason> {
    match body["new_chat_member"]["status"].text() {
        "kicked" => Ok(InboundKind::OptOut),
        "member" => Ok(InboundKind::OptIn),
        _ => Err(IgnoreReason::Notice),
    }
}
