//! Edges: processes that serve customers alone, without store, shard or vote, in front of the nodes of a cluster. What a node
//! lets them do and tells them, and what they know by that. An edge's router is a [`super::ClusterRouter`] that owns nothing.
//! Never gives an edge what a customer's router does not need: one may be captured.
//!
//! | file | what it does |
//! |---|---|
//! | `rights` | what may be asked: by a node everything, by an edge what customers ask |
//! | `tell` | a node's side: what it tells an edge for as long as that listens |
//! | `heard` | an edge's side: what it was told, by whom it is told anything, and so who owns what |

mod feed;
#[deny(clippy::wildcard_enum_match_arm)]
mod rights;
mod view;

pub use crate::shard::wire::OwnerTable;
pub use feed::EdgeFeed;
pub use rights::{Denied, PeerRights};
pub use view::EdgeView;
