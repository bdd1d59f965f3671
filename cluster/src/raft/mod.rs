//! The openraft integration. No openraft type is used outside this module.
//!
//! | Module | Purpose |
//! |---|---|
//! | `types` | The type configuration and aliases |
//! | `storage` | openraft's log storage, on [`crate::log`] |
//! | `machine` | The state machine and its snapshots |
//! | `pipes` | The network between members |
//! | `core`, `leading`, `watching` | The member, the requests it handles as leader, and views of its state |

mod core;
mod leading;
pub(crate) mod machine;
pub(crate) mod pipes;
mod storage;
pub(crate) mod types;
mod watching;

#[cfg(test)]
mod tests;

pub use self::core::{Attempt, Core, Member};

pub use pipes::{LeaderReply, LeaderRequest, serve};
