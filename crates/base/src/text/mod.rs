//! Normalization, decoding and comparison of text that people type. Pure.

pub(crate) mod bot_reply;
pub mod courtesy;
pub mod cues;
pub(crate) mod date;
pub mod email;
pub mod encoding;
pub mod lookalike;
pub mod matching;
#[cfg(test)]
mod matching_tests;
pub mod normalize;
pub mod number;
pub(crate) mod own_address;
pub mod phone;
pub(crate) mod salutation;
pub(crate) mod topic;
