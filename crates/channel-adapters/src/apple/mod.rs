//! Apple Messages for Business, through the REST API for messaging service providers.

mod attachments;
mod inbound;
mod interactive;
mod send;
mod token;

use crate::{
    Capabilities, ChannelAdapter, CheckReport, ChoiceLimits, Context, ConversationInfo, ErrorClass,
    FailureReason, FileRule, Finding, Forward, InboundBatch, InvalidSignature, Job, LengthUnit, Outcome,
    ProviderProfile, RawRequest, Request, Response, Secret, Setup, Step,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://mspgw.push.apple.com";

/// Apple publishes no limit for text.
const TEXT_CHARS_MAX: usize = 10_000;
/// The limit of the title of a message bubble, also used for the texts of its items.
const TITLE_CHARS_MAX: usize = 512;
const FILE_BYTES_MAX: u64 = 100_000_000;

/// A business at Apple.
#[derive(Clone, Debug)]
pub struct Apple {
    pub api_url: String,
    pub msp_id: String,
    pub business_id: String,
    /// In Base64; the current secret first.
    pub secrets: Vec<Secret>,
}

impl ChannelAdapter for Apple {
    fn account(&self) -> &str {
        &self.business_id
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            media_hosts: &["*.icloud-content.com", "*.icloud.com", "*.apple.com"],
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let instructions = "In Apple Business Register, enter this URL as the base URL of your messaging \
                            platform. Apple appends /message to it.";
        Setup {
            webhook_url: cx.webhook_url.clone(),
            instructions: instructions.to_owned(),
            ..Setup::default()
        }
    }

    fn parse_webhook(&self, cx: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        token::verify(self, cx.now, request)?;
        let events = vec![inbound::parse_event(request, self.provider_profile().body_bytes_max)];
        Ok(InboundBatch { response: Response::default(), events })
    }

    fn capabilities(&self, _: &Context, conversation: &ConversationInfo) -> Capabilities {
        let device = conversation.device.as_deref().unwrap_or_default();
        let has = |name: &str| device.split(',').any(|capability| capability == name);
        let picker = ChoiceLimits::new(100, TITLE_CHARS_MAX, TITLE_CHARS_MAX);
        Capabilities {
            file_rules: vec![FileRule::new(&["*"], FILE_BYTES_MAX, TEXT_CHARS_MAX)],
            // Quick replies do not display a text of their own.
            quick_replies: has("QUICK").then_some(ChoiceLimits {
                min_items: 2,
                max_items: 5,
                text_max: 0,
                ..picker
            }),
            // A rich link requires the bytes of an image.
            link: None,
            list: has("LIST").then_some(ChoiceLimits {
                description_max: TITLE_CHARS_MAX,
                is_multi_select: true,
                ..picker
            }),
            time_picker: has("TIME").then_some(picker),
            has_forms: has("FORM"),
            has_typing: true,
            ..Capabilities::text_only(TEXT_CHARS_MAX, LengthUnit::Chars)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        let step = |gateway: Gateway<'_>| match job {
            Job::Send(delivery) => send::send_step(&gateway, cx, delivery, responses),
            Job::Typing { to, is_typing, .. } if responses.is_empty() => {
                Ok(send::typing_step(&gateway, cx, to, *is_typing))
            }
            Job::Download(media) => attachments::download(&gateway, media, responses),
            Job::Resolve(event) => attachments::fetch_large_reply(&gateway, event, responses),
            Job::Check => check(&gateway, responses),
            Job::Register => Ok(Step::unsupported("registering the webhook")),
            Job::Forward(forward) => Ok(forward.step(responses, Forward::unchanged_request)),
            Job::Typing { .. } | Job::FetchToken => Ok(Step::Done(Outcome::Finished)),
        };
        let gateway = token::issue(self, cx.now).map(|token| Gateway { account: self, token });
        gateway.and_then(step).unwrap_or_else(Step::from)
    }
}

/// Builds authenticated requests to Apple's gateway.
struct Gateway<'a> {
    account: &'a Apple,
    token: String,
}

impl Gateway<'_> {
    fn request(&self, method: http::Method, endpoint: &str) -> Request {
        Request::new(method, format!("{}/v1/{endpoint}", self.account.api_url))
            .bearer(&self.token)
            .header("source-id", &self.account.business_id)
            .header("msp-agent", "Holdfast")
    }
}

/// Apple has no status endpoint. Asking for an upload URL authenticates, and sends nothing to a customer.
fn check(gateway: &Gateway<'_>, responses: &[Response]) -> Result<Step, FailureReason> {
    let Some(response) = responses.first() else {
        return Ok(Step::Request(attachments::pre_upload_request(gateway, 1)));
    };
    attachments::response_field(response, "upload-url")?;
    let findings = vec![Finding::passed("Apple accepted the credentials.")];
    Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() })))
}

fn require_success(response: &Response) -> Result<(), FailureReason> {
    match response.status.as_u16() {
        200..=299 => Ok(()),
        status @ (401 | 403) => {
            Err(FailureReason::new(ErrorClass::AuthExpired, "Apple rejected the credentials.")
                .with_code(format!("HTTP {status}"))
                .with_fix("Check `msp_id`, `secret`, and that the business is linked to your platform."))
        }
        _ => Err(FailureReason::from_status(response)),
    }
}
