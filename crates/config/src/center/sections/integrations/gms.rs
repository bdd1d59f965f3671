//! `[gms]` and `[service.NAME.gms]`: the chat API of Genesys Mobile Services.

use std::collections::BTreeMap;

use holdfast_base::limits;

use crate::center::reader::formats::{Choice, Integer, Map, Reference, Text};
use crate::center::reader::{Format as _, Input, Section};

/// The chat API of Genesys Mobile Services.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Gms {
    /// The first segment of the API's paths. `v1`, `chat` and `pages` are reserved.
    #[key(Text(limits::NAME_CHARS).check(check_prefix), default = "genesys", always)]
    pub prefix: String,
    /// The service for chats with `GCTI_Chat_AsyncMode=true`. By default the one that the client names.
    #[key(Reference("service"), name = "async")]
    pub later: Option<String>,
    /// GMS messages have no IDs. `guess` treats an identical message at the same position as a retry for two
    /// minutes; `trust` never does.
    #[key(Choice(&[("guess", DuplicatePolicy::TreatAsRetry), ("trust", DuplicatePolicy::KeepAsNew)]), always)]
    pub repeats: DuplicatePolicy,
    /// Service names that clients use, if they differ from yours: `{ "Customer Support" = "support" }`.
    #[key(Map(Reference("service")), name = "service")]
    pub services: BTreeMap<String, String>,
}

/// How an identical message at the same position of a conversation is treated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DuplicatePolicy {
    /// As a retry, for two minutes.
    #[default]
    TreatAsRetry,
    KeepAsNew,
}

/// A Genesys Mobile Services server that runs in parallel.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Upstream {
    /// The server's URL including its prefix, such as `https://gms.example.com/genesys`.
    #[key(Text(limits::SERVICE_TEXT_BYTES).refine(check_upstream_url), name = "upstream", required)]
    pub url: String,
    /// Percentage of new chats that start on Holdfast. The others are forwarded to that server.
    #[key(Integer(0..=100), default = 100, always)]
    pub share: u32,
}

fn check_prefix(prefix: &str) -> Result<(), &'static str> {
    let expected = "must be one path segment of letters, digits and -, such as \"genesys\"; v1, chat and pages \
                    are reserved";
    let is_segment = prefix.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(&b));
    if is_segment && !["v1", "chat", "pages", ".", ".."].contains(&prefix) { Ok(()) } else { Err(expected) }
}

fn check_upstream_url(url: String, input: &mut Input<'_>) -> Option<String> {
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    if host.is_empty() || host.starts_with('/') || url.contains(['?', '#', ' ', '@']) {
        input
            .error("must be the URL of the existing GMS server, such as \"https://gms.example.com/genesys\"");
    }
    Some(url.trim_end_matches('/').to_owned())
}
