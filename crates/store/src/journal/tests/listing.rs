//! The in-memory active list: positions, deletes, relisting (moving a journal's row to a new position) and
//! the mark (the position at which reads start).

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, SessionId, Time};

use super::super::lists::{ActiveList, ListClock, ListPosition, mark_active, mark_wakeups, read_mark};
use super::super::{Epoch, keys};
use super::epoch;
use crate::rows::Mutation;

fn id(number: u64) -> JournalId {
    let mut id = [0; 16];
    id[8..].copy_from_slice(&number.to_be_bytes());
    JournalId::Session(SessionId(id))
}

/// An owner of epoch 2 that has read its list.
struct Owner {
    stamps: ListClock,
    listing: ActiveList,
}

impl Owner {
    fn new(found: &[(ListPosition, JournalId)]) -> Self {
        let mut listing = ActiveList::new(epoch(2));
        listing.add_stored_rows(ListPosition::default(), found, true);
        Self { stamps: ListClock::new(epoch(2)), listing }
    }

    fn list(&mut self, id: &JournalId) -> ListPosition {
        let (position, _) = self.stamps.allocate_position();
        self.listing.insert(position, id);
        position
    }

    fn end(&mut self, id: &JournalId) {
        for _ in self.listing.remove_all(id) {
            self.stamps.next_stamp();
        }
    }

    /// Relists journals as the worker does whenever a journal ends. Returns how many were relisted.
    fn relist(&mut self) -> usize {
        let relisted = self.listing.entries_to_relist(limits::RELISTS_PER_DELETE);
        for id in &relisted {
            let position = self.list(id);
            for _ in self.listing.remove_replaced(id, position) {
                self.stamps.next_stamp();
            }
        }
        relisted.len()
    }
}

#[test]
fn a_row_replaces_only_lower_rows_of_its_journal() {
    let old = ListPosition { epoch: epoch(1), counter: 7 };
    let mut owner = Owner::new(&[(old, id(1)), (ListPosition { epoch: epoch(1), counter: 9 }, id(2))]);
    let first = owner.list(&id(1));
    let second = owner.list(&id(1));
    assert_eq!(owner.listing.own_position(&id(1)), Some(second));
    assert_eq!(
        owner.listing.remove_replaced(&id(1), first),
        [old],
        "only rows below the confirmed position are replaced"
    );
    assert_eq!(owner.listing.remove_replaced(&id(1), second), [first]);
    assert_eq!(owner.listing.remove_replaced(&id(1), second), []);
    assert_eq!(owner.listing.positions(&id(2)).len(), 1, "other journals keep their rows");
    assert_eq!(owner.listing.remove_all(&id(1)), [second]);
    assert_eq!(owner.listing.own_position(&id(1)), None);
}

#[test]
fn rows_of_earlier_epochs_are_relisted_unless_ending_or_already_relisted() {
    let at = |counter| ListPosition { epoch: epoch(1), counter };
    let found: Vec<_> = (1..=5).map(|n| (at(u32::try_from(n).unwrap()), id(n))).collect();
    let mut owner = Owner::new(&found);
    owner.listing.flag_ending(&id(1));
    owner.list(&id(2));
    assert_eq!(owner.listing.entries_to_relist(9), [id(3), id(4), id(5)]);
    assert_eq!(owner.listing.entries_to_relist(2), [id(3), id(4)]);
    let mut unread = ActiveList::new(epoch(2));
    unread.add_stored_rows(ListPosition::default(), &found, false);
    assert_eq!(unread.entries_to_relist(9), [], "nothing is relisted if some rows cannot be decoded");
    assert_eq!(
        ActiveList::new(epoch(2)).entries_to_relist(9),
        [],
        "nothing is relisted before the list is read"
    );
}

#[test]
fn rows_deleted_during_the_read_of_the_list_are_not_restored() {
    let mut owner = Owner::new(&[]);
    let position = owner.list(&id(1));
    owner.end(&id(1));
    owner.listing.add_stored_rows(ListPosition::default(), &[(position, id(1))], true);
    assert_eq!(owner.listing.positions(&id(1)), []);
}

#[test]
fn the_mark_never_passes_a_row_and_leaves_few_tombstones_above_it() {
    let old = 200;
    let mut owner = Owner::new(&[]);
    for n in 0..old {
        owner.list(&id(n));
    }
    let (mut tombstones, mut mark, mut relisted, mut marks) =
        (BTreeMap::new(), ListPosition::default(), 0, 0);
    for n in 0..30_000 {
        let session = id(1_000_000 + n);
        let position = owner.list(&session);
        owner.end(&session);
        tombstones.insert(position, ());
        for id in owner.listing.entries_to_relist(limits::RELISTS_PER_DELETE) {
            tombstones.insert(owner.listing.positions(&id)[0], ());
            let position = owner.list(&id);
            assert_eq!(owner.listing.remove_replaced(&id, position).len(), 1);
            relisted += 1;
        }
        if let Some(next) = owner.listing.advance_mark(owner.stamps.next_position()) {
            assert!(next > mark, "the mark must only advance");
            (mark, marks) = (next, marks + 1);
            tombstones = tombstones.split_off(&mark);
        }
        let bound = limits::ACTIVE_LIST_TOMBSTONES_MAX.max(2 * 200) + limits::ACTIVE_LIST_MARK_STEP_MIN + 500;
        assert!(tombstones.len() <= bound, "{} tombstones after {n} journals ended", tombstones.len());
    }
    for n in 0..old {
        assert!(owner.listing.positions(&id(n))[0] >= mark, "a live row must not be below the mark");
    }
    assert!((10..=150).contains(&marks), "the mark advanced {marks} times");
    assert!(relisted < 30_000 / 2, "{relisted} journals were relisted");
}

#[test]
fn relisting_costs_less_than_one_row_per_ended_journal() {
    let mut owner = Owner::new(&[]);
    for n in 0..2_500 {
        owner.list(&id(n));
    }
    let mut relisted = 0;
    for n in 0..15_000 {
        let session = id(1_000_000 + n);
        owner.list(&session);
        owner.end(&session);
        relisted += owner.relist();
        let _ = owner.listing.advance_mark(owner.stamps.next_position());
    }
    assert!(relisted > 0 && relisted <= 15_000, "{relisted} journals were relisted");
}

#[test]
fn the_mark_advances_when_the_oldest_journal_ends_last() {
    let mut owner = Owner::new(&[]);
    for n in 0..300 {
        owner.list(&id(n));
    }
    for n in (0..300).rev() {
        owner.end(&id(n));
        assert_eq!(owner.listing.advance_mark(owner.stamps.next_position()).is_some(), n == 0);
    }
}

#[test]
fn marks_round_trip() {
    let position = ListPosition { epoch: Epoch::new(7, 9), counter: 70_000 };
    let Mutation::Put { value, clustering, .. } = mark_active(3, position, 5) else {
        panic!("expected a put")
    };
    assert!(clustering.is_empty(), "the mark sorts before all other rows");
    assert_eq!(keys::parse_position(&read_mark(&value).unwrap()).unwrap(), position);
    let Mutation::Put { value, .. } = mark_wakeups(3, Time(1 << 40), 5) else { panic!("expected a put") };
    assert_eq!(keys::wakeup_time(&read_mark(&value).unwrap()), Time(1 << 40));
    assert!(read_mark(&[1, 0xa0]).is_err() && read_mark(&[2]).is_err() && read_mark(&[]).is_err());
    let key = keys::active(position, &id(5));
    assert_eq!(keys::parse_active(&key).unwrap(), (position, id(5)));
    assert!(
        key > keys::position(position)
            && key < keys::position(ListPosition { counter: position.counter + 1, ..position })
    );
    assert!(keys::parse_active(&key[..11]).is_err());
}
