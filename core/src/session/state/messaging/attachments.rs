//! The state of files that are still at the provider.

use crate::codec::Row;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct AttachmentState {
    #[store(1)]
    pub(crate) unused: bool,
}
