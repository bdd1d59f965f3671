//! Applies events to the state of delivery targets and their progress.

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_delivery(&mut self, _event: &Event) {}
}
