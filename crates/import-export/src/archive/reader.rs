//! Reads an archive one entry at a time. A damaged line costs only its own entry.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};

use sha2::{Digest as _, Sha256};

use super::line::{self, LINE_BYTES_MAX, PartPosition};
use super::manifest::{FileName, ListedFile, MANIFEST, Manifest, PARTIAL_MANIFEST};
use super::{ArchiveError, hex};
use crate::conversation::{ImportedRecord, InvalidJournal};
use crate::entry::{ENTRY_BYTES_MAX, Entry, Kind};

const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";
/// Some Windows tools append it to a file.
const DOS_EOF_MARK: &[u8] = b"\x1a";

/// A complete archive.
pub struct Archive {
    pub directory: PathBuf,
    pub manifest: Manifest,
}

/// A line that cannot be used, or a problem with a whole file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}{}: {reason}", line.map(|line| format!(", line {line}")).unwrap_or_default())]
pub struct Damage {
    pub file: FileName,
    pub line: Option<u64>,
    pub reason: String,
}

/// An entry and its first line.
pub struct LocatedEntry {
    pub line: u64,
    pub entry: Entry,
}

impl Archive {
    /// Reads the manifest.
    pub fn open(directory: &Path) -> Result<Self, ArchiveError> {
        let directory = directory.to_owned();
        match Manifest::read(&directory.join(MANIFEST))? {
            Some(manifest) => Ok(Self { directory, manifest }),
            None if directory.join(PARTIAL_MANIFEST).exists() => Err(ArchiveError::Incomplete(directory)),
            None => Err(ArchiveError::NoManifest(directory)),
        }
    }

    /// The entries of one of its files.
    #[must_use]
    pub fn entries(&self, listed: &ListedFile) -> Entries {
        let mut entries = Entries {
            listed: listed.clone(),
            input: None,
            line: 0,
            partial_entry: None,
            ready: VecDeque::new(),
            complete_count: 0,
            damaged_count: 0,
            is_skipping: false,
            checksum: Sha256::new(),
        };
        match open(&self.directory.join(listed.name.to_string())) {
            Ok(input) => entries.input = Some(input),
            Err(error) => entries.report(None, format!("the file cannot be read: {error}")),
        }
        entries
    }
}

/// All conversations of an archive, in memory. Any damage is an error.
pub fn read_conversations(directory: &Path) -> Result<Vec<ImportedRecord>, ArchiveError> {
    let archive = Archive::open(directory)?;
    let mut conversations = Vec::<ImportedRecord>::new();
    for located in archive.manifest.files.iter().flat_map(|file| archive.entries(file)) {
        let entry = located?.entry;
        if entry.kind == Kind::Conversation {
            let read = ImportedRecord::decode(&entry.body().map_err(InvalidJournal::from)?)?;
            let continues = entry.piece().is_some_and(|piece| piece.number > 1);
            match conversations.last_mut().filter(|last| continues && last.id == read.id) {
                Some(last) => last.events.extend(read.events),
                None => conversations.push(read),
            }
        }
    }
    Ok(conversations)
}

fn open(path: &Path) -> io::Result<BufReader<File>> {
    let mut input = BufReader::with_capacity(64 << 10, File::open(path)?);
    if let [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [b'{', 0, ..] | [0, b'{', ..] = input.fill_buf()? {
        return Err(io::Error::other("it was converted to UTF-16; use the original, or save it as UTF-8"));
    }
    Ok(input)
}

/// The entries of a file, and its damage, in the order of the lines.
pub struct Entries {
    listed: ListedFile,
    /// `None` after the end.
    input: Option<BufReader<File>>,
    line: u64,
    /// An entry that lacks further parts, and the number of its latest part.
    partial_entry: Option<(LocatedEntry, u32)>,
    ready: VecDeque<Result<LocatedEntry, Damage>>,
    complete_count: u64,
    damaged_count: u64,
    /// Whether the remaining parts of a damaged entry may follow.
    is_skipping: bool,
    checksum: Sha256,
}

impl Iterator for Entries {
    type Item = Result<LocatedEntry, Damage>;

    fn next(&mut self) -> Option<Self::Item> {
        while self.ready.is_empty() {
            match read_line(self.input.as_mut()?, LINE_BYTES_MAX) {
                Ok(Some(line)) => self.accept(&line),
                Ok(None) => self.end(),
                Err(error) => {
                    self.input = None;
                    self.report(None, format!("the file cannot be read after line {}: {error}", self.line));
                }
            }
        }
        self.ready.pop_front()
    }
}

impl Entries {
    fn accept(&mut self, line: &[u8]) {
        self.line += 1;
        if line.len() > LINE_BYTES_MAX {
            return self.skip_damaged(format!("the line is longer than {} MiB", LINE_BYTES_MAX >> 20));
        }
        let line = trim_line(line);
        if line.is_empty() {
            return;
        }
        match line::parse(line) {
            Ok((entry, part, checksum)) => {
                self.checksum.update(checksum);
                self.assemble(entry, part);
            }
            Err(reason) => self.skip_damaged(reason),
        }
    }

    fn assemble(&mut self, entry: Entry, part: PartPosition) {
        let continues = |(first, latest): &mut (LocatedEntry, u32)| {
            (first.entry.kind, &first.entry.id, latest.checked_add(1))
                == (entry.kind, &entry.id, Some(part.number))
        };
        let located = if let Some((mut located, _)) = self.partial_entry.take_if(continues) {
            located.entry.data.extend(entry.data);
            located
        } else if part.number == 1 {
            self.abandon_partial();
            LocatedEntry { line: self.line, entry }
        } else if self.is_skipping {
            return;
        } else {
            return self.skip_damaged(format!(
                "the line before this part of {} is missing",
                entry.id.escape_debug()
            ));
        };
        self.is_skipping = false;
        if located.entry.data.len() > ENTRY_BYTES_MAX {
            self.skip_damaged(format!("the entry is larger than {} MiB", ENTRY_BYTES_MAX >> 20));
        } else if part.is_last {
            self.complete_count += 1;
            self.ready.push_back(Ok(located));
        } else {
            self.partial_entry = Some((located, part.number));
        }
    }

    /// Reports the current line, and drops the entry that it may belong to.
    fn skip_damaged(&mut self, reason: String) {
        (self.partial_entry, self.is_skipping) = (None, true);
        self.report(Some(self.line), reason);
    }

    fn abandon_partial(&mut self) {
        if let Some((LocatedEntry { line, entry }, _)) = self.partial_entry.take() {
            self.report(Some(line), format!("the last part of {} is missing", entry.id.escape_debug()));
        }
    }

    fn end(&mut self) {
        self.input = None;
        self.abandon_partial();
        let found = self.complete_count + self.damaged_count;
        let expected = self.listed.entries;
        if found < expected || self.complete_count > expected {
            self.report(None, format!("the file has {found} entries, but the manifest lists {expected}"));
        } else if self.damaged_count == 0 && hex(&self.checksum.clone().finalize()) != self.listed.checksum {
            self.report(None, "the file's lines differ from those that the manifest lists".to_owned());
        }
    }

    fn report(&mut self, line: Option<u64>, reason: String) {
        self.damaged_count += 1;
        self.ready.push_back(Err(Damage { file: self.listed.name, line, reason }));
    }
}

/// A line without the spaces and marks that editors add.
pub(crate) fn trim_line(line: &[u8]) -> &[u8] {
    let line = line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line);
    line.strip_suffix(DOS_EOF_MARK).unwrap_or(line).trim_ascii()
}

/// The next line without its ending, which is LF, CRLF or CR. Of an overlong line it keeps only enough to show
/// that.
pub(crate) fn read_line(input: &mut impl BufRead, max_bytes: usize) -> io::Result<Option<Vec<u8>>> {
    let mut line = Vec::new();
    loop {
        let buffered = input.fill_buf()?;
        if buffered.is_empty() {
            return Ok((!line.is_empty()).then_some(line));
        }
        let end = buffered.iter().position(|byte| matches!(byte, b'\n' | b'\r'));
        let length = end.unwrap_or(buffered.len());
        let ending = end.map(|end| buffered[end]);
        line.extend_from_slice(&buffered[..length.min(max_bytes + 1 - line.len())]);
        input.consume(length + usize::from(end.is_some()));
        if ending == Some(b'\r') && input.fill_buf()?.first() == Some(&b'\n') {
            input.consume(1);
        }
        if ending.is_some() {
            return Ok(Some(line));
        }
    }
}
