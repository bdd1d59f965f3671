//! The GMS operations over HTTP. Each operation is a POST that returns one JSON object. The server responds
//! before the client's own timeout expires.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{FromRequestParts as _, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{Center, Upstream};

use super::answer::GmsResponse;
use super::chat::Chat;
use super::files::{self, FileOperation};
use super::form::Form;
use super::operations::{self, Operation};
use super::payload::{self, Payload};
use super::upstream;
use crate::policy::files::relay;
use crate::policy::{ApiState, ClientAddress, IdempotencyHeader};

/// The response deadline in milliseconds. Web clients time out after three seconds, and may then treat the
/// chat as ended.
const TIMEOUT_MS: u64 = 2_500;

/// A parsed GMS path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    Create(String),
    Chat {
        service: String,
        chat: String,
        operation: String,
    },
    /// The file operations of CometD clients.
    Files,
    /// A GMS API that Holdfast does not implement. Such requests go to the upstream GMS server, if one is
    /// configured.
    Other,
}

impl Route {
    /// Parses the path after the GMS prefix, ignoring a trailing slash.
    pub fn parse(rest: &str) -> Self {
        let rest = rest.trim_end_matches('/');
        if rest == "2/chat-ntf" {
            return Self::Files;
        }
        let Some(below) = rest.strip_prefix("2/chat/") else { return Self::Other };
        let mut parts = below.splitn(3, '/').map(percent_decode);
        match (parts.next(), parts.next(), parts.next()) {
            (Some(service), None, _) if !service.is_empty() => Self::Create(service),
            (Some(service), Some(chat), Some(operation)) => Self::Chat { service, chat, operation },
            _ => Self::Other,
        }
    }

    /// Whether this route is a file operation.
    pub fn is_file_operation(&self) -> bool {
        match self {
            Self::Files => true,
            Self::Chat { operation, .. } => Operation::parse(operation) == Some(Operation::File),
            Self::Create(_) | Self::Other => false,
        }
    }

    /// Whether a file may be uploaded here.
    pub fn accepts_upload(&self) -> bool {
        *self == Self::Files || self.is_upload(&Form::default())
    }

    /// Whether sending this form to this route uploads a file.
    pub fn is_upload(&self, form: &Form) -> bool {
        FileOperation::parse(self.operation(form), form) == Some(FileOperation::Upload)
    }

    /// The name of the operation, from the path or else from the form.
    pub fn operation<'a>(&'a self, form: &'a Form) -> &'a str {
        match self {
            Self::Chat { operation, .. } => operation,
            // Some clients name no operation when they send a file.
            Self::Files => {
                form.get("operation").or(form.first_file.as_ref().map(|_| "file")).unwrap_or_default()
            }
            Self::Create(_) | Self::Other => "",
        }
    }

    fn service(&self) -> Option<&str> {
        match self {
            Self::Create(service) | Self::Chat { service, .. } => Some(service),
            Self::Files | Self::Other => None,
        }
    }
}

/// Percent-decodes a path segment. A `+` stays a plus sign, although form encoding would turn it into a
/// space.
fn percent_decode(part: &str) -> String {
    let part = part.replace('+', "%2B");
    form_urlencoded::parse(part.as_bytes()).map(|(name, _)| name.into_owned()).next().unwrap_or_default()
}

/// Handles a request, or forwards it to the upstream server.
pub async fn handle(
    state: &Arc<ApiState>,
    center: &Center,
    rest: &str,
    parts: Parts,
    body: Body,
) -> Response {
    let route = Route::parse(rest);
    let server = upstream::for_service(center, route.service());
    if route == Route::Other {
        return forward_other_api(server, rest, &parts, body).await.into_response();
    }
    if parts.method != Method::POST {
        return Problem::from(Code::WrongMethod).into_response();
    }
    let (form, payload) = match payload::receive(state, &route, server.is_some(), &parts.headers, body).await
    {
        Ok(received) => received,
        Err(problem) if problem.code == Code::MediaType => return problem.into_response(),
        Err(problem) => return error_response(&route, &Form::default(), &problem),
    };
    // An edge relays a file request to a node only if the `secureKey` is valid. The edge rejects other file
    // requests itself, to avoid transferring the file.
    let is_relayed = state.file_relay.get().is_some()
        && route.is_file_operation()
        && Chat::authenticate(state, form.get("secureKey")).is_ok();
    let forwarded = match (server, payload) {
        (Some(server), Payload::Buffered(body)) if belongs_upstream(state, server, &route, &form) => {
            upstream::forward(server, rest, &parts, body).await
        }
        (_, payload) if is_relayed => relay::forward(state, Request::from_parts(parts, payload.into())).await,
        (_, payload) => return handle_locally(state, &route, &form, parts, payload.into()).await,
    };
    forwarded.unwrap_or_else(|problem| error_response(&route, &form, &problem))
}

async fn forward_other_api(
    server: Option<&Upstream>,
    rest: &str,
    parts: &Parts,
    body: Body,
) -> Result<Response, Problem> {
    let server = server.ok_or(Code::NotFound)?;
    upstream::forward(server, rest, parts, payload::receive_opaque(&parts.headers, body).await?).await
}

async fn handle_locally(
    state: &Arc<ApiState>,
    route: &Route,
    form: &Form,
    mut parts: Parts,
    body: Body,
) -> Response {
    let key = match IdempotencyHeader::from_request_parts(&mut parts, state).await {
        Ok(key) => key,
        Err(problem) => return error_response(route, form, &problem),
    };
    let Ok(ClientAddress(address)) = ClientAddress::from_request_parts(&mut parts, state).await;
    if let Route::Create(service) = route {
        let begun = with_deadline(state, operations::create_chat(state, service, form, address, key)).await;
        let response = begun.map(|(_, response)| response);
        return response.unwrap_or_else(|problem| GmsResponse::default().rejected(&problem)).into_response();
    }
    handle_in_chat(state, route, form, &key, &parts.headers, body).await
}

/// Builds an error response. It echoes the client's ids, key and position, because clients copy these values
/// from every response.
fn error_response(route: &Route, form: &Form, problem: &Problem) -> Response {
    let field = |name| form.get(name).unwrap_or_default().to_owned();
    let known = GmsResponse {
        chat_id: if let Route::Chat { chat, .. } = route { chat.clone() } else { String::new() },
        alias: field("alias"),
        user_id: field("userId"),
        secure_key: field("secureKey"),
        next_position: field("transcriptPosition").parse().unwrap_or(1),
        ..GmsResponse::default()
    };
    let is_new = matches!(route, Route::Create(_));
    if is_new { known.rejected(problem) } else { known.rejected_in_chat(problem) }.into_response()
}

/// Whether a request belongs to the upstream server. A new conversation is assigned at random to Holdfast or
/// to the upstream server. For an existing conversation, the `secureKey` identifies the server.
fn belongs_upstream(state: &ApiState, server: &Upstream, route: &Route, form: &Form) -> bool {
    if matches!(route, Route::Create(_)) {
        return upstream::starts_upstream(state, server);
    }
    upstream::owns_key(state, form.get("secureKey").unwrap_or_default())
}

async fn handle_in_chat(
    state: &Arc<ApiState>,
    route: &Route,
    form: &Form,
    key: &IdempotencyHeader,
    headers: &HeaderMap,
    body: Body,
) -> Response {
    let chat = match Chat::authenticate(state, form.get("secureKey")) {
        Ok(chat) => chat,
        Err(problem) => return GmsResponse::default().rejected(&problem).into_response(),
    };
    let done = dispatch(state, &chat, route, form, key, headers, body).await;
    done.unwrap_or_else(|problem| {
        let from = form.position().and_then(|position| u64::try_from(position).ok()).unwrap_or(1);
        chat.empty_response(from).rejected(&problem).into_response()
    })
}

async fn dispatch(
    state: &Arc<ApiState>,
    chat: &Chat,
    route: &Route,
    form: &Form,
    key: &IdempotencyHeader,
    headers: &HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    let operation = route.operation(form);
    if matches!(route, Route::Chat { chat: named, .. } if *named != chat.session.to_string()) {
        return Err(Code::WrongSession.into());
    }
    if let Some(file_operation) = FileOperation::parse(operation, form) {
        // File transfers have no deadline.
        return files::perform(state, chat, file_operation, form, key, headers, body).await;
    }
    let operation = Operation::parse(operation).ok_or(Code::NotFound)?;
    with_deadline(state, operations::perform(state, chat, operation, form, key))
        .await
        .map(GmsResponse::into_response)
}

/// Applies the response deadline. After a timeout the outcome is unknown, so the client retries. If the first
/// attempt was stored, `operations::submit_once` detects the duplicate by its idempotency key or transcript
/// position.
pub async fn with_deadline<T>(
    state: &ApiState,
    response: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    tokio::select! {
        biased;
        answer = response => answer,
        () = state.streams.until_isolated() => Err(Code::Partitioned.into()),
        () = state.runtime.sleep(Duration::from_millis(TIMEOUT_MS)) => Err(Code::Unknown.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_parsed_with_and_without_a_trailing_slash() {
        let create = Route::Create("Customer Support".into());
        assert_eq!(Route::parse("2/chat/Customer%20Support"), create);
        assert_eq!(Route::parse("2/chat/Customer%20Support/"), create);
        let chat = |operation: &str| Route::Chat {
            service: "s".into(),
            chat: "c".into(),
            operation: operation.into(),
        };
        assert_eq!(Route::parse("2/chat/s/c/send"), chat("send"));
        assert_eq!(Route::parse("2/chat/s/c/file/12/download/"), chat("file/12/download"));
        assert_eq!(Route::parse("2/chat-ntf"), Route::Files);
        assert_eq!(Route::parse("1/service/request-chat"), Route::Other);
        assert_eq!(Route::parse("2/chat/"), Route::Other);
    }
}
