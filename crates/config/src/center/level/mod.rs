//! Storage levels: which releases can read a store. Data of a higher level is written only when every node
//! understands it, and from then on no older release opens the store, because it would misread that data. The
//! configuration carries the level.

mod level1_compat;

use super::parse::ParsedConfig;

/// The highest level that this release understands.
pub const NEWEST: u32 = 7;
/// The level of the previous release, and the lowest at which this one runs. A lower store is migrated first.
pub const FLOOR: u32 = 6;

/// The lowest level at which a configuration can be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LevelRequirement {
    pub level: u32,
    /// The first key or value that requires it.
    pub cause: String,
}

/// The level that a configuration requires; `None` if [`FLOOR`] is enough.
#[must_use]
pub fn required(parsed: &ParsedConfig) -> Option<LevelRequirement> {
    parsed
        .highest_level_key
        .as_ref()
        .map(|(level, key)| LevelRequirement { level: *level, cause: format!("`{key}`") })
}

/// The first line of a configuration above level 1. A release that does not understand the level rejects it
/// as an unknown key, and the error names it.
const LEVEL_LINE_PREFIX: &str = "needs-a-later-release-of-holdfast = ";

/// The text as it was applied, and its level. A text of a level that this release does not understand is
/// returned unchanged, and then fails to parse.
#[must_use]
pub fn original_text_and_level(stored: &str) -> (String, u32) {
    strip_level_line(stored)
        .map_or_else(|| (level1_compat::original_text(stored), 1), |(text, level)| (text.to_owned(), level))
}

pub(super) fn level_line(level: u32) -> String {
    format!("{LEVEL_LINE_PREFIX}{level}\n")
}

/// What follows the level line, and the level, if this release understands it.
pub(super) fn strip_level_line(stored: &str) -> Option<(&str, u32)> {
    let (level, rest) = stored.strip_prefix(LEVEL_LINE_PREFIX)?.split_once('\n')?;
    Some((rest, level.parse().ok().filter(|level| (2..=NEWEST).contains(level))?))
}
