//! The error codes of the Graph API. Meta changes its messages, so only codes are interpreted.

use serde_json::Value;

use crate::ErrorClass::{
    AuthExpired, ConfigError, ContentRejected, QuotaExceeded, RateLimited, RecipientUnreachable, Transient,
    Unexpected, WindowClosed,
};
use crate::FailureReason;
use crate::json::LenientJson;

const WINDOW_CLOSED_TEXT: &str = "The reply window has closed.";

/// Classifies an error object of a response or a receipt; `None` if it has no code.
pub(super) fn classify(error: &Value) -> Option<FailureReason> {
    let code = error["code"].number()?;
    let subcode = error["error_subcode"].number();
    let known =
        subcode.and_then(by_subcode).or_else(|| by_general_code(code)).or_else(|| by_whatsapp_code(code));
    let reason = known.or_else(|| by_whatsapp_account_code(code)).unwrap_or_else(|| {
        let text = "Meta reported an error.";
        let reason = if error["is_transient"] == true {
            FailureReason::ambiguous(text)
        } else {
            FailureReason::new(Unexpected, text)
        };
        reason.with_fix("Look up the code in Meta's list of error codes.")
    });
    Some(reason.with_code(subcode.map_or_else(|| code.to_string(), |subcode| format!("{code}/{subcode}"))))
}

fn by_subcode(subcode: u64) -> Option<FailureReason> {
    Some(match subcode {
        2_018_278 | 2_018_065 | 2_534_022 => FailureReason::new(WindowClosed, WINDOW_CLOSED_TEXT),
        2_018_108 | 1_545_041 | 2_018_001 | 2_534_014 => FailureReason::new(
            RecipientUnreachable,
            "The customer cannot receive messages from this account.",
        ),
        1_893_063 => FailureReason::new(ConfigError, "Meta has restricted this page from sending messages.")
            .with_fix("Read the notice in the page's support inbox."),
        2_018_276 => FailureReason::new(ConfigError, "The app is not approved for the Human Agent feature.")
            .with_fix("Request the feature in App Review, or set `human_agent = false`."),
        2_018_300 | 2_534_037 => FailureReason::new(ConfigError, "Another app controls this conversation.")
            .with_fix("Make this app the default in the account's conversation routing settings."),
        2_534_041 => {
            FailureReason::new(ConfigError, "The Instagram account does not allow access to its messages.")
                .with_fix("Allow access to messages in the Instagram app's settings for connected tools.")
        }
        2_018_047 | 2_018_109 | 2_018_008 => FailureReason::new(ContentRejected, "Meta rejected the file."),
        _ => return None,
    })
}

fn by_general_code(code: u64) -> Option<FailureReason> {
    Some(match code {
        0 | 102 | 190 => FailureReason::new(AuthExpired, "Meta rejected the access token.")
            .with_fix("Generate a new token and put it into the channel's `token`."),
        1 | 131_000 => FailureReason::ambiguous("Meta reported an unknown error."),
        2 | 1200 => FailureReason::new(Transient, "Meta is temporarily unavailable."),
        4 | 17 | 32 | 613 | 80_001..=80_008 => {
            FailureReason::new(RateLimited, "Meta's rate limit was reached.")
        }
        3 | 10 | 200..=299 => FailureReason::new(ConfigError, "The token lacks a permission.")
            .with_fix("Generate a token with the messaging permissions, and give it access to this account."),
        33 => FailureReason::new(ConfigError, "The business phone number was deleted.")
            .with_fix("Check `phone_number_id`."),
        100 => FailureReason::new(ContentRejected, "Meta rejected a parameter of the request."),
        368 => FailureReason::new(ConfigError, "Meta has blocked the account for a policy violation.")
            .with_fix("Read the notice in Meta's Business Support Home."),
        551 => FailureReason::new(
            RecipientUnreachable,
            "The customer cannot receive messages from this account.",
        ),
        _ => return None,
    })
}

fn by_whatsapp_code(code: u64) -> Option<FailureReason> {
    let (class, text) = match code {
        130_429 => (RateLimited, "The phone number's throughput limit was reached."),
        131_056 => (RateLimited, "Too many messages were sent to this customer in a short time."),
        131_016 | 131_057 | 133_004 => (Transient, "WhatsApp is temporarily unavailable."),
        131_047 => (WindowClosed, WINDOW_CLOSED_TEXT),
        131_048 => (QuotaExceeded, "WhatsApp limits this number because customers reported spam."),
        131_049 | 130_472 => (QuotaExceeded, "WhatsApp withheld this marketing message from the customer."),
        131_050 => (ContentRejected, "The customer has stopped marketing messages."),
        131_026 => (RecipientUnreachable, "The number is not on WhatsApp or cannot receive this message."),
        131_021 => (RecipientUnreachable, "The recipient is the business's own number."),
        130_403 => (RecipientUnreachable, "The business has blocked this customer on WhatsApp."),
        130_497 => (RecipientUnreachable, "The account may not send messages to the customer's country."),
        131_008 | 131_009 | 131_051 | 135_000 => {
            (ContentRejected, "WhatsApp rejected the message's content.")
        }
        131_052 => (ContentRejected, "WhatsApp could not provide the customer's file."),
        131_053 => (ContentRejected, "WhatsApp rejected the file's type, size or encoding."),
        132_000 => (ContentRejected, "The number of values does not match the approved template."),
        132_001 => (ContentRejected, "No approved template has this name and language."),
        132_005 => (ContentRejected, "The template is too long with these values."),
        132_015 | 132_016 => (ContentRejected, "WhatsApp has paused or disabled this template."),
        132_002..=132_999 => (ContentRejected, "WhatsApp rejected the template or its values."),
        _ => return None,
    };
    Some(FailureReason::new(class, text))
}

fn by_whatsapp_account_code(code: u64) -> Option<FailureReason> {
    let (text, fix) = match code {
        131_005 => ("The token lacks a permission.", "Generate a token with `whatsapp_business_messaging`."),
        131_030 => (
            "A test number can write only to its list of recipients.",
            "Add the recipient under WhatsApp > API Setup in the app dashboard.",
        ),
        131_031 => ("Meta has locked the account.", "Read the notice in Meta's Business Support Home."),
        131_037 => ("The number's display name is not approved.", "Submit a name in WhatsApp Manager."),
        131_042 => ("The account has a payment problem.", "Check the payment method in WhatsApp Manager."),
        131_045 | 133_000..=133_999 => {
            ("The phone number is not registered.", "Register the number with the Cloud API.")
        }
        _ => return None,
    };
    Some(FailureReason::new(ConfigError, text).with_fix(fix))
}
