//! The public JSON types and errors, shared by the API and outbound requests. Domain types are not
//! serializable, so that renaming one never changes the API. Parsing checks only the shape of a value.
//!
//! | Topic | Location |
//! |---|---|
//! | API errors; WebSocket frames and close codes | [`errors`]; [`frames`] |
//! | Which fields of an event clients see | [`event`]; for Genesys clients, `gms/events.rs` |
//! | The JSON Schema of `center.toml` | [`center_schema`] |

pub mod acts;
pub mod bodies;
pub mod bot_turn;
pub mod center_schema;
pub mod content;
pub mod enums;
pub mod errors;
pub mod event;
pub mod frames;
pub mod gms;
pub mod push;
pub mod responses;
pub mod schema;
#[cfg(test)]
mod tests;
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
