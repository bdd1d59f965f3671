//! Acts within the chat: who takes part, and what they send.

mod files;
pub(super) mod messages;
mod participants;
