//! Converts the chat transcripts of a Genesys Universal Contact Server (UCS) into an archive.
//!
//! | Module | Purpose |
//! |---|---|
//! | `source` | Streams transcripts from a folder or a CSV export; reads the list of agents |
//! | `xml` | Decodes and parses one transcript |
//! | `userdata` | Contact attributes and userdata, within a conversation's limits |
//! | `events` | Turns a transcript into events |

mod events;
mod source;
mod userdata;
mod xml;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fmt;
use std::path::{Path, PathBuf};

use holdfast_base::text::normalize::fold;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_conversation::contact::{Doubt, IdentifierKind, SharedNumbers};
use holdfast_conversation::session::event::EventKind;
use holdfast_spreadsheet::{Encoding, SheetError};
use sha2::{Digest as _, Sha256};

pub use self::source::read_agents;
use self::source::{Found, Source};
use crate::archive::{ArchiveError, ArchiveWriter, Origin, Render};
use crate::{Conversation, Invalid};

/// The most unmapped agents, and shared customer numbers, that a summary names.
const UNMAPPED_MAX: usize = 100;

/// How transcripts are converted.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The service that the conversations belong to.
    pub service: String,
    /// Sign-in names by `personId`.
    pub agents: BTreeMap<String, AgentId>,
    /// Userdata is dropped if its key contains `token` or one of these, in any case.
    pub drop_data: Vec<String>,
    /// The encoding of a CSV file, and of XML files that declare none.
    pub encoding: Option<Encoding>,
    /// Adds a readable copy of the events to the archive.
    pub render: Option<Render>,
}

/// Something that a transcript has and its conversation lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dropped {
    Typing,
    EmptyMessage,
    FileContent,
    SecretData,
    HiddenData,
    ExcessData,
    EventAttributes,
    DamagedIdentifier,
    ExcessText,
    Characters,
    Sender,
    UnknownElement,
    OtherFile,
    Placeholder,
}

impl fmt::Display for Dropped {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Typing => "typing notices",
            Self::EmptyMessage => "empty messages",
            Self::FileContent => "contents of shared files (the names are kept)",
            Self::SecretData => "userdata keys that contain `token` or a --drop-data text",
            Self::HiddenData => "userdata keys of direct or supervisor-only events",
            Self::ExcessData => "userdata keys beyond the limits of a conversation",
            Self::EventAttributes => "event attributes",
            Self::DamagedIdentifier => "identifiers in scientific notation",
            Self::Placeholder => "identifiers that are placeholders, such as n/a or 0",
            Self::ExcessText => "ends of oversized names and notices",
            Self::Characters => {
                "characters that are invalid in the source (they appear as U+FFFD; see --encoding)"
            }
            Self::Sender => "senders who never joined (their events are the system's)",
            Self::UnknownElement => "unknown elements, and repeated joins and leaves",
            Self::OtherFile => "files whose names do not end in .xml",
        })
    }
}

/// What a conversion did.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub converted: u64,
    pub failed: u64,
    pub dropped: BTreeMap<Dropped, u64>,
    /// The first of the `personId` values that have no sign-in name.
    pub unmapped_agents: BTreeSet<String>,
    /// Identifiers that a spreadsheet seems to have changed.
    pub doubts: BTreeMap<(IdentifierKind, Doubt), u64>,
    /// The first of the customer numbers that occur with many email addresses.
    pub shared_numbers: BTreeSet<String>,
}

impl Summary {
    fn count(&mut self, what: Dropped) {
        *self.dropped.entry(what).or_default() += 1;
    }

    fn check_number(&mut self, conversation: &Conversation, shared: &mut SharedNumbers) {
        if let Some(EventKind::Created(init)) = conversation.events.first().map(|event| &event.what)
            && let Some((number, email)) = init.contact.get("customer").zip(init.contact.get("email"))
            && shared.add(&fold(number), &fold(email))
            && self.shared_numbers.len() < UNMAPPED_MAX
        {
            self.shared_numbers.insert(holdfast_spreadsheet::shorten(number));
        }
    }

    fn add(&mut self, other: Self) {
        other.dropped.into_iter().for_each(|(what, count)| *self.dropped.entry(what).or_default() += count);
        other.doubts.into_iter().for_each(|(what, count)| *self.doubts.entry(what).or_default() += count);
        let room = UNMAPPED_MAX.saturating_sub(self.unmapped_agents.len());
        let new: Vec<String> =
            other.unmapped_agents.difference(&self.unmapped_agents).take(room).cloned().collect();
        self.unmapped_agents.extend(new);
    }
}

/// Why one transcript was not converted.
#[derive(Debug, thiserror::Error)]
pub enum TranscriptError {
    #[error("cannot read it: {0}")]
    Io(#[from] std::io::Error),
    #[error("it is empty")]
    Empty,
    #[error("it is larger than {} MiB", xml::BYTES_MAX >> 20)]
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
    Invalid(#[from] Invalid),
}

/// Why a conversion cannot start or continue.
#[derive(Debug, thiserror::Error)]
pub enum ConvertError {
    #[error("{}: {problem}", path.display())]
    Input { path: PathBuf, problem: String },
    #[error(transparent)]
    Archive(#[from] ArchiveError),
}

/// The id of the conversation with this Genesys `sessionId`. It never changes, so that a rerun adds only new
/// chats and respects erasures.
#[must_use]
pub fn session_id(genesys: &str) -> SessionId {
    let digest = Sha256::new().chain_update(b"ucs\0").chain_update(genesys).finalize();
    let mut id: [u8; 16] = std::array::from_fn(|index| digest[index]);
    // A UUID of version 8.
    (id[6], id[8]) = (id[6] & 0x0f | 0x80, id[8] & 0x3f | 0x80);
    SessionId(id)
}

/// Converts one XML file. The summary lists what was dropped.
pub fn convert_transcript(
    file: &[u8],
    settings: &Settings,
) -> Result<(Conversation, Summary), TranscriptError> {
    convert_found(Found { xml: xml::decode(file, settings.encoding)?, contact: BTreeMap::new() }, settings)
}

fn convert_found(found: Found, settings: &Settings) -> Result<(Conversation, Summary), TranscriptError> {
    let mut summary = Summary::default();
    found.xml.matches(char::REPLACEMENT_CHARACTER).for_each(|_| summary.count(Dropped::Characters));
    let transcript = xml::parse(&found.xml, &mut summary)?;
    let conversation = events::conversation(transcript, found.contact, settings, &mut summary);
    Ok((conversation, summary))
}

/// Converts a folder of XML files, one such file or a CSV export into an archive in `out`. `report` gets each
/// transcript's place in the source, and its error if it is skipped.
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
        writer = writer.rendering(render);
    }
    let (mut summary, mut seen) = (Summary::default(), HashSet::new());
    let mut shared = SharedNumbers::default();
    for (place, found) in std::iter::once(first).chain(&mut transcripts) {
        let error = match found.and_then(|found| convert_found(found, settings)) {
            Ok((conversation, _)) if seen.contains(&conversation.id) => Some(TranscriptError::Duplicate),
            Ok((conversation, details)) => match writer.add(&conversation) {
                Ok(()) => {
                    seen.insert(conversation.id);
                    summary.add(details);
                    summary.check_number(&conversation, &mut shared);
                    None
                }
                Err(ArchiveError::Invalid(why)) => Some(why.into()),
                Err(error) => return Err(error.into()),
            },
            Err(error) => Some(error),
        };
        *if error.is_some() { &mut summary.failed } else { &mut summary.converted } += 1;
        report(&place, error.as_ref());
    }
    summary
        .dropped
        .extend(Some((Dropped::OtherFile, transcripts.other_files())).filter(|(_, count)| *count > 0));
    writer.finish()?;
    Ok(summary)
}
