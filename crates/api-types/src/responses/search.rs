//! The excerpts of search results.

use holdfast_search::{Excerpts, Part};
use serde::Serialize;
use utoipa::ToSchema;

/// An excerpt around a match.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct Snippet {
    /// The event that holds the text. Absent for a contact item.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    seq: Option<u64>,
    /// Joined, they are the excerpt. `…` marks omitted text.
    parts: Vec<SnippetPart>,
}

/// Plain text, which must be escaped before it is shown as HTML.
#[derive(Clone, Debug, Serialize, ToSchema)]
struct SnippetPart {
    #[serde(serialize_with = "crate::event::stored_text")]
    text: String,
    /// Whether the query matches this part.
    #[serde(rename = "match")]
    is_match: bool,
}

impl Snippet {
    /// The snippets of a conversation.
    #[must_use]
    pub fn for_session(excerpts: Excerpts) -> Vec<Self> {
        excerpts.snippets.into_iter().map(|snippet| Self::new(Some(snippet.key), snippet.parts)).collect()
    }

    /// The snippets of a contact item.
    #[must_use]
    pub fn for_item(excerpts: Excerpts) -> Vec<Self> {
        excerpts.snippets.into_iter().map(|snippet| Self::new(None, snippet.parts)).collect()
    }

    fn new(seq: Option<u64>, parts: Vec<Part>) -> Self {
        let parts = parts.into_iter().map(|Part { text, is_match }| SnippetPart { text, is_match });
        Self { seq, parts: parts.collect() }
    }
}
