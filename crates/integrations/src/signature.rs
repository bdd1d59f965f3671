//! Standard Webhooks signatures, with which a receiver authenticates our requests.

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::{GeneralPurpose, PAD, STANDARD};
use holdfast_base::types::Time;
use holdfast_config::center::integrations::SigningSecrets;

use crate::http::Post;
use crate::{Failure, RequestContext};

/// Ignores unused bits in the last digit, as the standard's own libraries do.
const KEY_ENCODING: GeneralPurpose =
    GeneralPurpose::new(&base64::alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));

/// Adds the `webhook-id`, `webhook-timestamp` and `webhook-signature` headers.
pub(super) fn sign(
    context: &RequestContext<'_>,
    post: Post,
    secrets: &SigningSecrets,
) -> Result<Post, Failure> {
    sign_with_id(&context.request.id, context.shared.runtime.now(), post, secrets)
}

pub(super) fn sign_with_id(
    id: &str,
    now: Time,
    post: Post,
    secrets: &SigningSecrets,
) -> Result<Post, Failure> {
    let timestamp = now.0 / 1_000;
    let content = format!("{id}.{timestamp}.{}", post.body);
    let mut signatures = signature(&secrets.current, &content)?;
    if let Some(previous) = &secrets.previous {
        signatures = format!("{signatures} {}", signature(previous, &content)?);
    }
    post.with_header("webhook-id", id)?
        .with_header("webhook-timestamp", &timestamp.to_string())?
        .with_header("webhook-signature", &signatures)
}

pub(super) fn signature(secret: &str, content: &str) -> Result<String, Failure> {
    let key = secret.strip_prefix("whsec_").and_then(|key| KEY_ENCODING.decode(key).ok());
    let key = key
        .filter(|key| !key.is_empty())
        .ok_or_else(|| Failure::invalid_request("the signing secret is not `whsec_` followed by Base64"))?;
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), content.as_bytes());
    Ok(format!("v1,{}", STANDARD.encode(tag)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_the_example_of_the_specification() {
        let content = "msg_p5jXN8AQM9LWM0D4loKWxJek.1614265330.{\"test\": 2432232314}";
        let signed = signature("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", content).unwrap();
        assert_eq!(signed, "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    }

    #[test]
    fn an_invalid_secret_signs_nothing() {
        for secret in ["", "whsec_", "whsec_====", "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA==="] {
            assert!(signature(secret, "content").is_err(), "{secret}");
        }
    }
}
