//! SMS and MMS through Twilio's Programmable Messaging API.

mod errors;
mod inbound;
mod signing;

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use crate::json::LenientJson as _;
use crate::{
    Capabilities, ChannelAdapter, CheckReport, Context, ConversationInfo, Delivery, Download, FailureReason,
    FileRule, Finding, Forward, InboundBatch, InvalidSignature, Job, LengthUnit, MediaRef, Outcome, PartBody,
    ProviderProfile, RawRequest, Request, Response, Secret, Setup, Step, sms,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://api.twilio.com";

/// Twilio retries a webhook only if its URL ends in this fragment.
const RETRY_FRAGMENT: &str = "#rc=5&rp=all";
const CORRELATION_PARAMETER: &str = "c";
const TEXT_MAX: usize = 1_600;
/// Twilio resizes these images for the carrier. It does not resize other files.
const RESIZED_IMAGE_TYPES: [&str; 3] = ["image/jpeg", "image/png", "image/gif"];
const IMAGE_BYTES_MAX: u64 = 5_000_000 - 10_000;
const FILE_TYPES: [&str; 6] =
    ["application/pdf", "audio/mpeg", "audio/mp4", "audio/amr", "video/mp4", "text/vcard"];
const FILE_BYTES_MAX: u64 = 500_000;

/// A Twilio number.
#[derive(Clone, Debug)]
pub struct Twilio {
    pub api_url: String,
    pub account_sid: String,
    /// The current token first.
    pub auth_tokens: Vec<Secret>,
    pub from: String,
    pub messaging_service_sid: Option<String>,
    /// Authenticates requests instead of the auth token.
    pub api_key: Option<ApiKey>,
    pub has_mms: bool,
}

/// A Twilio API key.
#[derive(Clone, Debug)]
pub struct ApiKey {
    pub sid: Secret,
    pub secret: Secret,
}

impl ChannelAdapter for Twilio {
    fn account(&self) -> &str {
        bare_number(&self.from)
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            response_deadline: Duration::from_secs(15),
            media_hosts: &["api.twilio.com", "*.twiliocdn.com", "s3-external-1.amazonaws.com"],
            has_receipts: true,
            accepts_unknown_accounts: true,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let instructions = "In the Twilio Console, enter the whole URL as the number's webhook for \
                            \"A message comes in\", or under Integration of its Messaging Service.";
        Setup { webhook_url: webhook_url(cx), instructions: instructions.to_owned(), ..Setup::default() }
    }

    fn parse_webhook(&self, cx: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        signing::verify(&self.auth_tokens, &cx.webhook_url, request)?;
        Ok(InboundBatch {
            response: Response::ok("text/xml", "<Response/>"),
            events: inbound::parse_events(request),
        })
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let mut capabilities = Capabilities::text_only(TEXT_MAX, LengthUnit::Utf16);
        if self.has_mms {
            capabilities.file_rules = vec![
                FileRule::new(&RESIZED_IMAGE_TYPES, IMAGE_BYTES_MAX, TEXT_MAX),
                FileRule::new(&FILE_TYPES, FILE_BYTES_MAX, TEXT_MAX),
            ];
            capabilities.url_image_caption_max = Some(TEXT_MAX);
            capabilities.undeliverable_images = &["webp", "svg", "avif", "jxl", "ico"];
        }
        capabilities
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        match (job, responses.first()) {
            (Job::Forward(forward), _) => forward.step(responses, |forward| self.upstream_request(forward)),
            (Job::Typing { .. } | Job::FetchToken, _) => Step::Done(Outcome::Finished),
            (Job::Register, _) => Step::unsupported("registering the webhook"),
            (Job::Resolve(_), _) => Step::unsupported("deferred content"),
            (Job::Send(delivery), None) => Step::Request(self.message_request(cx, delivery)),
            (Job::Download(media), None) => Step::Download(self.download(media)),
            (Job::Check, None) => {
                let query = form_urlencoded::byte_serialize(self.from.as_bytes()).collect::<String>();
                let url = self.resource_url(&format!("IncomingPhoneNumbers.json?PhoneNumber={query}"));
                Step::Request(self.authorized(Request::get(url)))
            }
            (Job::Download(_), Some(response)) => errors::from_download(response).into(),
            (_, Some(response)) if !response.status.is_success() => errors::from_response(response).into(),
            (Job::Send(_), Some(response)) => send_outcome(response),
            (Job::Check, Some(response)) => match response.json()["incoming_phone_numbers"].as_array() {
                Some(numbers) => {
                    let findings = self.findings(cx, numbers);
                    Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() }))
                }
                None => FailureReason::from_status(response).into(),
            },
        }
    }
}

impl Twilio {
    fn resource_url(&self, name: &str) -> String {
        format!("{}/2010-04-01/Accounts/{}/{name}", self.api_url, self.account_sid)
    }

    fn auth_token(&self) -> &str {
        self.auth_tokens.first().map_or("", Secret::expose)
    }

    fn authorized(&self, request: Request) -> Request {
        let credentials = match &self.api_key {
            Some(key) => format!("{}:{}", key.sid.expose(), key.secret.expose()),
            None => format!("{}:{}", self.account_sid, self.auth_token()),
        };
        request.header("authorization", format!("Basic {}", STANDARD.encode(credentials)))
    }

    fn message_request(&self, cx: &Context, delivery: &Delivery) -> Request {
        let (text, media) = match &delivery.part.body {
            PartBody::Text(text) | PartBody::Content { text, .. } | PartBody::Template { text, .. } => {
                (text, "")
            }
            PartBody::File { file, caption } => (caption, file.url.as_str()),
            PartBody::Image { url, caption } => (caption, url.as_str()),
        };
        let to = delivery.to.value.as_str();
        // A customer who wrote through another Twilio channel has an address such as `whatsapp:+1555…`.
        let from = match to.split_once(':') {
            Some((channel, _)) => format!("{channel}:{}", self.from),
            None => self.from.clone(),
        };
        let correlation: String =
            form_urlencoded::byte_serialize(delivery.correlation_id.as_bytes()).collect();
        let callback = format!("{}?{CORRELATION_PARAMETER}={correlation}{RETRY_FRAGMENT}", cx.webhook_url);
        let text = sms::normalize(text);
        let mut fields = vec![
            ("To", to),
            ("From", from.as_str()),
            ("MessagingServiceSid", self.messaging_service_sid.as_deref().unwrap_or_default()),
            ("Body", text.as_str()),
            ("MediaUrl", media),
            ("StatusCallback", callback.as_str()),
        ];
        fields.retain(|(_, value)| !value.is_empty());
        self.authorized(Request::post(self.resource_url("Messages.json"))).form(&fields).delivering()
    }

    /// Only the API itself receives the credentials.
    fn download(&self, media: &MediaRef) -> Download {
        let request = Request::get(&media.locator);
        Download::new(
            if request.has_origin_of(&self.api_url) { self.authorized(request) } else { request },
            media,
        )
    }

    /// The signature covers the URL, so it is computed again for the upstream's.
    fn upstream_request(&self, forward: &Forward) -> Request {
        let upstream = forward.upstream_url.split('#').next().unwrap_or_default().to_owned();
        let mut request = Forward { upstream_url: upstream, ..forward.clone() }.unchanged_request();
        let signature = signing::sign(self.auth_token(), &request.url, &forward.request);
        request.headers.retain(|(name, _)| name != signing::HEADER);
        request.header(signing::HEADER, signature)
    }

    fn findings(&self, cx: &Context, numbers: &[Value]) -> Vec<Finding> {
        let mut findings = vec![Finding::passed("Twilio accepted the credentials.")];
        // Short codes and sender names are not listed among the account's phone numbers.
        if !self.from.starts_with('+') {
            return findings;
        }
        let Some(number) = numbers.iter().find(|number| number["phone_number"] == self.from.as_str()) else {
            let fix = "Set `from` to one of the account's numbers, with its plus sign and country code.";
            findings.push(Finding::failed("The account does not own the number in `from`.", fix));
            return findings;
        };
        findings.push(Finding::passed("The account owns the number."));
        if self.has_mms && number["capabilities"]["mms"] == false {
            findings.push(Finding::failed("The number cannot send MMS.", "Remove `mms = true`."));
        }
        let fix = format!("Set the number's messaging webhook to {}", webhook_url(cx));
        match number["sms_url"].text().strip_prefix(&cx.webhook_url) {
            // A Messaging Service can have a webhook of its own.
            _ if self.messaging_service_sid.is_some() => {}
            Some(RETRY_FRAGMENT) => findings.push(Finding::passed("The number's webhook is this channel.")),
            Some("") => findings.push(Finding::failed("Twilio will not retry the number's webhook.", fix)),
            Some(_) | None => {
                findings.push(Finding::failed("The number's webhook is not this channel.", fix))
            }
        }
        findings
    }
}

/// A number without its plus sign and without a prefix such as `whatsapp:`.
fn bare_number(number: &str) -> &str {
    number.rsplit([':', '+']).next().unwrap_or(number)
}

fn webhook_url(cx: &Context) -> String {
    format!("{}{RETRY_FRAGMENT}", cx.webhook_url)
}

fn send_outcome(response: &Response) -> Step {
    let message = response.json();
    match (message["status"].text(), message["sid"].non_blank()) {
        ("failed" | "undelivered", _) => errors::from_delivery(message["error_code"].number()).into(),
        (_, Some(sid)) => Step::sent(Some(sid)),
        (_, None) => FailureReason::from_status(response).into(),
    }
}
