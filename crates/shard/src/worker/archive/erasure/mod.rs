//! The owner's part of an erasure (protocol rules E1 to E6). The conversation counts as loading until its marker
//! is stored, so that nothing is created, imported or archived under its id in the meantime.

mod serve;
mod steps;
mod writes;

use holdfast_base::types::{JournalId, Seq};
use holdfast_domain::session::{Rejection, Session};
use holdfast_runtime::oneshot;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messages::ErasureOrder;
use holdfast_store::erasure::Marker;

use self::steps::{Erasure, MarkedErasure};
pub(in crate::worker) use self::writes::BackgroundWrites;
use super::write_until_stored;
use crate::worker::journal::{JournalState, Journals, OpenJournal, PendingInput, Stage};
use crate::worker::{Completion, JournalKey, QUEUE_FULL_ERROR, Worker};

const CONCURRENT_ERASURES_MAX: usize = 32;

type ErasureReply = oneshot::Sender<Result<Marker, RequestError>>;

pub(in crate::worker) struct ErasureStep {
    id: JournalId,
    reply: ErasureReply,
    phase: Phase,
}

enum Phase {
    /// The marker is stored, or the erasure has not begun.
    Marked(Result<Box<MarkedErasure>, RequestError>),
    Cleared(Result<Marker, RequestError>),
}

impl Worker {
    /// Starts an erasure, unless the journal is in use.
    pub(in crate::worker) fn erase(&mut self, journals: &mut Journals, order: ErasureOrder) {
        let ErasureOrder { request, reply } = order;
        let id = request.journal.clone();
        let is_quarantined = match self.reserve_for_erasure(journals, &id) {
            Ok(is_quarantined) => is_quarantined,
            Err(error) => return drop(reply.send(Err(error))),
        };
        if let (JournalId::Session(session), true) = (&id, is_quarantined) {
            self.pending_gauges.remove_session(*session);
        }
        self.running_erasures.insert(id.clone());
        let erasure =
            Erasure { services: self.services.clone(), writes: self.background_writes.clone(), request };
        self.spawn_completion(async move {
            let phase = Phase::Marked(erasure.store_marker(is_quarantined).await.map(Box::new));
            Completion::Erasure(Box::new(ErasureStep { id, reply, phase }))
        });
    }

    /// Makes a conversation's inputs wait, and returns whether it was quarantined. An agent's inputs need not
    /// wait, because they go to a later day.
    fn reserve_for_erasure(&mut self, journals: &mut Journals, id: &JournalId) -> Result<bool, RequestError> {
        if self.running_erasures.len() >= CONCURRENT_ERASURES_MAX || self.running_erasures.contains(id) {
            return Err(QUEUE_FULL_ERROR);
        }
        let key = JournalKey::of(id);
        if let JournalId::Agent(..) = id {
            let is_current = journals.get_open(&key).is_some_and(|journal| journal.id == *id);
            return if is_current { Err(Rejection::SessionOpen.into()) } else { Ok(false) };
        }
        let waiting = match journals.get(&key) {
            None => None,
            Some(JournalState::Queued(_) | JournalState::Loading(_)) => return Err(QUEUE_FULL_ERROR),
            Some(JournalState::Open(journal)) => Some(self.abandon_quarantined(journal)?),
        };
        let is_quarantined = waiting.is_some();
        self.unload(journals, &key);
        journals.reload(key, waiting.unwrap_or_default());
        Ok(is_quarantined)
    }

    /// Withdraws a quarantined conversation from everything that refers to it, and returns its waiting inputs.
    /// Any other journal must first leave memory by itself.
    fn abandon_quarantined(&self, journal: &mut OpenJournal) -> Result<Vec<PendingInput>, RequestError> {
        let is_quarantined = journal.gauge.is_quarantined();
        let is_leaving =
            journal.stage != Stage::Active || !is_quarantined && journal.window.last_seq() == Seq(0);
        if !is_leaving && !is_quarantined {
            return Err(Rejection::SessionOpen.into());
        }
        if is_leaving
            || !journal.writes_in_flight.is_empty()
            || !journal.is_all_published()
            || journal.is_searching_id
        {
            return Err(QUEUE_FULL_ERROR);
        }
        if let JournalId::Session(session) = journal.id {
            self.withdraw_requests_except(journal, session, &[]);
            self.services.overviews.record_session(self.shard, self.epoch, &Session::new(session));
        }
        Self::end_streams(journal, false);
        Ok(std::mem::take(&mut journal.held_inputs).into())
    }

    pub(in crate::worker) fn on_erasure_step(&mut self, journals: &mut Journals, step: ErasureStep) {
        let ErasureStep { id, reply, phase } = step;
        if matches!((&phase, &id), (Phase::Marked(_), JournalId::Session(_))) {
            self.reload_after_marker(journals, JournalKey::of(&id));
        }
        let result = match phase {
            Phase::Marked(Ok(prepared)) => {
                return self.spawn_completion(async move {
                    let phase = Phase::Cleared(prepared.delete_content().await);
                    Completion::Erasure(Box::new(ErasureStep { id, reply, phase }))
                });
            }
            Phase::Marked(Err(error)) => Err(error),
            Phase::Cleared(result) => result,
        };
        self.running_erasures.remove(&id);
        // The caller may have stopped waiting.
        let _ = reply.send(result);
    }

    /// Loads the conversation even if no input waits: the active list or a wake-up may have named it while it
    /// counted as loading.
    fn reload_after_marker(&mut self, journals: &mut Journals, key: JournalKey) {
        if let Some(waiting) = journals.finish_loading(&key).filter(|_| self.stopping.is_none()) {
            journals.queue(key.clone(), waiting);
            self.load(journals, key, None, None);
        }
    }

    /// The journal has a marker: rejects the waiting inputs, and takes it off the shard's lists.
    pub(in crate::worker) fn on_marker_found(
        &mut self,
        journals: &mut Journals,
        id: JournalId,
        marker: Marker,
        waiting: Vec<PendingInput>,
    ) {
        self.delete_wakeups(&id, None);
        self.unlist_erased(id.clone(), marker);
        for input in waiting {
            match (&id, input) {
                (JournalId::Session(session), PendingInput::Session(input)) => {
                    self.serve_erased(*session, input);
                }
                // An agent's inputs go to a later day, which is found by name.
                (_, input) => self.deliver(journals, JournalKey::of(&id), input),
            }
        }
    }

    /// Deletes an erased journal's active-list rows. The marker is stored again first, because its writer may
    /// have failed before it reached a quorum (rule 16).
    pub(in crate::worker) fn unlist_erased(&mut self, id: JournalId, marker: Marker) {
        if self.active_list.unended_rows(&id).is_empty() {
            return;
        }
        let positions = self.active_list.flag_ending(&id);
        let list_deletes = self.list_deletes(&id, positions);
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        self.spawn_completion(async move {
            write_until_stored(&*rows, &*runtime, vec![marker.put(&id)]).await;
            write_until_stored(&*rows, &*runtime, list_deletes).await;
            Completion::Archived(id, None)
        });
    }
}
