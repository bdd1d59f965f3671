//! Encodes and decodes stored values. Events and checkpoints are encoded beside their types.

pub mod cluster;

pub use holdfast_domain::stored::*;

holdfast_base::codec::newtypes!(super::journal::Epoch);
