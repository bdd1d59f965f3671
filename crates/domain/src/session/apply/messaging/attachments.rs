//! Applies events to the state of files that are still at the provider.

use crate::session::event::{Event, EventKind, Notice};
use crate::session::state::messaging::attachments::PendingAttachment;
use crate::session::{Session, email};

impl Session {
    pub(super) fn apply_attachments(&mut self, event: &Event) {
        let state = &mut self.messaging.attachments;
        if let EventKind::AttachmentPending(attachment) = &event.what {
            return state.pending.push(PendingAttachment {
                seq: event.seq,
                media: attachment.media.clone(),
                by: event.by.clone(),
                sent_at: attachment.meta.sent_at,
                reply_to: attachment.meta.reply_to,
                external: attachment.meta.external,
            });
        }
        let settled = if let EventKind::AttachmentFailed(failed) = &event.what {
            let mut pending = state.pending.iter().filter(|it| !email::is_signature_file(&it.media));
            state.has_failed |= pending.any(|pending| pending.seq == failed.attachment && !pending.external);
            Some(failed.attachment)
        } else if let EventKind::Notice(Notice::File { meta: Some(meta), .. }) = &event.what {
            meta.attachment
        } else {
            return;
        };
        state.pending.retain(|pending| Some(pending.seq) != settled);
        state.has_failed &= !state.pending.is_empty();
    }
}
