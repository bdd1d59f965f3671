//! The consults and conferences of a session.

use crate::codec::Row;
use crate::types::Seq;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ConsultState {
    /// The requests that have not ended.
    #[store(1)]
    pub(crate) open: std::collections::VecDeque<Seq>,
}
