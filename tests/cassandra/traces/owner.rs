//! A scripted shard owner for one epoch. It opens, claims, appends, checks its fence and publishes with the
//! production functions, one step at a time. Extra methods and flags let a trace break a rule. Writes are
//! returned as [`Flight`]s, and the trace decides which replicas receive them.

use std::cell::RefCell;
use std::rc::Rc;

use holdfast_base::types::Seq;
use holdfast_store::journal::adopt::{self, Adopted, Read, Verdict};
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::epoch_start::{Chain, EpochStart};
use holdfast_store::journal::lists::{ListClock, ListPosition};
use holdfast_store::journal::row::Stored;
use holdfast_store::journal::window::{Part, publishable};
use holdfast_store::journal::{Epoch, claim, keys, record};
use holdfast_store::rows::{FenceKey, FenceState, Mutation, Row, Table};

use super::flight::Flight;
use super::testbed::{Pair, Play};

/// An owner's observable behavior.
#[derive(Debug, Default)]
pub struct Known {
    /// The messages it adopted, or `None` before it opens the session.
    pub adopted: Option<Vec<String>>,
    /// The messages it has published.
    pub published: Vec<String>,
    /// The number of adopted events not known to be final, which its claim rewrites.
    pub tail: usize,
}

/// The result of opening a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opened {
    /// The session is active.
    Open,
    /// A later epoch has written to the session.
    Deposed,
    /// The session is archived.
    Over,
}

/// An event and its write.
struct Slot {
    message: String,
    flight: Flight,
    /// Whether this is the last event of its decision.
    ends: bool,
}

/// The owner of the trace's shard in one epoch.
pub struct Owner<'p, 's> {
    play: &'p Play<'s>,
    /// The epoch that it owns.
    pub epoch: Epoch,
    /// The key that its fence checks read.
    pub incarnation: FenceKey,
    known: Rc<RefCell<Known>>,
    /// The adopted events above the watermark, followed by the events that this owner has appended.
    slots: Vec<Slot>,
    chain: Chain,
    /// The number of events before `slots`.
    base: usize,
    heads: Option<Flight>,
    repeated: Flight,
    listed: Option<Flight>,
    /// The position of its active-list row.
    pub place: ListPosition,
    ended: bool,
    /// Issues timestamps for list rows.
    pub stamps: ListClock,
    /// Whether publishing waits for the epoch start. Cleared to break the rule.
    pub waits_for_heads: bool,
    /// Whether publishing waits for the rewritten rows.
    pub waits_for_repeats: bool,
    /// Whether publishing waits for the active-list row.
    pub waits_for_list: bool,
    /// Set to allow publishing part of a decision.
    pub publishes_halves: bool,
    /// Alters what was read before it is adopted, to break a rule.
    pub twist: fn(&mut Read, Epoch),
}

impl<'p, 's> Owner<'p, 's> {
    /// An owner in the trace's first generation. `counter` numbers both its epoch and its incarnation.
    pub fn new(play: &'p Play<'s>, counter: u32) -> Self {
        Self::of_generation(play, play.generation, counter)
    }

    /// An owner in the given generation.
    pub fn of_generation(play: &'p Play<'s>, generation: u32, counter: u32) -> Self {
        let epoch = Epoch::new(generation, counter);
        Self {
            play,
            epoch,
            incarnation: FenceKey { generation, number: u64::from(counter) },
            known: play.history.owner(epoch),
            slots: Vec::new(),
            chain: Vec::new(),
            base: 0,
            heads: None,
            repeated: Flight::new(Vec::new()),
            listed: None,
            place: ListPosition::default(),
            ended: false,
            stamps: ListClock::new(epoch),
            waits_for_heads: true,
            waits_for_repeats: true,
            waits_for_list: true,
            publishes_halves: false,
            twist: |_, _| {},
        }
    }

    /// A reader that owns no shard and is excluded from the history.
    pub fn reader(play: &'p Play<'s>) -> Self {
        let mut reader = Self::new(play, u32::MAX);
        play.history.forget(reader.epoch);
        reader.ended = true;
        reader
    }

    // -- opening --

    /// Reads the `heads` table, the journal and the record from the two replicas in `pair`, and adopts the
    /// result.
    pub async fn open(&mut self, pair: Pair) -> Opened {
        let heads = self.read_heads(pair).await;
        let journal = self.read_journal(pair).await;
        if self.finds_record(pair).await {
            return Opened::Over;
        }
        self.adopt(&heads, journal)
    }

    /// Reads the epoch starts and the checkpoint.
    pub async fn read_heads(&self, pair: Pair) -> Vec<Row> {
        self.play.read(Table::Heads, keys::journal(&self.play.id).into(), pair).await
    }

    /// Reads the events.
    pub async fn read_journal(&self, pair: Pair) -> Vec<Row> {
        let mut rows = Vec::new();
        // No trace fills two segments.
        for segment in 0..=keys::segment(Seq(keys::SEGMENT)) {
            rows.extend(
                self.play.read(Table::Journal, keys::segment_partition(&self.play.id, segment), pair).await,
            );
        }
        rows
    }

    /// Whether there is a record.
    pub async fn finds_record(&self, pair: Pair) -> bool {
        let parts = self.play.read(Table::Records, keys::journal(&self.play.id).into(), pair).await;
        parts.iter().any(|row| row.clustering == record::part_key(0))
    }

    /// Determines which of these rows belong to the journal (rule 6), and adopts them.
    pub fn adopt(&mut self, heads: &[Row], journal: Vec<Row>) -> Opened {
        let mut read = Read::default();
        for row in heads {
            if row.clustering.is_empty() {
                let point = Checkpoint::read(&row.value).expect("the checkpoint should decode");
                // Responses from different times may hold different checkpoints. Keep the one with the higher
                // seq, which Cassandra would also select by its timestamp.
                if read.checkpoint.as_ref().is_none_or(|known| known.seq < point.seq) {
                    read.checkpoint = Some(point);
                }
            } else {
                let epoch = Epoch(keys::number(&row.clustering));
                read.epoch_starts
                    .insert(epoch, EpochStart::read(&row.value).expect("the epoch start should decode"));
            }
        }
        let above = read.checkpoint.as_ref().map_or(Seq(0), |point| point.seq);
        for row in journal {
            let (epoch, seq) = keys::parse_event(&row.clustering).expect("the event key should decode");
            if seq > above {
                read.rows.insert((epoch, seq), Stored::read(row.value).expect("the row should decode"));
            }
        }
        (self.twist)(&mut read, self.epoch);
        let before = read.checkpoint.as_ref().map(|point| messages_of(&point.state)).unwrap_or_default();
        match adopt::adopt(&read, self.epoch) {
            Verdict::Deposed => Opened::Deposed,
            Verdict::Empty => self.opened(before, None),
            Verdict::Adopted(adopted) => self.opened(before, Some(&adopted)),
            Verdict::Damaged { last, promised } => {
                panic!("events up to {promised:?} were published, but the journal ends at {last:?}")
            }
        }
    }

    fn opened(&mut self, mut messages: Vec<String>, adopted: Option<&Adopted>) -> Opened {
        self.base = messages.len();
        let rows = adopted.map(|adopted| &adopted.rows[..]).unwrap_or_default();
        let final_rows = rows.iter().filter(|(_, seq, _)| Some(*seq) <= adopted.map(|a| a.watermark)).count();
        self.base += final_rows;
        messages.extend(rows.iter().map(|(_, _, stored)| text(&stored.body)));
        let mut writes = adopted.map_or_else(
            || vec![claim::first_claim(&self.play.id, self.epoch)],
            |adopted| claim::claim(&self.play.id, self.epoch, adopted),
        );
        self.repeated = Flight::new(writes.split_off(1));
        self.heads = Some(Flight::new(writes));
        let again = messages[self.base..].iter();
        let again =
            again.map(|message| Slot { message: message.clone(), flight: self.repeated.clone(), ends: true });
        self.slots = again.collect();
        self.chain = adopted.map(|adopted| adopted.chain.clone()).unwrap_or_default();
        let mut known = self.known.borrow_mut();
        // Final events may be published without a claim or a fence check.
        known.published = messages[..self.base].to_vec();
        known.adopted = Some(messages);
        known.tail = self.slots.len();
        Opened::Open
    }

    // -- writing --

    /// The write of its epoch start.
    pub fn epoch_start(&self) -> Flight {
        self.heads.clone().expect("the owner must open or create the session first")
    }

    /// The two writes of its claim: the epoch start, and the rewrite of the adopted rows.
    pub fn take(&self) -> [Flight; 2] {
        [self.epoch_start(), self.repeats()]
    }

    /// Creates the session. Returns the writes of the epoch start and the first event.
    pub fn bear(&mut self, message: &str) -> [Flight; 2] {
        let event = self.append(message);
        [self.epoch_start(), event]
    }

    /// The rewrite of the adopted rows.
    pub fn repeats(&self) -> Flight {
        self.repeated.clone()
    }

    /// Appends a client's message. Returns `None` for a duplicate.
    pub fn send(&mut self, message: &str) -> Option<Flight> {
        if self.all().iter().any(|known| known == message) {
            return None;
        }
        Some(self.append(message))
    }

    /// Like [`Self::send`], without deduplication.
    pub fn append(&mut self, message: &str) -> Flight {
        self.append_part(message, 0)
    }

    /// Appends several events as one decision.
    pub fn decide(&mut self, messages: &[&str]) -> Vec<Flight> {
        self.play.history.decided(messages);
        let after = (0..u32::try_from(messages.len()).expect("the event count fits in u32")).rev();
        messages.iter().zip(after).map(|(message, after)| self.append_part(message, after)).collect()
    }

    /// Appends an event that is followed by `after` more in its decision.
    pub fn append_part(&mut self, message: &str, after: u32) -> Flight {
        if self.heads.is_none() {
            self.opened(Vec::new(), None);
        }
        let seq = Seq((self.base + self.slots.len()) as u64 + 1);
        let known = Seq(self.known.borrow().published.len() as u64);
        let stored = Stored::new(known, after, message.as_bytes());
        let flight = Flight::new(vec![claim::put_event(&self.play.id, self.epoch, seq, &stored)]);
        adopt::extend(&mut self.chain, self.epoch, seq);
        self.slots.push(Slot { message: message.to_owned(), flight: flight.clone(), ends: after == 0 });
        flight
    }

    /// Writes the active-list row at the epoch's next position. Publishing then waits for it.
    pub fn list(&mut self) -> Flight {
        let (place, timestamp) = self.stamps.place();
        self.list_at(place, timestamp)
    }

    /// Like [`Self::list`], with an explicit position and timestamp.
    pub fn list_at(&mut self, place: ListPosition, timestamp: i64) -> Flight {
        let listing = self.play.listing(place, timestamp);
        (self.listed, self.place) = (Some(listing.clone()), place);
        listing
    }

    /// Deletes its latest active-list row.
    pub fn unlist(&mut self) -> Flight {
        self.play.unlisting(self.place, self.stamps.next_stamp())
    }

    /// A checkpoint of what it has published.
    pub fn checkpoint(&self) -> Option<Flight> {
        let published = self.known.borrow().published.len();
        (published > 0 && !self.ended).then(|| self.checkpoint_at(published))
    }

    /// A checkpoint of its first events, published or not.
    pub fn checkpoint_at(&self, count: usize) -> Flight {
        let seq = Seq(count as u64);
        let chain = self.chain.iter().map(|(epoch, last)| (*epoch, (*last).min(seq)));
        let state = self.all()[..count].join("\n").into_bytes();
        let chain = chain.collect();
        let point = Checkpoint { seq, writer: self.epoch, chain, ids: Vec::new(), state };
        Flight::new(vec![point.put(&self.play.id)])
    }

    /// The record of all its events, published or not.
    pub fn record(&self) -> Flight {
        let last = Seq(self.all().len() as u64);
        let proof = record::RecordHead { parts: 0, last, state: self.all().join("\n").into_bytes() };
        Flight::new(vec![proof.put(&self.play.id)])
    }

    /// Deletes the journal.
    pub fn delete(&self) -> Flight {
        let (mut deletes, heads): (Vec<Mutation>, _) = record::delete_journal(&self.play.id, Seq(1));
        deletes.push(heads);
        Flight::new(deletes)
    }

    // -- publishing --

    /// How many events a fence check that starts now would cover.
    pub fn publishable(&self) -> Option<usize> {
        let part = |flight: Option<&Flight>, waits: bool| match flight {
            Some(flight) if waits && !flight.is_stored() => Part::Sent,
            Some(_) => Part::Stored,
            None => Part::Missing,
        };
        let repeats = !self.waits_for_repeats || self.repeated.is_stored();
        let taken = if repeats { part(self.heads.as_ref(), self.waits_for_heads) } else { Part::Sent };
        let listed = self.listed.as_ref().map_or(Part::Stored, |row| part(Some(row), self.waits_for_list));
        let published = self.known.borrow().published.len();
        let left = &self.slots[published - self.base.min(published)..];
        let is_repeat = |slot: &Slot| !self.waits_for_repeats && slot.flight.is(&self.repeated);
        let ends = |slot: &Slot| slot.ends || self.publishes_halves;
        let events = left.iter().map(|slot| (slot.flight.is_stored() || is_repeat(slot), ends(slot)));
        publishable(taken, listed, Seq(published as u64), events)
            .and_then(|upto| usize::try_from(upto.0).ok())
    }

    /// Checks the fence on `pair`. If clean, publishes what was publishable before the check.
    pub async fn check_fence(&mut self, pair: Pair) {
        let upto = self.publishable();
        if self.glance(pair).await {
            self.publish(upto);
        }
    }

    /// Checks the fence without publishing. Returns whether it was clean.
    pub async fn glance(&mut self, pair: Pair) -> bool {
        self.ended |= self.play.check_fence(self.incarnation, pair).await == FenceState::Fenced;
        !self.ended
    }

    /// Publishes without a fence check.
    pub fn publish(&mut self, upto: Option<usize>) {
        let upto = upto.filter(|_| !self.ended);
        if let Some(upto) = upto {
            self.known.borrow_mut().published = self.all()[..upto].to_vec();
        }
    }

    /// Stops the worker, as before a release.
    pub fn end(&mut self) {
        self.ended = true;
    }

    /// Whether it has stopped or seen its fence.
    pub fn is_ended(&self) -> bool {
        self.ended
    }

    /// The published messages.
    pub fn published(&self) -> Vec<String> {
        self.known.borrow().published.clone()
    }

    /// Maps its events to the epochs that wrote them.
    pub fn chain(&self) -> &Chain {
        &self.chain
    }

    /// All events that it knows, published or not.
    pub fn all(&self) -> Vec<String> {
        let known = self.known.borrow();
        let below = known.adopted.as_deref().unwrap_or_default();
        let mut all = below[..self.base.min(below.len())].to_vec();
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
