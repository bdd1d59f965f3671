//! Standard responses: prepared texts that agents send, rendered for the session in the customer's language.
//! All responses are kept in one versioned TOML document. This module parses, searches and renders the
//! document, but does not store it.

mod edit;
mod fill;
mod find;
mod read;
mod scope;
#[cfg(test)]
mod tests;

pub use edit::{Wording, edit, edit_all};
pub use fill::Known;
pub use find::{Found, Listing, find};
pub use read::{read, read_change, read_stored, with_files};
pub use scope::{visible_text, with_hidden};

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use arc_swap::ArcSwap;
use holdfast_config::center::Label;
use holdfast_config::center::flow::templates::TemplateError;
use holdfast_conversation::session::content::Content;
use holdfast_outbound::files::library::LibraryId;
use holdfast_shard_api::api::Document;
use parking_lot::Mutex;

/// All standard responses, by name.
pub type Responses = BTreeMap<String, Response>;

/// A standard response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// An abbreviation. A search for it ranks this response first.
    pub shortcut: Option<String>,
    /// Its category, such as `orders/refunds`.
    pub category: Option<String>,
    /// The units that may use it; empty for all.
    pub units: Vec<String>,
    /// The text template for each language.
    pub text: Label,
    /// Structured content that is shown with the text, by language.
    pub content: BTreeMap<String, Content>,
    /// The name and library id of the attached file.
    pub file: Option<(String, LibraryId)>,
}

impl Response {
    /// Whether an agent of these units may use it.
    #[must_use]
    pub fn is_for(&self, units: &[String]) -> bool {
        self.units.is_empty() || self.units.iter().any(|unit| units.contains(unit))
    }

    /// Whether `self.units` is a non-empty subset of `units`. If so, a supervisor of `units` may change the
    /// response.
    #[must_use]
    pub fn is_within(&self, units: &[String]) -> bool {
        !self.units.is_empty() && self.units.iter().all(|unit| units.contains(unit))
    }
}

/// A warning for a change that removes all responses. `old` and `new` are the number of responses before and
/// after the change.
#[must_use]
pub fn removal_warning(old: usize, new: usize) -> Option<String> {
    let warning = || format!("the file has no responses, so all {old} existing responses were removed");
    (new == 0 && old > 0).then(warning)
}

/// Caches the parsed responses of the document's active version.
#[derive(Debug, Default)]
pub struct Latest {
    parsed: ArcSwap<(u64, Responses)>,
    /// The responses whose rendering failure has been logged for this version. Each is logged only once,
    /// because the agent's desk lists responses on every keystroke.
    logged: Mutex<BTreeSet<String>>,
}

impl Latest {
    /// The parsed responses of a document. If the document does not parse, for example because a later
    /// release wrote it, the previous responses stay active.
    pub fn of(&self, document: &Document) -> Arc<(u64, Responses)> {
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
        self.logged.lock().clear();
        new
    }

    /// Counts a response that failed to render, and logs it once for each version.
    pub fn report_failure(&self, name: &str, error: &TemplateError) {
        holdfast_store::metrics::shard().template_failures.with_label_values(&["response"]).inc();
        if self.logged.lock().insert(name.to_owned()) {
            tracing::warn!(template = format!("response.{name}"), %error, "a template failed");
        }
    }
}
