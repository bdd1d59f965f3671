//! Stores the files of a whole email before the one act that shares them all. If the request ends before the
//! act's outcome is known, the sweep keeps or deletes them.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use futures_util::stream;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, Seq, SessionId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::CONTENT_BYTES_MAX;
use holdfast_domain::session::event::{EMAIL_FILES_MAX, Notice};
use holdfast_files::{FileCopy, Upload};
use holdfast_shard_api::{Principal, Receipt, RequestError};

use super::upload::{checked_file_name, count_rejection, drain_body, receive, uploaded_file_id};
use super::{NewFile, UploadRules, file_store, stream_without_links};
use crate::http::meter;
use crate::http::multipart::{FilePart, Parser};
use crate::policy::ApiState;

/// The files of a multipart request, which are read once their conversation is known.
#[derive(Clone)]
pub(crate) struct EmailFiles {
    form: Arc<Form>,
    /// Whether the first part is `message`, and not `email`.
    pub is_chat: bool,
    pub is_on_channel: bool,
    /// The positions of those that the text displays, counted from 1.
    pub inline_pictures: Vec<usize>,
    /// The stored copy, name and size of the files of a response or a forward. They follow the request's own.
    pub copied_files: Vec<(FileCopy, String, u64)>,
}

struct Form {
    state: Arc<ApiState>,
    parser: tokio::sync::Mutex<Parser>,
    /// The file at which the search for the text fields ended.
    first_file: parking_lot::Mutex<Option<FilePart>>,
}

/// Stored files that no event refers to yet.
pub(crate) struct PendingFiles {
    state: Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    admission: UploadRules,
    uploads: Vec<Upload>,
    pub notices: Vec<Notice>,
}

fn misplaced_part_error() -> Problem {
    Problem::malformed(
        "email",
        "The first part must be the text field `email` or `message`, and all others must be files.",
    )
}

impl Form {
    async fn next_file(&self) -> Result<Option<FilePart>, Problem> {
        let first = self.first_file.lock().take();
        if first.is_some() {
            return Ok(first);
        }
        let mut parser = self.parser.lock().await;
        tokio::select! {
            part = parser.next_file() => part,
            () = self.state.runtime.sleep(Duration::from_millis(limits::UPLOAD_IDLE_TIMEOUT_MS)) => {
                Err(Code::UploadIncomplete.into())
            }
        }
    }

    fn into_body(self: Arc<Self>, part: FilePart) -> Body {
        Body::from_stream(stream::try_unfold((self, part), |(form, mut part)| async move {
            let chunk = form.parser.lock().await.next_chunk(&mut part).await;
            let chunk = chunk.map_err(|problem| problem.detail.into_owned())?;
            Ok::<_, String>(chunk.map(|chunk| (chunk, (form, part))))
        }))
    }
}

impl Drop for Form {
    /// A client that is still sending receives the response only if the server keeps reading.
    fn drop(&mut self) {
        if let Some(rest) = self.parser.get_mut().take_unread_body() {
            self.state.runtime.spawn(Box::pin(drain_body(self.state.clone(), rest)));
        }
    }
}

impl EmailFiles {
    /// Reads the first part, and none of the files.
    pub async fn read(state: Arc<ApiState>, boundary: String, body: Body) -> Result<(String, Self), Problem> {
        let parser = tokio::sync::Mutex::new(Parser::new(&boundary, body));
        let form = Arc::new(Form { state, parser, first_file: parking_lot::Mutex::new(None) });
        let first = form.next_file().await?;
        *form.first_file.lock() = first;
        let mut fields = std::mem::take(&mut form.parser.lock().await.text_fields);
        match fields.pop() {
            Some((name, json)) if matches!(name.as_str(), "email" | "message") && fields.is_empty() => {
                let is_chat = name == "message";
                Ok((
                    json,
                    Self {
                        form,
                        is_chat,
                        is_on_channel: true,
                        inline_pictures: Vec::new(),
                        copied_files: Vec::new(),
                    },
                ))
            }
            _ => Err(misplaced_part_error()),
        }
    }

    /// Whether the request has files of its own that are still unread.
    pub fn is_uploading(&self) -> bool {
        self.form.first_file.lock().is_some()
    }

    /// Stores and scans all files under the rules of a service, or none.
    pub async fn store(
        &self,
        principal: &Principal,
        session: SessionId,
        service: &str,
    ) -> Result<PendingFiles, Problem> {
        let state = self.form.state.clone();
        let admission = UploadRules::for_service(&state, service, self.is_on_channel);
        let mut pending = PendingFiles {
            state,
            principal: principal.clone(),
            session,
            admission,
            uploads: Vec::new(),
            notices: Vec::new(),
        };
        if let Err(problem) = self.receive_all(&mut pending).await {
            pending.discard().await;
            return Err(problem);
        }
        Ok(pending)
    }

    async fn receive_all(&self, pending: &mut PendingFiles) -> Result<(), Problem> {
        while let Some(part) = self.form.next_file().await? {
            let name = part.name().to_owned();
            pending.add(name, None, self.form.clone().into_body(part)).await?;
        }
        if !self.form.parser.lock().await.text_fields.is_empty() {
            return Err(misplaced_part_error());
        }
        for (copy, name, bytes) in self.copied_files.clone() {
            // The file leaves the system, so it is cleaned whatever its type.
            let content = stream_without_links(file_store(&self.form.state)?.clone(), copy, 0, bytes, bytes);
            pending.add(name, Some(bytes), content).await?;
        }
        if self.is_chat { Ok(()) } else { self.check_email_files(&pending.notices) }
    }

    fn check_email_files(&self, notices: &[Notice]) -> Result<(), Problem> {
        let is_picture = |position: &usize| {
            let notice = position.checked_sub(1).and_then(|index| notices.get(index));
            matches!(notice, Some(Notice::File { mime, .. }) if mime.starts_with("image/"))
        };
        if !self.inline_pictures.iter().all(is_picture) {
            return Err(Problem::malformed("text", "Each `file:N` in `text` must name an attached picture."));
        }
        let size = |notice: &Notice| if let Notice::File { bytes, .. } = notice { *bytes } else { 0 };
        let limit = u64::from(CONTENT_BYTES_MAX);
        let can_link = self.form.state.center().public_url().is_some_and(|url| !url.is_empty());
        if !can_link && notices.iter().map(size).sum::<u64>() > limit {
            let detail = "The files are too large for one email. Sending them as links needs `public_url`.";
            return Err(Problem { limit: Some(limit), ..Problem::field(Code::FileTooLarge, "file", detail) });
        }
        Ok(())
    }
}

impl PendingFiles {
    async fn add(&mut self, name: String, length: Option<u64>, body: Body) -> Result<(), Problem> {
        let position = self.notices.len() + 1;
        if position > EMAIL_FILES_MAX {
            return Err(Problem::malformed("file", "A message may have at most 32 files."));
        }
        self.receive(name, length, body).await.map_err(|problem| {
            count_rejection(&problem);
            Problem { field: Some(format!("file.{position}").into()), ..problem }
        })
    }

    async fn receive(&mut self, name: String, length: Option<u64>, body: Body) -> Result<(), Problem> {
        let (principal, session, id) = (self.principal.clone(), self.session, MessageId(String::new()));
        let name = checked_file_name(&name)?;
        let file = NewFile { principal, session, id, after: None, name, audience: Audience::All, length };
        let files = file_store(&self.state)?;
        let slot = files.upload_slots.acquire(session, true);
        let _slot = slot.ok_or_else(|| meter::reject_as_busy("uploads", limits::RESEND_INTERVAL_MS))?;
        let mut upload = files.begin_upload(session).await?;
        let mut body = body.into_data_stream();
        let result = receive(&self.state, files, &mut upload, &file, &self.admission, &mut body).await;
        let key = upload.copy.key;
        self.uploads.push(upload);
        let received = result?;
        let id = FileId { key, sha256: received.sha256, is_scanned: received.scanned };
        self.notices.push(received.notice(id, file.name));
        Ok(())
    }

    /// Keeps the files if the act's events refer to them, and deletes them if no event ever will.
    pub async fn keep_or_delete(self, result: &Result<Receipt, RequestError>) {
        let Some(key) = self.uploads.first().map(|upload| upload.copy.key) else { return };
        let is_shared = match result {
            Ok(receipt) if !receipt.is_duplicate => Some(true),
            // After a failover, the stored email may be this request's own first attempt.
            Ok(receipt) => first_file(&self.state, self.principal.clone(), self.session, receipt.seq)
                .await
                .map(|it| it.key == key),
            Err(RequestError::Rejected(rejection)) if !matches!(rejection, Rejection::StaleOwner { .. }) => {
                Some(false)
            }
            Err(_) => None,
        };
        if is_shared == Some(false) {
            self.discard().await;
        } else if is_shared == Some(true) {
            for upload in self.uploads {
                holdfast_metrics::files().accepted_uploads.inc();
                self.state.runtime.spawn(Box::pin(upload.keep(self.admission.rules.retention_ms)));
            }
        }
    }

    async fn discard(self) {
        for upload in self.uploads {
            upload.discard().await;
        }
    }
}

/// The first file of the email that starts with this event.
async fn first_file(
    state: &ApiState,
    principal: Principal,
    session: SessionId,
    email: Seq,
) -> Option<FileId> {
    let page = state.sessions().page(principal, session, Seq(email.0.saturating_sub(1)), 2).await.ok()?;
    page.events.iter().find_map(|event| uploaded_file_id(event))
}
