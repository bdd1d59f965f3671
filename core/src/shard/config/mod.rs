//! The versioned configuration on this node and in the store. Never decides what a version means.

pub mod accounts;
pub mod centers;
#[cfg(test)]
mod centers_tests;
pub mod levels;
pub mod people;
pub mod responses;
pub mod versions;
