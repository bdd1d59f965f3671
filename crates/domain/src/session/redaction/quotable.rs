//! Collects what an email that answers a conversation can bring back after its erasure.

use std::collections::BTreeSet;

use holdfast_base::codec::Redacted;
use holdfast_base::types::Audience;
use holdfast_base::types::file::FileId;

use super::{TEXT_FIELD, is_subject_field};
use crate::session::email::{MESSAGE_ID_FACT, SHA256_DETAIL};
use crate::session::event::{Event, EventKind, MediaRef, Notice, TargetKind};

/// Lines are left out from half of this on, so that later subjects and files still fit.
const TEXTS_MAX: usize = 1_000;
const MESSAGE_IDS_MAX: usize = 64;
/// A shorter line, such as "Yes", is more often written again than quoted.
const LINE_BYTES_MIN: usize = 6;

/// The content of a conversation that has reached a mailbox.
#[derive(Default, Redacted)]
pub struct QuotableContent {
    /// Subjects, lines, file names and [`Self::file_hashes`] files.
    pub texts: BTreeSet<String>,
    /// Those of the received emails.
    pub message_ids: BTreeSet<String>,
    /// Whether it has sent email to a web customer.
    pub has_email_target: bool,
}

impl QuotableContent {
    /// The hashes of a received file's content: that of its location, and that which it would have as an upload.
    pub fn file_hashes(file: &MediaRef) -> impl Iterator<Item = &str> {
        file.location.rsplit(' ').take(1).chain(file.details.get(SHA256_DETAIL).map(String::as_str))
    }

    /// Takes the next event.
    pub fn visit(&mut self, event: &Event) {
        match &event.kind {
            EventKind::DeliveryTargetAdded(added) => {
                self.has_email_target |= added.target.kind == TargetKind::Email
            }
            EventKind::AttachmentPending(pending) => {
                self.add(Self::file_hashes(&pending.media).map(str::to_owned), TEXTS_MAX);
            }
            EventKind::Notice(Notice::File { file_id, name, .. }) => {
                self.add(
                    FileId::parse(file_id).map(|id| id.sha256_hex()).into_iter().chain([name.clone()]),
                    TEXTS_MAX,
                );
            }
            _ => {}
        }
        let is_shared = event.audience == Audience::All || event.kind.envelope().is_some();
        for (field, text) in event.kind.text_fields() {
            if is_subject_field(&field) {
                self.add([text], TEXTS_MAX);
            } else if field == TEXT_FIELD && is_shared {
                // A quote has the original in place of masked characters.
                let lines = text.split(['\n', '*']).filter(|line| line.trim().len() >= LINE_BYTES_MIN);
                self.add(lines.map(str::to_owned), TEXTS_MAX / 2);
            }
        }
        let id = event.kind.meta().and_then(|meta| meta.facts.get(MESSAGE_ID_FACT));
        // The placeholder for an id with a reply token is in a reserved domain.
        let id = id.filter(|id| !id.is_empty() && !id.ends_with(".invalid"));
        self.message_ids.extend(id.filter(|_| self.message_ids.len() < MESSAGE_IDS_MAX).cloned());
    }

    fn add(&mut self, texts: impl IntoIterator<Item = String>, limit: usize) {
        self.texts.extend(texts.into_iter().take(limit.saturating_sub(self.texts.len())));
    }
}
