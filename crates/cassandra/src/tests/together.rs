//! Tests of which reads are combined into one request.

use bytes::Bytes;
use holdfast_base::limits::{CASSANDRA_COMPANY, CASSANDRA_OPENING_REQUESTS};
use holdfast_store::rows::contract::whole;
use holdfast_store::rows::{Slice, Table};

use crate::read::combined::{Shape, Waiting};

fn partition(number: usize) -> Bytes {
    Bytes::from(number.to_string())
}

fn shape(table: Table) -> Shape {
    Shape::of(&whole(table, &partition(0))).expect("the read is combinable")
}

/// A queue that has reached its limit of requests in flight.
fn busy() -> Waiting {
    let mut waiting = Waiting::default();
    for number in 0..CASSANDRA_OPENING_REQUESTS {
        assert!(
            waiting.offer(shape(Table::Heads), partition(number)).is_none(),
            "a read below the limit is sent immediately"
        );
    }
    waiting
}

#[test]
fn waiting_reads_of_the_same_shape_are_combined() {
    let mut waiting = busy();
    let tables = [Table::Heads, Table::Journal, Table::Heads, Table::Journal, Table::Heads];
    for (number, table) in tables.into_iter().enumerate() {
        assert!(
            waiting.offer(shape(table), partition(number)).is_some(),
            "a read beyond the limit is queued"
        );
    }
    let asked = |waiting: &mut Waiting| {
        let combined_read = waiting.ended().expect("a read is queued");
        combined_read.asked.into_iter().map(|asked| asked.partition).collect::<Vec<_>>()
    };
    assert_eq!(asked(&mut waiting), [0, 2, 4].map(partition));
    assert_eq!(asked(&mut waiting), [1, 3].map(partition));
    assert!(waiting.ended().is_none());
    assert!(waiting.offer(shape(Table::Heads), partition(9)).is_none(), "a finished request frees its slot");
    assert!(waiting.offer(shape(Table::Heads), partition(9)).is_some(), "the other slots are still in use");
}

/// Two reads of one partition cannot share a request, because its rows are handed to only one caller.
#[test]
fn a_combined_request_is_bounded_and_has_distinct_partitions() {
    let mut waiting = busy();
    let (mut answers, numbers) = (Vec::new(), [0, 0].into_iter().chain(1..=CASSANDRA_COMPANY));
    for number in numbers {
        answers
            .push(waiting.offer(shape(Table::Heads), partition(number)).expect("the read should be queued"));
    }
    let sizes = [waiting.ended(), waiting.ended()].map(|combined_read| combined_read.map(|c| c.asked.len()));
    assert_eq!(
        sizes,
        [Some(CASSANDRA_COMPANY), Some(2)],
        "the duplicate partition and the excess read go in a second request"
    );
}

#[test]
fn only_the_reads_of_a_takeover_are_combined() {
    let slice = |table| whole(table, &partition(0));
    let list = slice(Table::ActiveSessions);
    assert!(Shape::of(&list).is_none());
    let mark = Slice { limit: 1, to: Some(partition(1)), ..list };
    assert!(Shape::of(&mark).is_some(), "reads of a list's start position can be combined");
    assert!(
        Shape::of(&Slice { from: partition(1), ..slice(Table::Journal) }).is_none(),
        "a read that starts after a checkpoint is not combined"
    );
    assert!(Shape::of(&Slice { reverse: true, ..slice(Table::Heads) }).is_none());
    assert!(
        Shape::of(&Slice { limit: 1, ..slice(Table::Records) }).is_some(),
        "reads of a record's first row can be combined"
    );
    assert!(Shape::of(&slice(Table::Records)).is_none(), "reads of a whole record are not combined");
}
