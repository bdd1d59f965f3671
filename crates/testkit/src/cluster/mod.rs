//! A cluster of nodes on this machine. Its processes can outlive the command that started them.

pub mod control;
pub mod key;
pub mod node;
pub mod plan;
pub mod ready;
pub mod snapshot;
pub mod store;
pub mod tls;
