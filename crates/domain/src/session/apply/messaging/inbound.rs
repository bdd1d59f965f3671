//! Applies events to the state of what the channel has reported.

use holdfast_base::types::{Audience, Role};

use crate::session::content::Rich;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::{Present, Session};

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern the channel's customer")]
    pub(super) fn apply_inbound(&mut self, event: &Event) {
        if self.channel().is_none() {
            return;
        }
        match &event.what {
            EventKind::Joined(party) if party.role == Role::Customer => {
                self.messaging.inbound.party.get_or_insert(party.id);
            }
            EventKind::OptOutChanged(change) => self.messaging.inbound.consent_at = change.consent_at,
            EventKind::Superseded => self.messaging.inbound.is_superseded = true,
            EventKind::Message { rich, .. } => self.track_question(event, rich.as_deref()),
            EventKind::AttachmentPending(_) | EventKind::Reaction(_) | EventKind::MessageEdited(_) => {
                self.reset_idle(event);
            }
            _ => {}
        }
    }

    /// A question is over once it is answered or an agent has written on, so that a later "2" is just a number.
    fn track_question(&mut self, event: &Event, rich: Option<&Rich>) {
        let asked = self.question.as_ref().map(|question| question.seq);
        let is_answer = rich.and_then(Rich::answer).is_some_and(|answer| Some(answer.to) == asked);
        let author = if let Actor::Party(party) = event.by { self.find(party) } else { None };
        let is_agents = event.audience == Audience::All
            && author.is_some_and(|author| author.serves() && Present::is_person(author));
        if asked == Some(event.seq) {
            self.messaging.inbound.is_question_open = true;
        } else if is_answer || is_agents {
            self.messaging.inbound.is_question_open = false;
        }
    }
}
