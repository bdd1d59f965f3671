//! Live delivery: one follower per SSE stream or long poll, and one task per WebSocket. Events are written in
//! the order in which the router delivers them. The only state is each reader's position.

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
