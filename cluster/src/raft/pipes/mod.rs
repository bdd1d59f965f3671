//! Raft's messages between members, carried by the pipes of a transport.
//!
//! | Module | Purpose |
//! |---|---|
//! | `wire` | The message format |
//! | `spares` | Opens connections in the background |
//! | `network` | Implements openraft's network interface, and sends snapshots |
//! | `stream` | Sends entries and heartbeats |
//! | `caller` | Sends calls |
//! | `serve` | The receiving side |

mod caller;
mod network;
mod serve;
mod spares;
mod stream;
pub(crate) mod wire;

#[cfg(test)]
mod tests;

pub use caller::CallError;
pub use network::{Factory, Net};
pub use serve::serve;
pub use wire::{Greeting, LeaderReply, LeaderRequest, Purpose, Request, Response};
