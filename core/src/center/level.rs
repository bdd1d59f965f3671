//! Levels of what is stored: which releases can read it. Level 1 is what the first release reads, or may go without. What needs a higher
//! level is written only when every node understands it, and from then on no older release opens the store: it would misread what is there.
//! The configuration carries the level, so that all who read it know. Pure.

use super::export::{KINDS, entries, quoted};
use super::level1_compat;
use super::{Center, Parsed, Timers};

/// The highest level that this release understands.
pub const NEWEST: u32 = 3;

/// The keys that a level-2 release reads, by top-level table, including those of nested tables. Frozen: any other
/// key requires level 3. The empty name is the root of the file.
const LEVEL_2_KEYS: [(&str, &str); 14] = [
    ("", "unit hours queue service agent key sign_in gms flow bot webhook mail mask"),
    ("unit", "title reasons monitoring"),
    ("hours", "zone open closed"),
    ("queue", "unit title offer_timeout limit priority"),
    (
        "service",
        "unit queue title greeting hours flow at_closing dispositions masks bot_masks anonymous identity_key \
         fields name label kind required choices \
         timers absent_after leave_after longest_wait idle_alert_after idle_alert2_after idle_close_after \
         wrap_up_max post_max \
         texts closed full nobody waited idle again closing \
         limits events_per_second burst \
         files count largest together types with_agent scan keep \
         gms upstream share",
    ),
    ("agent", "nick units roles queues capacity password_hash"),
    ("key", "key_sha256 roles units"),
    ("sign_in", "issuer client title secret name groups scope passwords group units roles queues capacity"),
    ("gms", "prefix async repeats service"),
    (
        "flow",
        "step if say to url set ask choices save queue priority prefer announce every bot call send keep \
         mail subject text wait close within on next",
    ),
    (
        "bot",
        "kind url secret nick answer_within context model prompt key words turns show languages \
         client_email private_key_id private_key region access_key_id secret_access_key",
    ),
    ("webhook", "url secret"),
    ("mail", "smtp from"),
    ("mask", "pattern replace keep live"),
];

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
    match &parsed.level_3_key {
        Some(key) => Some(Requirement { level: 3, cause: format!("`{key}`") }),
        None => beyond_first(&parsed.center).map(|cause| Requirement { level: 2, cause }),
    }
}

/// Whether a level-2 release reads `key` in the table at `path`.
pub(super) fn is_level_2_key(path: &str, key: &str) -> bool {
    let table = path.split('.').next().unwrap_or_default();
    LEVEL_2_KEYS.iter().any(|(name, keys)| *name == table && keys.split(' ').any(|known| known == key))
}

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
        if !level1_compat::is_first_kind(kind) {
            return (!SPARED.contains(&kind)).then_some(place);
        }
        let is_spared = |key: &str| SPARED.iter().any(|known| known.split_once('.') == Some((kind, key)));
        let (key, _) =
            entry.iter().find(|(key, _)| !level1_compat::is_first(kind, key) && !is_spared(key))?;
        Some(format!("`{key}` of {place}"))
    })
}

/// The text to store for a configuration that was applied as `text`, at a level that all nodes understand.
#[must_use]
pub fn stored(text: &str, center: &Center, level: u32) -> String {
    if level > 1 { format!("{HEAD}{level}\n{text}") } else { level1_compat::stored(text, center) }
}

/// The text as it was applied, and its level. One of a level that this release does not understand is left as it is, and cannot be read.
#[must_use]
pub fn applied(stored: &str) -> (String, u32) {
    let head = stored.strip_prefix(HEAD).and_then(|rest| rest.split_once('\n'));
    match head.and_then(|(level, text)| Some((level.parse().ok()?, text))) {
        Some((level, text)) if (2..=NEWEST).contains(&level) => (text.to_owned(), level),
        _ => (level1_compat::applied(stored), 1),
    }
}
