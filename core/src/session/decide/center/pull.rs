//! Pulls, warm transfers and transfers to a flow step.

use crate::session::Refusal;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::Pull;

impl DecisionBuilder<'_> {
    pub(crate) fn pull(&mut self, _caller: &Caller<'_>, _request: &Pull) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(crate) fn transfer_to_step(
        &mut self,
        _caller: &Caller<'_>,
        _step: &str,
        _returns: bool,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
