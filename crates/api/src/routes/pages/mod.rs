//! Serves a listener's web pages with their Content Security Policy. `cargo xtask web` builds the pages into
//! `web/dist`, and the binary embeds that directory. Pages fetch their data from the API. The only file that
//! the server generates from a template is `chat.js`.

mod email_frame;
mod files;
mod loader;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, Uri, header};
use axum::response::Response;
use axum::routing::get;

use self::files::EmbeddedFile;
use self::loader::Loader;
use super::admin::config::public_url;
use crate::policy::ApiState;

/// The policy for public pages. Any site may embed the customer's page in a frame, as `chat.js` does. Scripts
/// and connections are restricted to the page's own origin, but images in structured messages may come from
/// any HTTPS origin.
const PUBLIC_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
                             img-src 'self' data: https:; form-action 'self'; base-uri 'none'; frame-ancestors *";
/// The policy for staff pages. [`staff_pages`] appends the origins that may embed the page in a frame.
const STAFF_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; \
                            img-src 'self' data:; media-src 'self'; manifest-src 'self'; form-action 'self'; \
                            base-uri 'none'; frame-ancestors";

/// The pages of the public listener.
pub fn public_pages() -> Router<Arc<ApiState>> {
    routes("public", |_| HeaderValue::from_static(PUBLIC_CSP))
}

/// The pages of the staff listener. Only the agent's desk page may be embedded in a frame, and only by the
/// origins in `frame_ancestors`.
pub fn staff_pages(frame_ancestors: &[String]) -> Router<Arc<ApiState>> {
    routes("staff", |address| {
        let can_be_framed = matches!(address, "/" | "/desk") && !frame_ancestors.is_empty();
        let origins = if can_be_framed { frame_ancestors.join(" ") } else { "'none'".to_owned() };
        // The admin page shows no emails, and frames the widget instead.
        let frames = if address == "/admin" { "" } else { "frame-src 'self'; " };
        HeaderValue::try_from(format!("{frames}{STAFF_CSP} {origins}"))
            .expect("the settings allow only ASCII origins")
    })
    .merge(email_frame::routes(frame_ancestors))
}

fn routes(folder: &'static str, policy: impl Fn(&str) -> HeaderValue) -> Router<Arc<ApiState>> {
    files::served_by(folder).fold(Router::new(), |router, (address, file)| {
        let policy = policy(&address);
        let shows_widget = address == "/admin";
        let loader = (address == "/chat.js").then(|| Arc::new(Loader::default()));
        let handler = move |State(state): State<Arc<ApiState>>, uri: Uri, headers: HeaderMap| async move {
            let widget = shows_widget.then(|| public_url(&state, &uri, &headers)).flatten();
            let policy = widget.and_then(|url| allow_frame(&policy, &url)).unwrap_or(policy);
            let script = loader.map(|loader| loader.script(file, &state.center()));
            file_response(script.as_deref().unwrap_or(file), &headers, policy)
        };
        router.route(&address, get(handler))
    })
}

/// Extends `policy` so that the page may embed the origin of `url` in a frame. Returns `None` if the policy's
/// syntax cannot express that origin.
fn allow_frame(policy: &HeaderValue, url: &str) -> Option<HeaderValue> {
    let url: Uri = url.parse().ok()?;
    let is_plain =
        |host: &&str| host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-:".contains(&byte));
    let host = Some(url.authority()?.as_str()).filter(is_plain)?;
    HeaderValue::try_from(format!("{}; frame-src {}://{host}", policy.to_str().ok()?, url.scheme_str()?)).ok()
}

fn file_response(file: &EmbeddedFile, request_headers: &HeaderMap, policy: HeaderValue) -> Response {
    let mut response = file.response(request_headers);
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    response
}
