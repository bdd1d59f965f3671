//! Keeps an email from bringing back what was redacted or erased (protocol rules R5 and E9).

use std::collections::BTreeSet;

use holdfast_base::types::SessionId;
use holdfast_domain::session::email::{KIND_FACT, SUBJECT_KEY};
use holdfast_domain::session::event::{ChannelEvent, ChannelEventKind, HtmlOmitted, MediaRef};
use holdfast_domain::session::redaction::QuotableContent;
use holdfast_history::fingerprints::{Boundary, Fingerprint};
use holdfast_shard_api::RequestError;

use super::Inbox;
use super::convert::clipped;

const FILE_REMOVED: &str = "[File with erased or redacted content removed]";

#[derive(Default)]
pub(super) struct QuoteSources {
    /// Its own thread, and those of the conversations that it answers.
    pub(super) threads: BTreeSet<SessionId>,
    pub(super) erased_content: BTreeSet<Fingerprint>,
}

impl Inbox {
    /// Hides the removed texts in its text, subject and file names, and drops the removed files.
    pub(super) async fn strip_removed(
        &self,
        event: &mut ChannelEvent,
        quoted: QuoteSources,
    ) -> Result<(), RequestError> {
        let ChannelEventKind::Message(message) = &mut event.kind else { return Ok(()) };
        if !event.facts.contains_key(KIND_FACT) {
            return Ok(());
        }
        let fingerprints = self.node.fingerprints();
        let (mut redacted, erased) = (BTreeSet::new(), quoted.erased_content);
        for thread in &quoted.threads {
            redacted.extend(fingerprints.read_redacted(*thread).await.map_err(|_| RequestError::Unknown)?);
        }
        if redacted.is_empty() && erased.is_empty() {
            return Ok(());
        }
        // An erased line may be known whole, or only in the parts around a redacted word.
        let hide = |text: &mut String, boundary| {
            let passes = [(&erased, boundary), (&redacted, Boundary::Word), (&erased, boundary)];
            passes.map(|(known, boundary)| fingerprints.mask_known(text, known, boundary)).contains(&true)
        };
        let has_quote = hide(&mut message.text, Boundary::Line);
        let count = message.files.len();
        let is_removed = |file: &MediaRef| {
            has_quote && file.mime.as_deref() == Some("message/rfc822")
                || QuotableContent::file_hashes(file).any(|key| {
                    fingerprints.compute(key).is_some_and(|it| erased.contains(&it) || redacted.contains(&it))
                })
        };
        message.files.retain(|file| !is_removed(file));
        if message.files.len() < count {
            message.text = clipped(format!("{}\n{FILE_REMOVED}", message.text));
        }
        for name in message
            .files
            .iter_mut()
            .filter_map(|file| file.name.as_mut())
            .chain(event.data.get_mut(SUBJECT_KEY))
        {
            hide(name, Boundary::Word);
        }
        if let Some(envelope) = &mut message.envelope {
            hide(&mut envelope.subject, Boundary::Word);
            if has_quote || !erased.is_empty() || hide(&mut envelope.html_probe_text, Boundary::Word) {
                envelope.omit_html(HtmlOmitted::Redacted);
            }
        }
        Ok(())
    }
}
