//! The shard ownership [`Map`] and its state machine, [`apply()`]. It is deterministic (no I/O, clock or
//! randomness, and ordered collections only), so every node that applies the same log holds the same map. It
//! does not detect failures: [`Command::Evict`] reports them.
//!
//! It has no workspace dependencies. Start at `apply.rs`.
//!
//! It implements rules 1 to 3 and 13 of the ownership protocol. An active incarnation loses a shard only by
//! releasing it (trace F5). Every assignment raises the shard's epoch, even if the owner stays the same.
//! Commands are idempotent, because a proposal with an unknown outcome is retried.

mod apply;
mod command;
#[cfg(test)]
#[path = "../../src/golden.rs"]
mod golden;
pub mod limits;
mod map;
mod spread;
mod words;

#[cfg(test)]
mod tests;

pub use apply::apply;
pub use command::{Command, Join, Outcome, Reason, Rejection};
pub use map::{IncarnationInfo, Map, Node, ShardOwnership, State, View};
pub use spread::surplus_shards;
pub use words::{Addresses, Epoch, Incarnation, NodeName, Nonce, Shard};
