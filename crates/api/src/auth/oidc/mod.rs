//! Single sign-on with OpenID Connect: the authorization code flow with PKCE. The page returns from the provider with
//! a code, and any node exchanges it for an ID token. Never keeps a pending sign-in or a token of the provider.

mod claims;
mod http;
mod provider;

pub use claims::{Claims, Groups, Identity, SUBJECT_BYTES_MAX};
pub use provider::Providers;

/// What the page sends when it has returned from the provider.
pub struct AuthCallback {
    /// The authorization code, valid for one exchange.
    pub code: String,
    pub pkce_verifier: String,
    /// The nonce that the ID token must contain.
    pub nonce: String,
    pub redirect_uri: String,
}
