//! The commands' HTTP client for a running node's ops listener. The client never prints the API key.

use std::path::Path;
use std::time::Duration;

use anyhow::Context as _;
use reqwest::ClientBuilder;
use secrecy::{ExposeSecret as _, SecretString};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Remote;

/// The path of the contact center configuration.
pub const CONFIG_PATH: &str = "/v1/config";
/// The path of the standard responses.
pub const RESPONSES_PATH: &str = "/v1/responses";

/// An authenticated client of one node.
pub struct NodeClient {
    client: reqwest::Client,
    url: String,
    key: SecretString,
}

/// The error for a request that the node rejected or failed to serve.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub struct ErrorResponse {
    pub status: reqwest::StatusCode,
    /// The error code, such as `no_file`; empty if the response body is not `application/problem+json`.
    pub code: String,
    message: String,
}

/// The body of an error response. Only the fields that the commands use are parsed.
#[derive(Debug, Default, Deserialize)]
struct Problem {
    #[serde(default)]
    code: String,
    #[serde(default)]
    detail: String,
    #[serde(default)]
    findings: Vec<String>,
}

#[derive(Deserialize)]
struct Applied {
    version: u64,
}

#[derive(Deserialize)]
struct NodeChangeResponse {
    outcome: String,
}

impl NodeClient {
    /// Creates a client for the node whose URL is given in `options`.
    pub fn from_options(options: &Remote) -> anyhow::Result<Self> {
        Self::new(&options.ops, options.key_file.as_deref(), |builder| {
            builder.timeout(Duration::from_secs(30))
        })
    }

    /// Creates a client for downloads. The client's requests have no overall timeout. They fail if the
    /// response stalls.
    pub fn for_downloads(url: &str, key_file: Option<&Path>) -> anyhow::Result<Self> {
        Self::new(url, key_file, |builder| builder.read_timeout(Duration::from_secs(600)))
    }

    fn new(
        url: &str,
        key_file: Option<&Path>,
        set_timeout: fn(ClientBuilder) -> ClientBuilder,
    ) -> anyhow::Result<Self> {
        let key = match key_file {
            Some(file) => {
                let context = || format!("cannot read {}", file.display());
                let bytes = std::fs::read(file).with_context(context)?;
                holdfast_text::encoding::decode(&bytes).with_context(context)?
            }
            None => std::env::var("HOLDFAST_KEY")
                .ok()
                .context("no key: set HOLDFAST_KEY to an API key or admin token, or use --key-file")?,
        };
        let client = holdfast_integrations::http_client::build(set_timeout)?;
        let url = url.trim_end_matches('/').to_owned();
        Ok(Self { client, url, key: SecretString::from(key.trim().to_owned()) })
    }

    /// Fetches one version of the document at `path`, and returns its version number and text. If `version`
    /// is `None`, the active version is fetched.
    pub async fn fetch(&self, path: &str, version: Option<u64>) -> anyhow::Result<(u64, String)> {
        let path = version.map_or_else(|| path.to_owned(), |version| format!("{path}/{version}"));
        let response = self.send(self.client.get(format!("{}{path}", self.url))).await?;
        let tag =
            response.headers().get("etag").and_then(|tag| tag.to_str().ok()).map(|tag| tag.trim_matches('"'));
        let number = tag.and_then(|tag| tag.parse().ok()).context("the node's response has no version")?;
        Ok((number, response.text().await?))
    }

    /// Sends a GET request, and parses the response as JSON.
    pub async fn get<T: DeserializeOwned>(&self, path: &str, query: &[(&str, &str)]) -> anyhow::Result<T> {
        Ok(self.get_streaming(path, query).await?.json().await?)
    }

    /// Sends a GET request, and returns the successful response without reading its body.
    pub async fn get_streaming(
        &self,
        path: &str,
        query: &[(&str, &str)],
    ) -> anyhow::Result<reqwest::Response> {
        self.send(self.request(reqwest::Method::GET, path, query)).await
    }

    /// Posts `body` as JSON, and parses the response as JSON.
    pub async fn post<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> anyhow::Result<T> {
        Ok(self.send(self.client.post(format!("{}{path}", self.url)).json(body)).await?.json().await?)
    }

    /// Posts `text`, and parses the response as JSON.
    pub async fn post_text<T: DeserializeOwned>(&self, path: &str, text: String) -> anyhow::Result<T> {
        Ok(self.send(self.client.post(format!("{}{path}", self.url)).body(text)).await?.json().await?)
    }

    /// Replaces the document at `path` with `text`, and returns the new version number. The node rejects the
    /// change unless `base` is the active version.
    pub async fn apply(&self, path: &str, base: u64, text: String) -> anyhow::Result<u64> {
        let request = self.client.put(format!("{}{path}", self.url)).header("if-match", base).body(text);
        Ok(self.send(request).await?.json::<Applied>().await?.version)
    }

    /// Uploads an attachment of a standard response.
    pub async fn store_file(&self, bytes: Vec<u8>) -> anyhow::Result<()> {
        self.send(self.client.post(format!("{}/v1/response-files", self.url)).body(bytes)).await.map(drop)
    }

    /// Fetches the cluster report as JSON text.
    pub async fn cluster_report(&self) -> anyhow::Result<String> {
        Ok(self.send(self.client.get(format!("{}/cluster.json", self.url))).await?.text().await?)
    }

    /// Requests an operation such as `drain` on a node of the cluster, and returns whether the operation
    /// changed anything.
    pub async fn change_node(&self, action: &str, node: &str) -> anyhow::Result<bool> {
        let request = self.client.post(format!("{}/cluster/{action}", self.url));
        let request = request.json(&serde_json::json!({ "node": node }));
        Ok(self.send(request).await?.json::<NodeChangeResponse>().await?.outcome == "done")
    }

    /// Builds a request to `path`. Pass the result to [`Self::send`].
    pub fn request(
        &self,
        method: reqwest::Method,
        path: &str,
        query: &[(&str, &str)],
    ) -> reqwest::RequestBuilder {
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(query).finish();
        self.client.request(method, format!("{}{path}?{query}", self.url))
    }

    /// Sends a request with the API key. Fails with an [`ErrorResponse`] if the response has an error status.
    pub async fn send(&self, request: reqwest::RequestBuilder) -> anyhow::Result<reqwest::Response> {
        let request = request.bearer_auth(self.key.expose_secret());
        let response = request.send().await.with_context(|| format!("no response from {}", self.url))?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let text = response.text().await.unwrap_or_default();
        let problem: Problem = serde_json::from_str(&text).unwrap_or_default();
        let mut lines = vec![format!("{status}: {}", problem.detail)];
        lines.extend(problem.findings);
        Err(ErrorResponse { status, code: problem.code, message: lines.join("\n") }.into())
    }
}

/// Runs a command's requests to completion on a new single-threaded runtime.
pub fn block_on<T>(future: impl Future<Output = anyhow::Result<T>>) -> anyhow::Result<T> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(future)
}
