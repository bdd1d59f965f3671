//! The contract suites on a real cluster, whatever its version and its number of nodes.

mod backup;
mod compose;
mod doctor;
mod documents;
mod fresh;
mod journal;
mod monthly;
mod node;
mod released;
mod remnants;
mod rows;
mod schema;
pub mod shards;
