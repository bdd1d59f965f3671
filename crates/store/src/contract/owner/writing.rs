//! The steps of claiming, appending, publishing and checkpointing (rules 7 to 11, 14 and 19).

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};

use super::{Owner, What, Write};
use crate::journal::adopt::extend;
use crate::journal::checkpoint::Checkpoint;
use crate::journal::row::Stored;
use crate::journal::window::Part;
use crate::journal::{claim, lists};
use crate::rows::{FenceState, Mutation, ReadError, Table};

/// The writes that a fence check covers: those known to be stored when it began (rule 10).
#[derive(Clone, Debug, Default)]
pub struct Covers {
    publish: Vec<(JournalId, Seq)>,
    settled: Vec<(JournalId, crate::journal::lists::ListPosition)>,
}

impl Owner {
    /// Rule 7: prepares this epoch's claim, at most once, without sending it.
    pub fn take(&mut self, id: &JournalId) {
        let epoch = self.epoch;
        let rewrites = self.rules.rewrite_tail;
        let Some(adopted) = self.journal_mut(id).adopted.take() else { return };
        let (epoch_starts, tail): (Vec<_>, Vec<_>) = claim::claim(id, epoch, &adopted)
            .into_iter()
            .partition(|mutation| matches!(mutation, Mutation::Put { table: Table::Heads, .. }));
        self.decide(id, What::EpochStart, epoch_starts);
        self.decide(id, What::Tail(adopted.last), if rewrites { tail } else { Vec::new() });
        self.list_it(id);
        self.journal_mut(id).window.claim_sent();
    }

    /// Prepares the events of one decision, and the claim and active-list row if they are missing. Sends
    /// nothing.
    pub fn append(&mut self, id: &JournalId, bodies: &[&[u8]]) {
        self.take(id);
        let epoch = self.epoch;
        if self.journal(id).window.claimed() == Part::Missing {
            self.decide(id, What::EpochStart, vec![claim::first_claim(id, epoch)]);
            self.decide(id, What::Tail(Seq(0)), Vec::new());
            self.journal_mut(id).window.claim_sent();
        }
        if self.journal(id).window.listed() == Part::Missing {
            self.list_it(id);
        }
        let journal = self.journal_mut(id);
        let first = journal.window.last().next();
        let mut rows = Vec::new();
        for (body, more) in bodies.iter().zip((0..bodies.len()).rev()) {
            let more = u32::try_from(more).unwrap_or(u32::MAX);
            let stored = Stored::new(journal.window.published(), more, body);
            let seq = journal.window.push(stored.value.len(), more == 0);
            extend(&mut journal.chain, epoch, seq);
            rows.push(claim::put_event(id, epoch, seq, &stored));
            journal.events.insert(seq, Bytes::copy_from_slice(body));
        }
        let last = journal.window.last();
        self.decide(id, What::Events(first, last), rows);
    }

    fn list_it(&mut self, id: &JournalId) {
        let at = self.stamps.place();
        self.listing.listed(at.0, id);
        let row = lists::list(self.shard, id, at);
        self.decide(id, What::Active(at.0), vec![row]);
        self.journal_mut(id).window.list_sent();
    }

    fn decide(&mut self, id: &JournalId, what: What, mutations: Vec<Mutation>) {
        let stored = mutations.is_empty();
        self.journal_mut(id).writes.push(Write { what, mutations, stored });
        if stored {
            self.note(id, what);
        }
    }

    /// Makes one attempt at each unconfirmed write that `chosen` selects. Returns whether all of those are
    /// stored.
    pub async fn send(&mut self, id: &JournalId, chosen: impl Fn(&What) -> bool) -> bool {
        let open = self.journal(id).writes.iter().enumerate();
        let open: Vec<_> = open
            .filter(|(_, write)| !write.stored && chosen(&write.what))
            .map(|(at, write)| (at, write.what, write.mutations.clone()))
            .collect();
        let mut all = true;
        for (at, what, mutations) in open {
            if self.write(mutations).await {
                self.journal_mut(id).writes[at].stored = true;
                self.note(id, what);
            } else {
                all = false;
            }
        }
        all
    }

    /// Retries all prepared writes until they are stored.
    pub async fn store(&mut self, id: &JournalId) {
        for _ in 0..100 {
            if self.send(id, |_| true).await {
                return;
            }
        }
        panic!("the prepared writes failed in every attempt");
    }

    /// Updates the window for a confirmed write.
    fn note(&mut self, id: &JournalId, what: What) {
        let journal = self.journal_mut(id);
        match what {
            What::Active(_) => journal.window.list_stored(),
            What::Events(first, last) => journal.window.stored(first, last),
            What::EpochStart | What::Tail(_) => {
                let is_claim = |what: &What| matches!(what, What::EpochStart | What::Tail(_));
                let parts = journal.writes.iter().filter(|write| is_claim(&write.what));
                let last = journal.writes.iter().find_map(|write| match write.what {
                    What::Tail(last) => Some(last),
                    What::EpochStart | What::Active(_) | What::Events(..) => None,
                });
                // The claim counts as stored only when both its parts are.
                if let (Some(last), true, 2) = (last, parts.clone().all(|write| write.stored), parts.count())
                {
                    journal.window.claim_stored(last);
                }
            }
        }
    }

    /// What a fence check that begins now covers.
    #[must_use]
    pub fn covers(&self) -> Covers {
        let mut covers = Covers::default();
        for (id, journal) in &self.journals {
            let listed =
                if self.rules.active_row_before_ack { journal.window.listed() } else { Part::Stored };
            let mut window = journal.window.clone();
            if listed == Part::Stored {
                window.list_stored();
            }
            covers.publish.extend(window.publishable().map(|upto| (id.clone(), upto)));
            let stored = journal.writes.iter().filter(|write| write.stored);
            let mut places = stored.filter_map(|write| match write.what {
                What::Active(place) => Some(place),
                What::EpochStart | What::Tail(_) | What::Events(..) => None,
            });
            covers.settled.extend(places.next_back().map(|place| (id.clone(), place)));
        }
        covers
    }

    /// Rules 10 and 11: checks the fence, and publishes what was stored before. Returns whether the check was
    /// clean.
    ///
    /// # Errors
    /// The check failed, so nothing was published.
    pub async fn check_fence(&mut self) -> Result<bool, ReadError> {
        let covers = self.covers();
        self.finish_fence_check(covers).await
    }

    /// Like `check_fence`, but for a check that began when `covers` was taken.
    ///
    /// # Errors
    /// The check failed, so nothing was published.
    pub async fn finish_fence_check(&mut self, covers: Covers) -> Result<bool, ReadError> {
        if self.rules.check_fence_before_ack && self.rows.check_fence(self.of).await? == FenceState::Fenced {
            self.fenced = true;
        }
        if self.fenced {
            return Ok(false);
        }
        for (id, upto) in covers.publish {
            self.journal_mut(&id).window.publish(upto);
        }
        for (id, place) in covers.settled {
            self.replaced(&id, place).await;
        }
        Ok(true)
    }

    /// Appends, stores, checks the fence and publishes. Returns whether the check was clean.
    ///
    /// # Errors
    /// The fence check failed.
    pub async fn say(&mut self, id: &JournalId, bodies: &[&[u8]]) -> Result<bool, ReadError> {
        self.append(id, bodies);
        self.store(id).await;
        self.check_fence().await
    }

    /// Rule 19: the write of a checkpoint of the published events.
    #[must_use]
    pub fn checkpoint(&self, id: &JournalId) -> Mutation {
        let journal = self.journal(id);
        let published = journal.window.published();
        let seq = if self.rules.checkpoint_of_published { published } else { journal.window.last() };
        let mut chain = journal.chain.clone();
        chain.retain(|(_, last)| *last < seq);
        if let Some((epoch, _)) = journal.chain.iter().find(|(_, last)| *last >= seq) {
            chain.push((*epoch, seq));
        }
        Checkpoint { seq, writer: self.epoch, chain, ids: Vec::new(), state: seq.0.to_be_bytes().to_vec() }
            .put(id)
    }

    /// The seq of the checkpoint that a journal was opened from.
    #[must_use]
    pub fn opened_from(&self, id: &JournalId) -> Option<Seq> {
        self.journal(id).read.checkpoint.as_ref().map(|point| point.seq)
    }

    /// How many rows above the checkpoint were read.
    #[must_use]
    pub fn rows_read(&self, id: &JournalId) -> usize {
        self.journal(id).read.rows.len()
    }
}
