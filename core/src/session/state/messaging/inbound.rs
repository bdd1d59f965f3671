//! The state of what the channel has reported.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct InboundState {
    #[store(1)]
    pub(crate) unused: bool,
}
