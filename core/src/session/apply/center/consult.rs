//! Applies the events of consults and conferences.

use crate::session::Session;
use crate::session::event::{Event, EventKind};

impl Session {
    pub(super) fn apply_consult(&mut self, event: &Event) {
        if let EventKind::ConsultRequested(_) = &event.what {
            self.consults.open.push_back(event.seq);
        } else if let EventKind::ConsultEnded(ended) = &event.what {
            self.consults.open.retain(|seq| *seq != ended.consult);
        }
    }
}
