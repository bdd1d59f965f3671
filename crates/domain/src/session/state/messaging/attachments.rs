//! The state of files that are still at the provider.

use holdfast_base::codec::Row;
use holdfast_base::types::{Seq, Time};

use crate::session::event::{Actor, MediaRef};
use crate::session::{Effect, PendingEffect, Session};

const CONCURRENT_DOWNLOADS: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct AttachmentState {
    /// Oldest first.
    #[store(1)]
    pub(crate) pending: Vec<PendingAttachment>,
    /// Whether a customer's file has failed in the current batch of pending files. This flag ensures that
    /// several files sent together cause at most one failure notice.
    #[store(2)]
    pub(crate) has_failed: bool,
}

/// A file that is neither stored nor failed.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct PendingAttachment {
    /// Its `AttachmentPending` event.
    #[store(1)]
    pub seq: Seq,
    #[store(5)]
    pub media: MediaRef,
    #[store(20)]
    pub sender: Actor,
    #[store(6)]
    pub(crate) provider_sent_at: Option<Time>,
    #[store(7)]
    pub(crate) reply_to: Option<Seq>,
    #[store(8)]
    pub(crate) is_sent_externally: bool,
}

impl Session {
    /// The pending attachment of an event.
    #[must_use]
    pub fn pending_attachment(&self, seq: Seq) -> Option<&PendingAttachment> {
        self.messaging.attachments.pending.iter().find(|pending| pending.seq == seq)
    }

    pub(crate) fn has_pending_attachments(&self) -> bool {
        !self.messaging.attachments.pending.is_empty()
    }

    pub(crate) fn download_effects(&self) -> impl Iterator<Item = PendingEffect> {
        let oldest = self.messaging.attachments.pending.iter().take(CONCURRENT_DOWNLOADS);
        oldest.map(|pending| PendingEffect { after_seq: pending.seq, effect: Effect::Download(pending.seq) })
    }
}
