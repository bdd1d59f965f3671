//! Holdfast's archive format for records, and the converter of Genesys transcripts.

pub mod archive;
mod body;
mod conversation;
pub mod entry;
pub mod ucs;

pub use conversation::{Conversation, Invalid};
// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_core::codec;
