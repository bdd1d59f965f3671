//! Applies transfers to a flow step.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_pull(&mut self, event: &Event) {
        if let EventKind::Assigned { .. } = &event.what {
            self.pull.return_to = None;
        }
    }
}
