//! `X-Twilio-Signature`: an HMAC-SHA1 of the public URL and the sorted form fields.

use std::borrow::Cow;
use std::collections::BTreeSet;

use aws_lc_rs::digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::signature::{constant_time_eq, hex, hmac_sha1};
use crate::{InvalidSignature, RawRequest, Secret};

pub(super) const HEADER: &str = "x-twilio-signature";

/// The query parameter with which Twilio signs a body that is not a form.
const BODY_HASH_PARAMETER: &str = "bodySHA256";
/// The most fields in a form. They are sorted before the request is known to be authentic.
const FORM_FIELDS_MAX: usize = 1_000;

pub(super) fn verify(
    tokens: &[Secret],
    webhook_url: &str,
    request: &RawRequest,
) -> Result<(), InvalidSignature> {
    let given = request.header(HEADER).ok_or(InvalidSignature)?;
    let is_intact = match request.parameter(BODY_HASH_PARAMETER) {
        Some(hash) => hash == hex(digest::digest(&digest::SHA256, &request.body).as_ref()),
        None => request.body.split(|&byte| byte == b'&').nth(FORM_FIELDS_MAX).is_none(),
    };
    if !is_intact {
        return Err(InvalidSignature);
    }
    let separator = if request.query.is_empty() { "" } else { "?" };
    let urls = url_variants(&format!("{webhook_url}{separator}{}", request.query));
    let fields = signed_fields(request);
    let matches = |token: &Secret| {
        urls.iter()
            .any(|url| constant_time_eq(signature(token.expose(), url, &fields).as_bytes(), given.as_bytes()))
    };
    tokens.iter().any(matches).then_some(()).ok_or(InvalidSignature)
}

/// The signature that Twilio would have sent with this body to `url`.
pub(super) fn sign(token: &str, url: &str, request: &RawRequest) -> String {
    let [url, ..] = url_variants(url);
    signature(token, &url, &signed_fields(request))
}

fn signature(token: &str, url: &str, fields: &str) -> String {
    STANDARD.encode(hmac_sha1(token.as_bytes(), format!("{url}{fields}").as_bytes()))
}

fn signed_fields(request: &RawRequest) -> String {
    if request.parameter(BODY_HASH_PARAMETER).is_some() {
        return String::new();
    }
    let fields: BTreeSet<(Cow<'_, str>, Cow<'_, str>)> = form_urlencoded::parse(&request.body).collect();
    fields.into_iter().flat_map(|(name, value)| [name, value]).collect()
}

/// The URL as written, without a port, and with its port made explicit: Twilio signs any of them. It never
/// signs a user name or password.
fn url_variants(url: &str) -> [String; 3] {
    let (scheme, rest) = url.split_once("://").unwrap_or(("https", url));
    let (authority, path) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let authority = authority.rsplit('@').next().unwrap_or(authority);
    let explicit = authority.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let (host, port) = explicit.unwrap_or((authority, if scheme == "https" { "443" } else { "80" }));
    [authority, host, &format!("{host}:{port}")].map(|authority| format!("{scheme}://{authority}{path}"))
}
