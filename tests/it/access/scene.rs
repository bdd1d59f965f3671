//! A node whose store is full of canaries, and the client that sends a script's requests to it.

use std::collections::BTreeSet;
use std::io::{Cursor, Read as _};
use std::sync::LazyLock;

use jiff::{SignedDuration, Timestamp};
use regex::Regex;
use serde_json::Value;

use super::permissions::{Canary, Permissions};
use super::script::{self, Request, Variables, split_word};
use crate::support::http::http_request;
use crate::support::node::NodePlan;
use crate::support::socket::SocketRead;
use crate::support::wait::until;
use crate::support::{Node, Socket};

pub struct Response {
    pub status: u16,
    pub body: String,
    pub headers: String,
}

pub struct Scene {
    node: Node,
    pub variables: Variables,
}

impl Scene {
    pub async fn start(plan: NodePlan, permissions: &Permissions) -> Self {
        let team = if permissions.has_team_reading { "team_reading = true" } else { "" };
        // The units share a contact.
        let privacy = "[privacy]\nseparate_units = false\n";
        let center = script::read("center.toml") + privacy + team;
        let center = center.replace("{receiver}", &start_receiver().await);
        let now = Timestamp::now();
        let [from, to] =
            [-24, 24].map(|hours| (now + SignedDuration::from_hours(hours)).strftime("%F").to_string());
        let period = format!("from={from}&to={to}");
        let times = [("started", now.to_string()), ("yesterday", from), ("tomorrow", to), ("period", period)];
        let variables: Variables = times.map(|(name, value)| (name.to_owned(), value)).into();
        let mut scene = Self { node: plan.center(&center).start().await, variables };
        for (line, _) in script::lines("scene.txt", permissions) {
            let Some(request) = scene.prepare(&line) else { continue };
            let response = scene.send(&request, &request.token_or_rule).await;
            assert!(
                response.status < 300 || request.expects_error(&response.body),
                "{line}: {}",
                response.body
            );
        }
        scene
    }

    /// The request of a line; `None` after running a `let`.
    pub fn prepare(&mut self, line: &str) -> Option<Request> {
        let line = script::fill(line, &self.variables);
        let Some((name, value)) = line.strip_prefix("let ").map(split_word) else {
            return Some(Request::parse(&line));
        };
        self.variables.insert(name.to_owned(), value.to_owned());
        None
    }

    pub async fn send(&mut self, request: &Request, token: &str) -> Response {
        let base = match request.listener.as_str() {
            "public" => self.node.public_url(),
            "staff" => self.node.staff_url(),
            "ops" => self.node.ops_url(),
            other => panic!("unknown listener {other}"),
        };
        let url = base + &request.url;
        if request.method == "SOCKET" {
            return send_over_socket(&url, request, token).await;
        }
        let response = until(&url, || async {
            Some(send_http(&url, request, token).await)
                .filter(|response| is_complete(request, &response.body))
        })
        .await;
        for (name, pointer) in request.option("keep").into_iter().map(split_word) {
            let body: Value = serde_json::from_str(&response.body).unwrap_or_default();
            if let Some(value) = body.pointer(pointer) {
                self.variables.insert(name.to_owned(), value.to_string().trim_matches('"').to_owned());
            }
        }
        response
    }

    /// A canary is written `qqSUBJECT0KIND`, which is one word to a search. Session ids count too.
    pub fn canaries(&self, text: &str) -> BTreeSet<Canary> {
        static CANARY: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new("qq([a-z]+)0(name|head|chat|staff|supervisors|profile|history|unit)")
                .expect("a pattern")
        });
        let words = CANARY.captures_iter(text).map(|found| (found[1].to_owned(), found[2].to_owned()));
        let ids = self.variables.iter().filter_map(|(name, id)| Some((name.strip_suffix(".id")?, id)));
        let ids = ids.filter(|(_, id)| text.contains(*id));
        words.chain(ids.map(|(subject, _)| (subject.to_owned(), "id".to_owned()))).collect()
    }
}

#[expect(clippy::disallowed_methods, reason = "it ends with the test's runtime")]
async fn start_receiver() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    // The model repeats its prompt, so a canary that it receives reaches the caller.
    let model = axum::routing::post(|prompt: String| async move {
        axum::Json(serde_json::json!({"choices": [{"message": {"content": prompt}}]}))
    });
    let routes =
        axum::Router::new().route("/chat/completions", model).fallback(|_body: axum::body::Bytes| async {});
    tokio::spawn(axum::serve(listener, routes).into_future());
    url
}

fn is_complete(request: &Request, body: &str) -> bool {
    request.option("until").into_iter().all(|text| body.contains(text))
}

pub async fn send_http(url: &str, request: &Request, token: &str) -> Response {
    let is_multipart = request.body.starts_with("--form");
    let text = if is_multipart { request.body.replace('\n', "\r\n") } else { request.body.clone() };
    let mut call = match request.method.as_str() {
        "FORM" => http_request("POST", url).header("content-type", "application/x-www-form-urlencoded"),
        method if request.body.starts_with('{') => {
            http_request(method, url).header("content-type", "application/json")
        }
        method if is_multipart => {
            http_request(method, url).header("content-type", "multipart/form-data; boundary=form")
        }
        method => http_request(method, url),
    };
    if !token.is_empty() {
        call = call.bearer(token);
    }
    for (name, value) in request.option("header").into_iter().map(split_word) {
        call = call.header(name, value);
    }
    let (status, headers, bytes) = call.text(text).send_raw().await;
    let bytes = if bytes.starts_with(b"PK\x03\x04") { unzip(&bytes) } else { bytes };
    let body = String::from_utf8_lossy(&bytes).into_owned();
    let is_gms_error =
        status == 200 && body.contains("\"statusCode\":") && !body.contains("\"statusCode\":0");
    Response { status: if is_gms_error { 403 } else { status }, body, headers: format!("{headers:?}") }
}

fn unzip(file: &[u8]) -> Vec<u8> {
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).expect("a ZIP file");
    let mut content = Vec::new();
    for index in 0..archive.len() {
        archive.by_index(index).expect("an entry").read_to_end(&mut content).expect("its content");
    }
    content
}

/// Sends the body as a frame, and collects frames until they are complete or one is an error.
pub async fn send_over_socket(url: &str, request: &Request, token: &str) -> Response {
    let mut response = Response { status: 401, body: String::new(), headers: String::new() };
    let Some(mut socket) = Socket::open(url, token).await else { return response };
    if !request.body.is_empty() {
        socket.send(&serde_json::from_str(&request.body).expect("a frame")).await;
    }
    while !is_complete(request, &response.body) {
        let SocketRead::Frame(frame) = socket.next().await else { return response };
        response.body += &frame.to_string();
        if let Some(status) = frame["refused"]["status"].as_u64() {
            return Response { status: status.try_into().expect("a status"), ..response };
        }
    }
    Response { status: 200, ..response }
}
