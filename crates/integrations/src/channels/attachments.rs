//! Downloads a file that arrived on a channel, stores it, and tells its conversation the result.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{MessageId, Time};
use holdfast_channel_adapters::{Job, MediaKind};
use holdfast_domain::session::email;
use holdfast_domain::session::event::{Actor, AttachmentFailed, AttachmentFailure, MediaRef};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_files::FileCopy;
use holdfast_runtime::oneshot;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::outbound::Download;
use holdfast_store::status::RestorePhase;

use super::jobs::AttemptOutput;
use super::transport::Chunks;
use super::{AccountError, Channels, JobError, system_principal};
use crate::Shared;

pub(super) const CONCURRENT_DOWNLOADS: usize = 16;
const BACKOFF_SECS: [u64; 4] = [1, 5, 30, 120];
/// Retries for an email attachment. A file in a mailbox does not expire, so after these retries the
/// attachment stays pending, and the conversation's owner starts the download again.
const EMAIL_RETRIES: usize = 3;
const REPLAY_POLL_INTERVAL: Duration = Duration::from_millis(100);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(600);
/// The key in `MediaRef::details` that holds the provider's media kind, such as `voice`.
const MEDIA_KIND_KEY: &str = "kind";

/// The API layer's handling of files, which channels share with uploads.
pub trait FileHost: Send + Sync + 'static {
    /// The path of a signed link to a file with this name, media type and size; `None` while the node stops.
    fn signed_link(&self, copy: FileCopy, file: (&str, &str, u64), expires: Time) -> Option<String>;

    /// Applies the service's file rules and the scanner, stores the file, and completes the attachment.
    fn import(&self, download: &Download, file: IncomingFile) -> BoxFuture<Result<(), ImportError>>;
}

/// A provider's file whose content has not been read.
pub struct IncomingFile {
    pub name: Option<String>,
    /// The media kind, such as `voice`. It is used to name a file that has no name.
    pub kind: String,
    pub declared_size: Option<u64>,
    pub chunks: Chunks,
}

/// Why an attempt stored no file. The texts are safe to log.
#[derive(Clone, Debug)]
pub enum ImportError {
    /// The file breaks a rule of the service, or is infected.
    Rejected(AttachmentFailure),
    /// The file is larger than this many bytes.
    TooLarge(u64),
    DownloadFailed(String),
    Temporary(String),
}

impl From<JobError> for ImportError {
    fn from(error: JobError) -> Self {
        let cause = error.reason.to_string();
        if error.is_temporary { Self::Temporary(cause) } else { Self::DownloadFailed(cause) }
    }
}

/// Runs a download as a task of its own, so that hashing a file does not delay the shard's worker.
pub(crate) fn spawn_download(shared: Arc<Shared>, download: Download) -> BoxFuture<()> {
    let (done, finished) = oneshot::channel::<()>();
    let runtime = shared.runtime.clone();
    runtime.spawn(Box::pin(async move {
        if let Some(channels) = shared.channels.get().await {
            channels.fetch_attachment(&download).await;
        }
        drop(done);
    }));
    Box::pin(async move { finished.await.unwrap_or_default() })
}

impl Channels {
    /// Returns when the conversation has received the result, or could not be reached.
    async fn fetch_attachment(&self, download: &Download) {
        let is_email = download.media.details.contains_key(email::CHANNEL_DETAIL);
        if is_email {
            self.await_restore_release().await;
        }
        // The replay may yet reject the file. A provider's file expires, so it does not wait for the release.
        while self.router.journals().status().get().phase == RestorePhase::Replaying {
            self.runtime.sleep(REPLAY_POLL_INTERVAL).await;
        }
        let mut backoff =
            BACKOFF_SECS.into_iter().take(if is_email { EMAIL_RETRIES } else { BACKOFF_SECS.len() });
        let (why, exceeded_limit_bytes) = loop {
            let cause = match self.try_import(download).await {
                Ok(()) => return,
                Err(ImportError::Rejected(why)) => break (why, None),
                Err(ImportError::TooLarge(limit)) => break (AttachmentFailure::TooLarge, Some(limit)),
                Err(ImportError::DownloadFailed(cause)) => cause,
                Err(ImportError::Temporary(cause)) => match backoff.next() {
                    Some(seconds) => {
                        self.runtime.sleep(Duration::from_secs(seconds)).await;
                        continue;
                    }
                    None if is_email => {
                        tracing::warn!(
                            outside = download.channel,
                            error = cause,
                            "cannot download an email's file yet"
                        );
                        return;
                    }
                    None => cause,
                },
            };
            let outside = &download.channel;
            let session = download.session;
            tracing::warn!(outside, %session, error = cause, "cannot download a customer's file");
            break (AttachmentFailure::Unavailable, None);
        };
        let id = MessageId(format!("attachment-{:032x}", self.runtime.random()));
        let act = Act::AttachmentFailed(AttachmentFailed {
            attachment_seq: download.attachment,
            reason: why,
            exceeded_limit_bytes,
        });
        let request = ActRequest { by: Actor::System, id, known_seq: None, act };
        // A failure can be ignored: the attachment stays pending, so the conversation's owner restarts the
        // download.
        let _ = self.router.act(system_principal(), download.session, request).await;
    }

    async fn try_import(&self, download: &Download) -> Result<(), ImportError> {
        let account =
            self.account(&self.router.center(), &download.channel).map_err(|error| match error {
                AccountError::NotConfigured => ImportError::DownloadFailed(error.to_string()),
                AccountError::SecretsUnreadable => ImportError::Temporary(error.to_string()),
            })?;
        let timed_out = || Err(ImportError::Temporary("the download timed out".to_owned()));
        if let Some(mailbox) = account.config.mailbox() {
            // The lock also limits memory to one file and one container.
            let mut downloads = account.downloads.lock().await;
            let attempt = self.import_from_mailbox(mailbox, &mut downloads, download);
            let result = self.timeout(ATTEMPT_TIMEOUT, attempt).await.unwrap_or_else(timed_out);
            drop(downloads);
            // The lock is fair, so this succeeds only if no other download is waiting.
            if let Ok(mut idle) = account.downloads.try_lock() {
                idle.forget_files();
            }
            return result;
        }
        // The semaphore is never closed.
        let _permit = self.downloads.acquire().await;
        let attempt = async {
            let job = Job::Download(provider_media(&download.media));
            let AttemptOutput::File(file) = self.attempt_job(&account, &job).await? else {
                return Err(JobError::unexpected().into());
            };
            let kind = download.media.details.get(MEDIA_KIND_KEY).map_or("file", String::as_str).to_owned();
            let name = file.name.or_else(|| download.media.name.clone());
            self.file_host
                .import(download, IncomingFile { name, kind, declared_size: file.size, chunks: file.chunks })
                .await
        };
        self.timeout(ATTEMPT_TIMEOUT, attempt).await.unwrap_or_else(timed_out)
    }
}

pub(super) fn stored_media(media: holdfast_channel_adapters::MediaRef) -> MediaRef {
    let kind = serde_json::to_value(media.kind).ok().and_then(|kind| Some(kind.as_str()?.to_owned()));
    let details: BTreeMap<_, _> = kind.map(|kind| (MEDIA_KIND_KEY.to_owned(), kind)).into_iter().collect();
    MediaRef { location: media.locator, details, name: media.name, mime: media.mime, bytes: media.size }
}

fn provider_media(media: &MediaRef) -> holdfast_channel_adapters::MediaRef {
    let kind =
        media.details.get(MEDIA_KIND_KEY).and_then(|kind| serde_json::from_value(kind.as_str().into()).ok());
    holdfast_channel_adapters::MediaRef {
        locator: media.location.clone(),
        kind: kind.unwrap_or(MediaKind::File),
        name: media.name.clone(),
        mime: media.mime.clone(),
        size: media.bytes,
    }
}
