//! The state of delivery targets and their progress.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct DeliveryState {
    #[store(1)]
    pub(crate) unused: bool,
}
