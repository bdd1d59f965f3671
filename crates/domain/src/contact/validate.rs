//! The checks of a change that need no stored data.

use std::collections::BTreeMap;

use holdfast_base::types::Time;

use super::{Change, ContactError, ContactRow, Edit, Identifier, NewItem, limits};

const ITEM_TIME_AHEAD_MS_MAX: u64 = 24 * 3_600_000;

impl Change {
    /// Checks sizes and forms.
    pub fn validate(&self, now: Time) -> Result<(), ContactError> {
        match self {
            Self::ImportRow(row) if row.identifiers.is_empty() => {
                Err(malformed("identifiers", "must list at least one identifier"))
            }
            Self::FindOrCreate { identifiers, attributes, .. }
            | Self::ImportRow(ContactRow { identifiers, attributes, .. }) => {
                check_identifiers(identifiers)?;
                check_attributes("attributes", attributes)
            }
            Self::Edit { edit, .. } => check_edit(edit),
            Self::AddNote { text, .. } | Self::AddNoteViaSession { text, .. } => {
                check_text("text", text)?;
                check_size("text", text.len(), limits::NOTE_BYTES_MAX)
            }
            Self::Merge { chosen_attributes, .. } => check_attributes("values", chosen_attributes),
            Self::Relink { contact: None, identifiers, .. } => check_identifiers(identifiers),
            Self::Relink { contact: Some(_), identifiers, .. } if !identifiers.is_empty() => {
                Err(malformed("identifiers", "cannot be combined with `contact_id`"))
            }
            Self::AddItem { identifiers, item } => {
                check_identifiers(identifiers)?;
                check_item(item, now)
            }
            Self::Relink { .. }
            | Self::DeleteNote { .. }
            | Self::Split { .. }
            | Self::Block { .. }
            | Self::SetReplyAddress { .. } => Ok(()),
        }
    }
}

pub(super) const fn too_large(field: &'static str, limit: usize) -> ContactError {
    ContactError::TooLarge { field, limit: limit as u64 }
}

const fn malformed(field: &'static str, requirement: &'static str) -> ContactError {
    ContactError::Malformed { field, requirement }
}

pub(super) fn check_size(field: &'static str, size: usize, limit: usize) -> Result<(), ContactError> {
    if size > limit { Err(too_large(field, limit)) } else { Ok(()) }
}

fn check_text(field: &'static str, text: &str) -> Result<(), ContactError> {
    if text.trim().is_empty() { Err(malformed(field, "must not be empty")) } else { Ok(()) }
}

fn is_key(key: &str) -> bool {
    !key.trim().is_empty() && key.chars().count() <= limits::KEY_CHARS_MAX && !key.contains(char::is_control)
}

fn check_identifiers(identifiers: &[Identifier]) -> Result<(), ContactError> {
    check_size("identifiers", identifiers.len(), limits::IDENTIFIERS_MAX)
}

pub(super) fn check_attributes(
    field: &'static str,
    attributes: &BTreeMap<String, String>,
) -> Result<(), ContactError> {
    if !attributes.keys().all(|key| is_key(key)) {
        return Err(malformed(field, "must have names of 1 to 64 characters without control characters"));
    }
    check_size(field, attributes.len(), limits::ATTRIBUTES_MAX)?;
    let bytes = attributes.iter().map(|(key, value)| key.len() + value.len()).sum();
    check_size(field, bytes, limits::ATTRIBUTE_BYTES_MAX)
}

fn check_edit(edit: &Edit) -> Result<(), ContactError> {
    check_attributes("set", &edit.set)?;
    check_size("remove", edit.remove.len(), limits::ATTRIBUTES_MAX)?;
    check_size("add_identifiers", edit.add_identifiers.len(), limits::IDENTIFIERS_MAX)?;
    check_size("remove_identifiers", edit.remove_identifiers.len(), limits::IDENTIFIERS_MAX)?;
    check_size("add_tags", edit.add_tags.len(), limits::TAGS_MAX)?;
    check_size("remove_tags", edit.remove_tags.len(), limits::TAGS_MAX)?;
    if edit.add_tags.iter().all(|tag| is_key(tag)) {
        Ok(())
    } else {
        Err(malformed("add_tags", "must have names of 1 to 64 characters without control characters"))
    }
}

pub(super) fn check_item(item: &NewItem, now: Time) -> Result<(), ContactError> {
    if !is_key(&item.kind) {
        return Err(malformed("kind", "must be 1 to 64 characters without control characters"));
    }
    check_text("title", &item.title)?;
    let is_web_url = |url: &String| {
        let has_scheme = url.starts_with("https://") || url.starts_with("http://");
        has_scheme && !url.contains(|c: char| c.is_whitespace() || c.is_control())
    };
    if !item.url.iter().all(is_web_url) {
        return Err(malformed("url", "must be an HTTP or HTTPS URL"));
    }
    if item.at.is_some_and(|at| at > now.plus(ITEM_TIME_AHEAD_MS_MAX)) {
        return Err(malformed("at", "must not be more than a day in the future"));
    }
    let bytes = item.title.len() + item.text.iter().chain(&item.url).map(String::len).sum::<usize>();
    check_size("text", bytes, limits::ITEM_BYTES_MAX)
}
