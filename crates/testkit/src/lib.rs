//! Shared support for tests, drills and benchmarks. It is never shipped, and depends on neither the core nor
//! the server, because xtask builds before them. Everything blocks, and takes the binary's path as an argument.
//!
//! Workspace dependencies: only `drill-analysis`. Start at `node.rs`.

pub mod api;
pub mod cassandra;
pub mod cluster;
pub mod config;
pub mod http;
pub mod node;
pub mod ports;
pub mod process;
pub mod programs;
pub mod relay;
pub mod sites;
pub mod step;
pub mod tls;
pub mod wait;
