//! One version of all articles, and the changes that lead to the next.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, Weak};

use serde::{Deserialize, Serialize};

use crate::keywords::Segment;
use crate::{Article, Hash};

/// The most articles in a version.
pub const ARTICLES_MAX: usize = 5_000;
/// The most passages and example questions in a version.
pub const PASSAGES_MAX: usize = 20_000;

/// The stored form of a version.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Manifest {
    /// Milliseconds since 1970.
    pub time: u64,
    pub author: String,
    pub articles: Vec<Hash>,
}

/// An article with the hash under which it is stored.
#[derive(Debug)]
pub struct Entry {
    pub hash: Hash,
    pub article: Article,
    pub(crate) short_name: String,
    passage_count: usize,
    /// The newest index segment that starts with this article, while an index uses it.
    pub(crate) segment: Mutex<Weak<Segment>>,
}

impl Entry {
    /// An article that is stored under this hash. An earlier release may have stored it unscreened.
    #[must_use]
    pub fn from_stored(hash: Hash, mut article: Article) -> Arc<Self> {
        article.enforce_public_rules();
        Self::new(hash, article)
    }

    fn new(hash: Hash, article: Article) -> Arc<Self> {
        let passage_count = article.passages().len() + article.questions.len();
        Arc::new(Self {
            hash,
            short_name: article.short_name(),
            passage_count,
            article,
            segment: Mutex::default(),
        })
    }
}

/// All articles of one version.
#[derive(Clone, Debug, Default)]
pub struct Catalog {
    /// 0 before the first import.
    pub version: u64,
    entries: BTreeMap<String, Arc<Entry>>,
}

/// Why a change is not possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LimitError {
    #[error("there would be {0} articles, but at most {ARTICLES_MAX} are allowed")]
    TooManyArticles(usize),
    #[error("there would be {0} passages and example questions, but at most {PASSAGES_MAX} are allowed")]
    TooManyPassages(usize),
}

/// How one article differs between two versions.
#[derive(Clone, Copy, Debug)]
pub enum Change<'a> {
    Added(&'a Article),
    Changed { old: &'a Article, new: &'a Article },
    Removed(&'a Article),
}

impl Catalog {
    /// A version with these entries.
    pub fn new(version: u64, entries: impl IntoIterator<Item = Arc<Entry>>) -> Self {
        Self {
            version,
            entries: entries.into_iter().map(|entry| (entry.article.id.clone(), entry)).collect(),
        }
    }

    /// The entries, by id.
    pub fn entries(&self) -> impl Iterator<Item = &Arc<Entry>> {
        self.entries.values()
    }

    /// The articles, by id.
    pub fn articles(&self) -> impl Iterator<Item = &Article> {
        self.entries().map(|entry| &entry.article)
    }

    /// The article with this id.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&Article> {
        self.entries.get(id).map(|entry| &entry.article)
    }

    /// The article with this [`Article::short_name`].
    #[must_use]
    pub fn by_short_name(&self, short_name: &str) -> Option<&Article> {
        self.entries().find(|entry| entry.short_name == short_name).map(|entry| &entry.article)
    }

    /// The next version: without the articles that `should_remove` selects, and then with these valid,
    /// screened ones.
    pub fn next_version(
        &self,
        articles: Vec<Article>,
        should_remove: impl Fn(&Article) -> bool,
    ) -> Result<Self, LimitError> {
        let kept = self.entries().filter(|entry| !should_remove(&entry.article)).cloned();
        let entry = |article: Article| match self.entries.get(&article.id) {
            Some(known) if known.article == article => known.clone(),
            _ => Entry::new(Hash::of(&[&article.to_json()]), article),
        };
        let next = Self::new(self.version + 1, kept.chain(articles.into_iter().map(entry)));
        match (next.entries.len(), next.entries().map(|entry| entry.passage_count).sum()) {
            (articles, _) if articles > ARTICLES_MAX => Err(LimitError::TooManyArticles(articles)),
            (_, passages) if passages > PASSAGES_MAX => Err(LimitError::TooManyPassages(passages)),
            _ => Ok(next),
        }
    }

    /// The differences to another version, by id.
    #[must_use]
    pub fn changes<'a>(&'a self, next: &'a Self) -> Vec<Change<'a>> {
        let ids: BTreeSet<_> = self.entries.keys().chain(next.entries.keys()).collect();
        let change = |id: &String| match (self.entries.get(id), next.entries.get(id)) {
            (Some(old), Some(new)) => {
                (old.hash != new.hash).then_some(Change::Changed { old: &old.article, new: &new.article })
            }
            (Some(old), None) => Some(Change::Removed(&old.article)),
            (None, new) => new.map(|new| Change::Added(&new.article)),
        };
        ids.into_iter().filter_map(change).collect()
    }
}

impl<'a> Change<'a> {
    /// The old and the new article, or twice the one that exists.
    #[must_use]
    pub const fn old_and_new(self) -> [&'a Article; 2] {
        match self {
            Self::Added(article) | Self::Removed(article) => [article, article],
            Self::Changed { old, new } => [old, new],
        }
    }

    /// The fields that differ in a changed article.
    #[must_use]
    pub fn changed_fields(self) -> Vec<&'static str> {
        let [old, Article { id: _, title, text, language, url, units, services, questions, internal }] =
            self.old_and_new();
        let fields = [
            ("title", old.title != *title),
            ("text", old.text != *text),
            ("language", old.language != *language),
            ("url", old.url != *url),
            ("units", old.units != *units),
            ("services", old.services != *services),
            ("questions", old.questions != *questions),
            ("internal", old.internal != *internal),
        ];
        fields.into_iter().filter_map(|(name, differs)| differs.then_some(name)).collect()
    }
}
