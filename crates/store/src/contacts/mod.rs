//! The rows of contacts: their keys and mutations, and a reader that any node can use. Only the contact
//! directory (`shard::directory`) writes them. `docs/protocol.md` lists the rows and their rules.

mod browse;
pub mod erasure;
mod history;
pub mod keys;
pub mod prefixes;
mod reader;
pub mod rows;
mod search;
#[cfg(test)]
mod tests;
mod visits;

pub use erasure::HistoryRow;
pub use history::{HistoryCursor, HistoryEntry, HistoryPage, HistoryQuery};
pub use keys::Hasher;
pub use reader::ContactReader;
pub use rows::Backfill;
