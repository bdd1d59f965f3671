//! Streams an upload to the file store and the virus scanner, without holding the whole file in memory. The
//! file appears in the conversation only after the upload is complete and has passed all checks.

use std::sync::Arc;
use std::time::Duration;

use aws_lc_rs::digest::{Context, SHA256};
use axum::body::{Body, BodyDataStream, Bytes};
use futures_util::StreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, Seq, SessionId};
use holdfast_config::center::{FileRejection, ScanPolicy as Wanted};
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_domain::session::{RecordState, UPLOAD_REPORT_INTERVAL_MS};
use holdfast_files::kind::Detector;
use holdfast_files::scanner::{Scan, ScannerUnavailable, Verdict};
use holdfast_files::slots::Slot;
use holdfast_files::{Files, Upload};
use holdfast_mail::Contents;
use holdfast_runtime::oneshot;
use holdfast_shard_api::{Principal, Receipt, RequestError};

use super::masking::MaskingBuffer;
use super::{UploadRules, contents, file_store};
use crate::http::Params;
use crate::http::meter;
use crate::policy::ApiState;

/// A request to upload a file.
#[derive(Clone, Debug)]
pub struct NewFile {
    pub principal: Principal,
    pub session: SessionId,
    pub id: MessageId,
    /// The sequence number of the last event that the sender saw.
    pub after: Option<u64>,
    pub name: String,
    pub audience: Audience,
    /// The size in bytes, if the client declared it.
    pub length: Option<u64>,
}

pub(super) struct ReceivedFile {
    pub(super) bytes: u64,
    pub(super) mime: &'static str,
    pub(super) sha256: [u8; 32],
    pub(super) scanned: bool,
    pub(super) first_bytes: Vec<u8>,
}

impl ReceivedFile {
    pub(super) fn notice(&self, id: FileId, name: String) -> Notice {
        Notice::File {
            file_id: id.to_string(),
            name,
            bytes: self.bytes,
            mime: self.mime.to_owned(),
            meta: None,
        }
    }
}

/// Stores a file and shares it in the conversation. The upload runs to completion even if the request is
/// canceled. A file of unknown length has at least `min_bytes` bytes.
///
/// # Errors
/// The file fails a check, or the outcome is unknown. Checks run as early as possible, so a file can be
/// rejected before it is fully received. If the outcome is unknown, the client can retry with the same id.
pub async fn upload(
    state: &Arc<ApiState>,
    file: NewFile,
    min_bytes: u64,
    body: Body,
) -> Result<Receipt, Problem> {
    run_upload(state, file, min_bytes, false, body).await
}

/// Like [`upload`], but also reads the query parameter `unless_answered`. The value `true` makes the upload
/// fail when a colleague has replied after the event `file.after`.
pub(crate) async fn upload_with_params(
    state: &Arc<ApiState>,
    file: NewFile,
    params: &Params,
    body: Body,
) -> Result<Receipt, Problem> {
    const GUARD: &str = "unless_answered";
    let unless_answered = params.choice(GUARD, &[("true", true), ("false", false)])? == Some(true);
    if unless_answered && file.audience != Audience::All {
        return Err(Problem::field(Code::Malformed, GUARD, "`unless_answered` requires the audience `all`."));
    }
    run_upload(state, file, 0, unless_answered, body).await
}

async fn run_upload(
    state: &Arc<ApiState>,
    mut file: NewFile,
    min_bytes: u64,
    unless_answered: bool,
    body: Body,
) -> Result<Receipt, Problem> {
    let mut body = body.into_data_stream();
    let (admission, slot) = match admit(state, &mut file, min_bytes).await {
        Ok((admission, slot)) => (UploadRules { unless_answered, ..admission }, slot),
        Err(problem) => {
            count_rejection(&problem);
            // A client that is still sending receives the response only if the server keeps reading.
            state.runtime.spawn(Box::pin(drain_body(state.clone(), body)));
            return Err(problem);
        }
    };
    let (done, result) = oneshot::channel();
    let own = state.clone();
    state.runtime.spawn(Box::pin(async move {
        let storing = store_and_share(&own, &file, &admission, &mut body);
        let stored = with_upload_announced(&own, &file.principal, file.session, &file.id, storing).await;
        match &stored {
            Ok(_) => holdfast_metrics::files().accepted_uploads.inc(),
            Err(problem) => count_rejection(problem),
        }
        let is_rejected = stored.is_err();
        let _ = done.send(stored);
        drop(slot);
        if is_rejected {
            drain_body(own, body).await;
        }
    }));
    result.await.unwrap_or_else(|_| Err(Code::Unknown.into()))
}

/// Receives the files of a staff message, while the owner keeps others from closing the conversation.
pub(crate) async fn with_upload_announced<T>(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    message: &MessageId,
    upload: impl Future<Output = T>,
) -> T {
    let mut upload = Box::pin(upload);
    if matches!(principal.by, Actor::Party(_)) || state.center().level < 7 {
        return upload.await;
    }
    let report = async |is_running| {
        let act = Act::UploadStatus { message_id: message.clone(), is_running };
        let request =
            ActRequest { by: principal.by.clone(), id: MessageId("upload".into()), known_seq: None, act };
        // The message itself gets the same error.
        drop(state.sessions().act(principal.clone(), session, request).await);
    };
    loop {
        report(true).await;
        tokio::select! {
            result = &mut upload => {
                report(false).await;
                return result;
            }
            () = state.runtime.sleep(Duration::from_millis(UPLOAD_REPORT_INTERVAL_MS)) => {}
        }
    }
}

pub(super) fn count_rejection(problem: &Problem) {
    holdfast_metrics::files().rejected_uploads.with_label_values(&[problem.code.spec().code]).inc();
}

/// Reads and discards the rest of a rejected body, for a limited time.
pub(super) async fn drain_body(state: Arc<ApiState>, mut body: BodyDataStream) {
    tokio::select! {
        () = async { while let Some(Ok(_)) = body.next().await {} } => {}
        () = state.runtime.sleep(Duration::from_millis(limits::REJECTED_UPLOAD_DRAIN_MS)) => {}
    }
}

/// Runs the checks that need no content, and reserves an upload slot.
async fn admit(
    state: &Arc<ApiState>,
    file: &mut NewFile,
    min_bytes: u64,
) -> Result<(UploadRules, Slot), Problem> {
    let files = file_store(state)?;
    file.name = checked_file_name(&file.name)?;
    let summary = state.sessions().summary(file.principal.clone(), file.session).await?;
    let repeats = matches!(file.principal.by, Actor::Party(_)) && is_retry(state, file, summary.seq).await?;
    match summary.head.state {
        _ if repeats => {}
        RecordState::New | RecordState::Open => {}
        RecordState::Offline => return Err(Code::SessionClosed.into()),
        RecordState::Closed => return Err(Code::SessionStopped.into()),
    }
    let admission = UploadRules { is_retry: repeats, ..UploadRules::new(state, &summary) };
    admission.admit(file, file.length.unwrap_or(min_bytes))?;
    let slot = files.upload_slots.acquire(file.session, !matches!(file.principal.by, Actor::Party(_)));
    Ok((admission, slot.ok_or_else(|| meter::reject_as_busy("uploads", limits::RESEND_INTERVAL_MS))?))
}

/// Rejects a file name that has a `..` component. Keeps only the last component of an absolute path, because
/// some apps send such paths for photos. These checks protect clients that save a download under this name.
/// The server never uses the name as a path.
pub(super) fn checked_file_name(name: &str) -> Result<String, Problem> {
    const SEPARATORS: [char; 2] = ['/', '\\'];
    if name.split(SEPARATORS).any(|part| part.trim() == "..") {
        let detail = "The file name is a path that contains `..`. Send only the name, such as `photo.png`.";
        return Err(Problem::field(Code::Malformed, "name", detail));
    }
    let last = name.rsplit(SEPARATORS).next().filter(|_| name.trim_start().starts_with(SEPARATORS));
    let name = last.unwrap_or(name);
    if name.trim().is_empty() || name.chars().count() > limits::NAME_CHARS {
        let detail = format!("The file name must have 1 to {} characters.", limits::NAME_CHARS);
        return Err(Problem::field(Code::Malformed, "name", detail));
    }
    Ok(name.to_owned())
}

/// Whether this upload is a retry, which means that the sender recently shared a file under the same message
/// id. A retry after a lost response must succeed even if the first attempt used up the quota.
async fn is_retry(state: &ApiState, file: &NewFile, last: Seq) -> Result<bool, RequestError> {
    let from = Seq(last.0.saturating_sub(limits::EVENTS_PER_PAGE as u64));
    let page =
        state.sessions().page(file.principal.clone(), file.session, from, limits::EVENTS_PER_PAGE).await?;
    let mut files = page.events.iter().filter(|event| uploaded_file_id(event).is_some());
    Ok(files.any(|event| event.request_id.as_ref() == Some(&file.id) && event.by == file.principal.by))
}

impl UploadRules {
    pub(super) fn admit(&self, file: &NewFile, bytes: u64) -> Result<(), FileRejection> {
        self.rules.admit_size(bytes)?;
        if matches!(file.principal.by, Actor::Party(_)) && !self.is_retry {
            self.rules.admit(self.sent, self.is_served, bytes)?;
        }
        Ok(())
    }
}

async fn store_and_share(
    state: &Arc<ApiState>,
    file: &NewFile,
    admission: &UploadRules,
    body: &mut BodyDataStream,
) -> Result<Receipt, Problem> {
    let files = file_store(state)?;
    let mut upload = files.begin_upload(file.session).await?;
    let received = match receive(state, files, &mut upload, file, admission, body).await {
        Ok(received) => received,
        Err(problem) => {
            upload.discard().await;
            return Err(problem);
        }
    };
    share_upload(state, file, admission, upload, received).await
}

/// Submits the notice (the event that shares the file). Keeps the uploaded copy if the stored notice refers
/// to that copy. Discards the copy if the notice was rejected or refers to an earlier upload.
async fn share_upload(
    state: &Arc<ApiState>,
    file: &NewFile,
    admission: &UploadRules,
    upload: Upload,
    received: ReceivedFile,
) -> Result<Receipt, Problem> {
    let id = FileId { key: upload.copy.key, sha256: received.sha256, is_scanned: received.scanned };
    let notice = received.notice(id, file.name.clone());
    let by = file.principal.by.clone();
    let after = file.after.map(Seq);
    let act = if admission.unless_answered {
        Act::GuardedNotice { notice }
    } else {
        Act::Notice { notice, audience: file.audience }
    };
    let request = ActRequest { by, id: file.id.clone(), known_seq: after, act };
    let submitted = submit_notice(state, file, request).await;
    match &submitted {
        // A background task marks the copy as kept, so that the response need not wait.
        Ok(receipt) if !receipt.is_duplicate => {
            state.runtime.spawn(Box::pin(upload.keep(admission.rules.retention_ms)))
        }
        // An event with this message id already exists. Usually an earlier upload created the event, and this
        // copy is not needed. After a failover, however, the event may come from this request's own first
        // attempt. Keep this copy if the event names it.
        Ok(receipt) => match event_refers_to(state, file, receipt.seq, id).await {
            Some(true) => upload.keep(admission.rules.retention_ms).await,
            Some(false) => upload.discard().await,
            None => {}
        },
        Err(RequestError::Rejected(rejection)) if !matches!(rejection, Rejection::StaleOwner { .. }) => {
            upload.discard().await;
        }
        // The next owner may still recover the notice. A background sweep later keeps or deletes the copy.
        Err(_) => {}
    }
    Ok(submitted?)
}

/// Streams the body to the file store while checking its size, type and content, and masking it if it is text.
pub(super) async fn receive(
    state: &Arc<ApiState>,
    files: &Files,
    upload: &mut Upload,
    file: &NewFile,
    admission: &UploadRules,
    body: &mut BodyDataStream,
) -> Result<ReceivedFile, Problem> {
    let mut scan = VirusScan::begin(files, admission.rules.scan).await?;
    let mut hash = Context::new(&SHA256);
    let mut bytes = 0;
    let mut detector = TypeDetector::default();
    let is_from_customer = admission.is_from_channel || matches!(file.principal.by, Actor::Party(_));
    // Staff send invoices, whose account number must reach the customer.
    let masks = admission.masks.clone();
    let mut buffer = MaskingBuffer::new(if is_from_customer { masks } else { masks.only_cards() });
    let mut is_complete = false;
    while !is_complete {
        let part = next_chunk(state, body).await?;
        is_complete = part.is_none();
        if let Some(part) = &part {
            bytes += part.len() as u64;
            admission.admit(file, bytes)?;
            detector.inspect(part, file, admission)?;
            scan.feed(part).await?;
        }
        if is_complete || bytes >= limits::FILE_SNIFF_BYTES as u64 {
            detector.is_text.get_or_insert_with(|| detector.detector.is_text(&file.name));
        }
        let masked = buffer.push(state, part, detector.is_text).await?;
        if !masked.is_empty() {
            hash.update(&masked);
            upload.write(masked).await?;
        }
    }
    if bytes == 0 {
        return Err(Problem::field(Code::Malformed, "file", "The file is empty."));
    }
    if file.length.is_some_and(|length| length != bytes) {
        return Err(Code::UploadIncomplete.into());
    }
    let mime = detector.mime(file, admission)?;
    let scanned = scan.finish(state).await?;
    upload.finish().await?;
    let mut sha256 = [0; 32];
    sha256.copy_from_slice(hash.finish().as_ref());
    let received = ReceivedFile { bytes, mime, sha256, scanned, first_bytes: detector.first_bytes };
    // Staff uploads skip the content check, so that staff can forward files that they received elsewhere.
    if is_from_customer {
        contents::check_container(state, upload.copy, &file.name, &received, &admission.rules).await?;
    }
    Ok(received)
}

#[derive(Default)]
struct TypeDetector {
    detector: Detector,
    mime: Option<&'static str>,
    is_text: Option<bool>,
    first_bytes: Vec<u8>,
}

impl TypeDetector {
    /// Inspects the next chunk. Rejects the file as soon as its type is known and is not allowed.
    fn inspect(&mut self, part: &[u8], file: &NewFile, admission: &UploadRules) -> Result<(), Problem> {
        self.detector.push(part);
        self.first_bytes.extend(part.iter().take(Contents::SNIFF_BYTES - self.first_bytes.len()));
        if self.detector.has_enough() {
            self.mime(file, admission)?;
        }
        Ok(())
    }

    fn mime(&mut self, file: &NewFile, admission: &UploadRules) -> Result<&'static str, Problem> {
        if self.mime.is_none() {
            let mut types = self.detector.media_types(&file.name).into_iter();
            self.mime = types.find(|mime| admission.rules.admit_type(mime).is_ok());
        }
        self.mime.ok_or_else(|| FileRejection::TypeNotAllowed.into())
    }
}

/// The next chunk of the body. A stalled upload fails, so that it releases its slot.
async fn next_chunk(state: &Arc<ApiState>, body: &mut BodyDataStream) -> Result<Option<Bytes>, Problem> {
    tokio::select! {
        part = body.next() => part.transpose().map_err(|_| Code::UploadIncomplete.into()),
        () = state.runtime.sleep(Duration::from_millis(limits::UPLOAD_IDLE_TIMEOUT_MS)) => Err(Code::UploadIncomplete.into()),
    }
}

/// The virus scan of one upload, under the service's scan policy.
pub(super) struct VirusScan {
    scan: Option<Scan>,
    is_required: bool,
}

impl VirusScan {
    pub(super) async fn begin(files: &Files, policy: Option<Wanted>) -> Result<Self, Problem> {
        let is_required = match policy {
            Some(Wanted::Off) => return Ok(Self { scan: None, is_required: false }),
            Some(Wanted::Required) => true,
            Some(Wanted::BestEffort) => false,
            None => files.scanner.is_some(),
        };
        let mut scanned = Self { scan: None, is_required };
        match &files.scanner {
            Some(scanner) => match scanner.begin().await {
                Ok(scan) => scanned.scan = Some(scan),
                Err(error) => scanned.on_unavailable(&error)?,
            },
            None if is_required => {
                scanned.on_unavailable(&ScannerUnavailable("files.scanner is not set".into()))?
            }
            None => {}
        }
        Ok(scanned)
    }

    /// Handles an unavailable scanner: fails if the scan is required, and otherwise continues unscanned.
    fn on_unavailable(&mut self, why: &ScannerUnavailable) -> Result<(), Problem> {
        self.scan = None;
        tracing::warn!(error = %why, "the virus scanner is unavailable");
        holdfast_metrics::files().scanner_unavailable.inc();
        if self.is_required { Err(Code::ScannerUnavailable.into()) } else { Ok(()) }
    }

    pub(super) async fn feed(&mut self, part: &[u8]) -> Result<(), Problem> {
        let Some(scan) = &mut self.scan else { return Ok(()) };
        match scan.send(part).await {
            Ok(()) => Ok(()),
            Err(error) => self.on_unavailable(&error),
        }
    }

    /// Whether the whole file was scanned. Fails if the file is infected or a required scan did not complete.
    pub(super) async fn finish(mut self, state: &ApiState) -> Result<bool, Problem> {
        let Some(scan) = self.scan.take() else { return Ok(false) };
        let began = state.runtime.monotonic_nanos();
        let verdict = scan.verdict().await;
        let took = state.runtime.monotonic_nanos().saturating_sub(began);
        holdfast_metrics::files().scan_seconds.observe(took as f64 / 1e9);
        match verdict {
            Ok(Verdict::Clean) => Ok(true),
            Ok(Verdict::Infected(signature)) => {
                tracing::warn!(why = %signature, "a file was rejected: the virus scanner found malware");
                Err(Code::FileInfected.into())
            }
            Ok(Verdict::Skipped(limit)) => {
                tracing::warn!(why = %limit, "a file was not scanned: it exceeds a limit in clamd.conf");
                let detail = "This file is too large or too complex to be scanned for viruses.";
                let rejected = Problem { detail: detail.into(), ..Code::FileTooLarge.into() };
                if self.is_required { Err(rejected) } else { Ok(false) }
            }
            Err(error) => self.on_unavailable(&error).map(|()| false),
        }
    }
}

/// Submits the notice to the conversation. The server retries temporary errors a few times, because a retry
/// by the client would repeat the whole upload.
pub(super) async fn submit_notice(
    state: &Arc<ApiState>,
    file: &NewFile,
    request: ActRequest,
) -> Result<Receipt, RequestError> {
    let mut attempts = 0;
    loop {
        let submitted = state.sessions().act(file.principal.clone(), file.session, request.clone()).await;
        let pause = match &submitted {
            Err(
                RequestError::Rejected(Rejection::TooFast { retry_ms }) | RequestError::Busy { retry_ms },
            ) => *retry_ms,
            Err(RequestError::Unknown | RequestError::Closing) => limits::RESEND_INTERVAL_MS,
            _ => return submitted,
        };
        attempts += 1;
        if attempts >= limits::FILE_ATTACH_ATTEMPTS {
            return submitted;
        }
        state.runtime.sleep(Duration::from_millis(pause)).await;
    }
}

/// Whether the event at `seq` refers to this copy; `None` if the event cannot be read.
async fn event_refers_to(state: &Arc<ApiState>, file: &NewFile, seq: Seq, id: FileId) -> Option<bool> {
    let before = Seq(seq.0.saturating_sub(1));
    let page = state.sessions().page(file.principal.clone(), file.session, before, 1).await.ok()?;
    let event = page.events.first().filter(|event| event.seq == seq)?;
    Some(uploaded_file_id(event).is_some_and(|known| known.key == id.key))
}

pub(super) fn uploaded_file_id(event: &Event) -> Option<FileId> {
    match &event.kind {
        EventKind::Notice(Notice::File { file_id, .. }) => FileId::parse(file_id),
        _ => None,
    }
}
