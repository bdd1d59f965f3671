//! The provider-neutral model that adapters and the server share.

mod adapter;
mod address;
mod capabilities;
mod inbound;
mod job;
mod outgoing;
mod reason;
mod wire;

pub use adapter::*;
pub use address::*;
pub use capabilities::*;
pub use inbound::*;
pub use job::*;
pub use outgoing::*;
pub use reason::*;
pub use wire::*;
