//! `[tag.NAME]`: a label for conversations and contacts.

use super::routing::deadlines::DEADLINE_FORMAT;
use crate::center::reader::Section;
use crate::center::reader::formats::{Integer, List, Reference, TITLE};

pub(in crate::center) const TAGS_MAX: usize = 500;

/// A tag.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Tag {
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
    /// Raises the priority of a conversation that has the tag, or whose verified or recognized contact has it.
    /// Of several tags, the highest counts.
    #[key(Integer(0..=1_000), level = 7)]
    pub priority: i32,
    /// Shortens the time for a reply in the inbox to this, in opening hours.
    #[key(DEADLINE_FORMAT, level = 7)]
    pub reply_target: Option<u64>,
    /// The units that may set the tag. By default all.
    #[key(List(Reference("unit")))]
    pub units: Vec<String>,
}

impl Tag {
    /// Whether this unit may set the tag.
    #[must_use]
    pub fn is_for(&self, unit: &str) -> bool {
        self.units.is_empty() || self.units.iter().any(|own| own == unit)
    }
}
