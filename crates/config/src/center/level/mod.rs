//! Storage levels: which releases can read a configuration. Level 1 is what the first release reads or can do
//! without. Data of a higher level is written only when every node understands it, and from then on no older
//! release opens the store, because it would misread that data. The configuration carries the level.

mod level1_compat;

use super::export::entries;
use super::parse::Parsed;
use super::reader::{key_level, quoted};
use super::sections::Center;
use super::sections::service::timers::Timers;

/// The highest level that this release understands.
pub const NEWEST: u32 = 7;

/// The lowest level at which a configuration can be stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// At least 2.
    pub level: u32,
    /// The first key or value that requires it.
    pub cause: String,
}

/// The level that a configuration requires; `None` if level 1 is enough.
#[must_use]
pub fn required(parsed: &Parsed) -> Option<Requirement> {
    match &parsed.newest_key {
        Some((level, key)) => Some(Requirement { level: *level, cause: format!("`{key}`") }),
        None => beyond_first(&parsed.center).map(|cause| Requirement { level: 2, cause }),
    }
}

/// The lowest level at which a key can be used. `table` is a path without names, such as `service.timers`.
pub(super) fn of_key(table: &str, variant: &str, key: &str) -> u32 {
    match key_level(table, variant, key) {
        2 if is_level_1(format!("{table}.{key}").trim_start_matches('.')) => 1,
        level => level,
    }
}

/// Tables and keys that the first release does not know but can do without. Any other that it does not know
/// requires level 2.
const OPTIONAL_AT_LEVEL_1: [&str; 9] = [
    "unit.reasons",
    "unit.monitoring",
    "queue.title",
    "service.title",
    "service.fields",
    "service.at_closing",
    "service.texts.again",
    "service.texts.closing",
    "sign_in",
];

fn is_level_1(path: &str) -> bool {
    let is_within =
        |table: &&str| path.strip_prefix(table).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    level1_compat::is_known(path) || OPTIONAL_AT_LEVEL_1.iter().any(is_within)
}

/// The first line of a configuration above level 1. A release that does not understand the level rejects it
/// as an unknown key, and the error names it.
const HEAD: &str = "needs-a-later-release-of-holdfast = ";

/// Describes the first table, key or value that a level-1 node cannot do without.
#[must_use]
pub fn beyond_first(center: &Center) -> Option<String> {
    later_value(center).or_else(|| later_key(center))
}

/// A value that the first release rejects under a key that it knows.
fn later_value(center: &Center) -> Option<String> {
    if let Some((name, _)) = center.agents.iter().find(|(_, agent)| agent.is_bot) {
        return Some(format!("the role `bot` of [agent.{}]", quoted(&name.0)));
    }
    let off = center.services.iter().find(|(_, service)| service.timers.idle_alert_after == Timers::OFF);
    off.map(|(name, _)| format!("`idle_alert_after = \"off\"` of [service.{}]", quoted(name)))
}

fn later_key(center: &Center) -> Option<String> {
    entries(center).iter().find_map(|(id, entry)| {
        let table = || format!("[{}.{}]", entry.section, quoted(&id.name));
        if !is_level_1(entry.section) {
            return Some(table());
        }
        let (key, _) = entry.values.iter().find(|(key, _)| !is_level_1(&[entry.section, key].join(".")))?;
        Some(format!("`{key}` of {}", table()))
    })
}

/// The text to store for a configuration that was applied as `text`, at a level that all nodes understand.
#[must_use]
pub fn stored(text: &str, center: &Center, level: u32) -> String {
    if level > 1 { line(level) + text } else { level1_compat::stored(text, center) }
}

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
