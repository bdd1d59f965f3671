//! Storage, in two layers: [`rows`] is the interface to a database, and [`journal`] has the protocol's rules
//! as pure functions. [`reading`] performs the reads that those rules need, and [`contract`] tests both
//! layers together.

pub mod addresses;
pub mod changes;
pub mod codec;
pub mod contacts;
pub mod contract;
pub mod erasure;
pub mod journal;
pub mod monthly;
pub mod reading;
pub mod revisions;
pub mod rows;
pub mod status;
