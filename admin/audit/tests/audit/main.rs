//! Tests of the audit log, on a store in memory and a simulated clock.

mod maintenance;
mod query;
mod support;
mod writing;
