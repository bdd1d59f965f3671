//! The HTTP client of the end-to-end tests. It never retries a request.

use std::sync::LazyLock;

use serde_json::Value;

static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    // Keep no idle connections, because reusing a connection to a restarted node would fail the next request.
    let client =
        reqwest::Client::builder().pool_max_idle_per_host(0).timeout(super::wait::WAIT_TIMEOUT).build();
    client.expect("a client")
});

#[derive(Clone, Debug)]
pub struct HttpResponse {
    pub status: u16,
    pub content_type: String,
    /// `etag`, without quotes.
    pub etag: String,
    pub request_id: String,
    pub retry_after_secs: Option<u64>,
    pub text: String,
}

impl HttpResponse {
    /// The body as JSON; `null` if it is not valid JSON.
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap_or_default()
    }

    #[track_caller]
    pub fn ok_json(&self) -> Value {
        assert!((200..300).contains(&self.status), "{} {}", self.status, self.text);
        self.json()
    }

    pub fn error_code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }
}

pub struct HttpRequest(reqwest::RequestBuilder);

pub fn http_request(method: &str, url: &str) -> HttpRequest {
    let method = method.parse().expect("a method");
    HttpRequest(CLIENT.request(method, url))
}

impl HttpRequest {
    pub fn bearer(self, token: &str) -> Self {
        Self(self.0.bearer_auth(token))
    }

    pub fn header(self, name: &str, value: &str) -> Self {
        Self(self.0.header(name, value))
    }

    pub fn json(self, body: &Value) -> Self {
        Self(self.0.json(body))
    }

    pub fn text(self, body: impl Into<String>) -> Self {
        Self(self.0.body(body.into()))
    }

    pub fn body(self, body: impl Into<reqwest::Body>) -> Self {
        Self(self.0.body(body))
    }

    pub async fn response_headers(self) -> reqwest::header::HeaderMap {
        self.0.send().await.expect("an answer").headers().clone()
    }

    pub async fn open_stream(self) -> BodyStream {
        BodyStream(self.0.send().await.expect("an answer"))
    }

    /// Sends the request. Returns `None` if no complete response arrives, for example when the node is down.
    pub async fn try_send(self) -> Option<HttpResponse> {
        let response = self.0.send().await.ok()?;
        let header = |name: &str| {
            let value = response.headers().get(name).and_then(|value| value.to_str().ok());
            value.unwrap_or_default().trim_matches('"').to_owned()
        };
        let status = response.status().as_u16();
        let kind = header("content-type");
        let tag = header("etag");
        let id = header("x-request-id");
        let retry = header("retry-after").parse().ok();
        let text = response.text().await.ok()?;
        Some(HttpResponse {
            status,
            content_type: kind,
            etag: tag,
            request_id: id,
            retry_after_secs: retry,
            text,
        })
    }

    /// Sends the request, and returns the status, the headers and the exact bytes of the body.
    pub async fn send_raw(self) -> (u16, reqwest::header::HeaderMap, Vec<u8>) {
        let response = self.0.send().await.expect("an answer");
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        (status, headers, response.bytes().await.expect("a whole body").to_vec())
    }

    pub async fn send(self) -> HttpResponse {
        self.try_send().await.expect("an answer")
    }
}

pub struct BodyStream(reqwest::Response);

impl BodyStream {
    /// The next chunk. Panics if the stream has ended.
    pub async fn next_chunk(&mut self) -> Vec<u8> {
        self.0.chunk().await.expect("a readable body").expect("more of the stream").to_vec()
    }
}

/// The session events in an SSE body. An incomplete last event is ignored.
pub fn sse_events(body: &[u8]) -> Vec<Value> {
    let body = String::from_utf8_lossy(body);
    let data = body.lines().filter_map(|line| line.strip_prefix("data: "));
    let events = data.filter_map(|data| serde_json::from_str::<Value>(data).ok());
    events.filter(|event| event["seq"].is_u64()).collect()
}
