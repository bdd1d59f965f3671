//! How a configuration is stored so that the release before opens it, too: as that one would have written it, and below, in comments, as it was
//! applied. Pure.
//!
//! A node of the release before reads every version that was ever applied when it starts: a key that it does not know would keep it from going
//! back. So what it does not know is left out of what it reads. Whoever edits that part has made a configuration of their own: the comments
//! count only while the part above them is as it was written.

use std::fmt::Write as _;

use xxhash_rust::xxh3::xxh3_64;

use super::Center;
use super::export::{Entry, KINDS, entries, quoted};
use crate::limits;

/// Where the configuration as it was applied begins; the digest of all above follows.
const MARK: &str = "# As applied, for releases that know all of it: ";
/// Before each of its lines.
const LINE: &str = "#|";

/// What the first release reads, by kind. It never changes: all that came later is left out for it.
const FIRST: [(&str, &[&str]); 6] = [
    ("unit", &["title"]),
    ("hours", &["zone", "open", "closed"]),
    ("queue", &["unit", "offer_timeout", "limit", "priority"]),
    ("service", &["unit", "queue", "greeting", "hours", "dispositions", "anonymous", "identity_key"]),
    ("agent", &["nick", "units", "roles", "queues", "capacity", "password_hash"]),
    ("key", &["key_sha256", "roles", "units"]),
];
/// The same of the tables within a service.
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
/// The hash of no password, for agents who have none: the first release asks for one.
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
    // Too long for the release before is of no use to it.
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

/// What the first release reads of a configuration; `None` when that is all of it.
fn for_first(center: &Center) -> Option<String> {
    let (mut text, mut left_out) = (String::new(), false);
    for ((kind, name), entry) in entries(center) {
        let kind = KINDS[kind];
        let Some((_, keys)) = FIRST.iter().find(|(known, _)| *known == kind) else {
            left_out = true;
            continue;
        };
        let _ = writeln!(text, "[{kind}.{}]", quoted(&name));
        left_out |= write_known(&mut text, keys, &entry);
        if kind == "agent" && !entry.iter().any(|(key, _)| *key == "password_hash") {
            left_out = true;
            let _ = writeln!(text, "password_hash = {NO_PASSWORD}");
        }
    }
    left_out.then_some(text)
}

/// Whether the first release reads entries of this kind.
pub(super) fn is_first_kind(kind: &str) -> bool {
    FIRST.iter().any(|(known, _)| *known == kind)
}

/// Whether the first release reads a key of an entry of this kind.
pub(super) fn is_first(kind: &str, key: &str) -> bool {
    FIRST.iter().any(|(known, keys)| *known == kind && knows(keys, key))
}

fn knows(keys: &[&str], key: &str) -> bool {
    match key.split_once('.') {
        Some((table, key)) => FIRST_WITHIN.iter().any(|(name, keys)| *name == table && keys.contains(&key)),
        None => keys.contains(&key),
    }
}

/// Writes the keys that are known; whether there are others.
fn write_known(text: &mut String, keys: &[&str], entry: &Entry) -> bool {
    let mut left_out = false;
    for (key, value) in entry {
        let is_known = knows(keys, key);
        if is_known {
            let _ = writeln!(text, "{key} = {}", value.toml);
        }
        left_out |= !is_known;
    }
    left_out
}
