//! Stops a worker before its shard is released (rule 13).

use std::time::Duration;

use holdfast_base::types::JournalId;
use holdfast_runtime::oneshot;
use holdfast_shard_api::Delivery;

use super::journal::{Journals, OpenJournal};
use super::{Completion, Worker};

impl Worker {
    /// Ends streams with "resume", accepts and opens nothing more, and lets in-flight writes finish.
    /// Undecided requests get no response, and are retried at the next owner.
    pub(super) fn begin_stop(
        &mut self,
        journals: &mut Journals,
        done: oneshot::Sender<()>,
        timeout: Duration,
    ) {
        self.stopping = Some(done);
        let draining = self.begin_draining(journals);
        let late = self.services.runtime.sleep(timeout.saturating_add(draining));
        self.spawn_completion(async move {
            late.await;
            Completion::StopTimedOut
        });
        self.inbox.close();
        self.recovery_waiters.clear();
        self.unopened_journals.clear();
        journals.cancel_loading();
        Self::disconnect_followers(journals);
        journals.all_open().for_each(|journal| journal.held_inputs.clear());
    }

    /// Tells all followers to resume, which they do at the next owner.
    pub(super) fn disconnect_followers(journals: &mut Journals) {
        for journal in journals.all_open() {
            for follower in journal.followers.drain(..) {
                follower.mailbox.put(match journal.id {
                    JournalId::Session(session) => Delivery::Ended { session, resume: true },
                    JournalId::Agent(..) => Delivery::AgentEnded,
                });
            }
        }
    }

    pub(super) fn is_stopped(&self, journals: &mut Journals) -> bool {
        let is_done = |journal: &mut OpenJournal| {
            journal.is_all_published() && !(self.is_draining && journal.has_unrecorded_request())
        };
        self.stopping.is_some() && (self.has_stop_timed_out || journals.all_open().all(is_done))
    }
}
