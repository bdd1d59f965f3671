//! Retention, legal holds, erasure requests and certificates of Holdfast.
//!
//! Workspace dependencies: `audit` and the layers up to `history`. Start at `job/`.
//!
//! Any node serves the API through [`Privacy`]. Only the [`PrivacyJob`] deletes, and only what it has first
//! committed to the row that also orders the holds. Whatever cannot be read is kept.
//!
//! | Module | Purpose |
//! |---|---|
//! | `api` | The JSON of the routes |
//! | `rows` | The rows of the table `privacy` |
//! | `hold_list` | Stores holds, and caches them |
//! | `holds` | Places and releases holds, and decides what they cover |
//! | `contact_holds` | The changes to contacts that a hold forbids |
//! | `related` | Reads threads, merges and forwards |
//! | `forwards` | Keeps the links of forwards and their sources after one has expired |
//! | `requests` | Previews, accepts and lists erasure requests; exports and restores them |
//! | `retention` | When a period takes effect; status and estimates |
//! | `certificate` | Signs and verifies certificates |
//! | `export_file` | The file of `holdfast erasure export` |
//! | `job` | Runs requests and retention passes |

pub mod api;
pub mod certificate;
mod contact_holds;
mod error;
pub mod export_file;
mod forwards;
mod hold_list;
mod holds;
mod job;
mod orphaned_holds;
mod related;
mod requests;
mod retention;
mod rows;
mod text;

use std::sync::Arc;

pub use contact_holds::ContactHolds;
pub use error::PrivacyError;
use futures_util::{StreamExt, stream};
pub use hold_list::HoldCache;
// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_base::codec;
use holdfast_base::types::Time;
use holdfast_shard_api::background::JournalSource;
use holdfast_store::contacts::{ContactReader, Hasher};
pub use job::{EmailSelector, JobEvent, JobPorts, PrivacyJob};
pub use orphaned_holds::ContactAdditions;
pub use requests::{RestoreMode, Restored};
pub use rows::{fuzz_rows as fuzz_row, has_decisions, request_to_repeat};

/// Reads or erasures that one operation has in flight.
const CONCURRENCY: usize = 16;

const HOUR_MS: u64 = 3_600_000;
const DAY_MS: u64 = 24 * HOUR_MS;

type Result<T, E = PrivacyError> = std::result::Result<T, E>;

/// Who asks for a change.
#[derive(Clone, Copy, Debug)]
pub struct Requester<'a> {
    /// Such as `agent:ann`.
    pub name: &'a str,
    /// The idempotency key. The id of the new hold or request is derived from it and the name.
    pub idempotency_key: &'a str,
}

/// Holds, erasure requests and the state of retention. It checks no permissions.
#[derive(Clone)]
pub struct Privacy {
    source: Arc<dyn JournalSource>,
    secret: [u8; 32],
    cache: HoldCache,
}

impl Privacy {
    /// `secret` is the store's secret.
    #[must_use]
    pub fn new(source: Arc<dyn JournalSource>, secret: &[u8; 32]) -> Self {
        Self { source, secret: *secret, cache: HoldCache::default() }
    }

    fn now(&self) -> Time {
        self.source.runtime().now()
    }

    fn contacts(&self) -> ContactReader {
        ContactReader::new(self.source.rows(), self.source.center(), Hasher::new(&self.secret))
    }

    /// The email channels that may have emails of a conversation on this channel. For a web chat, all may.
    fn mailboxes_of(&self, channel: Option<&str>) -> Vec<String> {
        let center = self.source.center();
        let mailboxes = center.configured_channels().filter(|(_, it)| it.mailbox().is_some());
        mailboxes.map(|(name, _)| name.clone()).filter(|name| channel.is_none_or(|it| it == name)).collect()
    }

    /// Until the backfill has finished, some conversations of a contact are not linked to it.
    async fn require_backfill(&self) -> Result<()> {
        let is_finished = self.contacts().backfill().await?.is_some_and(|backfill| backfill.has_linked_all());
        if is_finished { Ok(()) } else { Err(PrivacyError::BackfillRunning) }
    }
}

async fn concurrently<T>(futures: Vec<impl Future<Output = T>>) -> Vec<T> {
    stream::iter(futures).buffered(CONCURRENCY).collect().await
}

/// Like [`concurrently`], but fails with the first error.
async fn try_concurrently<T>(futures: Vec<impl Future<Output = Result<T>>>) -> Result<Vec<T>> {
    futures_util::TryStreamExt::try_collect(stream::iter(futures).buffered(CONCURRENCY)).await
}
