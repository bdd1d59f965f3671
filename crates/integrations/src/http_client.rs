//! Builds HTTP clients. `reqwest::Client::new` and `default` panic on a system without root certificates; a
//! client from here still serves `http://` URLs, and only its `https://` requests fail.

use std::sync::OnceLock;

use reqwest::{Client, ClientBuilder};

/// Web application firewalls and some media hosts reject requests without one.
const USER_AGENT: &str = concat!("holdfast/", env!("CARGO_PKG_VERSION"));

/// The HTTP client could not be built.
#[derive(Clone, Debug, thiserror::Error)]
#[error("cannot build an HTTP client: {0}")]
pub struct ClientError(String);

/// An HTTP client that is built on first use, because loading root certificates costs time and memory.
pub struct LazyClient {
    configure: fn(ClientBuilder) -> ClientBuilder,
    client: OnceLock<Result<Client, ClientError>>,
}

impl LazyClient {
    /// `configure` sets options such as the timeout.
    #[must_use]
    pub const fn new(configure: fn(ClientBuilder) -> ClientBuilder) -> Self {
        Self { configure, client: OnceLock::new() }
    }

    /// The client. It follows no redirects.
    ///
    /// # Errors
    /// The options are invalid.
    pub fn get(&self) -> Result<&Client, ClientError> {
        let configure = |builder| (self.configure)(builder).redirect(reqwest::redirect::Policy::none());
        self.client.get_or_init(|| build(configure)).as_ref().map_err(Clone::clone)
    }
}

/// Builds a client that trusts the system's root certificates, or no certificate if there are none.
///
/// # Errors
/// The options are invalid.
pub fn build(configure: impl Fn(ClientBuilder) -> ClientBuilder) -> Result<Client, ClientError> {
    let builder = || configure(Client::builder().user_agent(USER_AGENT));
    builder()
        .build()
        .or_else(|_| builder().tls_certs_only([]).build())
        .map_err(|error| ClientError(describe_error(error)))
}

/// Logs a warning if the system has no root certificates. Reads files, so it blocks.
pub fn check_root_certificates() {
    if let Err(error) = Client::builder().build() {
        tracing::warn!(
            error = describe_error(error),
            "no root certificates found: outbound TLS connections will fail; install a CA bundle or set SSL_CERT_FILE"
        );
    }
}

/// Describes an error with its causes and without the URL, which may contain a secret.
#[must_use]
pub fn describe_error(error: reqwest::Error) -> String {
    let error = error.without_url();
    let first: &dyn std::error::Error = &error;
    let chain = std::iter::successors(Some(first), |error| error.source());
    chain.map(ToString::to_string).collect::<Vec<_>>().join(": ")
}
