//! Stores a file that was downloaded from a messaging provider, under the same rules and scanner as an upload.

use std::sync::{Arc, Weak};

use axum::body::Body;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, Seq, Time};
use holdfast_domain::session::email;
use holdfast_domain::session::event::{Actor, AttachmentFailure, AttachmentStored, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_files::kind::content_type;
use holdfast_files::{FileCopy, Upload};
use holdfast_integrations::channels::{FileHost, ImportError, IncomingFile};
use holdfast_shard_api::outbound::Download;
use holdfast_shard_api::{BoxFuture, Principal, RequestError};

use super::restored::reject_deleted;
use super::serve::truncate_name;
use super::upload::{NewFile, ReceivedFile, count_rejection, receive, submit_notice, uploaded_file_id};
use super::{UploadRules, file_store};
use crate::auth::token::{Claim, SharedFile};
use crate::policy::ApiState;

/// Gives channels the file handling of this node.
pub struct ChannelFiles(pub Weak<ApiState>);

impl FileHost for ChannelFiles {
    fn signed_link(
        &self,
        copy: FileCopy,
        (name, mime, bytes): (&str, &str, u64),
        expires: Time,
    ) -> Option<String> {
        let FileCopy { session, key } = copy;
        let name = truncate_name(name);
        let mime = mime.to_owned();
        let claim =
            Claim::File(SharedFile { session, key, bytes, mime, name, grant: None, through_session: None });
        Some(format!("/v1/files/{}", self.0.upgrade()?.signer.sign(&claim, expires)))
    }

    fn import(&self, download: &Download, file: IncomingFile) -> BoxFuture<Result<(), ImportError>> {
        let state = self.0.upgrade();
        let download = download.clone();
        Box::pin(async move {
            let state = state.ok_or_else(|| ImportError::Temporary("the node is stopping".to_owned()))?;
            import(&state, &download, file).await.map_err(to_import_error)
        })
    }
}

async fn import(state: &Arc<ApiState>, download: &Download, incoming: IncomingFile) -> Result<(), Problem> {
    let files = file_store(state)?;
    let summary = state.sessions().summary(Principal::from_actor(Actor::System), download.session).await?;
    let mut admission = UploadRules { is_from_channel: true, ..UploadRules::new(state, &summary) };
    admission.rules = email::file_rules(admission.rules, &download.media);
    let given_name = incoming.name.as_deref().and_then(sanitized_file_name);
    let file = NewFile {
        principal: Principal::from_actor(download.sender.clone()),
        session: download.session,
        id: MessageId(format!("attachment-{:032x}", state.runtime.random())),
        after: None,
        name: given_name.clone().unwrap_or_default(),
        audience: Audience::All,
        length: None,
    };
    admission.admit(&file, incoming.declared_size.unwrap_or(0))?;
    let mut upload = files.begin_upload(download.session).await?;
    let mut body = Body::from_stream(incoming.chunks).into_data_stream();
    let ReceivedFile { bytes, mime, sha256, scanned, .. } =
        match receive(state, files, &mut upload, &file, &admission, &mut body).await {
            Ok(received) => received,
            Err(problem) => {
                upload.discard().await;
                return Err(problem);
            }
        };
    let file_id = FileId { key: upload.copy.key, sha256, is_scanned: scanned };
    if let Err(problem) = reject_deleted(state, download, summary.head.thread_id(), &file_id).await {
        upload.discard().await;
        return Err(problem);
    }
    let stored = AttachmentStored {
        attachment_seq: download.attachment,
        file_id: file_id.to_string(),
        name: given_name.unwrap_or_else(|| format!("{}.{}", incoming.kind, default_extension(mime))),
        bytes,
        mime: mime.to_owned(),
    };
    let file = NewFile { principal: Principal::from_actor(Actor::System), ..file };
    report_stored_file(state, &file, stored, upload, admission.rules.retention_ms).await
}

/// Reports the stored file to the conversation. If it remains unknown whether the conversation refers to this
/// copy of the file, a later sweep keeps or deletes the copy.
async fn report_stored_file(
    state: &Arc<ApiState>,
    file: &NewFile,
    stored: AttachmentStored,
    upload: Upload,
    keep: Option<u64>,
) -> Result<(), Problem> {
    let act = Act::AttachmentStored(Box::new(stored));
    let request = ActRequest { by: Actor::System, id: file.id.clone(), known_seq: None, act };
    let seq = match submit_notice(state, file, request).await {
        Ok(receipt) => receipt.seq,
        Err(RequestError::Rejected(Rejection::Stopped)) => return Ok(()),
        Err(RequestError::Rejected(Rejection::Erased)) => {
            upload.discard().await;
            return Ok(());
        }
        Err(error) => return Err(error.into()),
    };
    let page =
        state.sessions().page(file.principal.clone(), file.session, Seq(seq.0.saturating_sub(1)), 1).await;
    let Some(event) = page.ok().and_then(|page| page.events.into_iter().next()) else { return Ok(()) };
    if uploaded_file_id(&event).is_some_and(|id| id.key == upload.copy.key) {
        holdfast_metrics::files().accepted_uploads.inc();
        upload.keep(keep).await;
    } else if matches!(event.kind, EventKind::AttachmentFailed(_))
        && event.request_id.as_ref() == Some(&file.id)
    {
        upload.discard().await;
    }
    Ok(())
}

fn to_import_error(problem: Problem) -> ImportError {
    count_rejection(&problem);
    if let (Code::FileTooLarge, Some(limit)) = (problem.code, problem.limit) {
        return ImportError::TooLarge(limit);
    }
    ImportError::Rejected(match problem.code {
        Code::FileTooLarge | Code::FilesFull => AttachmentFailure::TooLarge,
        Code::FileType => AttachmentFailure::TypeNotAllowed,
        Code::FileInfected => AttachmentFailure::Infected,
        Code::FilesDisabled | Code::NoFileStore | Code::NoAgentYet | Code::TooManyFiles | Code::NoFile => {
            AttachmentFailure::NotAllowed
        }
        Code::UploadIncomplete => return ImportError::Temporary("the download was interrupted".to_owned()),
        code if code.spec().status >= 500 => return ImportError::Temporary(problem.detail.into_owned()),
        _ => return ImportError::DownloadFailed(problem.detail.into_owned()),
    })
}

/// The last part of a path, without control characters and within the limit; `None` if nothing is left.
fn sanitized_file_name(name: &str) -> Option<String> {
    let characters: Vec<char> =
        name.rsplit(['/', '\\']).next()?.chars().filter(|c| !c.is_control()).collect();
    // Keeps the end of the name, which has the extension.
    let name: String = characters[characters.len().saturating_sub(limits::NAME_CHARS)..].iter().collect();
    Some(name.trim().to_owned()).filter(|name| name.chars().any(|c| c != '.'))
}

fn default_extension(mime: &str) -> &str {
    match content_type(mime) {
        "image/jpeg" => "jpg",
        "audio/mpeg" => "mp3",
        "audio/mp4" => "m4a",
        "video/quicktime" => "mov",
        "video/3gpp" => "3gp",
        "text/plain" => "txt",
        other => {
            let subtype = other.rsplit('/').next().unwrap_or_default().trim_start_matches("x-");
            if subtype.len() <= 4 && subtype.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
                subtype
            } else {
                "bin"
            }
        }
    }
}
