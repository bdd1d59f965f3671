//! Reads changed conversations and items, and replaces their documents.

use std::sync::Arc;

use futures_util::future::join_all;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::contact::ExternalItem;
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_store::changes::{Change, ChangeState, ListEntry, Subject};
use holdfast_store::contacts::{ContactReader, Hasher};
use parking_lot::Mutex;

use crate::indexer::document::item_document;
use crate::indexer::handle::run_blocking;
use crate::indexer::streamed::scan_document;
use crate::indexer::text::phone_terms;
use crate::{Document, Id, IndexError, Writer};

const CONCURRENT_READS: usize = 8;

/// Content that is collected before it is passed to the writer.
const COLLECTED_BYTES_MAX: usize = 2 << 20;

/// Milliseconds for which an owner is asked again if it returns fewer events than were announced. After a
/// restore, those events may never come.
const SHORT_JOURNAL_WAIT_MS: u64 = 600_000;

/// The writer and its sources. Only blocking threads lock the writer.
pub struct Applier {
    pub source: Arc<dyn JournalSource>,
    pub hasher: Hasher,
    writer: Arc<Mutex<Option<Writer>>>,
}

/// A subject whose document may be out of date.
pub struct Job {
    id: Id,
    subject: Subject,
    /// The announcement; `None` during a rebuild.
    pub change: Option<Change>,
}

/// What a batch of jobs did.
#[derive(Default)]
pub struct BatchOutcome {
    pub has_changed: bool,
    pub needs_purge: bool,
    pub deferred_jobs: Vec<Job>,
    pub defer_reason: Option<String>,
}

/// What the writer needs besides the content.
#[derive(Clone)]
pub struct BatchContext {
    pub cutoff: Time,
    /// The progress before this batch, for a commit in the middle of it.
    pub payload: String,
}

enum Content {
    Conversation { document: Document, service: String, is_archived: bool },
    Item(ExternalItem),
    Gone,
}

struct Update {
    id: Id,
    content: Content,
    /// Replaces the document even if its version is unchanged.
    is_forced: bool,
}

impl Job {
    /// `None` for an agent's journal.
    pub fn from_change(change: Change) -> Option<Self> {
        Self::new(change.subject.clone(), Some(change))
    }

    pub(crate) fn from_listed(listed: ListEntry) -> Option<Self> {
        Self::new(listed.subject, None)
    }

    fn new(subject: Subject, change: Option<Change>) -> Option<Self> {
        let id = match &subject {
            Subject::Journal(JournalId::Session(session)) => session.0,
            Subject::Item(item) => item.0.to_be_bytes(),
            Subject::Journal(JournalId::Agent(..)) => return None,
        };
        Some(Self { id, subject, change })
    }

    fn has_state(&self, state: ChangeState) -> bool {
        self.change.as_ref().is_some_and(|change| change.state == state)
    }

    /// Whether the index may lack the change. A conversation's state follows from its events.
    fn is_needed(&self, writer: &Writer) -> Result<bool, IndexError> {
        let Some(change) = &self.change else { return Ok(true) };
        Ok(match change.state {
            ChangeState::Open | ChangeState::Archived => writer.version(&self.id)? < Some(change.seq.0),
            ChangeState::Item | ChangeState::Redacted | ChangeState::Erased => true,
        })
    }

    /// Whether the owner returned less than was announced, as an evicted one can.
    fn lacks_events(&self, content: &Content, now: Time) -> bool {
        let (Some(change), Content::Conversation { document, is_archived, .. }) = (&self.change, content)
        else {
            return false;
        };
        document.version < change.seq.0 && !is_archived && now.since(change.at) < SHORT_JOURNAL_WAIT_MS
    }
}

impl Applier {
    pub(crate) fn new(source: Arc<dyn JournalSource>, secret: &[u8; 32]) -> Self {
        Self { source, hasher: Hasher::new(secret), writer: Arc::default() }
    }

    /// Runs work with the place of the writer, on a blocking thread.
    pub async fn with_writer_slot<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Option<Writer>) -> Result<T, IndexError> + Send + 'static,
    ) -> Result<T, IndexError> {
        let slot = self.writer.clone();
        run_blocking(&*self.source.runtime(), move || work(&mut slot.lock())).await
    }

    /// Runs work with the open writer, on a blocking thread.
    pub async fn with_writer<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Writer) -> Result<T, IndexError> + Send + 'static,
    ) -> Result<T, IndexError> {
        self.with_writer_slot(|slot| {
            work(slot.as_mut().ok_or_else(|| std::io::Error::other("it is closed"))?)
        })
        .await
    }

    /// Brings the documents of these subjects up to date.
    pub async fn apply(&self, jobs: Vec<Job>, batch: BatchContext) -> Result<BatchOutcome, IndexError> {
        let mut jobs = self.with_writer(|writer| needed_jobs(jobs, writer)).await?.into_iter().peekable();
        let mut outcome = BatchOutcome::default();
        let mut updates = Vec::new();
        let mut bytes = 0;
        while jobs.peek().is_some() {
            self.source.yield_to_chats().await;
            let group: Vec<Job> = jobs.by_ref().take(CONCURRENT_READS).collect();
            let results = join_all(group.iter().map(|job| self.read(job))).await;
            if results.iter().filter(|result| matches!(result, Err(SourceError::Unavailable(_)))).count()
                == CONCURRENT_READS
            {
                // Each further read would probably wait for its timeout too.
                outcome.deferred_jobs.extend(jobs.by_ref());
            }
            for (job, result) in group.into_iter().zip(results) {
                let update = outcome.record(job, result, self.source.runtime().now());
                bytes += update.as_ref().map_or(0, |update| update.content.approx_bytes());
                updates.extend(update);
            }
            if bytes >= COLLECTED_BYTES_MAX || jobs.peek().is_none() {
                let updates = std::mem::take(&mut updates);
                let batch = batch.clone();
                let center = self.source.center();
                let written =
                    self.with_writer(move |writer| write_all(writer, updates, &batch, &center)).await?;
                outcome.has_changed |= written.has_changed;
                outcome.needs_purge |= written.needs_purge;
                bytes = 0;
            }
        }
        Ok(outcome)
    }

    async fn read(&self, job: &Job) -> Result<Content, SourceError> {
        let content = match &job.subject {
            Subject::Journal(_) if job.has_state(ChangeState::Erased) => None,
            Subject::Journal(_) => {
                let id = SessionId(job.id);
                let read = if job.has_state(ChangeState::Open) {
                    self.source.scan_open(id)
                } else {
                    self.source.scan(id)
                };
                let Some(scan) = read.await? else { return Ok(Content::Gone) };
                let document = scan_document(&*self.source, &scan).await?;
                let service = scan.state.service().to_owned();
                Some(Content::Conversation { document, service, is_archived: scan.is_archived })
            }
            // An erased item is read too, because its id can be used again.
            Subject::Item(id) => {
                let contacts =
                    ContactReader::new(self.source.rows(), self.source.center(), self.hasher.clone());
                contacts.item(*id).await?.map(Content::Item)
            }
        };
        Ok(content.unwrap_or(Content::Gone))
    }
}

impl BatchOutcome {
    fn record(&mut self, job: Job, result: Result<Content, SourceError>, now: Time) -> Option<Update> {
        let is_forced = job.has_state(ChangeState::Redacted) || job.has_state(ChangeState::Erased);
        self.needs_purge |= is_forced;
        let reason = match result {
            Ok(content) if !job.lacks_events(&content, now) => {
                return Some(Update { id: job.id, content, is_forced });
            }
            Ok(_) => "the owner returned fewer events than were announced".to_owned(),
            Err(SourceError::Unavailable(reason)) => reason,
            Err(error @ SourceError::Unreadable(_)) => {
                tracing::warn!(session = %SessionId(job.id), %error, "a conversation cannot be indexed");
                // The old document may hold the text that was removed.
                return is_forced.then_some(Update { id: job.id, content: Content::Gone, is_forced });
            }
        };
        self.defer_reason = Some(reason);
        self.deferred_jobs.push(job);
        None
    }
}

impl Content {
    fn approx_bytes(&self) -> usize {
        match self {
            Self::Conversation { document, .. } => {
                let values = document.keys.iter().map(|(_, value)| value);
                let texts = document.text.iter().chain(&document.restricted_text).chain(values);
                texts.map(|text| size_of::<String>() + text.len()).sum()
            }
            Self::Item(item) => size_of::<ExternalItem>() + item.text.as_ref().map_or(0, String::len),
            Self::Gone => 0,
        }
    }
}

fn needed_jobs(jobs: Vec<Job>, writer: &Writer) -> Result<Vec<Job>, IndexError> {
    jobs.into_iter().filter_map(|job| job.is_needed(writer).map(|is| is.then_some(job)).transpose()).collect()
}

fn write_all(
    writer: &mut Writer,
    updates: Vec<Update>,
    batch: &BatchContext,
    center: &Center,
) -> Result<BatchOutcome, IndexError> {
    let mut outcome = BatchOutcome::default();
    for update in updates {
        let is_gone = matches!(update.content, Content::Gone);
        let has_changed = write(writer, update, batch.cutoff, center)?;
        outcome.has_changed |= has_changed;
        outcome.needs_purge |= has_changed && is_gone;
        if writer.needs_commit() {
            writer.commit(&batch.payload)?;
        }
    }
    Ok(outcome)
}

/// Returns whether the index has changed.
fn write(writer: &mut Writer, update: Update, cutoff: Time, center: &Center) -> Result<bool, IndexError> {
    let indexed = writer.version(&update.id)?;
    let (document, service, is_current) = match update.content {
        Content::Gone => return writer.delete(&update.id),
        Content::Item(item) => (item_document(&item), None, indexed == Some(item.content_hash)),
        Content::Conversation { document, service, .. } => {
            let is_current = indexed >= Some(document.version);
            (document, Some(service), is_current)
        }
    };
    if document.time < cutoff.0 {
        return writer.delete(&update.id);
    }
    if is_current && !update.is_forced {
        return Ok(false);
    }
    writer.put(&document, &phone_terms(center, service.as_deref()))?;
    Ok(true)
}
