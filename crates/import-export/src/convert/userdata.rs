//! Converts imported contact attributes and userdata, and keeps them within a conversation's size limits.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_domain::contact::{IdentifierKind, InvalidIdentifier, ParsedIdentifier};
use holdfast_text::normalize::{multiline, single_line};

use super::{Dropped, Summary};

/// A flat map of keys to values. The parts of a nested key in the source are joined with dots.
pub(crate) type Items = BTreeMap<String, String>;

/// The maximum size of one contact attribute in bytes. It keeps the total size of a contact's attributes
/// within [`limits::CONTACT_BYTES`].
const ATTRIBUTE_BYTES_MAX: usize = limits::CONTACT_BYTES / 8;

/// Removes the items that may be credentials: those whose key contains the word "token" or one of the
/// operator's `drop_data` strings.
pub(crate) fn drop_secrets(items: &mut Items, drop_data: &[String], summary: &mut Summary) {
    items.retain(|key, _| {
        let key = key.to_lowercase();
        let is_secret =
            key.contains("token") || drop_data.iter().any(|text| key.contains(&text.to_lowercase()));
        if is_secret {
            summary.count_dropped(Dropped::SecretData);
        }
        !is_secret
    });
}

/// Returns the cleaned value of a contact attribute. Returns `None` for a value that is too long, and for an
/// unusable identifier such as a placeholder.
pub(crate) fn clean_attribute(
    kind: Option<IdentifierKind>,
    value: &str,
    summary: &mut Summary,
) -> Option<String> {
    let value = single_line(value).into_owned();
    if value.len() > ATTRIBUTE_BYTES_MAX {
        summary.count_dropped(Dropped::ExcessData);
        return None;
    }
    match kind.filter(|_| !value.is_empty()) {
        Some(kind) => clean_identifier(kind, value, summary),
        None => Some(value),
    }
}

/// Checks an identifier, and repairs it if necessary. Normalization is left to the node that imports the
/// archive, because only that node knows the default region for phone numbers.
fn clean_identifier(kind: IdentifierKind, value: String, summary: &mut Summary) -> Option<String> {
    let dropped = match ParsedIdentifier::parse_imported(kind, &value, None) {
        Ok(ParsedIdentifier { identifier, warning: Some(warning) }) => {
            *summary.doubtful_identifiers.entry((kind, warning)).or_default() += 1;
            return Some(if kind == IdentifierKind::Phone { value } else { identifier.value });
        }
        Err(InvalidIdentifier::Placeholder) => Dropped::Placeholder,
        Err(InvalidIdentifier::Rounded) => Dropped::DamagedIdentifier,
        Ok(_) | Err(_) => return Some(value),
    };
    summary.count_dropped(dropped);
    None
}

#[derive(Default)]
pub(crate) struct Userdata {
    values: Items,
    bytes: usize,
}

impl Userdata {
    /// Adds the items that fit within the limits, and returns the added items that are new or have a new
    /// value.
    pub(crate) fn merge_within_limits(&mut self, items: Items, summary: &mut Summary) -> Items {
        let mut changed = Items::new();
        for (key, value) in items {
            let key = single_line(&key);
            let value = multiline(&value).into_owned();
            // Customers can read any key that starts with `customer.`. The extra prefix `ucs.` keeps the
            // imported item private.
            let key = if key.starts_with("customer.") { format!("ucs.{key}") } else { key.into_owned() };
            let old = self.values.get(&key);
            let bytes = self.bytes + key.len() + value.len() - old.map_or(0, |old| key.len() + old.len());
            let has_room = bytes <= limits::USERDATA_BYTES
                && (old.is_some() || self.values.len() < limits::USERDATA_KEYS_MAX);
            if !has_room || !(1..=limits::USERDATA_KEY_BYTES).contains(&key.len()) {
                summary.count_dropped(Dropped::ExcessData);
            } else if old != Some(&value) {
                self.bytes = bytes;
                self.values.insert(key.clone(), value.clone());
                changed.insert(key, value);
            }
        }
        changed
    }
}
