//! Files that arrive on a channel and must be downloaded from the provider.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::Seq;

use super::MessageMeta;

/// A file at the provider. Its location and details never appear in the API or in logs.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct MediaRef {
    /// The provider's id or URL of the file.
    #[row(1)]
    pub location: String,
    /// Further data that the download needs, such as a decryption key.
    #[row(2)]
    pub details: BTreeMap<String, String>,
    /// The name, type and size as the provider declared them.
    #[row(3)]
    pub name: Option<String>,
    #[row(4)]
    pub mime: Option<String>,
    #[row(5)]
    pub bytes: Option<u64>,
}

/// A file is still at the provider. A file notice or [`AttachmentFailed`] follows.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct AttachmentPending {
    #[store(1)]
    pub media: MediaRef,
    #[store(2, default)]
    pub meta: MessageMeta,
}

/// The file of the event `attachment_seq` was not stored.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct AttachmentFailed {
    #[row(1)]
    pub attachment_seq: Seq,
    #[row(2)]
    pub reason: AttachmentFailure,
    /// The size that the file exceeded, for the text to the customer. The file store may have set it.
    #[peer(150)]
    #[store(skip)]
    pub exceeded_limit_bytes: Option<u64>,
}

/// Why a file was not stored.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum AttachmentFailure {
    /// The download failed, or the file has expired at the provider.
    #[row(1)] Unavailable,
    #[row(2)] TooLarge,
    #[row(3)] TypeNotAllowed,
    #[row(4)] Infected,
    /// The service accepts no files, or no more in this conversation.
    #[row(5)] NotAllowed,
}

/// The worker's report that the file of the event `attachment_seq` is in the file store.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct AttachmentStored {
    #[peer(1)]
    pub attachment_seq: Seq,
    #[peer(2)]
    pub file_id: String,
    #[peer(3)]
    pub name: String,
    #[peer(4)]
    pub bytes: u64,
    #[peer(5)]
    pub mime: String,
}

not_redacted!(AttachmentFailed);
