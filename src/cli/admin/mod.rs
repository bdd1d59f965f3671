//! Commands for administrators: first run, credentials, imports, records, erasure and store maintenance.

pub mod consequences;
pub mod erasure;
pub mod import;
pub mod init;
pub mod records;
pub mod retry;
pub mod secrets;
pub mod store;
