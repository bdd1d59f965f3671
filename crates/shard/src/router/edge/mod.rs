//! Support for edges: processes in front of a cluster that serve only customers, and have no store, shards or
//! vote. An edge's router is a [`super::ClusterRouter`] that owns nothing. An edge may be compromised, so it
//! gets only what serving customers requires.
//!
//! | Module | Purpose |
//! |---|---|
//! | `rights` | Which requests a node accepts from an edge |
//! | `feed` | The node's side: what it streams to an edge |
//! | `view` | The edge's side: the shard owners, configuration and reachable nodes that it knows |

mod feed;
#[deny(clippy::wildcard_enum_match_arm)]
mod rights;
mod view;

pub use feed::EdgeFeed;
pub use holdfast_shard_api::wire::OwnerTable;
pub use rights::{Denied, PeerRights};
pub use view::EdgeView;
