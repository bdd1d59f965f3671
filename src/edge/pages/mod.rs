//! The pages of a listener: what `cargo xtask web` has built into `web/dist`, compiled in, with the headers that say who may
//! frame them. Never a template: what a page shows it fetches from the API.

mod files;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use axum::Router;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use axum::routing::get;

use self::files::File;
use super::ApiState;
use super::http::layers::Surface;

/// Any site may frame the customer's page: that is what `chat.js` does. Scripts and connections are its own only; pictures of structured
/// messages may be anybody's.
const PUBLIC_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
                             img-src 'self' data: https:; form-action 'self'; base-uri 'none'; frame-ancestors *";
/// Nobody may frame a page on which staff are signed in.
const STAFF_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
                            img-src 'self' data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// The pages of a listener.
pub fn routes(surface: Surface) -> Router<Arc<ApiState>> {
    let (folder, policy) = match surface {
        Surface::Public => ("public", PUBLIC_POLICY),
        Surface::Staff => ("staff", STAFF_POLICY),
    };
    files::of(folder).fold(Router::new(), |router, (address, file)| {
        let handler = move |headers: HeaderMap| async move { answer(file, &headers, policy) };
        router.route(&address, get(handler))
    })
}

fn answer(file: &'static File, asked: &HeaderMap, policy: &'static str) -> Response {
    let mut response = file.answer(asked);
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy));
    response
}
