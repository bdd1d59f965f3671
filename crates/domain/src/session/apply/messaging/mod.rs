//! Applies events to the state of the messaging features. Each module sees every event, after the rest of the
//! state has been updated.

mod delivery;
mod email;
mod notify;
mod sending;

use holdfast_base::types::{Audience, Role};

use crate::session::content::RichPart;
use crate::session::email::is_signature_file;
use crate::session::event::{Actor, Event, EventKind, Notice};
use crate::session::state::messaging::attachments::PendingAttachment;
use crate::session::state::messaging::moderation::{RETRACTABLE_MESSAGES_MAX, Retraction, StaffMessage};
use crate::session::{PresentParty, Session};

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

impl Session {
    fn apply_attachments(&mut self, event: &Event) {
        let state = &mut self.messaging.attachments;
        if let EventKind::AttachmentPending(attachment) = &event.kind {
            return state.pending.push(PendingAttachment {
                seq: event.seq,
                media: attachment.media.clone(),
                sender: event.by.clone(),
                provider_sent_at: attachment.meta.provider_sent_at,
                reply_to: attachment.meta.reply_to,
                is_sent_externally: attachment.meta.is_sent_externally,
            });
        }
        let settled = if let EventKind::AttachmentFailed(failed) = &event.kind {
            let mut pending = state.pending.iter().filter(|it| !is_signature_file(&it.media));
            state.has_failed |=
                pending.any(|pending| pending.seq == failed.attachment_seq && !pending.is_sent_externally);
            Some(failed.attachment_seq)
        } else if let EventKind::Notice(Notice::File { meta: Some(meta), .. }) = &event.kind {
            meta.attachment_seq
        } else {
            return;
        };
        state.pending.retain(|pending| Some(pending.seq) != settled);
        state.has_failed &= !state.pending.is_empty();
    }
}

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern the channel's customer")]
    fn apply_inbound(&mut self, event: &Event) {
        if self.channel().is_none() {
            return;
        }
        match &event.kind {
            EventKind::Joined(party) if party.role == Role::Customer => {
                self.messaging.inbound.channel_party.get_or_insert(party.id);
            }
            EventKind::OptOutChanged(change) => {
                self.messaging.inbound.consent_changed_at = change.consent_changed_at
            }
            EventKind::Superseded => self.messaging.inbound.is_superseded = true,
            EventKind::Message { rich, .. } => self.track_question(event, rich.as_deref()),
            EventKind::AttachmentPending(_) | EventKind::Reaction(_) | EventKind::MessageEdited(_) => {
                self.reset_idle(event);
            }
            _ => {}
        }
    }

    /// A question is over once it is answered or an agent has written on, so that a later "2" is just a number.
    fn track_question(&mut self, event: &Event, rich: Option<&RichPart>) {
        let asked = self.question.as_ref().map(|question| question.seq);
        let is_answer =
            rich.and_then(RichPart::answer).is_some_and(|answer| Some(answer.question_seq) == asked);
        let author = if let Actor::Party(party) = event.by { self.present_party(party) } else { None };
        let is_agents = event.audience == Audience::All
            && author.is_some_and(|author| author.is_serving() && PresentParty::is_person(author));
        if asked == Some(event.seq) {
            self.messaging.inbound.is_question_open = true;
        } else if is_answer || is_agents {
            self.messaging.inbound.is_question_open = false;
        }
    }
}

impl Session {
    fn apply_moderation(&mut self, event: &Event) {
        if let (EventKind::Message { .. }, Actor::Party(author)) = (&event.kind, &event.by) {
            if self
                .present_party(*author)
                .is_some_and(|here| matches!(here.party.role, Role::Agent | Role::Supervisor))
            {
                let messages = &mut self.messaging.moderation.retractable;
                if messages.len() >= RETRACTABLE_MESSAGES_MAX {
                    messages.remove(0);
                }
                messages.push(StaffMessage {
                    seq: event.seq,
                    author: *author,
                    at: event.at,
                    audience: event.audience,
                });
            }
        } else if let EventKind::MessageDeleted(deleted) = &event.kind {
            if deleted.retracted {
                self.messaging
                    .moderation
                    .retractions
                    .push(Retraction { message_seq: deleted.seq, retraction_seq: event.seq });
                self.forget_question(deleted.seq);
            }
        } else if let EventKind::MessageRedacted(redaction) = &event.kind {
            self.messaging.moderation.redactions.push(redaction.clone());
            self.redact_state(redaction);
        } else if let EventKind::Closed { .. } = &event.kind {
            self.messaging.moderation.retractable = Vec::new();
        }
    }
}
