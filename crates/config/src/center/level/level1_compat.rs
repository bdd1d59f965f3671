//! Stores a level-1 configuration so that the first release can read it too.
//!
//! A node of that release reads every stored version at startup, so an unknown key would prevent a rollback.
//! The stored text therefore has only the keys that it knows, followed by the original text in comments. The
//! comments count only while the part above them is unedited.

use std::fmt::Write as _;

use holdfast_base::limits;
use xxhash_rust::xxh3::xxh3_64;

use crate::center::export::entries;
use crate::center::sections::Center;

/// Starts the original text, and is followed by the digest of everything above.
const MARK: &str = "# As applied, for releases that know all of it: ";
/// The prefix of each original line.
const LINE: &str = "#|";

/// The keys that the first release reads, by section. The list is frozen.
const FIRST: [(&str, &[&str]); 6] = [
    ("unit", &["title"]),
    ("hours", &["zone", "open", "closed"]),
    ("queue", &["unit", "offer_timeout", "limit", "priority"]),
    ("service", &["unit", "queue", "greeting", "hours", "dispositions", "anonymous", "identity_key"]),
    ("agent", &["nick", "units", "roles", "queues", "capacity", "password_hash"]),
    ("key", &["key_sha256", "roles", "units"]),
];
/// The same for the tables in a service.
const FIRST_WITHIN: [(&str, &[&str]); 3] = [
    (
        "timers",
        &[
            "absent_after",
            "leave_after",
            "longest_wait",
            "idle_alert_after",
            "idle_close_after",
            "wrap_up_max",
            "post_max",
        ],
    ),
    ("texts", &["closed", "full", "nobody", "waited", "idle"]),
    ("limits", &["events_per_second", "burst"]),
];
/// A hash that matches no password. The first release requires one for every agent.
const NO_PASSWORD: &str =
    "\"$argon2id$v=19$m=19456,t=2,p=1$bm9ib2R5bm9ib2R5$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\"";

/// The text to store for a configuration that was applied as `text`.
#[must_use]
pub fn stored(text: &str, center: &Center) -> String {
    let Some(mut first) = for_first(center) else { return text.to_owned() };
    let digest = xxh3_64(first.as_bytes());
    let _ = writeln!(first, "{MARK}{digest:016x}");
    for line in text.split('\n') {
        let _ = writeln!(first, "{LINE}{line}");
    }
    // The first release would reject a text of this size anyway.
    if first.len() > limits::CONFIG_FILE_MAX { text.to_owned() } else { first }
}

/// The text as it was applied.
#[must_use]
pub fn applied(stored: &str) -> String {
    let whole = || {
        let at = stored.find(MARK).filter(|at| *at == 0 || stored.as_bytes()[at - 1] == b'\n')?;
        let (first, rest) = stored.split_at(at);
        let (digest, lines) = rest[MARK.len()..].split_once('\n')?;
        if u64::from_str_radix(digest.trim_end(), 16) != Ok(xxh3_64(first.as_bytes())) {
            return None;
        }
        let lines: Option<Vec<&str>> =
            lines.strip_suffix('\n')?.split('\n').map(|line| line.strip_prefix(LINE)).collect();
        Some(lines?.join("\n"))
    };
    whole().unwrap_or_else(|| stored.to_owned())
}

/// The part of a configuration that the first release reads; `None` if that is all of it.
fn for_first(center: &Center) -> Option<String> {
    let mut text = String::new();
    let mut omitted = false;
    for entry in entries(center).values() {
        if !is_known(entry.section) {
            omitted = true;
            continue;
        }
        let _ = writeln!(text, "[{}]", entry.header);
        for (key, value) in &entry.values {
            if is_known(&[entry.section, key].join(".")) {
                let _ = writeln!(text, "{key} = {}", value.text);
            } else {
                omitted = true;
            }
        }
        if entry.section == "agent" && !entry.values.iter().any(|(key, _)| key == "password_hash") {
            omitted = true;
            let _ = writeln!(text, "password_hash = {NO_PASSWORD}");
        }
    }
    omitted.then_some(text)
}

/// Whether the first release reads a section or key, given as a path without names.
pub(super) fn is_known(path: &str) -> bool {
    let lists = |tables: &[(&str, &[&str])], path: &str| {
        let (table, key) = path.split_once('.').map_or((path, None), |(table, key)| (table, Some(key)));
        tables.iter().any(|(known, keys)| *known == table && key.is_none_or(|key| keys.contains(&key)))
    };
    lists(&FIRST, path) || path.strip_prefix("service.").is_some_and(|path| lists(&FIRST_WITHIN, path))
}
