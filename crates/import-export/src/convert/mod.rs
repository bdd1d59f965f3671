//! What the converters `ucs` and `chats` share.
//!
//! | Module | Purpose |
//! |---|---|
//! | `journal` | Builds the events of a finished conversation |
//! | `userdata` | Contact attributes and userdata, within a conversation's limits |
//! | `tables` | Opens CSV files and workbooks; reads the list of agents |

pub(crate) mod journal;
pub(crate) mod tables;
pub(crate) mod userdata;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};

use holdfast_domain::contact::{IdentifierKind, ParseWarning, SharedNumbers};
use holdfast_domain::session::event::EventKind;
use holdfast_text::normalize::fold_name;
use sha2::{Digest as _, Sha256};

use crate::ImportedRecord;
use crate::archive::ArchiveError;

/// The most unmapped agents, and shared customer numbers, that a summary names.
const UNMAPPED_MAX: usize = 100;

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
    InvalidCharacters,
    UnjoinedSender,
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
            Self::InvalidCharacters => {
                "characters that are invalid in the source (they appear as U+FFFD; see --encoding)"
            }
            Self::UnjoinedSender => "senders who never joined (their events are the system's)",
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
    /// The first of the source's agents who have no sign-in name.
    pub unmapped_agents: BTreeSet<String>,
    /// Identifiers that a spreadsheet seems to have changed.
    pub doubtful_identifiers: BTreeMap<(IdentifierKind, ParseWarning), u64>,
    /// The first of the customer numbers that occur with many email addresses.
    pub shared_numbers: BTreeSet<String>,
}

impl Summary {
    pub(crate) fn count_dropped(&mut self, kind: Dropped) {
        *self.dropped.entry(kind).or_default() += 1;
    }

    pub(crate) fn track_shared_number(&mut self, conversation: &ImportedRecord, shared: &mut SharedNumbers) {
        if let Some(EventKind::Created(init)) = conversation.events.first().map(|event| &event.kind)
            && let Some((number, email)) =
                init.contact_attributes.get("customer").zip(init.contact_attributes.get("email"))
            && shared.add(&fold_name(number), &fold_name(email))
            && self.shared_numbers.len() < UNMAPPED_MAX
        {
            self.shared_numbers.insert(holdfast_spreadsheet::shorten(number));
        }
    }

    pub(crate) fn add(&mut self, other: Self) {
        other.dropped.into_iter().for_each(|(kind, count)| *self.dropped.entry(kind).or_default() += count);
        other
            .doubtful_identifiers
            .into_iter()
            .for_each(|(kind, count)| *self.doubtful_identifiers.entry(kind).or_default() += count);
        let room = UNMAPPED_MAX.saturating_sub(self.unmapped_agents.len());
        let new: Vec<String> =
            other.unmapped_agents.difference(&self.unmapped_agents).take(room).cloned().collect();
        self.unmapped_agents.extend(new);
    }
}

/// Why a conversion cannot start or continue.
#[derive(Debug, thiserror::Error)]
pub enum ConvertError {
    #[error("{}: {problem}", path.display())]
    Input { path: PathBuf, problem: String },
    #[error(transparent)]
    Archive(#[from] ArchiveError),
}

pub(crate) fn input_error(path: &Path, problem: impl ToString) -> ConvertError {
    ConvertError::Input { path: path.to_owned(), problem: problem.to_string() }
}

/// A UUID of version 8 that depends only on these names. Such ids are stored, so this must never change.
pub(crate) fn hashed_id(names: &[&[u8]]) -> [u8; 16] {
    let digest = Sha256::digest(names.join(&0));
    let mut id: [u8; 16] = std::array::from_fn(|index| digest[index]);
    (id[6], id[8]) = (id[6] & 0x0f | 0x80, id[8] & 0x3f | 0x80);
    id
}
