//! Prepares an act for a decision: normalizes its texts, validates them, and masks sensitive values.

pub(super) mod mask;
mod normalize;
pub(super) mod validate;
