//! The bot's built-in messages, in the languages of the widget.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde::Deserialize;

static TEXTS_BY_LANGUAGE: LazyLock<BTreeMap<&str, Texts<'static>>> =
    LazyLock::new(|| serde_json::from_str(include_str!("texts.json")).expect("a test parses the file"));

/// The messages in one language. `[knowledge.texts]` describes each.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Texts<'a> {
    pub welcome: &'a str,
    pub clarify: &'a str,
    pub choose: &'a str,
    pub none: &'a str,
    pub helped: &'a str,
    pub yes: &'a str,
    pub no: &'a str,
    pub person: &'a str,
    pub handover: &'a str,
    pub solved: &'a str,
    pub source: &'a str,
}

/// The messages in this language, or else in English.
#[must_use]
pub fn built_in(language: &str) -> Texts<'static> {
    TEXTS_BY_LANGUAGE
        .iter()
        .find(|(known, _)| holdfast_text::language::is_same(known, language))
        .map_or(TEXTS_BY_LANGUAGE["en"], |(_, texts)| *texts)
}
