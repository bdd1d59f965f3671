//! Pure adapters between Holdfast and messaging and push providers.

pub mod push;
