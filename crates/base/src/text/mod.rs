//! Normalization, decoding and comparison of text that people type. Pure.

#[doc(hidden)]
pub mod bot_reply;
pub mod courtesy;
pub mod cues;
#[doc(hidden)]
pub mod date;
pub mod email;
pub mod encoding;
pub mod lookalike;
pub mod matching;
#[cfg(test)]
mod matching_tests;
pub mod normalize;
pub mod number;
#[doc(hidden)]
pub mod own_address;
pub mod phone;
pub mod phrases;
#[doc(hidden)]
pub mod salutation;
#[doc(hidden)]
pub mod topic;
