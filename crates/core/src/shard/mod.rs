//! Journals have owners: one worker task for each shard runs the machines of the journals that this node owns, and the [`router`] is the way to
//! whichever node that is. Never knows a client's wire format (what nodes say to each other is [`wire`]); reaches the world only through
//! [`crate::runtime`] and [`crate::store::rows`].
//!
//! Each module may use those above it:
//!
//! | module | what it is |
//! |---|---|
//! | [`api`] | what can be asked of an owner, and the ports to other nodes and to the agreement on owners |
//! | [`wire`] | the same as bytes between nodes |
//! | `config`, `history` | versions of the contact center in force; records and old events |
//! | [`fence`] | whether this node was deposed: one check for all its shards |
//! | [`generation`] | the number that each start of a cluster takes |
//! | [`takeovers`] | what operators see of takeovers |
//! | `services` | what a node has whatever it owns |
//! | [`matchmaker`] | the task around [`crate::routing`] |
//! | `directory` | the only writer of contacts |
//! | `worker` | one task a shard |
//! | [`membership`] | joins the map, starts and releases workers |
//! | [`router`] | to the owner and back; `edge` for processes that serve customers alone |
//! | `start` | puts a node or an edge together |

pub mod api;
mod config;
mod directory;
pub mod fence;
pub mod generation;
pub(crate) mod history;
pub mod matchmaker;
pub mod membership;
pub mod router;
mod services;
mod start;
pub mod takeovers;
#[cfg(test)]
mod tests;
pub mod wire;
#[deny(clippy::wildcard_enum_match_arm)]
mod worker;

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
pub use history::workbins::{rows as dated_workbin_rows, undated_rows as workbin_rows};
pub use start::cluster::{Many, NodeIdentity, Ports, start_many};
pub use start::edge::start_edge;
pub use start::{LocalSettings, Options, Shards, StartError, start, start_reaching, start_with};
