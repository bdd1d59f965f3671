//! WhatsApp, through Meta's Cloud API.

mod check;
mod content;
mod inbound;
mod outbound;

use std::time::Duration;

use crate::{
    AddressRate, Capabilities, CardLimits, CardShape, ChannelAdapter, ChoiceLimits, Context,
    ConversationInfo, FileRule, InboundBatch, InvalidSignature, Job, LengthUnit, Markup, ProviderProfile,
    RawRequest, Request, Response, Secret, Setup, Step,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://graph.facebook.com/v26.0";

const CAPTION_MAX: usize = 1024;
const AUDIO_TYPES: [&str; 8] = [
    "audio/aac",
    "audio/amr",
    "audio/mpeg",
    "audio/mp4",
    "audio/m4a",
    "audio/x-m4a",
    "audio/ogg",
    "audio/opus",
];
const DOCUMENT_TYPES: [&str; 6] = [
    "application/pdf",
    "text/plain",
    "application/msword",
    "application/vnd.ms-excel",
    "application/vnd.ms-powerpoint",
    "application/vnd.openxmlformats-officedocument.*",
];

/// One business phone number.
#[derive(Clone, Debug)]
pub struct WhatsApp {
    /// With the API version, and without a trailing slash.
    pub api_url: String,
    pub business_account_id: String,
    pub phone_number_id: String,
    pub token: Secret,
    /// The current secret first.
    pub app_secrets: Vec<Secret>,
}

impl WhatsApp {
    fn get(&self, path: &str) -> Request {
        Request::get(format!("{}/{path}", self.api_url)).bearer(self.token.expose())
    }

    fn post(&self, id: &str, edge: &str) -> Request {
        Request::post(format!("{}/{id}/{edge}", self.api_url)).bearer(self.token.expose())
    }
}

impl ChannelAdapter for WhatsApp {
    fn account(&self) -> &str {
        &self.phone_number_id
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            response_deadline: Duration::from_secs(5),
            media_hosts: &["*.fbsbx.com", "*.fbcdn.net"],
            address_rate: Some(AddressRate { refill_interval: Duration::from_secs(6), burst: 45 }),
            has_receipts: true,
            markup: Markup::WhatsApp,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        Setup {
            webhook_url: cx.webhook_url.clone(),
            verify_token: self.app_secrets.first().map(super::verification_token),
            webhook_fields: inbound::SUBSCRIBED_FIELDS.to_vec(),
            instructions:
                "In Meta's app dashboard, open WhatsApp > Configuration, enter the URL and the verify \
                           token, and subscribe to the fields."
                    .to_owned(),
        }
    }

    fn parse_webhook(&self, _: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        super::parse_webhook(&self.app_secrets, request, "whatsapp_business_account", inbound::read_entry)
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        Capabilities {
            file_rules: vec![
                FileRule::new(&["image/jpeg", "image/png"], 5_000_000, CAPTION_MAX),
                FileRule::new(&["video/mp4", "video/3gpp"], 16_000_000, CAPTION_MAX),
                FileRule::new(&AUDIO_TYPES, 16_000_000, 0),
                FileRule::new(&DOCUMENT_TYPES, 100_000_000, CAPTION_MAX),
            ],
            url_image_caption_max: Some(CAPTION_MAX),
            undeliverable_images: &[
                "webp", "gif", "svg", "avif", "heic", "heif", "bmp", "tif", "tiff", "jxl", "ico",
            ],
            quick_replies: Some(ChoiceLimits::new(3, 1024, 20)),
            list: Some(ChoiceLimits { description_max: 72, ..ChoiceLimits::new(10, 1024, 24) }),
            cards: Some(CardLimits {
                min_cards: 2,
                max_cards: 10,
                text_max: 1024,
                title_max: 160,
                description_max: 160,
                max_actions: 2,
                action_title_max: 20,
                shape: CardShape::Uniform,
            }),
            link: Some(ChoiceLimits::new(1, 1024, 20)),
            has_templates: true,
            has_quotes: true,
            has_typing: true,
            ..Capabilities::text_only(4096, LengthUnit::Utf16)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        let step = match job {
            Job::Send(delivery) => self.send(cx, delivery, responses),
            Job::Download(media) => self.download(media, responses),
            Job::Typing { is_typing, conversation, .. } => {
                self.send_typing(*is_typing, conversation, responses)
            }
            Job::Check => self.check(responses),
            Job::Register => {
                super::single_request(responses, || self.post(&self.business_account_id, "subscribed_apps"))
            }
            Job::Forward(forward) => Ok(forward.step(responses, |forward| {
                super::upstream_request(&self.app_secrets, forward, |entry| {
                    inbound::remove_served_here(entry, forward)
                })
            })),
            Job::Resolve(_) => Ok(Step::unsupported("deferred content")),
            Job::FetchToken => Ok(Step::unsupported("renewable tokens")),
        };
        step.unwrap_or_else(Step::from)
    }
}
