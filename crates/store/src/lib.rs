//! Storage, and the process's [`runtime`] and `metrics`. The runtime is the only source of time, randomness
//! and tasks, so that a simulation can replace it.
//!
//! It imports the layers up to `conversation`. Start at [`store::rows::Rows`], and then read
//! [`store::journal`] beside `docs/protocol.md`.
//!
//! | Topic | Location in `store/` |
//! |---|---|
//! | The embedded store; damaged rows | `rows/embedded/`; `rows/damage.rs` |
//! | What every store must do | `rows/contract/`, `contract/` |
//! | Contacts; channel addresses and their blocks | `contacts/`; `addresses.rs` |
//! | The change feed | `changes/` |
//! | How nodes notice configuration changes | `revisions.rs` |
//! | What an erasure deletes | `erasure/` |
//! | Restores and signing keys | `status.rs` |

pub mod store;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
