//! Holdfast's archive format for conversation records, and converters for chat history from other systems.
//!
//! Workspace dependencies: `audit`, `mail`, `privacy`, `spreadsheet`, `statistics` and the layers up to
//! `history`. Start at `archive/`.

pub mod api;
pub mod archive;
mod body;
pub mod chats;
pub mod client;
mod conversation;
mod convert;
pub mod entry;
pub mod server;
pub mod ucs;

pub use conversation::{ImportedRecord, InvalidJournal};
// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_base::codec;
