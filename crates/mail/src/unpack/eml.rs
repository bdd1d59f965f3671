//! Converts an `.eml`, as editors and scripts save it, to the form in which email is transferred.

use std::borrow::Cow;

use encoding_rs::Encoding;

use super::Unpacked;

/// `None` if it does not start with text.
pub(super) fn unpack(content: &[u8]) -> Option<Unpacked<'_>> {
    let mut entity: Cow<'_, [u8]> = match Encoding::for_bom(content) {
        Some((encoding, _)) => encoding.decode(content).0.into_owned().into_bytes().into(),
        None => content.into(),
    };
    let first_break = entity.iter().position(|byte| matches!(byte, b'\r' | b'\n')).unwrap_or(entity.len());
    if entity[..first_break].contains(&0) {
        return None;
    }
    if matches!(entity[first_break..], [b'\r', next, ..] if next != b'\n') {
        entity = with_line_feeds(&entity).into();
    }
    let trimmed = entity.trim_ascii_start();
    if trimmed.len() < entity.len() && starts_with_header(trimmed) {
        entity = trimmed.to_vec().into();
    }
    Some(Unpacked { entity, is_complete: false })
}

/// Each CR ends a line, unless an LF follows it: a repeated conversion writes CR CR LF.
fn with_line_feeds(text: &[u8]) -> Vec<u8> {
    let mut converted = Vec::with_capacity(text.len());
    for line in text.split_inclusive(|byte| *byte == b'\n') {
        let content = line.strip_suffix(b"\r\r\n").or_else(|| line.strip_suffix(b"\r\n"));
        converted
            .extend(content.unwrap_or(line).iter().map(|byte| if *byte == b'\r' { b'\n' } else { *byte }));
        converted.extend(content.map(|_| b'\n'));
    }
    converted
}

fn starts_with_header(text: &[u8]) -> bool {
    let name = text.iter().take_while(|byte| byte.is_ascii_alphanumeric() || **byte == b'-').count();
    name > 0 && text.get(name) == Some(&b':')
}
