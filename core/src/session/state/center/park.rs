//! The state of a parked conversation.

use crate::codec::Row;
use crate::types::WorkbinEntry;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ParkState {
    #[store(1)]
    pub(crate) entry: Option<WorkbinEntry>,
}
