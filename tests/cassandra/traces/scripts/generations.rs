//! Trace F8: a generation claims its number, fences all earlier ones and raises `fenced_below` before it
//! grants shards or reads. These traces run the production code, and break the rule by dropping its fence
//! writes.
//!
//! Each script obeys its rule if `obeys_rule` is true. E0, E1, etc. are successive owners; A, B and C are
//! replicas.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_shard::generation;
use holdfast_store::cluster_rows::{ClusterRow, ROW_KEY};
use holdfast_store::rows::{FenceKey, Rows, Table, WriteError};

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::super::through::InterceptedRows;
use super::AB;

/// The second generation raises `fenced_below` and crashes before fencing the first. The third generation
/// trusts `fenced_below`, and does not fence the first either.
pub async fn the_mark_is_raised_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    write_cluster_row(trace).await;
    let fenced = if obeys_rule { Err(WriteError::Unknown("it dies".to_owned())) } else { Ok(()) };
    let second = start_generation(trace, Some(fenced)).await;
    assert_eq!(second.is_none(), obeys_rule, "a generation must not start before its fences are stored");
    let third = start_generation(trace, None).await.expect("the generation starts");
    let mut e2 = Owner::in_generation(trace, third, 1);
    e2.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// A generation opens sessions while its fences are in flight.
pub async fn a_generation_grants_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    write_cluster_row(trace).await;
    let second = start_generation(trace, if obeys_rule { None } else { Some(Ok(())) })
        .await
        .expect("the generation starts");
    let mut e1 = Owner::in_generation(trace, second, 1);
    e1.open(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    deliver_fences(trace).await;
    trace.deliver_all(&e1.create_session("n"), &AB).await;
    e1.check_fence(AB).await;
}

/// A generation reads, but does not write, while its fences are in flight.
pub async fn a_generation_reads_early(trace: &TraceRun<'_>, obeys_rule: bool) {
    let mut e0 = Owner::new(trace, 1);
    let m = e0.create_session("m");
    write_cluster_row(trace).await;
    let second = start_generation(trace, if obeys_rule { None } else { Some(Ok(())) })
        .await
        .expect("the generation starts");
    let mut e1 = Owner::in_generation(trace, second, 1);
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    trace.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    deliver_fences(trace).await;
    e1.adopt(&heads, journal);
}

/// Writes the cluster row with E0's generation as the latest.
async fn write_cluster_row(trace: &TraceRun<'_>) {
    let generation = trace.generation;
    let shard_count = 1;
    let secret = [7; 32];
    let cluster = ClusterRow { generation, fenced_below: generation, shard_count, secret, replication: None };
    let key = (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1));
    let found = async |rows: Arc<dyn Rows>| {
        // A retry either finds the row or creates it.
        while rows.compare_and_set(Table::Cluster, key.clone(), None, cluster.to_bytes()).await.is_err() {}
    };
    trace.with_connected_cluster(found).await;
}

/// Starts the next generation. If `fences` is set, fence writes are dropped and return that result.
async fn start_generation(trace: &TraceRun<'_>, fences: Option<Result<(), WriteError>>) -> Option<u32> {
    let start = async |rows: Arc<dyn Rows>| {
        let dies = matches!(fences, Some(Err(_)));
        let rows = match fences {
            Some(answer) => Arc::new(InterceptedRows::dropping_fences(rows, answer)),
            None => rows,
        };
        loop {
            match generation::start_generation(&*rows, 1, [7; 32]).await {
                Ok(cluster) => return Some(cluster.generation),
                Err(_) if dies => return None,
                // If the claim's outcome is unknown, the retry claims the next generation number and fences
                // all earlier ones.
                Err(_) => {}
            }
        }
    };
    trace.with_connected_cluster(start).await
}

async fn deliver_fences(trace: &TraceRun<'_>) {
    trace.write_fence(FenceKey { generation: trace.generation, number: 0 }, AB).await;
}
