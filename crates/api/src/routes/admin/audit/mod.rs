//! The route that reads the audit log, and the entries for changed accounts.

mod accounts;
mod read;

pub use accounts::{ACCOUNT_CHANGE_ACTION, account_changes};
pub use holdfast_audit::{Event, Outcome};
pub(super) use read::routes;
