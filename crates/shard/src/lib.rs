//! Journal ownership. One worker task per shard runs the state machines of the journals that this node owns,
//! and the [`router`] sends each request to its owner.
//!
//! It imports the layers up to `history`, and knows no client wire format. Start at
//! `worker/requests/`, and follow an event through `worker/append.rs` and `worker/publish.rs`. Each module
//! may use those above it:
//!
//! | Module | Purpose |
//! |---|---|
//! | [`fence`] | Detects this node's eviction, with one check for all its shards |
//! | [`generation`] | The number that each start of a cluster takes |
//! | [`restore`] | Reconciles a backup whose tables were copied in any order |
//! | [`takeovers`] | The takeover log for operators |
//! | `services` | Node-wide services, independent of shard ownership |
//! | [`matchmaker`] | The task around [`holdfast_routing`] |
//! | `directory` | The only writer of contacts |
//! | `worker` | One task per shard |
//! | [`membership`] | Joins the cluster, and starts and stops workers |
//! | [`router`] | Routes requests to owners; `edge` is for processes that serve only customers |
//! | `start` | Assembles a node or an edge |
//!
//! | Topic | Location |
//! |---|---|
//! | A journal's states in memory | `worker/journal/state.rs`, `worker/dormant/` |
//! | Erasing, amending and importing a record; the change feed | `worker/archive/` |
//! | Which conversation gets a channel message | `router/inbound/`; duplicates in `worker/requests/channel.rs` |
//! | Delivery retries and unknown outcomes | `worker/effects/delivery/` |
//! | Which contact a conversation gets | `directory/selection.rs`, `directory/departures.rs` |
//! | What differs with three sites | `membership/sites.rs` |

mod directory;
pub mod fence;
pub mod generation;
pub mod matchmaker;
pub mod membership;
pub mod restore;
pub mod router;
mod services;
mod start;
pub mod takeovers;
#[cfg(test)]
mod tests;
#[deny(clippy::wildcard_enum_match_arm)]
mod worker;

pub use start::cluster::{ClusterNode, NodeIdentity, Ports, start_cluster_node};
pub use start::edge::start_edge;
pub use start::{LocalSettings, Options, Shards, StartError, start, start_with};
