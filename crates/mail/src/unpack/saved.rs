//! Reads an email that Outlook has saved (MS-OXMSG): a compound file (MS-CFB) with a stream for each property.
//! The `cfb` crate does not bound its allocation table by the size of the file.

use encoding_rs::UTF_16LE;

use super::tnef::Message;
use super::{NESTING_MAX, Unpacked};
use crate::digest;

const ENTRY_BYTES: usize = 128;
const ENTRIES_MAX: usize = 50_000;
/// A shorter stream is stored in small sectors, within the stream of the root entry.
const SMALL_STREAM_CUTOFF_BYTES: usize = 4_096;
const SMALL_SECTOR_BYTES: usize = 64;
/// This and higher numbers mean that no sector or entry follows.
const END_MARKER_MIN: usize = 0xffff_fffa;
const EMBEDDED_EMAIL: usize = 0x3701_000d;

struct Sectors<'a> {
    bytes: &'a [u8],
    size: usize,
    /// The successor of each sector. It is erased on use, so chains can neither loop nor overlap.
    next: Vec<Option<usize>>,
}

struct Reader<'a> {
    large: Sectors<'a>,
    small: Sectors<'a>,
    /// Also erased on use.
    entries: Vec<Option<&'a [u8]>>,
    boundary: String,
    unpacked_bytes: &'a mut usize,
}

/// Decompressed bytes are added to `unpacked_bytes`.
pub(super) fn unpack(content: &[u8], unpacked_bytes: &mut usize) -> Option<Unpacked<'static>> {
    let size = if *content.get(30)? == 12 { 4_096 } else { 512 };
    let sector = |id: usize| content.chunks_exact(size).nth(id.checked_add(1)?);
    let count = u32_at(content, 44).filter(|count| *count <= content.len() / size / 64 + 16)?;
    let mut index = u32_list(content.get(76..512)?);
    let mut further = u32_at(content, 68)?;
    while index.len() < count {
        index.extend(u32_list(sector(further)?));
        further = index.pop()??;
    }
    let table = index.into_iter().take(count).map(|id| sector(id?)).collect::<Option<Vec<_>>>()?;
    let mut large = Sectors { bytes: content.get(size..)?, size, next: u32_list(&table.concat()) };
    let directory = large.read(u32_at(content, 48)?)?;
    let bytes = large.read(u32_at(&directory, 116)?)?;
    let table = large.read(u32_at(content, 60)?)?;
    let next = u32_list(&table[..table.len().min(4 * bytes.len().div_ceil(SMALL_SECTOR_BYTES))]);
    let small = Sectors { bytes: &bytes, size: SMALL_SECTOR_BYTES, next };
    let entries = directory.chunks(ENTRY_BYTES).take(ENTRIES_MAX).map(Some).collect();
    let mut reader = Reader { large, small, entries, boundary: digest(&[content]), unpacked_bytes };
    Some(Unpacked { entity: reader.read_email(&directory, 0)?.into(), is_complete: false })
}

impl<'a> Reader<'a> {
    fn read_email(&mut self, entry: &[u8], depth: usize) -> Option<Vec<u8>> {
        let children = self
            .children(entry)
            .filter(|_| depth < NESTING_MAX && *self.unpacked_bytes <= super::UNPACKED_BYTES_MAX)?;
        let own = self.properties(&children, depth).filter(|it| !it.is_empty())?;
        let mut files = Vec::new();
        for (_, file) in children.iter().filter(|(name, _)| name.starts_with("__attach")) {
            let children = self.children(file)?;
            files.push(self.properties(&children, depth)?);
        }
        let unpacked = Message::from_properties(&own, &files)?
            .write(&format!("{depth}{}", self.boundary), self.unpacked_bytes);
        unpacked.is_complete.then(|| unpacked.entity.into_owned())
    }

    /// Each property's tag, which consists of its id and its type, and its value.
    fn properties(&mut self, entries: &[(String, &[u8])], depth: usize) -> Option<Vec<(usize, Vec<u8>)>> {
        let mut properties = Vec::new();
        for (name, entry) in entries {
            let tag = name.strip_prefix("__substg1.0_").and_then(|tag| usize::from_str_radix(tag, 16).ok());
            let length = u32_at(entry, 120)?;
            if tag == Some(EMBEDDED_EMAIL) {
                properties.push((0x3701_0102, self.read_email(entry, depth + 1)?));
                properties.push((0x370e_001e, b"message/rfc822".to_vec()));
            } else if let Some(tag) = tag.filter(|_| length > 0) {
                let sectors =
                    if length < SMALL_STREAM_CUTOFF_BYTES { &mut self.small } else { &mut self.large };
                let mut value = sectors.read(u32_at(entry, 116)?).filter(|it| it.len() >= length)?;
                value.truncate(length);
                properties.push((tag, value));
            }
        }
        Some(properties)
    }

    /// The entries of a folder, by name. They are stored as a binary tree.
    fn children(&mut self, parent: &[u8]) -> Option<Vec<(String, &'a [u8])>> {
        let (mut pending, mut found) = (vec![u32_at(parent, 76)?], Vec::new());
        while let Some(id) = pending.pop() {
            if id < END_MARKER_MIN {
                let entry = self.entries.get_mut(id)?.take()?;
                pending.extend([u32_at(entry, 68)?, u32_at(entry, 72)?]);
                found.push((UTF_16LE.decode(&entry[..64]).0.split('\0').next()?.to_owned(), entry));
            }
        }
        found.sort();
        Some(found)
    }
}

impl Sectors<'_> {
    fn read(&mut self, mut id: usize) -> Option<Vec<u8>> {
        let mut stream = Vec::new();
        while id < END_MARKER_MIN {
            stream.extend_from_slice(self.bytes.chunks(self.size).nth(id)?);
            id = self.next.get_mut(id)?.take()?;
        }
        Some(stream)
    }
}

fn u32_at(bytes: &[u8], at: usize) -> Option<usize> {
    usize::try_from(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?)).ok()
}

fn u32_list(bytes: &[u8]) -> Vec<Option<usize>> {
    bytes.chunks(4).map(|it| u32_at(it, 0)).collect()
}
