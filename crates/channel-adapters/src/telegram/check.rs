//! Checks a Telegram bot's token and webhook, and registers the webhook.

use serde_json::{Value, json};

use super::{Telegram, UPDATE_KINDS, call_result};
use crate::json::LenientJson;
use crate::{CheckReport, Context, ErrorClass, FailureReason, Finding, Outcome, Response, Step};

const REGISTER_HINT: &str = "Run `holdfast channel try NAME --register`.";
const RECENT_ERROR_SECS: u64 = 600;

impl Telegram {
    pub(super) fn check(&self, cx: &Context, responses: &[Response]) -> Result<Step, FailureReason> {
        let call = |name| Ok(Step::Request(self.api_request(name).json(&json!({}))));
        let Some(me) = responses.first() else { return call("getMe") };
        let bot = Finding::passed(format!("The token belongs to @{}.", call_result(me)?["username"].text()));
        let Some(info) = responses.get(1) else { return call("getWebhookInfo") };
        let findings = vec![bot, webhook_finding(cx, &call_result(info)?)];
        Ok(Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() })))
    }

    pub(super) fn register(&self, cx: &Context, responses: &[Response]) -> Result<Step, FailureReason> {
        let parameters = json!({"url": cx.webhook_url, "secret_token": self.webhook_secret(), "allowed_updates": UPDATE_KINDS});
        self.single_call("setWebhook", &parameters, responses).map_err(|reason| match reason.class {
            ErrorClass::ContentRejected => {
                FailureReason::new(ErrorClass::ConfigError, "Telegram rejected the webhook URL.").with_fix(
                    "Set `messaging.public_url` to a public https:// URL on port 443, 80, 88 or 8443.",
                )
            }
            _ => reason,
        })
    }
}

/// Another system's URL is not repeated, because it often contains the token.
fn webhook_finding(cx: &Context, info: &Value) -> Finding {
    let url = info["url"].text();
    let failed_recently = info["last_error_date"]
        .number()
        .is_some_and(|at| cx.now.seconds().saturating_sub(at) < RECENT_ERROR_SECS);
    let receives = |name: &&str| info["allowed_updates"].list().iter().any(|allowed| allowed == name);
    if url.is_empty() {
        Finding::failed("The bot has no webhook.", REGISTER_HINT)
    } else if url != cx.webhook_url {
        Finding::failed(
            "The bot's webhook is another URL.",
            format!("{REGISTER_HINT} That URL then gets no more updates."),
        )
    } else if !UPDATE_KINDS.iter().all(receives) {
        Finding::failed("The webhook does not receive every kind of update.", REGISTER_HINT)
    } else if failed_recently && info["pending_update_count"].number() > Some(0) {
        Finding::failed(
            format!("Telegram cannot deliver to the webhook: {}", info["last_error_message"].text()),
            "Check the public URL and its certificate. After a change of token, run `holdfast channel try NAME --register`.",
        )
    } else {
        Finding::passed("The webhook is registered.")
    }
}
