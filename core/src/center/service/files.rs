//! Which files people may send each other in the conversations of a service. Where nothing is written, what people expect is allowed: photos
//! and documents, up to 10 MiB. Never sees a file.

use crate::center::fields::Fields;
use crate::limits;

/// Which files may be sent; `files` of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Files {
    /// How many a conversation's customers may send; 0 forbids files to everybody.
    pub count: u32,
    /// Largest file, bytes.
    pub largest: u64,
    /// What a conversation's customers may send together, bytes.
    pub together: u64,
    /// Media types: whole ones, or `image/*`.
    pub types: Vec<String>,
    /// Whether customers may only send files while an agent is there.
    pub with_agent: bool,
    /// Whether files are scanned; where it is left out they must be if there is a scanner.
    pub scan: Option<Scan>,
    /// How long the bytes are kept, milliseconds; for ever if it is left out.
    pub keep: Option<u64>,
}

/// Whether files are scanned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scan {
    /// Nobody is shown a file that the scanner has not seen.
    Must,
    /// While there is no scanner they go through, and say so.
    Try,
    /// They are not.
    Off,
}

/// The words for it.
pub(in crate::center) const SCAN: [(&str, Scan); 3] =
    [("must", Scan::Must), ("try", Scan::Try), ("off", Scan::Off)];

/// Photos, recordings and documents: nothing that runs when it is opened.
const TYPES: [&str; 15] = [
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
];

impl Default for Files {
    fn default() -> Self {
        Self {
            count: 20,
            largest: 10 << 20,
            together: 100 << 20,
            types: TYPES.map(str::to_owned).to_vec(),
            with_agent: false,
            scan: None,
            keep: None,
        }
    }
}

/// Why a file is not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileRefusal {
    /// Files are not allowed here.
    #[error("this service does not accept files")]
    Off,
    /// Customers have sent as many as they may.
    #[error("the limit of {limit} files is reached")]
    TooMany {
        /// How many there may be.
        limit: u64,
    },
    /// It is too large.
    #[error("a file must be at most {limit} bytes")]
    TooLarge {
        /// Bytes of the largest.
        limit: u64,
    },
    /// All together would be too large.
    #[error("all files together must be at most {limit} bytes")]
    Together {
        /// Bytes of all.
        limit: u64,
    },
    /// Its type is not among those that are allowed.
    #[error("this file type is not allowed")]
    Type,
    /// No agent is there yet.
    #[error("files can be sent after an agent has joined")]
    NoAgent,
}

/// What a conversation's customers have sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FilesSent {
    /// How many files.
    pub count: u32,
    /// Their bytes.
    pub bytes: u64,
}

impl Files {
    /// Whether a customer may send one more file: `bytes` is what is known of its size. Asked before the first byte, and again by the
    /// session's owner.
    ///
    /// # Errors
    /// The first reason against it.
    pub const fn admit(&self, sent: FilesSent, served: bool, bytes: u64) -> Result<(), FileRefusal> {
        if self.count == 0 {
            return Err(FileRefusal::Off);
        }
        if self.with_agent && !served {
            return Err(FileRefusal::NoAgent);
        }
        if sent.count >= self.count {
            return Err(FileRefusal::TooMany { limit: self.count as u64 });
        }
        if bytes <= self.largest && sent.bytes.saturating_add(bytes) > self.together {
            return Err(FileRefusal::Together { limit: self.together });
        }
        self.admit_size(bytes)
    }

    /// Whether anybody may send a file of that size.
    ///
    /// # Errors
    /// The first reason against it.
    pub const fn admit_size(&self, bytes: u64) -> Result<(), FileRefusal> {
        if self.count == 0 {
            return Err(FileRefusal::Off);
        }
        if bytes > self.largest { Err(FileRefusal::TooLarge { limit: self.largest }) } else { Ok(()) }
    }

    /// Whether files of a type may be sent. Pictures that can hold scripts have to be named.
    ///
    /// # Errors
    /// They may not.
    pub fn admit_type(&self, mime: &str) -> Result<(), FileRefusal> {
        let group = mime.split('/').next().unwrap_or_default();
        let fits = |allowed: &String| match allowed.strip_suffix("/*") {
            _ if allowed == "*/*" => true,
            Some(of) => of == group && mime != "image/svg+xml",
            None => allowed == mime,
        };
        if self.types.iter().any(fits) { Ok(()) } else { Err(FileRefusal::Type) }
    }
}

/// Reads `files = { count = 5, largest = "10MiB", types = ["image/*"] }`.
pub(in crate::center) fn files(fields: &mut Fields<'_, '_, '_>) -> Files {
    let usual = Files::default();
    let count = fields.number("count", 0..=limits::SESSION_FILES as i64, i64::from(usual.count));
    let largest = fields.size("largest", 1..=limits::FILE_BYTES_MAX, usual.largest);
    let files = Files {
        count: u32::try_from(count).unwrap_or_default(),
        largest,
        together: fields.size("together", 1..=u64::MAX / 2, usual.together.max(largest)),
        types: types(fields).unwrap_or(usual.types),
        with_agent: fields.flag("with_agent", usual.with_agent),
        scan: fields.choice("scan", &SCAN),
        keep: fields.optional_duration("keep", 3_600_000..=limits::FILE_KEEP_MAX),
    };
    if files.together < files.largest {
        fields.note("together", "must be at least `largest`");
    }
    files
}

fn types(fields: &mut Fields<'_, '_, '_>) -> Option<Vec<String>> {
    let given = fields.list("types");
    let mut types = Vec::with_capacity(given.len());
    for (written, place) in given {
        let plain = written.trim().to_ascii_lowercase();
        let fits = |part: &str| {
            !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".+-_".contains(&b))
        };
        let is_type = match plain.split_once('/') {
            Some(("*", "*")) => true,
            Some((group, rest)) => fits(group) && (rest == "*" || fits(rest)),
            None => false,
        };
        if is_type {
            types.push(plain);
        } else {
            let message = "must be media types such as \"image/*\", \"application/pdf\" or \"*/*\" for all";
            fields.refuse(&place, message.to_owned());
        }
    }
    (!types.is_empty()).then_some(types)
}
