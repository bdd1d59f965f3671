//! Telegram, through its Bot API.

mod check;
mod content;
mod inbound;
mod outbound;

use std::time::Duration;

use serde_json::{Value, json};

use crate::json::{self, LenientJson};
use crate::signature::{constant_time_eq, hex, hmac_sha256};
use crate::{
    AddressRate, Capabilities, ChannelAdapter, ChoiceLimits, Context, ConversationInfo, ErrorClass,
    FailureReason, FileRule, Forward, InboundBatch, InvalidSignature, Job, LengthUnit, Outcome,
    ProviderProfile, RawRequest, Request, Response, Secret, Setup, Step,
};

/// The default of `api_url`.
pub const API_URL: &str = "https://api.telegram.org";

/// The kinds of updates that concern conversations. Telegram sends reactions only on request.
const UPDATE_KINDS: [&str; 5] =
    ["message", "edited_message", "callback_query", "message_reaction", "my_chat_member"];
const TEXT_MAX: usize = 4096;
const CAPTION_MAX: usize = 1024;

/// One bot.
#[derive(Clone, Debug)]
pub struct Telegram {
    /// Without a trailing slash.
    pub api_url: String,
    pub token: Secret,
}

impl Telegram {
    /// What Telegram sends in a header of every webhook. It does not reveal the token.
    fn webhook_secret(&self) -> String {
        hex(&hmac_sha256(self.token.expose().as_bytes(), b"holdfast webhook secret"))
    }

    fn api_request(&self, name: &str) -> Request {
        Request::post(format!("{}/bot{}/{name}", self.api_url, self.token.expose()))
    }

    /// A job of one call that has no result.
    fn single_call(
        &self,
        name: &str,
        parameters: &Value,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        match responses.first() {
            None => Ok(Step::Request(self.api_request(name).json(parameters))),
            Some(response) => call_result(response).map(|_| Step::Done(Outcome::Finished)),
        }
    }
}

impl ChannelAdapter for Telegram {
    /// The bot's id, which is the public part of its token.
    fn account(&self) -> &str {
        self.token.expose().split_once(':').map_or("", |(id, _)| id)
    }

    fn provider_profile(&self) -> ProviderProfile {
        ProviderProfile {
            media_hosts: &["api.telegram.org"],
            address_rate: Some(AddressRate { refill_interval: Duration::from_secs(1), burst: 3 }),
            ..ProviderProfile::default()
        }
    }

    fn setup(&self, cx: &Context) -> Setup {
        Setup {
            webhook_url: cx.webhook_url.clone(),
            verify_token: Some(self.webhook_secret()),
            webhook_fields: UPDATE_KINDS.to_vec(),
            instructions: "Run this command with --register, which calls setWebhook with these values."
                .to_owned(),
        }
    }

    fn parse_webhook(&self, _: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature> {
        let secret = request.header("x-telegram-bot-api-secret-token").ok_or(InvalidSignature)?;
        if !constant_time_eq(secret.as_bytes(), self.webhook_secret().as_bytes()) {
            return Err(InvalidSignature);
        }
        let update = json::parse(&request.body);
        // A tapped button shows a spinner until its query is answered.
        let answer = |id| json!({"method": "answerCallbackQuery", "callback_query_id": id}).to_string();
        let response =
            update["callback_query"]["id"].non_blank().map(|id| Response::ok("application/json", answer(id)));
        Ok(InboundBatch {
            response: response.unwrap_or_default(),
            events: vec![inbound::read_update(self.account(), &update)],
        })
    }

    fn capabilities(&self, _: &Context, _: &ConversationInfo) -> Capabilities {
        let keyboard = Some(ChoiceLimits::new(100, TEXT_MAX, 64));
        Capabilities {
            file_rules: vec![FileRule::new(&["*"], 50_000_000, CAPTION_MAX)],
            url_image_caption_max: Some(CAPTION_MAX),
            quick_replies: keyboard,
            list: keyboard,
            link: keyboard,
            has_quotes: true,
            has_typing: true,
            payload_bytes_max: 64,
            ..Capabilities::text_only(TEXT_MAX, LengthUnit::Utf16)
        }
    }

    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step {
        let step = match job {
            Job::Send(delivery) => self.send(cx, delivery, responses),
            Job::Download(media) => self.download(media, responses),
            // The indicator ends by itself after five seconds.
            Job::Typing { is_typing: false, .. } => Ok(Step::Done(Outcome::Finished)),
            Job::Typing { to, .. } => self.single_call(
                "sendChatAction",
                &json!({"chat_id": outbound::chat_id(to), "action": "typing"}),
                responses,
            ),
            Job::Check => self.check(cx, responses),
            Job::Register => self.register(cx, responses),
            // A request has one update, so it is never split.
            Job::Forward(forward) => Ok(forward.step(responses, Forward::unchanged_request)),
            Job::Resolve(_) => Ok(Step::unsupported("deferred content")),
            Job::FetchToken => Ok(Step::unsupported("renewable tokens")),
        };
        step.unwrap_or_else(Step::from)
    }
}

/// The result of a successful call. Telegram has few error codes, so its descriptions must be read too.
fn call_result(response: &Response) -> Result<Value, FailureReason> {
    let mut body = response.json();
    if response.status.is_success() && body["ok"] == true {
        return Ok(body["result"].take());
    }
    let Some(code) = body["error_code"].number() else { return Err(FailureReason::from_status(response)) };
    let description_has = |words: &str| body["description"].text().to_ascii_lowercase().contains(words);
    let reason = match code {
        429 => FailureReason::new(ErrorClass::RateLimited, "Telegram's rate limit was reached."),
        401 | 404 => FailureReason::new(ErrorClass::AuthExpired, "Telegram rejected the bot token.")
            .with_fix("Copy the token from BotFather into the channel's `token`."),
        403 if description_has("blocked") => {
            FailureReason::new(ErrorClass::OptedOut, "The customer has blocked the bot.")
        }
        400 | 403 if code == 403 || description_has("chat not found") => {
            FailureReason::new(ErrorClass::RecipientUnreachable, "The bot cannot write to this customer.")
        }
        400 if description_has("temporarily unavailable") => {
            FailureReason::new(ErrorClass::Transient, "The file is unavailable.")
        }
        400 | 413 if code == 413 || description_has("too big") => FailureReason::new(
            ErrorClass::ContentRejected,
            "The file is larger than Telegram allows for bots.",
        ),
        400 => FailureReason::new(ErrorClass::ContentRejected, "Telegram rejected the content."),
        _ => FailureReason::from_status(response),
    };
    let retry_after = body["parameters"]["retry_after"].number().map(Duration::from_secs);
    Err(FailureReason {
        retry_after: retry_after.or_else(|| response.retry_after()),
        ..reason.with_code(code)
    })
}

/// The provider id of a message. Telegram's own ids are unique only within a chat.
fn message_id(chat: &str, id: &Value) -> Option<String> {
    Some(format!("{chat}:{}", id.number()?))
}
