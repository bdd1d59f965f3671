//! The command line, and the commands in the documentation.

mod center;
mod config;
mod deploy;
mod documents;
mod masked_retries;
mod masks;
mod secrets;
mod versions;
