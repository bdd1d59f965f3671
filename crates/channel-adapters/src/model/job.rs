//! Work that needs requests to a provider, as a sequence of steps.

use std::time::Duration;

use super::{
    Address, Body, ConversationInfo, ErrorClass, FailureReason, FileCipher, InboundEvent, MediaRef, Part,
    RawRequest, Request, Response, Secret, Time,
};

/// Something to do at the provider. Each attempt starts again with no responses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Job {
    /// Ends with [`Outcome::Sent`].
    Send(Box<Delivery>),
    /// Ends with a successful [`Step::Download`].
    Download(MediaRef),
    /// Ends with [`Outcome::Finished`].
    Typing { to: Address, is_typing: bool, conversation: ConversationInfo },
    /// Fetches the content of a deferred event, or the profile of a message's sender. Ends with [`Outcome::Resolved`].
    Resolve(Box<InboundEvent>),
    /// Ends with [`Outcome::Token`].
    FetchToken,
    /// Checks the credentials and the account. Ends with [`Outcome::Checked`].
    Check,
    /// Registers the webhook URL, where the provider has an API for that. Ends with [`Outcome::Finished`].
    Register,
    /// Ends with [`Outcome::Forwarded`].
    Forward(Box<Forward>),
}

/// One part on its way to a customer.
#[derive(Clone, PartialEq, Eq)]
pub struct Delivery {
    pub to: Address,
    pub part: Part,
    /// `SESSION.SEQ.PART`, the same in every retry.
    pub correlation_id: String,
    pub written_at: Time,
    pub is_from_human: bool,
    pub conversation: ConversationInfo,
}

/// A verified webhook request for the system that shares the account.
#[derive(Clone, PartialEq, Eq)]
pub struct Forward {
    pub request: RawRequest,
    pub upstream_url: String,
    /// The addresses in the request that are served here. The adapter removes their events and signs the rest
    /// again. If it is empty, the body is forwarded unchanged.
    pub served_here: Vec<Address>,
}

impl Forward {
    /// The request with its query, body and end-to-end headers unchanged.
    #[must_use]
    pub fn unchanged_request(&self) -> Request {
        const HOP_BY_HOP_HEADERS: [&str; 11] = [
            "host",
            "connection",
            "content-length",
            "transfer-encoding",
            "keep-alive",
            "upgrade",
            "te",
            "trailer",
            "expect",
            "accept-encoding",
            "proxy-authorization",
        ];
        let RawRequest { method, query, headers, body } = &self.request;
        let separator = if self.upstream_url.contains('?') { "&" } else { "?" };
        let separator = if query.is_empty() { "" } else { separator };
        let mut request = Request::new(method.clone(), format!("{}{separator}{query}", self.upstream_url));
        request.headers = headers
            .iter()
            .filter(|(name, _)| !HOP_BY_HOP_HEADERS.contains(&name.as_str()))
            .filter_map(|(name, value)| Some((name.as_str().to_owned(), value.to_str().ok()?.to_owned())))
            .collect();
        request.body = if body.is_empty() { Body::Empty } else { Body::Bytes(body.clone()) };
        request
    }

    /// The steps of a forward job: the request that `build` returns, then the upstream's response.
    pub fn step(&self, responses: &[Response], build: impl FnOnce(&Self) -> Request) -> Step {
        match responses.first() {
            None => Step::Request(build(self)),
            Some(response) => Step::Done(Outcome::Forwarded(response.clone())),
        }
    }
}

/// What the server does next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Send it without following redirects, and ask again with the response, whatever its status.
    Request(Request),
    /// Stream the response into file storage, which ends the job. If the response is not the file, ask again
    /// with it.
    Download(Download),
    Done(Outcome),
    Retry(FailureReason),
    Fail(FailureReason),
}

impl Step {
    /// Fails a job that the provider has no equivalent for.
    #[must_use]
    pub fn unsupported(feature: &str) -> Self {
        Self::Fail(FailureReason::new(
            ErrorClass::ContentRejected,
            format!("This channel does not support {feature}."),
        ))
    }

    /// Ends a send.
    #[must_use]
    pub const fn sent(provider_id: Option<String>) -> Self {
        Self::Done(Outcome::Sent { provider_id, receipt_wait: None })
    }
}

impl From<FailureReason> for Step {
    /// Retries or fails, according to the reason's class.
    fn from(reason: FailureReason) -> Self {
        if reason.class.is_temporary() { Self::Retry(reason) } else { Self::Fail(reason) }
    }
}

/// The request for a file's bytes. It may follow redirects within the channel's media hosts.
#[derive(Clone, PartialEq, Eq)]
pub struct Download {
    pub request: Request,
    pub cipher: Option<FileCipher>,
    /// A response is the file if its status is 2xx and its `Content-Type` starts with none of these.
    pub error_media_types: &'static [&'static str],
    /// The best known name, media type and size, which replace those of the job.
    pub name: Option<String>,
    pub mime: Option<String>,
    pub size: Option<u64>,
    /// Whether the provider's API named the URL, and its host can be any public address, without TLS.
    pub allows_any_host: bool,
}

impl Download {
    /// A plain download that keeps what the webhook said about the file.
    #[must_use]
    pub fn new(request: Request, media: &MediaRef) -> Self {
        let name = media.name.clone();
        let mime = media.mime.clone();
        Self {
            request,
            cipher: None,
            error_media_types: &[],
            name,
            mime,
            size: media.size,
            allows_any_host: false,
        }
    }
}

/// The result of a job.
#[derive(Clone, PartialEq, Eq)]
pub enum Outcome {
    Sent {
        /// The id that receipts, quotes and reactions will name.
        provider_id: Option<String>,
        /// The next message could overtake this one: wait this long for a receipt before sending it.
        receipt_wait: Option<Duration>,
    },
    /// The job has no result, or there was nothing to do.
    Finished,
    Resolved(Box<InboundEvent>),
    Token {
        token: Secret,
        expires_in: Duration,
    },
    Checked(CheckReport),
    /// The upstream's response, whatever its status.
    Forwarded(Response),
}

/// What a check found. If the credentials do not work at all, the job fails with a reason and its fix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CheckReport {
    pub findings: Vec<Finding>,
    pub templates: Vec<ApprovedTemplate>,
}

/// One line of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub text: String,
    /// What the operator must do; `None` if the step passed.
    pub fix: Option<String>,
}

impl Finding {
    /// A step that passed.
    pub fn passed(text: impl Into<String>) -> Self {
        Self { text: text.into(), fix: None }
    }

    /// A step that failed, with its fix.
    pub fn failed(text: impl Into<String>, fix: impl Into<String>) -> Self {
        Self { text: text.into(), fix: Some(fix.into()) }
    }
}

/// A template that can be pasted into the channel's configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApprovedTemplate {
    pub name: String,
    pub language: String,
    /// The body, with `{{1}}`, `{{2}}` and so on.
    pub text: String,
    /// The provider's names of those placeholders, if it does not number them.
    pub parameter_names: Vec<String>,
    /// `image`, `video` or `document`, if its header needs a file.
    pub header_kind: Option<String>,
}

redacted_debug!(Delivery, Forward, Download, Outcome);
