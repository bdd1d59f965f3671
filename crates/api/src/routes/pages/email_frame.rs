//! The empty page that staff pages fill with the HTML of an email. A frame without a URL would inherit their
//! ban on inline styles.

use std::sync::Arc;

use axum::Router;
use axum::http::header;
use axum::response::Html;
use axum::routing::get;

use crate::policy::ApiState;

const PAGE: &str = r#"<!doctype html><html><meta charset="utf-8"><title>Email</title><body></body></html>"#;
/// It never allows scripts, which would have the origin of the staff pages.
const FRAME_CSP: &str = "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'; \
                      sandbox allow-same-origin allow-popups allow-popups-to-escape-sandbox";

/// `embedders` are the origins that may have the desk in a frame.
pub(super) fn routes(embedders: &[String]) -> Router<Arc<ApiState>> {
    let pages = [("/email-frame", "blob:"), ("/email-frame-with-pictures", "blob: https:")];
    pages.into_iter().fold(Router::new(), |router, (path, pictures)| {
        let policy =
            format!("{FRAME_CSP}; img-src {pictures}; frame-ancestors 'self' {}", embedders.join(" "));
        let headers = [(header::CONTENT_SECURITY_POLICY, policy.trim_end().to_owned())];
        router.route(path, get(move || async move { (headers, Html(PAGE)) }))
    })
}
