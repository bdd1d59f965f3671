//! Commands for administrators: first run, credentials, records, erasure and store maintenance.

pub mod consequences;
pub mod erasure;
pub mod init;
pub mod records;
pub mod secrets;
pub mod store;
