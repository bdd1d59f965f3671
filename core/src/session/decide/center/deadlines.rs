//! Reply deadlines.

use crate::session::decide::DecisionBuilder;

use crate::session::{DecisionContext, Session};
use crate::types::Time;

impl Session {
    pub(crate) fn reply_due(&self, _rules: &DecisionContext<'_>) -> Option<Time> {
        None
    }
}

impl DecisionBuilder<'_> {
    pub(crate) fn on_reply_due(&mut self) {}
}
