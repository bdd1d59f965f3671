//! Imports or compares a batch of entries. Every step is idempotent, and a repeated import completes an
//! interrupted one. The data comes from a file, so nothing is stored before it has been decoded and checked.

mod accounts;
mod contacts;
mod conversations;
mod days;
mod difference;
mod erased;
mod pieces;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::types::{JournalId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_shard_api::background::import::{ImportOutcome, RecordImport};
use holdfast_shard_api::request::Request;
use holdfast_store::changes::{self, Change, ChangeState, Subject};
use holdfast_store::rows::WriteRejection;
use holdfast_text::masking::Masks;

use super::{CONCURRENT_ENTRIES, RecordsError, RecordsService};
use crate::InvalidJournal;
use crate::api::{EntryResult, Outcome};
use crate::entry::{ENTRY_BYTES_MAX, Entry, Kind};

const RETRY_DELAYS_MS: [u64; 5] = [10, 50, 200, 500, 1_000];

/// How a batch is imported.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    pub dry_run: bool,
    /// Applies the masking rules of each conversation's service.
    pub mask: bool,
}

enum EntryError {
    /// The cause is in the entry or the configuration.
    Rejected(String),
    Request(RecordsError),
}

impl<E: Into<RecordsError>> From<E> for EntryError {
    fn from(error: E) -> Self {
        Self::Request(error.into())
    }
}

fn rejected(reason: impl ToString) -> EntryError {
    EntryError::Rejected(reason.to_string())
}

type ImportResult = Result<EntryResult, EntryError>;

struct BatchImport<'a> {
    records: &'a RecordsService,
    options: Options,
    center: Arc<Center>,
    /// By service.
    masks: BTreeMap<String, OnceLock<Masks>>,
    followups: Mutex<Followups>,
}

#[derive(Default)]
struct Followups {
    /// The start of each service's oldest conversation, from which retention must read again.
    oldest_by_service: BTreeMap<String, Time>,
    sessions_to_erase: Vec<SessionId>,
}

impl RecordsService {
    /// Returns one result for each entry.
    pub async fn import(
        &self,
        entries: &[Entry],
        options: Options,
    ) -> Result<Vec<EntryResult>, RecordsError> {
        if !options.dry_run && self.rows.input_rejection() == Some(WriteRejection::Full) {
            return Err(RecordsError::StoreFull);
        }
        let center = self.router.center();
        let masks = center.services.keys().map(|name| (name.clone(), OnceLock::new())).collect();
        let import = BatchImport { records: self, options, center, masks, followups: Mutex::default() };
        let mut sequences = BTreeMap::<&str, Vec<usize>>::new();
        for (at, entry) in entries.iter().enumerate() {
            sequences.entry(ordering_key(entry)).or_default().push(at);
        }
        let work: Vec<_> =
            sequences.values().map(|sequence| import.import_in_order(entries, sequence)).collect();
        let done = stream::iter(work).buffer_unordered(CONCURRENT_ENTRIES).try_concat().await;
        if !options.dry_run {
            import.follow_up().await?;
        }
        let results: BTreeMap<usize, EntryResult> = done?.into_iter().collect();
        Ok(results.into_values().collect())
    }
}

/// Entries with the same sequence are imported in turn: the days of one agent, and those that would compete for
/// one compare-and-set.
fn ordering_key(entry: &Entry) -> &str {
    match entry.kind {
        Kind::Hold | Kind::Erasure | Kind::Person | Kind::Password => "",
        Kind::AgentDay | Kind::Erased => entry.id.rsplit_once('/').map_or(&entry.id, |(agent, _)| agent),
        Kind::Contact | Kind::Item | Kind::Conversation | Kind::Audit => &entry.id,
    }
}

impl BatchImport<'_> {
    fn followups(&self) -> MutexGuard<'_, Followups> {
        self.followups.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn follow_up(&self) -> Result<(), RecordsError> {
        let Followups { oldest_by_service: oldest, sessions_to_erase: erased } =
            std::mem::take(&mut *self.followups());
        for (service, oldest) in oldest {
            self.records.privacy.record_import(&service, oldest).await?;
        }
        self.erase_copies(erased).await
    }

    async fn import_in_order(
        &self,
        entries: &[Entry],
        sequence: &[usize],
    ) -> Result<Vec<(usize, EntryResult)>, RecordsError> {
        let (passwords, others): (Vec<_>, Vec<_>) =
            sequence.iter().copied().partition(|at| entries[*at].kind == Kind::Password);
        let mut results = self.import_passwords(entries, &passwords).await?;
        for at in others {
            results.push((at, self.import_with_retries(&entries[at]).await?));
        }
        Ok(results)
    }

    async fn import_with_retries(&self, entry: &Entry) -> Result<EntryResult, RecordsError> {
        let mut pauses = RETRY_DELAYS_MS.into_iter();
        loop {
            let pause = match (self.import_entry(entry).await, pauses.next()) {
                (Ok(result), _) => return Ok(result),
                (Err(EntryError::Rejected(reason)), _) => return Ok(Outcome::Rejected.with_detail(reason)),
                (Err(EntryError::Request(RecordsError::Unavailable(_))), Some(pause)) => pause,
                (Err(EntryError::Request(error)), _) => return Err(error),
            };
            self.records.source.runtime().sleep(Duration::from_millis(pause)).await;
        }
    }

    async fn import_entry(&self, entry: &Entry) -> ImportResult {
        if entry.data.len() > ENTRY_BYTES_MAX {
            return Err(rejected(InvalidJournal::TooLarge));
        }
        // Boxed, so that each entry in flight takes only the memory of its own kind.
        match entry.kind {
            Kind::Conversation => Box::pin(self.import_conversation(decode_body(entry)?)).await,
            Kind::AgentDay => Box::pin(self.import_day(decode_body(entry)?)).await,
            Kind::Erased => Box::pin(self.import_erased(decode_body(entry)?)).await,
            Kind::Contact => Box::pin(self.import_contact(decode_body(entry)?)).await,
            Kind::Item => Box::pin(self.import_item(decode_body(entry)?)).await,
            Kind::Person => Box::pin(self.import_person(decode_body(entry)?)).await,
            Kind::Hold | Kind::Erasure => Box::pin(self.import_privacy_record(&entry.data)).await,
            Kind::Audit => Box::pin(self.import_audit_entry(&entry.data)).await,
            Kind::Password => Err(rejected(InvalidJournal::WrongKind)),
        }
    }

    /// Has the owner store a record. Returns the result if it did not.
    async fn store_record(&self, requests: Vec<RecordImport>) -> Result<Option<EntryResult>, EntryError> {
        for request in requests {
            match self.records.router.send(Request::Import(Box::new(request))).await?.into_imported()? {
                ImportOutcome::Stored => {}
                ImportOutcome::Erased => return Ok(Some(Outcome::Erased.into())),
                ImportOutcome::Open => return Ok(Some(Outcome::Conflict.with_detail(IN_USE_DETAIL))),
                // The next attempt compares the two.
                ImportOutcome::Exists => {
                    return Err(
                        RecordsError::Unavailable("the record was stored concurrently".to_owned()).into()
                    );
                }
            }
        }
        Ok(None)
    }

    /// Tells statistics and search about a record. An interrupted import may not have, so every import does.
    async fn announce(&self, id: JournalId, event_count: usize, unit: &str) -> Result<(), EntryError> {
        let subject = Subject::Journal(id);
        let seq = Seq(event_count as u64);
        let change =
            Change { at: Time(0), subject, seq, state: ChangeState::Archived, unit: unit.to_owned() };
        let rows = &*self.records.rows;
        let runtime = self.records.source.runtime();
        if self.options.dry_run || changes::try_announce(rows, &*runtime, change).await {
            return Ok(());
        }
        Err(RecordsError::Unavailable("a change row was not stored".to_owned()).into())
    }
}

const IN_USE_DETAIL: &str = "this store has an open conversation with its id, or the agent is at work";

fn decode_body<T: holdfast_base::codec::Row<holdfast_base::codec::Store>>(
    entry: &Entry,
) -> Result<T, EntryError> {
    entry.body().map_err(|error| rejected(InvalidJournal::from(error)))
}
