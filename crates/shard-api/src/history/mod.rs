//! What lies behind the events in memory: reads of journals and records, lists of records, workbins, threads
//! and retries of old inputs. Returns only what an owner's chain or a record names.

pub mod agent_days;
#[deny(clippy::wildcard_enum_match_arm)]
pub mod channel_ids;
pub mod first_month;
pub mod journals;
pub mod list_rows;
pub mod reading;
mod recent_reads;
pub mod record_pages;
pub mod records;
pub mod redaction;
pub mod scan;
pub mod threads;
pub mod workbins;

pub use crate::session::idempotency;
