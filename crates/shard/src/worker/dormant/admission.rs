//! Loads the journals whose wake-ups have fired, a bounded number per node at a time. A journal that woke for
//! a delivery keeps its permit until it is dormant again, so overdue retries cannot fill the memory.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use holdfast_base::types::JournalId;
use tokio::sync::OwnedSemaphorePermit;

use crate::worker::journal::{JournalState, Journals};
use crate::worker::{Completion, JournalKey, Worker};

/// The longest that a journal keeps a permit, so that one that stays open does not delay other wake-ups.
const PERMIT_HOLD_MAX: Duration = Duration::from_secs(5);

/// A shard's journals between their wake-up and their return to dormancy.
#[derive(Default)]
pub(crate) struct WokenJournals {
    /// In the order of their wake-ups. No further page of wake-ups is read until it is empty.
    waiting: VecDeque<JournalId>,
    is_requesting: bool,
    permits: BTreeMap<JournalKey, Option<OwnedSemaphorePermit>>,
}

impl WokenJournals {
    pub(crate) fn has_backlog(&self) -> bool {
        !self.waiting.is_empty()
    }

    pub(crate) fn release(&mut self, key: &JournalKey) {
        self.permits.remove(key);
    }
}

impl Worker {
    /// Handles a fired wake-up. Only a journal that is not in memory has to wait for a permit.
    pub(super) fn on_woken(&mut self, journals: &mut Journals, id: JournalId) {
        let key = JournalKey::of(&id);
        match journals.get(&key) {
            None => {
                self.woken.waiting.push_back(id);
                self.request_wake_permit();
            }
            Some(JournalState::Open(_)) => self.confirm_listing(journals, &id),
            Some(JournalState::Queued(_)) => self.load(journals, key, None, None),
            Some(JournalState::Loading(_)) => {}
        }
    }

    fn request_wake_permit(&mut self) {
        if self.woken.has_backlog() && !self.woken.is_requesting {
            self.woken.is_requesting = true;
            let recovery = self.services.recovery.clone();
            self.spawn_completion(async move { Completion::WakePermit(recovery.wake_up_permit().await) });
        }
    }

    pub(crate) fn on_wake_permit(&mut self, journals: &mut Journals, permit: Option<OwnedSemaphorePermit>) {
        self.woken.is_requesting = false;
        if self.stopping.is_some() {
            // The stored wake-ups fire again at the next owner.
            return;
        }
        let Some(id) = self.woken.waiting.pop_front() else { return };
        let key = JournalKey::of(&id);
        if journals.get(&key).is_some() {
            self.on_woken(journals, id);
        } else if self.fired_wakeups.contains_key(&key) {
            self.woken.permits.insert(key.clone(), permit);
            self.load(journals, key.clone(), Some(id), None);
            let expiry = self.services.runtime.sleep(PERMIT_HOLD_MAX);
            self.spawn_completion(async move {
                expiry.await;
                Completion::WakePermitExpired(key)
            });
        }
        self.request_wake_permit();
    }

    /// After a read, releases the permit of a journal that will not become dormant again at once.
    pub(crate) fn release_unneeded_wake_permit(&mut self, journals: &mut Journals, key: &JournalKey) {
        let keeps = match journals.get(key) {
            Some(JournalState::Open(journal)) => {
                journal.session().is_some_and(|session| session.pending_deliveries().next().is_some())
            }
            Some(JournalState::Loading(_)) => true,
            Some(JournalState::Queued(_)) | None => false,
        };
        if !keeps {
            self.woken.release(key);
        }
    }
}
