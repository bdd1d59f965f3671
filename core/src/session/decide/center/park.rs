//! Parks and wakes conversations.

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::Park;
use crate::session::{DecisionContext, Refusal, Session};
use crate::types::Seq;
use crate::types::Time;

impl Session {
    pub(crate) fn park_due(&self, _rules: &DecisionContext<'_>) -> Option<Time> {
        None
    }
}

impl DecisionBuilder<'_> {
    pub(crate) fn park(
        &mut self,
        _caller: &Caller<'_>,
        _request: &Park,
        _after: Option<Seq>,
    ) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(crate) fn on_park_due(&mut self) {}
}
