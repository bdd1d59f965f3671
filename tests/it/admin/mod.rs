//! The admin API, the audit log, privacy and the records commands.

mod access;
mod access_export;
mod audit;
mod config;
mod coverage;
mod erased;
mod import;
mod init;
mod integrations;
mod passwords;
mod privacy;
mod provenance;
mod records;
mod redacted_copies;
mod redaction;
mod support;
