//! The audit log: recording actions, and the route that reads them.

mod read;
mod record;

pub use holdfast_audit::{Event, Outcome};
pub(super) use read::routes;
pub use record::{AuditedChange, outcome};
