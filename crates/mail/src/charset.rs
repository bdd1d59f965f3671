//! Decodes text whose declared character set may be wrong.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{EUC_KR, Encoding, GBK, WINDOWS_1252};
use mail_parser::decoders::charsets::map::charset_decoder;

/// Bytes from which a character set is detected.
const SAMPLE_BYTES: usize = 16 << 10;

pattern!(META = r#"(?i-u)<meta [a-z0-9 \t\r\n"'=/;-]*charset *= *["']?([a-z0-9_-]+)"#);
pattern!(CODE_PAGE = "^(?:x-)?(?:cp|ms|ibm|win|windows)[-_]?([0-9]+)$");

// What a wrong character set produces: invalid bytes, escapes, runs of accents, symbols within words, swapped case.
pattern!(
    GARBLED = r"[\u{fffd}\u{80}-\u{9f}]|\x1b\$[B@]|[¡-ÿ]{3}[À-ÿ]|[a-zÀ-ÿ][¹³±¶¼¾¿Ÿ][a-zÀ-ÿ]|[а-я][А-Я]{3}|[‚ƒ].[‚ƒ].[‚ƒ]"
);

/// The character set that an HTML document names. One that can be read as ASCII is not in UTF-16.
pub(crate) fn in_html(bytes: &[u8]) -> Option<String> {
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(SAMPLE_BYTES)]);
    let label = META.captures(&start)?[1].to_ascii_lowercase();
    (!label.starts_with("utf-16") && label != "unicode").then_some(label)
}

/// The label counts unless the bytes are UTF-8, or it garbles the text and a detected character set does not.
pub(crate) fn decode(bytes: &[u8], label: Option<&str>) -> String {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return encoding.decode(bytes).0.into_owned();
    }
    let label = label.unwrap_or_default().trim_matches([' ', '\t', '"', '\'']).to_ascii_lowercase();
    let is_vague =
        matches!(label.as_str(), "" | "us-ascii" | "ascii" | "iso-8859-1" | "latin1" | "utf-8" | "utf8");
    let declared = if is_vague { None } else { decode_as(bytes, &label) };
    let errors = bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
    let sequences =
        bytes.utf8_chunks().flat_map(|it| it.valid().bytes()).filter(|byte| *byte >= 0xc0).count();
    if sequences > 0 && errors <= if declared.is_some() { sequences / 100 } else { sequences / 2 }
        || label.starts_with("utf-16")
            && bytes.iter().all(|it| it.is_ascii_graphic() || it.is_ascii_whitespace())
    {
        return mostly_utf8(bytes);
    }
    let is_declared = declared.is_some();
    let text = declared.unwrap_or_else(|| mostly_western(bytes));
    let faults = GARBLED.find_iter(&text).count();
    if faults == 0 {
        return text;
    }
    let sample = &bytes[bytes.iter().position(|byte| *byte >= 0x80).unwrap_or(0).saturating_sub(8)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Allow);
    detector.feed(&sample[..sample.len().min(SAMPLE_BYTES)], false);
    let detected = detector.guess(None, Utf8Detection::Deny).decode(bytes).0;
    // One damaged character in a long text does not disprove its label.
    let is_damaged = is_declared && faults * 50 < errors;
    if !is_damaged && GARBLED.find_iter(&detected).count() < faults { detected.into_owned() } else { text }
}

/// `None` for an unknown label.
fn decode_as(bytes: &[u8], label: &str) -> Option<String> {
    match label {
        "iso-2022-kr" | "csiso2022kr" => {
            Some(unshift(bytes.strip_prefix(b"\x1b$)C").unwrap_or(bytes), [b"\x0e", b"\x0f"], EUC_KR))
        }
        "hz-gb-2312" => Some(unshift(bytes, [b"~{", b"~}"], GBK)),
        "unicode-1-1-utf-7" => decode_as(bytes, "utf-7"),
        _ => charset_decoder(label.as_bytes()).map(|decode| decode(bytes)).or_else(|| {
            let page = || codepage::to_encoding_no_replacement(CODE_PAGE.captures(label)?[1].parse().ok()?);
            let encoding = Encoding::for_label_no_replacement(label.as_bytes()).or_else(page)?;
            Some(encoding.decode(bytes).0.into_owned())
        }),
    }
}

/// Decodes the 7-bit form of an encoding, which omits the high bit between two marks. The libraries replace the
/// whole of such a text with one character.
fn unshift(mut bytes: &[u8], [open, close]: [&[u8]; 2], encoding: &'static Encoding) -> String {
    let mut wide = Vec::new();
    let mut is_shifted = false;
    while let [first, rest @ ..] = bytes {
        if let Some(after) = bytes.strip_prefix(if is_shifted { close } else { open }) {
            (bytes, is_shifted) = (after, !is_shifted);
        } else if let (true, 0x21..=0x7e, [second, after @ ..]) = (is_shifted, first, rest) {
            wide.extend([first | 0x80, second | 0x80]);
            bytes = after;
        } else {
            wide.push(*first);
            bytes = rest;
        }
    }
    encoding.decode(&wide).0.into_owned()
}

/// A server may add its footer in another character set than that of the text.
fn mostly_utf8(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.extend([chunk.valid(), &WINDOWS_1252.decode_without_bom_handling(chunk.invalid()).0]);
    }
    text
}

/// The reverse: lines with the accents or the punctuation of UTF-8 are read as that.
fn mostly_western(bytes: &[u8]) -> String {
    let lines = bytes.split_inclusive(|byte| *byte == b'\n').map(|line| match str::from_utf8(line) {
        Ok(text) if line.contains(&0xc3) || line.contains(&0xe2) => text.into(),
        _ => WINDOWS_1252.decode_without_bom_handling(line).0,
    });
    lines.collect()
}
