//! The store in two layers: [`rows`], a port that knows no rule, and [`journal`], the protocol's rules without IO.
//! [`reading`] reads for the rules; [`contract`] shows that both layers together keep what the protocol promises.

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
