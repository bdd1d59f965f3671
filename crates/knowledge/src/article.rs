//! An article and its limits. Its JSON is both the stored form and a line of an export.

use std::fmt;

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use url::Url;

use crate::html::link_destination;

const TEXT_BYTES_MAX: usize = 64 << 10;
const ID_BYTES_MAX: usize = 128;
const TITLE_CHARS_MAX: usize = 300;
const URL_BYTES_MAX: usize = 2_000;
const QUESTIONS_MAX: usize = 200;
const QUESTION_CHARS_MAX: usize = 500;
const UNITS_MAX: usize = 100;
/// The longest text that is sent whole if the customer can read the rest at a URL.
const WHOLE_TEXT_BYTES_MAX: usize = 1_500;
/// The same without a URL.
const UNLINKED_TEXT_BYTES_MAX: usize = 6_000;

/// A help article.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Article {
    pub id: String,
    pub title: String,
    /// Markdown, never a template.
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// Empty for all units.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub units: Vec<String>,
    /// Empty for all services.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub services: Vec<String>,
    /// Examples of what customers ask.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<String>,
    /// Whether only staff may read it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub internal: bool,
}

/// What is wrong with one field of an article.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{field}` {expected}")]
pub struct ArticleError {
    pub field: &'static str,
    expected: &'static str,
}

/// The first half of a SHA-256.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Hash(pub [u8; 16]);

impl Hash {
    /// The hash of some texts, each followed by a zero byte.
    #[must_use]
    pub fn of(parts: &[&str]) -> Self {
        let digest = parts.iter().fold(Sha256::new(), |sum, part| sum.chain_update(part).chain_update([0]));
        let digest = digest.finalize();
        Self(std::array::from_fn(|at| digest[at]))
    }
}

impl fmt::Display for Hash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", u128::from_be_bytes(self.0))
    }
}

impl From<Hash> for String {
    fn from(hash: Hash) -> Self {
        hash.to_string()
    }
}

impl TryFrom<String> for Hash {
    type Error = std::num::ParseIntError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        u128::from_str_radix(&text, 16).map(|number| Self(number.to_be_bytes()))
    }
}

impl Article {
    /// Normalizes the fields and checks their limits.
    pub fn validated(mut self) -> Result<Self, ArticleError> {
        let require =
            |is_valid: bool, field, expected| is_valid.then_some(()).ok_or(ArticleError { field, expected });
        self.text = self.text.replace("\r\n", "\n").replace('\r', "\n");
        self.text.retain(|c| !c.is_control() || matches!(c, '\n' | '\t'));
        (self.id, self.title, self.text) =
            (slug(&self.id), single_line(&self.title), self.text.trim().to_owned());
        self.url = self.url.map(|url| single_line(&url).replace(' ', "%20")).filter(|url| !url.is_empty());
        self.questions =
            self.questions.iter().map(|it| single_line(it)).filter(|it| !it.is_empty()).collect();
        for names in [&mut self.units, &mut self.services] {
            *names =
                names.iter().map(|it| single_line(it).to_lowercase()).filter(|it| !it.is_empty()).collect();
            names.sort_unstable();
            names.dedup();
        }
        require(
            (1..=TITLE_CHARS_MAX).contains(&self.title.chars().count()),
            "title",
            "must have 1 to 300 characters",
        )?;
        require(!self.id.is_empty(), "id", "must contain a letter or digit")?;
        require(!self.text.is_empty(), "text", "is empty")?;
        require(self.text.len() <= TEXT_BYTES_MAX, "text", "is larger than 64 KiB; split the article")?;
        require(self.url.as_deref().is_none_or(is_web_url), "url", "must start with https:// or http://")?;
        require(self.units.len() <= UNITS_MAX, "units", "must have at most 100 entries")?;
        require(self.services.len() <= UNITS_MAX, "services", "must have at most 100 entries")?;
        let are_short = self.questions.iter().all(|question| question.chars().count() <= QUESTION_CHARS_MAX);
        let expected = "must be at most 200 questions of up to 500 characters";
        require(are_short && self.questions.len() <= QUESTIONS_MAX, "questions", expected)?;
        if let Some(language) = self.language.take().filter(|language| !language.trim().is_empty()) {
            self.language = holdfast_text::language::normalize_tag(&language);
            require(self.language.is_some(), "language", "must be a code such as en or pt-BR")?;
        }
        Ok(self)
    }

    /// Its stored form.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("an article has only strings and lists")
    }

    /// Whether a unit may use it.
    #[must_use]
    pub fn is_for_unit(&self, unit: &str) -> bool {
        self.units.is_empty() || self.units.iter().any(|own| own == unit)
    }

    /// Whether a service may use it, provided that its unit may.
    #[must_use]
    pub fn is_for_service(&self, service: &str) -> bool {
        self.services.is_empty() || self.services.iter().any(|own| own == service)
    }

    /// Whether no other unit may use it.
    #[must_use]
    pub fn belongs_only_to(&self, units: &[String]) -> bool {
        !self.units.is_empty() && self.units.iter().all(|unit| units.contains(unit))
    }

    /// A short name of letters, which fits any channel's button and which no mask takes for a number.
    #[must_use]
    pub fn short_name(&self) -> String {
        Hash::of(&[&self.id]).0[..12].iter().map(|byte| char::from(b'a' + byte % 26)).collect()
    }

    /// Its title as Markdown, linked if it has a URL.
    #[must_use]
    pub fn markdown_link(&self) -> String {
        let mut title = String::new();
        for c in self.title.chars() {
            title.extend("*_`[]".contains(c).then_some('\\').into_iter().chain([c]));
        }
        match &self.url {
            Some(url) => format!("[{title}]({})", link_destination(url)),
            None => title,
        }
    }

    /// What a customer is sent: the text, or this passage of a long one, and the link.
    #[must_use]
    pub fn excerpt(&self, passage: usize) -> String {
        let passages = self.passages();
        let is_long =
            self.text.len() > if self.url.is_some() { WHOLE_TEXT_BYTES_MAX } else { UNLINKED_TEXT_BYTES_MAX };
        let part = passages.get(passage).or(passages.first()).filter(|_| is_long);
        let text = part.copied().unwrap_or(&self.text);
        if self.url.is_some() { format!("{text}\n\n{}", self.markdown_link()) } else { text.to_owned() }
    }
}

/// An id from a path, a title or another system's id. A long one ends with a hash, so that it stays unique.
pub(crate) fn slug(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty());
    let slug = words.collect::<Vec<_>>().join("-");
    if slug.len() <= ID_BYTES_MAX {
        return slug;
    }
    format!("{}{}", &slug[..slug.floor_char_boundary(ID_BYTES_MAX - 32)], Hash::of(&[&slug]))
}

fn single_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

fn is_web_url(url: &str) -> bool {
    url.len() <= URL_BYTES_MAX && Url::parse(url).is_ok_and(|url| matches!(url.scheme(), "http" | "https"))
}
