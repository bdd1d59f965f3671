//! Removes text from stored events. A journal's rows never change (protocol rule 7), so everything that reads
//! them applies the conversation's redactions, and archiving stores the result.

use std::sync::Arc;

use crate::session::Session;
use crate::session::event::{Event, EventKind, MessageRedacted};
use crate::types::Seq;

/// Ranges in one redaction.
pub const RANGES_MAX: usize = 16;
/// Redactions in one journal. They are part of its state.
pub(crate) const REDACTIONS_MAX: usize = 100;

impl EventKind {
    /// The text of a message, edit or note; `None` for an event that cannot be redacted.
    #[must_use]
    pub fn redactable_text(&self) -> Option<&str> {
        match self {
            Self::Message { text, .. } | Self::Note { text } => Some(text),
            Self::MessageEdited(edit) => Some(&edit.text),
            _ => None,
        }
    }
}

impl MessageRedacted {
    /// Redacts the event if it is the one named. The number of characters stays, so the ranges of other
    /// redactions remain valid, and repeating one changes nothing.
    pub fn apply(&self, event: &mut Event) {
        if event.seq != self.seq {
            return;
        }
        let text = match &mut event.what {
            EventKind::Message { text, rich, .. } => {
                *rich = None;
                text
            }
            EventKind::Note { text } => text,
            EventKind::MessageEdited(edit) => &mut edit.text,
            _ => return,
        };
        *text = text.chars().zip(0..).map(|(shown, at)| if self.hides(at) { '*' } else { shown }).collect();
        // This tells a retry of the original request that texts cannot be compared.
        event.masked = event.masked.max(1);
    }

    fn hides(&self, at: u32) -> bool {
        self.ranges.is_empty() || self.ranges.iter().any(|range| (range.start..range.end).contains(&at))
    }
}

/// The redactions of one conversation. It allocates nothing if there are none.
#[derive(Clone, Debug, Default)]
pub struct Redactions(Vec<MessageRedacted>);

impl Redactions {
    /// The redactions among these events.
    #[must_use]
    pub fn among(events: &[Event]) -> Self {
        let redactions = events.iter().filter_map(|event| match &event.what {
            EventKind::MessageRedacted(redaction) => Some(redaction.clone()),
            _ => None,
        });
        Self(redactions.collect())
    }

    /// Whether this event is redacted.
    #[must_use]
    pub fn names(&self, seq: Seq) -> bool {
        self.0.iter().any(|redaction| redaction.seq == seq)
    }

    /// Applies those that name the event.
    pub fn apply(&self, event: &mut Event) {
        self.0.iter().for_each(|redaction| redaction.apply(event));
    }

    /// The same for shared events. Only a redacted one is copied.
    pub fn apply_shared(&self, events: &mut [Arc<Event>]) {
        for event in events.iter_mut().filter(|event| self.names(event.seq)) {
            self.apply(Arc::make_mut(event));
        }
    }
}

impl From<MessageRedacted> for Redactions {
    fn from(redaction: MessageRedacted) -> Self {
        Self(vec![redaction])
    }
}

impl Session {
    /// All redactions, including unpublished ones: hiding text too early is harmless, but a new owner that
    /// waited for its fence check would show text whose redaction its predecessor has acknowledged.
    #[must_use]
    pub fn redactions(&self) -> Redactions {
        Redactions(self.messaging.moderation.redactions.clone())
    }

    /// Drops the state's copy of the choices of message `seq`. Returns whether it had one.
    pub(crate) fn forget_question(&mut self, seq: Seq) -> bool {
        self.question.take_if(|question| question.seq == seq).is_some()
    }
}
