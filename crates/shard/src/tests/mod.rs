//! Tests of the shards through their router, with an in-memory disk that can lose power and a clock that the
//! test controls. Each run of a node has its own Tokio runtime, so dropping that simulates a crash.

mod delivery;
mod erasure;
mod inbound;
mod late;
mod level;
pub(crate) mod life;
mod list;
mod live_changes;
mod many;
pub(crate) mod poison;
mod polling;
mod power;
mod repeat;
mod restarts;
mod sizes;
mod sleep;
