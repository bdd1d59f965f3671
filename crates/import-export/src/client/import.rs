//! Sends an archive to a node, to be imported or compared.

use std::collections::BTreeMap;
use std::fmt;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesOrdered;
use holdfast_base::types::SessionId;
use holdfast_base::types::file::FileId;
use holdfast_domain::session::event::EventKind;

use super::{Node, Observer, TransferError};
use crate::ImportedRecord;
use crate::api::{BATCH_ENTRIES_MAX, Batch, EntryResult, FILE_EXPIRED_DETAIL, Outcome};
use crate::archive::{Archive, Entries, FileName, ListedFile, LocatedEntry, Origin};
use crate::body::JournalBody;
use crate::entry::{Entry, Kind, Section};

const BATCH_FLUSH_BYTES: usize = 1 << 20;
const CONCURRENT_BATCHES: usize = 3;
/// Entries that are named for one cause. Further ones are only counted.
const NAMED_PER_CAUSE_MAX: u64 = 20;
const TRACKED_CAUSES_MAX: usize = 1_000;
const SOURCE_ID_KEYS: [&str; 2] = ["import.id", "ucs.session_id"];
const CONFLICT_REMEDY: &str = "\
A conversation in conflict keeps its stored copy. If --agents, --files or --drop-data differ from its first \
import, convert with the earlier options. If it has changed in the other system, give it a new id in the \
input to add the new version beside the old one.";

/// Why an archive is sent. The node's run decides whether anything is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Import,
    DryRun,
    /// Whatever an import would add or change is a problem.
    Compare,
}

/// The totals of one import or comparison.
#[derive(Debug)]
pub struct ImportReport {
    purpose: Purpose,
    pub outcomes: BTreeMap<(Kind, Outcome), u64>,
    /// Files that were uploaded, or that the node lacks.
    pub files: u64,
    pub masked: u64,
    pub past_keep: u64,
    /// Damaged lines and files.
    pub damaged: u64,
    /// These, and all other reasons to report a failure.
    pub problems: u64,
    causes: BTreeMap<String, u64>,
    is_converted: bool,
    /// Files of added conversations whose content the converter did not have.
    deleted_files: u64,
    /// Files of added conversations that are older than `files.keep`.
    expired_files: u64,
}

/// An entry's result, with the problems of its files.
struct EntryOutcome {
    line: u64,
    kind: Kind,
    id: String,
    result: EntryResult,
    file_problems: Vec<String>,
    /// The conversation, if it comes from another system.
    converted_record: Option<ImportedRecord>,
    has_more_pieces: bool,
}

/// Combines the results of a conversation's pieces, so that it is reported once.
#[derive(Default)]
struct PieceCombiner(Option<EntryOutcome>);

impl PieceCombiner {
    /// Takes the next result, and returns those that are complete.
    fn add(&mut self, mut outcome: EntryOutcome) -> [Option<EntryOutcome>; 2] {
        if let Some(earlier) =
            self.0.take_if(|earlier| earlier.id == outcome.id && earlier.kind == outcome.kind)
        {
            outcome.result.masked |= earlier.result.masked;
            let has_failed = matches!(earlier.result.outcome, Outcome::Conflict | Outcome::Rejected);
            if has_failed || outcome.result.outcome == Outcome::Unchanged {
                outcome.line = earlier.line;
                (outcome.result.outcome, outcome.result.detail) =
                    (earlier.result.outcome, earlier.result.detail);
            }
        }
        let unfinished = self.finish();
        self.0 = Some(outcome);
        [unfinished, self.0.take_if(|outcome| !outcome.has_more_pieces)]
    }

    /// The conversation that still lacks pieces, if there is one.
    fn finish(&mut self) -> Option<EntryOutcome> {
        self.0.take().map(|outcome| EntryOutcome {
            result: Outcome::Rejected.with_detail("its last piece is missing"),
            ..outcome
        })
    }
}

struct Import<'a, N> {
    node: &'a N,
    archive: &'a Archive,
    observer: &'a dyn Observer,
    purpose: Purpose,
}

/// Sends all files of the archive in order.
pub async fn import(
    node: &impl Node,
    archive: &Archive,
    purpose: Purpose,
    observer: &dyn Observer,
) -> Result<ImportReport, TransferError> {
    let outcomes = BTreeMap::new();
    let causes = BTreeMap::new();
    let mut report = ImportReport {
        purpose,
        outcomes,
        files: 0,
        masked: 0,
        past_keep: 0,
        damaged: 0,
        problems: 0,
        causes,
        is_converted: archive.manifest.origin == Origin::Converted,
        deleted_files: 0,
        expired_files: 0,
    };
    for file in &archive.manifest.files {
        Import { node, archive, observer, purpose }.import_file(file, &mut report).await?;
    }
    for (cause, count) in report.causes.iter().filter(|(_, count)| **count > NAMED_PER_CAUSE_MAX) {
        observer.report_problem(&format!("{} more: {cause}", count - NAMED_PER_CAUSE_MAX));
    }
    Ok(report)
}

impl<N: Node> Import<'_, N> {
    async fn import_file(&self, file: &ListedFile, report: &mut ImportReport) -> Result<(), TransferError> {
        let is_ordered = matches!(
            file.name.section,
            Section::Holds | Section::Accounts | Section::AgentDays | Section::Erasures
        );
        let mut entries = self.archive.entries(file);
        let mut running = FuturesOrdered::new();
        let mut pieces = PieceCombiner::default();
        loop {
            let (batch, bytes) = self.next_batch(&mut entries, report);
            let is_last = batch.is_empty();
            let has_piece = batch.iter().any(|located| located.entry.piece().is_some());
            if !is_last {
                running.push_back(self.send(file.name, batch));
            }
            // Nothing more is read while a very large entry is in memory.
            let is_alone = is_last || is_ordered || has_piece || bytes > 4 * BATCH_FLUSH_BYTES;
            while running.len() >= if is_alone { 1 } else { CONCURRENT_BATCHES } {
                let outcome = running.next().await.transpose()?.unwrap_or_default();
                self.observer.advance(&file.name.to_string(), outcome.len() as u64);
                let complete = outcome.into_iter().flat_map(|outcome| pieces.add(outcome)).flatten();
                complete.for_each(|outcome| report.add(file.name, outcome, self.observer));
            }
            if is_last {
                pieces.finish().into_iter().for_each(|outcome| report.add(file.name, outcome, self.observer));
                return Ok(());
            }
        }
    }

    fn next_batch(&self, entries: &mut Entries, report: &mut ImportReport) -> (Vec<LocatedEntry>, usize) {
        let mut batch = Vec::new();
        let mut bytes = 0;
        while batch.len() < BATCH_ENTRIES_MAX && bytes < BATCH_FLUSH_BYTES {
            match entries.next() {
                Some(Ok(located)) => {
                    bytes += located.entry.data.len() + located.entry.id.len();
                    batch.push(located);
                }
                Some(Err(damage)) => {
                    (report.damaged, report.problems) = (report.damaged + 1, report.problems + 1);
                    self.observer.report_problem(&damage.to_string());
                }
                None => break,
            }
        }
        (batch, bytes)
    }

    async fn send(
        &self,
        name: FileName,
        batch: Vec<LocatedEntry>,
    ) -> Result<Vec<EntryOutcome>, TransferError> {
        let (lines, entries): (Vec<_>, _) =
            batch.into_iter().map(|LocatedEntry { line, entry }| (line, entry)).unzip();
        let batch = Batch { entries };
        let results = self.node.import(&batch).await?;
        if results.len() != lines.len() {
            return Err(TransferError::Node("the node did not return a result for each entry".to_owned()));
        }
        let mut outcome = Vec::new();
        for ((line, entry), result) in lines.into_iter().zip(batch.entries).zip(results) {
            let converted = self.converted_record(&entry);
            let mut file_problems = Vec::new();
            for file in &result.missing_files {
                let predicted =
                    result.detail.lines().find_map(|line| line.strip_prefix(file)?.strip_prefix(": "));
                let problem = self.send_file(name, &entry.id, file, predicted).await?;
                let shown = converted.as_ref().and_then(|it| it.file_name(FileId::parse(file)?));
                let shown = shown.map(|name| format!("the file {name:?} in ")).unwrap_or_default();
                file_problems.extend(problem.map(|problem| shown + &problem));
            }
            let continues = entry.piece().is_some_and(|piece| !piece.is_last);
            outcome.push(EntryOutcome {
                line,
                kind: entry.kind,
                id: entry.id,
                result,
                file_problems,
                converted_record: converted,
                has_more_pieces: continues,
            });
        }
        Ok(outcome)
    }

    fn converted_record(&self, entry: &Entry) -> Option<ImportedRecord> {
        if self.archive.manifest.origin != Origin::Converted || entry.kind != Kind::Conversation {
            return None;
        }
        ImportedRecord::decode(&entry.body::<JournalBody>().ok()?).ok()
    }

    /// Returns the problem, if there is one. `predicted` is why the node expects to reject the file.
    async fn send_file(
        &self,
        name: FileName,
        session: &str,
        file: &str,
        predicted: Option<&str>,
    ) -> Result<Option<String>, TransferError> {
        let Some((session, file)) = SessionId::parse(session).zip(FileId::parse(file)) else {
            return Ok(Some("the id of the conversation or of a file is invalid".to_owned()));
        };
        let path = name.upload_path(&self.archive.directory, file);
        let problem = match self.purpose {
            Purpose::Compare => Some("the node lacks this file".to_owned()),
            Purpose::Import | Purpose::DryRun if !path.is_file() => {
                Some("the archive lacks this file".to_owned())
            }
            Purpose::Import => self.node.upload((session, file), &path).await?,
            Purpose::DryRun => predicted.map(|why| format!("it would be rejected: {why}")),
        };
        Ok(problem.map(|problem| format!("{}: {problem}", path.display())))
    }
}

impl ImportReport {
    /// The number of entries that the node has examined.
    #[must_use]
    pub fn entry_count(&self) -> u64 {
        self.outcomes.values().sum()
    }

    fn add(&mut self, file: FileName, outcome: EntryOutcome, observer: &dyn Observer) {
        let EntryOutcome { line, kind, id, result, file_problems, converted_record: converted, .. } = outcome;
        let events = || converted.iter().flat_map(|it| &it.events).map(|event| &event.kind);
        if result.outcome == Outcome::Added {
            self.deleted_files +=
                events().filter(|what| matches!(what, EventKind::FileDeleted { .. })).count() as u64;
            self.expired_files +=
                result.detail.lines().filter(|line| line.ends_with(FILE_EXPIRED_DETAIL)).count() as u64;
        }
        *self.outcomes.entry((kind, result.outcome)).or_default() += 1;
        self.files += (result.missing_files.len() - file_problems.len()) as u64;
        self.masked += u64::from(result.masked);
        self.past_keep += u64::from(result.past_keep);
        let cause = match (result.outcome, self.purpose) {
            (Outcome::Conflict | Outcome::Rejected, _) => Some(result.detail),
            (Outcome::Added, Purpose::Compare) => Some("the node lacks it".to_owned()),
            (Outcome::Updated, Purpose::Compare) if result.detail.is_empty() => {
                Some("the archive's copy is newer".to_owned())
            }
            (Outcome::Updated, Purpose::Compare) => Some(result.detail),
            (Outcome::Added | Outcome::Updated | Outcome::Unchanged | Outcome::Erased, _) => None,
        };
        for cause in cause.into_iter().chain(file_problems) {
            self.problems += 1;
            if self.causes.len() < TRACKED_CAUSES_MAX {
                self.causes.entry(cause.clone()).or_default();
            }
            let count = self.causes.get_mut(&cause).map_or(1, |count| {
                *count += 1;
                *count
            });
            if count <= NAMED_PER_CAUSE_MAX {
                let id: String = id.escape_debug().take(80).collect();
                let source = events().next().and_then(source_id);
                let source = source.map(|id| format!(" ({id:?} in the source)")).unwrap_or_default();
                observer.report_problem(&format!(
                    "{file}, line {line}: {} {id}{source}: {cause}",
                    kind.singular_and_plural().0
                ));
            }
        }
    }

    fn label(&self, outcome: Outcome) -> &'static str {
        let (import, dry_run, compare) = match outcome {
            Outcome::Added => ("added", "to add", "missing"),
            Outcome::Updated => ("updated", "to update", "outdated"),
            Outcome::Unchanged => ("unchanged", "unchanged", "equal"),
            Outcome::Erased => ("skipped as erased", "to skip as erased", "erased on the node"),
            Outcome::Conflict => ("in conflict", "in conflict", "different"),
            Outcome::Rejected => ("rejected", "to reject", "not importable"),
        };
        match self.purpose {
            Purpose::Import => import,
            Purpose::DryRun => dry_run,
            Purpose::Compare => compare,
        }
    }
}

fn source_id(first: &EventKind) -> Option<&String> {
    let EventKind::Created(init) = first else { return None };
    SOURCE_ID_KEYS.iter().find_map(|key| init.data.get(*key))
}

impl fmt::Display for ImportReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = BTreeMap::<Kind, Vec<String>>::new();
        for ((kind, outcome), count) in &self.outcomes {
            lines.entry(*kind).or_default().push(format!("{count} {}", self.label(*outcome)));
        }
        for (kind, counts) in lines {
            writeln!(f, "{}: {}", kind.singular_and_plural().1, counts.join(", "))?;
        }
        if self.files > 0 {
            writeln!(f, "Files: {} {}", self.files, self.label(Outcome::Added))?;
        }
        if self.is_converted && self.outcomes.contains_key(&(Kind::Conversation, Outcome::Conflict)) {
            writeln!(f, "{CONFLICT_REMEDY}")?;
        }
        let totals = [
            ("Warning: files that appear as deleted, because the archive lacks them", self.deleted_files),
            ("Warning: files that are not imported, because they are past `files.keep`", self.expired_files),
            ("Conversations in which the node hides more than the archive", self.masked),
            ("Conversations past their service's `keep`, which retention erases", self.past_keep),
            ("Damaged lines or files", self.damaged),
        ];
        totals
            .iter()
            .filter(|(_, count)| *count > 0)
            .try_for_each(|(what, count)| writeln!(f, "{what}: {count}"))
    }
}
