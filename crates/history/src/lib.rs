//! Reads history that is not in an owner's memory: journals, records, record lists, workbins, threads and the
//! message ids of earlier requests. The readers return only events that belong to a record (an archived
//! journal) or to an owner's chain. The chain is the part of a journal's stored rows that the owner has
//! adopted as valid.
//!
//! It imports the layers up to `shard-api`. Start at [`records`].
//!
//! | Topic | Location |
//! |---|---|
//! | A page of a record list | [`record_pages`], [`first_month`] |
//! | Workbins, follow-up lists and threads | [`workbins`], [`list_rows`], [`threads`] |
//! | A conversation's thread, merges and forwards | [`related`] |
//! | Hashes of removed text, and of signed claims | [`fingerprints`], [`claims`] |

pub mod agent_days;
#[deny(clippy::wildcard_enum_match_arm)]
pub mod channel_ids;
pub mod claims;
pub mod fingerprints;
pub mod first_month;
mod hashed_rows;
pub mod journals;
pub mod list_rows;
pub mod reading;
mod recent_reads;
pub mod record_pages;
pub mod records;
pub mod redaction;
pub mod related;
pub mod scan;
pub mod threads;
pub mod workbins;

pub use holdfast_domain::session::idempotency;
