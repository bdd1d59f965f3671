//! The embedded full-text index. It has no chat logic.
//!
//! Workspace dependencies: only `tokens` and `encryption`. Start at `index/`.
//!
//! One tokenizer serves documents, queries and snippets. A [`Writer`] opens the index and replaces whole
//! [`Document`]s, and an [`Index`] answers a [`Request`] with ids, newest first. The index stores no text, so
//! the caller supplies the text again for [`excerpts`].

mod index;
mod phone;
mod query;
mod reference;
mod request;
mod snippets;

pub use index::{
    Cipher, Discarded, Document, Index, IndexError, Manifest, Opened, Replica, Writer, has_index,
    is_index_file, read_chunk,
};
pub use phone::PhoneTerms;
pub use query::{Query, QueryError};
pub use request::{Filter, Hit, Id, PAGE_HITS, Page, Request};
pub use snippets::{Excerpts, Part, Snippet, excerpts};
