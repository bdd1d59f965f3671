//! Applies transfers to a flow step.

use crate::session::Session;
use crate::session::event::{Event, EventKind, Target};

impl Session {
    pub(super) fn apply_pull(&mut self, event: &Event) {
        if let EventKind::Transferred(Target::Step { returns, .. }) = &event.what {
            // The agent is concluded by a later event of the same decision.
            self.pull.return_to = self.assigned().filter(|_| *returns).map(|(agent, _)| agent.clone());
            self.line.waiting = false;
            self.reset_idle(event);
        } else if let EventKind::Assigned { .. } | EventKind::Queued { .. } | EventKind::Transferred(_) =
            &event.what
        {
            self.pull.return_to = None;
        }
    }
}
