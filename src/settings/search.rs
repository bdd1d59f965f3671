//! The settings of this node's search index.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::validate::Problem;
use super::{Millis, Settings};

/// The shortest `max_age`. Anything less is probably a mistyped unit, such as `6m` for six months.
const SHORTEST_MAX_AGE: Millis = Millis(86_400_000);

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
        self.search.directory.clone().unwrap_or_else(|| self.store.directory.join("search"))
    }

    /// Where earlier settings may have left an index, which no erasure would reach. Up to release 0.6.0, that
    /// of an encrypted embedded store was beside its directory.
    pub(crate) fn unused_search_directories(&self) -> Vec<PathBuf> {
        let used = self.search_directory().canonicalize().ok().filter(|_| self.search.index);
        let beside = self.encryption.is_enabled().then(|| self.store_path_with_suffix("-search"));
        let known = [self.search_directory(), self.store.directory.join("search")].into_iter().chain(beside);
        known.filter_map(|path| path.canonicalize().ok()).filter(|path| Some(path) != used.as_ref()).collect()
    }
}

pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    if let Some(age) = settings.search.max_age.filter(|age| *age < SHORTEST_MAX_AGE) {
        problems.push(("search.max_age", format!("{age} is out of range")));
    }
    if settings.search.directory.as_ref().is_some_and(|directory| directory.as_os_str().is_empty()) {
        problems.push(("search.directory", "is empty".to_owned()));
    }
}
