//! The admin API, the audit log, privacy and the records commands.

mod access;
mod access_export;
mod redaction;
mod support;
