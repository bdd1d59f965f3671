//! The old server beside this one: what is not ours goes on to it as it came, and its answer goes back as it is. Never reads either.

use std::sync::LazyLock;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};

use crate::center::{Center, Upstream};
use crate::edge::ApiState;
use crate::edge::http::forward::without_own;
use crate::edge::refusals::{Code, Problem};

/// How long the old server may take, seconds: it holds some requests for half a minute.
const WITHIN: Duration = Duration::from_secs(60);

static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
    let client = reqwest::Client::builder().timeout(WITHIN).redirect(reqwest::redirect::Policy::none());
    client.build().unwrap_or_default()
});

/// The old server of a service; of whatever names none, the first that there is.
pub fn of<'a>(center: &'a Center, service: Option<&str>) -> Option<&'a Upstream> {
    let named = service.and_then(|named| super::operations::service(center, named, false));
    match named {
        Some((_, service)) => service.gms.as_ref(),
        None => center.services.values().find_map(|service| service.gms.as_ref()),
    }
}

/// Whether a new conversation begins there.
pub fn begins_there(shared: &ApiState, old: &Upstream) -> bool {
    shared.runtime.random() % 100 >= u128::from(old.share)
}

/// Sends a request on, and its answer back.
pub async fn forward(old: &Upstream, rest: &str, parts: &Parts, body: Bytes) -> Result<Response, Problem> {
    let query = parts.uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    let parse = |url: String| reqwest::Url::parse(&url).map_err(|_| Code::NoRoute);
    let (base, url) = (parse(format!("{}/", old.url))?, parse(format!("{}/{rest}{query}", old.url))?);
    // Dots in a path must not lead to what else that server has.
    if !url.as_str().starts_with(base.as_str()) {
        return Err(Code::NoRoute.into());
    }
    let request = CLIENT.request(parts.method.clone(), url).headers(without_own(&parts.headers));
    let answer = request.body(body).send().await.map_err(|error| {
        let code = if error.is_connect() || error.is_timeout() { Code::Unknown } else { Code::Internal };
        Problem { detail: "The server that has this chat gives no answer.".into(), ..code.into() }
    })?;
    let (status, headers) = (answer.status(), without_own(answer.headers()));
    let mut response = Body::new(reqwest::Body::from(answer)).into_response();
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    Ok(response)
}
