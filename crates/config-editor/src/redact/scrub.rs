//! Hides credentials in free text: known secrets, and whatever has the form of one.

use std::borrow::Cow;
use std::ops::Range;

use super::HIDDEN_MARKER;
use crate::schema::is_credential_name;

/// Shorter secrets are not searched for in other text, where they would match ordinary words.
const KNOWN_SECRET_BYTES_MIN: usize = 6;
const PASSWORD_HASH_PREFIX: &str = "$argon2";
/// What precedes a credential, and whether it belongs to it.
const CREDENTIAL_PREFIXES: [(&str, bool); 5] =
    [(PASSWORD_HASH_PREFIX, true), ("whsec_", true), ("hk_", true), ("Bearer ", false), ("Basic ", false)];
const PREFIXED_SECRET_BYTES_MIN: usize = 16;

/// The secrets of one or more versions.
#[derive(Default)]
pub struct Scrubber {
    known_secrets: Vec<String>,
}

impl Scrubber {
    /// Password hashes are left out, because there may be thousands and their form gives them away.
    pub fn new<'a>(secrets: impl Iterator<Item = &'a str>) -> Self {
        let lines = secrets
            .filter(|secret| !secret.starts_with(PASSWORD_HASH_PREFIX))
            .flat_map(str::lines)
            .map(str::trim);
        let mut known_secrets: Vec<_> =
            lines.filter(|line| line.len() >= KNOWN_SECRET_BYTES_MIN).map(str::to_owned).collect();
        known_secrets.sort_unstable();
        known_secrets.dedup();
        Self { known_secrets }
    }

    /// The text with each credential replaced. It keeps its line breaks.
    pub fn scrub<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let mut found = Vec::new();
        for secret in
            self.known_secrets.iter().filter(|secret| text.len() >= secret.len() && text.contains(*secret))
        {
            found.extend(text.match_indices(secret.as_str()).map(|(at, _)| at..at + secret.len()));
        }
        if text.len() >= PREFIXED_SECRET_BYTES_MIN {
            find_prefixed(text, &mut found);
            find_in_urls(text, &mut found);
        }
        if found.is_empty() {
            return text.into();
        }
        found.sort_by_key(|range| range.start);
        let mut scrubbed = String::new();
        let mut copied = 0;
        for Range { start, end } in found {
            if start >= copied {
                scrubbed.extend([&text[copied..start], HIDDEN_MARKER]);
            }
            copied = copied.max(end);
        }
        (scrubbed + &text[copied..]).into()
    }
}

fn word_at(text: &str, start: usize) -> &str {
    text[start..].split(|c: char| c.is_whitespace() || "\"'`\\<>".contains(c)).next().unwrap_or_default()
}

/// Calls `on_word` with the offset and the word after each `prefix`. It skips occurrences inside such a word,
/// which keeps the work linear.
fn words_after(text: &str, prefix: &str, mut on_word: impl FnMut(usize, &str)) {
    let mut from = 0;
    while let Some(at) = text[from..].find(prefix) {
        let start = from + at + prefix.len();
        let word = word_at(text, start);
        on_word(start, word);
        from = start + word.len();
    }
}

fn find_prefixed(text: &str, found: &mut Vec<Range<usize>>) {
    for (prefix, is_part) in CREDENTIAL_PREFIXES {
        words_after(text, prefix, |start, word| {
            if word.len() >= PREFIXED_SECRET_BYTES_MIN && word.is_ascii() && !word.contains("{{") {
                found.push(start - if is_part { prefix.len() } else { 0 }..start + word.len());
            }
        });
    }
}

/// Finds the user and password of URLs, and query parameters that are named like credentials.
fn find_in_urls(text: &str, found: &mut Vec<Range<usize>>) {
    words_after(text, "://", |start, url| {
        let authority = url.split(['/', '?', '#']).next().unwrap_or_default();
        found.extend(authority.rfind('@').map(|at| start..start + at));
        let Some((address, query)) = url.split_once('?') else { return };
        let mut offset = start + address.len() + 1;
        for pair in query.split('&') {
            let (name, value) = pair.split_once('=').unwrap_or_default();
            let is_credential = is_credential_name(name) || ["key", "sig", "signature"].contains(&name);
            if is_credential && !value.is_empty() && !value.starts_with('{') {
                found.push(offset + name.len() + 1..offset + pair.len());
            }
            offset += pair.len() + 1;
        }
    });
}
