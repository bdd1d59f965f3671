//! The embedded full-text index, and the [`indexer`] that keeps it up to date with the journals.
//!
//! It imports the layers up to `history`, but only `indexer` has chat logic. Start at `index/`.
//!
//! One tokenizer serves documents, queries and snippets. A [`Writer`] opens the index and replaces whole
//! [`Document`]s, and an [`Index`] answers a [`Request`] with ids, newest first. The index stores no text, so
//! the caller supplies the text again for [`excerpts`].

mod index;
pub mod indexer;
mod phone;
mod query;
mod reference;
mod request;
mod snippets;

pub use index::{
    Cipher, DiscardReason, Document, Index, IndexError, Manifest, OpenedIndex, Replica, Writer, has_index,
    is_index_file, read_chunk,
};
pub use phone::PhoneTerms;
pub use query::{Query, QueryError};
pub use request::{Filter, Hit, Id, PAGE_HITS_MAX, Page, Request};
pub use snippets::{Excerpts, Part, Snippet, excerpts};
