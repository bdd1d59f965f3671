//! Holdfast's archive format for records, and the converter of Genesys transcripts.
//!
//! Of this workspace, it imports `audit`, `privacy`, `spreadsheet`, `statistics` and the layers up to
//! `shard-api`. Start at `archive/`.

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
use holdfast_base::codec;
