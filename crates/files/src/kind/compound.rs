//! Compound files: the container of Office 97-2003 documents, of password-protected newer ones, and of
//! installers. The directory that tells them apart can be anywhere in the file. Never follows sector chains.

use super::{DOC, PPT, XLS, office_zip_type};

/// How a compound file begins.
pub const SIGNATURE: &[u8] = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1";

/// Size and alignment of a directory entry.
const ENTRY_BYTES: usize = 128;
/// A compound file that is not an Office document.
const GENERIC_MEDIA_TYPE: &str = "application/x-ole-storage";
/// A password-protected Office Open XML document, of any application.
const ENCRYPTED_STREAM: &str = "EncryptedPackage";

const TYPES_BY_STREAM: [(&str, &str); 5] = [
    ("WordDocument", DOC),
    ("Workbook", XLS),
    ("Book", XLS),
    ("PowerPoint Document", PPT),
    (ENCRYPTED_STREAM, ENCRYPTED_STREAM),
];

/// Class IDs of root entries, by their first field.
const TYPES_BY_CLASS_ID: [(u32, &str); 4] =
    [(0x0002_0906, DOC), (0x0002_0810, XLS), (0x0002_0820, XLS), (0x6481_8d10, PPT)];

/// Finds directory entries in a file as it arrives.
#[derive(Default)]
pub struct DirectoryScanner {
    partial_entry: Vec<u8>,
    root_type: Option<&'static str>,
    /// Several if the document has others embedded in it.
    stream_types: Vec<&'static str>,
}

impl DirectoryScanner {
    /// Inspects the next bytes.
    pub fn push(&mut self, mut bytes: &[u8]) {
        while !bytes.is_empty() {
            let (taken, rest) = bytes.split_at(bytes.len().min(ENTRY_BYTES - self.partial_entry.len()));
            self.partial_entry.extend_from_slice(taken);
            bytes = rest;
            if let Some(entry) = self.partial_entry.first_chunk().copied() {
                self.inspect(&entry);
                self.partial_entry.clear();
            }
        }
    }

    fn inspect(&mut self, entry: &[u8; ENTRY_BYTES]) {
        const STREAM: u8 = 2;
        const ROOT: u8 = 5;
        // The name is UTF-16, and its length in bytes includes a terminator.
        let is_named = |name: &str| {
            let mut pairs = entry.chunks(2).zip(name.bytes().chain([0]));
            usize::from(entry[64]) == 2 * name.len() + 2
                && pairs.all(|(unit, byte)| unit.eq_ignore_ascii_case(&[byte, 0]))
        };
        match entry[66] {
            ROOT if self.root_type.is_none() && is_named("Root Entry") => {
                let class =
                    TYPES_BY_CLASS_ID.iter().find(|(class, _)| entry[80..].starts_with(&class.to_le_bytes()));
                self.root_type = class.map(|(_, mime)| *mime);
            }
            STREAM => {
                let found = TYPES_BY_STREAM
                    .iter()
                    .find(|(name, mime)| is_named(name) && !self.stream_types.contains(mime));
                self.stream_types.extend(found.map(|(_, mime)| *mime));
            }
            _ => {}
        }
    }

    /// The media type, once the whole file has been inspected.
    pub fn media_type(&self, extension: &str) -> &'static str {
        match self.root_type.or(self.stream_types.first().copied()) {
            Some(ENCRYPTED_STREAM) => office_zip_type(extension).unwrap_or(GENERIC_MEDIA_TYPE),
            found => found.unwrap_or(GENERIC_MEDIA_TYPE),
        }
    }
}
