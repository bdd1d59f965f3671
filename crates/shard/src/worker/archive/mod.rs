//! Rule 16: archives a finished journal. The record is stored with part 0 last, then the journal is deleted,
//! and its active-list row last of all, so that the next owner completes the work if this one fails.

mod amendment;
mod erasure;
mod feed;
mod import;
mod projection;

use std::sync::Arc;

pub(super) use amendment::AmendmentStep;
pub(super) use erasure::{BackgroundWrites, ErasureStep};
pub(super) use feed::FeedStatus;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, MessageId, ReservationId, Seq, Time};
use holdfast_domain::agent::event::{AgentAct, AgentEventKind, AgentInput};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::ReservationCommand;
use holdfast_domain::session::input::{FromAgent, ReservationReply};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::stored;
use holdfast_history::redaction::recorded_body;
use holdfast_runtime::{Runtime, oneshot};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messages::{Reply, ToAgent};
use holdfast_store::changes::{self, Change, ChangeState};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::journal::lists;
use holdfast_store::journal::record::{PartBuilder, RecordHead, delete_journal};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::reading::{self, EndProof};
use holdfast_store::rows::{Batch, Mutation, Rows};
use holdfast_store::status::StatusCell;
pub(super) use projection::HeadStatus;

use super::journal::{Follower, Journals, Machine, OpenJournal, PendingInput, Stage, StageTrigger};
use super::{Completion, JournalKey, Worker, backoff};

enum RecordSource {
    /// It is built from the journal, this final state and these redactions.
    New(Vec<u8>, Redactions),
    /// It already exists. Its writer may have failed before it reached a quorum, so it is stored again before
    /// anything is deleted; otherwise the next owner might find neither record nor journal.
    Existing(Box<RecordHead>),
}

/// The rows by which readers find the record. They are stored before the journal is deleted.
#[derive(Default)]
struct Listing {
    /// Its final head, and its entries in record lists.
    rows: Vec<Mutation>,
    change: Option<Change>,
}

/// Archives one journal, independently of the worker.
struct Archiver {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    status: StatusCell,
    shard: u16,
    id: JournalId,
    chain: Chain,
    last_seq: Seq,
    record: RecordSource,
    listing: Listing,
    /// The deletes of its active-list rows. They go last, because an owner that finds it listed completes the
    /// work.
    list_deletes: Vec<Mutation>,
}

impl Worker {
    /// Starts archiving a journal whose last event is published.
    pub(super) fn start_archiving(&mut self, journal: &mut OpenJournal) {
        if !journal.window.is_idle()
            || !journal.after_publish.is_empty()
            || !journal.stage.advance(StageTrigger::Archive)
        {
            return;
        }
        let record = RecordSource::New(journal.machine.encode(), journal.redactions());
        let last_seq = journal.window.last_seq();
        let unit = journal.session().map_or("", |session| session.unit());
        let change = Some(feed::journal_change(&journal.id, last_seq, ChangeState::Archived, unit));
        let listing = Listing { rows: self.head_rows(journal), change };
        journal.session().into_iter().for_each(|session| self.send_last_releases(session));
        journal.session().into_iter().for_each(|session| self.resolve_earlier_follow_ups(session, Seq(0)));
        journal.session().into_iter().for_each(|session| self.mark_spammer(session));
        self.start_archiver(journal.id.clone(), journal.chain.clone(), last_seq, record, listing);
    }

    /// Frees the agents of a conversation that stopped without waiting for their journals. If this is lost, each
    /// journal finds out with its next check.
    fn send_last_releases(&self, session: &Session) {
        for (agent, reservation) in session.unconfirmed_releases() {
            let release = AgentInput::SessionCommand {
                reservation,
                command: ReservationCommand::Release,
                missed: false,
            };
            self.services.local_shards.notify_agent(agent, ToAgent::Command(session.id(), release));
        }
    }

    /// The journal has a record: serves the waiting inputs from it, and completes the archiving.
    pub(super) fn on_record_found(
        &mut self,
        journals: &mut Journals,
        id: JournalId,
        head: RecordHead,
        deletes_journal: bool,
        waiting: Vec<PendingInput>,
    ) {
        let key = JournalKey::of(&id);
        // During a backup, a journal outlives its archiving and already has a wake-up for its deletion.
        let is_paused = self.services.status.get().active_pause(self.wall_clock()).is_some();
        let deletes_journal = deletes_journal && (!is_paused || self.fired_wakeups.contains_key(&key));
        if !deletes_journal {
            self.delete_wakeups(&id, None);
        }
        // An owner that finds a record for a listed journal unlists it in its own epoch, even if a request
        // opened it.
        if deletes_journal || !self.active_list.unended_rows(&id).is_empty() {
            self.finish_archiving(id.clone(), &head);
        } else if waiting.is_empty() {
            // Its journal is deleted, so its head and change row are stored.
            let record = RecordSource::Existing(Box::new(head.clone()));
            self.start_archiver(id.clone(), Vec::new(), head.last_seq, record, Listing::default());
        }
        match stored::decode_session(&head.state) {
            Ok(session) if matches!(id, JournalId::Session(_)) => {
                self.serve_or_amend(journals, session, head, waiting);
            }
            // An agent's inputs go to the next day, which is found by name.
            _ if matches!(id, JournalId::Agent(..)) => {
                waiting.into_iter().for_each(|input| self.deliver(journals, key.clone(), input));
            }
            _ => waiting.into_iter().for_each(|input| input.reject(RequestError::Quarantined)),
        }
    }

    /// Completes the archiving of a journal whose record a previous owner stored. That owner may have failed
    /// before it wrote the final head and change row, so they are derived from the record.
    pub(super) fn finish_archiving(&mut self, id: JournalId, head: &RecordHead) {
        let session = match id {
            JournalId::Session(_) => stored::decode_session(&head.state).ok(),
            JournalId::Agent(..) => None,
        };
        let unit = session.as_ref().map_or("", |session| session.unit());
        let change = Some(feed::journal_change(&id, head.last_seq, ChangeState::Archived, unit));
        let rows = session.map(|session| self.record_rows(session.head())).unwrap_or_default();
        let record = RecordSource::Existing(Box::new(head.clone()));
        self.start_archiver(id, Vec::new(), head.last_seq, record, Listing { rows, change });
    }

    fn start_archiver(
        &mut self,
        id: JournalId,
        chain: Chain,
        last_seq: Seq,
        record: RecordSource,
        listing: Listing,
    ) {
        let positions = self.active_list.flag_ending(&id);
        let list_deletes = self.list_deletes(&id, positions);
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        let status = self.services.status.clone();
        let shard = self.shard;
        let archiver = Archiver {
            rows,
            runtime,
            status,
            shard,
            id: id.clone(),
            chain,
            last_seq,
            record,
            listing,
            list_deletes,
        };
        let writer = self.background_writes.begin(&id);
        self.spawn_completion(async move {
            let delete_at = archiver.run().await;
            drop(writer);
            Completion::Archived(id, delete_at)
        });
    }

    /// An archiver has finished. `delete_at` is the wake-up that it stored instead of deleting the journal.
    pub(super) fn on_archiver_done(
        &mut self,
        journals: &mut Journals,
        id: &JournalId,
        delete_at: Option<Time>,
    ) {
        self.delete_wakeups(id, delete_at);
        delete_at.into_iter().for_each(|at| self.schedule_wakeup(at));
        self.on_archived(journals, id);
    }

    /// The record is stored and the journal is off the active list.
    pub(super) fn on_archived(&mut self, journals: &mut Journals, id: &JournalId) {
        let key = JournalKey::of(id);
        // The list may have been read during the archiving, and named the journal again.
        let late = self.active_list.unended_rows(id);
        self.active_list.remove_all(id);
        self.delete_list_rows(id, late);
        self.maintain_list();
        let Some(journal) =
            journals.get_open(&key).filter(|journal| journal.id == *id && journal.stage == Stage::Archiving)
        else {
            // A previous owner's record. Opening the agent by name starts a new day with the reservations
            // that this one still held, unless that has already happened.
            return self.open_day(journals, key);
        };
        let next_day = match &journal.machine {
            Machine::Agent(day, _) => {
                (!day.carried_over().is_empty() || !day.devices().is_empty()).then(|| day.next_day_events())
            }
            Machine::Session(..) => None,
        };
        let followers = match &journal.machine {
            Machine::Agent(..) => std::mem::take(&mut journal.followers),
            Machine::Session(..) => {
                Self::end_streams(journal, false);
                Vec::new()
            }
        };
        // Inputs that arrived during the archiving are newer than what the day carries over.
        let held = std::mem::take(&mut journal.held_inputs);
        self.unload(journals, &key);
        if next_day.is_none() && followers.is_empty() && held.is_empty() {
            return self.open_day(journals, key);
        }
        self.deliver_next_day(journals, key.clone(), next_day.unwrap_or_default(), followers);
        held.into_iter().for_each(|input| self.deliver(journals, key.clone(), input));
    }

    /// Ends an import or an amendment, during which the journal counted as loading. It is loaded if anything
    /// has asked for it meanwhile.
    pub(super) fn resume_inputs(&mut self, journals: &mut Journals, key: JournalKey) {
        let waiting = journals.finish_loading(&key).unwrap_or_default();
        let is_listed = matches!(key, JournalKey::Session(id) if !self.active_list.unended_rows(&JournalId::Session(id)).is_empty());
        if (is_listed || self.fired_wakeups.contains_key(&key)) && self.stopping.is_none() {
            self.load(journals, key.clone(), None, None);
        }
        waiting.into_iter().for_each(|input| self.deliver(journals, key.clone(), input));
    }

    fn open_day(&mut self, journals: &mut Journals, key: JournalKey) {
        if matches!(key, JournalKey::Agent(_)) && journals.get(&key).is_none() {
            self.load(journals, key, None, None);
        }
    }

    /// An agent who is still signed in continues in a new day, with the same streams.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only sign-ins and readiness carry over")]
    fn deliver_next_day(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        events: Vec<AgentEventKind>,
        followers: Vec<Follower>,
    ) {
        let JournalKey::Agent(_) = &key else { return };
        for follower in followers {
            let device = follower.device.clone().unwrap_or_default();
            let (reply, _) = oneshot::channel();
            self.deliver(
                journals,
                key.clone(),
                PendingInput::Agent(ToAgent::Attach(device, follower.mailbox, reply)),
            );
        }
        for event in events {
            let act = match event {
                AgentEventKind::SignedIn { device, capacity, queues } => {
                    AgentAct::SignIn { device, capacity, queues }
                }
                AgentEventKind::State { ready, reason, .. } => AgentAct::SetReady { ready, reason },
                // Opening the new day writes its first event, from the reservations in the record.
                _ => continue,
            };
            let id = MessageId(format!("{:032x}", self.services.runtime.random()));
            self.deliver(journals, key.clone(), PendingInput::Agent(ToAgent::Act(id, act, Reply::Nobody)));
        }
    }

    /// Replies to an agent's journal for an archived session, which holds no reservation and needs no update.
    pub(super) fn reject_archived(&self, agent: &AgentId, message: &FromAgent) {
        let Some((reservation, agent_reply)) = rejection_reply(message) else { return };
        self.services.local_shards.notify_agent(agent, ToAgent::Reply(reservation, agent_reply));
    }
}

/// The reply to an agent's journal for a session that has ended or never existed.
pub(super) const fn rejection_reply(message: &FromAgent) -> Option<(ReservationId, ReservationReply)> {
    Some(match message {
        FromAgent::Absent { .. } => return None,
        FromAgent::Reserved { reservation, .. } => (*reservation, ReservationReply::Denied),
        FromAgent::CheckHeld { reservation, .. } | FromAgent::SignedOut { reservation, .. } => {
            (*reservation, ReservationReply::NotHeld)
        }
        FromAgent::GaveUp { reservation, .. } | FromAgent::CommandDone { reservation, .. } => {
            (*reservation, ReservationReply::Acknowledged)
        }
    })
}

impl Archiver {
    /// Runs the steps in order. A write with an unknown outcome is retried with the same bytes.
    /// Returns the time to which a backup has postponed the deletion (rule B7).
    async fn run(self) -> Option<Time> {
        let proof = match &self.record {
            RecordSource::New(state, redactions) => self.build_record(state.clone(), redactions).await,
            RecordSource::Existing(head) => EndProof::Record((**head).clone()),
        };
        let head = match proof {
            EndProof::Record(head) => head,
            EndProof::Erased(marker) => {
                self.store(vec![marker.put(&self.id)]).await;
                self.store(self.list_deletes.clone()).await;
                return None;
            }
        };
        self.store(vec![head.put(&self.id)]).await;
        self.store(self.listing.rows.clone()).await;
        if let Some(change) = &self.listing.change {
            changes::announce(&*self.rows, &*self.runtime, change.clone()).await;
        }
        // All are postponed by the same time, so that they are not due at once.
        let now = self.runtime.now();
        let delete_at =
            self.status.get().active_pause(now).map(|pause| now.plus(pause.until.since(pause.from)));
        if let Some(at) = delete_at {
            self.store(vec![lists::put_wakeup(self.shard, at, &self.id, 1)]).await;
        } else {
            let (segments, heads) = delete_journal(&self.id, self.last_seq);
            for segment in segments {
                self.store(vec![segment]).await;
            }
            self.store(vec![heads]).await;
        }
        self.store(self.list_deletes.clone()).await;
        delete_at
    }

    /// Writes the event parts and returns part 0. If a previous owner is concurrently deleting the journal,
    /// returns that owner's part 0 or marker.
    async fn build_record(&self, state: Vec<u8>, redactions: &Redactions) -> EndProof {
        let mut parts = PartBuilder::default();
        let mut at = Seq(0);
        while at < self.last_seq {
            let page = match self.read_page(at).await {
                Ok(page) => page,
                Err(proof) => return proof,
            };
            for (seq, stored) in page {
                at = seq;
                if let Some(part) = parts.push(&self.id, seq, recorded_body(redactions, seq, stored.body)) {
                    self.store(vec![part]).await;
                }
            }
        }
        if let Some(part) = parts.close(&self.id) {
            self.store(vec![part]).await;
        }
        EndProof::Record(RecordHead { part_count: parts.count(), last_seq: self.last_seq, state })
    }

    /// Reads the next events with retries, so that one failed read does not restart a long record. If a
    /// published event is missing, a record must exist, because a journal is never deleted before that.
    async fn read_page(&self, at: Seq) -> Result<Vec<(Seq, StoredEvent)>, EndProof> {
        let mut tries = 0;
        loop {
            let range = (at, self.last_seq);
            match reading::published_events(
                &*self.rows,
                &self.id,
                &self.chain,
                range,
                limits::EVENTS_PER_PAGE,
            )
            .await
            {
                Ok(page) if !page.is_empty() => return Ok(page),
                Ok(_) => tracing::warn!("cannot archive a record yet because an event is missing; retrying"),
                Err(error) => tracing::warn!(error = %error, "could not archive a record; retrying"),
            }
            if let Ok(Some(proof)) = reading::end_proof(&*self.rows, &self.id).await {
                return Err(proof);
            }
            tries += 1;
            self.runtime.sleep(backoff(tries)).await;
        }
    }

    async fn store(&self, mutations: Vec<Mutation>) {
        write_until_stored(&*self.rows, &*self.runtime, mutations).await;
    }
}

pub(super) async fn write_until_stored(rows: &dyn Rows, runtime: &dyn Runtime, mutations: Vec<Mutation>) {
    if mutations.is_empty() {
        return;
    }
    let batch = Batch { mutations };
    let mut tries = 0;
    while rows.write(batch.clone()).await.is_err() {
        tries += 1;
        runtime.sleep(backoff(tries)).await;
    }
}

#[cfg(test)]
mod tests;
