//! Applies events to the state of files that are still at the provider.

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_attachments(&mut self, _event: &Event) {}
}
