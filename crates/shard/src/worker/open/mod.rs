//! Rules 5 to 8: reads and adopts a journal, and claims it once that is needed. Nothing is disclosed before
//! the claim is stored and checked.

mod list;
mod replay;

use futures_util::future::Either;
use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq};
use holdfast_config_store::former::FormerLookup;
use holdfast_domain::session::input::Act;
use holdfast_history::reading::{self, HeldBefore, OpenedJournal};
use holdfast_shard_api::messages::ToSession;
use holdfast_store::journal::adopt::{AdoptOutcome, JournalRows, adopt};
use holdfast_store::journal::claim;
use holdfast_store::journal::window::{PublishWindow, WriteProgress};
use holdfast_store::rows::{Batch, ReadError, Rows};
pub(super) use list::Relisting;

use super::journal::{JournalState, Journals, Machine, OpenJournal, PendingInput, WriteInFlight};
use super::{Completion, JournalKey, Worker, shed_request};
use crate::services::overload::RequestClass;
use crate::services::recovery::RecoveryPermit;

impl Worker {
    /// Whether the input starts a conversation, or is a channel's event for a dormant one, and will come again.
    /// The retry of a creation that is in memory gets its original result.
    fn is_deferrable(&self, input: &PendingInput, is_open: bool) -> bool {
        let PendingInput::Session(ToSession::Act(_, request, _)) = input else { return false };
        let is_event = matches!(request.act, Act::ReceiveChannelEvent(_));
        !is_open
            && (is_event || request.act.session_init().is_some())
            && !self.is_sent_only_once(&request.act)
    }

    /// Whether a rejection would lose the act, because its provider gives up within seconds.
    pub(super) fn is_sent_only_once(&self, act: &Act) -> bool {
        let Act::ReceiveChannelEvent(event) = act else { return false };
        let center = self.services.centers.current();
        center.channels.get(&event.channel).is_some_and(|channel| !channel.kind().redelivers())
    }

    /// Passes an input to its journal, and loads the journal first if necessary.
    pub(super) fn deliver(&mut self, journals: &mut Journals, key: JournalKey, input: PendingInput) {
        // Before the journal is read, so that a rejection costs the store nothing.
        if self.is_deferrable(&input, matches!(journals.get(&key), Some(JournalState::Open(_))))
            && let Err(error) = self.services.overload.admit(RequestClass::New)
        {
            return input.reject(error);
        }
        // When an owner fails, all followers of its sessions arrive here at once. Their journals wait for a
        // permit, so that senders are not delayed by them.
        let is_urgent =
            if self.is_recovering() { !input.is_from_reconnect() } else { !input.is_attach_only() };
        match journals.get(&key) {
            Some(JournalState::Open(journal)) => {
                let last = journal.window.last_seq();
                self.on_input(journal, input);
                // Publishing new events sets the timer, and no deadline can take effect before that.
                if journal.window.last_seq() == last || journal.wake_at.is_none() {
                    self.after_change(journal);
                }
                return;
            }
            Some(JournalState::Loading(waiting) | JournalState::Queued(waiting)) => {
                if waiting.len() >= limits::SESSION_WAITING_INPUTS_MAX {
                    return input.reject(shed_request("session_queue"));
                }
                waiting.push(input);
            }
            None => {
                journals.queue(key.clone(), vec![input]);
                if !is_urgent {
                    let permit = self.follower_permit();
                    return self.spawn_completion(async move { Completion::QueuedPermit(key, permit.await) });
                }
            }
        }
        if is_urgent {
            self.load(journals, key, None, None);
        }
    }

    /// Reads a journal, unless it is already loading or open. `listed_id` is its id in the active list or a
    /// wake-up, which includes the day of an agent.
    pub(super) fn load(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        listed_id: Option<JournalId>,
        permit: Option<RecoveryPermit>,
    ) {
        let archived = self.likely_archived_id(journals, &key);
        if !journals.start_loading(&key) {
            return;
        }
        self.opening_count += 1;
        holdfast_metrics::shard().sessions_loaded.inc();
        let rows = self.services.rows.clone();
        let recovery = self.services.recovery.clone();
        // Reads with a permit are paced, and nobody waits for them.
        let operation = permit.is_none().then(|| self.services.overload.begin_operation());
        self.spawn_completion(async move {
            let _operation = operation;
            let reading = match archived {
                Some(id) => Either::Left(reading::open_record_or_journal(&*rows, id)),
                None => Either::Right(read_journal(&*rows, &key, listed_id.clone())),
            };
            let read = match permit {
                Some(permit) => recovery.open_journal(permit, reading).await,
                None => reading.await,
            };
            Completion::Opened(key, listed_id, read)
        });
    }

    /// The id of a conversation that is not on the active list and that callers only want to read.
    fn likely_archived_id(&self, journals: &mut Journals, key: &JournalKey) -> Option<JournalId> {
        let (JournalKey::Session(session), Some(JournalState::Queued(waiting))) = (key, journals.get(key))
        else {
            return None;
        };
        let id = JournalId::Session(*session);
        let is_read = waiting.iter().all(|input| !input.is_change() && !input.is_attach_only());
        (is_read && self.has_read_list && self.active_list.positions(&id).is_empty()).then_some(id)
    }

    pub(super) fn on_opened(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        listed: Option<JournalId>,
        result: Result<OpenedJournal, ReadError>,
    ) {
        self.opening_count -= 1;
        let Some(waiting) = journals.finish_loading(&key) else { return self.open_next_listed() };
        match result {
            Ok(OpenedJournal::Journal(id, read, held)) => {
                self.adopt(journals, id, listed, &read, held, waiting)
            }
            Ok(OpenedJournal::Record(id, proof, deletes_journal)) => {
                self.on_record_found(journals, id, proof, deletes_journal, waiting)
            }
            Ok(OpenedJournal::Erased(id, marker)) => self.on_marker_found(journals, id, marker, waiting),
            Err(error) => {
                tracing::warn!(shard = self.shard, error = %error, "could not read a journal; retrying");
                journals.reload(key.clone(), waiting);
                let rows = self.services.rows.clone();
                let recovery = self.services.recovery.clone();
                self.opening_count += 1;
                self.spawn_completion(async move {
                    let _permit = recovery.retry_permit().await;
                    let read = read_journal(&*rows, &key, listed.clone()).await;
                    Completion::Opened(key, listed, read)
                });
            }
        }
        self.open_next_listed();
    }

    /// What a journal refers to that only an unread earlier version of the configuration may define.
    fn unread_configuration(&self, journal: &OpenJournal) -> Option<FormerLookup> {
        let wanted = match &journal.machine {
            Machine::Session(session, _) if session.config_version() > 0 => {
                FormerLookup::Service(session.service().to_owned(), session.config_version())
            }
            Machine::Agent(day, _) if !day.devices().is_empty() => FormerLookup::Agent(day.agent().clone()),
            Machine::Session(..) | Machine::Agent(..) => return None,
        };
        self.services.centers.unread_version_for(&wanted).map(|_| wanted)
    }

    fn reload_with_earlier_center(
        &mut self,
        wanted: FormerLookup,
        key: JournalKey,
        listed: Option<JournalId>,
    ) {
        let rows = self.services.rows.clone();
        let loading = self.services.load_earlier_center(wanted);
        self.opening_count += 1;
        self.spawn_completion(async move {
            let read = match loading.await {
                Ok(()) => read_journal(&*rows, &key, listed.clone()).await,
                Err(error) => Err(error),
            };
            Completion::Opened(key, listed, read)
        });
    }

    fn adopt(
        &mut self,
        journals: &mut Journals,
        id: JournalId,
        listed: Option<JournalId>,
        read: &JournalRows,
        held: HeldBefore,
        waiting: Vec<PendingInput>,
    ) {
        let key = JournalKey::of(&id);
        let mut journal = match adopt(read, self.epoch) {
            AdoptOutcome::Evicted => {
                tracing::error!(
                    shard = self.shard,
                    "a newer owner wrote to this journal: this node was evicted"
                );
                self.is_evicted = true;
                return;
            }
            AdoptOutcome::Empty => OpenJournal::new(
                id,
                PublishWindow::open(Seq(0), Seq(0), false),
                self.now(),
                self.clock_offset,
            ),
            AdoptOutcome::Damaged { last_seq: last, watermark } => {
                tracing::error!(journal = %log_name(&id), last = last.0, promised = watermark.0,
                    "published events are missing from the store; quarantining the session");
                let mut journal = OpenJournal::new(
                    id,
                    PublishWindow::open(last, last, true),
                    self.now(),
                    self.clock_offset,
                );
                journal.gauge.quarantine();
                journal
            }
            AdoptOutcome::Adopted(adopted) => self.replay(id, read, adopted),
        };
        // Nothing was written or shown yet, so the journal can be dropped and read again.
        if let Some(wanted) = self.unread_configuration(&journal) {
            journals.reload(key.clone(), waiting);
            return self.reload_with_earlier_center(wanted, key, listed);
        }
        self.resume_absence(&mut journal);
        match &read.damage {
            // The read may be incomplete, so it cannot support a claim. Only final events are shown.
            Some(reason) => {
                journal.adopted = None;
                self.quarantine(&mut journal, reason);
            }
            // The journal is complete, so this owner claims it even though it cannot replay it.
            None if journal.gauge.is_quarantined() => self.ensure_claimed(&mut journal),
            None => {}
        }
        if matches!(journal.machine, Machine::Agent(..))
            && journal.window.last_seq() == Seq(0)
            && !held.is_empty()
        {
            self.begin_day(&mut journal, held);
        }
        if !waiting.is_empty() {
            self.postpone_channel_retry(&mut journal);
        }
        if journal.window.last_seq() > Seq(0) {
            self.fire_deadlines(&mut journal);
        }
        if matches!(journal.machine, Machine::Agent(..)) {
            // The configuration may have changed while nobody owned the journal.
            self.apply_center(&mut journal, &self.center.clone());
        }
        self.skip_grace_after_wakeup(&mut journal);
        for input in waiting {
            self.on_input(&mut journal, input);
        }
        self.run_effects(&mut journal);
        self.after_change(&mut journal);
        journals.insert(journal);
    }

    pub(super) fn quarantine(&self, journal: &mut OpenJournal, reason: &dyn std::fmt::Display) {
        tracing::error!(journal = %log_name(&journal.id), why = %reason, "a session is quarantined");
        journal.gauge.quarantine();
    }

    /// Rule 7: sends the claim, unless it was sent already. Whatever needs it waits in `held` or `due`.
    pub(super) fn ensure_claimed(&mut self, journal: &mut OpenJournal) {
        let Some(adopted) = journal.adopted.take() else { return };
        let mut mutations = claim::claim(&journal.id, self.epoch, &adopted);
        let (position, row) = self.new_list_row(&journal.id);
        mutations.push(row);
        journal.window.mark_claim_sent();
        journal.window.mark_listing_sent();
        let events = (journal.window.published().next(), adopted.last_seq);
        let batch = Batch { mutations };
        self.send_write(
            journal,
            WriteInFlight {
                batch,
                events,
                has_claim: true,
                list_position: Some(position),
                first_sent_at: 0,
                retries: 0,
            },
        );
    }

    /// Whether the adopted events are claimed, so that they may be disclosed and built on.
    pub(super) fn is_claimed(journal: &OpenJournal) -> bool {
        journal.gauge.is_quarantined()
            || journal.window.last_seq() == Seq(0)
            || journal.window.claim_progress() == WriteProgress::Stored
    }
}

/// A journal's name for the log; contains only ids.
fn log_name(id: &JournalId) -> String {
    match id {
        JournalId::Session(id) => id.to_string(),
        JournalId::Agent(agent, run) => format!("agent {} day {run}", agent.0),
    }
}

async fn read_journal(
    rows: &dyn Rows,
    key: &JournalKey,
    listed: Option<JournalId>,
) -> Result<OpenedJournal, ReadError> {
    match (key, listed) {
        (JournalKey::Session(id), _) => {
            reading::open_journal(rows, JournalId::Session(*id), Default::default()).await
        }
        (JournalKey::Agent(agent), Some(id)) => {
            match reading::open_journal(rows, id, Default::default()).await? {
                // Its list row was stored but its first event was not. Starting the day requires the previous
                // day's reservations.
                OpenedJournal::Journal(_, read, _) if reading::never_began(&read) => {
                    reading::open_day(rows, agent).await
                }
                found @ (OpenedJournal::Journal(..)
                | OpenedJournal::Record(..)
                | OpenedJournal::Erased(..)) => Ok(found),
            }
        }
        (JournalKey::Agent(agent), None) => reading::open_day(rows, agent).await,
    }
}
