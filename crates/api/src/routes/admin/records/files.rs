//! The bytes of the files that records name. A file is imported after its record, so an erasure always finds it.

use aws_lc_rs::digest;
use axum::body::Body;
use axum::extract::Path;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use futures_util::StreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::SessionId;
use holdfast_base::types::file::FileId;
use holdfast_files::{FileCopy, Upload};
use holdfast_import_export::api::Action;
use holdfast_import_export::server::{NamedFile, RecordsService};

use super::{action_of_run, records_service};
use crate::http::Params;
use crate::http::params::BOOL_VALUES;
use crate::policy::files::converted;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Binary, Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![export_record_file, import_record_file]
}

async fn find_file(
    records: &RecordsService,
    path: &(String, String),
) -> Result<(FileCopy, FileId, NamedFile), Problem> {
    let (session, id) = SessionId::parse(&path.0).zip(FileId::parse(&path.1)).ok_or(Code::NoFile)?;
    let file = records.file(session, id).await?.ok_or(Code::NoFile)?;
    Ok((FileCopy { session, key: id.key }, id, file))
}

/// Export a file that a record names
#[utoipa::path(get, path = "/v1/admin/records/files/{session}/{file}", tag = "admin",
    params(("session" = String, Path), ("file" = String, Path), ("run" = String, Query)),
    responses((status = 200, content((Binary = "application/octet-stream"))),
        (status = 404, description = "no_file")))]
async fn export_record_file(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(path): Path<(String, String)>,
    params: Params,
) -> Result<Response, Problem> {
    let records = records_service(&state, &router)?;
    action_of_run(&records, &caller, &params, &[Action::Export])?;
    let (copy, _, file) = find_file(&records, &path).await?;
    let files = state.files.as_ref().ok_or(Code::NoFile)?;
    if !files.exists(copy).await? {
        return Err(Code::NoFile.into());
    }
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, file.bytes.to_string()),
    ];
    Ok((headers, Body::from_stream(files.read(copy, 0, file.bytes))).into_response())
}

/// Import a file that a record names
///
/// The bytes must have the size and the SHA-256 that the record states. With `check=true`, for a file from
/// another system, the file rules of the conversation's service and the virus scanner apply too.
#[utoipa::path(put, path = "/v1/admin/records/files/{session}/{file}", tag = "admin",
    params(("session" = String, Path), ("file" = String, Path), ("run" = String, Query),
        ("check" = Option<bool>, Query)),
    request_body(content = Binary, content_type = "application/octet-stream"),
    responses((status = 204), (status = 404, description = "no_file")))]
async fn import_record_file(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(path): Path<(String, String)>,
    uri: Uri,
    body: Body,
) -> Result<StatusCode, Problem> {
    // The extractor would know only the parameters of this path's GET.
    let params = Params::parse(uri.query().unwrap_or_default(), &["run", "check"].map(String::from))?;
    let records = records_service(&state, &router)?;
    action_of_run(&records, &caller, &params, &[Action::Import])?;
    let (copy, id, file) = find_file(&records, &path).await?;
    let files = state.files.as_ref().ok_or(Code::NoFileStore)?;
    if file.bytes > files.backend.max_file_size() {
        let problem = Problem::too_large("body", files.backend.max_file_size());
        return Err(Problem { field: Some("file".into()), ..problem });
    }
    if files.exists(copy).await? {
        return Ok(StatusCode::NO_CONTENT);
    }
    let is_checked = params.choice("check", &BOOL_VALUES)? == Some(true);
    let mut upload = files.begin_copy(copy).await?;
    let stored = async {
        if is_checked {
            let name = records.file_name(copy.session, id).await?.ok_or(Code::NoFile)?;
            if converted::receive(&state, &mut upload, name, file.bytes, body).await? != id.sha256 {
                return Err(mismatch_error());
            }
        } else {
            receive(&mut upload, body, id, file.bytes).await?;
        }
        // An erasure during the upload has not found the file.
        find_file(&records, &path).await
    };
    if let Err(problem) = stored.await {
        upload.discard().await;
        return Err(problem);
    }
    upload.keep_until(file.expires_at).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn mismatch_error() -> Problem {
    Problem::malformed("file", "The file differs from the size or the checksum in its record")
}

async fn receive(upload: &mut Upload, body: Body, id: FileId, size: u64) -> Result<(), Problem> {
    let mut chunks = body.into_data_stream();
    let mut hash = digest::Context::new(&digest::SHA256);
    let mut left = size;
    while let Some(chunk) = chunks.next().await {
        let chunk = chunk.map_err(|_| Code::BodyIncomplete)?;
        left = left.checked_sub(chunk.len() as u64).ok_or_else(mismatch_error)?;
        hash.update(&chunk);
        upload.write(chunk).await?;
    }
    if left > 0 || hash.finish().as_ref() != id.sha256 {
        return Err(mismatch_error());
    }
    Ok(upload.finish().await?)
}
