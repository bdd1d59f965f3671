//! Tracks the messages that can be retracted, and those that were retracted or redacted.

use holdfast_base::types::Role;

use crate::session::Session;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::state::messaging::moderation::{RETRACTABLE_MAX, Retraction, StaffMessage};

impl Session {
    pub(super) fn apply_moderation(&mut self, event: &Event) {
        if let (EventKind::Message { .. }, Actor::Party(author)) = (&event.what, &event.by) {
            if self
                .find(*author)
                .is_some_and(|here| matches!(here.party.role, Role::Agent | Role::Supervisor))
            {
                let messages = &mut self.messaging.moderation.retractable;
                if messages.len() >= RETRACTABLE_MAX {
                    messages.remove(0);
                }
                messages.push(StaffMessage {
                    seq: event.seq,
                    author: *author,
                    at: event.at,
                    audience: event.audience,
                });
            }
        } else if let EventKind::MessageDeleted(deleted) = &event.what {
            if deleted.retracted {
                self.messaging
                    .moderation
                    .retractions
                    .push(Retraction { message: deleted.seq, by: event.seq });
                self.forget_question(deleted.seq);
            }
        } else if let EventKind::MessageRedacted(redaction) = &event.what {
            self.messaging.moderation.redactions.push(redaction.clone());
            self.redact_state(redaction);
        } else if let EventKind::Closed { .. } = &event.what {
            self.messaging.moderation.retractable = Vec::new();
        }
    }
}
