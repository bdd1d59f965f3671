//! Applies events to the state of push notifications and resume email.

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_notify(&mut self, _event: &Event) {}
}
