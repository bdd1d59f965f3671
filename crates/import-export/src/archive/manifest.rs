//! The manifest, and the names of an archive's files.

use std::fmt;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use holdfast_base::types::Time;
use holdfast_base::types::file::FileId;
use holdfast_text::encoding;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use super::{ArchiveError, io_context};
use crate::entry::Section;

/// The version of the format that this release writes, and the highest that it reads.
const FORMAT_VERSION: u32 = 1;
const MANIFEST_BYTES_MAX: u64 = 4 << 20;

pub(super) const MANIFEST: &str = "manifest.json";
pub(super) const PARTIAL_MANIFEST: &str = "manifest.json.partial";
pub(super) const UPLOADS_DIR: &str = "files";

/// Selects conversations. An export with a filter holds nothing else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Filter {
    /// Started at or after this time, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    /// Started before this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub service: Option<String>,
}

/// Where an archive's content comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Origin {
    /// A Holdfast store, which `store` identifies.
    Exported { store: String, filter: Filter },
    /// Another system, whose texts may be unmasked.
    Converted,
}

/// The table of contents of an archive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    pub format: u32,
    pub origin: Origin,
    /// In the order of import.
    pub files: Vec<ListedFile>,
}

/// A finished JSON Lines file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedFile {
    pub name: FileName,
    pub entries: u64,
    /// The SHA-256 of the checksums of its lines, so it does not depend on line endings.
    pub checksum: String,
}

impl Manifest {
    pub(super) const fn new(origin: Origin) -> Self {
        Self { format: FORMAT_VERSION, origin, files: Vec::new() }
    }

    /// The number of entries in all files.
    #[must_use]
    pub fn entry_count(&self) -> u64 {
        self.files.iter().fold(0, |sum, file| sum.saturating_add(file.entries))
    }

    /// `None` if the file does not exist.
    pub(super) fn read(path: &Path) -> Result<Option<Self>, ArchiveError> {
        #[derive(Deserialize)]
        struct Version {
            format: u32,
        }
        let mut bytes = Vec::new();
        match File::open(path).and_then(|file| file.take(MANIFEST_BYTES_MAX).read_to_end(&mut bytes)) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            read => read.map_err(io_context("read", path))?,
        };
        let invalid = |reason: String| ArchiveError::Manifest { path: path.to_owned(), reason };
        let text = encoding::decode(&bytes).map_err(|error| invalid(error.to_string()))?;
        let Version { format } = serde_json::from_str(&text).map_err(|error| invalid(error.to_string()))?;
        if format != FORMAT_VERSION {
            return Err(invalid(format!(
                "it has format {format}, and this release reads format {FORMAT_VERSION}"
            )));
        }
        let mut manifest: Self = serde_json::from_str(&text).map_err(|error| invalid(error.to_string()))?;
        manifest.files.sort_by_key(|file| file.name);
        Ok(Some(manifest))
    }
}

/// The name of a JSON Lines file: its section, and for conversations the UTC month in which they started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct FileName {
    pub section: Section,
    month: Option<Date>,
}

impl FileName {
    /// The file of an entry of this section and time.
    #[must_use]
    pub fn for_entry(section: Section, at: Time) -> Self {
        let at = Timestamp::from_millisecond(at.0.cast_signed()).unwrap_or(Timestamp::UNIX_EPOCH);
        let month = at.to_zoned_datetime(TimeZone::UTC).date().first_of_month();
        Self { section, month: (section == Section::Conversations).then_some(month) }
    }

    pub(crate) fn month_start(self) -> Option<Time> {
        let start = self.month?.to_zoned_datetime(TimeZone::UTC).ok()?.timestamp();
        u64::try_from(start.as_millisecond()).ok().map(Time)
    }

    pub(super) fn uploads_dir(self, archive: &Path) -> PathBuf {
        let month = self.month.map(|month| month.strftime("%Y-%m").to_string());
        archive.join(UPLOADS_DIR).join(month.unwrap_or_default())
    }

    pub(crate) fn upload_path(self, archive: &Path, file: FileId) -> PathBuf {
        self.uploads_dir(archive).join(format!("{:032x}", file.key))
    }
}

impl fmt::Display for FileName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.month {
            Some(month) => write!(f, "{}-{}.jsonl", self.section.name(), month.strftime("%Y-%m")),
            None => write!(f, "{}.jsonl", self.section.name()),
        }
    }
}

impl From<FileName> for String {
    fn from(name: FileName) -> Self {
        name.to_string()
    }
}

/// Only known names are accepted, so a manifest cannot point outside its directory.
impl TryFrom<String> for FileName {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let month = Date::strptime("conversations-%Y-%m.jsonl %d", format!("{text} 01")).ok();
        let names = Section::ALL.map(|section| Self { section, month });
        let found = names.into_iter().find(|name| {
            month.is_some() == (name.section == Section::Conversations) && name.to_string() == text
        });
        found.ok_or_else(|| format!("{text:?} is not the name of an archive file"))
    }
}
