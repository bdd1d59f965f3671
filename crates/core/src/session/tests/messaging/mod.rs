//! Tests of the messaging features, one module each.

mod attachments;
mod delivery;
mod inbound;
mod moderation;
mod notify;
mod redaction;
mod sending;
mod start;
