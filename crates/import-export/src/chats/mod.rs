//! Converts the history of any help desk into an archive. `docs/administration/history-import.md` describes the
//! input: JSON Lines, with one finished conversation on each line.
//!
//! | Module | Purpose |
//! |---|---|
//! | `source` | Streams the lines of a file, and recognizes a file in another format |
//! | `format` | The fields of a line, and their JSON Schema |
//! | `messages` | Checks the messages, and reads their times, texts and files |
//! | `events` | Splits a thread into parts, and turns each into events |

mod events;
mod format;
mod messages;
mod source;

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};
use std::{fs, io};

use holdfast_base::types::{AgentId, SessionId};
use holdfast_domain::contact::SharedNumbers;
use holdfast_spreadsheet::shorten;

use self::events::Part;
use self::format::Chat;
pub use self::format::schema;
use crate::InvalidJournal;
use crate::archive::{ArchiveError, ArchiveWriter, FileName, Origin, Render, io_context};
pub use crate::convert::{ConvertError, Dropped, Summary};
use crate::convert::{hashed_id, input_error, tables};
use crate::entry::Section;

const UNMAPPED_KINDS_MAX: usize = 100;

/// How conversations are converted.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The other system's name, which is part of each conversation's id.
    pub source: String,
    pub default_service: String,
    pub agents_by_author_id: BTreeMap<String, AgentId>,
    /// Userdata is dropped if its key contains `token` or one of these, in any case.
    pub dropped_key_parts: Vec<String>,
    pub files_dir: Option<PathBuf>,
    /// The media type of an attached file, from its name and its content.
    pub detect_type: fn(&str, &Path) -> io::Result<&'static str>,
    /// Adds a readable copy of the events to the archive.
    pub render: Option<Render>,
}

/// What a conversion did. If it converted nothing, it wrote no archive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// It counts lines.
    pub summary: Summary,
    /// The conversations in the archive: one for each part of a line.
    pub parts: u64,
    /// Lines with `skip`, which have neither failed nor been converted.
    pub skipped_lines: u64,
    pub copied_files: u64,
    /// Files with a `path` that are missing or empty.
    pub missing_files: u64,
    /// HTML messages whose text was too long.
    pub truncated_texts: u64,
    /// How often each kind of content was not mapped, and the id of the first conversation with it.
    pub unmapped: BTreeMap<String, (u64, String)>,
}

/// Why a line or a whole file was not converted.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ChatError {
    #[error("cannot read it: {0}")]
    Io(#[from] io::Error),
    #[error("it is empty")]
    Empty,
    #[error(
        "it is not in the chat history format, which is JSON Lines with `id` and `messages` on each line ({0}). \
         For Chatwoot, Intercom and Zendesk, use the recipes in docs/administration/history-import.md"
    )]
    Format(String),
    #[error("it is longer than {} MiB", source::LINE_BYTES_MAX >> 20)]
    TooLarge,
    #[error("{0}")]
    Encoding(String),
    #[error("invalid JSON at column {column}: {problem}; expected one object on each line")]
    Json { column: usize, problem: String },
    /// The field is a path such as `messages[0].at`, or empty for the whole line.
    #[error("{}{problem}", if field.is_empty() { String::new() } else { format!("`{field}`: ") })]
    Field { field: String, problem: String },
    #[error("the conversation {id} is incomplete: {cause}")]
    Incomplete { id: String, cause: String },
    #[error("the conversation {id} is skipped: {cause}")]
    Skipped { id: String, cause: String },
    #[error("`id`: must be unique, but an earlier line has the same")]
    Duplicate,
    #[error(transparent)]
    Invalid(#[from] InvalidJournal),
}

fn invalid(field: impl ToString, problem: impl ToString) -> ChatError {
    ChatError::Field { field: field.to_string(), problem: problem.to_string() }
}

/// The id of a conversation's part, counted from 1. It never changes, so that a rerun adds only new parts and
/// respects erasures.
#[must_use]
pub fn session_id(source: &str, id: &str, part: usize) -> SessionId {
    SessionId(hashed_id(&[b"chats", source.as_bytes(), part.to_string().as_bytes(), id.as_bytes()]))
}

/// Reads a table with the columns `id` and `name`. A row without a name maps nothing.
pub fn read_agents(path: &Path) -> Result<BTreeMap<String, AgentId>, ConvertError> {
    tables::read_agents(path, &["id", "authorid", "personid"], "id")
}

/// Converts files, or standard input for `-`, into an archive in `out`. `observe` gets each line's place, and its
/// error if it is skipped.
pub fn convert(
    inputs: &[PathBuf],
    out: &Path,
    settings: &Settings,
    mut observe: impl FnMut(&str, Option<&ChatError>),
) -> Result<Report, ConvertError> {
    // A mistyped name must not replace an earlier archive.
    for path in inputs.iter().filter(|path| !source::is_stdin(path)) {
        if fs::metadata(path).map_err(|error| input_error(path, error))?.is_dir() {
            return Err(input_error(path, "it is a directory; name the files in it"));
        }
    }
    let resolve = |path: &Path| {
        fs::read_dir(path).and_then(|_| path.canonicalize()).map_err(|error| input_error(path, error))
    };
    let files = settings.files_dir.as_deref().map(resolve).transpose()?;
    let mut conversion = Conversion {
        settings: Settings { files_dir: files, ..settings.clone() },
        out,
        writer: None,
        converted_ids: HashSet::new(),
        shared_numbers: SharedNumbers::default(),
        report: Report::default(),
    };
    for (location, chat) in inputs.iter().flat_map(|path| source::read_chats(path)) {
        let mut details = Report::default();
        match chat.and_then(|chat| conversion.checked_parts(&chat, &mut details)) {
            Ok(parts) => {
                conversion.write(parts, details)?;
                observe(&location, None);
            }
            Err(error) => {
                let is_skipped = matches!(error, ChatError::Skipped { .. });
                conversion.report.skipped_lines += u64::from(is_skipped);
                conversion.report.summary.failed += u64::from(!is_skipped);
                observe(&location, Some(&error));
            }
        }
    }
    conversion.writer.map(ArchiveWriter::finish).transpose()?;
    Ok(conversion.report)
}

struct Conversion<'a> {
    /// With the canonical path of `files`.
    settings: Settings,
    out: &'a Path,
    /// Created for the first valid line.
    writer: Option<ArchiveWriter>,
    /// The first part of each converted line.
    converted_ids: HashSet<SessionId>,
    shared_numbers: SharedNumbers,
    report: Report,
}

impl Conversion<'_> {
    /// Checks all parts before any is written, so that a line is converted completely or not at all.
    fn checked_parts(&mut self, chat: &Chat, details: &mut Report) -> Result<Vec<Part>, ChatError> {
        let first = session_id(&self.settings.source, &chat.id.to_string(), 1);
        if self.converted_ids.contains(&first) {
            return Err(ChatError::Duplicate);
        }
        let messages = messages::read(chat, &self.settings, details)?;
        let parts = events::build_parts(chat, &messages, &self.settings, &mut details.summary)?;
        self.converted_ids.insert(first);
        let counts = &mut self.report.unmapped;
        for kind in chat.unmapped.iter().flatten().map(|kind| shorten(kind)) {
            let is_named = counts.len() < UNMAPPED_KINDS_MAX || counts.contains_key(&kind);
            let kind = if is_named { kind } else { "further kinds of content".to_owned() };
            counts.entry(kind).or_insert_with(|| (0, shorten(&chat.id.to_string()))).0 += 1;
        }
        Ok(parts)
    }

    fn write(&mut self, parts: Vec<Part>, details: Report) -> Result<(), ArchiveError> {
        let writer = match &mut self.writer {
            Some(writer) => writer,
            empty @ None => {
                let writer = ArchiveWriter::create(self.out, Origin::Converted)?;
                empty.insert(self.settings.render.into_iter().fold(writer, ArchiveWriter::with_renderer))
            }
        };
        let report = &mut self.report;
        for Part { conversation, entry, started, files_to_copy: files } in parts {
            let name = FileName::for_entry(Section::Conversations, started);
            for (id, from) in files {
                let to = name.upload_path(self.out, id);
                let directory = to.parent().map_or(Ok(()), fs::create_dir_all);
                directory.and_then(|()| fs::copy(from, &to)).map_err(io_context("write", &to))?;
                report.copied_files += 1;
            }
            writer.append(name, &entry)?;
            report.summary.track_shared_number(&conversation, &mut self.shared_numbers);
            report.parts += 1;
        }
        report.summary.converted += 1;
        report.summary.add(details.summary);
        report.missing_files += details.missing_files;
        report.truncated_texts += details.truncated_texts;
        Ok(())
    }
}
