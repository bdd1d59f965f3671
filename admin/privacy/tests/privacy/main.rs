//! Tests of holds, erasure requests and retention, on real shards with a store in memory and a simulated clock.

mod certificates;
mod holds;
mod races;
mod replay;
mod requests;
mod retention;
#[path = "../../../../reports/statistics/tests/statistics/maintenance/store.rs"]
pub mod store;
mod world;
