//! Handles the file uploads, downloads and deletions of GMS clients. Files are stored in the same way as in
//! the public API. A file's id is the sequence number of the event that shared the file.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::body::Body;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REQUEST_BYTES_MAX;
use holdfast_base::types::{Audience, Seq};

use super::answer::GmsResponse;
use super::chat::Chat;
use super::events::VisibleParties;
use super::form::Form;
use super::position;
use crate::http::{Params, multipart};
use crate::policy::files::{self, FileLimits, NewFile};
use crate::policy::{ApiState, IdempotencyHeader};

/// A file operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileOperation {
    Upload,
    Download(Seq),
    Delete(Seq),
}

impl FileOperation {
    /// Parses an operation. The file's id is in the path or in the field `fileId`.
    pub fn parse(operation: &str, form: &Form) -> Option<Self> {
        let named = |id: Option<&str>| Some(Seq(id?.parse().ok()?));
        match operation {
            "file" | "fileUpload" => return Some(Self::Upload),
            "fileDownload" => return named(form.get("fileId")).map(Self::Download),
            "fileDelete" => return named(form.get("fileId")).map(Self::Delete),
            _ => {}
        }
        let (id, action) = operation.strip_prefix("file/")?.split_once('/')?;
        match action {
            "download" => named(Some(id)).map(Self::Download),
            "delete" => named(Some(id)).map(Self::Delete),
            _ => None,
        }
    }
}

/// The upload limits, as a synthetic event that is not part of the transcript.
pub async fn limits(state: &Arc<ApiState>, chat: &Chat) -> Result<GmsResponse, Problem> {
    let limits = files::limits(state, chat.principal(), chat.session).await?;
    let mut response = chat.current_state(state).await?;
    let last = position::last_seen_seq(response.next_position);
    response.messages.push(VisibleParties::default().file_limits_message(
        last,
        state.runtime.now(),
        user_data(&limits),
    ));
    Ok(response)
}

/// Performs a file operation.
pub async fn perform(
    state: &Arc<ApiState>,
    chat: &Chat,
    operation: FileOperation,
    form: &Form,
    key: &IdempotencyHeader,
    headers: &HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    match operation {
        FileOperation::Upload => {
            upload(state, chat, form, key, headers, body).await.map(GmsResponse::into_response)
        }
        FileOperation::Download(seq) => {
            let link = files::link(state, chat.principal(), chat.session, seq, None, None).await?;
            let token = link.url.rsplit('/').next().unwrap_or_default();
            files::download(state, token, headers, &Params::default()).await
        }
        FileOperation::Delete(seq) => {
            let id = key.message_id(state, None)?;
            files::remove(state, chat.principal(), chat.session, seq, id).await?;
            Ok(chat.current_state(state).await?.into_response())
        }
    }
}

/// Uploads the first file of the form in `body`.
async fn upload(
    state: &Arc<ApiState>,
    chat: &Chat,
    form: &Form,
    key: &IdempotencyHeader,
    headers: &HeaderMap,
    body: Body,
) -> Result<GmsResponse, Problem> {
    let missing = || Problem::field(Code::Malformed, "file", "The form contains no file.");
    let (file, boundary) = form.first_file.clone().zip(multipart::boundary(headers)).ok_or_else(missing)?;
    let mut parser = multipart::Parser::new(&boundary, body);
    let part = parser.next_file().await?.ok_or_else(missing)?;
    // The rest of the form takes at most `REQUEST_BYTES_MAX`, so the file has at least `Content-Length - WIRE_BYTES`
    // bytes.
    let declared = headers.get(header::CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse().ok());
    let min_bytes = declared.unwrap_or(0_u64).saturating_sub(REQUEST_BYTES_MAX as u64);
    let new = NewFile {
        principal: chat.principal(),
        session: chat.session,
        id: key.message_id(state, None)?,
        after: None,
        name: file.name,
        audience: Audience::All,
        length: file.bytes,
    };
    let receipt = files::upload(state, new, min_bytes, parser.stream(part)).await?;
    let mut response = chat.empty_response(position::next_after(receipt.seq));
    response.user_data.insert("file-id", receipt.seq.to_string());
    Ok(response)
}

const MIME_BY_EXTENSION: [(&str, &str); 26] = [
    ("jpg", "image/jpeg"),
    ("jpeg", "image/jpeg"),
    ("png", "image/png"),
    ("gif", "image/gif"),
    ("webp", "image/webp"),
    ("heic", "image/heif"),
    ("pdf", "application/pdf"),
    ("txt", "text/plain"),
    ("csv", "text/csv"),
    ("zip", "application/zip"),
    ("doc", "application/msword"),
    ("xls", "application/vnd.ms-excel"),
    ("ppt", "application/vnd.ms-powerpoint"),
    ("docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"),
    ("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    ("pptx", "application/vnd.openxmlformats-officedocument.presentationml.presentation"),
    ("odt", "application/vnd.oasis.opendocument.text"),
    ("ods", "application/vnd.oasis.opendocument.spreadsheet"),
    ("odp", "application/vnd.oasis.opendocument.presentation"),
    ("mp3", "audio/mpeg"),
    ("m4a", "audio/m4a"),
    ("ogg", "audio/ogg"),
    ("wav", "audio/x-wav"),
    ("mp4", "video/mp4"),
    ("mov", "video/quicktime"),
    ("webm", "video/webm"),
];

/// Converts the limits to the userdata keys and values that GMS clients read.
fn user_data(limits: &FileLimits) -> BTreeMap<&'static str, String> {
    let of = |number: u64| if limits.allowed { number.to_string() } else { "0".into() };
    BTreeMap::from([
        ("download-attempts", "1000".into()),
        ("used-download-attempts", "0".into()),
        ("upload-max-files", of(limits.count.into())),
        ("used-upload-max-files", limits.sent_count.to_string()),
        ("upload-max-file-size", of(limits.largest)),
        ("upload-max-total-size", of(limits.together)),
        ("used-upload-max-total-size", limits.sent_bytes.to_string()),
        ("upload-need-agent", limits.with_agent.to_string()),
        ("upload-file-types", extensions(&limits.types)),
        ("delete-file", "enabled".into()),
    ])
}

/// The file extensions that a client's file picker should offer for the allowed types.
fn extensions(types: &[String]) -> String {
    let fits = |mime: &str| {
        types.iter().any(|wanted| match wanted.strip_suffix('*') {
            Some(begin) => mime.starts_with(begin) || begin == "*/",
            None => wanted == mime,
        })
    };
    let known: Vec<&str> =
        MIME_BY_EXTENSION.iter().filter(|(_, mime)| fits(mime)).map(|(extension, _)| *extension).collect();
    known.join(":")
}
