//! Tests of when writes are sent, and which of them share a request.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use holdfast_base::limits::{
    CASSANDRA_BATCH_ROWS, CASSANDRA_COMBINED_WRITE_BYTES, CASSANDRA_COMBINED_WRITE_PARTITIONS,
};
use holdfast_store::rows::Table;
use holdfast_store::rows::contract::put;
use proptest::prelude::*;

use crate::write::PendingWrite;
use crate::write::group::split_by_partition;
use crate::write::queues::{Completion, InFlightLimits, WriteQueues, WriteRequest};

const STORED: Completion = Completion { was_slow: false, is_stored: true };

fn queues(per_partition: usize, total: usize) -> WriteQueues {
    WriteQueues::new(InFlightLimits { per_partition, total })
}

fn item(table: Table, partition: u8, rows: usize, value: &[u8]) -> PendingWrite {
    let puts = (0..rows).map(|row| put(table, &Bytes::from(vec![partition]), &row.to_be_bytes(), value));
    PendingWrite { group: split_by_partition(puts.collect()).remove(0), completion: None }
}

fn urgent(partition: u8) -> PendingWrite {
    item(Table::Journal, partition, 1, b"v")
}

fn background(partition: u8) -> PendingWrite {
    item(Table::RecordIndex, partition, 1, b"v")
}

fn large(partition: u8) -> PendingWrite {
    item(Table::Records, partition, 1, &[0; CASSANDRA_COMBINED_WRITE_BYTES])
}

fn partitions(request: &WriteRequest) -> Vec<u8> {
    request.items.iter().map(|item| item.group.key.partition[0]).collect()
}

/// Asserts that there is one request, with items of these partitions.
#[track_caller]
fn assert_one_request(mut requests: Vec<WriteRequest>, expected: &[u8]) -> WriteRequest {
    assert_eq!(requests.iter().map(partitions).collect::<Vec<_>>(), [expected]);
    requests.remove(0)
}

#[test]
fn writes_wait_for_the_end_of_a_pause_unless_a_takeover_needs_them() {
    let mut queues = queues(2, 10);
    let first = assert_one_request(queues.push([urgent(1)]), &[1]);
    assert!(queues.try_start_pause());
    assert!(queues.try_send_alone(urgent(2).group).is_err());
    assert!(queues.push([urgent(2), background(3)]).is_empty());
    assert!(queues.complete(&first, STORED).is_empty() && queues.flush().is_empty());
    assert_one_request(queues.resume(), &[2, 3]);
    assert!(queues.try_start_pause());
    for table in [Table::Heads, Table::Fences] {
        assert_one_request(queues.push([item(table, 4, 1, b"v"), urgent(5)]), &[4, 5]);
        assert!(!queues.try_start_pause(), "an active pause must not start a second timer");
    }
    assert_one_request(queues.push([large(6)]), &[6]);
    assert!(!queues.try_start_pause() && queues.resume().is_empty());
    assert!(!queues.try_start_pause(), "an idle node sends its next write at once");
}

#[test]
fn the_waiting_rows_of_a_partition_share_a_request() {
    let mut queues = queues(1, 10);
    let first = assert_one_request(queues.push([urgent(1)]), &[1]);
    (0..3).for_each(|_| assert!(queues.push([urgent(1)]).is_empty()));
    assert_one_request(queues.push([urgent(2)]), &[2]);
    assert_eq!(queues.waiting_count(), 3);
    let second = assert_one_request(queues.complete(&first, STORED), &[1, 1, 1]);
    assert!(queues.complete(&second, STORED).is_empty());
}

#[test]
fn the_rows_of_a_request_are_limited() {
    let mut queues = queues(1, 10);
    let halves = [1; 3].map(|partition| item(Table::Journal, partition, CASSANDRA_BATCH_ROWS / 2, b"v"));
    let first = assert_one_request(queues.push(halves), &[1, 1]);
    assert_eq!(first.rows, CASSANDRA_BATCH_ROWS);
    assert_one_request(queues.complete(&first, STORED), &[1]);
}

#[test]
fn the_partitions_of_a_batch_share_a_request() {
    assert_one_request(queues(2, 4).push([1, 2, 3].map(urgent)), &[1, 2, 3]);
}

#[test]
fn partitions_that_wait_for_the_total_limit_share_a_request() {
    let mut queues = queues(2, 1);
    let first = assert_one_request(queues.push([urgent(1)]), &[1]);
    assert!(queues.push([2, 3, 1, 2].map(urgent)).is_empty());
    let second = assert_one_request(queues.complete(&first, STORED), &[2, 2, 3, 1]);
    assert!(queues.complete(&second, STORED).is_empty() && queues.is_idle());
}

#[test]
fn background_writes_wait_for_an_urgent_one_or_an_idle_node() {
    let mut queues = queues(2, 4);
    let first = assert_one_request(queues.push([background(1)]), &[1]);
    assert!(queues.push([background(2)]).is_empty() && queues.push([background(3)]).is_empty());
    assert!(queues.try_send_alone(urgent(4).group).is_err(), "a write must not overtake queued writes");
    let second = assert_one_request(queues.push([urgent(4)]), &[2, 3, 4]);
    assert!(queues.push([background(5)]).is_empty() && queues.complete(&first, STORED).is_empty());
    assert_one_request(queues.complete(&second, STORED), &[5]);
    assert!(queues.push([background(6)]).is_empty());
    assert_one_request(queues.flush(), &[6]);
}

#[test]
fn a_full_request_is_sent_at_once() {
    let mut queues = queues(2, 1);
    assert_one_request(queues.push([urgent(0)]), &[0]);
    let last = u8::try_from(CASSANDRA_COMBINED_WRITE_PARTITIONS).unwrap();
    assert!(queues.push((1..last).map(background)).is_empty());
    assert_one_request(queues.push([background(last)]), &(1..=last).collect::<Vec<_>>());
    assert_one_request(queues.push([large(99)]), &[99]);
}

#[test]
fn a_late_request_delays_only_its_own_partitions() {
    let mut queues = queues(1, 1);
    let hung = assert_one_request(queues.push([urgent(1)]), &[1]);
    assert!(queues.push([urgent(1), background(2)]).is_empty());
    let next = assert_one_request(queues.mark_slow(), &[2]);
    assert!(queues.complete(&next, STORED).is_empty());
    let last = assert_one_request(queues.complete(&hung, Completion { was_slow: true, ..STORED }), &[1]);
    assert!(queues.complete(&last, STORED).is_empty() && queues.is_idle());
}

#[test]
fn partitions_share_no_request_after_a_failure_until_they_succeed() {
    let mut queues = queues(1, 1);
    let failed = assert_one_request(queues.push([2, 3].map(urgent)), &[2, 3]);
    assert!(queues.push([urgent(4)]).is_empty());
    let other = assert_one_request(queues.complete(&failed, Completion { is_stored: false, ..STORED }), &[4]);
    let retries = queues.push([5, 2, 3].map(urgent));
    assert_eq!(retries.iter().map(partitions).collect::<Vec<_>>(), [[5], [2], [3]]);
    retries.iter().for_each(|request| assert!(queues.complete(request, STORED).is_empty()));
    assert!(queues.push([2, 3].map(urgent)).is_empty());
    assert_one_request(queues.complete(&other, STORED), &[2, 3]);
}

proptest! {
    #[test]
    fn every_item_is_sent_once_and_within_the_limits(
        steps in proptest::collection::vec((any::<bool>(), 0_u8..6), 1..200),
        per_partition in 1_usize..4, total in 1_usize..6,
    ) {
        let mut queues = queues(per_partition, total);
        let (mut in_flight, mut completed, mut pushed) = (Vec::<WriteRequest>::new(), 0, 0);
        for (is_push, partition) in steps {
            let due = if is_push || in_flight.is_empty() {
                pushed += 1;
                let item = if partition < 3 { urgent(partition) } else { background(partition) };
                let alone = queues.try_send_alone(item.group);
                alone.map_or_else(|group| queues.push([PendingWrite { group, completion: None }]), |request| vec![request])
            } else {
                let request = in_flight.swap_remove(usize::from(partition) % in_flight.len());
                completed += request.items.len();
                queues.complete(&request, STORED)
            };
            in_flight.extend(due);
            let mut counts = BTreeMap::new();
            for partition in in_flight.iter().flat_map(|request| BTreeSet::from_iter(partitions(request))) {
                *counts.entry(partition).or_insert(0) += 1;
            }
            prop_assert!(in_flight.len() <= total && counts.values().all(|count| *count <= per_partition));
            let unconfirmed: usize = in_flight.iter().map(|request| request.items.len()).sum();
            prop_assert_eq!(completed + unconfirmed + queues.waiting_count(), pushed);
        }
        while let Some(request) = in_flight.pop() {
            completed += request.items.len();
            in_flight.extend(queues.complete(&request, STORED));
        }
        prop_assert_eq!((completed, queues.waiting_count(), queues.is_idle()), (pushed, 0, true));
    }
}
