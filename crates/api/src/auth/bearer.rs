//! Extracts a request's token from the `Authorization` header or from the WebSocket subprotocols. Browsers
//! use a subprotocol because they cannot set headers on a WebSocket. Tokens are not read from the URL,
//! because URLs are logged.

use axum::http::{HeaderMap, header};

/// The WebSocket subprotocol that the server selects.
pub const SUBPROTOCOL: &str = "holdfast.v1";

/// The token of a request.
#[must_use]
pub fn token(headers: &HeaderMap) -> Option<&str> {
    from_authorization(headers).or_else(|| from_protocols(headers))
}

fn from_authorization(headers: &HeaderMap) -> Option<&str> {
    let value = headers.get(header::AUTHORIZATION)?.to_str().ok()?;
    let (scheme, token) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

fn from_protocols(headers: &HeaderMap) -> Option<&str> {
    headers
        .get_all(header::SEC_WEBSOCKET_PROTOCOL)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .find_map(|offer| offer.trim().strip_prefix("bearer."))
}
