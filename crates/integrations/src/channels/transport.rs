//! One HTTP exchange with a provider. It tells a request that was never written from one whose outcome is
//! unknown.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt as _};
use holdfast_channel_adapters::{Body, ErrorClass, FailureReason, FileBody, FileCipher, Request, Response};
use http_body::{Frame, SizeHint};
use parking_lot::Mutex;
use reqwest::header::{CONTENT_LENGTH, HeaderMap, HeaderName, HeaderValue};
use reqwest::{StatusCode, Url};

use super::hosts::{ForbiddenUrl, HostTrust, PublicResolver};
use super::{Channels, JobError, outgoing};
use crate::http_client::{LazyClient, describe_error};

/// Time to connect. It is shorter than [`RESPONSE_TIMEOUT`], so that an unreachable provider is never taken
/// for one that may have received the request.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// Time for a request without a file until its response begins, and again for the response's body.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(20);
/// An upload gets one more second for this many bytes.
const UPLOAD_BYTES_PER_SECOND: u64 = 128 << 10;
const RESPONSE_BYTES_MAX: usize = 4 << 20;

static CLIENT: LazyClient = LazyClient::new(|builder| builder.connect_timeout(CONNECT_TIMEOUT));
static PUBLIC_CLIENT: LazyClient =
    LazyClient::new(|builder| builder.connect_timeout(CONNECT_TIMEOUT).dns_resolver(PublicResolver));

impl Channels {
    pub(super) async fn send_and_read(
        &self,
        request: &Request,
        url: Url,
        trust: HostTrust,
    ) -> Result<Response, JobError> {
        let response = self.send_request(request, url, trust).await?;
        let may_be_delivered = may_have_delivered(request, response.status());
        self.read_response(response).await.map_err(|cause| interrupted_error(may_be_delivered, cause))
    }

    /// Sends a request and waits for the response's headers.
    pub(super) async fn send_request(
        &self,
        request: &Request,
        url: Url,
        trust: HostTrust,
    ) -> Result<reqwest::Response, JobError> {
        let client = match trust {
            HostTrust::Configured => CLIENT.get(),
            HostTrust::PublicOnly => PUBLIC_CLIENT.get(),
        };
        let client =
            client.map_err(|error| JobError::permanent(ErrorClass::ConfigError, error.to_string()))?;
        let builder = client.request(request.method.clone(), url).headers(headers(request)?);
        let is_complete = Arc::new(AtomicBool::new(!matches!(request.body, Body::File(_))));
        let (builder, timeout) = match &request.body {
            Body::Empty if request.method == reqwest::Method::GET => (builder, RESPONSE_TIMEOUT),
            Body::Empty => (builder.header(CONTENT_LENGTH, 0), RESPONSE_TIMEOUT),
            Body::Bytes(bytes) => (builder.body(bytes.clone()), RESPONSE_TIMEOUT),
            Body::File(file) => {
                let body = reqwest::Body::wrap(self.upload_body(file, is_complete.clone())?);
                let transfer = Duration::from_secs(file.length() / UPLOAD_BYTES_PER_SECOND);
                (builder.header(CONTENT_LENGTH, file.length()).body(body), RESPONSE_TIMEOUT + transfer)
            }
        };
        let sent = self.timeout(timeout, builder.send()).await;
        let may_be_delivered = request.is_delivery && is_complete.load(Ordering::Relaxed);
        match sent {
            Some(Ok(response)) => Ok(response),
            Some(Err(error)) if is_forbidden(&error) => Err(ForbiddenUrl::Private.into()),
            Some(Err(error)) => {
                Err(interrupted_error(may_be_delivered && !error.is_connect(), describe_error(error)))
            }
            None => Err(interrupted_error(may_be_delivered, "timed out".to_owned())),
        }
    }

    /// Reads a response of bounded size. The error is its cause.
    pub(super) async fn read_response(&self, mut response: reqwest::Response) -> Result<Response, String> {
        let status = response.status();
        let headers = std::mem::take(response.headers_mut());
        let reading = async {
            let mut body = Vec::new();
            while let Some(chunk) = response.chunk().await.map_err(describe_error)? {
                if body.len() + chunk.len() > RESPONSE_BYTES_MAX {
                    return Err(format!("the response exceeds {RESPONSE_BYTES_MAX} bytes"));
                }
                body.extend_from_slice(&chunk);
            }
            Ok(body)
        };
        let body = self.timeout(RESPONSE_TIMEOUT, reading).await.ok_or("timed out")??;
        Ok(Response { status, headers, body: body.into() })
    }

    fn upload_body(&self, body: &FileBody, is_complete: Arc<AtomicBool>) -> Result<TrackedBody, JobError> {
        let missing =
            || JobError::permanent(ErrorClass::ContentRejected, "The file is not in the file store.");
        let (files, copy) =
            self.files.as_ref().zip(outgoing::parse_file_copy(&body.file.id)).ok_or_else(missing)?;
        let content = files.read(copy, 0, body.file.size).map(|chunk| chunk.map_err(io::Error::other));
        let chunks = stream::iter([Ok(body.prefix.clone())])
            .chain(with_cipher(content.boxed(), body.cipher.clone()))
            .chain(stream::iter([Ok(body.suffix.clone())]));
        Ok(TrackedBody { chunks: Mutex::new(chunks.boxed()), remaining: body.length(), is_complete })
    }
}

/// Whether the customer may have the message after this status. A gateway's error only says that it got no usable
/// response, and an internal error can follow the work.
pub(super) fn may_have_delivered(request: &Request, status: StatusCode) -> bool {
    // 520 and 524 are Cloudflare's forms of 502 and 504.
    request.is_delivery && matches!(status.as_u16(), 200..=299 | 500 | 502 | 504 | 520 | 524)
}

/// The bytes of a file, as they arrive.
pub type Chunks = BoxStream<'static, io::Result<Bytes>>;

/// Encrypts or decrypts a file, if there is a cipher.
pub(super) fn with_cipher(chunks: Chunks, cipher: Option<FileCipher>) -> Chunks {
    let Some(cipher) = cipher else { return chunks };
    let mut offset = 0;
    let apply = move |chunk: io::Result<Bytes>| {
        let mut bytes = Vec::from(chunk?);
        cipher.apply(offset, &mut bytes).map_err(|_| io::Error::other("the file cipher failed"))?;
        offset += bytes.len() as u64;
        Ok(Bytes::from(bytes))
    };
    chunks.map(apply).boxed()
}

fn headers(request: &Request) -> Result<HeaderMap, JobError> {
    let mut headers = HeaderMap::new();
    for (name, value) in &request.headers {
        let parsed = HeaderName::from_bytes(name.as_bytes()).ok().zip(HeaderValue::from_str(value).ok());
        let (name, mut value) = parsed.ok_or_else(|| {
            JobError::permanent(
                ErrorClass::ConfigError,
                format!("The `{name}` header has invalid characters."),
            )
        })?;
        value.set_sensitive(true);
        headers.append(name, value);
    }
    headers.remove(CONTENT_LENGTH);
    Ok(headers)
}

fn is_forbidden(error: &reqwest::Error) -> bool {
    let first: &(dyn std::error::Error + 'static) = error;
    std::iter::successors(Some(first), |error| error.source()).any(|error| error.is::<ForbiddenUrl>())
}

pub(super) fn interrupted_error(may_be_delivered: bool, cause: String) -> JobError {
    let class = if may_be_delivered { ErrorClass::UnknownOutcome } else { ErrorClass::Transient };
    let reason = FailureReason::new(class, format!("No response from the provider: {cause}.")).with_fix(
        "Check `api_url`, and that the node can reach the provider through your firewall or proxy.",
    );
    JobError { reason, is_temporary: true }
}

/// A request body that records whether all of it was handed to the connection.
struct TrackedBody {
    /// The lock only makes the body `Sync`.
    chunks: Mutex<Chunks>,
    remaining: u64,
    is_complete: Arc<AtomicBool>,
}

impl http_body::Body for TrackedBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let this = self.get_mut();
        let next = ready!(this.chunks.get_mut().poll_next_unpin(context));
        if let Some(Ok(chunk)) = &next {
            this.remaining = this.remaining.saturating_sub(chunk.len() as u64);
            this.is_complete.store(this.remaining == 0, Ordering::Relaxed);
        }
        Poll::Ready(next.map(|chunk| chunk.map(Frame::data)))
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.remaining)
    }
}
