//! Text as people type and save it: decoding, normalization and matching. Pure.

pub mod email;
pub mod encoding;
pub mod lookalike;
pub mod matching;
#[cfg(test)]
mod matching_tests;
pub mod normalize;
