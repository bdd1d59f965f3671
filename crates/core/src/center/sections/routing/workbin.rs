//! `[workbin.NAME]`: a shared list of parked conversations.

use crate::center::reader::Section;
use crate::center::reader::formats::{Reference, TITLE};

/// A group workbin.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Workbin {
    /// The unit whose agents may park conversations in it and resume them.
    #[key(Reference("unit"), required)]
    pub unit: String,
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
}
