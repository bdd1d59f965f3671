//! Encryption at rest. `docs/runbook/encryption.md` defines the formats, which never change.
//!
//! Workspace dependencies: only the layers up to `store`. Start at `rows.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`cipher`] | The calls of the cipher library, also for cursors, the decision log and other formats |
//! | [`keys`] | The data key, and the row that holds its wrapped copies |
//! | [`rows`] | The wrapper around a store |
//! | [`files`] | Files in a directory or bucket |

use holdfast_base::codec;

pub mod cipher;
pub mod files;
pub mod keys;
pub mod rows;
