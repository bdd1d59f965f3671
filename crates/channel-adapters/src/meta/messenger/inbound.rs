//! Reads the webhooks of Messenger and Instagram.

use serde_json::Value;

use super::{USER_REF_PREFIX, content};
use crate::json::LenientJson;
use crate::meta::{is_served_here, own_correlation_id, retain_in_array};
use crate::render::{payload, readable};
use crate::{
    Address, Echo, EntryPoint, Forward, IgnoreReason, InboundEvent, InboundKind, InboundMessage, Profile,
    Receipt, ReceiptStatus, ReceiptTarget, Time,
};

type IdAndKind = (String, InboundKind);

/// Only `messaging` is read. `standby` has the conversations that another app controls, and `changes` has
/// comments and posts.
pub(super) fn read_entry(entry: &Value) -> Vec<InboundEvent> {
    let account = entry["id"].non_blank().unwrap_or_default();
    let ignored = |reason| vec![InboundEvent::ignored(&account, reason)];
    match entry["messaging"].list() {
        [] => ignored(IgnoreReason::Notice),
        items => items.iter().flat_map(|item| read_item(&account, item).unwrap_or_else(ignored)).collect(),
    }
}

/// Removes the events of customers who are served here. Returns whether anything is left.
pub(super) fn remove_served_here(entry: &mut Value, forward: &Forward) -> bool {
    let account = entry["id"].non_blank().unwrap_or_default();
    let is_ours =
        |item: &Value| read_item(&account, item).iter().flatten().any(|it| is_served_here(forward, it));
    !retain_in_array(entry, "messaging", |item| !is_ours(item)) || !entry["standby"].is_null()
}

fn read_item(account: &str, item: &Value) -> Result<Vec<InboundEvent>, IgnoreReason> {
    let id = |party: &Value| {
        party["id"]
            .non_blank()
            .or_else(|| Some(format!("{USER_REF_PREFIX}{}", party["user_ref"].non_blank()?)))
    };
    let sender = id(&item["sender"]);
    let recipient = id(&item["recipient"]);
    let from_business = item["message"]["is_echo"] == true || sender.as_deref() == Some(account);
    let customer = recipient.filter(|recipient| from_business && recipient != account).or(sender);

    let occurrences = parse_events(item, customer.as_deref().unwrap_or_default(), from_business)?;
    let customer = customer.ok_or(IgnoreReason::Malformed)?;
    let event = |(provider_id, kind)| InboundEvent {
        account: account.to_owned(),
        addresses: vec![Address::user(&customer)],
        provider_id,
        sent_at: item["timestamp"].number().map(Time),
        profile: Profile { entry: entry_point(item).filter(|_| !from_business), ..Profile::default() },
        kind,
    };
    Ok(occurrences.into_iter().map(event).collect())
}

/// The advertisement, link, product or story that an item refers to.
fn entry_point(item: &Value) -> Option<Box<EntryPoint>> {
    let story = &item["message"]["reply_to"]["story"];
    if story.is_object() {
        let kind = Some("story".to_owned());
        let id = story["id"].non_blank();
        let url = story["url"].non_blank();
        return EntryPoint { kind, id, url, ..EntryPoint::default() }.non_empty();
    }
    let places = [&item["message"], &item["postback"], item];
    let referral = places.into_iter().map(|it| &it["referral"]).find(|it| it.is_object())?;
    let ad = &referral["ads_context_data"];
    let entry = EntryPoint {
        kind: referral["source"].non_blank().map(|source| source.to_ascii_lowercase()),
        id: referral["ad_id"].non_blank().or_else(|| referral["product"]["id"].non_blank()),
        reference: referral["ref"].non_blank(),
        title: ad["ad_title"].non_blank(),
        url: [&referral["referer_uri"], &ad["photo_url"], &ad["video_url"]]
            .into_iter()
            .find_map(Value::non_blank),
        ..EntryPoint::default()
    };
    entry.non_empty()
}

fn parse_events(item: &Value, customer: &str, from_business: bool) -> Result<Vec<IdAndKind>, IgnoreReason> {
    let time = item["timestamp"].non_blank().unwrap_or_default();
    let keys = ["message", "message_edit", "postback", "reaction", "delivery", "read", "referral"];
    let key = keys.into_iter().find(|key| item[*key].is_object()).ok_or(IgnoreReason::Notice)?;
    let body = &item[key];
    let mid = || body["mid"].non_blank().ok_or(IgnoreReason::Malformed);
    let occurrence = match key {
        "message" => message(body, mid()?, from_business),
        "message_edit" => {
            // Instagram also reports each new message as edit number 0, without text.
            let text = body["text"].non_blank().ok_or(IgnoreReason::Notice)?;
            let id = format!("{}:edit:{}", mid()?, body["num_edit"].non_blank().unwrap_or(time));
            (id, InboundKind::Edit { target: mid()?, text })
        }
        _ if from_business => return Err(IgnoreReason::Notice),
        "postback" => {
            let text = body["title"]
                .non_blank()
                .or_else(|| body["payload"].non_blank())
                .ok_or(IgnoreReason::Notice)?;
            let answer = payload::decode(body["payload"].text());
            let id = mid().unwrap_or_else(|_| format!("{customer}:postback:{time}"));
            (id, InboundKind::Message(InboundMessage { answer, ..InboundMessage::text(text) }))
        }
        "referral" => (format!("{customer}:referral:{time}"), InboundKind::Profile),
        "reaction" => {
            let emoji = (body["action"] != "unreact").then(|| emoji(body));
            let id = format!("{}:{}:{time}", mid()?, if emoji.is_some() { "reaction" } else { "unreaction" });
            (id, InboundKind::Reaction { target: mid()?, emoji })
        }
        "delivery" => return receipts(body, customer, key, &ReceiptStatus::Delivered),
        _ => return receipts(body, customer, key, &ReceiptStatus::Read),
    };
    Ok(vec![occurrence])
}

fn message(body: &Value, mid: String, from_business: bool) -> IdAndKind {
    if body["is_deleted"] == true {
        return (format!("{mid}:delete"), InboundKind::Delete { target: mid });
    }
    let echo =
        |message| InboundKind::Echo(Echo { message, correlation: own_correlation_id(&body["metadata"]) });
    match content::parse_message(body) {
        Ok(message) if from_business => (mid, echo(message)),
        Ok(message) => (mid, InboundKind::Message(message)),
        // An echo keeps its id, which is how one of our own messages is recognized.
        Err(kind) if from_business => (mid, echo(InboundMessage::text(readable::unsupported(&kind)))),
        Err(kind) => (format!("{mid}:unsupported"), InboundKind::Unsupported { kind }),
    }
}

fn emoji(reaction: &Value) -> String {
    let named = match reaction["reaction"].text() {
        "smile" => "😆",
        "angry" => "😠",
        "sad" => "😢",
        "wow" => "😮",
        "love" => "❤️",
        "like" => "👍",
        "dislike" => "👎",
        _ => "❔",
    };
    reaction["emoji"].non_blank().unwrap_or_else(|| named.to_owned())
}

/// Messenger names delivered messages or gives a watermark. Instagram names the message that was read.
fn receipts(
    body: &Value,
    customer: &str,
    name: &str,
    status: &ReceiptStatus,
) -> Result<Vec<IdAndKind>, IgnoreReason> {
    let receipt =
        |target| InboundKind::Receipt(Receipt { target, status: status.clone(), correlation: None });
    let mids = body["mids"].list().iter().chain([&body["mid"]]).filter_map(Value::non_blank);
    let named: Vec<IdAndKind> =
        mids.map(|mid| (format!("{mid}:{name}"), receipt(ReceiptTarget::Message(mid)))).collect();
    if !named.is_empty() {
        return Ok(named);
    }
    let watermark = body["watermark"].number().ok_or(IgnoreReason::Malformed)?;
    Ok(vec![(format!("{customer}:{name}:{watermark}"), receipt(ReceiptTarget::Watermark(Time(watermark))))])
}
