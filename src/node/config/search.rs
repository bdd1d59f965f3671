//! The settings of this node's search index.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::validate::Problem;
use super::{Millis, Settings, StoreKind};

/// The shortest `max_age`. Anything less is probably a mistyped unit, such as `6m` for six months.
const MAX_AGE_MIN: Millis = Millis(86_400_000);

/// This node's search index.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Search {
    /// Whether this node keeps an index.
    pub index: bool,
    /// Whether a node of a cluster keeps one only while it is a Raft voter.
    #[serde(default)]
    pub voters_only: bool,
    /// Where the index is, if not in its default place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directory: Option<PathBuf>,
    /// Older conversations and items are not indexed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_age: Option<Millis>,
}

impl Default for Search {
    fn default() -> Self {
        Self { index: true, voters_only: false, directory: None, max_age: None }
    }
}

impl Settings {
    /// The directory of the search index.
    #[must_use]
    pub fn search_directory(&self) -> PathBuf {
        self.search.directory.clone().unwrap_or_else(|| self.default_search_directory())
    }

    /// The index is not encrypted, and a backup of the embedded store is a copy of its whole directory.
    fn default_search_directory(&self) -> PathBuf {
        if !self.encryption.is_on() || self.store.kind == StoreKind::Cassandra {
            return self.store.directory.join("search");
        }
        // `components` removes a trailing slash.
        let mut beside = self.store_directory().components().collect::<PathBuf>().into_os_string();
        beside.push("-search");
        beside.into()
    }
}

pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    if let Some(age) = settings.search.max_age.filter(|age| *age < MAX_AGE_MIN) {
        problems.push(("search.max_age", format!("{age} is out of range")));
    }
    if settings.search.directory.as_ref().is_some_and(|directory| directory.as_os_str().is_empty()) {
        problems.push(("search.directory", "is empty".to_owned()));
    }
}
