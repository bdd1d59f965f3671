//! Tests of the shards through their router, on a store in memory that is killed and loses power, under a clock that the
//! test moves. Each life of a node is one runtime; when it is dropped, nothing of that life goes on.

mod delivery;
mod erasure;
mod inbound;
mod late;
mod level;
pub(crate) mod life;
mod list;
mod many;
pub(crate) mod poison;
mod power;
mod repeat;
mod restarts;
mod sizes;
mod sleep;
mod there;
mod voices;
