//! Settles pending attachments: each ends with a file notice or with `AttachmentFailed`.

use holdfast_base::types::{Audience, Seq};
use holdfast_config::center::{FileRejection, FileRules, ServiceText, format_size};

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{
    Actor, AttachmentFailed, AttachmentFailure, AttachmentStored, CHANNEL_FILES_MAX, EventKind, MessageMeta,
    Notice,
};
use crate::session::sanitize::validate;
use crate::session::state::messaging::attachments::PendingAttachment;
use crate::session::{Phase, Rejection, email};

/// Pending attachments of one conversation. Further ones fail at once.
const PENDING_ATTACHMENTS_MAX: usize = CHANNEL_FILES_MAX;

impl DecisionBuilder<'_> {
    /// A result for an attachment that is no longer pending changes nothing: two owners may both download it.
    pub(in crate::session::decide) fn on_attachment_stored(
        &mut self,
        caller: &Caller<'_>,
        stored: &AttachmentStored,
    ) -> Result<(), Rejection> {
        require_system(caller)?;
        let Some(pending) = self.state.pending_attachment(stored.attachment_seq).cloned() else {
            return Ok(());
        };
        let is_signature = email::is_signature_file(&pending.media);
        let mark = is_signature.then(|| (email::SIGNATURE_FILE_DETAIL.to_owned(), String::new()));
        let meta = MessageMeta {
            facts: mark.into_iter().collect(),
            attachment_seq: Some(pending.seq),
            provider_sent_at: pending.provider_sent_at,
            reply_to: pending.reply_to,
            is_sent_externally: pending.is_sent_externally,
            ..MessageMeta::default()
        };
        let AttachmentStored { file_id, name, bytes, mime, .. } = stored.clone();
        let notice = Notice::File { file_id, name, bytes, mime, meta: Some(Box::new(meta)) };
        validate::check_notice(&notice)?;
        match self.check_attachment(&pending, stored) {
            Ok(()) => {
                self.push(pending.sender.clone(), audience_of(&pending), EventKind::Notice(notice));
                // A file that was sent before the question, or with the previous answer, does not answer it.
                let step = self.state.flow.as_ref().and_then(|at| at.custom_step.as_ref());
                let is_open = self.state.phase == Phase::Online && self.state.paused_parking().is_none();
                let may_answer = is_open && !pending.is_sent_externally && !is_signature;
                if may_answer && step.is_some_and(|step| step.entered_seq < pending.seq) {
                    self.on_file_answer(&stored.name);
                }
            }
            Err(FileRejection::TooLarge { limit }) => {
                self.fail_attachment(pending.seq, AttachmentFailure::TooLarge, Some(limit))
            }
            Err(rejection) => self.fail_attachment(pending.seq, rejection.into(), None),
        }
        Ok(())
    }

    pub(in crate::session::decide) fn on_attachment_failed(
        &mut self,
        caller: &Caller<'_>,
        failed: &AttachmentFailed,
    ) -> Result<(), Rejection> {
        require_system(caller)?;
        self.fail_attachment(failed.attachment_seq, failed.reason, failed.exceeded_limit_bytes);
        Ok(())
    }

    /// Bounds the state while downloads are slower than the customer.
    pub(in crate::session::decide) fn fail_excess_attachments(&mut self) {
        while let Some(seq) =
            self.state.messaging.attachments.pending.get(PENDING_ATTACHMENTS_MAX).map(|it| it.seq)
        {
            self.fail_attachment(seq, AttachmentFailure::NotAllowed, None);
        }
    }

    /// Gives up the downloads, so that the conversation can stop.
    pub(in crate::session::decide) fn fail_pending_attachments(&mut self) {
        while let Some(seq) = self.state.messaging.attachments.pending.first().map(|it| it.seq) {
            self.fail_attachment(seq, AttachmentFailure::Unavailable, None);
        }
    }

    /// The download was checked too, but other files may have arrived since.
    fn check_attachment(
        &self,
        pending: &PendingAttachment,
        stored: &AttachmentStored,
    ) -> Result<(), FileRejection> {
        let rules = FileRules::with_defaults(self.rules.service.files.as_ref(), true);
        let rules = email::file_rules(rules, &pending.media);
        rules.admit_type(&stored.mime)?;
        if pending.is_sent_externally {
            return rules.admit_size(stored.bytes);
        }
        let is_served = self.state.has_serving_party_except(None) || self.state.park.current.is_some();
        rules.admit(self.state.files_sent(), is_served, stored.bytes)
    }

    fn fail_attachment(&mut self, attachment_seq: Seq, reason: AttachmentFailure, limit_bytes: Option<u64>) {
        let Some(pending) = self.state.pending_attachment(attachment_seq) else { return };
        let should_notify = !pending.is_sent_externally
            && !email::is_signature_file(&pending.media)
            && !self.state.messaging.attachments.has_failed
            && self.state.phase == Phase::Online;
        let audience = audience_of(pending);
        self.push_system(
            audience,
            EventKind::AttachmentFailed(AttachmentFailed {
                attachment_seq,
                reason,
                exceeded_limit_bytes: None,
            }),
        );
        if should_notify {
            self.explain_rejection(reason, limit_bytes);
        }
    }

    /// Names the cause, such as the limit that a file exceeded, unless the service has only its own general text.
    fn explain_rejection(&mut self, reason: AttachmentFailure, limit_bytes: Option<u64>) {
        let service = self.rules.service;
        let count = FileRules::with_defaults(service.files.as_ref(), true).max_count;
        let is_full =
            reason == AttachmentFailure::NotAllowed && count > 0 && self.state.files_sent().count >= count;
        let cause = match limit_bytes {
            Some(bytes) => Some((ServiceText::FileTooLarge, Some(format_size(bytes)))),
            None if reason == AttachmentFailure::Unavailable => Some((ServiceText::FileUnavailable, None)),
            None => is_full.then(|| (ServiceText::FileTooMany, Some(count.to_string()))),
        };
        let has_own_text = service.is_customized(ServiceText::FileRejected);
        let text = match cause.filter(|(which, _)| !has_own_text || service.is_customized(*which)) {
            Some((which, None)) => self.render_service_text(which),
            Some((which, Some(limit))) => format!("{} {limit}", self.render_service_text(which)),
            None => self.render_service_text(ServiceText::FileRejected),
        };
        self.send_as_flow(&text);
    }
}

fn audience_of(pending: &PendingAttachment) -> Audience {
    if pending.media.details.contains_key(email::STAFF_FILE_DETAIL) { Audience::Staff } else { Audience::All }
}

fn require_system(caller: &Caller<'_>) -> Result<(), Rejection> {
    if caller.by == Actor::System { Ok(()) } else { Err(Rejection::NotAllowed) }
}

impl From<FileRejection> for AttachmentFailure {
    fn from(rejection: FileRejection) -> Self {
        match rejection {
            FileRejection::TooLarge { .. } | FileRejection::TotalTooLarge { .. } => Self::TooLarge,
            FileRejection::TypeNotAllowed => Self::TypeNotAllowed,
            FileRejection::Disabled | FileRejection::TooMany { .. } | FileRejection::NoAgent => {
                Self::NotAllowed
            }
        }
    }
}
