//! Reads the text and the files of a `winmail.dat` (MS-OXTNEF). No maintained crate does.

use encoding_rs::{Encoding, UTF_16LE, WINDOWS_1252};

use super::{Unpacked, part_headers, rtf};
use crate::{charset, digest};

pub(super) const SIGNATURE: &[u8] = b"\x78\x9f\x3e\x22";
const FILES_MAX: usize = 200;

// Attributes.
const BODY: usize = 0x800c;
const FILE_DATA: usize = 0x800f;
const FILE_TITLE: usize = 0x8010;
const FILE_START: usize = 0x9002;
const MESSAGE_PROPERTIES: usize = 0x9003;
const FILE_PROPERTIES: usize = 0x9005;
const CODE_PAGE: usize = 0x9007;
// MAPI properties.
const PLAIN: usize = 0x1000;
const RTF: usize = 0x1009;
const HTML: usize = 0x1013;
const CONTENT: usize = 0x3701;
const LONG_NAME: usize = 0x3707;
const MEDIA_TYPE: usize = 0x370e;
const CONTENT_ID: usize = 0x3712;
const HTML_CODE_PAGE: usize = 0x3fde;
const HEADERS: [(&str, &[usize]); 2] = [("From", &[0x0c1a, 0x0c1f, 0x5d01]), ("Subject", &[0x0037])];
// Their types.
const OBJECT: usize = 0x0d;
const UNICODE: usize = 0x1f;
const MULTIPLE: usize = 0x1000;

struct Cursor<'a>(&'a [u8]);

#[derive(Default)]
pub(super) struct Message<'a> {
    head: String,
    encoding: Option<&'static Encoding>,
    html_encoding: Option<&'static Encoding>,
    plain: String,
    html: &'a [u8],
    rtf: &'a [u8],
    files: Vec<File<'a>>,
}

#[derive(Default)]
struct File<'a> {
    name: String,
    mime: String,
    has_content_id: bool,
    content: &'a [u8],
}

/// Of a damaged container, it returns what precedes the damage. Decompressed bytes are added to
/// `unpacked_bytes`.
pub(super) fn unpack(content: &[u8], unpacked_bytes: &mut usize) -> Option<Unpacked<'static>> {
    let mut message = Message::default();
    let is_intact = message.read(Cursor(content.get(SIGNATURE.len() + 2..)?)).is_some();
    // No content can contain its own hash.
    let unpacked = message.write(&digest(&[content]), unpacked_bytes);
    Some(Unpacked { is_complete: is_intact && unpacked.is_complete, ..unpacked })
}

impl<'a> Message<'a> {
    /// From the tagged properties of an email, and of each of its files.
    pub(super) fn from_properties(
        own: &'a [(usize, Vec<u8>)],
        files: &'a [Vec<(usize, Vec<u8>)>],
    ) -> Option<Self> {
        let mut message = Self::default();
        for (name, ids) in HEADERS {
            if let Some((tag, value)) = own.iter().rfind(|(tag, _)| ids.contains(&(tag >> 16))) {
                let value = crate::headers::clean_line(&message.decode_string(tag & 0xffff, value));
                message.head.extend([name, ": ", &value, "\r\n"]);
            }
        }
        own.iter().try_for_each(|(tag, value)| message.set_property(tag >> 16, tag & 0xffff, value))?;
        for file in files {
            message.files.push(File::default());
            file.iter().try_for_each(|(tag, value)| message.set_property(tag >> 16, tag & 0xffff, value))?;
        }
        (files.len() <= FILES_MAX).then_some(message)
    }

    pub(super) fn write(self, boundary: &str, unpacked_bytes: &mut usize) -> Unpacked<'static> {
        let mut is_complete = true;
        let (subtype, text) = if !self.html.is_empty() {
            ("html", charset::decode(self.html, self.html_encoding.or(self.encoding).map(Encoding::name)))
        } else if self.plain.is_empty() && !self.rtf.is_empty() {
            let text = rtf::read(self.rtf, unpacked_bytes);
            is_complete &= text.is_some();
            ("plain", text.unwrap_or_default())
        } else {
            ("plain", self.plain)
        };
        let mut entity = format!(
            "{}Content-Type: multipart/mixed; boundary=\"{boundary}\"\r\n\r\n--{boundary}\r\n\
             Content-Type: text/{subtype}; charset=utf-8\r\n\r\n{text}\r\n--{boundary}",
            self.head
        )
        .into_bytes();
        for File { name, mime, has_content_id, content } in self.files {
            let head = if mime == "multipart/signed" {
                // Outlook keeps a signed email as one file with its own headers.
                String::new()
            } else if mime.contains('/')
                && !mime.starts_with("multipart")
                && mime.len() < 128
                && mime.bytes().all(|it| it.is_ascii_graphic())
            {
                part_headers(&mime, &name, has_content_id && mime.starts_with("image/"))
            } else {
                part_headers("application/octet-stream", &name, false)
            };
            for piece in [b"\r\n", head.as_bytes(), content, b"\r\n--", boundary.as_bytes()] {
                entity.extend_from_slice(piece);
            }
        }
        entity.extend(b"--");
        Unpacked { entity: entity.into(), is_complete }
    }

    fn read(&mut self, mut cursor: Cursor<'a>) -> Option<()> {
        let mut is_intact = true;
        // Some servers append a line break.
        while cursor.0.len() > 2 {
            let _level = cursor.take(1)?;
            let id = cursor.take_number(2)?;
            let _type = cursor.take(2)?;
            let length = cursor.take_number(4)?;
            let value = cursor.take(length)?;
            let _checksum = cursor.take(2)?;
            match id {
                CODE_PAGE => self.encoding = code_page(value),
                BODY => self.plain = self.decode_string(0, value),
                FILE_START if self.files.len() == FILES_MAX => return None,
                FILE_START => self.files.push(File::default()),
                FILE_TITLE if self.files.last()?.name.is_empty() => self.set_property(LONG_NAME, 0, value)?,
                FILE_DATA => self.set_property(CONTENT, 0, value)?,
                MESSAGE_PROPERTIES | FILE_PROPERTIES => {
                    is_intact &= self.read_properties(Cursor(value)).is_some()
                }
                _ => {}
            }
        }
        is_intact.then_some(())
    }

    fn read_properties(&mut self, mut cursor: Cursor<'a>) -> Option<()> {
        for _ in 0..cursor.take_number(4)? {
            let kind = cursor.take_number(2)?;
            let id = cursor.take_number(2)?;
            if id >= 0x8000 {
                let _namespace = cursor.take(16)?;
                let has_name = cursor.take_number(4)? == 1;
                let length = cursor.take_number(4)?;
                cursor.take_padded(if has_name { length } else { 0 })?;
            }
            let width = match kind & !MULTIPLE {
                0x01..=0x04 | 0x0a | 0x0b => Some(4),
                0x05..=0x07 | 0x14 | 0x40 => Some(8),
                0x48 => Some(16),
                OBJECT | 0x1e | UNICODE | 0x102 => None,
                _ => return None,
            };
            let count = if width.is_none() || kind & MULTIPLE != 0 { cursor.take_number(4)? } else { 1 };
            for _ in 0..count {
                let length = width.or_else(|| cursor.take_number(4))?;
                self.set_property(id, kind, cursor.take_padded(length)?)?;
            }
        }
        Some(())
    }

    fn set_property(&mut self, id: usize, kind: usize, value: &'a [u8]) -> Option<()> {
        match id {
            PLAIN => self.plain = self.decode_string(kind, value),
            RTF => self.rtf = value,
            HTML => self.html = value,
            HTML_CODE_PAGE => self.html_encoding = code_page(value),
            // An object, such as an attached email, starts with the id of its interface.
            CONTENT => self.files.last_mut()?.content = value.get(if kind == OBJECT { 16 } else { 0 }..)?,
            LONG_NAME => self.files.last_mut()?.name = self.decode_string(kind, value),
            MEDIA_TYPE => self.files.last_mut()?.mime = self.decode_string(kind, value).to_ascii_lowercase(),
            CONTENT_ID => self.files.last_mut()?.has_content_id = true,
            _ => {}
        }
        Some(())
    }

    fn decode_string(&self, kind: usize, value: &[u8]) -> String {
        let encoding = if kind == UNICODE { UTF_16LE } else { self.encoding.unwrap_or(WINDOWS_1252) };
        encoding.decode(value).0.trim_end_matches('\0').to_owned()
    }
}

fn code_page(value: &[u8]) -> Option<&'static Encoding> {
    codepage::to_encoding_no_replacement(u16::from_le_bytes(*value.first_chunk()?))
}

impl<'a> Cursor<'a> {
    fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        self.0.split_off(..length)
    }

    fn take_padded(&mut self, length: usize) -> Option<&'a [u8]> {
        self.take(length.checked_next_multiple_of(4)?)?.get(..length)
    }

    fn take_number(&mut self, width: usize) -> Option<usize> {
        Some(self.take(width)?.iter().rfold(0, |number, byte| (number << 8) | usize::from(*byte)))
    }
}
