//! Downloads and deletes files. A caller who may see a file's event gets a short-lived link. The download
//! requires only that link. Response headers prevent a browser from running a file's scripts.

use std::sync::Arc;

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{MessageId, Seq, SessionId, Time};
use holdfast_decision_log::Decision;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_files::kind::{content_type, is_inline_image, is_playable};
use holdfast_files::{FileCopy, Files, FilesError};
use holdfast_history::fingerprints::Fingerprints;
use holdfast_history::related::Relation;
use holdfast_shard_api::{Principal, RequestError};
use serde::Serialize;
use utoipa::ToSchema;

use super::file_store;
use super::forwards::remove_copies;
use super::renewal::send_new_link;
use super::upload::uploaded_file_id;
use crate::auth::grant::Grant;
use crate::auth::token::{Claim, SharedFile};
use crate::http::Params;
use crate::policy::access::guard::guard_response;
use crate::policy::through::still_holds;
use crate::policy::{ApiState, Permission, RedactPermit, Rights};

/// A short-lived download link.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct Link {
    /// A path on this listener, valid on every node.
    pub url: String,
    pub expires_at: Moment,
    pub name: String,
    /// Media type, detected from the content.
    pub mime: String,
    /// Size in bytes.
    pub bytes: u64,
    /// Whether it is a picture that a browser may display inline.
    pub shown: bool,
    /// Whether it is a recording, such as a voice note, that an `audio` element may play.
    pub playable: bool,
    /// Whether the file was scanned for viruses.
    pub scanned: bool,
}

pub(crate) struct SharedFileInfo {
    pub id: FileId,
    pub name: String,
    pub bytes: u64,
    pub at: Time,
    mime: String,
    is_from_channel: bool,
}

/// The file that an event shares, if the caller may see the event.
async fn find_file(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    seq: Seq,
) -> Result<SharedFileInfo, Problem> {
    let before = seq.0.checked_sub(1).ok_or(Code::NoFile)?;
    let page = match state.sessions().page(principal.clone(), session, Seq(before), 1).await {
        // There is no such event yet.
        Err(RequestError::Rejected(Rejection::StaleOwner { .. })) => return Err(Code::NoFile.into()),
        page => page?,
    };
    let event = page.events.first().filter(|event| event.seq == seq);
    event.and_then(|event| SharedFileInfo::from_event(event)).ok_or_else(|| Code::NoFile.into())
}

impl SharedFileInfo {
    pub(crate) fn from_event(event: &Event) -> Option<Self> {
        let EventKind::Notice(Notice::File { name, bytes, mime, meta, .. }) = &event.kind else {
            return None;
        };
        Some(Self {
            id: uploaded_file_id(event)?,
            name: name.clone(),
            bytes: *bytes,
            at: event.at,
            mime: mime.clone(),
            is_from_channel: meta.as_ref().is_some_and(|meta| meta.attachment_seq.is_some()),
        })
    }

    pub(super) async fn removal_decision(
        &self,
        state: &ApiState,
        session: SessionId,
        seq: Seq,
    ) -> Result<Decision, Problem> {
        let router = state.node_router.get().filter(|_| self.is_from_channel);
        let permit = match router {
            Some(router) => RedactPermit::internal(router, session, Actor::System).await?,
            None => None,
        };
        let merged = match &permit {
            Some(permit) => {
                RedactPermit::merged_threads(&permit.related(state, Relation::SAME_CUSTOMER).await?)
            }
            None => Vec::new(),
        };
        let thread = Some(permit.map_or(session, |it| it.thread()));
        let fingerprint = router.and_then(|it| Fingerprints::new(&**it).compute(&self.id.sha256_hex()));
        let fingerprints = fingerprint.map(|it| it.to_bytes()).unwrap_or_default().into();
        Ok(Decision::FileRemoved { session, seq, key: self.id.key, thread, fingerprints, merged })
    }
}

/// Whether the conversation has an event that records the file's deletion. The content may still exist if the
/// file store was unavailable during the deletion.
async fn is_deleted(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    seq: Seq,
) -> Result<bool, RequestError> {
    let mut from = seq;
    loop {
        let page = state.sessions().page(principal.clone(), session, from, limits::EVENTS_PER_PAGE).await?;
        let found = page
            .events
            .iter()
            .any(|event| matches!(event.kind, EventKind::FileDeleted { file_seq: file, .. } if file == seq));
        if found || !page.has_more {
            return Ok(found);
        }
        from = page.next;
    }
}

/// Creates a download link for a caller who may see the event that shared the file. A staff member's link
/// works only while `grant` is valid. `through` can name another conversation that gives the staff member
/// access to `session`. The link then works only while the staff member handles that other conversation.
pub async fn link(
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    seq: Seq,
    grant: Option<Box<Grant>>,
    through: Option<SessionId>,
) -> Result<Link, Problem> {
    let files = file_store(state)?;
    let SharedFileInfo { id, name, bytes, mime, .. } = find_file(state, &principal, session, seq).await?;
    let copy = FileCopy { session, key: id.key };
    if is_deleted(state, &principal, session, seq).await? || !files.is_available(copy).await? {
        return Err(Code::FileGone.into());
    }
    let expires = state.runtime.now().plus(limits::FILE_LINK_TTL_MS);
    let claim = Claim::File(SharedFile {
        session,
        key: id.key,
        bytes,
        mime: mime.clone(),
        name: truncate_name(&name),
        grant,
        through_session: through,
    });
    Ok(Link {
        url: format!("/v1/files/{}", state.signer.sign(&claim, expires)),
        expires_at: Moment(expires),
        shown: is_inline_image(&mime),
        playable: is_playable(&mime),
        scanned: id.is_scanned,
        name,
        mime,
        bytes,
    })
}

/// Truncates a file name to fit in a download link, but keeps its extension.
pub(super) fn truncate_name(name: &str) -> String {
    const NAME_BYTES_MAX: usize = 400;
    if name.len() <= NAME_BYTES_MAX {
        return name.to_owned();
    }
    let extension =
        name.rfind('.').map(|at| &name[at..]).filter(|extension| extension.len() <= 16).unwrap_or_default();
    let mut stem = String::new();
    for character in name.chars() {
        if stem.len() + character.len_utf8() + extension.len() > NAME_BYTES_MAX {
            break;
        }
        stem.push(character);
    }
    stem + extension
}

/// Serves a file, or a range of it.
///
/// # Errors
/// The link is invalid or has expired, or the file is deleted.
pub async fn download(
    state: &Arc<ApiState>,
    token: &str,
    headers: &HeaderMap,
    params: &Params,
) -> Result<Response, Problem> {
    let files = file_store(state)?;
    let Some(file) = verify_link(state, token) else {
        let detail = "This link has expired. We have sent you a new one.";
        let renewed = Box::pin(send_new_link(state, token)).await;
        return Err(renewed.map_or_else(
            || Code::LinkExpired.into(),
            |()| Problem { detail: detail.into(), ..Code::LinkExpired.into() },
        ));
    };
    check_through(state, &file).await?;
    let range = headers.get(header::RANGE).and_then(|range| range.to_str().ok());
    let range = range.and_then(|range| parse_range(range, file.bytes));
    let (from, to) = match range {
        None => (0, file.bytes),
        Some(Some(range)) => range,
        Some(None) => {
            let size = format!("bytes */{}", file.bytes);
            return Ok((StatusCode::RANGE_NOT_SATISFIABLE, [(header::CONTENT_RANGE, size)]).into_response());
        }
    };
    let copy = FileCopy { session: file.session, key: file.key };
    if !files.is_available(copy).await? {
        return Err(Code::FileGone.into());
    }
    let may_have_links = holdfast_mail::credentials::may_occur_in_type(&file.mime);
    let mut response = Response::new(if may_have_links && file.grant.is_some() {
        stream_without_links(files.clone(), copy, from, to, file.bytes)
    } else {
        Body::from_stream(files.read(copy, from, to))
    });
    if range.is_some() {
        *response.status_mut() = StatusCode::PARTIAL_CONTENT;
        let part = format!("bytes {from}-{}/{}", to - 1, file.bytes);
        response.headers_mut().insert(header::CONTENT_RANGE, header_value(&part));
    }
    let is_inline = is_inline_image(&file.mime) && params.text("download").is_none();
    response.headers_mut().insert(header::CONTENT_LENGTH, HeaderValue::from(to - from));
    set_file_headers(response.headers_mut(), &file, is_inline);
    Ok(match file.grant {
        Some(grant) => guard_response(state, *grant, response),
        None => response,
    })
}

/// Streams a byte range of a text file, and overwrites private links, such as a customer's resume link. Each
/// block is read with a margin on both sides to find links that cross the block's boundaries. Otherwise a
/// caller could reassemble a link by requesting small ranges.
pub(crate) fn stream_without_links(files: Files, copy: FileCopy, from: u64, to: u64, size: u64) -> Body {
    const BLOCK_BYTES: usize = 1 << 20;
    const MARGIN_BYTES: u64 = 4096;
    Body::from_stream(stream::iter((from..to).step_by(BLOCK_BYTES)).then(move |start| {
        let first = start.saturating_sub(MARGIN_BYTES);
        let end = to.min(start + BLOCK_BYTES as u64);
        let pieces = files.read(copy, first, size.min(end + MARGIN_BYTES));
        let files = files.clone();
        async move {
            let mut block = files.without_links(pieces.try_collect::<Vec<_>>().await?.concat()).await?;
            block.truncate((end - first) as usize);
            Ok::<_, FilesError>(block.split_off(block.len().min((start - first) as usize)))
        }
    }))
}

/// Returns the file that a link refers to. Returns `None` if the link is invalid, has expired, or belongs to
/// a staff member who has lost access.
fn verify_link(state: &ApiState, token: &str) -> Option<SharedFile> {
    let (Claim::File(file), _) = state.signer.verify(token, state.runtime.now_without_jumps()).ok()? else {
        return None;
    };
    file.grant.as_ref().is_none_or(|grant| grant.check(state).is_ok()).then_some(file)
}

/// Rejects a link if the agent no longer handles `file.through`, the conversation that gave the agent access
/// to the file.
async fn check_through(state: &ApiState, file: &SharedFile) -> Result<(), Problem> {
    let (Some(grant), Some(through)) = (&file.grant, file.through_session) else { return Ok(()) };
    let principal = grant.credential.principal(state).ok_or(Code::LinkExpired)?;
    if still_holds(state, &principal, through).await? { Ok(()) } else { Err(Code::LinkExpired.into()) }
}

fn set_file_headers(headers: &mut HeaderMap, file: &SharedFile, is_inline: bool) {
    headers.insert(header::CONTENT_TYPE, header_value(content_type(&file.mime)));
    headers.insert(header::CONTENT_DISPOSITION, header_value(&content_disposition(&file.name, is_inline)));
    headers.insert(header::ACCEPT_RANGES, HeaderValue::from_static("bytes"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("private, max-age=300"));
    // Even if a browser renders the file, the content can neither run scripts nor make requests.
    headers.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static("sandbox; default-src 'none'"));
}

fn header_value(value: &str) -> HeaderValue {
    HeaderValue::from_str(value).unwrap_or(HeaderValue::from_static("application/octet-stream"))
}

/// Parses a `Range` header with a single byte range. Returns `None` for an unsupported header, and the caller
/// then serves the whole file. Returns `Some(None)` if the range is outside the file.
fn parse_range(range: &str, size: u64) -> Option<Option<(u64, u64)>> {
    let (from, to) = range.trim().strip_prefix("bytes=")?.split_once('-')?;
    let number = |text: &str| text.trim().parse::<u64>().ok();
    let range = match (from.trim(), to.trim()) {
        ("", last) => (size.saturating_sub(number(last)?), size),
        (from, "") => (number(from)?, size),
        (from, to) => (number(from)?, number(to)?.saturating_add(1).min(size)),
    };
    Some((range.0 < range.1).then_some(range))
}

/// The `Content-Disposition` header, with the name in ASCII for old clients and in UTF-8 (RFC 6266).
fn content_disposition(name: &str, is_inline: bool) -> String {
    let disposition = if is_inline { "inline" } else { "attachment" };
    let ascii_name: String = name
        .chars()
        .map(|c| if c == ' ' || (c.is_ascii_graphic() && !"\"\\/%".contains(c)) { c } else { '_' })
        .collect();
    let encoded_name: String = name
        .bytes()
        .map(|b| {
            if b.is_ascii_alphanumeric() || b"-._~".contains(&b) {
                char::from(b).to_string()
            } else {
                format!("%{b:02X}")
            }
        })
        .collect();
    format!("{disposition}; filename=\"{ascii_name}\"; filename*=UTF-8''{encoded_name}")
}

/// Records a file's deletion in the conversation, and then deletes the content and its forwarded copies.
///
/// # Errors
/// The caller lacks permission, or the outcome is unknown. The client can retry after an unknown outcome.
pub async fn remove(
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    seq: Seq,
    id: MessageId,
) -> Result<(), Problem> {
    let files = file_store(state)?;
    let file = find_file(state, &principal, session, seq).await?;
    let copy = FileCopy { session, key: file.id.key };
    let decision = Box::pin(file.removal_decision(state, session, seq)).await?;
    // First record the file in the file store's ledger. If this process stops midway, a background sweep
    // finds the entry and checks whether to delete the file.
    let ledger_entry = files.add_to_ledger(copy).await?;
    let request =
        ActRequest { by: principal.by.clone(), id, known_seq: None, act: Act::RemoveFile { file_seq: seq } };
    match state.sessions().act(principal.clone(), session, request).await {
        Ok(_) => {}
        // A stopped conversation accepts no events, but a supervisor may still delete its files.
        Err(RequestError::Rejected(Rejection::Stopped))
            if Rights::minimal(&principal).may(Permission::DeleteOldFiles) => {}
        // An earlier request deleted the file, or recorded the deletion and then failed.
        Err(RequestError::Rejected(Rejection::NoFile))
            if is_deleted(state, &principal, session, seq).await? || !files.is_available(copy).await? => {}
        Err(error) => return Err(error.into()),
    }
    if let Some(log) = state.decisions.get() {
        log.record(&decision).await;
    }
    files.delete_or_hide(&ledger_entry, state.runtime.now()).await?;
    Box::pin(remove_copies(state, session, &file)).await
}

/// Repeats a file deletion in a forward, or from the decision log after a restore. The restored conversation
/// may lack the file, or have a different file at `seq`.
pub async fn replay_removal(
    state: &ApiState,
    principal: Principal,
    copy: FileCopy,
    seq: Seq,
) -> Result<(), Problem> {
    let Some(files) = &state.files else { return Ok(()) };
    let is_shared = match find_file(state, &principal, copy.session, seq).await {
        Ok(file) => file.id.key == copy.key,
        Err(problem) if problem.code == Code::NoFile => false,
        Err(problem) => return Err(problem),
    };
    let ledger_entry = files.add_to_ledger(copy).await?;
    if is_shared {
        let act = Act::RemoveFile { file_seq: seq };
        let request = ActRequest { by: principal.by.clone(), id: state.random_id(), known_seq: None, act };
        match state.sessions().act(principal, copy.session, request).await {
            Ok(_) | Err(RequestError::Rejected(Rejection::Stopped | Rejection::NoFile)) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(files.delete_or_hide(&ledger_entry, state.runtime.now()).await?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn range_headers_of_browsers_and_players_are_parsed() {
        for (range, read) in [
            ("bytes=0-", Some(Some((0, 100)))),
            ("bytes=10-19", Some(Some((10, 20)))),
            ("bytes=90-400", Some(Some((90, 100)))),
            ("bytes=-5", Some(Some((95, 100)))),
            ("bytes=-500", Some(Some((0, 100)))),
            ("bytes=100-", Some(None)),
            ("bytes=9-3", Some(None)),
            ("bytes=0-1,5-6", None),
            ("lines=1-2", None),
        ] {
            assert_eq!(parse_range(range, 100), read, "{range}");
        }
    }

    #[test]
    fn a_file_name_is_escaped_in_its_header() {
        let header = content_disposition("Rechnung \"März\"\r\nX: 1.pdf", false);
        assert_eq!(
            header,
            "attachment; filename=\"Rechnung _M_rz___X: 1.pdf\"; filename*=UTF-8''Rechnung%20%22M%C3%A4rz%22%0D%0AX%3A%201.pdf"
        );
        assert!(HeaderValue::from_str(&header).is_ok());
        assert_eq!(truncate_name(&("ä".repeat(255) + ".jpeg")).len(), 399);
        assert!(truncate_name(&("ä".repeat(255) + ".jpeg")).ends_with("ä.jpeg"));
    }
}
