//! The admin API, the audit log, privacy and the records commands.

mod access;
pub mod access_export;
pub mod accounts;
mod appearance;
mod audit;
mod backup_script;
mod config;
mod coverage;
mod defaults;
mod demo_password;
mod erased;
mod flows;
mod import;
mod init;
mod init_cluster;
mod integrations;
mod passwords;
pub mod privacy;
mod provenance;
mod records;
mod redacted_copies;
mod redaction;
mod revoked;
mod rules;
mod seed;
mod staffing;
pub mod support;
