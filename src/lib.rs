//! # Holdfast
//!
//! A highly available contact-center chat server: *an acknowledged message is never lost, duplicated or
//! reordered, and failover is automatic.*
//!
//! `docs/architecture.md` maps the crates, `docs/protocol.md` defines the ownership protocol, and
//! `docs/promises.md` lists the guarantees with their tests.
//!
//! This crate is the process: settings, listeners, logs, startup, shutdown and the command line. It may import
//! every other crate, and has no chat logic. Start at [`assembly`].
//!
//! | Topic | Location |
//! |---|---|
//! | Settings; log fields | `settings/keys.rs`; `logs/fields.rs` |
//! | Body timeouts | `listeners/body.rs` |
//! | Restores | `startup/restore.rs` |
//! | Whether a store is encrypted; key files and Vault | `encryption/` |
//! | Three sites | `startup/cluster/sites.rs` |
//! | Edges | `startup/edge_process/` |

pub mod addresses;
pub mod assembly;
pub mod cli;
mod encryption;
pub mod exit;
mod file_modes;
mod kubernetes;
pub mod lifecycle;
pub mod listeners;
pub mod logs;
pub mod ops;
pub mod settings;
pub mod startup;
#[cfg(test)]
mod temporary_store;
