//! The formats of credentials and URLs of external systems. The same checks apply to literal values and to
//! the content of secret files, and no error contains the value.

use holdfast_base::limits;

use crate::center::reader::Format;
use crate::center::reader::formats::{Text, secret, trim_secret};
use crate::center::values::Secret;

pub(in crate::center) const CREDENTIAL_BYTES_MAX: usize = 8 * 1024;

type CheckResult = Result<(), &'static str>;

const fn require(valid: bool, expected: &'static str) -> CheckResult {
    if valid { Ok(()) } else { Err(expected) }
}

pub(in crate::center) fn check_line(value: &str) -> CheckResult {
    require(!value.trim().contains(char::is_control), "must be a single line, as the provider issued it")
}

fn check_token(value: &str) -> CheckResult {
    let valid = value.trim().bytes().all(|byte| byte.is_ascii_graphic());
    require(valid, "must be ASCII without spaces, as the provider issued it")
}

pub(super) fn check_private_key(key: &str) -> CheckResult {
    let expected =
        "must be the `private_key` value of the service account's JSON file: a PEM key with line breaks";
    require(key.contains("PRIVATE KEY-----\n"), expected)
}

pub(in crate::center) fn check_signing_secret(secret: &str) -> CheckResult {
    let expected = "must be `whsec_` followed by 24 to 64 random bytes in Base64; generate one with: \
                    echo whsec_$(openssl rand -base64 24)";
    let key = secret.strip_prefix("whsec_").unwrap_or_default();
    let digits = key.trim_end_matches('=');
    let is_base64 = key.len().is_multiple_of(4)
        && key.len() - digits.len() <= 2
        && digits.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(&byte));
    require(key.len() >= 32 && is_base64, expected)
}

pub(in crate::center) fn check_url(url: &str) -> CheckResult {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let valid = rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'))
        && !url.contains(|c: char| c.is_whitespace() || c.is_control())
        && !url.contains("{{");
    require(valid, "must be an absolute URL, such as \"https://example.com/holdfast\"")
}

/// Whether a URL has the form `scheme://user:password@host`, or a query parameter that is named like a
/// credential.
fn has_credentials(url: &str) -> bool {
    const CREDENTIALS: [&str; 6] = ["token", "key", "secret", "password", "sig", "code"];
    let query = url.split_once('?').map_or("", |(_, query)| query).to_ascii_lowercase();
    let mut names = query.split('&').filter_map(|pair| Some(pair.split_once('=')?.0));
    url.split('/').nth(2).is_some_and(|authority| authority.contains('@'))
        || names.any(|name| CREDENTIALS.iter().any(|word| name.contains(word)))
}

pub(super) fn check_smtp_url(url: &str) -> CheckResult {
    let valid =
        ["smtps://", "smtp://"].iter().any(|scheme| url.len() > scheme.len() && url.starts_with(scheme));
    require(valid, "must be an SMTP URL, such as \"smtp://mail.example.com:587\"")?;
    let valid = matches!(smtp_tls_parameter(url), None | Some("required" | "opportunistic" | "none"));
    require(valid, "has an invalid query: `tls` must be required, opportunistic or none")
}

fn smtp_tls_parameter(url: &str) -> Option<&str> {
    let (_, query) = url.strip_prefix("smtp://")?.split_once('?')?;
    query.split('&').find_map(|pair| pair.strip_prefix("tls="))
}

/// The URL of a bot or webhook. It is no template, so a conversation cannot influence where a request goes.
/// Any query may hold a token, so a diff hides it.
pub(in crate::center) fn endpoint() -> impl Format<Value = Secret> {
    secret(limits::URL_BYTES, check_url).warn_if(has_credentials).hide_if(|url| url.contains(['@', '?']))
}

/// An identifier that a provider issued. It becomes part of a header.
pub(in crate::center) fn token(max_bytes: usize) -> impl Format<Value = String> {
    Text(max_bytes).check(check_token).refine(|token, _| Some(token.trim().to_owned()))
}

/// The same for a confidential value.
pub(in crate::center) fn secret_token(max_bytes: usize) -> impl Format<Value = Secret> {
    secret(max_bytes, check_token).refine(trim_secret)
}

/// The id of a key. It is not confidential, but it may be a reference, because it is rotated with the key.
pub(in crate::center) fn key_id() -> impl Format<Value = Secret> {
    secret(limits::TITLE_CHARS_MAX, check_token).warn_if(|_| false).hide_if(|_| false).refine(trim_secret)
}
