//! Keeps the search index up to date with the journals.
//!
//! Start at `task.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `text` | The searchable text of conversations and items, for both the index and snippets |
//! | `overflow` | Selects what is indexed of a very long conversation |
//! | `streamed` | Builds documents and snippets page by page |
//! | `document` | Documents and their filter keys |
//! | `handle` | Starts and stops the task, and answers searches |
//! | `task` | Follows the change feed, rebuilds the index and runs the nightly work |
//! | `peers` | Opens the index or copies a peer's, and decides whether this node keeps one |
//! | `progress` | The task's position, which each commit stores |
//! | `apply` | Reads changed conversations and items, and replaces their documents |

mod apply;
mod document;
mod handle;
mod overflow;
mod peers;
mod progress;
mod streamed;
mod task;
mod text;

pub use document::{DocumentKind, FilterKey, session_document, state_filter, unanswered_filter};
pub use handle::{Indexer, Options, Search, SearchError, SearchResult, Status};
pub use peers::IndexPeers;
pub use streamed::scan_excerpts;
pub use text::{item_excerpts, parse_query, query_parts, session_excerpts};
