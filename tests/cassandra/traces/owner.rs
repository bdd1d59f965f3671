//! A scripted shard owner for one epoch. It opens, claims, appends, checks its fence and publishes with the
//! production functions, one step at a time. Extra methods and flags let a trace break a rule. Writes are
//! returned as [`PendingWrite`]s, and the trace decides which replicas receive them.

use std::cell::RefCell;
use std::rc::Rc;

use holdfast_base::types::Seq;
use holdfast_store::journal::adopt::{self, AdoptOutcome, Adopted, JournalRows};
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::epoch_start::{Chain, EpochStart};
use holdfast_store::journal::lists::{ListClock, ListPosition};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::window::{WriteProgress, publishable};
use holdfast_store::journal::{Epoch, claim, keys, record};
use holdfast_store::rows::{FenceKey, FenceState, Mutation, Row, Table};

use super::flight::PendingWrite;
use super::testbed::{ReplicaPair, TraceRun};

#[derive(Debug, Default)]
pub struct Observed {
    /// The messages it adopted, or `None` before it opens the session.
    pub adopted: Option<Vec<String>>,
    pub published: Vec<String>,
    /// The number of adopted events not known to be final, which its claim rewrites.
    pub tail_len: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenOutcome {
    Active,
    /// A later epoch has written to the session.
    Evicted,
    Archived,
}

/// An event and its write.
struct Slot {
    message: String,
    write: PendingWrite,
    ends_decision: bool,
}

/// The owner of the trace's shard in one epoch.
pub struct Owner<'p, 's> {
    run: &'p TraceRun<'s>,
    pub epoch: Epoch,
    /// The key that its fence checks read.
    pub incarnation: FenceKey,
    observed: Rc<RefCell<Observed>>,
    /// The adopted events above the watermark, followed by the events that this owner has appended.
    slots: Vec<Slot>,
    chain: Chain,
    events_before_slots: usize,
    epoch_start_write: Option<PendingWrite>,
    tail_rewrite: PendingWrite,
    active_row: Option<PendingWrite>,
    pub list_position: ListPosition,
    is_stopped: bool,
    pub list_clock: ListClock,
    /// Whether publishing waits for the epoch start. Cleared to break the rule.
    pub waits_for_epoch_start: bool,
    pub waits_for_rewrite: bool,
    /// Whether publishing waits for the active-list row.
    pub waits_for_list: bool,
    pub publishes_partial_decisions: bool,
    /// Alters what was read before it is adopted, to break a rule.
    pub alter_read: fn(&mut JournalRows, Epoch),
}

impl<'p, 's> Owner<'p, 's> {
    /// An owner in the trace's first generation. `counter` numbers both its epoch and its incarnation.
    pub fn new(run: &'p TraceRun<'s>, counter: u32) -> Self {
        Self::in_generation(run, run.generation, counter)
    }

    pub fn in_generation(run: &'p TraceRun<'s>, generation: u32, counter: u32) -> Self {
        let epoch = Epoch::new(generation, counter);
        Self {
            run,
            epoch,
            incarnation: FenceKey { generation, number: u64::from(counter) },
            observed: run.history.owner(epoch),
            slots: Vec::new(),
            chain: Vec::new(),
            events_before_slots: 0,
            epoch_start_write: None,
            tail_rewrite: PendingWrite::new(Vec::new()),
            active_row: None,
            list_position: ListPosition::default(),
            is_stopped: false,
            list_clock: ListClock::new(epoch),
            waits_for_epoch_start: true,
            waits_for_rewrite: true,
            waits_for_list: true,
            publishes_partial_decisions: false,
            alter_read: |_, _| {},
        }
    }

    /// A reader that owns no shard and is excluded from the history.
    pub fn reader(run: &'p TraceRun<'s>) -> Self {
        let mut reader = Self::new(run, u32::MAX);
        run.history.exclude_owner(reader.epoch);
        reader.is_stopped = true;
        reader
    }

    // -- opening --

    /// Reads the `heads` table, the journal and the record from the two replicas in `pair`, and adopts the
    /// result.
    pub async fn open(&mut self, pair: ReplicaPair) -> OpenOutcome {
        let heads = self.read_heads(pair).await;
        let journal = self.read_journal(pair).await;
        if self.has_record(pair).await {
            return OpenOutcome::Archived;
        }
        self.adopt(&heads, journal)
    }

    /// Reads the epoch starts and the checkpoint.
    pub async fn read_heads(&self, pair: ReplicaPair) -> Vec<Row> {
        self.run.read(Table::Heads, keys::journal(&self.run.id).into(), pair).await
    }

    pub async fn read_journal(&self, pair: ReplicaPair) -> Vec<Row> {
        let mut rows = Vec::new();
        // No trace fills two segments.
        for segment in 0..=keys::segment(Seq(keys::EVENTS_PER_SEGMENT)) {
            rows.extend(
                self.run.read(Table::Journal, keys::segment_partition(&self.run.id, segment), pair).await,
            );
        }
        rows
    }

    pub async fn has_record(&self, pair: ReplicaPair) -> bool {
        let parts = self.run.read(Table::Records, keys::journal(&self.run.id).into(), pair).await;
        parts.iter().any(|row| row.clustering == record::part_key(0))
    }

    /// Determines which of these rows belong to the journal (rule 6), and adopts them.
    pub fn adopt(&mut self, heads: &[Row], journal: Vec<Row>) -> OpenOutcome {
        let mut read = JournalRows::default();
        for row in heads {
            if row.clustering.is_empty() {
                let point = Checkpoint::read(&row.value).expect("the checkpoint should decode");
                // Responses from different times may hold different checkpoints. Keep the one with the higher
                // seq, which Cassandra would also select by its timestamp.
                if read.checkpoint.as_ref().is_none_or(|known| known.seq < point.seq) {
                    read.checkpoint = Some(point);
                }
            } else {
                let epoch = Epoch(keys::parse_number(&row.clustering));
                read.epoch_starts
                    .insert(epoch, EpochStart::read(&row.value).expect("the epoch start should decode"));
            }
        }
        let above = read.checkpoint.as_ref().map_or(Seq(0), |point| point.seq);
        for row in journal {
            let (epoch, seq) = keys::parse_event(&row.clustering).expect("the event key should decode");
            if seq > above {
                read.rows.insert((epoch, seq), StoredEvent::read(row.value).expect("the row should decode"));
            }
        }
        (self.alter_read)(&mut read, self.epoch);
        let before = read.checkpoint.as_ref().map(|point| messages_of(&point.state)).unwrap_or_default();
        match adopt::adopt(&read, self.epoch) {
            AdoptOutcome::Evicted => OpenOutcome::Evicted,
            AdoptOutcome::Empty => self.finish_open(before, None),
            AdoptOutcome::Adopted(adopted) => self.finish_open(before, Some(&adopted)),
            AdoptOutcome::Damaged { last_seq, watermark: promised } => {
                panic!("events up to {promised:?} were published, but the journal ends at {last_seq:?}")
            }
        }
    }

    fn finish_open(&mut self, mut messages: Vec<String>, adopted: Option<&Adopted>) -> OpenOutcome {
        self.events_before_slots = messages.len();
        let rows = adopted.map(|adopted| &adopted.rows[..]).unwrap_or_default();
        let final_rows = rows.iter().filter(|(_, seq, _)| Some(*seq) <= adopted.map(|a| a.watermark)).count();
        self.events_before_slots += final_rows;
        messages.extend(rows.iter().map(|(_, _, stored)| text(&stored.body)));
        let mut writes = adopted.map_or_else(
            || vec![claim::first_claim(&self.run.id, self.epoch)],
            |adopted| claim::claim(&self.run.id, self.epoch, adopted),
        );
        self.tail_rewrite = PendingWrite::new(writes.split_off(1));
        self.epoch_start_write = Some(PendingWrite::new(writes));
        let again = messages[self.events_before_slots..].iter();
        let again = again.map(|message| Slot {
            message: message.clone(),
            write: self.tail_rewrite.clone(),
            ends_decision: true,
        });
        self.slots = again.collect();
        self.chain = adopted.map(|adopted| adopted.chain.clone()).unwrap_or_default();
        let mut known = self.observed.borrow_mut();
        // Final events may be published without a claim or a fence check.
        known.published = messages[..self.events_before_slots].to_vec();
        known.adopted = Some(messages);
        known.tail_len = self.slots.len();
        OpenOutcome::Active
    }

    // -- writing --

    pub fn epoch_start(&self) -> PendingWrite {
        self.epoch_start_write.clone().expect("the owner must open or create the session first")
    }

    /// The two writes of its claim: the epoch start, and the rewrite of the adopted rows.
    pub fn claim(&self) -> [PendingWrite; 2] {
        [self.epoch_start(), self.rewrite_adopted()]
    }

    /// Creates the session. Returns the writes of the epoch start and the first event.
    pub fn create_session(&mut self, message: &str) -> [PendingWrite; 2] {
        let event = self.append(message);
        [self.epoch_start(), event]
    }

    pub fn rewrite_adopted(&self) -> PendingWrite {
        self.tail_rewrite.clone()
    }

    /// Appends a client's message. Returns `None` for a duplicate.
    pub fn send(&mut self, message: &str) -> Option<PendingWrite> {
        if self.known_events().iter().any(|known| known == message) {
            return None;
        }
        Some(self.append(message))
    }

    /// Like [`Self::send`], without deduplication.
    pub fn append(&mut self, message: &str) -> PendingWrite {
        self.append_part(message, 0)
    }

    /// Appends several events as one decision.
    pub fn decide(&mut self, messages: &[&str]) -> Vec<PendingWrite> {
        self.run.history.record_decision(messages);
        let rows_left = (0..u32::try_from(messages.len()).expect("the event count fits in u32")).rev();
        messages
            .iter()
            .zip(rows_left)
            .map(|(message, rows_left)| self.append_part(message, rows_left))
            .collect()
    }

    /// Appends an event that is followed by `rows_left` more in its decision.
    pub fn append_part(&mut self, message: &str, rows_left: u32) -> PendingWrite {
        if self.epoch_start_write.is_none() {
            self.finish_open(Vec::new(), None);
        }
        let seq = Seq((self.events_before_slots + self.slots.len()) as u64 + 1);
        let known = Seq(self.observed.borrow().published.len() as u64);
        let stored = StoredEvent::new(known, rows_left, message.as_bytes());
        let write = PendingWrite::new(vec![claim::put_event(&self.run.id, self.epoch, seq, &stored)]);
        adopt::extend(&mut self.chain, self.epoch, seq);
        self.slots.push(Slot {
            message: message.to_owned(),
            write: write.clone(),
            ends_decision: rows_left == 0,
        });
        write
    }

    /// Writes the active-list row at the epoch's next position. Publishing then waits for it.
    pub fn add_to_list(&mut self) -> PendingWrite {
        let (position, timestamp) = self.list_clock.allocate_position();
        self.add_to_list_at(position, timestamp)
    }

    /// Like [`Self::add_to_list`], with an explicit position and timestamp.
    pub fn add_to_list_at(&mut self, position: ListPosition, timestamp: i64) -> PendingWrite {
        let listing = self.run.list_insert(position, timestamp);
        (self.active_row, self.list_position) = (Some(listing.clone()), position);
        listing
    }

    /// Deletes its latest active-list row.
    pub fn unlist(&mut self) -> PendingWrite {
        self.run.list_delete(self.list_position, self.list_clock.next_stamp())
    }

    /// A checkpoint of what it has published.
    pub fn checkpoint(&self) -> Option<PendingWrite> {
        let published = self.observed.borrow().published.len();
        (published > 0 && !self.is_stopped).then(|| self.checkpoint_at(published))
    }

    /// A checkpoint of its first events, published or not.
    pub fn checkpoint_at(&self, count: usize) -> PendingWrite {
        let seq = Seq(count as u64);
        let chain = self.chain.iter().map(|(epoch, last)| (*epoch, (*last).min(seq)));
        let state = self.known_events()[..count].join("\n").into_bytes();
        let chain = chain.collect();
        let point = Checkpoint { seq, writer_epoch: self.epoch, chain, id_hashes: Vec::new(), state };
        PendingWrite::new(vec![point.put(&self.run.id)])
    }

    /// The record of all its events, published or not.
    pub fn record(&self) -> PendingWrite {
        let last_seq = Seq(self.known_events().len() as u64);
        let proof = record::RecordHead {
            part_count: 0,
            last_seq,
            state: self.known_events().join("\n").into_bytes(),
        };
        PendingWrite::new(vec![proof.put(&self.run.id)])
    }

    pub fn delete_journal(&self) -> PendingWrite {
        let (mut deletes, heads): (Vec<Mutation>, _) = record::delete_journal(&self.run.id, Seq(1));
        deletes.push(heads);
        PendingWrite::new(deletes)
    }

    // -- publishing --

    /// How many events a fence check that starts now would cover.
    pub fn publishable_count(&self) -> Option<usize> {
        let part = |write: Option<&PendingWrite>, waits: bool| match write {
            Some(write) if waits && !write.is_stored() => WriteProgress::Sent,
            Some(_) => WriteProgress::Stored,
            None => WriteProgress::Missing,
        };
        let repeats = !self.waits_for_rewrite || self.tail_rewrite.is_stored();
        let taken = if repeats {
            part(self.epoch_start_write.as_ref(), self.waits_for_epoch_start)
        } else {
            WriteProgress::Sent
        };
        let listed = self
            .active_row
            .as_ref()
            .map_or(WriteProgress::Stored, |row| part(Some(row), self.waits_for_list));
        let published = self.observed.borrow().published.len();
        let left = &self.slots[published - self.events_before_slots.min(published)..];
        let is_repeat = |slot: &Slot| !self.waits_for_rewrite && slot.write.is_same_write(&self.tail_rewrite);
        let ends = |slot: &Slot| slot.ends_decision || self.publishes_partial_decisions;
        let events = left.iter().map(|slot| (slot.write.is_stored() || is_repeat(slot), ends(slot)));
        publishable(taken, listed, Seq(published as u64), events)
            .and_then(|upto| usize::try_from(upto.0).ok())
    }

    /// Checks the fence on `pair`. If clean, publishes what was publishable before the check.
    pub async fn check_fence(&mut self, pair: ReplicaPair) {
        let upto = self.publishable_count();
        if self.is_fence_clean(pair).await {
            self.publish(upto);
        }
    }

    /// Checks the fence without publishing. Returns whether it was clean.
    pub async fn is_fence_clean(&mut self, pair: ReplicaPair) -> bool {
        self.is_stopped |= self.run.check_fence(self.incarnation, pair).await == FenceState::Fenced;
        !self.is_stopped
    }

    /// Publishes without a fence check.
    pub fn publish(&mut self, upto: Option<usize>) {
        let upto = upto.filter(|_| !self.is_stopped);
        if let Some(upto) = upto {
            self.observed.borrow_mut().published = self.known_events()[..upto].to_vec();
        }
    }

    /// Stops the worker, as before a release.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Whether it has stopped or seen its fence.
    pub fn is_stopped(&self) -> bool {
        self.is_stopped
    }

    pub fn published(&self) -> Vec<String> {
        self.observed.borrow().published.clone()
    }

    /// Maps its events to the epochs that wrote them.
    pub fn chain(&self) -> &Chain {
        &self.chain
    }

    /// All events that it knows, published or not.
    pub fn known_events(&self) -> Vec<String> {
        let known = self.observed.borrow();
        let below = known.adopted.as_deref().unwrap_or_default();
        let mut all = below[..self.events_before_slots.min(below.len())].to_vec();
        all.extend(self.slots.iter().map(|slot| slot.message.clone()));
        all
    }
}

fn text(body: &[u8]) -> String {
    String::from_utf8_lossy(body).into_owned()
}

fn messages_of(state: &[u8]) -> Vec<String> {
    text(state).lines().map(str::to_owned).collect()
}
