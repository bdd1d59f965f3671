//! # Shard ownership
//!
//! This crate's only workspace dependency is `ownership`. Start at `facade/`.
//!
//! Replicates which node owns which shard in which epoch. It knows nothing of chat, and exposes no type of its
//! Raft library.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`ownership`] | The map and its pure state machine, `apply(map, command)`; a separate crate |
//! | `detector` | Adaptive failure detection by heartbeats; it reports suspects and does not evict them |
//! | `link` | The peer port: authenticated handshake, TLS, opaque frames and calls |
//! | `log` | The Raft log and vote on disk, with group commit |
//! | `raft` | The openraft integration |
//! | `transport` | The connections that `raft` needs, which `link` provides |
//! | `contract` | Checks that any implementation of the replicated map must pass |
//! | `facade` | The public entry point: [`Cluster`] |
//!
//! ## Use
//!
//! ```no_run
//! # use std::{path::Path, sync::Arc, time::Duration};
//! # use holdfast_cluster::{Cluster, Config, ownership::{Command, Join}, transport::{Peer, Pipe, Transport}};
//! # async fn start(link: Arc<dyn Transport>, join: Join, seeds: Vec<Peer>, generation: Option<u32>) -> Result<(), Box<dyn std::error::Error>> {
//! # let (wait, next_pipe) = (Duration::from_secs(10), || -> Option<Box<dyn Pipe>> { None });
//! let cluster = Cluster::open(Path::new("raft"), Config::new("n1", "n1.peers:7000"), link).await?;
//! // Pass incoming peer connections to `serve` from the start.
//! while let Some(pipe) = next_pipe() { tokio::spawn(cluster.serve(None, pipe)); }
//! match generation {
//!     Some(generation) => cluster.bootstrap(generation, 256, wait).await?, // the first node only
//!     None => cluster.join(&seeds, wait).await?,                          // all others, at every start
//! }
//! let mut changed = cluster.watch_applied();
//! cluster.propose(Command::Join(join), wait).await?; // starts an incarnation, which owns shards
//! while changed.changed().await.is_ok() {
//!     let view = cluster.map(); // start and stop workers to match it
//! }
//! # Ok(()) }
//! ```

pub mod contract;
pub mod detector;
mod facade;
pub mod fuzzed;
#[cfg(test)]
mod golden;
pub mod limits;
pub mod link;
mod log;
mod raft;
pub mod transport;

pub use contract::Replica;
pub use facade::{BootstrapError, Cluster, Config, JoinError, MembershipError, ProposeError, Status, Timing};
pub use holdfast_ownership::{self as ownership, View};
pub use log::{OpenError, slow_down_disk};
