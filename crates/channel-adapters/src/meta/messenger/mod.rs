//! Facebook Messenger and Instagram direct messages, which share one API.

mod check;
mod content;
mod inbound;
mod outbound;
mod profile;

use std::time::Duration;

use crate::{
    Capabilities, CardLimits, CardShape, ChannelAdapter, ChoiceLimits, Context, ConversationInfo,
    FailureReason, FileRule, InboundBatch, InvalidSignature, Job, LengthUnit, Outcome, ProviderProfile,
    RawRequest, Request, Response, Secret, Setup, Step,
};

const MEDIA_HOSTS: &[&str] = &["*.fbsbx.com", "*.fbcdn.net", "*.cdninstagram.com"];
/// Marks the address of a visitor whom Meta names by a `user_ref` instead of an id.
const USER_REF_PREFIX: &str = "ref-";
const TOKEN_LIFETIME: Duration = Duration::from_secs(60 * 86_400);
const IMAGE_BYTES_MAX: u64 = 8_000_000;
const FILE_BYTES_MAX: u64 = 25_000_000;

/// Where the account is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Network {
    Facebook,
    Instagram,
}

impl Network {
    /// The default of `api_url`.
    #[must_use]
    pub const fn api_url(self) -> &'static str {
        match self {
            Self::Facebook => super::whatsapp::API_URL,
            Self::Instagram => "https://graph.instagram.com/v26.0",
        }
    }

    const fn webhook_fields(self) -> &'static [&'static str] {
        match self {
            Self::Facebook => &[
                "messages",
                "messaging_postbacks",
                "messaging_referrals",
                "message_deliveries",
                "message_reads",
                "message_reactions",
                "message_edits",
                "message_echoes",
            ],
            Self::Instagram => &[
                "messages",
                "messaging_postbacks",
                "messaging_referral",
                "messaging_seen",
                "message_reactions",
                "message_edit",
            ],
        }
    }
}

/// One Facebook page or Instagram professional account.
#[derive(Clone, Debug)]
pub struct Messenger {
    pub network: Network,
    /// With the API version, and without a trailing slash.
    pub api_url: String,
    /// The `page_id` of a page, or the `account_id` of an Instagram account.
    pub account_id: String,
    pub token: Secret,
    /// The current secret first.
    pub app_secrets: Vec<Secret>,
    /// Whether agents may reply for seven days with the `HUMAN_AGENT` tag.
    pub has_human_agent_tag: bool,
}

impl Messenger {
    fn get(&self, path: &str) -> Request {
        Request::get(format!("{}/{path}", self.api_url)).bearer(self.token.expose())
    }

    /// Exchanges a token that is at least a day old for one that lasts 60 days again.
    fn refresh_token(&self, responses: &[Response]) -> Result<Step, FailureReason> {
        let Some(response) = responses.first() else {
            let query = [("grant_type", "ig_refresh_token"), ("access_token", self.token.expose())];
            let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(query).finish();
            return Ok(Step::Request(Request::get(format!("{}/refresh_access_token?{query}", self.api_url))));
        };
        let token = Secret(super::id_in_response(response, "/access_token")?);
        Ok(Step::Done(Outcome::Token { token, expires_in: TOKEN_LIFETIME }))
    }

    fn post(&self, edge: &str) -> Request {
        Request::post(format!("{}/{}/{edge}", self.api_url, self.account_id)).bearer(self.token.expose())
    }
}

impl ChannelAdapter for Messenger {
    fn account(&self) -> &str {
        &self.account_id
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            response_deadline: Duration::from_secs(5),
            media_hosts: MEDIA_HOSTS,
            has_receipts: true,
            needs_profile_lookup: true,
            has_renewable_token: self.network == Network::Instagram,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let page = match self.network {
            Network::Facebook => "Messenger > Messenger API Settings",
            Network::Instagram => "Instagram > API setup with Instagram login",
        };
        Setup {
            webhook_url: cx.webhook_url.clone(),
            verify_token: self.app_secrets.first().map(super::verification_token),
            webhook_fields: self.network.webhook_fields().to_vec(),
            instructions: format!(
                "In Meta's app dashboard, open {page}, enter the URL and the verify token, and subscribe to the \
                 fields."
            ),
        }
    }

    fn parse_webhook(&self, _: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        let object = match self.network {
            Network::Facebook => "page",
            Network::Instagram => "instagram",
        };
        super::parse_webhook(&self.app_secrets, request, object, inbound::read_entry)
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let images = FileRule::new(&["image/jpeg", "image/png", "image/gif"], IMAGE_BYTES_MAX, 0);
        let (text, unit, types): (_, _, &[&str]) = match self.network {
            Network::Facebook => (2000, LengthUnit::Utf16, &["*"]),
            Network::Instagram => (1000, LengthUnit::Bytes, &outbound::INSTAGRAM_FILE_TYPES),
        };
        Capabilities {
            label_unit: Some(LengthUnit::Utf16),
            file_rules: vec![images, FileRule::new(types, FILE_BYTES_MAX, 0)],
            url_image_caption_max: Some(0),
            quick_replies: Some(ChoiceLimits::new(13, text, 20)),
            cards: Some(CardLimits {
                min_cards: 1,
                max_cards: 10,
                text_max: 0,
                title_max: 80,
                description_max: 80,
                max_actions: 3,
                action_title_max: 20,
                shape: CardShape::Any,
            }),
            link: Some(ChoiceLimits::new(1, 640, 20)),
            has_quotes: true,
            has_typing: true,
            payload_bytes_max: 1000,
            ..Capabilities::text_only(text, unit)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        if let Some(token) = cx.token.as_ref().filter(|token| **token != self.token) {
            return Self { token: token.clone(), ..self.clone() }.next_step(cx, job, responses);
        }
        let step = match job {
            Job::Send(delivery) => self.send(cx, delivery, responses),
            Job::Download(media) => Ok(outbound::download(media, responses)),
            Job::Typing { to, is_typing, .. } => {
                super::single_request(responses, || self.typing_request(to, *is_typing))
            }
            Job::Check => self.check(responses),
            Job::Register => super::single_request(responses, || {
                self.post("subscribed_apps")
                    .form(&[("subscribed_fields", &self.network.webhook_fields().join(","))])
            }),
            Job::Forward(forward) => Ok(forward.step(responses, |forward| {
                super::upstream_request(&self.app_secrets, forward, |entry| {
                    inbound::remove_served_here(entry, forward)
                })
            })),
            Job::Resolve(event) => self.fetch_profile(event, responses),
            Job::FetchToken if self.network == Network::Instagram => self.refresh_token(responses),
            Job::FetchToken => Ok(Step::unsupported("renewable tokens")),
        };
        step.unwrap_or_else(Step::from)
    }
}
