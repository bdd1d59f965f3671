//! Removes text from stored events. A journal's rows never change (protocol rule 7), so everything that reads
//! them applies the conversation's redactions, and archiving stores the result.

mod copies;
mod fields;
mod inherited;
mod quotable;

use std::sync::Arc;

pub use self::copies::{CopyFinder, PlannedRedaction, QuoteFinder};
pub use self::inherited::InheritableValue;
pub use self::quotable::QuotableContent;
use holdfast_base::types::Seq;

use crate::session::Session;
use crate::session::event::{CharRange, Event, EventKind, HtmlOmitted, MessageRedacted};

/// Ranges in one redaction.
pub const RANGES_MAX: usize = 16;
/// Redactions in one journal. They are part of its state.
pub(crate) const REDACTIONS_MAX: usize = 100;
/// Further redactions that name a field, as those of copies do.
pub(crate) const FIELD_REDACTIONS_MAX: usize = 400;
/// The field with the text of a message, edit or note.
pub const TEXT_FIELD: &str = "text";
/// The field that stands for the structured part of a message, which is dropped as a whole.
pub const CONTENT_FIELD: &str = "content";

/// Whether a field holds the subject of an email.
#[must_use]
pub fn is_subject_field(field: &str) -> bool {
    field == "envelope.subject" || field.strip_prefix("data.") == Some(super::email::SUBJECT_KEY)
}

/// Whether `shown` is `text` with any number of its characters replaced by `*`.
pub(crate) fn is_masked_form_of(shown: &str, text: &str) -> bool {
    let mut hidden = text.chars();
    shown.chars().all(|shown| hidden.next().is_some_and(|own| own == shown || shown == '*'))
        && hidden.next().is_none()
}

impl EventKind {
    /// The text of a message, edit or note; `None` for any other event.
    #[must_use]
    pub fn redactable_text(&self) -> Option<&str> {
        match self {
            Self::Message { text, .. } | Self::Note { text, .. } => Some(text),
            Self::MessageEdited(edit) => Some(&edit.text),
            _ => None,
        }
    }
}

impl MessageRedacted {
    /// The redaction of a message, edit or note.
    #[must_use]
    pub const fn new(seq: Seq, ranges: Vec<CharRange>) -> Self {
        Self { seq, ranges, field: None, state_fields: Vec::new() }
    }

    /// Redacts the event if it is the one named. The number of characters stays, so the ranges of other
    /// redactions remain valid, and repeating one changes nothing. Any event loses its HTML, because replies
    /// quote each other.
    pub fn apply(&self, event: &mut Event) {
        event.kind.omit_html(HtmlOmitted::Redacted);
        if event.seq != self.seq {
            return;
        }
        if let EventKind::Message { rich, .. } = &mut event.kind
            && self.drops_content()
        {
            *rich = None;
        }
        match event.kind.text_fields_mut().into_iter().find(|(name, _)| name == self.field_name()) {
            Some((_, text)) => self.mask(text),
            None if self.field_name() == CONTENT_FIELD => {}
            None => return,
        }
        // This tells a retry of the original request that a `*` may stand for any character.
        event.masked_count = event.masked_count.max(1);
    }

    /// Whether it removes everything that `other` does, as a repetition or a redaction of the whole text.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        (self.seq, &self.field) == (other.seq, &other.field)
            && (self.ranges.is_empty() || self.ranges == other.ranges)
    }

    fn field_name(&self) -> &str {
        self.field.as_deref().unwrap_or(TEXT_FIELD)
    }

    fn drops_content(&self) -> bool {
        self.field.as_deref().is_none_or(|field| field == CONTENT_FIELD)
    }

    fn mask(&self, text: &mut String) {
        *text =
            text.chars().zip(0..).map(|(shown, at)| if self.masks_char(at) { '*' } else { shown }).collect();
    }

    fn masks_char(&self, at: u32) -> bool {
        self.ranges.is_empty() || self.ranges.iter().any(|range| (range.start..range.end).contains(&at))
    }
}

/// The redactions of one conversation. It allocates nothing if there are none.
#[derive(Clone, Debug, Default)]
pub struct Redactions(Vec<MessageRedacted>);

impl Redactions {
    /// The redactions among these events.
    #[must_use]
    pub fn from_events(events: &[Event]) -> Self {
        let redactions = events.iter().filter_map(|event| match &event.kind {
            EventKind::MessageRedacted(redaction) => Some(redaction.clone()),
            _ => None,
        });
        Self(redactions.collect())
    }

    /// Whether this event is redacted.
    #[must_use]
    pub fn is_redacted(&self, seq: Seq) -> bool {
        self.0.iter().any(|redaction| redaction.seq == seq)
    }

    /// Whether there are none.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether [`Self::apply`] may change this event.
    #[must_use]
    pub fn may_affect(&self, event: &Event) -> bool {
        !self.is_empty() && (self.is_redacted(event.seq) || event.kind.html().is_some())
    }

    /// Applies those that concern the event.
    pub fn apply(&self, event: &mut Event) {
        self.0.iter().for_each(|redaction| redaction.apply(event));
    }

    /// The same for shared events. Only a redacted one is copied.
    pub fn apply_shared(&self, events: &mut [Arc<Event>]) {
        for event in events.iter_mut().filter(|event| self.may_affect(event)) {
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

    /// Redacts the state's copies. Returns whether the redaction concerns any.
    pub fn redact_state(&mut self, redaction: &MessageRedacted) -> bool {
        self.forget_topics();
        let had_digest = self.redact_actions(redaction);
        for (name, text) in self.text_fields_mut() {
            if redaction.state_fields.contains(&name) {
                redaction.mask(text);
            }
        }
        (redaction.drops_content() && self.forget_question(redaction.seq))
            || !redaction.state_fields.is_empty()
            || had_digest
    }

    /// Drops the state's copy of the choices of message `seq`. Returns whether it had one.
    pub(crate) fn forget_question(&mut self, seq: Seq) -> bool {
        self.question.take_if(|question| question.seq == seq).is_some()
    }
}
