//! Contact attributes and userdata, within the limits of a conversation.

use holdfast_base::limits;
use holdfast_base::text::normalize::{line, lines};
use holdfast_conversation::contact::{IdentifierKind, InvalidIdentifier, NAME_ATTRIBUTE, Reading};

use super::xml::Items;
use super::{Dropped, Settings, Summary};

pub(super) const EMAIL: &str = "EmailAddress";
pub(super) const PHONE: &str = "PhoneNumber";
pub(super) const FIRST_NAME: &str = "FirstName";
pub(super) const LAST_NAME: &str = "LastName";
pub(super) const CUSTOMER_NUMBER: &str = "CustomerNumber";

/// Bytes of one contact attribute, so that all of them fit.
const ATTRIBUTE_BYTES: usize = limits::CONTACT_BYTES / 8;

/// Removes the items that may be credentials, and those that the operator named.
pub(super) fn drop_secrets(items: &mut Items, settings: &Settings, summary: &mut Summary) {
    items.retain(|key, _| {
        let key = key.to_lowercase();
        let is_secret =
            key.contains("token") || settings.drop_data.iter().any(|text| key.contains(&text.to_lowercase()));
        if is_secret {
            summary.count(Dropped::SecretData);
        }
        !is_secret
    });
}

/// Takes the contact attributes out of a customer's items.
pub(super) fn take_contact(items: &mut Items, summary: &mut Summary) -> Items {
    let mut take = |key: &str| {
        let value = line(&items.remove(key)?).into_owned();
        if value.len() > ATTRIBUTE_BYTES {
            summary.count(Dropped::ExcessData);
            return None;
        }
        match identifier_kind(key).filter(|_| !value.is_empty()) {
            Some(kind) => identifier(kind, value, summary),
            None => Some(value),
        }
    };
    let name = [take(FIRST_NAME), take(LAST_NAME)].into_iter().flatten().collect::<Vec<_>>().join(" ");
    let attributes = [
        ("customer", take(CUSTOMER_NUMBER)),
        ("email", take(EMAIL)),
        ("phone", take(PHONE)),
        (NAME_ATTRIBUTE, Some(name)),
    ];
    let present = attributes.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?)));
    present.filter(|(_, value)| !value.is_empty()).collect()
}

/// The kind of identifier that a userdata key holds.
pub(super) fn identifier_kind(key: &str) -> Option<IdentifierKind> {
    match key {
        CUSTOMER_NUMBER => Some(IdentifierKind::Customer),
        EMAIL => Some(IdentifierKind::Email),
        PHONE => Some(IdentifierKind::Phone),
        _ => None,
    }
}

/// A value stays as it is written unless it needs repair: the node reads it again, and knows the phone region.
fn identifier(kind: IdentifierKind, value: String, summary: &mut Summary) -> Option<String> {
    let dropped = match Reading::of(kind, &value, None) {
        Ok(Reading { identifier, doubt: Some(doubt) }) => {
            *summary.doubts.entry((kind, doubt)).or_default() += 1;
            return Some(if kind == IdentifierKind::Phone { value } else { identifier.value });
        }
        Err(InvalidIdentifier::Placeholder) => Dropped::Placeholder,
        Err(InvalidIdentifier::Rounded) => Dropped::DamagedIdentifier,
        Ok(_) | Err(_) => return Some(value),
    };
    summary.count(dropped);
    None
}

/// The userdata of a conversation so far.
#[derive(Default)]
pub(super) struct Userdata {
    values: Items,
    bytes: usize,
}

impl Userdata {
    /// Adds the items that fit, and returns those that changed something.
    pub(super) fn set(&mut self, items: Items, summary: &mut Summary) -> Items {
        let mut changed = Items::new();
        for (key, value) in items {
            let (key, value) = (line(&key), lines(&value).into_owned());
            // Customers would see keys in this namespace.
            let key = if key.starts_with("customer.") { format!("ucs.{key}") } else { key.into_owned() };
            let old = self.values.get(&key);
            let bytes = self.bytes + key.len() + value.len() - old.map_or(0, |old| key.len() + old.len());
            let has_room =
                bytes <= limits::DATA_BYTES && (old.is_some() || self.values.len() < limits::DATA_KEYS);
            if !has_room || !(1..=limits::DATA_KEY_BYTES).contains(&key.len()) {
                summary.count(Dropped::ExcessData);
            } else if old != Some(&value) {
                self.bytes = bytes;
                self.values.insert(key.clone(), value.clone());
                changed.insert(key, value);
            }
        }
        changed
    }
}
