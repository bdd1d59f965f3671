//! A client of the Model Context Protocol over HTTP, for the revisions 2026-07-28 and 2025-11-25. It retries
//! nothing, and keeps nothing between calls, so that no write is sent in a session that has expired.

pub mod response;

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_api_types::bot_turn::userdata_value;
use holdfast_config::center::integrations::McpServer;
use reqwest::Url;
use reqwest::header::LOCATION;
use serde_json::{Value, json};

use self::response::{RpcResponse, read};
use crate::http::{self, Post};
use crate::{Failure, Outbound, Shared};

const STATELESS_REVISION: &str = "2026-07-28";
/// The revisions that begin with `initialize`, newest first. They call tools in the same way.
const HANDSHAKE_REVISIONS: [&str; 3] = ["2025-11-25", "2025-06-18", "2025-03-26"];
const SESSION_HEADER: &str = "mcp-session-id";
/// The key in `_meta` of the id by which a server can deduplicate a call.
const ACTION_ID_KEY: &str = "holdfast/action-id";
const REDIRECTS_MAX: usize = 3;
const LIST_PAGES_MAX: usize = 100;
const LIST_TIMEOUT: Duration = Duration::from_secs(30);
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);

/// A server whose revision is known. Dropping it ends the server's session, if there is one.
pub(super) struct Connection<'a> {
    shared: &'a Shared,
    server: &'a McpServer,
    /// The server's URL, after its redirects.
    url: Url,
    /// `None` during `initialize`.
    revision: Option<&'static str>,
    session: Option<String>,
    pub(super) last_request_id: u64,
}

impl<'a> Connection<'a> {
    /// Asks for the newer revision, and falls back to the handshake.
    pub(super) async fn open(shared: &'a Shared, server: &'a McpServer) -> Result<Self, Failure> {
        let url = http::parse_url(&server.url)?;
        let mut this = Self {
            shared,
            server,
            url,
            revision: Some(STATELESS_REVISION),
            session: None,
            last_request_id: 0,
        };
        match this.query("server/discover", json!({})).await {
            Ok(found)
                if found["supportedVersions"]
                    .as_array()
                    .is_some_and(|it| it.contains(&json!(STATELESS_REVISION))) => {}
            // Older servers reject an unknown method in many ways.
            Ok(_)
            | Err(Failure::InvalidResponse(_) | Failure::Http { status: 400..=428 | 500 | 501, .. }) => {
                this.initialize().await?;
            }
            Err(failure) => return Err(failure),
        }
        Ok(this)
    }

    async fn initialize(&mut self) -> Result<(), Failure> {
        self.revision = None;
        let offer = json!({ "protocolVersion": HANDSHAKE_REVISIONS[0], "capabilities": {}, "clientInfo": client_info() });
        let chosen = self.query("initialize", offer).await?;
        self.revision =
            HANDSHAKE_REVISIONS.into_iter().find(|revision| chosen["protocolVersion"] == *revision);
        if self.revision.is_none() {
            let known = HANDSHAKE_REVISIONS.join(", ");
            return Err(Failure::InvalidResponse(format!(
                "the MCP revision must be {STATELESS_REVISION}, {known}"
            )));
        }
        let ready = self.build_post(&json!({ "jsonrpc": "2.0", "method": "notifications/initialized" }))?;
        http::send(self.shared, ready).await.map(drop)
    }

    /// Sends a request that changes nothing, and returns its result.
    async fn query(&mut self, method: &str, params: Value) -> Result<Value, Failure> {
        let mut post = self.build_request(method, params)?;
        let mut response = http::send_for_head(self.shared, &post).await?;
        for _ in 0..REDIRECTS_MAX {
            let location = response.headers().get(LOCATION).filter(|_| response.status().is_redirection());
            let Some(target) = location.and_then(|it| self.url.join(it.to_str().ok()?).ok()) else { break };
            self.follow_redirect(&target)?;
            post.url = self.url.clone();
            response = http::send_for_head(self.shared, &post).await?;
        }
        if !response.status().is_success() {
            return Err(http::status_failure(
                self.shared,
                &post,
                response.status().as_u16(),
                response.headers(),
                b"",
            ));
        }
        if self.revision.is_none() {
            let session = response.headers().get(SESSION_HEADER).and_then(|value| value.to_str().ok());
            self.session = session.map(str::to_owned);
        }
        match read(&mut response, self.last_request_id).await? {
            RpcResponse::Result(result) => Ok(result),
            RpcResponse::Error { code, .. } => {
                Err(Failure::InvalidResponse(format!("MCP error {code} for {method}")))
            }
        }
    }

    /// Sends all further requests to `target`. Another origin must get neither the key nor the arguments.
    fn follow_redirect(&mut self, target: &Url) -> Result<(), Failure> {
        if target.origin() != self.url.origin() {
            return Err(Failure::InvalidRequest(format!(
                "the server redirects to another origin, {}; set `url` to its final address, which may end with /",
                target.origin().ascii_serialization()
            )));
        }
        self.url.set_path(target.path());
        if target.query().is_some() {
            self.url.set_query(target.query());
        }
        Ok(())
    }

    /// The request that calls a tool. `schema` may name arguments that must also be sent as headers.
    pub(super) fn tool_call(
        &mut self,
        tool: &str,
        schema: &Value,
        arguments: &Value,
        id: &str,
    ) -> Result<Post, Failure> {
        let params = json!({ "name": tool, "arguments": arguments, "_meta": { ACTION_ID_KEY: id } });
        let post = self.build_request("tools/call", params)?;
        if self.revision != Some(STATELESS_REVISION) {
            return Ok(post);
        }
        add_argument_headers(post.with_header("mcp-name", &encode_header(tool))?, schema, arguments)
    }

    fn build_request(&mut self, method: &str, mut params: Value) -> Result<Post, Failure> {
        self.last_request_id += 1;
        let is_stateless = self.revision == Some(STATELESS_REVISION);
        if is_stateless {
            let meta = &mut params["_meta"];
            meta["io.modelcontextprotocol/protocolVersion"] = json!(STATELESS_REVISION);
            meta["io.modelcontextprotocol/clientCapabilities"] = json!({});
            meta["io.modelcontextprotocol/clientInfo"] = client_info();
        }
        let post = self.build_post(
            &json!({ "jsonrpc": "2.0", "id": self.last_request_id, "method": method, "params": params }),
        )?;
        if is_stateless { post.with_header("mcp-method", method) } else { Ok(post) }
    }

    fn build_post(&self, body: &Value) -> Result<Post, Failure> {
        let key = self.server.key.trim();
        let bearer = (!key.is_empty()).then(|| format!("Bearer {key}"));
        let headers = [
            ("accept", Some("application/json, text/event-stream")),
            ("authorization", bearer.as_deref()),
            ("mcp-protocol-version", self.revision),
            (SESSION_HEADER, self.session.as_deref()),
        ];
        let mut present = headers.into_iter().filter_map(|(name, value)| Some((name, value?)));
        let post = Post::json(self.url.clone(), body);
        present.try_fold(post, |post, (name, value)| post.with_header(name, value))
    }
}

impl Drop for Connection<'_> {
    fn drop(&mut self) {
        if self.session.is_some()
            && let (Ok(post), Ok(client)) = (self.build_post(&Value::Null), self.shared.client.get())
        {
            let request = client.delete(post.url).headers(post.headers).timeout(CLOSE_TIMEOUT);
            // A server may refuse, and then lets the session expire.
            self.shared.runtime.spawn(Box::pin(async move { drop(request.send().await) }));
        }
    }
}

fn client_info() -> Value {
    json!({ "name": "holdfast", "version": env!("CARGO_PKG_VERSION") })
}

impl Outbound {
    /// The tools of an MCP server, as it describes them.
    pub async fn mcp_tools(&self, server: &McpServer) -> Result<Vec<Value>, Failure> {
        let list = async {
            let mut connection = Connection::open(&self.0, server).await?;
            let (mut tools, mut params) = (Vec::new(), json!({}));
            for _ in 0..LIST_PAGES_MAX {
                let page = connection.query("tools/list", params).await?;
                tools.extend(page["tools"].as_array().into_iter().flatten().cloned());
                let Some(cursor) = page["nextCursor"].as_str() else { return Ok(tools) };
                params = json!({ "cursor": cursor });
            }
            Err(Failure::InvalidResponse(format!("the list of tools has over {LIST_PAGES_MAX} pages")))
        };
        self.0.timeout(LIST_TIMEOUT, list).await.unwrap_or(Err(Failure::NoResponse))
    }
}

const BASE64_PREFIX: &str = "=?base64?";

/// Text that a header would not preserve is sent in Base64.
fn encode_header(text: &str) -> String {
    let is_printable = text.bytes().all(|byte| matches!(byte, b' '..=b'~'));
    if is_printable && text.trim() == text && !text.starts_with(BASE64_PREFIX) {
        text.to_owned()
    } else {
        format!("{BASE64_PREFIX}{}?=", STANDARD.encode(text))
    }
}

/// Adds a header for each argument whose schema has `x-mcp-header`.
fn add_argument_headers(mut post: Post, schema: &Value, value: &Value) -> Result<Post, Failure> {
    if let Some(name) = schema["x-mcp-header"].as_str()
        && matches!(value, Value::String(_) | Value::Number(_) | Value::Bool(_))
    {
        return post.with_header(&format!("mcp-param-{name}"), &encode_header(&userdata_value(value)));
    }
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        post = add_argument_headers(post, property, &value[name])?;
    }
    Ok(post)
}
