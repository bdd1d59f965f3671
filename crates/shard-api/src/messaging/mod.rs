//! The interfaces of messaging: deliveries to targets, and events from channels.

pub mod delivery;
pub mod inbound;
pub mod replay;
