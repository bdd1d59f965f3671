//! Tests of which reads are combined into one request.

use bytes::Bytes;
use holdfast_base::limits::{CASSANDRA_COMBINED_READ_PARTITIONS, CASSANDRA_CONCURRENT_JOURNAL_LOADS};
use holdfast_store::rows::contract::whole_partition;
use holdfast_store::rows::{Slice, Table};

use crate::read::combined::{ReadQueue, ReadShape};

fn partition(number: usize) -> Bytes {
    Bytes::from(number.to_string())
}

fn shape(table: Table) -> ReadShape {
    ReadShape::if_combinable(&whole_partition(table, &partition(0))).expect("the read is combinable")
}

fn saturated_queue() -> ReadQueue {
    let mut waiting = ReadQueue::default();
    for number in 0..CASSANDRA_CONCURRENT_JOURNAL_LOADS {
        assert!(
            waiting.enqueue(shape(Table::Heads), partition(number)).is_none(),
            "a read below the limit is sent immediately"
        );
    }
    waiting
}

#[test]
fn waiting_reads_of_the_same_shape_are_combined() {
    let mut waiting = saturated_queue();
    let tables = [Table::Heads, Table::Journal, Table::Heads, Table::Journal, Table::Heads];
    for (number, table) in tables.into_iter().enumerate() {
        assert!(
            waiting.enqueue(shape(table), partition(number)).is_some(),
            "a read beyond the limit is queued"
        );
    }
    let asked = |waiting: &mut ReadQueue| {
        let combined_read = waiting.complete_request().expect("a read is queued");
        combined_read.reads.into_iter().map(|asked| asked.partition).collect::<Vec<_>>()
    };
    assert_eq!(asked(&mut waiting), [0, 2, 4].map(partition));
    assert_eq!(asked(&mut waiting), [1, 3].map(partition));
    assert!(waiting.complete_request().is_none());
    assert!(
        waiting.enqueue(shape(Table::Heads), partition(9)).is_none(),
        "a finished request frees its slot"
    );
    assert!(waiting.enqueue(shape(Table::Heads), partition(9)).is_some(), "the other slots are still in use");
}

/// Two reads of one partition cannot share a request, because its rows are handed to only one caller.
#[test]
fn a_combined_request_is_bounded_and_has_distinct_partitions() {
    let mut waiting = saturated_queue();
    let (mut answers, numbers) =
        (Vec::new(), [0, 0].into_iter().chain(1..=CASSANDRA_COMBINED_READ_PARTITIONS));
    for number in numbers {
        answers.push(
            waiting.enqueue(shape(Table::Heads), partition(number)).expect("the read should be queued"),
        );
    }
    let sizes = [waiting.complete_request(), waiting.complete_request()]
        .map(|combined_read| combined_read.map(|c| c.reads.len()));
    assert_eq!(
        sizes,
        [Some(CASSANDRA_COMBINED_READ_PARTITIONS), Some(2)],
        "the duplicate partition and the excess read go in a second request"
    );
}

#[test]
fn only_the_reads_of_a_takeover_are_combined() {
    let slice = |table| whole_partition(table, &partition(0));
    let list = slice(Table::ActiveSessions);
    assert!(ReadShape::if_combinable(&list).is_none());
    let mark = Slice { limit: 1, to: Some(partition(1)), ..list };
    assert!(ReadShape::if_combinable(&mark).is_some(), "reads of a list's start position can be combined");
    assert!(
        ReadShape::if_combinable(&Slice { from: partition(1), ..slice(Table::Journal) }).is_none(),
        "a read that starts after a checkpoint is not combined"
    );
    assert!(ReadShape::if_combinable(&Slice { reverse: true, ..slice(Table::Heads) }).is_none());
    assert!(
        ReadShape::if_combinable(&Slice { limit: 1, ..slice(Table::Records) }).is_some(),
        "reads of a record's first row can be combined"
    );
    assert!(
        ReadShape::if_combinable(&slice(Table::Records)).is_none(),
        "reads of a whole record are not combined"
    );
}
