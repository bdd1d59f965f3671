//! Routes requests to sessions and agents, on whichever node owns their shard. If a shard's owner changes,
//! the request is retried at the new owner with the same ids, until a deadline. The router has no durable
//! state.
//!
//! | Module | Purpose |
//! |---|---|
//! | `cluster`, [`single_node`] | The routers of a process in a cluster, and of a node that owns every shard |
//! | `staff` | The staff operations that any node can serve without asking a shard's owner |
//! | `assignment` | The job that gives inbox conversations to Available agents |
//! | `background` | Reads whole journals for background consumers; erases journals |
//! | `inbound` | Delivers a messaging provider's event to its conversation |
//! | `overviews` | Collects the open conversations of the other nodes |
//! | `owner_search` | Finds a shard's owner, and retries |
//! | [`local_calls`] | Calls this node's workers |
//! | `stream`, `streams` | A connection's ordered stream to one session; resends pending requests |
//! | `server`, `frames` | Serves the calls and streams of other nodes |
//! | `remote` | Sends one-way messages between the workers of different nodes |
//! | [`edge`] | What nodes send to edges, and what edges may request |

mod absent_assignees;
mod accounts;
mod assignment;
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
pub(crate) use overviews::{OVERVIEW_CACHED_FOR, OVERVIEW_POLL_INTERVAL, all_overviews};
pub use owner_search::OwnerSearch;
pub use remote::PeerShards;
pub use server::PeerServer;
