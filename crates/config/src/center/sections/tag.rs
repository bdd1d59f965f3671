//! `[tag.NAME]`: a label for conversations and contacts.

use crate::center::reader::Section;
use crate::center::reader::formats::{List, Reference, TITLE};

/// Tags in one configuration.
pub(in crate::center) const TAGS_MAX: usize = 500;

/// A tag.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Tag {
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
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
