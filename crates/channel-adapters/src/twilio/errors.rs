//! Classifies Twilio's error codes.

use http::StatusCode;

use crate::ErrorClass::{
    AuthExpired, ConfigError, ContentRejected, OptedOut, RateLimited, RecipientUnreachable, Transient,
    Unexpected, WindowClosed,
};
use crate::json::LenientJson as _;
use crate::{FailureReason, Response};

pub(super) fn from_response(response: &Response) -> FailureReason {
    let by_status = FailureReason::from_status(response);
    match response.json()["code"].number() {
        Some(code) => {
            FailureReason { retry_after: by_status.retry_after, ..classify_code(code).unwrap_or(by_status) }
                .with_code(code)
        }
        None => by_status,
    }
}

/// The reason for a failed download. A file can be missing for a moment after its webhook.
pub(super) fn from_download(response: &Response) -> FailureReason {
    if response.status == StatusCode::NOT_FOUND {
        return FailureReason::new(Transient, "Twilio does not have the file.").with_code("HTTP 404");
    }
    from_response(response)
}

/// The reason for a message that Twilio accepted and could not deliver.
pub(super) fn from_delivery(code: Option<u64>) -> FailureReason {
    let unknown = || FailureReason::new(Unexpected, "The carrier did not deliver the message.");
    code.map_or_else(unknown, |code| classify_code(code).unwrap_or_else(unknown).with_code(code))
}

fn classify_code(code: u64) -> Option<FailureReason> {
    let reason = FailureReason::new;
    Some(match code {
        20003 => reason(AuthExpired, "Twilio rejected the credentials.")
            .with_fix("Check `account_sid` and `auth_token`, or the API key, and the account's balance."),
        20429 | 14107 | 21611 | 30001 | 30022 | 63018 => {
            reason(RateLimited, "Twilio's rate limit was reached.")
        }
        20500 | 20503 => reason(Transient, "Twilio is temporarily unavailable."),
        21610 => reason(OptedOut, "The customer has opted out of SMS."),
        63016 => reason(WindowClosed, "The reply window is closed."),
        21211 | 21612 | 21614 | 21635 | 30005 | 30006 => {
            reason(RecipientUnreachable, "The number is invalid or cannot receive SMS.")
        }
        30003 | 30004 => reason(RecipientUnreachable, "The phone is unreachable or blocks the message."),
        21602 | 21617 | 30019 => reason(ContentRejected, "The message is empty or too long."),
        30007 => reason(ContentRejected, "The carrier filtered the message."),
        11200 | 12300 | 21620 | 21623 | 30011 => {
            reason(ContentRejected, "The file could not be sent as MMS.")
                .with_fix("Check that Twilio can reach `messaging.public_url`, or remove `mms = true`.")
        }
        20404 => reason(ConfigError, "Twilio does not know the account or the Messaging Service.")
            .with_fix("Check `account_sid` and `messaging_service_sid`."),
        20005 | 30002 => reason(ConfigError, "The Twilio account is suspended.")
            .with_fix("Reactivate it in the Twilio Console."),
        21212 | 21606 | 21659 | 21660 => reason(ConfigError, "The sender cannot send SMS for this account.")
            .with_fix("Set `from` to one of the account's SMS numbers."),
        21408 => reason(ConfigError, "The account may not send to this country.")
            .with_fix("Enable the country under Geo permissions in the Twilio Console."),
        21608 => reason(ConfigError, "A trial account can send only to verified numbers.")
            .with_fix("Verify the number or upgrade the account."),
        21609 => reason(ConfigError, "Twilio rejected the status callback URL.")
            .with_fix("Set `messaging.public_url` to a public address."),
        30032 | 30034 => reason(ConfigError, "The sender is not registered with the carriers.")
            .with_fix("Complete the A2P 10DLC registration or the toll-free verification."),
        _ => return None,
    })
}
