//! Trace F8: a generation claims its number, fences all earlier ones and raises `fenced_below` before it
//! grants shards or reads. These traces run the production code, and break the rule by dropping its fence
//! writes.
//!
//! Each script obeys its rule if `kept` is true. E0, E1, etc. are successive owners; A, B and C are replicas.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_shard::generation;
use holdfast_store::cluster_rows::{Cluster, ROW_KEY};
use holdfast_store::rows::{FenceKey, Rows, Table, WriteError};

use super::super::owner::Owner;
use super::super::testbed::TraceRun;
use super::super::through::InterceptedRows;
use super::AB;

/// The second generation raises `fenced_below` and crashes before fencing the first. The third generation
/// trusts `fenced_below`, and does not fence the first either.
pub async fn the_mark_is_raised_early(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.create_session("m");
    write_cluster_row(play).await;
    let fenced = if kept { Err(WriteError::Unknown("it dies".to_owned())) } else { Ok(()) };
    let second = start_generation(play, Some(fenced)).await;
    assert_eq!(second.is_none(), kept, "a generation must not start before its fences are stored");
    let third = start_generation(play, None).await.expect("the generation starts");
    let mut e2 = Owner::in_generation(play, third, 1);
    e2.open(AB).await;
    play.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
}

/// A generation opens sessions while its fences are in flight.
pub async fn a_generation_grants_early(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.create_session("m");
    write_cluster_row(play).await;
    let second =
        start_generation(play, if kept { None } else { Some(Ok(())) }).await.expect("the generation starts");
    let mut e1 = Owner::in_generation(play, second, 1);
    e1.open(AB).await;
    play.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    deliver_fences(play).await;
    play.deliver_all(&e1.create_session("n"), &AB).await;
    e1.check_fence(AB).await;
}

/// A generation reads, but does not write, while its fences are in flight.
pub async fn a_generation_reads_early(play: &TraceRun<'_>, kept: bool) {
    let mut e0 = Owner::new(play, 1);
    let m = e0.create_session("m");
    write_cluster_row(play).await;
    let second =
        start_generation(play, if kept { None } else { Some(Ok(())) }).await.expect("the generation starts");
    let mut e1 = Owner::in_generation(play, second, 1);
    let heads = e1.read_heads(AB).await;
    let journal = e1.read_journal(AB).await;
    play.deliver_all(&m, &AB).await;
    e0.check_fence(AB).await;
    deliver_fences(play).await;
    e1.adopt(&heads, journal);
}

/// Writes the cluster row with E0's generation as the latest.
async fn write_cluster_row(play: &TraceRun<'_>) {
    let generation = play.generation;
    let shards = 1;
    let secret = [7; 32];
    let cluster =
        Cluster { generation, fenced_below: generation, shard_count: shards, secret, replication: None };
    let key = (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1));
    let found = async |rows: Arc<dyn Rows>| {
        // A retry either finds the row or creates it.
        while rows.compare_and_set(Table::Cluster, key.clone(), None, cluster.to_bytes()).await.is_err() {}
    };
    play.with_connected_cluster(found).await;
}

/// Starts the next generation. If `fences` is set, fence writes are dropped and return that result.
async fn start_generation(play: &TraceRun<'_>, fences: Option<Result<(), WriteError>>) -> Option<u32> {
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
    play.with_connected_cluster(start).await
}

async fn deliver_fences(play: &TraceRun<'_>) {
    play.write_fence(FenceKey { generation: play.generation, number: 0 }, AB).await;
}
