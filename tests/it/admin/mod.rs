//! The admin API, the audit log, privacy and the records commands.

mod access;
mod support;
