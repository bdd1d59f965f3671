//! Serves the cluster status page from files that are embedded in the binary. The files hold no data: the
//! page fetches `/cluster.json` with the viewer's token.

use axum::Router;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;

use super::super::Ops;

/// A file's path, content type and content.
type Asset = (&'static str, &'static str, &'static str);

const FILES: [Asset; 4] = [
    ("/cluster", "text/html; charset=utf-8", include_str!("../../../web/ops/cluster.html")),
    ("/assets/cluster.js", "text/javascript; charset=utf-8", include_str!("../../../web/ops/cluster.js")),
    ("/assets/cluster.css", "text/css; charset=utf-8", include_str!("../../../web/ops/cluster.css")),
    ("/assets/style.css", "text/css; charset=utf-8", include_str!("../../../web/ops/style.css")),
];

/// The content security policy. Viewers type a token into the page, so the policy forbids resources from
/// other origins and forbids embedding the page in a frame.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; \
                      form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

pub(super) fn routes() -> Router<Ops> {
    let route = |router: Router<Ops>, file: Asset| {
        router.route(file.0, get(move || async move { asset_response(file) }))
    };
    FILES.into_iter().fold(Router::new(), route)
}

fn asset_response((_, kind, text): Asset) -> Response {
    let mut response = text.into_response();
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    headers.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(CONTENT_SECURITY_POLICY));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    response
}
