//! Rules 6, 7 and 14. The model's compact state is converted to real `JournalRows` and passed to the
//! production `adopt` and `claim`. Only mutations bypass them.

use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_store::journal::adopt::{AdoptOutcome, Adopted, JournalRows, adopt, epoch_of};
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::claim::{claim, first_claim};
use holdfast_store::journal::epoch_start::{Chain, EpochStart};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::window::PublishWindow;
use holdfast_store::journal::{Epoch, keys};
use holdfast_store::rows::{Mutation, Table};

use super::config::{Break, JournalModel};
use super::state::{
    EPOCH_EVENTS_MAX, EpochStartRow, ItemList, JOURNAL_EVENTS_MAX, NONE, OWNERS_MAX, OwnerPhase, State,
    checkpoint_item, epoch_start_item, segment, tombstone_item,
};

const ID: JournalId = JournalId::Session(SessionId([7; 16]));

pub fn epoch(e: u8) -> Epoch {
    Epoch::new(1, u32::from(e) + 1)
}

fn owner_of(epoch: Epoch) -> u8 {
    u8::try_from(epoch.counter() - 1).expect("the owner's index should fit in a u8")
}

fn seq_to_u8(seq: Seq) -> u8 {
    u8::try_from(seq.0).expect("the seq should fit in a u8")
}

fn chain(of: &EpochStartRow) -> Chain {
    let parts = (0..).zip(of.chain).filter(|(_, last)| *last > 0);
    parts.map(|(e, last)| (epoch(e), Seq(u64::from(last)))).collect()
}

impl JournalModel {
    /// Opens an empty journal, and prepares the claim that creates it.
    pub fn open_empty(&self, s: &mut State, e: u8) {
        self.open(s, e, ItemList::default(), 0, false);
        s.owner_mut(e).claim_items = self.record_claim(s, e, &[first_claim(&ID, epoch(e))]);
    }

    /// Adopts the journal once all reads are complete.
    pub fn adopt_now(&self, s: &mut State, e: u8) {
        let seen = s.owner_at(e).seen_items;
        let read = self.build_read(s, e);
        if self.has_break(Break::NoEpochStart) {
            let list = highest_of_each(s, seen);
            self.open(s, e, list, 0, false);
            s.owner_mut(e).claim_items = list.as_slice().iter().map(|item| 1 << item).sum();
            return;
        }
        let mine = if self.is_direct_reader(e) { Epoch::new(9, 0) } else { epoch(e) };
        match adopt(&read, mine) {
            AdoptOutcome::Evicted => s.owner_mut(e).end(),
            AdoptOutcome::Damaged { .. } => {
                // A reader that has not fenced can see gaps in a growing journal. That is not damage; it
                // would retry.
                s.found_damage |= !self.is_direct_reader(e);
                s.owner_mut(e).end();
            }
            AdoptOutcome::Empty => self.open_empty(s, e),
            AdoptOutcome::Adopted(adopted) => self.open_adopted(s, e, &adopted),
        }
    }

    fn open_adopted(&self, s: &mut State, e: u8, adopted: &Adopted) {
        let mut list = ItemList::default();
        for seq in 1..=seq_to_u8(adopted.last_seq) {
            let of = epoch_of(&adopted.chain, Seq(u64::from(seq))).expect("the chain should cover this seq");
            list.push(winning_item(s, owner_of(of), seq, s.owner_at(e).seen_items));
        }
        self.open(s, e, list, seq_to_u8(adopted.watermark), adopted.is_claimed);
        if self.is_direct_reader(e) {
            let all = self.has_break(Break::ReaderShowsAll);
            s.owner_mut(e).published_seq = if all { list.len } else { seq_to_u8(adopted.watermark) };
        } else if !adopted.is_claimed {
            s.owner_mut(e).claim_items = self.record_claim(s, e, &claim(&ID, epoch(e), adopted));
        }
    }

    fn open(&self, s: &mut State, e: u8, list: ItemList, watermark: u8, is_claimed: bool) {
        let from = Seq(u64::from(watermark));
        let last = Seq(u64::from(list.len));
        let published = seq_to_u8(PublishWindow::open(from, last, is_claimed).published());
        if self.with_lifecycle && !is_claimed {
            s.list_row_states[0][usize::from(e)] = s.list_row_states[0][usize::from(e)].max(1);
        }
        let before = s.owner_at(e).items.items;
        let known = usize::from(s.owner_at(e).published_seq);
        s.found_changed_ack |= known > usize::from(list.len) || before[..known] != list.items[..known];
        let owner = s.owner_mut(e);
        owner.phase = OwnerPhase::Open;
        (owner.seen_items, owner.response_count, owner.first_replica, owner.checking_seq) =
            (0, 0, NONE, NONE);
        (owner.items, owner.adopted_count, owner.watermark) = (list, list.len, watermark);
        (owner.published_seq, owner.claim_items, owner.missed_record) = (published, 0, false);
    }

    /// Records a claim as sent, including its epoch start, and returns its items.
    fn record_claim(&self, s: &mut State, e: u8, mutations: &[Mutation]) -> u64 {
        let mut items = 0;
        for mutation in mutations {
            let Mutation::Put { table, clustering, value, .. } = mutation else { continue };
            if *table == Table::Heads {
                let epoch_start = EpochStart::read(value).expect("the claim's epoch start should decode");
                let place = &mut s.epoch_starts[usize::from(e)];
                place.watermark = seq_to_u8(epoch_start.watermark);
                place.chain = [0; OWNERS_MAX];
                for (of, last) in epoch_start.chain {
                    place.chain[usize::from(owner_of(of))] = seq_to_u8(last);
                }
                items |= 1 << epoch_start_item(e);
            } else if self.rewrites_adopted {
                let (of, seq) = keys::parse_event(clustering).expect("the key should be an event key");
                items |= 1 << winning_item(s, owner_of(of), seq_to_u8(seq), u64::MAX);
            }
        }
        if !self.has_break(Break::LazyEpochStart) || e == 0 {
            s.sent_items |= items;
        }
        items
    }

    fn build_read(&self, s: &State, e: u8) -> JournalRows {
        let mut read = JournalRows::default();
        let seen = s.owner_at(e).seen_items;
        let has = |item: u8| seen & (1 << item) != 0;
        let heads = !has(tombstone_item(2));
        for of in (0..self.owner_count).filter(|of| heads && has(epoch_start_item(*of))) {
            let epoch_start = &s.epoch_starts[usize::from(of)];
            let watermark = Seq(u64::from(self.known_watermark(epoch_start.watermark)));
            read.epoch_starts.insert(epoch(of), EpochStart { chain: chain(epoch_start), watermark });
        }
        read.checkpoint = if heads && self.with_checkpoints { self.latest_checkpoint(s, e) } else { None };
        let from = read.checkpoint.as_ref().map(|point| {
            (epoch_of(&point.chain, point.seq).expect("the chain should cover the seq"), point.seq.next())
        });
        for (item, row) in (0..).zip(&s.rows).filter(|(item, row)| has(*item) && row.seq > 0) {
            let key = (epoch(item / EPOCH_EVENTS_MAX as u8), Seq(u64::from(row.seq)));
            if has(tombstone_item(segment(row.seq))) || from.is_some_and(|from| key < from) {
                continue;
            }
            let more = if self.has_break(Break::TornAdopted) { 0 } else { u32::from(row.rest_of_decision) };
            let row_watermark = Seq(u64::from(self.known_watermark(row.watermark)));
            let stored = StoredEvent::new(row_watermark, more, &[row.msg]);
            // Only a mutation can give one key two values. As in Cassandra, the larger one wins.
            let place = read.rows.entry(key).or_insert_with(|| stored.clone());
            if place.value < stored.value {
                *place = stored;
            }
        }
        read
    }

    fn known_watermark(&self, watermark: u8) -> u8 {
        if self.has_break(Break::TornDroppedAnywhere) { 0 } else { watermark }
    }

    fn latest_checkpoint(&self, s: &State, e: u8) -> Option<Checkpoint> {
        let all = (1..=EPOCH_EVENTS_MAX as u8).flat_map(|seq| (0..self.owner_count).map(move |of| (seq, of)));
        let (seq, of) = all
            .filter(|(seq, of)| s.owner_at(e).seen_items & (1 << checkpoint_item(*of, *seq)) != 0)
            .max()?;
        let mut chain = EpochStartRow::default();
        for item in &s.owner_at(of).items.items[..usize::from(seq)] {
            chain.chain[usize::from(item / EPOCH_EVENTS_MAX as u8)] = s.row(*item).seq;
        }
        let mine = self.has_break(Break::NewerCheckpointUsed);
        let writer = epoch(if mine { of.min(e) } else { of });
        let chain = self::chain(&chain);
        Some(Checkpoint {
            seq: Seq(u64::from(seq)),
            writer_epoch: writer,
            chain,
            id_hashes: Vec::new(),
            state: Vec::new(),
        })
    }
}

/// The item with this epoch and seq. If there are two, returns the one that wins in a read.
fn winning_item(s: &State, of: u8, seq: u8, seen: u64) -> u8 {
    let slots = (of * EPOCH_EVENTS_MAX as u8..).take(EPOCH_EVENTS_MAX).filter(|item| s.row(*item).seq == seq);
    slots.max_by_key(|item| (seen & (1 << item) != 0, s.row(*item).msg)).expect("the row should exist")
}

/// Mutation of rule 6: takes each seq from the highest epoch, ignoring chains.
fn highest_of_each(s: &State, seen: u64) -> ItemList {
    let mut list = ItemList::default();
    for seq in 1..=JOURNAL_EVENTS_MAX as u8 {
        let rows = (0..).zip(&s.rows).filter(|(item, row)| seen & (1 << item) != 0 && row.seq == seq);
        match rows.map(|(item, _)| item).max() {
            Some(item) => list.push(item),
            None => break,
        }
    }
    list
}
