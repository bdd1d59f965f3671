//! Consults and conferences.

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::Consult;
use crate::session::{DecisionContext, Refusal, Session};
use crate::types::Seq;
use crate::types::Time;

impl Session {
    pub(crate) fn consult_due(&self, _rules: &DecisionContext<'_>) -> Option<Time> {
        None
    }
}

impl DecisionBuilder<'_> {
    pub(crate) fn consult(&mut self, _caller: &Caller<'_>, _request: &Consult) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(crate) fn end_consult(&mut self, _caller: &Caller<'_>, _consult: Seq) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }

    pub(crate) fn on_consult_due(&mut self) {}
}
