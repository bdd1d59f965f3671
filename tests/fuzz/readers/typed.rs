//! What people type or put into a URL: search queries, identifiers, text to mask, cursors and periods.

use std::sync::LazyLock;

use holdfast_api::http::params::Params;
use holdfast_config::center::Center;
use holdfast_domain::contact::{IdentifierKind, ParsedIdentifier};
use holdfast_search::{Hit, excerpts};
use holdfast_statistics::reports::local::{Period, Zone};
use holdfast_store::contacts::HistoryCursor;
use holdfast_text::masking::{Masks, builtin_names};

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 5] = [
    ("search-queries", |bytes| search(&String::from_utf8_lossy(bytes))),
    ("identifiers", |bytes| identifiers(&String::from_utf8_lossy(bytes))),
    ("masking", |bytes| masking(&String::from_utf8_lossy(bytes))),
    ("parameters", |bytes| parameters(&String::from_utf8_lossy(bytes))),
    ("configuration-editor", editor),
];

/// The input is both the query and the text that is searched.
fn search(text: &str) {
    let Ok(query) = holdfast_search::indexer::parse_query(text, &Center::default()) else { return };
    let found = excerpts(&query, [(1, text)], &|number| vec![number.to_owned()]).unwrap_or_default();
    assert!(found.words.iter().all(|word| text.contains(word)), "a match must be a piece of the text");
}

/// A stored identifier is typed again in searches and imports, so reading it must not change it.
fn identifiers(text: &str) {
    for kind in [IdentifierKind::CustomerNumber, IdentifierKind::Email, IdentifierKind::Phone] {
        for region in [None, Some("DE"), Some("BR")] {
            let read = |text: &str| {
                ParsedIdentifier::parse_imported(kind, text, region).ok().map(|read| read.identifier.value)
            };
            let Some(value) = read(text) else { continue };
            assert_eq!(read(&value), Some(value));
        }
    }
}

fn masking(text: &str) {
    static MASKS: LazyLock<Masks> = LazyLock::new(|| Masks::new(builtin_names(), |_| None));
    let masked = MASKS.mask(text);
    assert!(!masked.matched_rules.is_empty() || masked.text == text, "text without a hit must not change");
    let _ = (MASKS.mask_value(text, text), MASKS.mask_preview(text));
}

fn parameters(text: &str) {
    let _ = Params::parse(text, &["from", "q", "contact.KEY"].map(String::from)).is_ok();
    let _ = (Hit::from_cursor(text), HistoryCursor::parse(text), holdfast_audit::Cursor::parse(text));
    let _ = (holdfast_statistics::query::Cursor::parse(text), holdfast_api_types::time::parse_end(text));
    let zone = Zone::named(text).or_else(|_| Zone::named("Australia/Lord_Howe")).expect("a zone");
    let (from, to) = text.split_once(' ').unwrap_or((text, text));
    let _ = Period::parse(zone, from, to).is_ok();
}

fn editor(bytes: &[u8]) {
    let Ok(text) = holdfast_text::encoding::decode(bytes) else { return };
    let name = text.split_once("[[flow.").and_then(|(_, rest)| rest.split(']').next()).unwrap_or_default();
    if let Ok(mut flow) = holdfast_config_editor::FlowText::parse(name, &text) {
        flow.steps.as_array_mut().expect("steps are a list").reverse();
        let _ = holdfast_config_editor::FlowText::merge(name, &text, Some(&flow.steps)).is_ok();
    }
    if let Ok(snapshot) = holdfast_config_editor::Snapshot::parse(&text) {
        let _ = (snapshot.sections(), snapshot.search("agent", "a", None, 5), snapshot.entry("agent", "a"));
    }
}
