//! Detects a file's encoding, and decodes it as a stream.

use std::io::Read;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};

use crate::SheetError;
use crate::cell::shorten;

/// Detection reads up to the first chunk of this size that is not ASCII.
const DETECTION_CHUNK_BYTES: u64 = 64 << 10;
const SIGNATURE_BYTES: u64 = 1 << 10;

/// Files that people mistake for CSV, by their first bytes.
const NON_CSV_SIGNATURES: [(&[u8], &str); 9] = [
    (b"PK\x03\x04", "a workbook (.xlsx, .ods or .numbers) or a ZIP archive"),
    (b"\xd0\xcf\x11\xe0", "an Excel workbook (.xls, or .xlsx with a password)"),
    (b"%PDF-", "a PDF document"),
    (b"\x1f\x8b", "a compressed archive"),
    (b"{\\rtf", "a rich text document"),
    (b"<?xml", "an XML document"),
    (b"<html", "a web page"),
    (b"\xff\xfe\0\0", "UTF-32 text"),
    (b"\0\0\xfe\xff", "UTF-32 text"),
];

pub(crate) type Decoded<R> = DecodeReaderBytes<R, Vec<u8>>;

/// A character encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding(&'static encoding_rs::Encoding);

impl Encoding {
    /// The encoding of Rust strings.
    pub const UTF_8: Self = Self(encoding_rs::UTF_8);

    /// The country to detect with if none is known. Otherwise the `£` of an English text is read as `Ł`.
    pub const DEFAULT_COUNTRY: Option<&'static str> = Some("GB");

    /// The encoding with this name or alias.
    pub fn named(name: &str) -> Result<Self, SheetError> {
        let known = encoding_rs::Encoding::for_label_no_replacement(name.as_bytes());
        known.map(Self).ok_or_else(|| SheetError::UnknownEncoding(shorten(name)))
    }

    /// Its name, in lower case.
    #[must_use]
    pub fn name(self) -> String {
        self.0.name().to_ascii_lowercase()
    }

    /// The encoding of a file's byte order mark, if it has one.
    #[must_use]
    pub fn from_bom(file: &[u8]) -> Option<Self> {
        encoding_rs::Encoding::for_bom(file).map(|(marked, _)| Self(marked))
    }

    /// The encoding of a CSV file: that of its byte order mark, else `chosen`, else the detector's result.
    /// A few names fit several code pages, so the detector prefers that of `country`, such as `DE`.
    pub fn detect(
        mut file: impl Read,
        chosen: Option<Self>,
        country: Option<&str>,
    ) -> Result<Self, SheetError> {
        let mut start = Vec::new();
        file.by_ref().take(SIGNATURE_BYTES).read_to_end(&mut start)?;
        if let Some((_, description)) =
            NON_CSV_SIGNATURES.iter().find(|(signature, _)| start.starts_with(signature))
        {
            return Err(SheetError::NotCsv(description));
        }
        if start.starts_with(b"BEGIN:VCARD") {
            return Err(SheetError::VCard);
        }
        if let Some(known) = Self::from_bom(&start).or(chosen) {
            return Ok(known);
        }
        if start.iter().skip_while(|byte| **byte != 0).any(|byte| *byte != 0) {
            return Err(SheetError::NotCsv("binary data, or UTF-16 without a byte order mark"));
        }
        let mut file = start.as_slice().chain(file);
        let domain = country.map(str::to_ascii_lowercase).map(String::into_bytes);
        let domain = domain.filter(|domain| domain.iter().all(u8::is_ascii_lowercase));
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        loop {
            let mut chunk = Vec::new();
            let is_last = file.by_ref().take(DETECTION_CHUNK_BYTES).read_to_end(&mut chunk)? == 0;
            if detector.feed(&chunk, is_last) || is_last {
                return Ok(Self(detector.guess(domain.as_deref(), Utf8Detection::Allow)));
            }
        }
    }

    /// Whether it is UTF-8 or UTF-16, which need no guess.
    #[must_use]
    pub fn is_unicode(self) -> bool {
        self.0.output_encoding() == encoding_rs::UTF_8
    }

    /// The source as UTF-8. A byte order mark overrides this encoding, and invalid bytes become U+FFFD.
    pub fn decode<R: Read>(self, source: R) -> Decoded<R> {
        DecodeReaderBytesBuilder::new().encoding(Some(self.0)).bom_override(true).build(source)
    }
}
