//! What makes consecutive events one email. Only staff see it.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, Time};

use super::CHANNEL_OPAQUE_BYTES_MAX;
use crate::session::event::{EventKind, Notice, TagChange, TransferTo};
use crate::session::input::Act;

/// The headers of an email, on its first event. The lists hold addresses, separated by commas.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Envelope {
    #[row(1, default)]
    pub from: String,
    #[row(2, default)]
    pub from_name: String,
    #[row(3, default)]
    pub to: String,
    #[row(4, default)]
    pub cc: String,
    #[row(5, default)]
    pub bcc: String,
    /// In an outgoing email, without the prefix of a reply.
    #[row(6, default)]
    pub subject: String,
    /// The Markdown below an outgoing email; empty if it has no signature.
    #[row(7, default)]
    pub signature: String,
    #[row(8)]
    pub quotes_history: bool,
    /// The number of its events, which are consecutive. The session sets it.
    #[row(9, default)]
    pub part_count: u32,
    /// The sanitized HTML of a received email, deflated.
    #[row(10)]
    pub html: Option<bytes::Bytes>,
    /// Set if it had HTML that is not kept.
    #[row(11)]
    pub html_omitted: Option<HtmlOmitted>,
    /// The texts of the HTML, which the session compares with its masks. Only the act has it.
    #[store(skip)]
    #[peer(12, default)]
    pub html_probe_text: String,
}

/// Why the HTML of an email is not kept.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum HtmlOmitted {
    #[row(1)] TooLarge,
    /// It contains a credential, or a value that a mask hides.
    #[row(2)] Sensitive,
    #[row(3)] AccountEmail,
    /// The text has content that the HTML lacks.
    #[row(4)] DiffersFromText,
    /// The conversation has a redaction.
    #[row(5)] Redacted,
}

/// What makes a reply, or the first message of a conversation, a whole email.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct WholeEmail {
    /// The sender sets `cc`, `bcc`, `signature` and `quotes_history`, and the session the rest.
    #[peer(1)]
    pub envelope: Envelope,
    /// The notices of its files, which follow the text. With any, the text may be empty.
    #[peer(2)]
    pub files: Vec<Notice>,
    #[peer(3)]
    pub after_sending: Option<AfterSending>,
    /// Outside email it has no envelope, and its parts are ordinary messages.
    #[peer(4, default)]
    pub is_chat: bool,
    #[peer(5)]
    pub tags: Option<TagChange>,
    #[peer(6)]
    pub queue: Option<String>,
    #[peer(7)]
    pub agent: Option<AgentId>,
    /// It is one of many: it assigns nobody, and also reaches a chat that stays in its queue.
    #[peer(8, default)]
    pub is_bulk: bool,
}

impl WholeEmail {
    /// The transfers that follow it, in order.
    pub fn transfers(&self) -> impl Iterator<Item = TransferTo> {
        self.queue.clone().map(TransferTo::Queue).into_iter().chain(self.agent.clone().map(TransferTo::Agent))
    }
}

/// What the author of an email does with its conversation. An undo of the email reverses it.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum AfterSending {
    #[peer(1)]
    Complete { #[peer(2)] disposition: Option<String>, #[peer(3)] note: Option<String> },
    /// The default follows from the service's `park_for`.
    #[peer(2)]
    Snooze { #[peer(4)] due: Option<Time> },
}

impl Act {
    /// The whole email that it sends, and its text.
    pub(crate) fn whole_email(&self) -> Option<(&str, &WholeEmail)> {
        match self {
            Self::Reply { text, email, .. } => Some((text.as_str(), email.as_deref()?)),
            Self::StartOnChannel(start) => Some((start.text.as_str(), start.email.as_deref()?)),
            _ => None,
        }
    }

    /// Whether it is a reply that changes the conversation, and sends nothing.
    #[must_use]
    pub fn is_contentless_reply(&self) -> bool {
        let Self::Reply { text, email: Some(email), .. } = self else { return false };
        let has_steps =
            email.tags.is_some() || email.transfers().next().is_some() || email.after_sending.is_some();
        has_steps && text.is_empty() && email.files.is_empty()
    }
}

impl Envelope {
    /// Its texts, under the names that redactions store.
    pub(crate) fn fields_mut(&mut self) -> [(&'static str, &mut String); 7] {
        [
            ("envelope.from", &mut self.from),
            ("envelope.from_name", &mut self.from_name),
            ("envelope.to", &mut self.to),
            ("envelope.cc", &mut self.cc),
            ("envelope.bcc", &mut self.bcc),
            ("envelope.subject", &mut self.subject),
            ("envelope.signature", &mut self.signature),
        ]
    }

    /// Shortens each text that exceeds its limit. It is cut at a space, so that no partial address remains.
    pub fn clip_to_limits(&mut self) {
        for (_, text) in
            self.fields_mut().into_iter().filter(|(_, text)| text.len() > CHANNEL_OPAQUE_BYTES_MAX)
        {
            let kept = &text[..text.floor_char_boundary(CHANNEL_OPAQUE_BYTES_MAX - '…'.len_utf8())];
            let kept = &kept[..kept.rfind(' ').map_or(0, |at| at + 1)];
            *text = format!("{kept}…");
        }
    }
}

impl EventKind {
    /// The envelope, if this is the first event of an email.
    #[must_use]
    pub fn envelope(&self) -> Option<&Envelope> {
        match self {
            Self::Note { envelope, .. } => envelope.as_deref(),
            _ => self.meta()?.envelope.as_deref(),
        }
    }

    /// See [`Self::envelope`].
    pub fn envelope_mut(&mut self) -> Option<&mut Envelope> {
        match self {
            Self::Note { envelope, .. } => envelope.as_deref_mut(),
            Self::Message { meta, .. } | Self::Notice(Notice::File { meta, .. }) => {
                meta.as_deref_mut()?.envelope.as_deref_mut()
            }
            Self::AttachmentPending(pending) => pending.meta.envelope.as_deref_mut(),
            _ => None,
        }
    }

    /// Sets or removes the envelope of a message, file or note.
    pub fn set_envelope(&mut self, envelope: impl Into<Option<Envelope>>) {
        let slot = match self {
            Self::Note { envelope, .. } => envelope,
            Self::Message { meta, .. } | Self::Notice(Notice::File { meta, .. }) => {
                &mut meta.get_or_insert_default().envelope
            }
            Self::AttachmentPending(pending) => &mut pending.meta.envelope,
            _ => return,
        };
        *slot = envelope.into().map(Box::new);
    }
}
