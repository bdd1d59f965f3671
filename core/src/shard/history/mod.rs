//! What lies behind the events in memory: reads of journals and records, lists of records, repeats of old inputs. Never
//! writes, and returns only what an owner's chain or a record names.

#[deny(clippy::wildcard_enum_match_arm)]
pub mod idempotency;
pub mod reading;
pub mod records;
