//! What people are told about one thing that they entered. Programs have the field's name; people have words. Never repeats what was entered.

use std::borrow::Cow;

use crate::center::FileRefusal;

/// What people call a field, as the beginning of a sentence.
fn called(field: &str) -> &'static str {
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
        "cursor" => "The cursor",
        "content" => "The content",
        "answer" => "The answer",
        _ => "The request",
    }
}

/// Something is too long, or too much.
pub(super) fn too_large(field: &str, limit: u64) -> String {
    let most = thousands(limit);
    match field {
        "parties" => format!("This conversation already has {most} participants."),
        "text" | "preview" | "note" => {
            format!(
                "{} is too long: the limit is {most} characters, fewer with accents or emoji. \
                 Please send it in parts.",
                called(field)
            )
        }
        "contact" | "data" | "data key" | "body" | "content" | "answer" => {
            format!("{} is too large: the limit is {most} bytes or entries.", called(field))
        }
        _ => format!("{} is too long: the limit is {most} characters.", called(field)),
    }
}

/// Something does not fit; `why` ends the sentence that the field begins.
pub(super) fn malformed(field: &str, why: &str) -> String {
    format!("{} {why}.", called(field))
}

/// Why a file is not taken.
pub(super) fn file(refusal: FileRefusal) -> Cow<'static, str> {
    match refusal {
        FileRefusal::Off => "Files cannot be sent here.".into(),
        FileRefusal::Type => "Files of this type cannot be sent here.".into(),
        FileRefusal::NoAgent => "You can send files once an agent has joined.".into(),
        FileRefusal::TooMany { limit } => {
            format!("This conversation has reached its limit of {limit} files.").into()
        }
        FileRefusal::TooLarge { limit } => {
            format!("This file is too large: the limit is {}.", weight(limit)).into()
        }
        FileRefusal::Together { limit } => {
            format!("This file would exceed the limit of {} for all files in a conversation.", weight(limit))
                .into()
        }
    }
}

/// `10485760` as people read it.
fn weight(bytes: u64) -> String {
    let units = [("GB", 1_u64 << 30), ("MB", 1 << 20), ("KB", 1 << 10)];
    let fits = units.iter().find(|(_, unit)| bytes >= *unit);
    fits.map_or_else(|| format!("{bytes} bytes"), |(name, unit)| format!("{} {name}", bytes / unit))
}

/// `32768` as people read it.
fn thousands(number: u64) -> String {
    if number < 10_000 { number.to_string() } else { format!("{},{:03}", number / 1_000, number % 1_000) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_are_told_in_their_words() {
        assert_eq!(
            too_large("text", 32_768),
            "The message is too long: the limit is 32,768 characters, fewer with accents or emoji. \
             Please send it in parts."
        );
        assert_eq!(too_large("nick", 128), "The name is too long: the limit is 128 characters.");
        assert_eq!(malformed("note", "is empty"), "The note is empty.");
    }
}
