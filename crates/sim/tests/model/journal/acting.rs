//! Rules 8 to 13: an owner's actions after adoption, using the production `Window` and `Ids`. The model
//! stores a write on a quorum in the same step that starts its fence check, because no other action depends
//! on when the write completes.

use holdfast_base::types::Seq;
use holdfast_store::journal::ids::{IdLookup, Ids};
use holdfast_store::journal::window::Window;

use super::Act;
use super::config::{Break, Journal, Kind};
use super::state::{NONE, Phase, Row, SEQS, SLOTS, State, checkpoint_item, epoch_start_item};

impl Journal {
    /// Whether the owner of this epoch can still take steps.
    pub fn acts_still(&self, s: &State, e: u8) -> bool {
        let released = s.released & (1 << e) != 0 && !self.goes_on_after_release();
        let replaced = self.same_node.is_some_and(|(old, new)| old == e && s.of(new).fenced);
        !released && (!replaced || self.has(Break::OldIncarnation))
    }

    /// Whether a mutation lets an owner continue after its shard has moved.
    pub fn goes_on_after_release(&self) -> bool {
        self.has(Break::ReleaseThenFinish) || self.has(Break::MovedLive)
    }

    /// Rule 1: only the current owner releases a shard, and only once.
    pub fn may_release(&self, s: &State, e: u8) -> bool {
        e + 1 < self.owners && s.granted <= e && s.released & (1 << e) == 0
    }

    /// The enabled actions of an owner that has adopted the journal.
    pub fn open_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        if owner.phase != Phase::Open || self.is_reader(e) {
            return;
        }
        if !owner.quarantined && (s.released & (1 << e) == 0 || self.has(Break::MovedLive)) {
            self.send_acts(s, e, out);
            if self.quarantine {
                out.push(Act::Quarantine(e));
            }
        }
        self.fence_check_acts(s, e, out);
        let idle = owner.published == owner.list.len && owner.fence_check == NONE && owner.published > 0;
        let epoch_start = s.on.iter().filter(|on| *on & (1 << epoch_start_item(e)) != 0).count();
        if self.reload && idle && epoch_start != 1 {
            out.push(Act::Reload(e));
        }
        if self.has(Break::RestartInEpoch)
            && owner.past.len == 0
            && owner.list.len > owner.adopted
            && e + 1 < self.owners
        {
            out.push(Act::Restart(e));
        }
        let point = if self.has(Break::UnpublishedPoint) { owner.list.len } else { owner.published };
        let places = 1..=SLOTS as u8;
        if self.points && places.contains(&point) && s.sent & (1 << checkpoint_item(e, point)) == 0 {
            out.push(Act::Save(e));
        }
    }

    fn send_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let mut fresh = [false; 3];
        for msg in 0..self.kinds.len() as u8 {
            let kind = self.kind(msg);
            let used = s.rows.iter().any(|row| row.seq > 0 && row.msg == msg);
            if !used && s.after[usize::from(msg)] == NONE {
                // Symmetry reduction: unsent messages of one kind are interchangeable, so only one is tried.
                if std::mem::replace(&mut fresh[kind as usize], true) {
                    continue;
                }
            }
            if self.has_room(s, e, kind) {
                self.afters(s, msg)
                    .into_iter()
                    .filter(|after| self.is_new(s, e, msg, *after))
                    .for_each(|after| out.push(Act::Send { e, msg, after }));
            }
        }
    }

    /// Whether the model's bounds and the window allow another input, and the conversation is still open.
    fn has_room(&self, s: &State, e: u8, kind: Kind) -> bool {
        let owner = s.of(e);
        let own = self.own_rows(s, e);
        let events = if kind == Kind::Double { 2 } else { 1 };
        let from = if self.has(Break::AdoptedNotCounted) { owner.adopted } else { 0 };
        let waiting = owner.list.len - owner.published.max(from);
        let closed = owner.list.get().iter().any(|item| self.kind(s.row(*item).msg) == Kind::Close);
        own + events <= SLOTS
            && usize::from(owner.list.len) + events <= SEQS
            && self.window.is_none_or(|window| waiting < window)
            && !closed
    }

    fn own_rows(&self, s: &State, e: u8) -> usize {
        s.rows[usize::from(e) * SLOTS..][..SLOTS].iter().filter(|row| row.seq > 0).count()
    }

    /// The values of `after` that a sender may use.
    fn afters(&self, s: &State, msg: u8) -> Vec<u8> {
        if self.ids.is_none() {
            return vec![NONE];
        }
        let known = s.owners.iter().map(|owner| owner.published).max().unwrap_or(0);
        let known = if self.has(Break::StaleAccepts) { 3 } else { known };
        match s.after[usize::from(msg)] {
            NONE => (0..=known).collect(),
            first if self.has(Break::AfterRenewed) => (first..=known.max(first)).collect(),
            first => vec![first],
        }
    }

    /// Rule 9: whether an input produces an event. A duplicate is acknowledged when its original is
    /// published.
    fn is_new(&self, s: &State, e: u8, msg: u8, after: u8) -> bool {
        let owner = s.of(e);
        let has = |items: &[u8]| items.iter().any(|item| s.row(*item).msg == msg);
        let Some(window) = self.ids else {
            let from = if self.has(Break::NoLookUp) { owner.adopted } else { 0 };
            return !has(&owner.list.get()[usize::from(from)..]);
        };
        if owner.list.len < after && !self.has(Break::StaleAccepts) {
            return false;
        }
        let first = owner.list.get().len().saturating_sub(usize::from(window));
        let hash = |msg: u8| u64::from(msg) + 1;
        let hashes: Vec<u64> = owner.list.get()[first..].iter().map(|item| hash(s.row(*item).msg)).collect();
        let ids = Ids::open(&hashes, Seq(u64::from(owner.list.len)));
        match ids.look_up(hash(msg), Some(Seq(u64::from(after)))) {
            IdLookup::Perhaps(_) => false,
            IdLookup::New => true,
            IdLookup::Before(_) if self.has(Break::NoPaging) => true,
            IdLookup::Before(from) => {
                let from = usize::try_from(from.0).expect("the seq should fit in a usize");
                let ghost = self.has(Break::PagingOffChain)
                    && s.rows.iter().any(|row| row.seq > after && row.msg == msg);
                ghost || !has(&owner.list.get()[from..first])
            }
        }
    }

    /// Sends the one or two events of a message.
    pub fn send(&self, s: &mut State, e: u8, msg: u8, after: u8) {
        s.after[usize::from(msg)] = after;
        let ghost = self.has(Break::PagingOffChain)
            && s.rows.iter().any(|row| row.seq > after && row.msg == msg)
            && after + 1 < s.of(e).list.len;
        if ghost {
            // The message was acknowledged as a duplicate of a ghost (a row outside the journal's chain), so
            // it is lost.
            s.changed = true;
            return;
        }
        let events = if self.kind(msg) == Kind::Double { 2 } else { 1 };
        for at in 0..events {
            let slot = usize::from(e) * SLOTS + self.own_rows(s, e);
            let seq = s.of(e).list.len + 1;
            let watermark = s.of(e).published;
            s.rows[slot] = Row { seq, msg, more: events - 1 - at, watermark };
            s.sent |= 1 << slot;
            s.owner(e).list.push(slot as u8);
        }
        if self.has(Break::LazyCut) {
            s.sent |= 1 << epoch_start_item(e);
        }
    }

    // -- publishing --

    fn fence_check_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        if owner.fence_check != NONE {
            let picks = if self.has(Break::EarlyLook) {
                self.picks(s, self.needs(s, e, owner.fence_check))
            } else {
                1
            };
            out.extend((0..picks).map(|pick| Act::Clean { e, pick }));
        }
        let unseen = self.has(Break::NoLook) || self.has(Break::AdoptedNotLookedFor);
        if self.fenced(s, e) && !unseen {
            return;
        }
        for upto in (owner.published + 1..=owner.list.len).filter(|upto| *upto != owner.fence_check) {
            let skips = !self.fenced(s, e) || self.has(Break::NoLook) || upto <= owner.adopted;
            if skips && self.publishable(s, e, upto) {
                let picks =
                    if self.has(Break::EarlyLook) { 1 } else { self.picks(s, self.needs(s, e, upto)) };
                out.extend((0..picks).map(|pick| Act::BeginCheck { e, upto, pick }));
            }
        }
    }

    /// Whether a fence check that begins now would find a fence.
    pub fn fenced(&self, s: &State, e: u8) -> bool {
        let new = self.same_node.filter(|(old, new)| *old == e && s.of(*new).fenced).map(|(_, new)| new);
        s.fences & (1 << new.unwrap_or(e)) != 0 || self.is_generation_fenced(s, e)
    }

    /// Rule 11: whether the production `Window` would report `upto` as the last publishable seq, if only the
    /// events up to `upto` were stored.
    fn publishable(&self, s: &State, e: u8, upto: u8) -> bool {
        let owner = s.of(e);
        if self.has(Break::HalfPublished) && upto > owner.adopted {
            return true;
        }
        let seq = |at: u8| Seq(u64::from(at));
        let mut window = Window::open(seq(owner.watermark), seq(owner.adopted), owner.claim == 0);
        window.claim_sent();
        window.list_sent();
        window.claim_stored(seq(owner.adopted));
        window.list_stored();
        for item in &owner.list.get()[usize::from(owner.adopted)..] {
            window.push(1, s.row(*item).more == 0);
        }
        window.stored(seq(owner.adopted + 1), seq(upto));
        window.publish(seq(owner.published));
        window.publishable() == Some(seq(upto))
    }

    /// The items that must be stored before `upto` may be published.
    fn needs(&self, s: &State, e: u8, upto: u8) -> u64 {
        let owner = s.of(e);
        let own = &owner.list.items[usize::from(owner.adopted)..usize::from(upto.max(owner.adopted))];
        let epoch_start = 1 << epoch_start_item(e);
        let mut claim = owner.claim & s.sent;
        if self.has(Break::HeadsNotAwaited) {
            claim &= !epoch_start;
        }
        if self.has(Break::JournalNotAwaited) {
            claim &= epoch_start;
        }
        own.iter().fold(claim, |needs, item| needs | 1 << item)
    }

    /// The number of distinguishable ways in which these items can reach a quorum.
    fn picks(&self, s: &State, needs: u64) -> u32 {
        (0..u64::BITS as u8)
            .filter(|item| needs & (1 << item) != 0)
            .map(|item| self.ways(s, item).len() as u32)
            .product()
    }

    /// The quorums that an item can reach, as bit sets of replicas.
    fn ways(&self, s: &State, item: u8) -> Vec<u8> {
        let at: u8 = (0..3_u8).filter(|r| s.on[usize::from(*r)] & (1 << item) != 0).map(|r| 1 << r).sum();
        if at.count_ones() >= 2 {
            vec![at]
        } else if s.may_tell(self, item) || self.has(Break::ReplicaForgets) {
            [0b011, 0b101, 0b110].into_iter().filter(|way| way & at == at).collect()
        } else {
            vec![0b111]
        }
    }

    /// Stores the items on the quorums that `pick` selects.
    pub fn store(&self, s: &mut State, needs: u64, mut pick: u32) {
        for item in (0..u64::BITS as u8).filter(|item| needs & (1 << item) != 0) {
            let ways = self.ways(s, item);
            let way = ways[pick as usize % ways.len()];
            pick /= ways.len() as u32;
            for r in (0..3).filter(|r| way & (1 << r) != 0) {
                s.on[r] |= 1 << item;
            }
        }
    }

    /// The number of valid `pick` values for `store`.
    pub fn picks_of(&self, s: &State, needs: u64) -> u32 {
        self.picks(s, needs)
    }

    /// Stores the events up to `upto`, and begins a fence check.
    pub fn fence_check(&self, s: &mut State, e: u8, upto: u8, pick: u32) {
        if !self.has(Break::EarlyLook) {
            self.store(s, self.needs(s, e, upto), pick);
        }
        if self.with_lifecycle && !self.has(Break::ListNotAwaited) {
            s.listed[0][usize::from(e)] = 2;
        }
        let shown = self.has(Break::AdoptedNotLookedFor) && upto <= s.of(e).adopted;
        let owner = s.owner(e);
        if shown || self.has(Break::NoLook) {
            owner.published = upto;
        } else {
            owner.fence_check = upto;
        }
    }

    /// Completes a clean fence check, and publishes what it covers.
    pub fn clean(&self, s: &mut State, e: u8, pick: u32) {
        if self.has(Break::EarlyLook) {
            self.store(s, self.needs(s, e, s.of(e).fence_check), pick);
        }
        let owner = s.owner(e);
        owner.published = owner.published.max(std::mem::replace(&mut owner.fence_check, NONE));
    }

    // -- reloading --

    /// Unloads the journal so that it is read again. The published events are kept for comparison.
    pub fn reload(&self, s: &mut State, e: u8) {
        if s.on.iter().all(|on| on & (1 << epoch_start_item(e)) == 0) {
            // No request needed the claim, so it was never sent.
            s.sent &= !(1 << epoch_start_item(e));
        }
        s.owner(e).phase = Phase::Waiting;
    }

    /// Mutation: the worker forgets its in-flight writes and reads again in the same epoch.
    pub fn restart(&self, s: &mut State, e: u8) {
        let owner = s.owner(e);
        owner.past = owner.list;
        owner.past.len = owner.published;
        owner.list.len = 0;
        (owner.phase, owner.published, owner.fence_check) = (Phase::Waiting, 0, NONE);
    }

    /// Sends a checkpoint.
    pub fn save(&self, s: &mut State, e: u8) {
        let owner = s.of(e);
        let point = if self.has(Break::UnpublishedPoint) { owner.list.len } else { owner.published };
        s.sent |= 1 << checkpoint_item(e, point);
    }
}
