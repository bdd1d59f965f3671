//! The audit log: recording actions, and the route that reads them.

mod accounts;
mod read;
mod record;

pub use accounts::{ACCOUNT_CHANGE, account_changes};
pub use holdfast_audit::{Event, Outcome};
pub(super) use read::routes;
pub use record::{AuditedChange, outcome};

/// The action of reading a conversation's events, over HTTP or on the staff WebSocket.
pub const EVENTS_READ: &str = "events_read";
