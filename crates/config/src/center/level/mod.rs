//! Storage levels: which releases can read a store. Data of a higher level is written only when every node
//! understands it, and from then on no older release opens the store, because it would misread that data. The
//! configuration carries the level.

mod level1_compat;

use super::parse::Parsed;

/// The highest level that this release understands.
pub const NEWEST: u32 = 7;
/// The level of the previous release, and the lowest at which this one runs. A lower store is migrated first.
pub const FLOOR: u32 = 6;

/// The lowest level at which a configuration can be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    pub level: u32,
    /// The first key or value that requires it.
    pub cause: String,
}

/// The level that a configuration requires; `None` if [`FLOOR`] is enough.
#[must_use]
pub fn required(parsed: &Parsed) -> Option<Requirement> {
    parsed.newest_key.as_ref().map(|(level, key)| Requirement { level: *level, cause: format!("`{key}`") })
}

/// The first line of a configuration above level 1. A release that does not understand the level rejects it
/// as an unknown key, and the error names it.
const HEAD: &str = "needs-a-later-release-of-holdfast = ";

/// The text as it was applied, and its level. A text of a level that this release does not understand is
/// returned unchanged, and then fails to parse.
#[must_use]
pub fn applied(stored: &str) -> (String, u32) {
    split(stored)
        .map_or_else(|| (level1_compat::applied(stored), 1), |(text, level)| (text.to_owned(), level))
}

/// The level line.
pub(super) fn line(level: u32) -> String {
    format!("{HEAD}{level}\n")
}

/// What follows the level line, and the level, if this release understands it.
pub(super) fn split(stored: &str) -> Option<(&str, u32)> {
    let (level, rest) = stored.strip_prefix(HEAD)?.split_once('\n')?;
    Some((rest, level.parse().ok().filter(|level| (2..=NEWEST).contains(level))?))
}
