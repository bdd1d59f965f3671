//! Applies events to the state of what the channel has reported.

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_inbound(&mut self, _event: &Event) {}
}
