//! The contact directory: the only writer of contact rows. It runs beside the worker of a fixed shard, in the
//! same task, so it starts after the fences are stored and ends before the shard is released. It keeps
//! nothing in memory that the store lacks. `docs/protocol.md` gives its rules.
//!
//! | Module | Purpose |
//! |---|---|
//! | `locks` | Makes requests that share an identifier, a session or a contact run in turn |
//! | `writing` | Stamps, and the order in which rows are stored |
//! | `selection` | Finds or creates the contact for a set of identifiers |
//! | `links` | Identifies a conversation |
//! | `corrections` | The move that a value learned after linking can cause |
//! | `departures` | Moves a conversation to another contact, or withdraws its values |
//! | `tags` | Tags and edits, with their sources |
//! | `ranking` | Sends changed tags to the contact's open conversations |
//! | `changes` | Edits, notes, merges, splits and items |
//! | `import` | Contacts and links from another store |
//! | `erasure` | Unlinks erased conversations, and erases contacts |
//! | `survivors` | Finds another contact for a conversation that an erasure leaves |
//! | `backfill` | Links the records that were created below level 3 |
//! | `prefixes` | The rows that find contacts by prefix, and their backfill |

mod backfill;
mod blocks;
mod changes;
mod corrections;
mod departures;
mod erasure;
mod import;
mod links;
mod locks;
mod prefixes;
mod ranking;
mod selection;
mod survivors;
mod tags;
#[cfg(test)]
pub(crate) mod tests;
mod writing;

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::task::Poll;

use futures_util::future::join3;
use futures_util::stream::{FuturesUnordered, StreamExt};
use holdfast_base::types::ContactId;
use holdfast_domain::contact::{ContactError, ContactRequest, DirectoryResponse, ErasureResult};
use holdfast_runtime::mpsc;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::contacts::ToDirectory;
use holdfast_store::journal::Epoch;
use holdfast_store::rows::{FenceState, ReadError, WriteRejection};
use parking_lot::Mutex;

use self::locks::StripedLocks;
use crate::fence::FenceChecks;
use crate::services::NodeServices;

/// Requests that run or wait for a lock. Further ones wait in the inbox.
const IN_FLIGHT_MAX: usize = 128;

/// Why a request did not succeed.
#[derive(Debug, thiserror::Error)]
enum Failure {
    #[error(transparent)]
    Rejected(#[from] ContactError),
    #[error(transparent)]
    Read(#[from] ReadError),
    /// A row was written in a later epoch, or too often in this one.
    #[error("a contact row has a stamp that this directory cannot exceed")]
    Superseded,
    #[error("a conversation did not receive its contact's tags: {0}")]
    RetagFailed(RequestError),
}

impl Failure {
    /// The error for a caller that must retry.
    fn unknown_outcome(&self) -> RequestError {
        tracing::debug!(error = %self, "a request to the contact directory failed");
        RequestError::Unknown
    }
}

type DirectoryResult<T> = Result<T, Failure>;

/// The directory of one epoch.
pub struct Directory {
    services: NodeServices,
    fence_checks: FenceChecks,
    epoch: Epoch,
    /// Locks on sessions and identifiers. A request takes them before any lock on contacts.
    subject_locks: StripedLocks,
    contact_locks: StripedLocks,
    decision_count: AtomicU64,
    in_flight: AtomicUsize,
    logged_placeholders: Mutex<VecDeque<ContactId>>,
}

impl Directory {
    /// The directory of a shard that was just granted.
    #[must_use]
    pub fn new(services: NodeServices, fence_checks: FenceChecks, epoch: Epoch) -> Self {
        Self {
            services,
            fence_checks,
            epoch,
            subject_locks: StripedLocks::new(),
            contact_locks: StripedLocks::new(),
            decision_count: AtomicU64::new(0),
            in_flight: AtomicUsize::new(0),
            logged_placeholders: Mutex::default(),
        }
    }

    /// Serves requests and runs the backfill until it is dropped. Dropping it ends every request without a
    /// response, and the callers retry at the next owner.
    pub async fn run(self, inbox: mpsc::Receiver<ToDirectory>) -> Infallible {
        join3(self.serve(inbox), self.backfill_prefixes(), self.backfill()).await;
        std::future::pending().await
    }

    async fn serve(&self, mut inbox: mpsc::Receiver<ToDirectory>) {
        let mut running = FuturesUnordered::new();
        std::future::poll_fn(|cx| {
            loop {
                while running.len() < IN_FLIGHT_MAX
                    && let Poll::Ready(Some(request)) = inbox.poll_recv(cx)
                {
                    running.push(self.respond(request));
                }
                self.in_flight.store(running.len(), Ordering::Relaxed);
                if !matches!(running.poll_next_unpin(cx), Poll::Ready(Some(()))) {
                    return Poll::<()>::Pending;
                }
            }
        })
        .await;
    }

    async fn respond(&self, ToDirectory { request, reply }: ToDirectory) {
        if reply.is_closed() {
            return;
        }
        // Erasure frees space, so it may use the reserve.
        let is_erasure = matches!(
            request,
            ContactRequest::Unlink(_) | ContactRequest::Erase(_) | ContactRequest::Withdraw(_)
        );
        let result = match self.services.rows.input_rejection() {
            Some(WriteRejection::Full) if is_erasure => self.perform_confirmed(&request).await,
            Some(WriteRejection::Full) => Err(RequestError::StoreFull),
            Some(WriteRejection::Busy) => {
                holdfast_metrics::count_shed("store");
                Err(RequestError::Busy { retry_ms: holdfast_base::limits::RESEND_INTERVAL_MS })
            }
            Some(WriteRejection::Closing) => Err(RequestError::Closing),
            None => self.perform_confirmed(&request).await,
        };
        // The caller may have stopped waiting.
        let _ = reply.send(result);
    }

    /// Performs a request. Even a rejection is disclosed only after a clean fence check.
    async fn perform_confirmed(&self, request: &ContactRequest) -> Result<DirectoryResponse, RequestError> {
        let began = self.services.runtime.monotonic_nanos();
        let outcome = match self.perform(request).await {
            Ok(outcome) => outcome,
            Err(Failure::Rejected(error)) => DirectoryResponse::Rejected(error),
            Err(failure) => return Err(failure.unknown_outcome()),
        };
        if self.fence_checks.check_now() != Some(FenceState::Clean) {
            self.fence_checks.wait_for_clean(self.fence_checks.request()).await;
        }
        self.retag_after(request, &outcome).await.map_err(|failure| failure.unknown_outcome())?;
        if matches!(outcome, DirectoryResponse::Identified(_)) {
            let took = std::time::Duration::from_nanos(
                self.services.runtime.monotonic_nanos().saturating_sub(began),
            );
            holdfast_metrics::contacts().identify_seconds.observe(took.as_secs_f64());
        }
        Ok(outcome)
    }

    async fn perform(&self, request: &ContactRequest) -> DirectoryResult<DirectoryResponse> {
        match request {
            ContactRequest::Identify(identify) => {
                self.identify(identify).await.map(DirectoryResponse::Identified)
            }
            ContactRequest::Import(import) => self.import(import).await.map(DirectoryResponse::Imported),
            ContactRequest::Change(change) => self.change(change).await.map(DirectoryResponse::Written),
            ContactRequest::Unlink(session) => {
                self.unlink(*session).await.map(|()| DirectoryResponse::Erased(ErasureResult::default()))
            }
            ContactRequest::Withdraw(conversation) => self
                .withdraw_values(conversation)
                .await
                .map(|()| DirectoryResponse::Erased(ErasureResult::default())),
            ContactRequest::Redact(redacted) => {
                self.redact(redacted).await.map(|()| DirectoryResponse::Erased(ErasureResult::default()))
            }
            ContactRequest::Erase(erasure) => {
                self.erase_contact(erasure).await.map(DirectoryResponse::Erased)
            }
        }
    }

    /// The next position in the order of decisions. The caller holds the locks of its decision.
    fn next_decision_position(&self) -> u128 {
        (u128::from(self.epoch.0) << 64) | u128::from(self.decision_count.fetch_add(1, Ordering::Relaxed))
    }
}
