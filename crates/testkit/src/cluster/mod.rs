//! A cluster of nodes on this machine. Its processes can outlive the command that started them.

pub mod key;
pub mod look;
pub mod node;
pub mod plan;
pub mod ready;
pub mod store;
pub mod tls;
pub mod whole;
