//! The steps of claiming, appending, publishing and checkpointing (rules 7 to 11, 14 and 19).

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};

use super::{Owner, Write, WriteKind};
use crate::journal::adopt::extend;
use crate::journal::checkpoint::Checkpoint;
use crate::journal::row::StoredEvent;
use crate::journal::window::WriteProgress;
use crate::journal::{claim, lists};
use crate::rows::{FenceState, Mutation, ReadError, Table};

/// The writes that a fence check covers: those known to be stored when it began (rule 10).
#[derive(Clone, Debug, Default)]
pub struct CoveredWrites {
    publishable: Vec<(JournalId, Seq)>,
    active_rows: Vec<(JournalId, crate::journal::lists::ListPosition)>,
}

impl Owner {
    /// Rule 7: prepares this epoch's claim, at most once, without sending it.
    pub fn prepare_claim(&mut self, id: &JournalId) {
        let epoch = self.epoch;
        let rewrites = self.rules.rewrite_tail;
        let Some(adopted) = self.journal_mut(id).adopted.take() else { return };
        let (epoch_starts, tail): (Vec<_>, Vec<_>) = claim::claim(id, epoch, &adopted)
            .into_iter()
            .partition(|mutation| matches!(mutation, Mutation::Put { table: Table::Heads, .. }));
        self.prepare_write(id, WriteKind::EpochStart, epoch_starts);
        self.prepare_write(id, WriteKind::Tail(adopted.last_seq), if rewrites { tail } else { Vec::new() });
        self.prepare_active_row(id);
        self.journal_mut(id).window.mark_claim_sent();
    }

    /// Prepares the events of one decision, and the claim and active-list row if they are missing. Sends
    /// nothing.
    pub fn append(&mut self, id: &JournalId, bodies: &[&[u8]]) {
        self.prepare_claim(id);
        let epoch = self.epoch;
        if self.journal(id).window.claim_progress() == WriteProgress::Missing {
            self.prepare_write(id, WriteKind::EpochStart, vec![claim::first_claim(id, epoch)]);
            self.prepare_write(id, WriteKind::Tail(Seq(0)), Vec::new());
            self.journal_mut(id).window.mark_claim_sent();
        }
        if self.journal(id).window.listing_progress() == WriteProgress::Missing {
            self.prepare_active_row(id);
        }
        let journal = self.journal_mut(id);
        let first = journal.window.last_seq().next();
        let mut rows = Vec::new();
        for (body, more) in bodies.iter().zip((0..bodies.len()).rev()) {
            let more = u32::try_from(more).unwrap_or(u32::MAX);
            let stored = StoredEvent::new(journal.window.published(), more, body);
            let seq = journal.window.push(stored.value.len(), more == 0);
            extend(&mut journal.chain, epoch, seq);
            rows.push(claim::put_event(id, epoch, seq, &stored));
            journal.events.insert(seq, Bytes::copy_from_slice(body));
        }
        let last = journal.window.last_seq();
        self.prepare_write(id, WriteKind::Events(first, last), rows);
    }

    fn prepare_active_row(&mut self, id: &JournalId) {
        let at = self.list_clock.allocate_position();
        self.active_list.insert(at.0, id);
        let row = lists::list(self.shard, id, at);
        self.prepare_write(id, WriteKind::ActiveRow(at.0), vec![row]);
        self.journal_mut(id).window.mark_listing_sent();
    }

    fn prepare_write(&mut self, id: &JournalId, kind: WriteKind, mutations: Vec<Mutation>) {
        let is_stored = mutations.is_empty();
        self.journal_mut(id).writes.push(Write { kind, mutations, is_stored });
        if is_stored {
            self.mark_stored(id, kind);
        }
    }

    /// Makes one attempt at each unconfirmed write that `is_selected` selects. Returns whether all of those
    /// are stored.
    pub async fn send(&mut self, id: &JournalId, is_selected: impl Fn(&WriteKind) -> bool) -> bool {
        let open = self.journal(id).writes.iter().enumerate();
        let open: Vec<_> = open
            .filter(|(_, write)| !write.is_stored && is_selected(&write.kind))
            .map(|(at, write)| (at, write.kind, write.mutations.clone()))
            .collect();
        let mut all = true;
        for (at, kind, mutations) in open {
            if self.try_write(mutations).await {
                self.journal_mut(id).writes[at].is_stored = true;
                self.mark_stored(id, kind);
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

    fn mark_stored(&mut self, id: &JournalId, kind: WriteKind) {
        let journal = self.journal_mut(id);
        match kind {
            WriteKind::ActiveRow(_) => journal.window.mark_listing_stored(),
            WriteKind::Events(first, last) => journal.window.mark_stored(first, last),
            WriteKind::EpochStart | WriteKind::Tail(_) => {
                let is_claim = |kind: &WriteKind| matches!(kind, WriteKind::EpochStart | WriteKind::Tail(_));
                let parts = journal.writes.iter().filter(|write| is_claim(&write.kind));
                let last = journal.writes.iter().find_map(|write| match write.kind {
                    WriteKind::Tail(last) => Some(last),
                    WriteKind::EpochStart | WriteKind::ActiveRow(_) | WriteKind::Events(..) => None,
                });
                // The claim counts as stored only when both its parts are.
                if let (Some(last), true, 2) =
                    (last, parts.clone().all(|write| write.is_stored), parts.count())
                {
                    journal.window.mark_claim_stored(last);
                }
            }
        }
    }

    /// What a fence check that begins now covers.
    #[must_use]
    pub fn covered_writes(&self) -> CoveredWrites {
        let mut covered = CoveredWrites::default();
        for (id, journal) in &self.journals {
            let listed = if self.rules.active_row_before_ack {
                journal.window.listing_progress()
            } else {
                WriteProgress::Stored
            };
            let mut window = journal.window.clone();
            if listed == WriteProgress::Stored {
                window.mark_listing_stored();
            }
            covered.publishable.extend(window.publishable().map(|upto| (id.clone(), upto)));
            let stored = journal.writes.iter().filter(|write| write.is_stored);
            let mut positions = stored.filter_map(|write| match write.kind {
                WriteKind::ActiveRow(position) => Some(position),
                WriteKind::EpochStart | WriteKind::Tail(_) | WriteKind::Events(..) => None,
            });
            covered.active_rows.extend(positions.next_back().map(|position| (id.clone(), position)));
        }
        covered
    }

    /// Rules 10 and 11: checks the fence, and publishes what was stored before. Returns whether the check was
    /// clean.
    ///
    /// # Errors
    /// The check failed, so nothing was published.
    pub async fn check_fence(&mut self) -> Result<bool, ReadError> {
        let covered = self.covered_writes();
        self.finish_fence_check(covered).await
    }

    /// Like `check_fence`, but for a check that began when `covered` was taken.
    ///
    /// # Errors
    /// The check failed, so nothing was published.
    pub async fn finish_fence_check(&mut self, covered: CoveredWrites) -> Result<bool, ReadError> {
        if self.rules.check_fence_before_ack
            && self.rows.check_fence(self.fence_key).await? == FenceState::Fenced
        {
            self.is_fenced = true;
        }
        if self.is_fenced {
            return Ok(false);
        }
        for (id, upto) in covered.publishable {
            self.journal_mut(&id).window.publish(upto);
        }
        for (id, position) in covered.active_rows {
            self.delete_replaced_rows(&id, position).await;
        }
        Ok(true)
    }

    /// Appends, stores, checks the fence and publishes. Returns whether the check was clean.
    ///
    /// # Errors
    /// The fence check failed.
    pub async fn commit(&mut self, id: &JournalId, bodies: &[&[u8]]) -> Result<bool, ReadError> {
        self.append(id, bodies);
        self.store(id).await;
        self.check_fence().await
    }

    /// Rule 19: the write of a checkpoint of the published events.
    #[must_use]
    pub fn checkpoint(&self, id: &JournalId) -> Mutation {
        let journal = self.journal(id);
        let published = journal.window.published();
        let seq = if self.rules.checkpoint_of_published { published } else { journal.window.last_seq() };
        let mut chain = journal.chain.clone();
        chain.retain(|(_, last)| *last < seq);
        if let Some((epoch, _)) = journal.chain.iter().find(|(_, last)| *last >= seq) {
            chain.push((*epoch, seq));
        }
        Checkpoint {
            seq,
            writer_epoch: self.epoch,
            chain,
            id_hashes: Vec::new(),
            state: seq.0.to_be_bytes().to_vec(),
        }
        .put(id)
    }

    /// The seq of the checkpoint that a journal was opened from.
    #[must_use]
    pub fn checkpoint_seq(&self, id: &JournalId) -> Option<Seq> {
        self.journal(id).opening_rows.checkpoint.as_ref().map(|point| point.seq)
    }

    /// How many rows above the checkpoint were read.
    #[must_use]
    pub fn rows_read(&self, id: &JournalId) -> usize {
        self.journal(id).opening_rows.rows.len()
    }
}
