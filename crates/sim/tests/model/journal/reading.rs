//! Rules 4 and 5: fencing and reading. A quorum read is two replica responses at different times. Before
//! each, any subset of the in-flight rows may arrive at that replica.

use super::Act;
use super::config::{Break, Journal, Order};
use super::state::{NONE, Phase, SLOTS, State, TOMBS, checkpoint_item, epoch_start_item, items};

impl Journal {
    /// The enabled actions of an owner that has not adopted the journal yet.
    pub fn reading_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        let early = self.has(Break::EarlyRead);
        if !owner.fenced && (owner.step == 0 || early && owner.step <= 2) {
            match self.nodes {
                0 => out.push(Act::Fence(e)),
                _ => self.fence_acts(s, e, out),
            }
        }
        if !(owner.fenced || early && owner.step < 2) {
            return;
        }
        if self.has(Break::CreateUnread) && owner.step == 0 && !self.surely_listed(s) {
            out.push(Act::Create(e));
        }
        let first = self.has(Break::RecordReadFirst) && owner.step == 0 && !owner.missed;
        if self.with_lifecycle && (owner.step == 4 || first) {
            self.record_acts(s, e, out);
        } else if owner.step < 4 {
            // An owner may also read the record early. That read has an effect only if it finds the record,
            // so only that case is modeled.
            if self.with_lifecycle && owner.step == 0 && s.record > 0 && !self.is_reader(e) {
                out.push(Act::Record { e, seen: true });
            }
            self.read_acts(s, e, out);
        }
    }

    fn record_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        if s.record < 2 {
            out.push(Act::Record { e, seen: false });
        }
        if s.record > 0 {
            out.push(Act::Record { e, seen: true });
        }
    }

    fn table(&self, step: u8) -> u64 {
        items(usize::from(step / 2) ^ usize::from(self.order == Order::JournalFirst))
    }

    fn read_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        let table = self.table(owner.step);
        for on in (0..3).filter(|on| owner.step.is_multiple_of(2) || *on != owner.first) {
            // Symmetry reduction: only one of several identical replicas is tried.
            let twin = |r: u8| {
                s.on[usize::from(r)] == s.on[usize::from(on)]
                    && s.owners.iter().all(|other| other.first != r && other.first != on)
            };
            if (0..on).any(twin) {
                continue;
            }
            // Rows of later epochs are omitted: seeing one would only stop this owner, and the model already
            // lets an owner stop at any time.
            let pending = s.sent & table & !s.on[usize::from(on)] & !owner.seen & self.older(e);
            let mut land = pending;
            loop {
                out.push(Act::Read { e, on, land });
                if land == 0 {
                    break;
                }
                land = (land - 1) & pending;
            }
        }
    }

    /// The items that this owner or an earlier one can write, and the tombstones, as a bit set.
    fn older(&self, e: u8) -> u64 {
        if self.is_reader(e) || self.has(Break::NewerPointUsed) {
            return u64::MAX;
        }
        let points = (0..=e).flat_map(|of| (1..=SLOTS as u8).map(move |seq| 1 << checkpoint_item(of, seq)));
        let rows = (1_u64 << (u32::from(e + 1) * SLOTS as u32)) - 1;
        TOMBS | rows | points.sum::<u64>() | (0..=e).map(|of| 1 << epoch_start_item(of)).sum::<u64>()
    }

    /// Rule 4: owner `e` fences every evicted predecessor.
    pub fn fence(&self, s: &mut State, e: u8) {
        let deposed: u8 =
            (0..e).filter(|i| s.released & (1 << i) == 0 && self.on_the_map(e, *i)).map(|i| 1 << i).sum();
        let last = if self.has(Break::FenceLastOnly) { 1 << (e - 1) } else { 0xff };
        s.fences |= deposed & last;
        if self.handover {
            s.granted = s.granted.max(e);
        }
        s.owner(e).fenced = true;
    }

    /// Applies one replica's response.
    pub fn read(&self, s: &mut State, e: u8, on: u8, land: u64) {
        let table = self.table(s.of(e).step);
        s.on[usize::from(on)] |= land;
        let answer = s.on[usize::from(on)] & table;
        let owner = s.owner(e);
        owner.seen |= answer;
        owner.step += 1;
        if owner.step % 2 == 1 {
            owner.first = on;
            return;
        }
        let first = std::mem::replace(&mut owner.first, NONE);
        let seen = owner.seen & table;
        let ended = owner.step == 4;
        if self.repair {
            s.on[usize::from(first)] |= seen;
            s.on[usize::from(on)] |= seen;
        }
        let unrecorded =
            !self.with_lifecycle || self.has(Break::NoRecordRead) || self.has(Break::RecordReadFirst);
        if ended && (unrecorded || self.is_reader(e)) {
            self.adopt_now(s, e);
        }
    }

    /// Reads the record in one step. The read always finds a stored record, but may miss one whose write is
    /// still in flight.
    pub fn read_record(&self, s: &mut State, e: u8, seen: bool) {
        if seen {
            if self.repair {
                s.record = 2;
            }
            let owner = s.owner(e);
            (owner.phase, owner.seen, owner.step) = (Phase::Over, 0, 0);
        } else if s.of(e).step == 4 {
            self.adopt_now(s, e);
        } else {
            s.owner(e).missed = true;
        }
    }

    /// Mutation: opens the journal as empty without reading it.
    pub fn create(&self, s: &mut State, e: u8) {
        self.empty(s, e);
    }
}
