//! Edits Holdfast's configuration text, redacts its secrets and compares versions. It is pure: the caller
//! reads and stores the texts.
//!
//! Workspace dependencies: only the layers up to `config`. Start at `snapshot.rs`.
//!
//! A [`Snapshot`] is one parsed version. A [`Proposal`] turns it into a [`Review`], which holds the new text
//! and everything that an admin sees before applying it. Only [`Snapshot::text`] and [`Snapshot::center`]
//! contain secrets; every serializable type is redacted.
//!
//! | Module | Purpose |
//! |---|---|
//! | `schema`, `values` | What a key holds; TOML values as JSON, and back |
//! | `document` | Rewrites the statements whose values differ, and keeps every other byte |
//! | `redact`, `outline` | Hides secrets in values, comments and messages; a text with the positions of its secrets |
//! | `snapshot`, `graph` | The entries of a version; the diagram of a flow |
//! | `changes`, `diff` | The differences between versions, by key and by line |
//! | `edit`, `restore`, `access` | Edits; rollbacks, undoing and overwritten changes; whether the caller loses access |
//! | `flow` | Converts between the text of a flow and its steps |
//! | `review` | Validates a proposal; finds the queues that it leaves without agents |

mod access;
mod changes;
mod diff;
mod document;
mod edit;
mod flow;
mod graph;
mod outline;
mod redact;
mod restore;
mod review;
mod schema;
mod snapshot;
mod values;

pub use access::Caller;
pub use changes::{Change, ChangeKind, Changes};
pub use diff::{Diff, DiffLine, Hunk, LineKind};
pub use edit::{Edit, Finding};
pub use flow::FlowText;
pub use graph::{Branch, BranchKind, Graph, GraphStep};
pub use restore::ConsoleOverwrite;
pub use review::{Proposal, RegainedAccess, Report, Review, retention_delay_warning};
pub use schema::SectionKind;
pub use snapshot::{Entry, EntryDetail, EntryPage, SectionSummary, Snapshot};
pub use values::ConfigTable;
