//! Applies events to the state of retractions and blocks.

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_moderation(&mut self, _event: &Event) {}
}
