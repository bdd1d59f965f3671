//! Messaging channels, event webhooks and push, against the provider simulator and local receivers.

mod channels;
mod inbound;
mod moderation;
mod push;
mod resume;
mod sending;
mod support;
