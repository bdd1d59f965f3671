//! Tests of the shards through their router, with a simulated clock and an in-memory disk that can lose
//! power. Each run of a node has its own Tokio runtime, so dropping the runtime simulates a crash.

mod cluster;
mod delivery;
mod dormancy;
mod erasure;
pub(crate) mod harness;
mod inbound;
mod late;
mod level;
mod list;
mod live_changes;
mod overload;
mod pending;
pub(crate) mod poison;
mod polling;
mod power;
mod repeat;
mod restarts;
mod sizes;
