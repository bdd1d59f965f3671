//! Applies events to the state of the messaging features. Each module sees every event, after the rest of the
//! state has been updated.

mod attachments;
mod delivery;
mod email;
mod inbound;
mod moderation;
mod notify;
mod sending;

use crate::session::Session;
use crate::session::event::Event;

impl Session {
    pub(super) fn apply_messaging(&mut self, event: &Event) {
        self.apply_attachments(event);
        self.apply_delivery(event);
        self.apply_email(event);
        self.apply_inbound(event);
        self.apply_moderation(event);
        self.apply_notify(event);
        self.apply_sending(event);
    }
}
