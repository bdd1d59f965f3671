//! Adds and removes tags.

use crate::session::Refusal;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::TagChange;

impl DecisionBuilder<'_> {
    pub(crate) fn change_tags(&mut self, _caller: &Caller<'_>, _change: &TagChange) -> Result<(), Refusal> {
        Err(Refusal::NotAllowed)
    }
}
