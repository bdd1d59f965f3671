//! Commands for administrators: first run, credentials, records, erasure and store maintenance.

pub mod erasure;
pub mod secrets;
