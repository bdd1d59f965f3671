//! The HS256 tokens with which Apple and the provider authenticate to each other.

use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header, Validation};
use serde_json::{Value, json};

use super::Apple;
use crate::signature::{from_base64, is_recent};
use crate::{ErrorClass, FailureReason, InvalidSignature, RawRequest, Secret, Time};

/// Accepts a recent token whose audience is this provider. Our own tokens have no audience.
pub(super) fn verify(account: &Apple, now: Time, request: &RawRequest) -> Result<(), InvalidSignature> {
    let (scheme, token) =
        request.header("authorization").and_then(|it| it.split_once(' ')).unwrap_or_default();
    let mut validation = Validation::new(Algorithm::HS256);
    // The library would read the system clock.
    validation.validate_exp = false;
    validation.set_required_spec_claims(&["aud"]);
    validation.set_audience(&[&account.msp_id]);
    let issued_at = |secret: &Secret| {
        let key = DecodingKey::from_secret(&decode_secret(secret)?).ok()?;
        jsonwebtoken::decode::<Value>(token.trim(), &key, &validation).ok()?.claims["iat"].as_f64()
    };
    let is_valid = scheme.eq_ignore_ascii_case("bearer")
        && account.secrets.iter().filter_map(issued_at).any(|seconds| is_recent(seconds as u64, now));
    is_valid.then_some(()).ok_or(InvalidSignature)
}

pub(super) fn issue(account: &Apple, now: Time) -> Result<String, FailureReason> {
    let claims = json!({"iss": account.msp_id, "iat": now.seconds()});
    let sign = |key: Vec<u8>| {
        jsonwebtoken::encode(&Header::default(), &claims, &EncodingKey::from_secret(&key).ok()?).ok()
    };
    account.secrets.first().and_then(decode_secret).and_then(sign).ok_or_else(|| {
        FailureReason::new(ErrorClass::AuthExpired, "The channel's secret is not Base64.")
            .with_fix("Set `secret` exactly as Apple issued it.")
    })
}

fn decode_secret(secret: &Secret) -> Option<Vec<u8>> {
    from_base64(secret.expose()).filter(|key| !key.is_empty())
}
