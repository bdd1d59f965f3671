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
pub mod config;
pub mod history;
pub mod wire;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;

pub use config::accounts::preferences;
pub use config::accounts::security as account_security;
pub use config::documents::Documents;
pub use config::off_thread;
pub use config::passwords::{password_mark, password_overrides, restore_password_overrides};
pub use config::secrets::read_secret_files;
pub use config::versions::stored_level;
pub use history::record_pages::is_cursor;
pub use history::records::{FIRST_RECORD, next_month as next_record_month};
pub use history::records::{index_names, matches as record_matches, month as record_month};
pub use history::redaction::unlist_redacted;
pub use history::threads::{following as thread_following, successor as thread_successor};
pub use history::workbins::{Hint as ListHint, rows as dated_workbin_rows};
