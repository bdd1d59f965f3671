//! Tests of the crate's public interface.

mod local;
mod metrics;
mod table;
mod vectors;
