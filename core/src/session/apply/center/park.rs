//! Applies parking and waking.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_park(&mut self, event: &Event) {
        if let EventKind::Unparked(_) = &event.what {
            self.park.entry = None;
        }
    }
}
