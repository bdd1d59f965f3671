//! Formats that several channel and push keys use.

use holdfast_base::limits;

use crate::center::reader::formats::{List, NonEmpty, Scalar, Text};
use crate::center::reader::{Format, Input};
use crate::center::sections::integrations::credentials::check_url;
use crate::center::values::Secret;

/// A URL to which paths are appended. A trailing slash is removed.
pub(in crate::center::sections) fn base_url() -> impl Format<Value = String> {
    Text(limits::URL_BYTES).check(check_url).refine(|url, input| {
        if url.contains(['?', '#', '@']) {
            input.error("must have no query, fragment or credentials");
        }
        Some(url.trim_end_matches('/').to_owned())
    })
}

pub(super) fn warn_if_unencrypted(url: String, input: &mut Input<'_>) -> Option<String> {
    if url.strip_prefix("http://").is_some_and(|rest| !is_loopback(rest)) {
        input.warn("providers and browsers require https://");
    }
    Some(url)
}

/// Whether a host, perhaps followed by a port or path, is the loopback interface.
pub(super) fn is_loopback(host: &str) -> bool {
    let name = host.split([':', '/']).next().unwrap_or_default().to_ascii_lowercase();
    name == "localhost" || name.ends_with(".localhost") || name == "127.0.0.1" || host.starts_with("[::1]")
}

/// An id that a provider issued. Numeric ids need no quotes.
pub(super) fn provider_id() -> impl Format<Value = String> {
    Scalar(limits::TITLE_CHARS_MAX).refine(|id, input| {
        let id = id.trim();
        if id.is_empty() || !id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)) {
            input.error("must be the ID as the provider shows it: letters, digits, `-`, `_` and `.`");
        }
        Some(id.to_owned())
    })
}

/// One secret, or the new and the old one during a rotation. The first signs, and all verify.
pub(super) fn rotating_secrets(secret: impl Format<Value = Secret>) -> impl Format<Value = Vec<Secret>> {
    NonEmpty(List(secret), "is required: one secret, or the new and the old one during a rotation").refine(
        |secrets, input| {
            if secrets.len() > 2 {
                input.error("must be at most two secrets: the new and the old one");
            }
            Some(secrets)
        },
    )
}

/// Host names, each with an optional port. `*.example.com` matches all subdomains.
pub(super) fn hosts() -> impl Format<Value = Vec<String>> {
    List(Text(limits::NAME_CHARS).refine(|host, input| {
        let host = host.trim().to_ascii_lowercase();
        let name = host.strip_prefix("*.").unwrap_or(&host);
        if name.is_empty()
            || !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.:[]".contains(&byte))
        {
            input.error(
                "must be a host such as \"cdn.example.com\", \"*.example.com\" or \"files:8080\", not a URL",
            );
        }
        Some(host)
    }))
}

/// The sender of SMS: a number, a short code or a name. Spaces and punctuation in a number are removed.
pub(super) fn sms_sender() -> impl Format<Value = String> {
    Scalar(limits::TITLE_CHARS_MAX).refine(|sender, input| {
        let is_name = sender.contains(|c: char| c.is_ascii_alphabetic());
        let sender =
            if is_name { sender.trim().to_owned() } else { sender.replace([' ', '-', '(', ')'], "") };
        let digits = sender.strip_prefix('+').unwrap_or(&sender);
        let valid = if is_name {
            sender.len() <= 11
                && sender.bytes().all(|byte| byte.is_ascii_alphanumeric() || b" -_&+".contains(&byte))
        } else {
            (3..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
        };
        if !valid {
            input.error(
                "must be a number such as \"+15550100123\", a short code, or a name of up to 11 characters",
            );
        }
        Some(sender)
    })
}
