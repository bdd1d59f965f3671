//! Changes to the tags of a conversation or its contact. Tags are configured names, never free text.

use holdfast_base::codec::{Row, not_redacted};

/// The most tags of one conversation or contact.
pub const TAGS_MAX: usize = 16;

/// What a tag is set on.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub enum TagScope {
    #[default]
    #[row(0)] Conversation,
    #[row(1)] Contact,
}

/// Tags to add and remove. In an event, it lists only those that changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct TagChange {
    #[row(1, default)]
    pub scope: TagScope,
    #[row(2)]
    pub add: Vec<String>,
    #[row(3)]
    pub remove: Vec<String>,
}

not_redacted!(TagChange);
