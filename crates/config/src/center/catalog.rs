//! The description of all keys, from which the JSON Schema and the reference page are generated.

use super::reader::{Section as _, TableInfo};
use super::sections::Center;

/// The top-level keys of `center.toml`, with everything below them.
#[must_use]
pub fn keys() -> TableInfo {
    Center::info()
}
