//! Texts with translations.

use std::collections::BTreeMap;

/// A text by language. The empty language holds the text for all others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TranslatedText(pub BTreeMap<String, String>);

impl From<&str> for TranslatedText {
    fn from(text: &str) -> Self {
        Self(BTreeMap::from([(String::new(), text.to_owned())]))
    }
}

impl TranslatedText {
    /// The text for the first of these languages (`de-AT`, `en`) that has one. Otherwise the text for all
    /// languages, the English one, or the first.
    #[must_use]
    pub fn text<'a>(&self, languages: impl IntoIterator<Item = &'a str>) -> &str {
        let preferred = languages.into_iter().find_map(|language| self.translation(language));
        let default = || self.0.get("").or_else(|| self.0.get("en")).or_else(|| self.0.values().next());
        preferred.unwrap_or_else(|| default().map_or("", String::as_str))
    }

    /// The text for this language or its general form, if there is one.
    #[must_use]
    pub fn translation(&self, language: &str) -> Option<&str> {
        let language = language.to_ascii_lowercase().replace('_', "-");
        let general = language.split('-').next().unwrap_or_default();
        let text = self.0.get(&language).or_else(|| self.0.get(general));
        text.filter(|_| !general.is_empty()).map(String::as_str)
    }
}
