//! Journal ownership. One worker task per shard runs the state machines of the journals that this node owns,
//! and the [`router`] sends each request to its owner. This module is independent of the client wire formats,
//! and accesses the clock and the store only through [`crate::runtime`] and [`crate::store::rows`].
//!
//! Each module may use those above it:
//!
//! | module | what it is |
//! |---|---|
//! | [`api`] | requests to an owner, and the ports to other nodes and to the ownership log |
//! | [`wire`] | the encoding of those requests between nodes |
//! | `config`, `history` | active configuration versions; records and old events |
//! | [`fence`] | detects this node's eviction, with one check for all its shards |
//! | [`generation`] | the number that each start of a cluster takes |
//! | [`takeovers`] | the takeover log for operators |
//! | `services` | node-wide services, independent of shard ownership |
//! | [`matchmaker`] | the task around [`crate::routing`] |
//! | `directory` | the only writer of contacts |
//! | `worker` | one task per shard |
//! | [`membership`] | joins the map, starts and releases workers |
//! | [`router`] | routes requests to owners; `edge` is for processes that serve only customers |
//! | `start` | assembles a node or an edge |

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
pub use history::workbins::{Hint as ListHint, rows as dated_workbin_rows, undated_rows as workbin_rows};
pub use start::cluster::{Many, NodeIdentity, Ports, start_many};
pub use start::edge::start_edge;
pub use start::{LocalSettings, Options, Shards, StartError, start, start_reaching, start_with};
