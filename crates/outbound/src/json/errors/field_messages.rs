//! Error messages for end users about one field or file. They never repeat the rejected value.

use std::borrow::Cow;

use crate::center::FileRefusal;

/// The field's display name, as the subject of a sentence.
fn label(field: &str) -> &'static str {
    match field {
        "text" | "preview" => "The message",
        "note" => "The note",
        "nick" => "The name",
        "url" => "The URL",
        "name" | "file" | "mime" => "The file name",
        "contact" | "contact key" => "The contact information",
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
        "reply_to" => "`reply_to`",
        _ => "The request",
    }
}

/// The field exceeds its limit.
pub(super) fn too_large(field: &str, limit: u64) -> String {
    let (size, limit) = (exact_size(limit), thousands(limit));
    match field {
        "body" | "data key" => format!("{} is too large: the limit is {size}.", label(field)),
        "entries" => format!("A request can have at most {limit} entries."),
        "parties" => format!("This conversation already has {limit} participants."),
        "tags" => format!("A conversation or contact can have at most {limit} tags."),
        "ranges" => format!("A redaction can have at most {limit} ranges."),
        "redactions" => {
            format!("This conversation already has {limit} redactions. Redact more after it has ended.")
        }
        "consults" => format!("This conversation already has {limit} consults and conferences."),
        "text" | "preview" | "note" => {
            format!(
                "{} is too long: the limit is {limit} characters, fewer with accents or emoji. \
                 Please send it in parts.",
                label(field)
            )
        }
        "contact" | "data" | "content" | "answer" => {
            format!("{} is too large: the limit is {limit} bytes or entries.", label(field))
        }
        _ => format!("{} is too long: the limit is {limit} characters.", label(field)),
    }
}

/// The field is invalid; `reason` completes the sentence that the field's label starts.
pub(super) fn malformed(field: &str, reason: &str) -> String {
    format!("{} {reason}.", label(field))
}

/// Why a file is rejected.
pub(super) fn file(refusal: FileRefusal) -> Cow<'static, str> {
    match refusal {
        FileRefusal::Off => "Files cannot be sent here.".into(),
        FileRefusal::Type => "Files of this type cannot be sent here.".into(),
        FileRefusal::NoAgent => "You can send files once an agent has joined.".into(),
        FileRefusal::TooMany { limit } => {
            format!("This conversation has reached its limit of {limit} files.").into()
        }
        FileRefusal::TooLarge { limit } => {
            format!("This file is too large: the limit is {}.", format_size(limit)).into()
        }
        FileRefusal::Together { limit } => format!(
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
fn exact_size(bytes: u64) -> String {
    let units = [("GiB", 1_u64 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];
    let fits = units.iter().find(|(_, unit)| bytes >= *unit && bytes.is_multiple_of(*unit));
    fits.map_or_else(
        || format!("{} bytes", thousands(bytes)),
        |(name, unit)| format!("{} {name}", bytes / unit),
    )
}

/// Formats `32768` as `32,768`.
fn thousands(number: u64) -> String {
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
        assert_eq!([9_999, 262_144, 3_145_729].map(thousands), ["9999", "262,144", "3,145,729"]);
        assert_eq!(malformed("note", "is empty"), "The note is empty.");
    }
}
