//! Public JSON types that both the API and outbound requests use. Checks only the shape of a value.

pub mod bot_turn;
pub mod content;
pub mod time;

/// A field with an invalid value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{detail}")]
pub struct Malformed {
    /// The field's name.
    pub field: &'static str,
    /// What is wrong and what is expected. Never contains the value.
    pub detail: &'static str,
}

impl Malformed {
    const fn new(field: &'static str, detail: &'static str) -> Self {
        Self { field, detail }
    }
}
