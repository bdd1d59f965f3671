//! The notices of a session as JSON.

use holdfast_base::types::file::FileId;
use holdfast_domain::session::event::Notice;
use serde::Serialize;
use utoipa::ToSchema;

use super::messaging::MessageMetaJson;

#[derive(Serialize, ToSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(super) enum NoticeJson<'a> {
    /// A page to open.
    Url {
        #[serde(serialize_with = "super::stored_text")]
        url: &'a str,
    },
    /// Data for programs.
    Custom {
        name: &'a str,
        #[serde(serialize_with = "super::stored_text")]
        data: &'a str,
    },
    /// A shared file.
    File {
        file: &'a str,
        name: &'a str,
        bytes: u64,
        mime: &'a str,
        /// Present if the server stores the file: `GET /v1/sessions/{session}/files/{seq}` returns a link.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        here: bool,
        /// With `here`: whether a virus scanner checked the file.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        scanned: Option<bool>,
        #[serde(flatten)]
        #[schema(inline)]
        meta: MessageMetaJson<'a>,
    },
    /// The sender's new nickname.
    Nick { nick: &'a str },
    /// The sender has read all events up to the seq `read`.
    Read { read: u64 },
}

impl<'a> NoticeJson<'a> {
    pub(super) fn new(notice: &'a Notice, is_staff: bool) -> Self {
        match notice {
            Notice::Url(url) => Self::Url { url },
            Notice::Custom { name, data } => Self::Custom { name, data },
            Notice::File { file_id: file, name, bytes, mime, meta } => {
                let meta = MessageMetaJson::new(meta.as_deref(), is_staff);
                let scanned = FileId::parse(file).map(|id| id.is_scanned);
                Self::File { file, name, bytes: *bytes, mime, here: scanned.is_some(), scanned, meta }
            }
            Notice::NickChanged(nick) => Self::Nick { nick },
            Notice::Read(seq) => Self::Read { read: seq.0 },
        }
    }
}
