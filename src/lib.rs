//! # Holdfast
//!
//! A highly available contact-center chat server: *an acknowledged message is never lost, duplicated or
//! reordered, and failover is automatic.*
//!
//! `docs/architecture.md` maps the crates, `docs/protocol.md` defines the ownership protocol, and
//! `docs/promises.md` lists the guarantees with their tests.
//!
//! This crate assembles the process ([`node`]) and implements the storage trait on [`cassandra`]. It may
//! import every other crate, and re-exports the layers. Start at `node/assembly.rs`.
//!
//! | Topic | Location in `node/` |
//! |---|---|
//! | Settings; log fields | `config/keys.rs`; `logs/fields.rs` |
//! | Body timeouts | `listeners/body.rs` |
//! | Restores | `backend/restore.rs` |
//! | Whether a store is encrypted; key files and Vault | `encryption/` |
//! | Three sites | `backend/cluster/sites.rs` |
//! | Edges | `backend/edge_process/` |

pub mod node;
