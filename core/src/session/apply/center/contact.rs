//! Applies the link to a contact.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_contact(&mut self, event: &Event) {
        if let EventKind::Identified(link) = &event.what {
            self.contact.link = Some(Box::new(link.clone()));
        }
    }
}
