//! Rule 16: the interaction is over. The record is stored, part 0 last; only then is the journal deleted, and last of all taken
//! off the list, so that the next owner finishes it if this one dies. Never deletes before the record is proof.

mod projection;

use std::sync::Arc;

pub(super) use projection::Projection;

use super::journal::{Follower, Journals, Machine, OpenJournal, PendingInput, Stage, Trigger};
use super::{Done, Key, Worker, backoff};
use crate::agent::event::{AgentAct, AgentEventKind};
use crate::limits;
use crate::runtime::{Runtime, oneshot};
use crate::session::input::{FromAgent, ReservationReply};
use crate::shard::api::RequestError;
use crate::shard::api::messages::{Reply, ToAgent};
use crate::store::codec;
use crate::store::journal::epoch_start::Chain;
use crate::store::journal::record::{Parts, RecordHead, delete_journal};
use crate::store::journal::row::Stored;
use crate::store::reading;
use crate::store::rows::{Batch, Mutation, Rows};
use crate::types::{AgentId, JournalId, MessageId, ReservationId, Seq};

/// Where the record comes from.
enum Record {
    /// It is made from the journal and the machine's last state.
    New(Vec<u8>),
    /// It was found. Whoever wrote it may have died before it was on a quorum, so it is stored again before anything is deleted:
    /// else the next owner might find neither record nor journal.
    Found(Box<RecordHead>),
}

/// What sealing needs, apart from the worker.
struct Sealing {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    id: JournalId,
    chain: Chain,
    last: Seq,
    record: Record,
    /// How lists of records show it from now on.
    heads: Vec<Mutation>,
    /// What takes it off the active list, once nothing else of it is there: whoever finds it listed finishes what was begun.
    unlists: Vec<Mutation>,
}

impl Worker {
    /// Begins the end of a journal whose last event is published.
    pub(super) fn archive(&mut self, journal: &mut OpenJournal) {
        if !journal.window.is_still() || !journal.due.is_empty() || !journal.stage.advance(Trigger::Archive) {
            return;
        }
        let (record, heads) = (Record::New(journal.machine.encode()), self.head_rows(journal));
        self.start_archiver(journal.id.clone(), journal.chain.clone(), journal.window.last(), record, heads);
    }

    /// A journal whose record is there: whoever waits is answered from the record, and the removal is finished.
    pub(super) fn closed(
        &mut self,
        journals: &mut Journals,
        id: JournalId,
        proof: RecordHead,
        remove: bool,
        waiting: Vec<PendingInput>,
    ) {
        let key = Key::of(&id);
        // A wake-up that came after the end is for nobody.
        self.forget_wakeups(&id, None);
        // Whoever lists a journal and finds its record takes it off the list in its own epoch, also when it was opened for
        // somebody who asked.
        if remove || waiting.is_empty() || !self.listing.unended_rows(&id).is_empty() {
            self.finish(id.clone(), &proof);
        }
        match codec::decode_session(&proof.state) {
            Ok(session) if matches!(id, JournalId::Session(_)) => {
                for what in waiting {
                    if let PendingInput::Session(what) = what {
                        self.answer_closed(session.clone(), proof.parts, what);
                    }
                }
            }
            // The waiters of an agent go to the next day, which is found by name.
            _ if matches!(id, JournalId::Agent(..)) => {
                waiting.into_iter().for_each(|what| self.deliver(journals, key.clone(), what));
            }
            _ => waiting.into_iter().for_each(|what| what.reject(RequestError::Quarantined)),
        }
    }

    /// Completes the archiving of a journal whose record a previous owner stored.
    pub(super) fn finish(&mut self, id: JournalId, proof: &RecordHead) {
        self.start_archiver(id, Vec::new(), proof.last, Record::Found(Box::new(proof.clone())), Vec::new());
    }

    fn start_archiver(
        &mut self,
        id: JournalId,
        chain: Chain,
        last: Seq,
        record: Record,
        heads: Vec<Mutation>,
    ) {
        let places = self.listing.begin_end(&id);
        let unlists = self.unlists(&id, places);
        let (rows, runtime) = (self.shared.rows.clone(), self.shared.runtime.clone());
        let sealing = Sealing { rows, runtime, id: id.clone(), chain, last, record, heads, unlists };
        self.wait(async move {
            sealing.run().await;
            Done::Archived(id)
        });
    }

    /// The record is stored and the journal gone.
    pub(super) fn archived(&mut self, journals: &mut Journals, id: &JournalId) {
        let key = Key::of(id);
        // The list may have been read while the journal ended, and named it once more.
        let late = self.listing.unended_rows(id);
        self.listing.remove_all(id);
        self.take_off(id, late);
        self.maintain_list();
        let Some(journal) =
            journals.get_open(&key).filter(|journal| journal.id == *id && journal.stage == Stage::Archiving)
        else {
            // An earlier owner's record: what that day still held begins a new one when the agent's name is opened, if
            // nobody has done so meanwhile.
            return self.open_day(journals, key);
        };
        let next_day = match &journal.machine {
            Machine::Agent(day, _) => Some(day.next_day())
                .filter(|_| day.ended().is_some_and(|held| !held.is_empty()) || !day.signed_in().is_empty()),
            Machine::Session(..) => None,
        };
        let followers = match &journal.machine {
            Machine::Agent(..) => std::mem::take(&mut journal.followers),
            Machine::Session(..) => {
                Self::end_streams(journal, false);
                Vec::new()
            }
        };
        // What came while the day was sealed is newer than what the day hands on.
        let held = std::mem::take(&mut journal.held);
        self.gone(journals, &key);
        if next_day.is_none() && followers.is_empty() && held.is_empty() {
            return self.open_day(journals, key);
        }
        self.deliver_next_day(journals, key.clone(), next_day.unwrap_or_default(), followers);
        held.into_iter().for_each(|what| self.deliver(journals, key.clone(), what));
    }

    fn open_day(&mut self, journals: &mut Journals, key: Key) {
        if matches!(key, Key::Agent(_)) && journals.get(&key).is_none() {
            self.load(journals, key, None, None);
        }
    }

    /// An agent who is still signed in goes on in a new day, with the streams that follow.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only sign-ins and readiness carry over")]
    fn deliver_next_day(
        &mut self,
        journals: &mut Journals,
        key: Key,
        what: Vec<AgentEventKind>,
        followers: Vec<Follower>,
    ) {
        let Key::Agent(_) = &key else { return };
        for follower in followers {
            let device = follower.device.clone().unwrap_or_default();
            let (reply, _) = oneshot::channel();
            self.deliver(
                journals,
                key.clone(),
                PendingInput::Agent(ToAgent::Attach(device, follower.to, reply)),
            );
        }
        for what in what {
            let act = match what {
                AgentEventKind::SignedIn { device, capacity, queues } => {
                    AgentAct::SignIn { device, capacity, queues }
                }
                AgentEventKind::State { ready, reason } => AgentAct::State { ready, reason },
                // The opening is written by whoever opens the new day, with what the record says is held.
                _ => continue,
            };
            let id = MessageId(format!("{:032x}", self.shared.runtime.random()));
            self.deliver(journals, key.clone(), PendingInput::Agent(ToAgent::Act(id, act, Reply::Nobody)));
        }
    }

    /// An agent's journal asks about a session that is over: it holds nothing, and has heard everything.
    pub(super) fn deny_closed(&self, agent: &AgentId, message: &FromAgent) {
        let (reservation, told) = denial(message);
        self.shared.local_shards.tell_agent(agent, ToAgent::Told(reservation, told));
    }
}

/// What an agent's journal is told about a session that is over or never was.
pub(super) const fn denial(message: &FromAgent) -> (ReservationId, ReservationReply) {
    match message {
        FromAgent::Reserved { reservation, .. } => (*reservation, ReservationReply::Denied),
        FromAgent::Holds { reservation, .. } | FromAgent::Left { reservation, .. } => {
            (*reservation, ReservationReply::NotHeld)
        }
        FromAgent::GaveUp { reservation, .. } | FromAgent::Done { reservation, .. } => {
            (*reservation, ReservationReply::Noted)
        }
    }
}

impl Sealing {
    /// Every step until it is stored; an unknown outcome is repeated, same bytes.
    async fn run(self) {
        let proof = match &self.record {
            Record::New(state) => self.made(state.clone()).await,
            Record::Found(proof) => (**proof).clone(),
        };
        self.store(vec![proof.put(&self.id)]).await;
        self.store(self.heads.clone()).await;
        let (segments, heads) = delete_journal(&self.id, self.last);
        for segment in segments {
            self.store(vec![segment]).await;
        }
        self.store(vec![heads]).await;
        self.store(self.unlists.clone()).await;
    }

    /// Writes the parts with events and makes the proof; or finds the one of an earlier owner, who has begun to delete the
    /// journal below this one's hands.
    async fn made(&self, state: Vec<u8>) -> RecordHead {
        let mut parts = Parts::default();
        let mut at = Seq(0);
        while at < self.last {
            let page = match self.page(at).await {
                Ok(page) => page,
                Err(proof) => return proof,
            };
            for (seq, stored) in page {
                at = seq;
                if let Some(part) = parts.push(&self.id, seq, stored.body) {
                    self.store(vec![part]).await;
                }
            }
        }
        if let Some(part) = parts.close(&self.id) {
            self.store(vec![part]).await;
        }
        RecordHead { parts: parts.count(), last: self.last, state }
    }

    /// The next events, read until they are: a long record is not begun anew for one read that failed. Where a published event
    /// is missing, its record must be there, for nobody deletes a journal before.
    async fn page(&self, at: Seq) -> Result<Vec<(Seq, Stored)>, RecordHead> {
        let mut tries = 0;
        loop {
            let range = (at, self.last);
            match reading::rows(&*self.rows, &self.id, &self.chain, range, limits::PAGE_EVENTS).await {
                Ok(page) if !page.is_empty() => return Ok(page),
                Ok(_) => tracing::warn!("cannot archive a record yet because an event is missing; retrying"),
                Err(error) => tracing::warn!(error = %error, "could not archive a record; retrying"),
            }
            if let Ok(Some(proof)) = reading::proof(&*self.rows, &self.id).await {
                return Err(proof);
            }
            tries += 1;
            self.runtime.sleep(backoff(tries)).await;
        }
    }

    async fn store(&self, mutations: Vec<Mutation>) {
        store(&*self.rows, &*self.runtime, mutations).await;
    }
}

/// Writes until it is known to be stored.
pub(super) async fn store(rows: &dyn Rows, runtime: &dyn Runtime, mutations: Vec<Mutation>) {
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
