//! Opens the parts that contain other parts. Each yields a MIME entity, which is read like an email.

mod contents;
mod eml;
mod rtf;
mod saved;
mod signed;
mod tnef;

use std::borrow::Cow;

pub use self::contents::{Contents, PackedFile};
pub(crate) use self::contents::{PartRole, walk_parts};
use crate::EMAIL_BYTES_MAX;
use crate::mime::{self, Part};

const NESTING_MAX: usize = 4;
/// Bytes and parts that are unpacked from one email, on all levels together.
const UNPACKED_BYTES_MAX: usize = 2 * EMAIL_BYTES_MAX;
const PARTS_MAX: usize = 1_000;
const COMPOUND_FILE_MAGIC: &[u8] = b"\xd0\xcf\x11\xe0";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Container {
    Email,
    /// Outlook's `winmail.dat`.
    Tnef,
    /// Signed or encrypted S/MIME.
    Smime,
    OutlookMsg,
}

/// What has been unpacked and parsed of one email.
#[derive(Clone, Copy, Default)]
pub(crate) struct Budget {
    bytes: usize,
    parts: usize,
    pub(crate) html: holdfast_knowledge::html::ParseBudget,
    /// For HTML files, which must not make the text unreadable.
    pub(crate) html_files: holdfast_knowledge::html::ParseBudget,
}

pub(crate) struct Unpacked<'a> {
    pub(crate) entity: Cow<'a, [u8]>,
    /// Whether the container has nothing else of value.
    pub(crate) is_complete: bool,
}

impl Container {
    pub(crate) fn of(part: &Part<'_>, content: &[u8]) -> Option<Self> {
        let is_email = matches!(part.mime.as_str(), "message/rfc822" | "message/global");
        Self::of_file(part.head.file_name().unwrap_or_default(), content)
            .or_else(|| is_email.then(|| Self::of_unnamed(content)))
    }

    fn of_file(name: &str, content: &[u8]) -> Option<Self> {
        // Windows drops dots and spaces at the end of a name.
        let name = name.trim_end_matches(['.', ' ']).to_ascii_lowercase();
        let is_email = name.ends_with(".eml");
        let is_saved = name.ends_with(".msg") && content.starts_with(COMPOUND_FILE_MAGIC);
        Self::detect(content).or_else(|| (is_email || is_saved).then(|| Self::of_unnamed(content)))
    }

    /// For content that is known to be a container.
    pub(crate) fn of_unnamed(content: &[u8]) -> Self {
        Self::detect(content).unwrap_or(if content.starts_with(COMPOUND_FILE_MAGIC) {
            Self::OutlookMsg
        } else {
            Self::Email
        })
    }

    fn detect(content: &[u8]) -> Option<Self> {
        if content.starts_with(tnef::SIGNATURE) {
            Some(Self::Tnef)
        } else {
            signed::is_cms(content).then_some(Self::Smime)
        }
    }

    /// The name under which it is kept. Its extension ensures that it is opened as nothing else.
    pub(crate) fn file_name(self, given: Option<&str>) -> String {
        let (stem, extension) = match self {
            Self::Email => ("message", ".eml"),
            Self::Tnef => ("winmail", ".dat"),
            Self::Smime => ("smime", ".p7m"),
            Self::OutlookMsg => ("message", ".msg"),
        };
        let name = crate::headers::clean_line(given.unwrap_or(stem));
        if name.to_ascii_lowercase().ends_with(extension) { name } else { name + extension }
    }

    /// `None` if it is encrypted, damaged or beyond the limits.
    pub(crate) fn open<'a>(
        self,
        content: &'a [u8],
        name: Option<&str>,
        depth: usize,
        budget: &mut Budget,
    ) -> Option<Unpacked<'a>> {
        budget.bytes += content.len();
        if depth >= NESTING_MAX || budget.bytes > UNPACKED_BYTES_MAX || budget.parts > PARTS_MAX {
            return None;
        }
        match self {
            Self::Email => eml::unpack(content),
            Self::Tnef => tnef::unpack(content, &mut budget.bytes),
            Self::Smime => signed::unpack(content, name),
            Self::OutlookMsg => saved::unpack(content, &mut budget.bytes),
        }
    }
}

impl Budget {
    pub(crate) fn parse<'a>(&mut self, entity: &'a [u8]) -> Option<Part<'a>> {
        let root = mime::parse(entity).ok();
        self.parts += root.as_ref().map_or(PARTS_MAX / 4, |root| root.leaves().len());
        root
    }
}

fn part_headers(mime: &str, name: &str, is_inline: bool) -> String {
    let name: String =
        name[..name.floor_char_boundary(512)].bytes().map(|byte| format!("%{byte:02X}")).collect();
    let parameter = if name.is_empty() { name } else { format!("; filename*=utf-8''{name}") };
    let disposition = if is_inline { "inline" } else { "attachment" };
    format!("Content-Type: {mime}\r\nContent-Disposition: {disposition}{parameter}\r\n\r\n")
}
