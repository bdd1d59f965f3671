//! Message ids and session ids. A message id comes from the body or the `Idempotency-Key` header, or is
//! generated. A session id is derived from the `Idempotency-Key` of the request that creates the session, or
//! is generated.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use holdfast_api_types::acts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{CREATION_KEY_CHARS_MAX, CREATION_KEY_CHARS_MIN};
use holdfast_base::types::{MessageId, SessionId};

use super::ApiState;

/// The `Idempotency-Key` of a request.
#[derive(Clone, Debug)]
pub struct IdempotencyHeader(pub Option<String>);

impl<S: Send + Sync> FromRequestParts<S> for IdempotencyHeader {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let Some(value) = parts.headers.get("idempotency-key") else {
            return Ok(Self(None));
        };
        let text = value.to_str().unwrap_or_default();
        let fits =
            (1..=CREATION_KEY_CHARS_MAX).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_graphic());
        if !fits {
            let detail = "Idempotency-Key must be 1 to 128 printable ASCII characters without spaces.";
            return Err(Problem::field(Code::Malformed, "Idempotency-Key", detail));
        }
        Ok(Self(Some(text.to_owned())))
    }
}

impl IdempotencyHeader {
    /// The message id of a write request. Prefers the id in the body, and then the `Idempotency-Key`. A
    /// request with neither gets a random id.
    pub fn message_id(&self, state: &Arc<ApiState>, body: Option<&str>) -> Result<MessageId, Problem> {
        match (body, &self.0) {
            (Some(id), _) => acts::parse_message_id(id),
            (None, Some(key)) if key.len() <= 64 => acts::parse_message_id(key),
            (None, Some(key)) => Ok(hashed_message_id("k-", key)),
            (None, None) => Ok(state.random_id()),
        }
    }

    /// The message id of a request that creates a session. The id is a hash of the whole request, so that the
    /// owner can reject a key that is reused with different content. The key also acts as a salt: without the
    /// key, a reader of the id cannot recover the content by hashing guesses.
    #[must_use]
    pub fn creation_id(&self, content: &impl serde::Serialize) -> MessageId {
        match &self.0 {
            None => MessageId("create".into()),
            Some(key) => {
                let content = serde_json::to_string(content).unwrap_or_default();
                MessageId(format!("create-{:032x}", u128::from_be_bytes(digest(&[key, &content]))))
            }
        }
    }

    /// The id of a new session. If the request has a key, the id is derived from that key (F12 in
    /// `docs/protocol.md`). A retry then finds the same session.
    pub fn session_id(
        &self,
        state: &ApiState,
        service: &str,
        caller: &Creator<'_>,
    ) -> Result<SessionId, Problem> {
        match &self.0 {
            None => Ok(new_session_id(state)),
            Some(key) if caller.is_anonymous() && key.len() < CREATION_KEY_CHARS_MIN => {
                Err(Problem { field: Some("Idempotency-Key".into()), ..Code::CreationKeyShort.into() })
            }
            Some(key) => Ok(SessionId(digest(&[service, &caller.hash_input(), key]))),
        }
    }
}

/// The caller who creates a session. A session id is derived from the caller as well as from the
/// `Idempotency-Key`.
#[derive(Clone, Copy, Debug)]
pub enum Creator<'a> {
    Anonymous,
    /// The verified subject of an identity.
    Identity(&'a str),
    /// The audit log name of a staff member or an integration.
    Staff(&'a str),
}

impl Creator<'_> {
    /// Whether the caller is unauthenticated.
    #[must_use]
    pub const fn is_anonymous(&self) -> bool {
        matches!(self, Self::Anonymous)
    }

    fn hash_input(&self) -> String {
        match self {
            Self::Anonymous => String::new(),
            Self::Identity(subject) => format!("identity:{subject}"),
            Self::Staff(name) => format!("staff:{name}"),
        }
    }
}

/// Hashes a text that is too long to be used as a message id directly.
#[must_use]
pub fn hashed_message_id(prefix: &str, text: &str) -> MessageId {
    MessageId(format!("{prefix}{:032x}", u128::from_be_bytes(digest(&[text]))))
}

/// The first 128 bits of SHA-256 over the parts, each prefixed with its length.
fn digest(parts: &[&str]) -> [u8; 16] {
    let mut context = aws_lc_rs::digest::Context::new(&aws_lc_rs::digest::SHA256);
    for part in parts {
        context.update(&(part.len() as u64).to_be_bytes());
        context.update(part.as_bytes());
    }
    let mut out = [0; 16];
    out.copy_from_slice(&context.finish().as_ref()[..16]);
    out
}

/// Generates a UUIDv7 from the runtime's clock and random generator.
#[must_use]
pub fn new_session_id(state: &ApiState) -> SessionId {
    let millis = state.runtime.now().0;
    let entropy = state.runtime.random().to_be_bytes();
    let mut random = [0; 10];
    random.copy_from_slice(&entropy[..10]);
    SessionId(uuid::Builder::from_unix_timestamp_millis(millis, &random).into_uuid().into_bytes())
}

#[cfg(test)]
mod tests {
    use super::hashed_message_id;

    #[test]
    fn long_keys_are_shortened_to_valid_ids() {
        let one = hashed_message_id("k-", &"a".repeat(128));
        assert!(one.0.len() <= 64);
        assert_ne!(one, hashed_message_id("k-", &"b".repeat(128)));
    }
}
