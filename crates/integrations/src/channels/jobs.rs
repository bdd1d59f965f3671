//! Runs one attempt at an adapter's job, step by step, with the account's access token.

use std::time::Duration;

use futures_util::stream::{self, StreamExt as _};
use holdfast_channel_adapters::{
    Context, Download, ErrorClass, FailureReason, Job, Outcome, Response, Secret, Step, Time,
};
use holdfast_config::center::messaging::ChannelKind;
use reqwest::Url;
use reqwest::header::{CONTENT_TYPE, LOCATION};

use super::account::AccessToken;
use super::hosts::{ForbiddenUrl, HostTrust};
use super::transport::{Chunks, interrupted_error, may_have_delivered, with_cipher};
use super::{Account, Channels};

const ATTEMPT_REQUESTS_MAX: usize = 256;
const REDIRECTS_MAX: usize = 3;
/// A token is renewed this long before it expires, or after half its lifetime if that is later.
const TOKEN_RENEWAL_MARGIN: Duration = Duration::from_secs(120);

/// How long a node uses a token that another one renews.
const RENEWED_TOKEN_TTL: Duration = Duration::from_secs(3_600);

/// Why an attempt failed. It is safe to log.
#[derive(Clone, Debug)]
pub struct JobError {
    pub reason: FailureReason,
    pub is_temporary: bool,
}

impl JobError {
    pub(super) fn permanent(class: ErrorClass, text: impl Into<String>) -> Self {
        Self { reason: FailureReason::new(class, text), is_temporary: false }
    }

    /// A temporary error in a response. A receiver that drops duplicates gets the request again in any case.
    fn temporary(account: &Account, mut reason: FailureReason, may_be_sent: bool) -> Self {
        if account.config.drops_duplicates() {
            reason.is_ambiguous = false;
        } else if may_be_sent && reason.class == ErrorClass::Transient {
            reason.class = ErrorClass::UnknownOutcome;
        }
        Self { reason, is_temporary: true }
    }

    pub(super) fn unexpected() -> Self {
        Self::permanent(ErrorClass::Unexpected, "The adapter ended the job with an unexpected result.")
    }
}

impl From<FailureReason> for JobError {
    fn from(reason: FailureReason) -> Self {
        Self { is_temporary: reason.class.is_temporary(), reason }
    }
}

impl From<ForbiddenUrl> for JobError {
    fn from(forbidden: ForbiddenUrl) -> Self {
        Self::permanent(ErrorClass::ContentRejected, forbidden.to_string())
    }
}

pub(super) enum AttemptOutput {
    Done(Outcome),
    File(OpenFile),
}

/// A download whose content has not been read.
pub(super) struct OpenFile {
    pub(super) name: Option<String>,
    pub(super) size: Option<u64>,
    pub(super) chunks: Chunks,
}

impl Channels {
    /// The context of one webhook request or attempt, without an access token.
    #[must_use]
    pub fn adapter_context(&self, account: &Account) -> Context {
        let mut random = [0; 32];
        for half in random.chunks_mut(16) {
            half.copy_from_slice(&self.runtime.random().to_le_bytes());
        }
        let webhook_url = format!("{}/channels/{}", account.public_url, account.name);
        Context { now: Time(self.runtime.now().0), webhook_url, token: None, random }
    }

    /// Makes one attempt at a job that does not download a file.
    ///
    /// # Errors
    /// The provider could not be reached, or rejected a request.
    pub async fn run_job(&self, account: &Account, job: &Job) -> Result<Outcome, JobError> {
        if account.config.kind() == ChannelKind::Smpp && matches!(job, Job::Check) {
            return self.check_bind(account).await;
        }
        if let (Some(mailbox), Job::Check) = (account.config.mailbox(), job) {
            return self.check_mailbox(mailbox).await.map(Outcome::Checked).map_err(JobError::from);
        }
        match self.attempt_job(account, job).await? {
            AttemptOutput::Done(outcome) => Ok(outcome),
            AttemptOutput::File(_) => Err(JobError::unexpected()),
        }
    }

    /// If the provider rejects a renewable token, the job runs once more with a new one.
    pub(super) async fn attempt_job(&self, account: &Account, job: &Job) -> Result<AttemptOutput, JobError> {
        if !account.provider.has_renewable_token || matches!(job, Job::Forward(_)) {
            return self.run_steps(account, job, None).await;
        }
        let token = self.access_token(account, None).await?;
        match self.run_steps(account, job, Some(token.clone())).await {
            Err(error) if error.reason.class == ErrorClass::AuthExpired => {
                let renewed = self.access_token(account, Some(&token)).await?;
                self.run_steps(account, job, Some(renewed)).await
            }
            finished => finished,
        }
    }

    /// The current token, unless it is the rejected one.
    async fn access_token(&self, account: &Account, rejected: Option<&Secret>) -> Result<Secret, JobError> {
        let mut cached = account.token.lock().await;
        cached.take_if(|token| self.monotonic_now() >= token.renew_at || Some(&token.secret) == rejected);
        if let Some(token) = &*cached {
            return Ok(token.secret.clone());
        }
        if let Some(token) = self.renewed_token(&account.config).await {
            *cached = Some(AccessToken {
                secret: token.clone(),
                renew_at: self.monotonic_now() + RENEWED_TOKEN_TTL,
            });
            return Ok(token);
        }
        // Messages wait while the operator repairs the credentials.
        let fetched = self.run_steps(account, &Job::FetchToken, None).await;
        let fetched = fetched.map_err(|error| JobError {
            reason: FailureReason { is_ambiguous: false, ..error.reason },
            is_temporary: true,
        })?;
        let AttemptOutput::Done(Outcome::Token { token, expires_in }) = fetched else {
            return Err(JobError::unexpected());
        };
        let lifetime = expires_in.saturating_sub(TOKEN_RENEWAL_MARGIN).max(expires_in / 2);
        *cached = Some(AccessToken {
            secret: token.clone(),
            renew_at: self.monotonic_now().saturating_add(lifetime),
        });
        Ok(token)
    }

    pub(super) async fn run_steps(
        &self,
        account: &Account,
        job: &Job,
        token: Option<Secret>,
    ) -> Result<AttemptOutput, JobError> {
        let context = Context { token, ..self.adapter_context(account) };
        let mut responses = Vec::new();
        let mut may_be_sent = false;
        while responses.len() <= ATTEMPT_REQUESTS_MAX {
            let response = match account.adapter.next_step(&context, job, &responses) {
                Step::Request(request) => {
                    let url = Url::parse(&request.url).map_err(|_| ForbiddenUrl::Invalid)?;
                    let is_upstream = matches!(job, Job::Forward(_));
                    let trust =
                        if is_upstream { HostTrust::Configured } else { account.hosts.check(&url)? };
                    let response = self.send_and_read(&request, url, trust).await?;
                    may_be_sent =
                        response.status.is_server_error() && may_have_delivered(&request, response.status);
                    response
                }
                Step::Download(download) => match self.download(account, download).await? {
                    Ok(file) => return Ok(AttemptOutput::File(file)),
                    Err(response) => response,
                },
                Step::Done(outcome) => return Ok(AttemptOutput::Done(outcome)),
                Step::Retry(reason) => return Err(JobError::temporary(account, reason, may_be_sent)),
                Step::Fail(reason) => return Err(JobError { reason, is_temporary: false }),
            };
            responses.push(response);
        }
        Err(JobError::permanent(ErrorClass::Unexpected, "The job needs too many requests."))
    }

    /// The file, or else the response that came instead of it.
    async fn download(
        &self,
        account: &Account,
        download: Download,
    ) -> Result<Result<OpenFile, Response>, JobError> {
        let Download {
            mut request, cipher, error_media_types: error_types, name, size, allows_any_host, ..
        } = download;
        let mut url = Url::parse(&request.url).map_err(|_| ForbiddenUrl::Invalid)?;
        for _ in 0..=REDIRECTS_MAX {
            let trust =
                if allows_any_host { account.hosts.check_unlisted(&url) } else { account.hosts.check(&url) };
            let response = self.send_request(&request, url.clone(), trust?).await?;
            let header = |name| response.headers().get(name).and_then(|value| value.to_str().ok());
            if let Some(location) = header(LOCATION).filter(|_| response.status().is_redirection()) {
                let next = url.join(location).map_err(|_| ForbiddenUrl::Invalid)?;
                // Any of the adapter's headers may be a credential.
                if next.origin() != url.origin() {
                    request = holdfast_channel_adapters::Request::get(next.as_str());
                }
                url = next;
                continue;
            }
            let content_type = header(CONTENT_TYPE).unwrap_or_default().to_ascii_lowercase();
            if !response.status().is_success()
                || error_types.iter().any(|error| content_type.starts_with(error))
            {
                return self
                    .read_response(response)
                    .await
                    .map(Err)
                    .map_err(|cause| interrupted_error(false, cause));
            }
            let size = response.content_length().or(size);
            return Ok(Ok(OpenFile { name, size, chunks: with_cipher(body_chunks(response), cipher) }));
        }
        Err(JobError::permanent(ErrorClass::ContentRejected, "The download was redirected too often."))
    }
}

fn body_chunks(response: reqwest::Response) -> Chunks {
    let next = |mut response: reqwest::Response| async move {
        match response.chunk().await {
            Ok(chunk) => Ok(chunk.map(|chunk| (chunk, response))),
            Err(error) => Err(std::io::Error::other(error.without_url())),
        }
    };
    stream::try_unfold(response, next).boxed()
}
