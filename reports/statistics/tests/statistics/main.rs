//! Tests of the crate's public interface.

mod counting;
mod maintenance;
mod query;
