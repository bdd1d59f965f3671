//! Classifies WeChat's error codes, which arrive with status 200.

use serde_json::Value;

use crate::ErrorClass::{
    AuthExpired, ConfigError, ContentRejected, OptedOut, QuotaExceeded, RateLimited, RecipientUnreachable,
    Unexpected, WindowClosed,
};
use crate::{Reason, Response};

/// The body of a successful response.
pub(super) fn result(response: &Response) -> Result<Value, Reason> {
    let body = response.json();
    match body["errcode"].as_i64() {
        None | Some(0) if response.status.is_success() && body.is_object() => Ok(body),
        None | Some(0) => Err(Reason::from_status(response)),
        Some(code) => Err(Reason { retry_after: response.retry_after(), ..classify(code).code(code) }),
    }
}

fn classify(code: i64) -> Reason {
    let reason = Reason::new;
    match code {
        -1 => Reason::ambiguous("WeChat is busy, or cannot process the request."),
        45009 | 45011 => reason(RateLimited, "WeChat's rate limit was reached."),
        40001 | 40013 | 40014 | 40125 | 41001 | 42001 => {
            reason(AuthExpired, "WeChat rejected the credentials.").fix("Check `app_id` and `app_secret`.")
        }
        45015 => reason(WindowClosed, "The reply window is closed."),
        45047 => reason(QuotaExceeded, "WeChat accepts no more messages until the customer writes again."),
        43004 => reason(OptedOut, "The customer does not follow the account."),
        40003 | 43019 | 50002 => reason(RecipientUnreachable, "The customer is unknown or restricted."),
        40164 | 89503 => reason(ConfigError, "WeChat does not allow this node's IP address.")
            .fix("Add the public address of every node to the account's IP allowlist."),
        48001 | 48004 => reason(ConfigError, "The account may not use the customer service API.")
            .fix("Use a verified account, and check its API permissions."),
        40007 => reason(ContentRejected, "WeChat no longer has the file."),
        45001..=45008 => reason(ContentRejected, "The message or file is too large for WeChat."),
        40000..=40999 | 44001..=44004 => reason(ContentRejected, "WeChat rejected the content."),
        _ => reason(Unexpected, "WeChat rejected the request."),
    }
}
