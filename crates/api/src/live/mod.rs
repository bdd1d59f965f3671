//! Live delivery on WebSockets, with one task for each. Events are written in the order in which the router
//! delivers them. The only state is each reader's position. `policy::stream` serves SSE and long polls.

pub mod agent_side;
pub mod connection;
pub mod deliver;
pub mod follows;
pub mod frames;
pub mod jobs;
mod seldom;
pub mod socket;
pub mod watches;

#[cfg(test)]
mod tests;
