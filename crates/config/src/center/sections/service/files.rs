//! `[service.NAME.files]`: which files may be sent in a conversation.

use holdfast_base::limits;

use crate::center::reader::formats::{
    Choice, Duration, Flag, HOUR_MS, Integer, List, Size, Verbatim, or_default,
};
use crate::center::reader::{Format as _, Input, Section, Table};

/// A service's limits for files. Sizes are bytes, and durations milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Files {
    /// Number of files that customers may send in one conversation. 0 disables files for everyone. By default
    /// 20 in web chat, and 200 on a channel.
    #[key(Integer(0..=limits::SESSION_FILES_MAX as u32))]
    pub count: Option<u32>,
    /// Maximum size of one file. It also applies to agents and API keys. By default 10 MiB in web chat, and
    /// 100 MiB on a channel.
    #[key(Size(1..=limits::FILE_BYTES_MAX))]
    pub largest: Option<u64>,
    /// Maximum total size of the customers' files in one conversation. By default 100 MiB in web chat and
    /// 1 GiB on a channel, and at least `largest`.
    #[key(Size(1..=u64::MAX / 2))]
    pub together: Option<u64>,
    /// Allowed media types. `image/*` stands for all images except SVG, and `*/*` for everything.
    #[key(List(Verbatim.refine(media_type)).refine(or_default), default = DEFAULT_MEDIA_TYPES.map(String::from).into(), always)]
    pub types: Vec<String>,
    /// Whether customers may send files only while an agent is in the chat.
    #[key(Flag, always)]
    pub with_agent: bool,
    /// Virus scanning. `must` shows only scanned files; `try` also passes unscanned ones, and marks them. By
    /// default `must` if the node has a scanner.
    #[key(Choice(&[("must", ScanPolicy::Required), ("try", ScanPolicy::BestEffort), ("off", ScanPolicy::Off)]))]
    pub scan: Option<ScanPolicy>,
    /// Retention period, for files that are sent after it is set. By default files are kept forever.
    #[key(Duration(HOUR_MS..=limits::FILE_RETENTION_MAX_MS))]
    pub keep: Option<u64>,
}

/// The [`Files`] of one conversation, with the defaults of its medium.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRules {
    pub max_count: u32,
    pub max_file_bytes: u64,
    pub max_total_bytes: u64,
    pub types: Vec<String>,
    pub requires_agent: bool,
    pub scan: Option<ScanPolicy>,
    pub retention_ms: Option<u64>,
}

/// Whether files are scanned for viruses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScanPolicy {
    /// A file is shown only after it was scanned.
    Required,
    /// While the scanner is unavailable, files pass and are marked as unscanned.
    BestEffort,
    Off,
}

/// Photos, recordings, documents and archives: nothing that runs when it is opened.
const DEFAULT_MEDIA_TYPES: [&str; 16] = [
    "image/*",
    "audio/*",
    "video/*",
    "application/pdf",
    "text/plain",
    "text/csv",
    "application/msword",
    "application/vnd.ms-excel",
    "application/vnd.ms-powerpoint",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    "application/vnd.oasis.opendocument.text",
    "application/vnd.oasis.opendocument.spreadsheet",
    "application/vnd.oasis.opendocument.presentation",
    ZIP,
];
const ZIP: &str = "application/zip";

fn media_type(written: String, input: &mut Input<'_>) -> Option<String> {
    let media_type = written.trim().to_ascii_lowercase();
    let is_token = |part: &str| {
        !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".+-_".contains(&b))
    };
    match media_type.split_once('/') {
        Some(("*", "*")) => Some(media_type),
        Some((group, rest)) if is_token(group) && (rest == "*" || is_token(rest)) => Some(media_type),
        _ => input.invalid("must be media types such as \"image/*\", \"application/pdf\" or \"*/*\" for all"),
    }
}

/// Why a file is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileRejection {
    #[error("this service does not accept files")]
    Disabled,
    /// Customers have sent the maximum number of files.
    #[error("the limit of {limit} files is reached")]
    TooMany {
        /// The maximum number.
        limit: u64,
    },
    #[error("a file must be at most {limit} bytes")]
    TooLarge {
        /// The maximum size in bytes.
        limit: u64,
    },
    #[error("all files together must be at most {limit} bytes")]
    TotalTooLarge {
        /// The maximum total in bytes.
        limit: u64,
    },
    #[error("this file type is not allowed")]
    TypeNotAllowed,
    /// No agent has joined yet.
    #[error("files can be sent after an agent has joined")]
    NoAgent,
}

/// What a conversation's customers have sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FilesSent {
    pub count: u32,
    pub bytes: u64,
}

impl Files {
    /// Whether any key limits what may be sent.
    #[must_use]
    pub fn has_restrictions(&self) -> bool {
        *self != Self { keep: self.keep, ..Self::default() }
    }

    fn validate(&self, table: &mut Table<'_>) {
        if self.together.zip(self.largest).is_some_and(|(together, largest)| together < largest) {
            table.input_at("together").error("must be at least `largest`");
        }
    }
}

impl FileRules {
    /// The defaults of a messaging channel are wider than a web chat's: every voice note and sticker is a file,
    /// and messengers carry files of up to 100 MB.
    #[must_use]
    pub fn with_defaults(configured: Option<&Files>, is_on_channel: bool) -> Self {
        let Files { count, largest, together, types, with_agent: requires_agent, scan, keep: retention_ms } =
            configured.cloned().unwrap_or_default();
        let default: (u32, u64, u64) = if is_on_channel {
            (limits::SESSION_FILES_MAX as u32, 100 << 20, 1 << 30)
        } else {
            (20, 10 << 20, 100 << 20)
        };
        let max_file_bytes = largest.unwrap_or_else(|| default.1.min(together.unwrap_or(u64::MAX)));
        let max_total_bytes = together.unwrap_or_else(|| default.2.max(max_file_bytes));
        Self {
            max_count: count.unwrap_or(default.0),
            max_file_bytes,
            max_total_bytes,
            types,
            requires_agent,
            scan,
            retention_ms,
        }
    }

    /// Whether it allows all the photos, recordings and documents that the default does.
    #[must_use]
    pub fn admits_documents(&self) -> bool {
        DEFAULT_MEDIA_TYPES
            .iter()
            .all(|default_type| *default_type == ZIP || self.types.iter().any(|own| own == default_type))
    }

    /// Checks that a customer may send another file, whose size so far is `bytes`. Called before the upload,
    /// and again by the session's owner.
    ///
    /// # Errors
    /// The first rule that the file violates.
    pub const fn admit(&self, sent: FilesSent, has_agent: bool, bytes: u64) -> Result<(), FileRejection> {
        if self.max_count == 0 {
            return Err(FileRejection::Disabled);
        }
        if self.requires_agent && !has_agent {
            return Err(FileRejection::NoAgent);
        }
        if sent.count >= self.max_count {
            return Err(FileRejection::TooMany { limit: self.max_count as u64 });
        }
        if bytes <= self.max_file_bytes && sent.bytes.saturating_add(bytes) > self.max_total_bytes {
            return Err(FileRejection::TotalTooLarge { limit: self.max_total_bytes });
        }
        self.admit_size(bytes)
    }

    /// Checks the size of a file from any sender.
    ///
    /// # Errors
    /// The first rule that the file violates.
    pub const fn admit_size(&self, bytes: u64) -> Result<(), FileRejection> {
        if self.max_count == 0 {
            return Err(FileRejection::Disabled);
        }
        if bytes > self.max_file_bytes {
            Err(FileRejection::TooLarge { limit: self.max_file_bytes })
        } else {
            Ok(())
        }
    }

    /// Checks a media type. SVG can contain scripts, so `image/*` does not include it.
    ///
    /// # Errors
    /// The type is not allowed.
    pub fn admit_type(&self, mime: &str) -> Result<(), FileRejection> {
        let group = mime.split('/').next().unwrap_or_default();
        let fits = |allowed: &String| match allowed.strip_suffix("/*") {
            _ if allowed == "*/*" => true,
            Some(of) => of == group && mime != "image/svg+xml",
            None => allowed == mime,
        };
        if self.types.iter().any(fits) { Ok(()) } else { Err(FileRejection::TypeNotAllowed) }
    }
}
