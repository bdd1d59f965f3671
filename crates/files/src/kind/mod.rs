//! Detects a file's media type from its content. The name only chooses between formats that the content
//! allows, and the type that a client declares is ignored. Only the beginning of a file is kept in memory.

mod compound;
mod text;

use holdfast_base::limits::FILE_SNIFF_BYTES;

/// Image types that a browser may display inline, because they cannot contain scripts.
const INLINE_IMAGE_TYPES: [&str; 4] = ["image/png", "image/jpeg", "image/gif", "image/webp"];

const INLINE_AUDIO_TYPES: [&str; 7] =
    ["audio/ogg", "audio/mpeg", "audio/mp4", "audio/aac", "audio/x-wav", "audio/x-flac", "audio/webm"];

/// The type of a file that is not recognized.
pub const UNKNOWN_TYPE: &str = "application/octet-stream";
const DOC: &str = "application/msword";
const XLS: &str = "application/vnd.ms-excel";
const PPT: &str = "application/vnd.ms-powerpoint";
const DOCX: &str = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
const PPTX: &str = "application/vnd.openxmlformats-officedocument.presentationml.presentation";

/// Inspects a file as it arrives.
#[derive(Default)]
pub struct Detector {
    head: Vec<u8>,
    directory: compound::DirectoryScanner,
}

impl Detector {
    /// Inspects the next bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        self.head.extend_from_slice(&bytes[..bytes.len().min(FILE_SNIFF_BYTES - self.head.len())]);
        if self.head.iter().zip(compound::SIGNATURE).all(|(byte, expected)| byte == expected) {
            self.directory.push(bytes);
        }
    }

    /// Whether further bytes cannot change the result.
    #[must_use]
    pub fn has_enough(&self) -> bool {
        self.head.len() >= FILE_SNIFF_BYTES && !self.head.starts_with(compound::SIGNATURE)
    }

    /// Whether the file is text, apart from pictures and documents whose numbers are coordinates.
    #[must_use]
    pub fn is_text(&self, name: &str) -> bool {
        let mime = self.media_types(name)[0];
        mime.starts_with("text/") || mime == "application/json"
    }

    /// The types that the file can be accepted as, the best first. Never empty.
    #[must_use]
    pub fn media_types(&self, name: &str) -> Vec<&'static str> {
        let head = self.head.as_slice();
        let extension = extension(name);
        if head.starts_with(compound::SIGNATURE) {
            return vec![self.directory.media_type(&extension), "application/x-ole-storage"];
        }
        let by_magic = infer::get(head).map(|found| found.mime_type());
        let detected = by_magic.unwrap_or_else(|| text::media_type(head, &extension));
        let better = match (detected, extension.as_str()) {
            ("application/zip", _) => {
                match office_zip_type(&extension).or_else(|| misnamed_office_zip_type(head, &extension)) {
                    // Under another name, such as `.jar`, opening it may run its content.
                    None if !matches!(extension.as_str(), "zip" | "") => return vec![UNKNOWN_TYPE],
                    office => office,
                }
            }
            // Word and WordPad save RTF under this name, and business software exports tables as HTML or XML.
            ("application/rtf", "doc") => return vec![detected, DOC],
            ("text/html" | "text/xml", "xls") if is_spreadsheet(head) => return vec![detected, XLS],
            (UNKNOWN_TYPE | "text/plain" | "text/html", "pdf") if contains(head, b"%PDF-") => {
                Some("application/pdf")
            }
            (UNKNOWN_TYPE | "text/x-shellscript", _) => {
                text::plain_text_type(head, &extension).or_else(|| recorded_media_type(head))
            }
            _ => text::plain_text_type(head, &extension),
        };
        better.into_iter().chain([detected]).collect()
    }
}

/// Whether a browser may display this type inline.
#[must_use]
pub fn is_inline_image(mime: &str) -> bool {
    INLINE_IMAGE_TYPES.contains(&mime)
}

/// The `Content-Type` of a stored file. Browsers know Ogg Opus and M4A only by the names of their containers.
#[must_use]
pub fn content_type(mime: &str) -> &str {
    match mime {
        "audio/opus" => "audio/ogg",
        "audio/m4a" => "audio/mp4",
        other => other,
    }
}

/// Whether this is an audio type that a browser may play inline.
#[must_use]
pub fn is_playable(mime: &str) -> bool {
    INLINE_AUDIO_TYPES.contains(&content_type(mime))
}

fn extension(name: &str) -> String {
    name.rsplit_once('.').map(|(_, extension)| extension.trim().to_ascii_lowercase()).unwrap_or_default()
}

fn contains(head: &[u8], wanted: &[u8]) -> bool {
    head.windows(wanted.len()).any(|window| window.eq_ignore_ascii_case(wanted))
}

fn is_spreadsheet(head: &[u8]) -> bool {
    let marks = [&b"urn:schemas-microsoft-com:office:"[..], b"<table"];
    marks.iter().any(|mark| contains(head, mark)) && !contains(head, b"<script")
}

/// Detects an OOXML document (DOCX, XLSX or PPTX) that has a legacy extension such as `.doc`, or no
/// extension.
fn misnamed_office_zip_type(head: &[u8], extension: &str) -> Option<&'static str> {
    let parts = [(&b"word/"[..], DOCX), (b"xl/", XLSX), (b"ppt/", PPTX)];
    let is_package = contains(head, b"_rels/") && ["", "doc", "xls", "ppt"].contains(&extension);
    parts.into_iter().find(|(folder, _)| is_package && contains(head, folder)).map(|(_, mime)| mime)
}

/// The Office type of a ZIP archive, by its extension. The ZIP entry that identifies the format can be
/// anywhere in the archive, so the beginning of the file is not enough.
fn office_zip_type(extension: &str) -> Option<&'static str> {
    Some(match extension {
        "docx" | "dotx" => DOCX,
        "xlsx" | "xltx" => XLSX,
        "pptx" | "ppsx" | "potx" => PPTX,
        "odt" => "application/vnd.oasis.opendocument.text",
        "ods" => "application/vnd.oasis.opendocument.spreadsheet",
        "odp" => "application/vnd.oasis.opendocument.presentation",
        _ => return None,
    })
}

const SIGNATURES: [(&[u8], &str); 14] = [
    (b"II*\0", "image/tiff"),
    (b"MM\0*", "image/tiff"),
    (b"II+\0", "image/tiff"),
    (b"MM\0+", "image/tiff"),
    (b"#!AMR-WB\n", "audio/amr-wb"),
    (b"caff\0\x01", "audio/x-caf"),
    (b".snd\0", "audio/basic"),
    // MPEG audio and AAC frames with a checksum, or at low sample rates.
    (b"\xff\xfa", "audio/mpeg"),
    (b"\xff\xfd", "audio/mpeg"),
    (b"\xff\xe3", "audio/mpeg"),
    (b"\xff\xe2", "audio/mpeg"),
    (b"\xff\xf0", "audio/aac"),
    (b"\xff\xf8", "audio/aac"),
    (b"\x1a\x45\xdf\xa3", "video/x-matroska"),
];

/// The media type, if it is one of these formats.
pub fn recorded_media_type(head: &[u8]) -> Option<&'static str> {
    let known = SIGNATURES.iter().find(|(signature, _)| head.starts_with(signature));
    known.map(|(_, mime)| *mime).or_else(|| type_by_brand(head)).or_else(|| transport_stream_type(head))
}

/// ISO base media files name their format in the first box.
fn type_by_brand(head: &[u8]) -> Option<&'static str> {
    let brand = head.strip_prefix(b"\0\0")?.get(2..)?.strip_prefix(b"ftyp")?.first_chunk::<4>()?;
    Some(match brand {
        [b'h', b'e', ..] | b"mif1" | b"mif2" | b"msf1" => "image/heif",
        b"crx " => "image/x-canon-cr3",
        [b'3', b'g', b'2', _] => "video/3gpp2",
        [b'3', b'g', ..] => "video/3gpp",
        b"M4B " | b"M4P " | b"F4A " => "audio/mp4",
        _ => "video/mp4",
    })
}

/// Packets of 188 bytes that start with `G`. Camcorders put a four-byte timestamp before each.
fn transport_stream_type(head: &[u8]) -> Option<&'static str> {
    let has_packets =
        |(first, size): (usize, usize)| (0..5).all(|n| head.get(first + n * size) == Some(&b'G'));
    (head.contains(&0) && [(0, 188), (4, 192)].into_iter().any(has_packets)).then_some("video/mp2t")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_type_is_detected_from_the_content() {
        for (head, name, mime) in [
            (&b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..], "photo.jpg", "image/png"),
            (b"\xff\xd8\xff\xe0\0\x10JFIF", "a.pdf", "image/jpeg"),
            (b"%PDF-1.7\n", "photo.png", "application/pdf"),
            (b"MZ\x90\0\x03\0\0\0", "photo.png", "application/vnd.microsoft.portable-executable"),
            (
                b"PK\x03\x04\x14\0\x06\0",
                "form.docx",
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            ),
            (b"PK\x03\x04\x14\0\x06\0", "all.zip", "application/zip"),
            (b"PK\x03\x04\x14\0\x06\0", "invoice.jar", UNKNOWN_TYPE),
            (b"Dear Sir,\n", "letter", "text/plain"),
            (b"a;b\n1;2\n", "List.CSV", "text/csv"),
            ("Gr\u{fc}\u{df}e".as_bytes(), "x.txt", "text/plain"),
            (b"Gr\xfc\xdfe", "x.txt", "text/plain"),
            (b"<!DOCTYPE html><p>", "x.txt", "text/html"),
            (b"<svg onload='x()'>", "x.png", "image/svg+xml"),
            (b"del *.*", "run.bat", UNKNOWN_TYPE),
            (b"\0\x01\x02\x03", "x.png", UNKNOWN_TYPE),
        ] {
            let mut detector = Detector::default();
            detector.push(head);
            assert_eq!(detector.media_types(name)[0], mime, "{name}");
        }
    }
}
