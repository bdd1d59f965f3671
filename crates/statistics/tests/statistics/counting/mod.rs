//! Counting: what the events of conversations and agents' days add to statistics.

mod agent_time;
mod bots;
mod business_time;
mod engagements;
mod golden;
mod inbox;
mod outcomes;
mod properties;
mod queues;
mod requests;
mod responses;
mod script;
