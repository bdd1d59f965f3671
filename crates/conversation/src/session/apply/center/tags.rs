//! Applies changes to the tags of a conversation.

use crate::session::Session;
use crate::session::event::{Event, EventKind, TagScope};

impl Session {
    pub(super) fn apply_tags(&mut self, event: &Event) {
        if let EventKind::TagsChanged(change) = &event.what
            && change.of == TagScope::Conversation
        {
            self.tags.names.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
            self.tags.names.extend(change.add.iter().cloned());
        }
    }
}
