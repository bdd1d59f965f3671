//! What operators type: the command line, and the commands of the documents.

mod center;
mod config;
mod deploy;
mod documents;
mod masked_retries;
mod masks;
mod secrets;
mod versions;
