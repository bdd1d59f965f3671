//! Direct messages on X: webhooks of the X Activity API and the Account Activity API, and the v2 REST API.

mod api;
mod inbound;
mod oauth;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::Method;
use serde_json::json;

use crate::signature::{constant_time_eq, hmac_sha256};
use crate::{
    Body, Capabilities, ChannelAdapter, Context, ConversationInfo, FileRule, Forward, InboundBatch,
    InvalidSignature, Job, LengthUnit, Outcome, ProviderProfile, RawRequest, Request, Response, Secret,
    Setup, Step,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://api.x.com";

const SIGNATURE_HEADER: &str = "x-twitter-webhooks-signature";
const CRC_TOKEN_MAX: usize = 256;
const TEXT_MAX: usize = 10_000;
/// The files that X accepts in one request and without processing.
const IMAGE_TYPES: [&str; 4] = ["image/jpeg", "image/png", "image/gif", "image/webp"];
const IMAGE_BYTES_MAX: u64 = 5_000_000;

/// An account on X, with OAuth 1.0a keys.
#[derive(Clone, Debug)]
pub struct X {
    pub api_url: String,
    pub user_id: String,
    pub consumer_key: Secret,
    /// The current secret first.
    pub consumer_secrets: Vec<Secret>,
    pub token: Secret,
    pub token_secret: Secret,
}

impl ChannelAdapter for X {
    fn account(&self) -> &str {
        &self.user_id
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            media_hosts: &["ton.twitter.com", "ton.x.com", "*.twimg.com"],
            // X reports only reads, and not for every account.
            has_receipts: false,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let instructions = "Register this URL as a webhook of your app in the X Developer Console, then \
                            subscribe the account to these events. The URL must not have a port.";
        Setup {
            webhook_url: cx.webhook_url.clone(),
            verify_token: None,
            webhook_fields: vec!["dm.received", "dm.sent", "dm.read", "dm.indicate_typing", "chat.received"],
            instructions: instructions.to_owned(),
        }
    }

    fn parse_webhook(&self, _: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        if request.method == Method::GET {
            return self.challenge_response(request);
        }
        let given = request.header(SIGNATURE_HEADER).ok_or(InvalidSignature)?.as_bytes();
        let matches =
            |secret: &Secret| constant_time_eq(signature(secret.expose(), &request.body).as_bytes(), given);
        if !self.consumer_secrets.iter().any(matches) {
            return Err(InvalidSignature);
        }
        Ok(InboundBatch {
            response: Response::default(),
            events: inbound::parse_events(&request.body, &self.user_id),
        })
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let files = vec![FileRule::new(&IMAGE_TYPES, IMAGE_BYTES_MAX, TEXT_MAX)];
        Capabilities { file_rules: files, ..Capabilities::text_only(TEXT_MAX, LengthUnit::Utf16) }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        let client = api::Client { account: self, cx, responses };
        let step = match job {
            Job::Send(delivery) => client.send(delivery),
            Job::Download(media) => Ok(client.download(media)),
            Job::Check => client.check(),
            Job::Register => Ok(Step::unsupported("registering the webhook")),
            Job::Forward(forward) => Ok(forward.step(responses, |forward| self.upstream_request(forward))),
            Job::Typing { .. } | Job::FetchToken => Ok(Step::Done(Outcome::Finished)),
            Job::Resolve(_) => Ok(Step::unsupported("deferred content")),
        };
        step.unwrap_or_else(Step::from)
    }
}

impl X {
    fn consumer_secret(&self) -> &str {
        self.consumer_secrets.first().map_or("", Secret::expose)
    }

    /// Anyone can ask for the signature of a token, and it is computed like that of a webhook. Only tokens
    /// that cannot be a JSON object are signed, or the challenge would sign forged events.
    fn challenge_response(&self, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        // A plus sign that is not percent-encoded is decoded as a space.
        let token = request.parameter("crc_token").unwrap_or_default().replace(' ', "+");
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"+/=-_.".contains(&byte);
        if !(1..=CRC_TOKEN_MAX).contains(&token.len()) || !token.bytes().all(is_allowed) {
            return Err(InvalidSignature);
        }
        let body = json!({"response_token": signature(self.consumer_secret(), token.as_bytes())});
        Ok(InboundBatch { response: Response::ok("application/json", body.to_string()), events: Vec::new() })
    }

    fn upstream_request(&self, forward: &Forward) -> Request {
        let mut request = forward.unchanged_request();
        if let Some(body) =
            inbound::body_without_customers(&forward.request.body, &self.user_id, &forward.served_here)
        {
            request.headers.retain(|(name, _)| name != SIGNATURE_HEADER);
            request = request.header(SIGNATURE_HEADER, signature(self.consumer_secret(), body.as_bytes()));
            request.body = Body::Bytes(body.into());
        }
        request
    }
}

fn signature(secret: &str, message: &[u8]) -> String {
    format!("sha256={}", STANDARD.encode(hmac_sha256(secret.as_bytes(), message)))
}
