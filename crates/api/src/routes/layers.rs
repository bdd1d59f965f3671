//! The middleware around all routes of a listener: request ids, metrics, security headers, body limits, panic
//! handling and CORS.

use std::any::Any;
use std::sync::Arc;

use axum::Router;
use axum::extract::{DefaultBodyLimit, MatchedPath, Request, State};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REQUEST_BYTES_MAX;
use tower_http::catch_panic::CatchPanicLayer;
use tower_http::cors::{Any as AnyOrigin, CorsLayer};

use crate::http::{REQUEST_ID, Surface, accepts_sse, meter};
use crate::policy::{ApiState, Streams};

/// Puts the layers around a listener's routes.
pub fn with_middleware(router: Router<Arc<ApiState>>, surface: Surface, state: Arc<ApiState>) -> Router {
    let router = with_guards(router, &state)
        .layer(middleware::from_fn_with_state((Arc::clone(&state), surface), observe));
    let router = if surface == Surface::Public { router.layer(cors()) } else { router };
    router.with_state(state)
}

/// Adds the middleware for routes that the ops listener forwards. That listener adds request ids and request
/// metrics itself, so this function omits both.
pub fn with_ops_middleware(router: Router<Arc<ApiState>>, state: Arc<ApiState>) -> Router {
    let secure = |mut response: Response| async move {
        add_security_headers(response.headers_mut());
        response
    };
    with_guards(router, &state).layer(middleware::map_response(secure)).with_state(state)
}

fn with_guards(router: Router<Arc<ApiState>>, state: &Arc<ApiState>) -> Router<Arc<ApiState>> {
    router
        .method_not_allowed_fallback(|| async { Problem::from(Code::WrongMethod) })
        .layer(DefaultBodyLimit::max(REQUEST_BYTES_MAX))
        .layer(middleware::from_fn_with_state(Arc::clone(state), reject_if_isolated))
        .layer(CatchPanicLayer::custom(panic_response))
}

/// Allows any origin, because widgets run on any site. This is safe, because tokens are sent in a header and
/// never in a cookie.
fn cors() -> CorsLayer {
    CorsLayer::new()
        .allow_origin(AnyOrigin)
        .allow_methods([Method::GET, Method::POST, Method::PUT, Method::DELETE])
        .allow_headers([
            header::AUTHORIZATION,
            header::CONTENT_TYPE,
            header::ACCEPT,
            HeaderName::from_static("idempotency-key"),
            HeaderName::from_static("last-event-id"),
            REQUEST_ID,
        ])
        .expose_headers([header::RETRY_AFTER, REQUEST_ID, crate::http::params::IGNORED_HEADER])
        .max_age(std::time::Duration::from_secs(86_400))
}

fn panic_response(_: Box<dyn Any + Send + 'static>) -> Response {
    // The panic message is not logged, because it may contain customer data.
    tracing::error!("a handler panicked");
    Problem::from(Code::Internal).into_response()
}

/// Rejects API requests while this node is isolated, so that clients fail over instead of waiting. Streams
/// handle isolation themselves, and static pages still work.
async fn reject_if_isolated(State(state): State<Arc<ApiState>>, request: Request, next: Next) -> Response {
    if is_stream(&request) || !request.uri().path().starts_with("/v1/") {
        return next.run(request).await;
    }
    unless_isolated(&state.streams, next.run(request)).await
}

async fn unless_isolated(streams: &Streams, handler: impl Future<Output = Response>) -> Response {
    if streams.is_isolated() {
        return Problem::from(Code::Partitioned).into_response();
    }
    tokio::select! {
        biased;
        response = handler => response,
        // The request may have reached an owner, so its outcome is unknown.
        () = streams.until_isolated() => Problem::from(Code::Unknown).into_response(),
    }
}

fn is_stream(request: &Request) -> bool {
    let path = request.uri().path();
    let is_comet = !path.starts_with("/v1/") && path.contains("/cometd");
    is_comet || path.ends_with("/ws") || (path.ends_with("/events") && accepts_sse(request.headers()))
}

async fn observe(
    State((state, surface)): State<(Arc<ApiState>, Surface)>,
    mut request: Request,
    next: Next,
) -> Response {
    let began = state.runtime.monotonic_nanos();
    let id = request_id(&state, &request);
    // Handlers and logs read the id from the request.
    request.headers_mut().insert(REQUEST_ID, id.clone());
    let method = request.method().clone();
    let route = request.extensions().get::<MatchedPath>().map(|route| route.as_str().to_owned());
    // A file transfer counts as a stream, because its duration depends on the file's size and the client's
    // bandwidth.
    let stream = is_stream(&request) || request.uri().path().contains("/files");
    let mut response = next.run(request).await;
    let status = response.status().as_u16();
    let seconds = state.runtime.monotonic_nanos().saturating_sub(began) as f64 / 1e9;
    // The client determines how long a stream lasts, so streams are excluded from the listener's latency
    // metric.
    let outcome = meter::outcome_label(status, response.extensions().get().copied());
    meter::record_request(if stream { "stream" } else { surface.name() }, outcome, seconds);
    tracing::debug!(
        request_id = id.to_str().unwrap_or_default(),
        surface = surface.name(),
        method = %method,
        route = route.as_deref().unwrap_or_default(),
        status,
        seconds,
        "answered"
    );
    add_response_headers(&mut response, id);
    response
}

fn add_response_headers(response: &mut Response, id: HeaderValue) {
    let headers = response.headers_mut();
    headers.insert(REQUEST_ID, id);
    add_security_headers(headers);
}

fn add_security_headers(headers: &mut HeaderMap) {
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    headers.entry(header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
    headers
        .entry(header::CONTENT_SECURITY_POLICY)
        .or_insert(HeaderValue::from_static("default-src 'none'; frame-ancestors 'none'"));
}

fn request_id(state: &ApiState, request: &Request) -> HeaderValue {
    let given = request.headers().get(REQUEST_ID).filter(|value| {
        let bytes = value.as_bytes();
        (1..=64).contains(&bytes.len())
            && bytes.iter().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(b))
    });
    given.cloned().unwrap_or_else(|| {
        let generated = format!("{:032x}", state.runtime.random());
        HeaderValue::from_str(&generated).unwrap_or(HeaderValue::from_static("none"))
    })
}

#[cfg(test)]
mod tests {
    use axum::http::StatusCode;
    use futures_util::future::{join, pending, ready};

    use super::*;

    #[tokio::test]
    async fn an_isolated_node_fails_pending_and_new_requests() {
        let streams = Streams::default();
        let good = || ready(StatusCode::OK.into_response());
        assert_eq!(unless_isolated(&streams, good()).await.status(), 200);
        let isolate = async { streams.set_isolated(true) };
        let (waited, ()) = join(unless_isolated(&streams, pending()), isolate).await;
        assert_eq!(waited.status(), 503, "a pending request must fail with an unknown outcome");
        assert_eq!(unless_isolated(&streams, good()).await.status(), 503, "a new request must be rejected");
        streams.set_isolated(false);
        assert_eq!(unless_isolated(&streams, good()).await.status(), 200);
    }

    #[test]
    fn sockets_and_sse_count_as_streams_but_long_polls_do_not() {
        let ask = |path: &str, accept: &str| {
            let request = Request::get(path).header(header::ACCEPT, accept);
            request.body(axum::body::Body::empty()).expect("the request must be valid")
        };
        assert!(is_stream(&ask("/v1/sessions/s/ws", "*/*")));
        assert!(is_stream(&ask("/v1/sessions/s/events?from=1", "text/event-stream")));
        assert!(
            !is_stream(&ask("/v1/sessions/s/events?from=1&wait=60", "application/json")),
            "a long poll must not count as a stream"
        );
    }
}
