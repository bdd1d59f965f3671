//! Error messages for end users about one field or file. They never repeat the rejected value.

use std::borrow::Cow;

use holdfast_base::limits::{DEVICE_NAME_BYTES, NAME_CHARS};
use holdfast_config::center::FileRejection;

/// Some fields limit both their entries and their bytes. Every limit on entries is below this number, and
/// every such limit on bytes above it.
const ENTRY_LIMIT_CEILING: u64 = 1_024;

/// The field as the subject of a sentence: its display name, or else its name in the API.
fn label(field: &str) -> Cow<'static, str> {
    Cow::Borrowed(match field {
        "text" | "preview" => "The message",
        "note" => "The note",
        "nick" => "The name",
        "url" => "The URL",
        "contact" => "The contact information",
        "contact key" => "A key of `contact`",
        "data key" => "A key of `data`",
        "disposition" => "The disposition",
        "reason" => "The reason",
        "device" => "The device name",
        "tag" => "The tag",
        "due" => "The due time",
        "workbin" => "The workbin",
        "weight" => "The weight",
        "ttl_s" => "The time to live (ttl_s)",
        "cursor" => "The cursor",
        "content" => "The content",
        "answer" => "The answer",
        "template" => "A template",
        "values" => "The values",
        "body" | "request" => "The request",
        _ => return format!("`{field}`").into(),
    })
}

enum LimitUnit {
    Bytes,
    Characters,
    Entries,
    /// Bytes of a text that a person types.
    TypedBytes,
}

/// A rejection carries only a field and a number, also between nodes. Where a field has limits in two units,
/// the number identifies the unit. A limit is in bytes unless its field is listed here.
fn limit_unit(field: &str, limit: u64) -> LimitUnit {
    match field {
        "text" | "preview" | "note" => LimitUnit::TypedBytes,
        "device" if limit == DEVICE_NAME_BYTES as u64 => LimitUnit::Bytes,
        "file" if limit == NAME_CHARS as u64 => LimitUnit::Characters,
        "nick" | "name" | "mime" | "device" | "disposition" | "tag" | "done" | "emoji" | "contact key" => {
            LimitUnit::Characters
        }
        "acts" | "files" | "rows" => LimitUnit::Entries,
        "contact" | "data" | "content" | "answer" if limit < ENTRY_LIMIT_CEILING => LimitUnit::Entries,
        _ => LimitUnit::Bytes,
    }
}

pub(super) fn too_large(field: &str, limit: u64) -> String {
    let label = label(field);
    let unit = limit_unit(field, limit);
    let size = format_exact_size(limit);
    let limit = format_thousands(limit);
    match (field, unit) {
        ("entries", _) => format!("A request can have at most {limit} entries."),
        ("merges", _) => format!("At most {limit} conversations can be merged into one."),
        ("parties", _) => format!("This conversation already has {limit} participants."),
        ("tags", _) => format!("A conversation or contact can have at most {limit} tags."),
        ("ranges", _) => format!("A redaction can have at most {limit} ranges."),
        ("redactions", _) => {
            format!("This conversation already has {limit} redactions. Redact more after it has ended.")
        }
        ("consults", _) => format!("This conversation already has {limit} consults and conferences."),
        ("mentions", _) => format!("A conversation can have at most {limit} unread mentions."),
        ("forward", _) => format!("A conversation can have at most {limit} forwards."),
        ("events", _) => {
            format!("A conversation can have at most {limit} further events after it has ended.")
        }
        (_, LimitUnit::Bytes) => format!("{label} is too large: the limit is {size}."),
        (_, LimitUnit::Characters) => format!("{label} is too long: the limit is {limit} characters."),
        (_, LimitUnit::Entries) => format!("{label} has too many entries: the limit is {limit}."),
        (_, LimitUnit::TypedBytes) => format!(
            "{label} is too long: the limit is {limit} characters, fewer with accents or emoji. \
             Please send it in parts."
        ),
    }
}

pub(super) fn contact_too_large(field: &str, limit: u64) -> String {
    match field {
        "version" => format!("`{field}` would exceed its limit of {limit} changes."),
        _ if limit < ENTRY_LIMIT_CEILING => format!("`{field}` would exceed its limit of {limit} entries."),
        _ => format!("`{field}` would exceed its limit of {limit} bytes."),
    }
}

/// The field is invalid; `reason` completes the sentence that the field's label starts.
pub(super) fn malformed(field: &str, reason: &str) -> String {
    format!("{} {reason}.", label(field))
}

pub(super) fn file_rejected(rejection: FileRejection) -> Cow<'static, str> {
    match rejection {
        FileRejection::Disabled => "Files cannot be sent here.".into(),
        FileRejection::TypeNotAllowed => "Files of this type cannot be sent here.".into(),
        FileRejection::NoAgent => "You can send files once an agent has joined.".into(),
        FileRejection::TooMany { limit } => {
            format!("This conversation has reached its limit of {limit} files.").into()
        }
        FileRejection::TooLarge { limit } => {
            format!("This file is too large: the limit is {}.", format_size(limit)).into()
        }
        FileRejection::TotalTooLarge { limit } => format!(
            "This file would exceed the limit of {} for all files in a conversation.",
            format_size(limit)
        )
        .into(),
    }
}

/// Formats `10485760` as `10 MB`.
fn format_size(bytes: u64) -> String {
    let units = [("GB", 1_u64 << 30), ("MB", 1 << 20), ("KB", 1 << 10)];
    let fits = units.iter().find(|(_, unit)| bytes >= *unit);
    fits.map_or_else(|| format!("{bytes} bytes"), |(name, unit)| format!("{} {name}", bytes / unit))
}

/// Formats `3145728` as `3 MiB`, without rounding.
fn format_exact_size(bytes: u64) -> String {
    let units = [("GiB", 1_u64 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];
    let fits = units.iter().find(|(_, unit)| bytes >= *unit && bytes.is_multiple_of(*unit));
    fits.map_or_else(
        || format!("{} bytes", format_thousands(bytes)),
        |(name, unit)| format!("{} {name}", bytes / unit),
    )
}

/// Formats `32768` as `32,768`.
fn format_thousands(number: u64) -> String {
    let mut text = number.to_string();
    if number >= 10_000 {
        (1..text.len() - 2).rev().step_by(3).for_each(|at| text.insert(at, ','));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_name_the_field_and_its_limit() {
        assert_eq!(
            too_large("text", 32_768),
            "The message is too long: the limit is 32,768 characters, fewer with accents or emoji. \
             Please send it in parts."
        );
        assert_eq!(too_large("nick", 128), "The name is too long: the limit is 128 characters.");
        assert_eq!([9_999, 262_144, 3_145_729].map(format_thousands), ["9999", "262,144", "3,145,729"]);
        assert_eq!(malformed("note", "is empty"), "The note is empty.");
    }

    #[test]
    fn each_limit_of_a_field_with_two_has_its_own_unit() {
        use holdfast_base::limits::{
            CONTACT_BYTES, CONTACT_KEYS_MAX, CONTENT_BYTES, CONTENT_ITEMS_MAX, USERDATA_BYTES,
            USERDATA_KEYS_MAX,
        };
        use holdfast_domain::contact::limits as contact;
        for (field, entries, bytes) in [
            ("data", USERDATA_KEYS_MAX, USERDATA_BYTES),
            ("contact", CONTACT_KEYS_MAX, CONTACT_BYTES),
            ("content", CONTENT_ITEMS_MAX, CONTENT_BYTES),
        ] {
            assert!(too_large(field, entries as u64).contains("entries"), "{field}");
            assert!(too_large(field, bytes as u64).ends_with("KiB."), "{field}");
        }
        for entries in [contact::ATTRIBUTES_MAX, contact::IDENTIFIERS_MAX, contact::NOTES_MAX] {
            assert!(contact_too_large("set", entries as u64).ends_with("entries."));
        }
        assert!(contact_too_large("text", contact::NOTE_BYTES_MAX as u64).ends_with("bytes."));
        assert!(too_large("device", DEVICE_NAME_BYTES as u64).ends_with("bytes."));
        assert!(too_large("device", holdfast_base::limits::NICK_CHARS as u64).ends_with("characters."));
    }
}
