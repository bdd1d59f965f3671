//! The edits and unsends of a channel's customer. They follow the message that they change, so transcripts
//! and the search index collect them first. The event feed shows the events unchanged.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::Seq;

use crate::session::event::{Event, EventKind};

/// Edited text that is held for one transcript. Further edits appear only as their own events.
const EDITED_TEXT_BYTES_MAX: usize = 16 << 20;

/// The final state of each changed message.
#[derive(Debug, Default)]
pub struct Amendments {
    edited: BTreeMap<Seq, String>,
    unsent: BTreeSet<Seq>,
    retracted: BTreeSet<Seq>,
    text_bytes: usize,
}

impl Amendments {
    /// Takes note of the next event.
    pub fn collect(&mut self, event: &Event) {
        match &event.kind {
            EventKind::MessageEdited(edit) if self.text_bytes + edit.text.len() <= EDITED_TEXT_BYTES_MAX => {
                let replaced = self.edited.insert(edit.seq, edit.text.clone());
                self.text_bytes = self.text_bytes + edit.text.len() - replaced.map_or(0, |text| text.len());
            }
            EventKind::MessageDeleted(deleted) if deleted.retracted => self.retracted.extend([deleted.seq]),
            EventKind::MessageDeleted(deleted) => self.unsent.extend([deleted.seq]),
            _ => {}
        }
    }

    /// The bytes of edited text that it holds.
    #[must_use]
    pub const fn text_bytes(&self) -> usize {
        self.text_bytes
    }

    /// Whether an agent retracted this message. A staff transcript still shows it.
    #[must_use]
    pub fn is_retracted(&self, seq: Seq) -> bool {
        self.retracted.contains(&seq)
    }

    /// The event as the transcript shows it; `None` if it holds unsent text.
    pub fn apply<'e>(&self, event: &'e Event) -> Option<Cow<'e, Event>> {
        let edited = if let EventKind::MessageEdited(edit) = &event.kind { Some(edit.seq) } else { None };
        let attachment = event.kind.meta().and_then(|meta| meta.attachment_seq);
        if [Some(event.seq), edited, attachment].iter().flatten().any(|seq| self.unsent.contains(seq)) {
            return None;
        }
        let mut event = Cow::Borrowed(event);
        if let Some(edited) = self.edited.get(&event.seq)
            && let EventKind::Message { text, .. } = &mut event.to_mut().kind
        {
            text.clone_from(edited);
        }
        Some(event)
    }
}
