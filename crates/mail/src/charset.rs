//! Decodes text whose declared character set may be wrong.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, WINDOWS_1252};
use mail_parser::decoders::charsets::map::charset_decoder;

/// Bytes from which a character set is detected.
const SAMPLE_BYTES: usize = 16 << 10;

// What a wrong character set produces: invalid bytes, escapes, runs of accents, symbols within words, swapped case.
pattern!(
    GARBLED = r"[\u{fffd}\u{80}-\u{9f}]|\x1b\$[B@]|[¡-ÿ]{3}[À-ÿ]|[a-zÀ-ÿ][¹³±¶¼¾¿Ÿ][a-zÀ-ÿ]|[а-я][А-Я]{3}|[‚ƒ].[‚ƒ].[‚ƒ]"
);

/// The label counts unless the bytes are UTF-8, or it garbles the text and a detected character set does not.
pub(crate) fn decode(bytes: &[u8], label: Option<&str>) -> String {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return encoding.decode(bytes).0.into_owned();
    }
    let label = label.unwrap_or_default().trim().to_ascii_lowercase();
    let is_vague =
        matches!(label.as_str(), "" | "us-ascii" | "ascii" | "iso-8859-1" | "latin1" | "utf-8" | "utf8");
    let declared = if is_vague { None } else { charset_decoder(label.as_bytes()) };
    let errors = bytes.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
    let sequences =
        bytes.utf8_chunks().flat_map(|it| it.valid().bytes()).filter(|byte| *byte >= 0xc0).count();
    if sequences > 0 && errors <= if declared.is_some() { sequences / 100 } else { sequences / 2 }
        || label.starts_with("utf-16")
            && bytes.iter().all(|it| it.is_ascii_graphic() || it.is_ascii_whitespace())
    {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    let text = declared.map_or_else(|| WINDOWS_1252.decode(bytes).0.into_owned(), |decode| decode(bytes));
    let faults = GARBLED.find_iter(&text).count();
    if faults == 0 {
        return text;
    }
    let sample = &bytes[bytes.iter().position(|byte| *byte >= 0x80).unwrap_or(0).saturating_sub(8)..];
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Allow);
    detector.feed(&sample[..sample.len().min(SAMPLE_BYTES)], false);
    let detected = detector.guess(None, Utf8Detection::Deny).decode(bytes).0;
    // One damaged character in a long text does not disprove its label.
    let is_damaged = declared.is_some() && faults * 50 < errors;
    if !is_damaged && GARBLED.find_iter(&detected).count() < faults { detected.into_owned() } else { text }
}
