//! Rule 18 and trace F10: *projections* (rows derived from a journal, such as its record head) reflect only
//! published events. Their timestamps, including those of deletes, are derived from the epoch and seq.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use holdfast_store::journal::lists::stamp;
use holdfast_store::journal::{keys, record};
use holdfast_store::rows::{Mutation, Table};

use super::super::flight::PendingWrite;
use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::AB;

/// A stand-in for a wall-clock timestamp. It is large because, in a new cluster, wall-clock timestamps exceed
/// all timestamps that are derived from epochs.
const WALL_CLOCK_TIMESTAMP: i64 = i64::MAX - 4_000;

/// Without the rule, E0 writes a record head that shows an unpublished event. E1's epoch start excludes that
/// event, but E1 does not overwrite the head.
pub async fn a_projection_of_what_is_not_published(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    let n = e0.append("n");
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let o = e1.append("o");
    trace.deliver(&o, &AB).await;
    e1.check_fence(AB).await;
    trace.deliver(&n, &AB).await;
    let shows = if obeys_rule {
        e0.check_fence(AB).await;
        e0.published()
    } else {
        e0.known_events()
    };
    trace.deliver(&write_head(trace, &shows, stamp(e0.epoch, 2)), &AB).await;
    trace.history.record_transcript(read_head_messages(trace).await.expect("a head was written"));
}

/// E0's clock is fast, E1's is slow, and E0's last record head arrives late.
pub async fn projections_by_clocks(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let mut e1 = Owner::new(trace, 2);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    let late = write_head(
        trace,
        &e0.published(),
        if obeys_rule { stamp(e0.epoch, 1) } else { WALL_CLOCK_TIMESTAMP + 2_000 },
    );
    trace.write_fence(e0.incarnation, AB).await;
    e1.open(AB).await;
    trace.deliver_all(&e1.claim(), &AB).await;
    let n = e1.append("n");
    trace.deliver(&n, &AB).await;
    e1.check_fence(AB).await;
    let own = write_head(
        trace,
        &e1.published(),
        if obeys_rule { stamp(e1.epoch, 2) } else { WALL_CLOCK_TIMESTAMP + 1_000 },
    );
    trace.deliver(&own, &AB).await;
    trace.deliver(&late, &AB).await;
    let shows = read_head_messages(trace).await;
    trace.history.require("F10: a late write replaced a newer record head", shows == Some(e1.published()));
}

/// The record head of an active session is erased. The next event must restore it.
pub async fn erased_by_a_clock(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    trace.deliver_all(&e0.create_session("m"), &AB).await;
    e0.check_fence(AB).await;
    trace.deliver(&write_head(trace, &e0.published(), stamp(e0.epoch, 1)), &AB).await;
    let erased = Mutation::Delete {
        table: Table::RecordHeads,
        partition: keys::journal(&trace.id).into(),
        clustering: bytes::Bytes::new(),
        timestamp: if obeys_rule { stamp(e0.epoch, 1) } else { WALL_CLOCK_TIMESTAMP },
    };
    trace.deliver(&PendingWrite::new(vec![erased]), &AB).await;
    assert_eq!(read_head_messages(trace).await, None, "the record head should be deleted");
    let n = e0.append("n");
    trace.deliver(&n, &AB).await;
    e0.check_fence(AB).await;
    trace.deliver(&write_head(trace, &e0.published(), stamp(e0.epoch, 2)), &AB).await;
    let shows = read_head_messages(trace).await;
    trace.history.require("F10: an old delete hides a newer record head", shows == Some(e0.published()));
}

fn write_head(trace: &TraceRun<'_>, messages: &[String], timestamp: i64) -> PendingWrite {
    PendingWrite::new(vec![record::put_head(&trace.id, messages.join("\n").into_bytes(), timestamp)])
}

async fn read_head_messages(trace: &TraceRun<'_>) -> Option<Vec<String>> {
    let rows = trace.read(Table::RecordHeads, keys::journal(&trace.id).into(), AB).await;
    let text = rows.first().map(|row| String::from_utf8_lossy(&row.value).into_owned());
    text.map(|text| text.lines().map(str::to_owned).collect())
}
