//! Links a conversation to its contact.

use crate::session::Refusal;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::Identified;

impl DecisionBuilder<'_> {
    pub(crate) fn identified(&mut self, _caller: &Caller<'_>, _link: &Identified) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
