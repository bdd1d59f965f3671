//! Messaging channels, event webhooks and push, against the provider simulator and local receivers.

mod attachments;
mod channels;
mod customers;
mod delivery;
mod email;
mod expiry;
pub(crate) mod follow_ups;
mod gateway;
mod html;
mod inbound;
mod leave_message;
mod moderation;
mod outbound_starts;
mod push;
mod reply_address;
mod resume;
mod sending;
mod setup;
mod sharing;
mod smpp;
mod staff_push;
pub mod support;
mod team_inbox;
mod unread;
mod waiting;
mod webhooks;
mod whole_email;
