//! Normalization, decoding and comparison of text that people type, the [`tokens`] of all searches, and the
//! [`masking`] of card numbers and other sensitive values.
//!
//! It is pure, and has no workspace dependencies. Start at [`normalize`].

pub mod bot_reply;
pub mod courtesy;
pub mod cues;
pub mod date;
pub mod email;
pub mod encoding;
pub mod language;
pub mod lookalike;
pub mod masking;
pub mod matching;
#[cfg(test)]
mod matching_tests;
pub mod normalize;
pub mod number;
pub mod own_address;
pub mod phone;
pub mod phrases;
pub mod salutation;
pub mod tokens;
pub mod topic;
