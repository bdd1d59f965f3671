//! The types, limits and encodings that every layer shares. It imports no other layer, and neither Tokio nor
//! `tracing`. Start at [`types`].
//!
//! | Module | Purpose |
//! |---|---|
//! | [`codec`] | The row format of stored data and peer messages, and `#[derive(Row)]` |
//! | [`limits`] | Limits that several modules share |
//! | [`types`] | Identifiers, time and audiences |

pub mod codec;
pub mod limits;
pub mod types;
