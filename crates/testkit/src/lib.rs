//! Shared support for tests, drills and benchmarks. It is never shipped, and depends on neither the core nor
//! the server, because xtask builds before them.

pub mod ports;
pub mod programs;
