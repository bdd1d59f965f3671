//! Levels of what is stored: which releases can read it. Level 1 is what the first release reads, or may go without. What needs a higher
//! level is written only when every node understands it, and from then on no older release opens the store: it would misread what is there.
//! The configuration carries the level, so that all who read it know. Pure.

use super::before;
use super::entries::{KINDS, entries, quoted};
use super::{Center, Timers};

/// The highest level that this release understands.
pub const NEWEST: u32 = 2;

/// What came after the first release and it may go without, by `kind.key`, or by `kind` alone for all of it. Everything else that it does
/// not know needs level 2.
const SPARED: [&str; 9] = [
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

/// The first line of a configuration of a higher level. A release that does not understand the level refuses it as a key that it does not
/// know, and names it.
const HEAD: &str = "needs-a-later-release-of-holdfast = ";

/// The first thing in a configuration that a node of level 1 must not go without, as people would look for it.
#[must_use]
pub fn beyond_first(center: &Center) -> Option<String> {
    later_value(center).or_else(|| later_key(center))
}

/// A value that the first release refuses under a key that it knows.
fn later_value(center: &Center) -> Option<String> {
    if let Some((name, _)) = center.agents.iter().find(|(_, agent)| agent.is_bot) {
        return Some(format!("the role `bot` of [agent.{}]", quoted(&name.0)));
    }
    let off = center.services.iter().find(|(_, service)| service.timers.idle_alert_after == Timers::OFF);
    off.map(|(name, _)| format!("`idle_alert_after = \"off\"` of [service.{}]", quoted(name)))
}

fn later_key(center: &Center) -> Option<String> {
    entries(center).iter().find_map(|((kind, name), entry)| {
        let kind = KINDS[*kind];
        let place = format!("[{kind}.{}]", quoted(name));
        if !before::is_first_kind(kind) {
            return (!SPARED.contains(&kind)).then_some(place);
        }
        let is_spared = |key: &str| SPARED.iter().any(|known| known.split_once('.') == Some((kind, key)));
        let (key, _) = entry.iter().find(|(key, _)| !before::is_first(kind, key) && !is_spared(key))?;
        Some(format!("`{key}` of {place}"))
    })
}

/// The text to store for a configuration that was applied as `text`, at a level that all nodes understand.
#[must_use]
pub fn stored(text: &str, center: &Center, level: u32) -> String {
    if level > 1 { format!("{HEAD}{level}\n{text}") } else { before::stored(text, center) }
}

/// The text as it was applied, and its level. One of a level that this release does not understand is left as it is, and cannot be read.
#[must_use]
pub fn applied(stored: &str) -> (String, u32) {
    let head = stored.strip_prefix(HEAD).and_then(|rest| rest.split_once('\n'));
    match head.and_then(|(level, text)| Some((level.parse().ok()?, text))) {
        Some((level, text)) if (2..=NEWEST).contains(&level) => (text.to_owned(), level),
        _ => (before::applied(stored), 1),
    }
}
