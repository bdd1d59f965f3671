//! Tracks how long a customer has waited for a reply.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_deadlines(&mut self, event: &Event) {
        if let EventKind::ReplyDeadlineMissed(_) = &event.what {
            self.deadlines.missed = self.deadlines.missed.saturating_add(1);
        }
    }
}
