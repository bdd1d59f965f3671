//! Requests to an identity provider, bounded in time and size. Never follows a redirect.

use std::time::Duration;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_integrations::health::{Stage, TestFailure};
use holdfast_integrations::http_client::{LazyClient, describe_error};
use serde::Deserialize;
use serde::de::DeserializeOwned;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(8);
const RESPONSE_BYTES_MAX: usize = 512 * 1024;
/// Characters of a provider's text that are quoted in an error.
const QUOTED_CHARS_MAX: usize = 200;

/// Why a request to the provider failed.
#[derive(Clone, Debug, thiserror::Error)]
pub enum Failure {
    /// There was no usable response.
    #[error("{0}")]
    Unavailable(String),
    /// The response has an error status.
    #[error("status {status} {error}")]
    Rejected {
        /// The HTTP status.
        status: u16,
        /// The OAuth error code, or empty.
        error: String,
    },
}

impl Failure {
    /// The failure of a request in an admin's test.
    pub fn to_test_failure(&self, request: &str) -> TestFailure {
        let stage = match self {
            Self::Unavailable(_) => Stage::Connection,
            Self::Rejected { status: 400 | 401 | 403, .. } if request == "token" => Stage::Authentication,
            Self::Rejected { .. } => Stage::Request,
        };
        TestFailure::new(stage, format!("{request}: {self}").trim_end())
    }

    /// Logs the cause for the operator, and returns the error for the user.
    pub fn report(&self, issuer: &str, request: &str) -> Problem {
        tracing::warn!(outside = issuer, error = %format!("{request}: {self}"), "identity provider request failed");
        let detail = match self {
            Self::Unavailable(_) => return Code::ProviderUnavailable.into(),
            Self::Rejected { status: 408 | 429 | 500.. | ..400, .. } => {
                return Code::ProviderUnavailable.into();
            }
            Self::Rejected { .. } if request != "token" => return Code::ProviderUnavailable.into(),
            Self::Rejected { error, .. } if error.is_empty() || error == "invalid_grant" => {
                "The identity provider rejected the authorization code. Please sign in again.".to_owned()
            }
            Self::Rejected { error, .. } => format!(
                "The identity provider rejected Holdfast's request ({error}). Ask an admin to check the client ID, \
                 secret and redirect URI."
            ),
        };
        Problem { detail: detail.into(), ..Code::SignInFailed.into() }
    }
}

#[derive(Default, Deserialize)]
struct OAuthError {
    /// The description is not read: providers quote codes and secrets in it.
    error: String,
}

/// The HTTP client for all providers.
pub struct Http(LazyClient);

impl Default for Http {
    fn default() -> Self {
        Self(LazyClient::new(|builder| builder.timeout(REQUEST_TIMEOUT)))
    }
}

impl Http {
    /// Sends a request and parses the JSON response.
    pub async fn fetch_json<T: DeserializeOwned>(
        &self,
        build: impl FnOnce(&reqwest::Client) -> reqwest::RequestBuilder,
    ) -> Result<T, Failure> {
        let client = self.0.get().map_err(|error| Failure::Unavailable(error.to_string()))?;
        let unavailable = |error| Failure::Unavailable(describe_error(error));
        let mut response =
            build(client).header("accept", "application/json").send().await.map_err(unavailable)?;
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(unavailable)? {
            if body.len() + chunk.len() > RESPONSE_BYTES_MAX {
                return Err(Failure::Unavailable(format!("the response exceeds {RESPONSE_BYTES_MAX} bytes")));
            }
            body.extend_from_slice(&chunk);
        }
        if !response.status().is_success() {
            let OAuthError { error } = serde_json::from_slice(&body).unwrap_or_default();
            return Err(Failure::Rejected {
                status: response.status().as_u16(),
                error: one_line_excerpt(&error),
            });
        }
        serde_json::from_slice(&body).map_err(|_| {
            Failure::Unavailable("the response is not the JSON that OpenID Connect specifies".into())
        })
    }
}

/// A provider's text, short and on one line.
pub fn one_line_excerpt(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(QUOTED_CHARS_MAX).collect()
}

/// Percent-encodes a form value.
pub fn percent_encode(text: &str) -> String {
    let is_unreserved = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    text.bytes()
        .map(|byte| if is_unreserved(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}
