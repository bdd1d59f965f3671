//! Applies events to the state of the contact-center features. Each module sees every event, after the rest
//! of the state has been updated.

mod consult;
mod contact;
mod deadlines;
mod park;
mod pull;
mod tags;

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_center(&mut self, event: &Event) {
        self.apply_consult(event);
        self.apply_contact(event);
        self.apply_park(event);
        self.apply_pull(event);
        self.apply_tags(event);
    }
}
