//! Tests of the messaging features, one module each.

mod attachments;
mod delivery;
mod inbound;
mod inbox;
mod moderation;
mod notify;
mod redaction;
mod sending;
mod start;
