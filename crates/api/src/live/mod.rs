//! Live delivery: one follower per SSE stream or long poll, one task per WebSocket. Order is the router's order: what comes
//! out of a mailbox is written as it comes. Keeps nothing but where each reader is.

pub mod agent_side;
pub mod connection;
pub mod deliver;
pub mod drain;
pub mod follow;
pub mod follows;
pub mod frames;
mod inbox;
pub mod jobs;
pub(super) mod pacer;
pub(super) mod paging;
pub mod render;
mod seldom;
pub mod socket;
pub mod watches;

#[cfg(test)]
mod tests;
