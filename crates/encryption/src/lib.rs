//! Encryption at rest.

pub mod cipher;
