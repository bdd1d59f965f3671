//! Requests to the X API, and the classes of its errors.

use std::time::Duration;

use serde_json::{Value, json};

use super::{X, oauth};
use crate::json::LenientJson as _;
use crate::render::readable;
use crate::signature::{hex, hmac_sha256};
use crate::{
    CheckReport, Context, Delivery, Download, ErrorClass, FailureReason, Finding, MediaRef, Outcome,
    PartBody, Request, Response, Step,
};

/// The hosts that serve the private images of direct messages. Videos are public.
const PRIVATE_MEDIA_ORIGINS: [&str; 2] = ["https://ton.twitter.com", "https://ton.x.com"];
const RATE_LIMIT_HEADER_PREFIXES: [&str; 3] = ["x-rate-limit", "x-user-limit-24hour", "x-app-limit-24hour"];
const PERMISSION_FIX: &str =
    "Give the app the permission \"Read and write and Direct message\", then generate a new access token.";

/// One step of a job.
pub(super) struct Client<'a> {
    pub(super) account: &'a X,
    pub(super) cx: &'a Context,
    pub(super) responses: &'a [Response],
}

impl Client<'_> {
    pub(super) fn send(&self, delivery: &Delivery) -> Result<Step, FailureReason> {
        let (body, response) = match &delivery.part.body {
            PartBody::Text(text) | PartBody::Content { text, .. } | PartBody::Template { text, .. } => {
                (json!({"text": text}), self.responses.first())
            }
            PartBody::Image { url, caption } => {
                (json!({"text": readable::join_lines([caption, url])}), self.responses.first())
            }
            PartBody::File { file, caption } => {
                let Some(uploaded) = self.responses.first() else {
                    let fields = [("media_category", "dm_image")];
                    let request = Request::post(self.url("media/upload"));
                    return Ok(self.signed_step(request.multipart(&self.cx.random, &fields, "media", file)));
                };
                let mut body = json!({"attachments": [{"media_id": self.id_in_response(uploaded, "id")?}]});
                if !caption.is_empty() {
                    body["text"] = json!(caption);
                }
                (body, self.responses.get(1))
            }
        };
        let Some(response) = response else {
            let url =
                self.url(&format!("dm_conversations/with/{}/messages", oauth::encode(&delivery.to.value)));
            return Ok(self.signed_step(Request::post(url).json(&body).delivering()));
        };
        let status = response.status.as_u16();
        if matches!(status, 403 | 404) && !is_app_problem(&response.json()) {
            let text = "The customer does not accept direct messages from this account.";
            return Err(FailureReason::new(ErrorClass::RecipientUnreachable, text)
                .with_code(format!("HTTP {status}")));
        }
        Ok(Step::sent(Some(self.id_in_response(response, "dm_event_id")?)))
    }

    pub(super) fn download(&self, media: &MediaRef) -> Step {
        if let Some(response) = self.responses.first() {
            return self.failure_reason(response).into();
        }
        let request = Request::get(&media.locator);
        let mut origins = PRIVATE_MEDIA_ORIGINS.into_iter().chain([self.account.api_url.as_str()]);
        let is_private = origins.any(|origin| request.has_origin_of(origin));
        Step::Download(Download::new(if is_private { self.signed(request) } else { request }, media))
    }

    pub(super) fn check(&self) -> Result<Step, FailureReason> {
        let Some(response) = self.responses.first() else {
            return Ok(self.signed_step(Request::get(self.url("users/me"))));
        };
        let id = self.id_in_response(response, "id")?;
        let mut findings = vec![Finding::passed("X accepted the credentials.")];
        if id != self.account.user_id {
            let fix = format!("Set `user_id` to \"{id}\", or use the access token of the intended account.");
            findings.push(Finding::failed("The access token belongs to another account.", fix));
        }
        if response.header("x-access-level").is_some_and(|level| !level.contains("directmessages")) {
            findings.push(Finding::failed("The access token cannot use direct messages.", PERMISSION_FIX));
        }
        if url::Url::parse(&self.cx.webhook_url)
            .is_ok_and(|url| url.scheme() == "https" && url.port().is_some())
        {
            let fix = "Serve `messaging.public_url` on port 443.";
            findings.push(Finding::failed("X does not accept a webhook URL with a port.", fix));
        }
        Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() })))
    }

    fn url(&self, path: &str) -> String {
        format!("{}/2/{path}", self.account.api_url)
    }

    fn signed_step(&self, request: Request) -> Step {
        Step::Request(self.signed(request))
    }

    /// The server rejects a request whose URL is invalid, so that one is left unsigned.
    fn signed(&self, request: Request) -> Request {
        let nonce = hex(&hmac_sha256(&self.cx.random, &self.responses.len().to_be_bytes())[..16]);
        match self.account.authorization(&request, &nonce, self.cx.now) {
            Some(authorization) => request.header("authorization", authorization),
            None => request,
        }
    }

    fn id_in_response(&self, response: &Response, name: &str) -> Result<String, FailureReason> {
        let id = response.json()["data"][name].non_blank();
        id.filter(|_| response.status.is_success()).ok_or_else(|| self.failure_reason(response))
    }

    fn failure_reason(&self, response: &Response) -> FailureReason {
        let by_status = FailureReason::from_status(response);
        let reason = match response.status.as_u16() {
            400 => FailureReason::new(ErrorClass::ContentRejected, "X rejected the content."),
            401 => FailureReason::new(ErrorClass::AuthExpired, "X rejected the credentials.").with_fix(
                "Check `consumer_key`, `consumer_secret`, `token`, `token_secret` and the node's clock.",
            ),
            402 => FailureReason::new(ErrorClass::ConfigError, "The developer account has no credits left.")
                .with_fix("Add credits in the X Developer Console."),
            403 => FailureReason::new(ErrorClass::ConfigError, "X denied access.").with_fix(PERMISSION_FIX),
            429 => {
                return FailureReason {
                    retry_after: self.time_until_reset(response).or(by_status.retry_after),
                    ..by_status
                };
            }
            _ => return by_status,
        };
        FailureReason { code: by_status.code, ..reason }
    }

    fn time_until_reset(&self, response: &Response) -> Option<Duration> {
        let number =
            |limit: &str, name: &str| response.header(&format!("{limit}-{name}"))?.parse::<u64>().ok();
        let exhausted = RATE_LIMIT_HEADER_PREFIXES
            .into_iter()
            .filter(|limit| number(limit, "remaining").unwrap_or(0) == 0);
        let reset = exhausted.filter_map(|limit| number(limit, "reset")).max()?;
        Some(Duration::from_secs(reset.saturating_sub(self.cx.now.seconds()).max(1)))
    }
}

/// Whether an error is about the app's access, and not about the recipient.
fn is_app_problem(error: &Value) -> bool {
    let kind = error["type"].text();
    ["oauth1-permissions", "client-forbidden", "unsupported-authentication"]
        .iter()
        .any(|it| kind.ends_with(it))
}
