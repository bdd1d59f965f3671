//! What clients of Genesys Mobile Services find here: under which path, what their names of services mean, and where the server is that some
//! of them still talk to. Never speaks to it.

use std::collections::BTreeMap;

use crate::center::fields::{Fields, SourceLocation};
use crate::limits;

/// The chat API of Genesys Mobile Services; without `[gms]` there is none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gms {
    /// The first part of its paths.
    pub prefix: String,
    /// Services, by the names that clients have for them. A service's own name needs no other.
    pub services: BTreeMap<String, String>,
    /// Where asynchronous conversations begin; `None` is the service that was named.
    pub later: Option<String>,
    /// Whether a message is taken for a repeat.
    pub repeats: Repeats,
}

/// What the same words from the same place of a conversation are. These clients give their messages no ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Repeats {
    /// The message once more whose answer was lost, for two minutes.
    #[default]
    Guess,
    /// Another message.
    Trust,
}

/// The words for what a repeat is.
pub(in crate::center) const REPEATS: [(&str, Repeats); 2] =
    [("guess", Repeats::Guess), ("trust", Repeats::Trust)];

/// A Genesys Mobile Services that goes on beside this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upstream {
    /// Its address up to and with the first part of its paths.
    pub url: String,
    /// Of a hundred new conversations, how many begin here.
    pub share: u32,
}

impl Default for Gms {
    fn default() -> Self {
        Self { prefix: "genesys".into(), services: BTreeMap::new(), later: None, repeats: Repeats::default() }
    }
}

/// Reads `[gms]`; with it the names of services that have to be there.
pub(in crate::center) fn gms(fields: &mut Fields<'_, '_, '_>) -> (Gms, Vec<(String, SourceLocation)>) {
    let mut gms = Gms::default();
    if let Some((prefix, place)) = fields.text("prefix", limits::NAME_CHARS) {
        let fits = prefix.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(&b));
        if !fits || ["v1", "chat", "pages", ".", ".."].contains(&prefix.as_str()) {
            let wants = "must be one path segment of letters, digits and -, such as \"genesys\"; v1, chat and pages are reserved";
            fields.refuse(&place, wants.into());
        }
        gms.prefix = prefix;
    }
    let mut named = Vec::new();
    if let Some((service, place)) = fields.name("async") {
        gms.later = Some(service.clone());
        named.push((service, place));
    }
    gms.repeats = fields.choice("repeats", &REPEATS).unwrap_or_default();
    for (theirs, (ours, place)) in fields.aliases("service") {
        gms.services.insert(theirs, ours.clone());
        named.push((ours, place));
    }
    (gms, named)
}

/// Reads the table `gms` of a service.
pub(in crate::center) fn upstream(fields: &mut Fields<'_, '_, '_>) -> Option<Upstream> {
    let share = fields.number("share", 0..=100, 100);
    let (url, place) = fields.needed("upstream", limits::SAID_MAX)?;
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let fits = !host.is_empty() && !host.starts_with('/') && !url.contains(['?', '#', ' ', '@']);
    if !fits {
        fields.refuse(
            &place,
            "must be the URL of the existing GMS server, such as \"https://gms.example.com/genesys\"".into(),
        );
    }
    Some(Upstream { url: url.trim_end_matches('/').to_owned(), share: u32::try_from(share).unwrap_or(100) })
}
