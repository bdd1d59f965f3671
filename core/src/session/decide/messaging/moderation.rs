//! Retracts messages, and turns away blocked customers.

use crate::session::Refusal;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::types::Seq;

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn retract(
        &mut self,
        _caller: &Caller<'_>,
        _seq: Seq,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
