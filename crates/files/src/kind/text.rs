//! Recognizes text in UTF-8, UTF-16 and legacy encodings.

use super::UNKNOWN_TYPE;

const TYPES_BY_EXTENSION: [(&str, &str); 8] = [
    ("csv", "text/csv"),
    ("tsv", "text/tab-separated-values"),
    ("json", "application/json"),
    ("xml", "text/xml"),
    ("md", "text/markdown"),
    ("ics", "text/calendar"),
    ("vcf", "text/vcard"),
    ("svg", "image/svg+xml"),
];

const SCRIPT_EXTENSIONS: [&str; 12] =
    ["bat", "cmd", "com", "hta", "js", "jse", "lnk", "ps1", "reg", "url", "vbs", "wsf"];

const PLAIN_EXTENSIONS: [&str; 4] = ["txt", "log", "csv", "tsv"];

/// The media type of a file whose extension and content both indicate plain text. This ignores any magic
/// number that the first characters resemble: a table may start with `MZ-100` or `BMW`, and a log may quote
/// HTML.
pub fn plain_text_type(head: &[u8], extension: &str) -> Option<&'static str> {
    if !PLAIN_EXTENSIONS.contains(&extension) {
        return None;
    }
    let start = ascii_prefix(head);
    let is_document = start.starts_with("%pdf-") || (start.starts_with('<') && markup_type(&start).is_some());
    (!is_document && (is_text(head) || is_nearly_text(head) || is_utf16(head)))
        .then(|| type_by_extension(extension))
}

/// The type of a file that has no magic number.
pub fn media_type(head: &[u8], extension: &str) -> &'static str {
    if !is_text(head) || SCRIPT_EXTENSIONS.contains(&extension) {
        return UNKNOWN_TYPE;
    }
    markup_type(&String::from_utf8_lossy(&head[..head.len().min(1_024)]).to_ascii_lowercase())
        .unwrap_or_else(|| type_by_extension(extension))
}

fn type_by_extension(extension: &str) -> &'static str {
    TYPES_BY_EXTENSION.iter().find(|(known, _)| *known == extension).map_or("text/plain", |(_, mime)| mime)
}

/// The first printable ASCII characters, in lower case. Byte order marks and the zeros of UTF-16 drop out.
fn ascii_prefix(head: &[u8]) -> String {
    let printable = head.iter().take(1_024).filter(|byte| matches!(byte, b' '..=b'~'));
    printable.skip_while(|byte| **byte == b' ').map(|byte| char::from(byte.to_ascii_lowercase())).collect()
}

fn markup_type(start: &str) -> Option<&'static str> {
    if start.contains("<svg") {
        return Some("image/svg+xml");
    }
    ["<!doctype html", "<html", "<script"].iter().any(|tag| start.contains(tag)).then_some("text/html")
}

const fn is_control(unit: u16) -> bool {
    matches!(unit, 0..=8 | 14..=26 | 28..=31 | 127)
}

fn is_text(head: &[u8]) -> bool {
    let has_mark = head.starts_with(b"\xff\xfe") || head.starts_with(b"\xfe\xff");
    has_mark || !head.iter().any(|byte| is_control((*byte).into()))
}

/// Exports and terminal logs have a stray control character now and then, or end with padding or a DOS EOF
/// mark.
fn is_nearly_text(head: &[u8]) -> bool {
    let text = &head[..head.iter().rposition(|byte| !matches!(byte, 0 | 0x1a)).map_or(0, |last| last + 1)];
    let controls = text.iter().filter(|byte| is_control((**byte).into())).count();
    !text.contains(&0) && controls * 20 < text.len()
}

/// Detects UTF-16 without a byte order mark by its ASCII characters, such as spaces, separators and line
/// breaks.
fn is_utf16(head: &[u8]) -> bool {
    let pairs = head.as_chunks::<2>().0;
    [u16::from_le_bytes, u16::from_be_bytes].into_iter().any(|decode| {
        let units = || pairs.iter().copied().map(decode);
        !units().any(is_control) && units().filter(|unit| *unit < 128).count() * 20 > pairs.len()
    })
}
