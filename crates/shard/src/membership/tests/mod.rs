//! Membership tests, with an in-process map and an in-memory store.

mod fixtures;
mod incarnations;
mod levels;
