//! Tests of the crate's public interface.

mod counting;
mod query;
