//! What other crates know of shards: requests to a journal's owner, and readers of stored configuration and
//! history. Callers depend on this crate, so an edit of a worker does not recompile them.
//!
//! It imports the layers up to `store`. Start at [`api::SessionRouter`].
//!
//! | Topic | Location |
//! |---|---|
//! | Requests, and the traits for other nodes and the ownership log | [`api`] |
//! | Their encoding between nodes | [`wire`] |
//! | Reading any journal in the background | `api/background/` |
//! | Configuration versions, secrets, standard responses and passwords | `config/` |
//! | Revocations, invitations, the second factor and staff preferences | `config/accounts/` |
//! | A page of a record list | `history/record_pages.rs`, `history/first_month.rs` |
//! | Workbins, follow-up lists and threads | `workbins/`, `list_rows.rs` and `threads.rs` in `history/` |
//! | A conversation's thread, merges and forwards | `history/related.rs` |
//! | Hashes of removed text, and of signed claims | `fingerprints.rs` and `claims.rs` in `history/` |

pub mod api;
pub mod wire;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
