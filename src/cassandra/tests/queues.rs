//! What travels when, and together with what.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use proptest::prelude::*;

use super::super::write::Item;
use super::super::write::group::split;
use super::super::write::queues::{Bounds, Completion, WriteQueues, WriteRequest};
use crate::limits::{CASSANDRA_BATCH_ROWS, CASSANDRA_TOGETHER_BYTES, CASSANDRA_TOGETHER_LANES};
use crate::store::rows::Table;
use crate::store::rows::contract::put;

const STORED: Completion = Completion { was_late: false, is_stored: true };

fn item(partition: u8, row: u32, rows: usize) -> Item {
    let partition = Bytes::from(vec![partition]);
    let puts = (0..rows).map(|i| {
        put(Table::Journal, &partition, &(row + u32::try_from(i).expect("few")).to_be_bytes(), b"v")
    });
    let group = split(puts.collect()).into_iter().next().expect("one group");
    Item { group, ticket: None }
}

/// What waits in a queue travels together when a request comes home.
#[test]
fn waiting_rows_travel_together() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 1, of_all: 10 });
    let first = queues.offer(item(1, 0, 1)).expect("the lane is free");
    for row in 1..=5 {
        assert!(queues.offer(item(1, row, 1)).is_none(), "the lane is busy");
    }
    assert!(queues.offer(item(2, 0, 1)).is_some(), "another lane is free");
    assert_eq!(queues.waiting(), 5);
    let second = queues.arrived(&first, STORED).expect("five wait");
    assert_eq!((second.items.len(), second.rows, queues.waiting()), (5, 5, 0), "all in one request");
    assert!(queues.arrived(&second, STORED).is_none(), "nothing waits");
}

/// A request holds no more rows than a request may.
#[test]
fn parcels_are_bounded() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 1, of_all: 10 });
    let first = queues.offer(item(1, 0, 1)).expect("the lane is free");
    for row in 0..3 {
        assert!(queues.offer(item(1, row * 1_000, CASSANDRA_BATCH_ROWS / 2)).is_none());
    }
    let second = queues.arrived(&first, STORED).expect("three wait");
    assert_eq!((second.items.len(), second.rows), (2, CASSANDRA_BATCH_ROWS), "two fit");
    let third = queues.arrived(&second, STORED).expect("one waits");
    assert_eq!(third.items.len(), 1);
}

/// With all places taken, whatever waits travels together when one is free again, whatever its queue.
#[test]
fn lanes_travel_together() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 2, of_all: 1 });
    let first = queues.offer(item(1, 0, 1)).expect("the place is free");
    for queue in [2, 3, 1, 2] {
        assert!(queues.offer(item(queue, 9, 1)).is_none(), "the place is taken");
    }
    let second = queues.arrived(&first, STORED).expect("four wait");
    let partitions: Vec<u8> = second.items.iter().map(|item| item.group.key.partition[0]).collect();
    assert_eq!(partitions, [2, 2, 3, 1], "in the order in which the lanes began to wait, each side by side");
    assert_eq!((second.queues, queues.waiting()), (3, 0));
    assert!(queues.arrived(&second, STORED).is_none());
    assert!(queues.is_idle());
}

/// Nothing waits for company that has enough.
#[test]
fn a_full_request_leaves_at_once() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 2, of_all: 1 });
    let _away = queues.offer(item(0, 0, 1)).expect("the place is free");
    let most = u8::try_from(CASSANDRA_TOGETHER_LANES).expect("few");
    for queue in 1..most {
        assert!(queues.offer(item(queue, 0, 1)).is_none(), "there is room for more");
    }
    let full = queues.offer(item(most, 0, 1)).expect("as many as one request may carry");
    assert_eq!((full.queues, queues.waiting()), (CASSANDRA_TOGETHER_LANES, 0));

    let large = vec![0; CASSANDRA_TOGETHER_BYTES];
    let group = split(vec![put(Table::Journal, &Bytes::from_static(b"large"), b"1", &large)]).remove(0);
    assert!(queues.offer(Item { group, ticket: None }).is_some(), "a large row is a full request");
}

/// A server that stands still holds up its own request only.
#[test]
fn a_late_request_keeps_nobody_waiting() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 1, of_all: 1 });
    let stuck = queues.offer(item(1, 0, 1)).expect("the place is free");
    assert!(queues.offer(item(1, 1, 1)).is_none() && queues.offer(item(2, 0, 1)).is_none());
    let next = queues.late().expect("its place is free");
    assert_eq!(next.items[0].group.key.partition[0], 2, "its own lane waits for it");
    let last = queues.arrived(&next, STORED);
    assert!(last.is_none(), "the lane that is left is still busy");
    let last = queues.arrived(&stuck, Completion { was_late: true, ..STORED }).expect("now it is free");
    assert!(queues.arrived(&last, STORED).is_none() && queues.is_idle());
}

/// A row that no server takes holds up nobody else's.
#[test]
fn who_failed_travels_alone() {
    let mut queues = WriteQueues::new(Bounds { of_lane: 1, of_all: 1 });
    let first = queues.offer(item(1, 0, 1)).expect("the place is free");
    let both = [2, 3].map(|queue| queues.offer(item(queue, 0, 1)).is_none());
    assert_eq!(both, [true; 2]);
    let failed = queues.arrived(&first, STORED).expect("two wait");
    assert!(queues.offer(item(4, 0, 1)).is_none());
    let other = queues.arrived(&failed, Completion { is_stored: false, ..STORED }).expect("one waits");
    assert_eq!((failed.queues, other.queues), (2, 1));
    let again =
        [2, 3].map(|queue| queues.offer(item(queue, 0, 1)).expect("at once, though the place is taken"));
    assert_eq!(again.each_ref().map(|request| request.queues), [1, 1]);
    again.iter().for_each(|request| assert!(queues.arrived(request, STORED).is_none()));
    assert!(queues.offer(item(2, 1, 1)).is_none() && queues.offer(item(3, 1, 1)).is_none(), "as all others");
    let together = queues.arrived(&other, STORED).expect("two wait");
    assert_eq!(together.queues, 2);
}

proptest! {
    /// Whatever comes and goes: bounds hold, every item travels once, and nothing is left behind.
    #[test]
    fn everything_arrives(
        steps in proptest::collection::vec((any::<bool>(), 0_u8..4), 1..200),
        of_lane in 1_usize..4, of_all in 1_usize..6,
    ) {
        let mut queues = WriteQueues::new(Bounds { of_lane, of_all });
        let (mut away, mut sent, mut offered) = (Vec::new(), 0, 0);
        for (offer, queue) in steps {
            let go = if offer || away.is_empty() {
                offered += 1;
                queues.offer(item(queue, offered, 1))
            } else {
                let home: WriteRequest = away.swap_remove(usize::from(queue) % away.len());
                queues.arrived(&home, STORED)
            };
            sent += go.iter().map(|request| request.items.len()).sum::<usize>();
            away.extend(go);
            let mut by_lane = BTreeMap::new();
            for request in &away {
                let partitions = request.items.iter().map(|item| &item.group.key.partition);
                for partition in partitions.collect::<BTreeSet<_>>() {
                    *by_lane.entry(partition.clone()).or_insert(0) += 1;
                }
            }
            prop_assert!(away.len() <= of_all && by_lane.values().all(|count| *count <= of_lane));
            prop_assert_eq!(sent + queues.waiting(), offered as usize);
        }
        while let Some(home) = away.pop() {
            let next = queues.arrived(&home, STORED);
            sent += next.iter().map(|request| request.items.len()).sum::<usize>();
            away.extend(next);
        }
        prop_assert_eq!((sent, queues.waiting(), queues.is_idle()), (offered as usize, 0, true));
    }
}
