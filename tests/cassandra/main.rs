//! Tests against real Cassandra servers: the contract suites, fault injection and the protocol traces. They
//! never start a cluster. Without `HOLDFAST_CASSANDRA`, each prints a notice and is skipped.
//!
//! `cargo xtask cassandra up` prints these variables:
//! - `HOLDFAST_CASSANDRA`: contact points as `host:port,…`, node 1 first.
//! - `HOLDFAST_CASSANDRA_XTASK` and `_FIRST`: set if tests may disrupt the servers; see [`servers`]. The
//!   first variable names a program that accepts `cassandra kill|restart|pause|resume|cut|heal N` and
//!   `cassandra mend`. Tests on three servers run one at a time.
//! - `HOLDFAST_CASSANDRA_USER`, `_PASSWORD`, `_CA` (a PEM file): set if the servers require TLS and a
//!   password. Only tests in a module named `secured` run against those.
//!
//! `xtask/src/test/cassandra.rs` selects the tests that also run on Cassandra 4.1 and on three servers.

mod servers;

mod faults;
mod keyspace;
mod proxy;
mod rows;
mod salted_rows;
mod secured;
mod suites;
mod traces;

// Modules shared with `tests/it` expect their helpers at this path.
use faults::node::support;

/// The contact points. If none are set, prints that the test is skipped and returns `None`.
pub fn contact_points() -> Option<Vec<String>> {
    let points = std::env::var("HOLDFAST_CASSANDRA").ok().filter(|points| !points.is_empty());
    if points.is_none() {
        eprintln!(
            "\n!!! SKIPPED: HOLDFAST_CASSANDRA is not set; `cargo xtask cassandra up` starts a cluster\n"
        );
    }
    Some(points?.split(',').map(|point| point.trim().to_owned()).collect())
}
