//! Verifies an ID token and reads the user's name and groups from its claims.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::SignIn;
use holdfast_config::center::sign_in::{EmailVerification, is_sign_in_name};
use jsonwebtoken::jwk::{AlgorithmParameters, JwkSet};
use jsonwebtoken::{Algorithm, DecodingKey, Validation, decode, decode_header};
use serde::Deserialize;
use serde_json::Value;

const CLOCK_SKEW_SECS: u64 = 60;
const NICK_CHARS_MAX: usize = 64;

/// Longest `sub` claim that OpenID Connect allows.
pub const SUBJECT_BYTES_MAX: usize = 255;

/// The claims of an ID token.
#[derive(Debug, Deserialize)]
pub struct Claims {
    iss: String,
    aud: Value,
    azp: Option<String>,
    exp: u64,
    /// The nonce of the authorization request.
    pub nonce: Option<String>,
    #[serde(flatten)]
    rest: BTreeMap<String, Value>,
}

/// A user, as the provider describes them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    pub subject: String,
    /// The sign-in name.
    pub agent: AgentId,
    pub nick: String,
    pub groups: Groups,
}

/// What is known about a user's groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Groups {
    Listed(Vec<String>),
    Absent,
    /// Entra ID omitted the groups, because the user has too many.
    Overage,
    /// The groups are not in the ID token, and the UserInfo request failed.
    Unavailable,
}

/// Why an ID token is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidToken {
    #[error("The ID token is signed with a key that the identity provider does not publish.")]
    UnknownKey,
    /// The signature or the format is wrong.
    #[error("The ID token is malformed or its signature is invalid.")]
    Signature,
    /// The token's audience or issuer does not match.
    #[error("The ID token is for another client or from another issuer.")]
    Audience,
    #[error("The ID token has expired. Check the clocks of the node and the identity provider.")]
    Expired,
}

/// Verifies an ID token. The signature algorithm must be asymmetric, and must match the key that the token
/// names.
pub fn verify(token: &str, sign_in: &SignIn, keys: &JwkSet, now: Time) -> Result<Claims, InvalidToken> {
    let header = decode_header(token).map_err(|_| InvalidToken::Signature)?;
    let key = match &header.kid {
        Some(kid) => keys.find(kid),
        None => keys.keys.first().filter(|_| keys.keys.len() == 1),
    };
    let key = key.ok_or(InvalidToken::UnknownKey)?;
    let fits = match &key.algorithm {
        AlgorithmParameters::RSA(_) => {
            use Algorithm::{PS256, PS384, PS512, RS256, RS384, RS512};
            matches!(header.alg, RS256 | RS384 | RS512 | PS256 | PS384 | PS512)
        }
        AlgorithmParameters::EllipticCurve(_) => matches!(header.alg, Algorithm::ES256 | Algorithm::ES384),
        AlgorithmParameters::OctetKeyPair(_) => header.alg == Algorithm::EdDSA,
        // A symmetric key in a published key set would let anyone forge tokens.
        _ => false,
    };
    if !fits {
        return Err(InvalidToken::Signature);
    }
    let mut validation = Validation::new(header.alg);
    // The code below checks the audience, and compares the expiry with the runtime's clock.
    validation.validate_exp = false;
    validation.validate_aud = false;
    validation.required_spec_claims.clear();
    let key = DecodingKey::from_jwk(key).map_err(|_| InvalidToken::UnknownKey)?;
    let claims = decode::<Claims>(token, &key, &validation).map_err(|_| InvalidToken::Signature)?.claims;
    if !claims.is_for(sign_in) {
        return Err(InvalidToken::Audience);
    }
    if claims.exp.saturating_add(CLOCK_SKEW_SECS) <= now.0 / 1_000 {
        Err(InvalidToken::Expired)
    } else {
        Ok(claims)
    }
}

impl Claims {
    fn is_for(&self, sign_in: &SignIn) -> bool {
        let audience = string_list(&self.aud);
        self.iss.trim_end_matches('/') == sign_in.issuer.trim_end_matches('/')
            && audience.contains(&sign_in.client)
            && (audience.len() == 1 || self.azp.as_ref() == Some(&sign_in.client))
    }

    /// A claim by its name, or by a dotted path such as `realm_access.roles`.
    fn get(&self, name: &str) -> Option<&Value> {
        let nested = || {
            let (first, rest) = name.split_once('.')?;
            rest.split('.').try_fold(self.rest.get(first)?, |value, key| value.get(key))
        };
        self.rest.get(name).or_else(nested).filter(|value| !value.is_null())
    }

    fn text(&self, name: &str) -> Option<&str> {
        self.get(name).and_then(Value::as_str).filter(|text| !text.trim().is_empty())
    }

    /// Whether the ID token lacks a claim that the sign-in needs. If so, the caller should query the UserInfo
    /// endpoint.
    #[must_use]
    pub fn is_incomplete(&self, sign_in: &SignIn) -> bool {
        let needs_proof = sign_in.name == "email" && sign_in.email_verified == EmailVerification::Required;
        self.text(&sign_in.name).is_none()
            || (!sign_in.group.is_empty() && self.get(&sign_in.groups).is_none())
            || (needs_proof && self.is_email_verified().is_none())
    }

    /// Adds the missing claims from a UserInfo response. Returns `false` if the response describes another
    /// user.
    pub fn merge_user_info(&mut self, mut info: BTreeMap<String, Value>) -> bool {
        if self.text("sub").is_none() || info.get("sub") != self.rest.get("sub") {
            return false;
        }
        // `email_verified` applies only to the address in the UserInfo response. Drop the flag if the ID
        // token has a different address.
        if self.text("email").is_some() && info.get("email") != self.rest.get("email") {
            info.remove("email_verified");
        }
        info.retain(|name, _| self.get(name).is_none_or(|known| known == ""));
        self.rest.extend(info);
        true
    }

    /// Reads the claim `email_verified`, or its Entra ID equivalent `xms_edov`. Some providers send the flag
    /// as a string.
    fn is_email_verified(&self) -> Option<bool> {
        let flag = self.get("email_verified").or_else(|| self.get("xms_edov"))?;
        Some(match flag {
            Value::Bool(flag) => *flag,
            Value::String(text) => text.eq_ignore_ascii_case("true") || text == "1",
            other => other.as_u64() == Some(1),
        })
    }

    /// Returns the user that the claims describe, or a message that explains why the user cannot sign in.
    pub fn identity(&self, sign_in: &SignIn) -> Result<Identity, String> {
        let claim = &sign_in.name;
        let name = self.text(claim).ok_or_else(|| {
            format!(
                "The identity provider sent no `{claim}` claim. Ask an admin to check `name` and `scope`."
            )
        })?;
        let is_trusted = match sign_in.email_verified {
            EmailVerification::Required => self.is_email_verified() == Some(true),
            EmailVerification::IfPresent => self.is_email_verified() != Some(false),
            EmailVerification::Ignored => true,
        };
        if claim == "email" && !is_trusted {
            return Err("The identity provider has not verified your email address.".into());
        }
        // Lowercase only ASCII. Unicode lowercasing maps the Kelvin sign to `k`, so two different names could
        // map to the same account.
        let agent = name.trim().to_ascii_lowercase();
        if !is_sign_in_name(&agent) {
            return Err(format!(
                "The `{claim}` claim must have 1 to 64 characters: a-z, 0-9 and . _ - @ ' + #"
            ));
        }
        let subject = self.text("sub").ok_or("The ID token has no `sub` claim.")?.to_owned();
        if subject.len() > SUBJECT_BYTES_MAX {
            return Err(format!("The `sub` claim exceeds {SUBJECT_BYTES_MAX} bytes."));
        }
        let nick = ["given_name", "name", "preferred_username"].into_iter().find_map(|name| self.text(name));
        let nick: String =
            nick.unwrap_or(&agent).chars().filter(|c| !c.is_control()).take(NICK_CHARS_MAX).collect();
        Ok(Identity { subject, agent: AgentId(agent), nick, groups: self.groups(sign_in) })
    }

    fn groups(&self, sign_in: &SignIn) -> Groups {
        let is_overage = self.get("_claim_names").is_some_and(|names| names.get(&sign_in.groups).is_some());
        match self.get(&sign_in.groups) {
            Some(groups) => Groups::Listed(string_list(groups)),
            None if is_overage || self.get("hasgroups").is_some() => Groups::Overage,
            None => Groups::Absent,
        }
    }
}

/// Reads a claim that is a string or a list of strings.
fn string_list(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => vec![text.clone()],
        Value::Array(all) => all.iter().filter_map(|item| item.as_str().map(str::to_owned)).collect(),
        _ => Vec::new(),
    }
}
