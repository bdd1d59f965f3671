//! Verifies signed customer identities: JWTs that the company's website signs with the service's key. The key
//! determines the algorithm, so a token cannot choose a weaker algorithm.

use std::collections::BTreeMap;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::IDENTITY_LEEWAY_SECS;
use holdfast_base::types::Time;
use holdfast_config::center::Service;
use holdfast_domain::contact::{limits, signed};
use jsonwebtoken::{Algorithm, DecodingKey, Validation, decode};
use serde::Deserialize;
use serde_json::Value;

/// The claims of a signed identity. Times are in seconds and may have fractions (RFC 7519, NumericDate).
#[derive(Deserialize)]
struct Claims {
    sub: String,
    exp: f64,
    nbf: Option<f64>,
    #[serde(flatten)]
    others: BTreeMap<String, Value>,
}

impl Claims {
    /// The customer number, email address and phone number in the claims, each under its userdata key. A
    /// claim with an unexpected type or format is ignored, because a website may use the claim's name for
    /// something else.
    fn identifiers(&self) -> BTreeMap<String, String> {
        let claims = [
            ("customer", signed::CUSTOMER_NUMBER_KEY),
            ("email", signed::EMAIL_KEY),
            ("phone_number", signed::PHONE_KEY),
        ];
        let read = |(claim, key): (&str, &str)| {
            let flag = self.others.get(&format!("{claim}_verified"));
            let is_verified =
                flag.is_none_or(|flag| flag.as_bool() == Some(true) || flag.as_str() == Some("true"));
            let value = self.others.get(claim)?;
            let text = value.as_str().map(str::to_owned).or_else(|| Some(value.as_u64()?.to_string()))?;
            let is_valid =
                (1..=limits::IDENTIFIER_BYTES_MAX).contains(&text.len()) && !text.contains(char::is_control);
            (is_verified && is_valid).then(|| (key.to_owned(), text))
        };
        claims.into_iter().filter_map(read).collect()
    }
}

/// The contents of a signed identity that has been verified.
pub struct Identity {
    pub subject: String,
    /// The optional customer number, email address and phone number. [`signed`] defines their userdata keys.
    pub identifiers: BTreeMap<String, String>,
}

/// Verifies a signed identity, and returns only its subject.
pub fn verify(service: &Service, jwt: &str, now: Time) -> Result<String, Problem> {
    verify_identity(service, jwt, now).map(|identity| identity.subject)
}

/// Verifies a signed identity, and returns its subject and identifiers.
pub fn verify_identity(service: &Service, jwt: &str, now: Time) -> Result<Identity, Problem> {
    let reject = |detail: &'static str| Problem::field(Code::IdentityInvalid, "identity", detail);
    let key = service
        .identity_key
        .as_deref()
        .ok_or_else(|| reject("this service does not accept signed identities"))?;
    let (algorithm, key) = if key.contains("-----BEGIN") {
        (Algorithm::ES256, DecodingKey::from_ec_pem(key.as_bytes()))
    } else {
        (Algorithm::HS256, DecodingKey::from_secret(key.as_bytes()))
    };
    let key = key.map_err(|_| reject("the service's identity key is invalid"))?;
    let mut validation = Validation::new(algorithm);
    // Times are checked below, against the runtime's clock. The audience is not checked.
    validation.validate_exp = false;
    validation.validate_aud = false;
    validation.set_required_spec_claims(&["exp", "sub"]);
    let claims = decode::<Claims>(jwt, &key, &validation)
        .map_err(|_| {
            reject("the identity must be a JWT with `exp` and a string `sub`, signed with the service's key")
        })?
        .claims;
    let now = now.0 as f64 / 1_000.0;
    let clock_error = |phrase: &str, seconds: f64| {
        let detail = format!("the identity {phrase} {seconds:.0} seconds by this server's clock");
        Problem::field(Code::IdentityInvalid, "identity", detail)
    };
    if now >= claims.exp + IDENTITY_LEEWAY_SECS {
        return Err(clock_error("has been expired for", now - claims.exp));
    }
    if let Some(nbf) = claims.nbf.filter(|nbf| *nbf > now + IDENTITY_LEEWAY_SECS) {
        return Err(clock_error("is not valid for another", nbf - now));
    }
    if claims.sub.is_empty() || claims.sub.len() > 256 {
        return Err(reject("`sub` must have 1 to 256 bytes"));
    }
    Ok(Identity { identifiers: claims.identifiers(), subject: claims.sub })
}
