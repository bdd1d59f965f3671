//! The state of push notifications and resume email.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct NotifyState {
    #[store(1)]
    pub(crate) unused: bool,
}
