//! Converts the chat transcripts of a Genesys Universal Contact Server (UCS) into an archive.
//!
//! | Module | Purpose |
//! |---|---|
//! | `source` | Streams transcripts from a folder or a CSV export; reads the list of agents |
//! | `xml` | Decodes and parses one transcript |
//! | `contact` | The userdata keys that describe the customer |
//! | `events` | Turns a transcript into events |

mod contact;
mod events;
mod source;
mod xml;

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use holdfast_base::types::{AgentId, SessionId};
use holdfast_domain::contact::SharedNumbers;
use holdfast_spreadsheet::{Encoding, SheetError};

pub use self::source::read_agents;
use self::source::{Source, SourceTranscript};
use crate::archive::{ArchiveError, ArchiveWriter, Origin, Render};
use crate::convert::hashed_id;
pub use crate::convert::{ConvertError, Dropped, Summary};
use crate::{ImportedRecord, InvalidJournal};

/// How transcripts are converted.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    pub service: String,
    pub agents_by_person_id: BTreeMap<String, AgentId>,
    /// A userdata item is dropped if its key contains "token" or one of these strings, ignoring case.
    pub dropped_key_parts: Vec<String>,
    /// The encoding of a CSV file. It also applies to XML files that do not declare an encoding.
    pub encoding: Option<Encoding>,
    /// Adds a readable copy of the events to the archive.
    pub render: Option<Render>,
}

/// Why one transcript was not converted.
#[derive(Debug, thiserror::Error)]
pub enum TranscriptError {
    #[error("cannot read it: {0}")]
    Io(#[from] std::io::Error),
    #[error("it is empty")]
    Empty,
    #[error("it is larger than {} MiB", xml::TRANSCRIPT_BYTES_MAX >> 20)]
    TooLarge,
    #[error("line {line} is not valid {encoding}; name the right encoding with --encoding")]
    Encoding { encoding: String, line: usize },
    #[error("it has a DTD, which a transcript must not have")]
    Dtd,
    #[error("its elements are nested more than {} deep", xml::DEPTH_MAX)]
    TooDeep,
    #[error("it is not well-formed XML: {0}")]
    Xml(String),
    #[error(
        "it ends early; a spreadsheet keeps only 32,767 characters of a cell, so use the original export"
    )]
    Truncated,
    #[error("its root element is `{0}`, not `chatTranscript`")]
    Root(String),
    #[error("line {line}: `{attribute}` of `{element}` must be {expected}")]
    Attribute { line: u32, element: String, attribute: &'static str, expected: &'static str },
    #[error("its row is split wrongly; the XML must be in quotes, with its own quotation marks doubled")]
    Quoting,
    #[error("an earlier transcript has the same `sessionId`")]
    Duplicate,
    #[error(transparent)]
    Sheet(#[from] SheetError),
    #[error(transparent)]
    Invalid(#[from] InvalidJournal),
}

/// Returns the id of the conversation with this Genesys `sessionId`. The same `sessionId` always gives the
/// same id, so a repeated import skips the chats that were already imported. This includes chats that were
/// erased after the first import.
#[must_use]
pub fn session_id(genesys_id: &str) -> SessionId {
    SessionId(hashed_id(&[b"ucs", genesys_id.as_bytes()]))
}

/// Converts one XML file. The summary lists what was dropped.
pub fn convert_transcript(
    file: &[u8],
    settings: &Settings,
) -> Result<(ImportedRecord, Summary), TranscriptError> {
    convert_source(
        SourceTranscript { xml: xml::decode(file, settings.encoding)?, contact: BTreeMap::new() },
        settings,
    )
}

fn convert_source(
    found: SourceTranscript,
    settings: &Settings,
) -> Result<(ImportedRecord, Summary), TranscriptError> {
    let mut summary = Summary::default();
    found
        .xml
        .matches(char::REPLACEMENT_CHARACTER)
        .for_each(|_| summary.count_dropped(Dropped::InvalidCharacters));
    let transcript = xml::parse(&found.xml, &mut summary)?;
    let conversation = events::to_record(transcript, found.contact, settings, &mut summary);
    Ok((conversation, summary))
}

/// Converts `source` into an archive in `out`. The source is a folder of XML files, a single XML file, or a
/// CSV export. `report` is called once per transcript. Its arguments are the transcript's location in the
/// source and, for a skipped transcript, the error.
pub fn convert(
    source: &Path,
    out: &Path,
    settings: &Settings,
    mut report: impl FnMut(&str, Option<&TranscriptError>),
) -> Result<Summary, ConvertError> {
    let mut transcripts = Source::open(source, settings.encoding)?;
    // An empty source must not replace an earlier archive.
    let first = transcripts.next().ok_or_else(|| ConvertError::Input {
        path: source.to_owned(),
        problem: "no transcripts; expected a folder of .xml files, or a CSV file with rows".to_owned(),
    })?;
    let mut writer = ArchiveWriter::create(out, Origin::Converted)?;
    if let Some(render) = settings.render {
        writer = writer.with_renderer(render);
    }
    let mut summary = Summary::default();
    let mut seen = HashSet::new();
    let mut shared = SharedNumbers::default();
    for (location, found) in std::iter::once(first).chain(&mut transcripts) {
        let error = match found.and_then(|found| convert_source(found, settings)) {
            Ok((conversation, _)) if seen.contains(&conversation.id) => Some(TranscriptError::Duplicate),
            Ok((conversation, details)) => match writer.add(&conversation) {
                Ok(()) => {
                    seen.insert(conversation.id);
                    summary.add(details);
                    summary.track_shared_number(&conversation, &mut shared);
                    None
                }
                Err(ArchiveError::Invalid(reason)) => Some(reason.into()),
                Err(error) => return Err(error.into()),
            },
            Err(error) => Some(error),
        };
        *if error.is_some() { &mut summary.failed } else { &mut summary.converted } += 1;
        report(&location, error.as_ref());
    }
    summary
        .dropped
        .extend(Some((Dropped::OtherFile, transcripts.ignored_file_count())).filter(|(_, count)| *count > 0));
    writer.finish()?;
    Ok(summary)
}
