//! The way to every session and agent, whichever node owns them: finds the owner of the shard, and when that changes asks the new one the same
//! again, under the same ids, until a deadline. Never keeps anything that matters.
//!
//! | module | what it does |
//! |---|---|
//! | `cluster`, [`single_node`] | the router of a process in a cluster, and of a node that owns every shard |
//! | `staff` | what a node's router answers by itself |
//! | `background` | reads whole journals for background consumers, and erases them |
//! | `inbound` | takes a messaging provider's event to its conversation |
//! | `overviews` | collects the open conversations of the other nodes |
//! | `owner_search` | waits for an owner, and tries again |
//! | [`local_calls`] | calls to the workers of this node |
//! | `stream`, `streams` | a connection's ordered way to one session: what is unanswered is sent again, oldest first |
//! | `server`, `frames` | the other side: calls and streams that come from other nodes |
//! | `remote` | what workers say to each other across nodes |
//! | [`edge`] | what nodes tell processes that serve customers alone, and what they let them do |

mod absent_assignees;
mod accounts;
mod background;
mod cluster;
pub mod edge;
mod frames;
mod inbound;
pub mod local_calls;
mod overviews;
mod owner_search;
mod parked_copy;
mod remote;
mod replay;
mod server;
pub mod single_node;
mod staff;
mod stream;
mod streams;

pub use cluster::{CenterSource, ClusterRouter};
pub use frames::{StreamFrame, StreamOpen};
pub(crate) use overviews::{OVERVIEW_CACHED_FOR, other_overviews};
pub use owner_search::OwnerSearch;
pub use remote::PeerShards;
pub use server::PeerServer;
