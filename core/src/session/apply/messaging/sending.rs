//! Applies events to the state of the rules for sending on a channel.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_sending(&mut self, event: &Event) {
        if let EventKind::Created(birth) = &event.what {
            self.messaging.sending.history = birth.channel.as_ref().map(|channel| Box::new(channel.history));
        } else if let EventKind::OptOutChanged(change) = &event.what {
            self.messaging.sending.opted_out = change.opted_out;
        }
    }
}
