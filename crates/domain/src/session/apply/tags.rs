//! Applies changes to the tags of a conversation.

use crate::session::Session;
use crate::session::event::{Event, EventKind, TAGS_MAX, TagScope};

impl Session {
    pub(super) fn apply_tags(&mut self, event: &Event) {
        if let EventKind::TagsChanged(change) = &event.what
            && change.of == TagScope::Conversation
        {
            self.tags.names.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
            self.tags.names.extend(change.add.iter().cloned());
            if self.agent_behind(&event.by).is_some() {
                let rejected = &mut self.tags.rejected;
                rejected.retain(|tag| !change.remove.contains(tag) && !change.add.contains(tag));
                rejected.splice(..0, change.remove.iter().cloned());
                rejected.truncate(TAGS_MAX);
            }
        }
    }
}
