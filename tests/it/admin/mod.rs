//! The admin API, the audit log, privacy and the records commands.

mod access;
mod access_export;
mod audit;
mod import;
mod integrations;
mod passwords;
mod redaction;
mod support;
