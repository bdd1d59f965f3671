//! The tags of a conversation.

use holdfast_base::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct TagState {
    /// In the order in which they were added.
    #[store(1)]
    pub(crate) names: Vec<String>,
    /// The tags that staff removed most recently. No rule adds them again.
    #[store(2, level = 7)]
    pub(crate) removed_by_staff: Vec<String>,
}
