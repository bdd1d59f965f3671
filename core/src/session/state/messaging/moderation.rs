//! The state of retractions and blocks.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ModerationState {
    #[store(1)]
    pub(crate) unused: bool,
}
