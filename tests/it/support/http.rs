//! The HTTP client of the end-to-end tests. It never retries a request.

use std::sync::LazyLock;

use serde_json::Value;

/// One client for all tests of the process.
static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
    let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
    // Keep no idle connections, because reusing a connection to a restarted node would fail the next request.
    let client = reqwest::Client::builder().pool_max_idle_per_host(0).timeout(super::wait::PATIENCE).build();
    client.expect("a client")
});

/// A complete response.
#[derive(Clone, Debug)]
pub struct Answer {
    /// HTTP status.
    pub status: u16,
    /// Content type.
    pub kind: String,
    /// `etag`, without quotes.
    pub tag: String,
    /// `x-request-id`.
    pub id: String,
    /// `retry-after`, in seconds.
    pub retry: Option<u64>,
    /// The body as text.
    pub text: String,
}

impl Answer {
    /// The body as JSON; `null` if it is not valid JSON.
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap_or_default()
    }

    /// Asserts a 2xx status, and returns the body as JSON.
    #[track_caller]
    pub fn good(&self) -> Value {
        assert!((200..300).contains(&self.status), "{} {}", self.status, self.text);
        self.json()
    }

    /// The `code` field of an error response.
    pub fn code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }
}

/// A request builder.
pub struct HttpRequest(reqwest::RequestBuilder);

/// Starts a request to a URL.
pub fn http_request(method: &str, url: &str) -> HttpRequest {
    let method = method.parse().expect("a method");
    HttpRequest(CLIENT.request(method, url))
}

impl HttpRequest {
    /// Adds a bearer token or API key.
    pub fn bearer(self, token: &str) -> Self {
        Self(self.0.bearer_auth(token))
    }

    /// Adds a header.
    pub fn header(self, name: &str, value: &str) -> Self {
        Self(self.0.header(name, value))
    }

    /// Sets a JSON body.
    pub fn json(self, body: &Value) -> Self {
        Self(self.0.json(body))
    }

    /// Sets a text body.
    pub fn text(self, body: impl Into<String>) -> Self {
        Self(self.0.body(body.into()))
    }

    /// Sets a body from bytes or from a stream.
    pub fn text_body(self, body: impl Into<reqwest::Body>) -> Self {
        Self(self.0.body(body))
    }

    /// Sends the request, and returns the response's headers.
    pub async fn headers(self) -> reqwest::header::HeaderMap {
        self.0.send().await.expect("an answer").headers().clone()
    }

    /// Sends the request, and returns the response's body as a stream.
    pub async fn open(self) -> Stream {
        Stream(self.0.send().await.expect("an answer"))
    }

    /// Sends the request. Returns `None` if no complete response arrives, for example when the node is down.
    pub async fn maybe(self) -> Option<Answer> {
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
        Some(Answer { status, kind, tag, id, retry, text })
    }

    /// Sends the request, and returns the status, the headers and the exact bytes of the body.
    pub async fn raw(self) -> (u16, reqwest::header::HeaderMap, Vec<u8>) {
        let response = self.0.send().await.expect("an answer");
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        (status, headers, response.bytes().await.expect("a whole body").to_vec())
    }

    /// Sends the request, and panics if no response arrives.
    pub async fn send(self) -> Answer {
        self.maybe().await.expect("an answer")
    }
}

/// A response body that is still being received.
pub struct Stream(reqwest::Response);

impl Stream {
    /// The next chunk. Panics if the stream has ended.
    pub async fn part(&mut self) -> Vec<u8> {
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
