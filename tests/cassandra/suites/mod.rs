//! Suites that run on any Cassandra version and cluster size.

mod backup;
mod compose;
mod copy;
mod doctor;
mod documents;
mod fresh;
mod journal;
mod monthly;
mod node;
mod released;
mod remnants;
mod replicated_log;
mod rows;
mod safe_defaults;
mod schema;
pub mod shards;
