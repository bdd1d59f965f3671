//! Decodes text in its declared character set.

use ::charset::Charset;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

const DETECTION_SAMPLE_BYTES: usize = 16 << 10;

pattern!(META = r#"(?i-u)<meta [a-z0-9 \t\r\n"'=/;-]*charset *= *["']?([a-z0-9_-]+)"#);

/// The character set that an HTML document names. One that can be read as ASCII is not in UTF-16.
pub(crate) fn declared_in_html(bytes: &[u8]) -> Option<String> {
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(DETECTION_SAMPLE_BYTES)]);
    let label = META.captures(&start)?[1].to_ascii_lowercase();
    (!label.starts_with("utf-16") && label != "unicode").then_some(label)
}

/// US-ASCII is the default of MIME, so it declares nothing about other bytes.
pub(crate) fn decode(bytes: &[u8], label: Option<&str>) -> String {
    let label = label.filter(|label| !label.eq_ignore_ascii_case("us-ascii"));
    let declared = label.and_then(|label| Charset::for_label_no_replacement(label.as_bytes()));
    declared.unwrap_or_else(|| detect(bytes)).decode(bytes).0.into_owned()
}

fn detect(bytes: &[u8]) -> Charset {
    let end = bytes.len().min(encoding_rs::Encoding::ascii_valid_up_to(bytes) + DETECTION_SAMPLE_BYTES);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Allow);
    detector.feed(&bytes[..end], false);
    Charset::for_encoding(detector.guess(None, Utf8Detection::Allow))
}
