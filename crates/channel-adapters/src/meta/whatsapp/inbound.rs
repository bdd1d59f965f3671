//! Reads WhatsApp's webhooks: who an event is about, and what kind it is.

use serde_json::Value;

use super::content;
use crate::json::LenientJson;
use crate::meta::{errors, is_served_here, own_correlation_id, retain_in_array};
use crate::render::readable;
use crate::{
    Address, AddressScheme, Echo, EntryPoint, ErrorClass, FailureReason, Forward, IgnoreReason, InboundEvent,
    InboundKind, InboundMessage, Profile, Receipt, ReceiptStatus, ReceiptTarget, Time,
};

pub(super) const SUBSCRIBED_FIELDS: [&str; 3] = ["messages", "user_preferences", "smb_message_echoes"];
/// The fields that are read. Meta sends `user_id_update` without a subscription.
const PARSED_FIELDS: [&str; 4] = ["messages", "user_id_update", "user_preferences", "smb_message_echoes"];

type EventReader = fn(&ChangeContext<'_>, &Value) -> Result<InboundEvent, IgnoreReason>;

/// The arrays of events in a change, each with its reader.
const EVENT_READERS: [(&str, EventReader); 5] = [
    ("messages", message_event),
    ("message_echoes", echo_event),
    ("statuses", status_event),
    ("user_preferences", preference_event),
    ("user_id_update", id_update),
];

/// What the events of one change share.
struct ChangeContext<'a> {
    account: String,
    business_number: &'a Value,
    contacts: &'a [Value],
}

pub(super) fn read_entry(entry: &Value) -> Vec<InboundEvent> {
    entry["changes"].list().iter().flat_map(read_change).collect()
}

fn read_change(change: &Value) -> Vec<InboundEvent> {
    let value = &change["value"];
    let shared = ChangeContext::of(value);
    let ignored = |reason| InboundEvent::ignored(&shared.account, reason);
    let mut events = Vec::new();
    if PARSED_FIELDS.contains(&change["field"].as_str().unwrap_or("messages")) {
        for (key, read) in EVENT_READERS {
            events.extend(value[key].list().iter().map(|item| read(&shared, item).unwrap_or_else(ignored)));
        }
    }
    if events.is_empty() {
        events.push(ignored(IgnoreReason::Notice));
    }
    events
}

/// Removes the events and contacts of customers who are served here. Returns whether anything is left.
pub(super) fn remove_served_here(entry: &mut Value, forward: &Forward) -> bool {
    !retain_in_array(entry, "changes", |change| {
        let is_read = PARSED_FIELDS.contains(&change["field"].as_str().unwrap_or("messages"));
        change.get_mut("value").filter(|_| is_read).is_none_or(|value| prune_value(value, forward))
    })
}

fn prune_value(value: &mut Value, forward: &Forward) -> bool {
    let original = value.clone();
    let shared = ChangeContext::of(&original);
    let mut emptied = false;
    for (key, read) in EVENT_READERS {
        emptied |= retain_in_array(value, key, |item| {
            !read(&shared, item).is_ok_and(|it| is_served_here(forward, &it))
        });
    }
    retain_in_array(value, "contacts", |contact| {
        !contact_ids(contact).iter().any(|id| forward.served_here.contains(id))
    });
    !emptied || EVENT_READERS.iter().any(|(key, _)| !value[*key].list().is_empty())
}

/// Addresses in order of precedence. The business-scoped id is the one that WhatsApp never omits.
fn addresses(user: &Value, phone: &Value, parent: &Value) -> Vec<Address> {
    // Some payloads put a business-scoped id, such as `US.123`, where the phone number would be.
    let phone_scheme =
        if phone.text().get(2..3) == Some(".") { AddressScheme::User } else { AddressScheme::Phone };
    let ids = [(AddressScheme::User, user), (phone_scheme, phone), (AddressScheme::Parent, parent)];
    sorted_unique(ids.into_iter().filter_map(|(scheme, id)| Some(Address { scheme, value: id.non_blank()? })))
}

/// Sorts by precedence and removes duplicates. Within a scheme, the earlier address stays first.
fn sorted_unique(addresses: impl IntoIterator<Item = Address>) -> Vec<Address> {
    let mut unique = Vec::new();
    for address in addresses {
        if !unique.contains(&address) {
            unique.push(address);
        }
    }
    unique.sort_by_key(|address| {
        [AddressScheme::User, AddressScheme::Phone, AddressScheme::Parent].map(|it| it != address.scheme)
    });
    unique
}

fn contact_ids(contact: &Value) -> Vec<Address> {
    addresses(&contact["user_id"], &contact["wa_id"], &contact["parent_user_id"])
}

impl<'a> ChangeContext<'a> {
    fn of(value: &'a Value) -> Self {
        let account = value["metadata"]["phone_number_id"].non_blank().unwrap_or_default();
        Self {
            account,
            business_number: &value["metadata"]["display_phone_number"],
            contacts: value["contacts"].list(),
        }
    }

    /// An event about the customer with these ids, completed from the matching contact. An item without ids
    /// belongs to the only contact.
    fn event(
        &self,
        item: &Value,
        ids: Vec<Address>,
        id: String,
        kind: InboundKind,
    ) -> Result<InboundEvent, IgnoreReason> {
        let only = self.contacts.first().filter(|_| self.contacts.len() == 1);
        let matching =
            self.contacts.iter().find(|contact| contact_ids(contact).iter().any(|id| ids.contains(id)));
        let contact = matching.or(only.filter(|_| ids.is_empty()));
        let addresses = sorted_unique(ids.into_iter().chain(contact.map(contact_ids).unwrap_or_default()));
        if addresses.is_empty() {
            return Err(IgnoreReason::Malformed);
        }
        // `wa_id` can differ from `from`. That is enough for a name, but not for linking addresses.
        let profile = contact.or(only).map_or(&Value::Null, |contact| &contact["profile"]);
        let username = profile["username"].non_blank().map(|name| name.trim_start_matches('@').to_owned());
        Ok(InboundEvent {
            account: self.account.clone(),
            addresses,
            provider_id: id,
            sent_at: item["timestamp"].number().map(Time::from_seconds),
            profile: Profile {
                name: profile["name"].non_blank(),
                username,
                entry: entry_point(&item["referral"]),
                ..Profile::default()
            },
            kind,
        })
    }
}

fn entry_point(referral: &Value) -> Option<Box<EntryPoint>> {
    let entry = EntryPoint {
        kind: referral["source_type"].non_blank(),
        id: referral["source_id"].non_blank(),
        reference: referral["ref"].non_blank(),
        title: referral["headline"].non_blank(),
        text: referral["body"].non_blank(),
        url: referral["source_url"].non_blank(),
        ..EntryPoint::default()
    };
    entry.non_empty()
}

/// The id of an event that is not a plain message, which can share its `id` with one.
fn derived_id(id: &str, kind: &str, item: &Value) -> String {
    format!("{id}:{kind}:{}", item["timestamp"].non_blank().unwrap_or_default())
}

fn reject_group(item: &Value) -> Result<(), IgnoreReason> {
    let is_group = item["group_id"].non_blank().is_some() || item["recipient_type"] == "group";
    if is_group { Err(IgnoreReason::Group) } else { Ok(()) }
}

/// The id and kind of a message in either direction.
fn read_message(item: &Value) -> Result<(String, InboundKind), IgnoreReason> {
    reject_group(item)?;
    let id = item["id"].non_blank().ok_or(IgnoreReason::Malformed)?;
    let name = item["type"].text();
    let target = |key: &str| item[name][key].non_blank().ok_or(IgnoreReason::Malformed);
    let kind = match name {
        "reaction" => {
            InboundKind::Reaction { target: target("message_id")?, emoji: item[name]["emoji"].non_blank() }
        }
        "edit" => {
            let text = content::parse_message(&item[name]["message"]).ok_or(IgnoreReason::Notice)?.text;
            InboundKind::Edit { target: target("original_message_id")?, text }
        }
        "revoke" => InboundKind::Delete { target: target("original_message_id")? },
        // The customer opened the chat without writing, which opens no reply window.
        "request_welcome" => return Err(IgnoreReason::Notice),
        // WhatsApp itself grants or revokes the permission to call.
        "interactive" if item[name]["call_permission_reply"]["response_source"] == "automatic" => {
            return Err(IgnoreReason::Notice);
        }
        _ => match content::parse_message(item) {
            Some(message) => return Ok((id, InboundKind::Message(message))),
            None => InboundKind::Unsupported { kind: content::kind_name(item) },
        },
    };
    // A reaction and its removal can share a second.
    let is_removal = matches!(kind, InboundKind::Reaction { emoji: None, .. });
    Ok((derived_id(&id, if is_removal { "unreaction" } else { name }, item), kind))
}

fn message_event(change: &ChangeContext<'_>, item: &Value) -> Result<InboundEvent, IgnoreReason> {
    let sender = addresses(&item["from_user_id"], &item["from"], &item["from_parent_user_id"]);
    if item["type"] == "system" {
        return system_event(change, item, sender);
    }
    let (id, kind) = read_message(item)?;
    change.event(item, sender, id, kind)
}

/// A message that was sent from the WhatsApp Business app on the same number.
fn echo_event(change: &ChangeContext<'_>, item: &Value) -> Result<InboundEvent, IgnoreReason> {
    let echo = |message| InboundKind::Echo(Echo { message, correlation: None });
    let (id, kind) = read_message(item)?;
    let kind = match kind {
        InboundKind::Message(message) => echo(message),
        InboundKind::Unsupported { kind } => echo(InboundMessage::text(readable::unsupported(&kind))),
        // It would count as the customer's reply.
        InboundKind::Reaction { .. } => return Err(IgnoreReason::Notice),
        other => other,
    };
    // Some edits and deletions have the business in `to`, and the customer in `from`.
    let is_reversed = !change.business_number.is_null() && item["to"] == *change.business_number;
    let [user, phone, parent] = if is_reversed {
        ["from_user_id", "from", "from_parent_user_id"]
    } else {
        ["to_user_id", "to", "to_parent_user_id"]
    };
    change.event(item, addresses(&item[user], &item[phone], &item[parent]), id, kind)
}

fn system_event(
    change: &ChangeContext<'_>,
    item: &Value,
    sender: Vec<Address>,
) -> Result<InboundEvent, IgnoreReason> {
    reject_group(item)?;
    let system = &item["system"];
    let phone = system.get("new_wa_id").unwrap_or(&system["wa_id"]);
    let current = addresses(&system["user_id"], phone, &system["parent_user_id"]);
    let changes = ["user_changed_number", "customer_changed_number", "user_changed_user_id"];
    if !changes.contains(&system["type"].text()) || current.is_empty() {
        return Err(IgnoreReason::Notice);
    }
    let named =
        addresses(&system["previous_user_id"], &system["customer"], &system["previous_parent_user_id"]);
    let id = derived_id(item["id"].text(), "system", item);
    address_change(change, item, id, current, sorted_unique(named.into_iter().chain(sender)))
}

fn id_update(change: &ChangeContext<'_>, item: &Value) -> Result<InboundEvent, IgnoreReason> {
    let user = &item["user_id"];
    let parent = &item["parent_user_id"];
    let current = addresses(&user["current"], &item["wa_id"], &parent["current"]);
    let previous = addresses(&user["previous"], &Value::Null, &parent["previous"]);
    let id = derived_id(user["current"].text(), "user_id_update", item);
    address_change(change, item, id, current, previous)
}

fn address_change(
    change: &ChangeContext<'_>,
    item: &Value,
    id: String,
    current: Vec<Address>,
    mut previous: Vec<Address>,
) -> Result<InboundEvent, IgnoreReason> {
    previous.retain(|address| !current.contains(address));
    let mut event =
        change.event(item, current, id, InboundKind::AddressChanged { previous: previous.clone() })?;
    // The contact can still list the old ids.
    event.addresses.retain(|address| !previous.contains(address));
    if event.addresses.is_empty() { Err(IgnoreReason::Malformed) } else { Ok(event) }
}

fn status_event(change: &ChangeContext<'_>, item: &Value) -> Result<InboundEvent, IgnoreReason> {
    reject_group(item)?;
    let id = item["id"].non_blank().ok_or(IgnoreReason::Malformed)?;
    let receipt = |status| {
        let correlation = own_correlation_id(&item["biz_opaque_callback_data"]);
        InboundKind::Receipt(Receipt { target: ReceiptTarget::Message(id.clone()), status, correlation })
    };
    let name = item["status"].text();
    let kind = match name {
        "sent" => receipt(ReceiptStatus::Sent),
        "delivered" => receipt(ReceiptStatus::Delivered),
        "read" | "played" => receipt(ReceiptStatus::Read),
        "failed" => {
            let unexplained =
                || FailureReason::new(ErrorClass::Unexpected, "WhatsApp could not deliver the message.");
            receipt(ReceiptStatus::Failed(errors::classify(&item["errors"][0]).unwrap_or_else(unexplained)))
        }
        "deleted" => InboundKind::Delete { target: id.clone() },
        _ => return Err(IgnoreReason::Notice),
    };
    let parent = item.get("recipient_parent_user_id").unwrap_or(&item["parent_recipient_user_id"]);
    let recipient = addresses(&item["recipient_user_id"], &item["recipient_id"], parent);
    change.event(item, recipient, format!("{id}:{name}"), kind)
}

fn preference_event(change: &ChangeContext<'_>, item: &Value) -> Result<InboundEvent, IgnoreReason> {
    let value = item["value"].text();
    let kind = match value {
        // WhatsApp itself then rejects marketing templates, and delivers everything else.
        "stop" if item["category"] == "marketing_messages" => return Err(IgnoreReason::Notice),
        "stop" => InboundKind::OptOut,
        "resume" | "signup" => InboundKind::OptIn,
        _ => return Err(IgnoreReason::Notice),
    };
    let mut event = change.event(item, contact_ids(item), String::new(), kind)?;
    let customer = event.addresses.first().map_or("", |address| &address.value);
    event.provider_id = derived_id(customer, value, item);
    Ok(event)
}
