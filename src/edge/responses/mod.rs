//! Standard responses: texts that agents answer with, filled in for the conversation, in the customer's language. One text in TOML, in versions of
//! its own. Reads it, finds in it and fills it in; never stores it and never says anything.

mod edit;
mod fill;
mod find;
mod read;
#[cfg(test)]
mod tests;

pub use edit::{Wording, edit};
pub use fill::Known;
pub use find::{Found, find};
pub use read::{read, with_files};

use std::collections::BTreeMap;

use arc_swap::ArcSwap;

use crate::center::Label;
use crate::files::library::LibraryId;
use crate::session::content::Content;
use crate::shard::api::Document;

/// All standard responses, by name.
pub type Responses = BTreeMap<String, Response>;

/// One of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// What one types to find it first.
    pub shortcut: Option<String>,
    /// Where it stands among others, as in `orders/refunds`.
    pub category: Option<String>,
    /// Whose it is; empty for everybody's.
    pub units: Vec<String>,
    /// A template by language.
    pub text: Label,
    /// What is shown beside the text, by language.
    pub content: BTreeMap<String, Content>,
    /// The file that is sent with it: its name, and its bytes.
    pub file: Option<(String, LibraryId)>,
}

impl Response {
    /// Whether somebody of these units may answer with it.
    #[must_use]
    pub fn is_for(&self, units: &[String]) -> bool {
        self.units.is_empty() || self.units.iter().any(|unit| units.contains(unit))
    }

    /// Whether somebody who changes the texts of these units alone may change it.
    #[must_use]
    pub fn is_within(&self, units: &[String]) -> bool {
        !self.units.is_empty() && self.units.iter().all(|unit| units.contains(unit))
    }
}

/// The version in force, read once.
#[derive(Debug, Default)]
pub struct Latest(ArcSwap<(u64, Responses)>);

impl Latest {
    /// The responses of a document. One that cannot be read was written by a later release: then those before it stay.
    pub fn of(&self, document: &Document) -> std::sync::Arc<(u64, Responses)> {
        let known = self.0.load_full();
        if known.0 == document.version {
            return known;
        }
        let responses = read("responses", &document.text).unwrap_or_else(|findings| {
            tracing::warn!(
                version = document.version,
                count = findings.len(),
                "these standard responses cannot be read"
            );
            known.1.clone()
        });
        let new = std::sync::Arc::new((document.version, responses));
        self.0.store(new.clone());
        new
    }
}
