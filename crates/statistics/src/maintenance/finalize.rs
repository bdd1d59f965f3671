//! Erasure has the maintenance task store a journal's final rows first, so that no report total changes. Both
//! run on the same node.

use std::collections::BTreeSet;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::types::JournalId;
use holdfast_runtime::{Runtime, mpsc, oneshot, watch};

const WAITING_REQUESTS_MAX: usize = 4;
/// The longest wait for the task, which may be in a pass or unable to write.
const FINALIZE_TIMEOUT: Duration = Duration::from_secs(30);

/// The task responds with the journals that it has finalized.
pub(super) struct Request {
    pub journals: Vec<JournalId>,
    pub response: oneshot::Sender<BTreeSet<JournalId>>,
    /// Counts in [`WaitingErasures`] until the request is dropped.
    _waiting: watch::Receiver<()>,
}

#[derive(Clone, Default)]
pub(super) struct WaitingErasures(watch::Sender<()>);

impl WaitingErasures {
    /// Whether a request is queued or being served.
    pub fn any(&self) -> bool {
        self.0.receiver_count() > 0
    }
}

/// Sends requests to this node's [`super::MaintenanceTask`].
#[derive(Clone)]
pub struct Finalizer {
    requests: mpsc::Sender<Request>,
    runtime: Arc<dyn Runtime>,
    pub(super) waiting: WaitingErasures,
}

impl Finalizer {
    pub(super) fn new(runtime: Arc<dyn Runtime>) -> (Self, mpsc::Receiver<Request>) {
        let (requests, receiver) = mpsc::channel(WAITING_REQUESTS_MAX);
        (Self { requests, runtime, waiting: WaitingErasures::default() }, receiver)
    }

    /// Has the task store the rows of archived journals, even if the feed or the backfill has not reached
    /// them. Returns those whose rows are stored, or that have none because they do not count or cannot be
    /// read.
    pub async fn finalize(self, journals: Vec<JournalId>) -> BTreeSet<JournalId> {
        let (response, finalized) = oneshot::channel();
        let request = Request { journals, response, _waiting: self.waiting.0.subscribe() };
        if request.journals.is_empty() || self.requests.try_send(request).is_err() {
            return BTreeSet::new();
        }
        match select(pin!(finalized), self.runtime.sleep(FINALIZE_TIMEOUT)).await {
            Either::Left((Ok(finalized), _)) => finalized,
            Either::Left((Err(_), _)) | Either::Right(_) => BTreeSet::new(),
        }
    }
}
