//! The state from which a session computes its reply deadlines.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct DeadlineState {
    /// The number of missed deadlines.
    #[store(1, default)]
    pub(crate) missed: u32,
}
