//! Rules 8 to 13: an owner's actions after adoption, using the production `PublishWindow` and `RecentIds`. The model
//! stores a write on a quorum in the same step that starts its fence check, because no other action depends
//! on when the write completes.

use holdfast_base::types::Seq;
use holdfast_store::journal::ids::{IdLookup, RecentIds};
use holdfast_store::journal::window::PublishWindow;

use super::Act;
use super::config::{Break, JournalModel, MessageKind};
use super::state::{
    EPOCH_EVENTS_MAX, JOURNAL_EVENTS_MAX, NONE, OwnerPhase, Row, State, checkpoint_item, epoch_start_item,
};

impl JournalModel {
    pub fn can_act(&self, s: &State, e: u8) -> bool {
        let released = s.released_epochs & (1 << e) != 0 && !self.continues_after_release();
        let replaced = self.same_node.is_some_and(|(old, new)| old == e && s.owner_at(new).has_fenced);
        !released && (!replaced || self.has_break(Break::OldIncarnation))
    }

    /// Whether a mutation lets an owner continue after its shard has moved.
    pub fn continues_after_release(&self) -> bool {
        self.has_break(Break::ReleaseThenFinish) || self.has_break(Break::MovedLive)
    }

    /// Rule 1: only the current owner releases a shard, and only once.
    pub fn may_release(&self, s: &State, e: u8) -> bool {
        e + 1 < self.owner_count && s.highest_granted <= e && s.released_epochs & (1 << e) == 0
    }

    /// The enabled actions of an owner that has adopted the journal.
    pub fn open_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        if owner.phase != OwnerPhase::Open || self.is_direct_reader(e) {
            return;
        }
        if !owner.is_quarantined && (s.released_epochs & (1 << e) == 0 || self.has_break(Break::MovedLive)) {
            self.send_acts(s, e, out);
            if self.with_quarantine {
                out.push(Act::Quarantine(e));
            }
        }
        self.fence_check_acts(s, e, out);
        let idle =
            owner.published_seq == owner.items.len && owner.checking_seq == NONE && owner.published_seq > 0;
        let epoch_start = s.replica_items.iter().filter(|on| *on & (1 << epoch_start_item(e)) != 0).count();
        if self.with_reload && idle && epoch_start != 1 {
            out.push(Act::Reload(e));
        }
        if self.has_break(Break::RestartInEpoch)
            && owner.published_before_restart.len == 0
            && owner.items.len > owner.adopted_count
            && e + 1 < self.owner_count
        {
            out.push(Act::Restart(e));
        }
        let point =
            if self.has_break(Break::UnpublishedCheckpoint) { owner.items.len } else { owner.published_seq };
        let places = 1..=EPOCH_EVENTS_MAX as u8;
        if self.with_checkpoints
            && places.contains(&point)
            && s.sent_items & (1 << checkpoint_item(e, point)) == 0
        {
            out.push(Act::SendCheckpoint(e));
        }
    }

    fn send_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let mut fresh = [false; 3];
        for msg in 0..self.kinds.len() as u8 {
            let kind = self.kind(msg);
            let used = s.rows.iter().any(|row| row.seq > 0 && row.msg == msg);
            if !used && s.first_after[usize::from(msg)] == NONE {
                // Symmetry reduction: unsent messages of one kind are interchangeable, so only one is tried.
                if std::mem::replace(&mut fresh[kind as usize], true) {
                    continue;
                }
            }
            if self.may_accept_input(s, e, kind) {
                self.after_choices(s, msg)
                    .into_iter()
                    .filter(|after| self.is_new(s, e, msg, *after))
                    .for_each(|after| out.push(Act::Send { e, msg, after }));
            }
        }
    }

    /// Whether the model's bounds and the window allow another input, and the conversation is still open.
    fn may_accept_input(&self, s: &State, e: u8, kind: MessageKind) -> bool {
        let owner = s.owner_at(e);
        let own = self.own_rows(s, e);
        let events = if kind == MessageKind::Double { 2 } else { 1 };
        let from = if self.has_break(Break::AdoptedNotCounted) { owner.adopted_count } else { 0 };
        let waiting = owner.items.len - owner.published_seq.max(from);
        let closed =
            owner.items.as_slice().iter().any(|item| self.kind(s.row(*item).msg) == MessageKind::Close);
        own + events <= EPOCH_EVENTS_MAX
            && usize::from(owner.items.len) + events <= JOURNAL_EVENTS_MAX
            && self.unpublished_max.is_none_or(|window| waiting < window)
            && !closed
    }

    fn own_rows(&self, s: &State, e: u8) -> usize {
        s.rows[usize::from(e) * EPOCH_EVENTS_MAX..][..EPOCH_EVENTS_MAX]
            .iter()
            .filter(|row| row.seq > 0)
            .count()
    }

    fn after_choices(&self, s: &State, msg: u8) -> Vec<u8> {
        if self.id_window.is_none() {
            return vec![NONE];
        }
        let known = s.owners.iter().map(|owner| owner.published_seq).max().unwrap_or(0);
        let known = if self.has_break(Break::StaleAccepts) { 3 } else { known };
        match s.first_after[usize::from(msg)] {
            NONE => (0..=known).collect(),
            first if self.has_break(Break::AfterRenewed) => (first..=known.max(first)).collect(),
            first => vec![first],
        }
    }

    /// Rule 9: whether an input produces an event. A duplicate is acknowledged when its original is
    /// published.
    fn is_new(&self, s: &State, e: u8, msg: u8, after: u8) -> bool {
        let owner = s.owner_at(e);
        let has = |items: &[u8]| items.iter().any(|item| s.row(*item).msg == msg);
        let Some(window) = self.id_window else {
            let from = if self.has_break(Break::NoIdSearch) { owner.adopted_count } else { 0 };
            return !has(&owner.items.as_slice()[usize::from(from)..]);
        };
        if owner.items.len < after && !self.has_break(Break::StaleAccepts) {
            return false;
        }
        let first = owner.items.as_slice().len().saturating_sub(usize::from(window));
        let hash = |msg: u8| u64::from(msg) + 1;
        let hashes: Vec<u64> =
            owner.items.as_slice()[first..].iter().map(|item| hash(s.row(*item).msg)).collect();
        let ids = RecentIds::open(&hashes, Seq(u64::from(owner.items.len)));
        match ids.look_up(hash(msg), Some(Seq(u64::from(after)))) {
            IdLookup::HashMatch(_) => false,
            IdLookup::New => true,
            IdLookup::OutsideWindow(_) if self.has_break(Break::NoPaging) => true,
            IdLookup::OutsideWindow(from) => {
                let from = usize::try_from(from.0).expect("the seq should fit in a usize");
                let ghost = self.has_break(Break::PagingOffChain)
                    && s.rows.iter().any(|row| row.seq > after && row.msg == msg);
                ghost || !has(&owner.items.as_slice()[from..first])
            }
        }
    }

    /// Sends the one or two events of a message.
    pub fn send(&self, s: &mut State, e: u8, msg: u8, after: u8) {
        s.first_after[usize::from(msg)] = after;
        let ghost = self.has_break(Break::PagingOffChain)
            && s.rows.iter().any(|row| row.seq > after && row.msg == msg)
            && after + 1 < s.owner_at(e).items.len;
        if ghost {
            // The message was acknowledged as a duplicate of a ghost (a row outside the journal's chain), so
            // it is lost.
            s.found_changed_ack = true;
            return;
        }
        let events = if self.kind(msg) == MessageKind::Double { 2 } else { 1 };
        for at in 0..events {
            let slot = usize::from(e) * EPOCH_EVENTS_MAX + self.own_rows(s, e);
            let seq = s.owner_at(e).items.len + 1;
            let watermark = s.owner_at(e).published_seq;
            s.rows[slot] = Row { seq, msg, rest_of_decision: events - 1 - at, watermark };
            s.sent_items |= 1 << slot;
            s.owner_mut(e).items.push(slot as u8);
        }
        if self.has_break(Break::LazyEpochStart) {
            s.sent_items |= 1 << epoch_start_item(e);
        }
    }

    // -- publishing --

    fn fence_check_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        if owner.checking_seq != NONE {
            let picks = if self.has_break(Break::EarlyFenceCheck) {
                self.distinct_pick_count(s, self.required_items(s, e, owner.checking_seq))
            } else {
                1
            };
            out.extend((0..picks).map(|pick| Act::CheckClean { e, pick }));
        }
        let unseen = self.has_break(Break::NoFenceCheck) || self.has_break(Break::AdoptedNotChecked);
        if self.is_fenced(s, e) && !unseen {
            return;
        }
        for upto in (owner.published_seq + 1..=owner.items.len).filter(|upto| *upto != owner.checking_seq) {
            let skips =
                !self.is_fenced(s, e) || self.has_break(Break::NoFenceCheck) || upto <= owner.adopted_count;
            if skips && self.is_publishable(s, e, upto) {
                let picks = if self.has_break(Break::EarlyFenceCheck) {
                    1
                } else {
                    self.distinct_pick_count(s, self.required_items(s, e, upto))
                };
                out.extend((0..picks).map(|pick| Act::BeginCheck { e, upto, pick }));
            }
        }
    }

    /// Whether a fence check that begins now would find a fence.
    pub fn is_fenced(&self, s: &State, e: u8) -> bool {
        let new =
            self.same_node.filter(|(old, new)| *old == e && s.owner_at(*new).has_fenced).map(|(_, new)| new);
        s.fences & (1 << new.unwrap_or(e)) != 0 || self.is_generation_fenced(s, e)
    }

    /// Rule 11: whether the production `PublishWindow` would report `upto` as the last publishable seq, if only the
    /// events up to `upto` were stored.
    fn is_publishable(&self, s: &State, e: u8, upto: u8) -> bool {
        let owner = s.owner_at(e);
        if self.has_break(Break::HalfPublished) && upto > owner.adopted_count {
            return true;
        }
        let seq = |at: u8| Seq(u64::from(at));
        let mut window =
            PublishWindow::open(seq(owner.watermark), seq(owner.adopted_count), owner.claim_items == 0);
        window.mark_claim_sent();
        window.mark_listing_sent();
        window.mark_claim_stored(seq(owner.adopted_count));
        window.mark_listing_stored();
        for item in &owner.items.as_slice()[usize::from(owner.adopted_count)..] {
            window.push(1, s.row(*item).rest_of_decision == 0);
        }
        window.mark_stored(seq(owner.adopted_count + 1), seq(upto));
        window.publish(seq(owner.published_seq));
        window.publishable() == Some(seq(upto))
    }

    fn required_items(&self, s: &State, e: u8, upto: u8) -> u64 {
        let owner = s.owner_at(e);
        let own =
            &owner.items.items[usize::from(owner.adopted_count)..usize::from(upto.max(owner.adopted_count))];
        let epoch_start = 1 << epoch_start_item(e);
        let mut claim = owner.claim_items & s.sent_items;
        if self.has_break(Break::HeadsNotAwaited) {
            claim &= !epoch_start;
        }
        if self.has_break(Break::JournalNotAwaited) {
            claim &= epoch_start;
        }
        own.iter().fold(claim, |needs, item| needs | 1 << item)
    }

    /// The number of distinguishable ways in which these items can reach a quorum.
    fn distinct_pick_count(&self, s: &State, needs: u64) -> u32 {
        (0..u64::BITS as u8)
            .filter(|item| needs & (1 << item) != 0)
            .map(|item| self.reachable_quorums(s, item).len() as u32)
            .product()
    }

    /// The quorums that an item can reach, as bit sets of replicas.
    fn reachable_quorums(&self, s: &State, item: u8) -> Vec<u8> {
        let at: u8 =
            (0..3_u8).filter(|r| s.replica_items[usize::from(*r)] & (1 << item) != 0).map(|r| 1 << r).sum();
        if at.count_ones() >= 2 {
            vec![at]
        } else if s.is_read_half_done(self, item) || self.has_break(Break::ReplicaForgets) {
            [0b011, 0b101, 0b110].into_iter().filter(|way| way & at == at).collect()
        } else {
            vec![0b111]
        }
    }

    pub fn store_on_quorums(&self, s: &mut State, needs: u64, mut pick: u32) {
        for item in (0..u64::BITS as u8).filter(|item| needs & (1 << item) != 0) {
            let ways = self.reachable_quorums(s, item);
            let way = ways[pick as usize % ways.len()];
            pick /= ways.len() as u32;
            for r in (0..3).filter(|r| way & (1 << r) != 0) {
                s.replica_items[r] |= 1 << item;
            }
        }
    }

    /// The number of valid `pick` values for `store_on_quorums`.
    pub fn pick_count(&self, s: &State, needs: u64) -> u32 {
        self.distinct_pick_count(s, needs)
    }

    /// Stores the events up to `upto`, and begins a fence check.
    pub fn begin_check(&self, s: &mut State, e: u8, upto: u8, pick: u32) {
        if !self.has_break(Break::EarlyFenceCheck) {
            self.store_on_quorums(s, self.required_items(s, e, upto), pick);
        }
        if self.with_lifecycle && !self.has_break(Break::ListNotAwaited) {
            s.list_row_states[0][usize::from(e)] = 2;
        }
        let shown = self.has_break(Break::AdoptedNotChecked) && upto <= s.owner_at(e).adopted_count;
        let owner = s.owner_mut(e);
        if shown || self.has_break(Break::NoFenceCheck) {
            owner.published_seq = upto;
        } else {
            owner.checking_seq = upto;
        }
    }

    /// Completes a clean fence check, and publishes what it covers.
    pub fn finish_clean_check(&self, s: &mut State, e: u8, pick: u32) {
        if self.has_break(Break::EarlyFenceCheck) {
            self.store_on_quorums(s, self.required_items(s, e, s.owner_at(e).checking_seq), pick);
        }
        let owner = s.owner_mut(e);
        owner.published_seq = owner.published_seq.max(std::mem::replace(&mut owner.checking_seq, NONE));
    }

    // -- reloading --

    /// Unloads the journal so that it is read again. The published events are kept for comparison.
    pub fn reload(&self, s: &mut State, e: u8) {
        if s.replica_items.iter().all(|on| on & (1 << epoch_start_item(e)) == 0) {
            // No request needed the claim, so it was never sent.
            s.sent_items &= !(1 << epoch_start_item(e));
        }
        s.owner_mut(e).phase = OwnerPhase::Reading;
    }

    /// Mutation: the worker forgets its in-flight writes and reads again in the same epoch.
    pub fn restart(&self, s: &mut State, e: u8) {
        let owner = s.owner_mut(e);
        owner.published_before_restart = owner.items;
        owner.published_before_restart.len = owner.published_seq;
        owner.items.len = 0;
        (owner.phase, owner.published_seq, owner.checking_seq) = (OwnerPhase::Reading, 0, NONE);
    }

    pub fn send_checkpoint(&self, s: &mut State, e: u8) {
        let owner = s.owner_at(e);
        let point =
            if self.has_break(Break::UnpublishedCheckpoint) { owner.items.len } else { owner.published_seq };
        s.sent_items |= 1 << checkpoint_item(e, point);
    }
}
