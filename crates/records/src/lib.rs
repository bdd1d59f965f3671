//! Holdfast's archive format for records, and the converter of Genesys transcripts.

pub mod api;
pub mod archive;
mod body;
pub mod client;
mod conversation;
pub mod entry;
pub mod server;
pub mod ucs;

pub use conversation::{Conversation, Invalid};
// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_core::codec;
