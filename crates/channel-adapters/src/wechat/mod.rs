//! A WeChat service account in secure mode. Replies use the customer service API.

mod api;
mod envelope;
mod inbound;
mod xml;

use std::time::Duration;

use http::Method;

use crate::{
    Capabilities, CardLimits, CardShape, ChannelAdapter, ChoiceLimits, Context, ConversationInfo, FileRule,
    Forward, InboundBatch, InvalidSignature, Job, LengthUnit, ProviderProfile, RawRequest, Response, Secret,
    Setup, Step,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://api.weixin.qq.com";

const TEXT_BYTES_MAX: usize = 2_000;
/// The text and all choices of a menu must together fit into one text message.
const MENU_LIMITS: ChoiceLimits = ChoiceLimits::new(10, 1_000, 96);
const ARTICLE_TITLE_MAX: usize = 128;
const ARTICLE_DESCRIPTION_MAX: usize = 512;

/// A WeChat account.
#[derive(Clone, Debug)]
pub struct WeChat {
    pub api_url: String,
    pub app_id: String,
    /// The original ID, which starts with `gh_`.
    pub account_id: String,
    pub app_secret: Secret,
    pub signing_token: Secret,
    /// The EncodingAESKeys, the current one first.
    pub aes_keys: Vec<Secret>,
}

impl ChannelAdapter for WeChat {
    fn account(&self) -> &str {
        &self.account_id
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            response_deadline: Duration::from_secs(5),
            media_hosts: &["*.qq.com", "*.qpic.cn"],
            has_renewable_token: true,
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        let instructions = "In the account's server configuration, enter this URL with the channel's `token` \
                            and `aes_key`, choose secure mode and XML, and enable it.";
        Setup {
            webhook_url: cx.webhook_url.clone(),
            instructions: instructions.to_owned(),
            ..Setup::default()
        }
    }

    fn parse_webhook(&self, cx: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        if request.method == Method::GET {
            let echo = envelope::challenge_response(self, cx.now, request)?;
            return Ok(InboundBatch { response: Response::ok("text/plain", echo), events: Vec::new() });
        }
        let message = envelope::verify_and_decrypt(self, cx.now, request)?;
        // After any other response, WeChat shows the customer an error.
        Ok(InboundBatch {
            response: Response::ok("text/plain", "success"),
            events: vec![inbound::parse_document(&message)],
        })
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let rule = |format: &api::FileFormat| FileRule::new(&[format.mime], format.max_bytes, 0);
        let article = CardLimits {
            min_cards: 1,
            max_cards: 1,
            text_max: 0,
            title_max: ARTICLE_TITLE_MAX,
            description_max: ARTICLE_DESCRIPTION_MAX,
            max_actions: 1,
            action_title_max: ARTICLE_TITLE_MAX,
            shape: CardShape::LinkOnly,
        };
        Capabilities {
            file_rules: api::FORMATS.iter().map(rule).collect(),
            quick_replies: Some(MENU_LIMITS),
            cards: Some(article),
            has_typing: true,
            payload_bytes_max: 64,
            ..Capabilities::text_only(TEXT_BYTES_MAX, LengthUnit::Bytes)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        let client = || api::Client::new(self, cx);
        let step = match job {
            Job::Send(delivery) => client().and_then(|client| client.send(delivery, responses)),
            Job::Download(media) => client().and_then(|client| client.download(media, responses)),
            Job::Typing { to, is_typing, .. } => {
                client().map(|client| client.send_typing(to, *is_typing, responses))
            }
            Job::FetchToken => api::fetch_token(self, responses),
            Job::Check => api::check(self, responses),
            Job::Register => Ok(Step::unsupported("registering the webhook")),
            Job::Forward(forward) => Ok(forward.step(responses, Forward::unchanged_request)),
            Job::Resolve(_) => Ok(Step::unsupported("deferred content")),
        };
        step.unwrap_or_else(Step::from)
    }
}
