//! Storage, in two layers: [`rows`] is the interface to a database, and [`journal`] has the protocol's rules
//! as pure functions. [`reading`] performs the reads that those rules need, and [`contract`] tests both
//! layers together.
//!
//! It imports the layers up to `domain`. Start at [`rows::Rows`], and then read [`journal`] beside
//! `docs/protocol.md`.
//!
//! | Topic | Location |
//! |---|---|
//! | The embedded store; damaged rows | `rows/embedded/`; `rows/damage.rs` |
//! | What every store must do | `rows/contract/`, `contract/` |
//! | Contacts; channel addresses and their blocks | `contacts/`; `addresses.rs` |
//! | The change feed | `changes/` |
//! | How nodes notice configuration changes | `revisions.rs` |
//! | What an erasure deletes | `erasure/` |
//! | Restores and signing keys | `status.rs` |

pub mod addresses;
pub mod changes;
pub mod cluster_rows;
pub mod contacts;
pub mod contract;
pub mod erasure;
pub mod journal;
pub mod monthly;
pub mod reading;
pub mod revisions;
pub mod rows;
pub mod status;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
