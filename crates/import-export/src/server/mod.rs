//! A node's side of export and import. Any node serves it, and keeps no state between requests.
//!
//! | Module | Purpose |
//! |---|---|
//! | `runs` | Ties each request to a run that the audit log has recorded |
//! | `stored` | Reads a record in its stored form |
//! | `export` | The pages of each section |
//! | `import` | Decides and stores each kind of entry |

mod export;
mod import;
mod runs;
mod stored;

use std::sync::Arc;

use holdfast_base::types::file::FileId;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_domain::session::event::EventKind;
use holdfast_privacy::{Privacy, PrivacyError};
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_shard_api::{BoxFuture, RequestError, StaffRouter};
use holdfast_store::addresses::{AddressBook, AddressError};
use holdfast_store::contacts::Hasher;
use holdfast_store::reading::{EndProof, end_proof};
use holdfast_store::rows::{ReadError, Rows, WriteError, WriteRejection};
pub use import::Options;

use crate::ImportedRecord;

const CONCURRENT_ENTRIES: usize = 32;

/// A node's file store.
pub trait FileStore: Send + Sync {
    fn exists(&self, session: SessionId, key: u128) -> BoxFuture<Result<bool, RecordsError>>;

    fn max_file_size(&self) -> u64;
}

/// Why a request failed. An import may have stored some of its entries.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecordsError {
    /// A retry may succeed.
    #[error("temporarily unavailable: {0}")]
    Unavailable(String),
    #[error("the store is full")]
    StoreFull,
    #[error("the cursor is invalid")]
    InvalidCursor,
    #[error("earlier conversations are still being linked to contacts")]
    BackfillRunning,
}

/// An uploaded file that a record names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedFile {
    pub bytes: u64,
    /// When it is to be deleted, or was removed from the conversation.
    pub expires_at: Option<Time>,
}

/// Exports and imports through one node. It is cheap to create.
pub struct RecordsService {
    router: Arc<dyn StaffRouter>,
    source: Arc<dyn JournalSource>,
    rows: Arc<dyn Rows>,
    hasher: Hasher,
    privacy: Privacy,
    files: Option<Box<dyn FileStore>>,
}

impl RecordsService {
    /// The caller checks the role.
    #[must_use]
    pub fn new(router: Arc<dyn StaffRouter>, files: Option<Box<dyn FileStore>>) -> Self {
        let source = router.journals();
        let secret = router.secret();
        let privacy = Privacy::new(source.clone(), &secret);
        Self { rows: source.rows(), hasher: Hasher::new(&secret), router, source, privacy, files }
    }

    /// The file, if this conversation's record names it.
    pub async fn file(&self, session: SessionId, id: FileId) -> Result<Option<NamedFile>, RecordsError> {
        Ok(self.load_outline(session).await?.and_then(|outline| self.named_file(&outline, id)))
    }

    /// The name under which this conversation's record shares the file.
    pub async fn file_name(&self, session: SessionId, id: FileId) -> Result<Option<String>, RecordsError> {
        Ok(self.load_outline(session).await?.and_then(|outline| outline.file_name(id).cloned()))
    }

    async fn load_outline(&self, session: SessionId) -> Result<Option<ImportedRecord>, RecordsError> {
        let journal = JournalId::Session(session);
        let Some(EndProof::Record(head)) = end_proof(&*self.rows, &journal).await? else { return Ok(None) };
        Ok(stored::read_outline(&*self.rows, session, head.part_count).await?)
    }

    fn named_file(&self, conversation: &ImportedRecord, id: FileId) -> Option<NamedFile> {
        let (shared, _, bytes) = conversation.files().find(|(_, named, _)| *named == id)?;
        let center = self.router.center();
        let keep = |service: &str| center.services.get(service)?.files.as_ref()?.keep;
        let expiries = conversation.events.iter().filter_map(|event| match &event.kind {
            EventKind::Created(init) => Some(shared.at.plus(keep(&init.service)?)),
            EventKind::FileDeleted { file_seq, .. } if *file_seq == shared.seq => Some(event.at),
            _ => None,
        });
        Some(NamedFile { bytes, expires_at: expiries.min() })
    }

    fn now(&self) -> Time {
        self.source.runtime().now()
    }

    fn address_book(&self) -> AddressBook {
        AddressBook::new(self.rows.clone(), self.hasher.clone())
    }

    async fn has_file(&self, session: SessionId, file: FileId) -> Result<bool, RecordsError> {
        match &self.files {
            Some(files) => files.exists(session, file.key).await,
            None => Ok(false),
        }
    }
}

/// The id of a journal's entry. The days of one agent share the part before the slash.
fn entry_id(id: &JournalId) -> String {
    match id {
        JournalId::Session(session) => session.to_string(),
        JournalId::Agent(agent, run) => format!("{}/{run}", agent.0),
    }
}

macro_rules! unavailable {
    ($($error:ty),+) => {$(
        impl From<$error> for RecordsError {
            fn from(error: $error) -> Self {
                Self::Unavailable(error.to_string())
            }
        }
    )+};
}

unavailable!(ReadError, SourceError, AddressError, PrivacyError, holdfast_audit::StoreError);

impl From<RequestError> for RecordsError {
    fn from(error: RequestError) -> Self {
        if error == RequestError::StoreFull { Self::StoreFull } else { Self::Unavailable(error.to_string()) }
    }
}

impl From<WriteError> for RecordsError {
    fn from(error: WriteError) -> Self {
        if error == WriteError::Rejected(WriteRejection::Full) {
            Self::StoreFull
        } else {
            Self::Unavailable(error.to_string())
        }
    }
}
