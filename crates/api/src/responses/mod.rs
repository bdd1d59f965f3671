//! Standard responses are prepared texts that agents send. The server renders them with the session's data
//! and in the customer's language. All responses are kept in one versioned TOML document. This module parses,
//! searches and renders the document, but does not store it.

mod edit;
mod effects;
mod fill;
mod find;
mod read;
mod scope;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use arc_swap::ArcSwap;
pub(crate) use edit::set_effects;
pub use edit::{Wording, edit, edit_all};
pub use effects::{Effects, ResponseEnding};
pub use fill::TemplateVars;
pub use find::{Found, Listing, find};
use holdfast_config::center::TranslatedText;
use holdfast_config::center::flow::templates::TemplateError;
use holdfast_domain::session::content::Content;
use holdfast_files::library::LibraryId;
use holdfast_shard_api::VersionedText;
use parking_lot::Mutex;
pub use read::{read, read_change, read_stored, read_with_files};
pub use scope::{visible_text, with_hidden};

/// All standard responses, by name.
pub type Responses = BTreeMap<String, Response>;

/// A standard response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// An abbreviation that ranks this response first when an agent searches for it.
    pub shortcut: Option<String>,
    /// The category, such as `orders/refunds`.
    pub category: Option<String>,
    /// The units that may use the response. An empty list allows all units.
    pub units: Vec<String>,
    /// The text template for each language. A response with effects may have none.
    pub text: TranslatedText,
    /// Structured content that is shown with the text, by language.
    pub content: BTreeMap<String, Content>,
    /// The name and library id of the attached file.
    pub file: Option<(String, LibraryId)>,
    pub effects: Effects,
}

impl Response {
    /// Whether an agent of these units may use the response.
    #[must_use]
    pub fn is_usable_by(&self, units: &[String]) -> bool {
        self.units.is_empty() || self.units.iter().any(|unit| units.contains(unit))
    }

    /// Whether `self.units` is a non-empty subset of `units`. If so, a supervisor of `units` may change the
    /// response.
    #[must_use]
    pub fn is_within(&self, units: &[String]) -> bool {
        !self.units.is_empty() && self.units.iter().all(|unit| units.contains(unit))
    }
}

/// A warning for a change that removes all responses. `old` and `new` are the numbers of responses before and
/// after the change.
#[must_use]
pub fn removal_warning(old: usize, new: usize) -> Option<String> {
    let warning = || format!("the file has no responses, so all {old} existing responses were removed");
    (new == 0 && old > 0).then(warning)
}

/// Caches the parsed responses of the document's active version.
#[derive(Debug, Default)]
pub struct ResponsesCache {
    parsed: ArcSwap<(u64, Responses)>,
    /// The responses whose rendering failure has been logged for this version. Each failure is logged only
    /// once, because the agent's desk lists responses on every keystroke.
    logged_failures: Mutex<BTreeSet<String>>,
}

impl ResponsesCache {
    /// The parsed responses of a document. If parsing fails, the previous responses stay active. Parsing can
    /// fail for a document that a later release wrote.
    pub fn get_or_parse(&self, document: &VersionedText) -> Arc<(u64, Responses)> {
        let known = self.parsed.load_full();
        if known.0 == document.version {
            return known;
        }
        let responses = read_stored(&document.text).unwrap_or_else(|findings| {
            tracing::warn!(
                version = document.version,
                count = findings.len(),
                "cannot parse the stored standard responses; the previous version stays active"
            );
            known.1.clone()
        });
        let new = Arc::new((document.version, responses));
        self.parsed.store(new.clone());
        self.logged_failures.lock().clear();
        new
    }

    /// Caches the parsed responses of a stored version, unless that version or a newer one is cached.
    pub fn insert(&self, version: u64, responses: Responses) {
        let new = Arc::new((version, responses));
        let previous = self.parsed.rcu(|known| if known.0 < version { new.clone() } else { known.clone() });
        if previous.0 < version {
            self.logged_failures.lock().clear();
        }
    }

    /// Counts a rendering failure. Logs the failure once per response and document version.
    pub fn report_failure(&self, name: &str, error: &TemplateError) {
        holdfast_metrics::shard().template_failures.with_label_values(&["response"]).inc();
        if self.logged_failures.lock().insert(name.to_owned()) {
            tracing::warn!(template = format!("response.{name}"), %error, "a template failed");
        }
    }
}
