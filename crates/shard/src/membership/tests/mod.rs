//! Membership tests, with an in-process map and an in-memory store.

mod ground;
mod levels;
mod lives;
