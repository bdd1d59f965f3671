//! The response object and error codes of GMS (Genesys Mobile Services). Every operation returns this object.
//! The object has all the fields that real clients require.

use std::collections::BTreeMap;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use serde::Serialize;

use super::events::Message;

/// The response to an operation.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GmsResponse {
    /// 0 for success, 1 for a temporary error, and 2 for a permanent error.
    pub status_code: u8,
    /// Whether the chat is over. This field is always sent, because clients treat a missing value as `true`.
    pub chat_ended: bool,
    /// The session id.
    pub chat_id: String,
    /// An opaque string of digits that clients send back.
    pub alias: String,
    /// The id of the customer's party.
    pub user_id: String,
    /// The customer's token.
    pub secure_key: String,
    /// The first transcript position that the client has not seen.
    pub next_position: u64,
    /// Events in order.
    pub messages: Vec<Message>,
    /// The result of an upload.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub user_data: BTreeMap<&'static str, String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub errors: Vec<GmsError>,
}

/// An error in a response.
#[derive(Clone, Debug, Serialize)]
pub struct GmsError {
    code: u16,
    advice: String,
}

impl GmsResponse {
    /// An error response. If a permanent error prevented the chat from starting, `chat_ended` is set.
    pub fn rejected(self, problem: &Problem) -> Self {
        let response = self.rejected_in_chat(problem);
        let never_started = response.status_code == 2 && response.chat_id.is_empty();
        Self { chat_ended: response.chat_ended || never_started, ..response }
    }

    /// An error response for an existing chat. Unlike in `rejected`, an empty `chat_id` does not mean that
    /// the chat failed to start.
    pub fn rejected_in_chat(self, problem: &Problem) -> Self {
        let code = gms_error_code(problem);
        let status_code = if is_temporary(problem) { 1 } else { 2 };
        let chat_ended = matches!(
            problem.code,
            Code::TokenMissing
                | Code::TokenInvalid
                | Code::TokenExpired
                | Code::WrongSession
                | Code::NoSession
                | Code::NotInSession
                | Code::SessionClosed
                | Code::SessionStopped
                | Code::SessionErased
        );
        let advice = problem.detail.to_string();
        Self {
            status_code,
            chat_ended,
            errors: vec![GmsError { code, advice }],
            messages: Vec::new(),
            ..self
        }
    }
}

impl IntoResponse for GmsResponse {
    fn into_response(self) -> Response {
        // Web clients read an upload's error codes only from a response with status 400.
        let is_file = self.errors.iter().any(|error| (201..=203).contains(&error.code));
        let status = if is_file { StatusCode::BAD_REQUEST } else { StatusCode::OK };
        (status, Json(self)).into_response()
    }
}

fn is_temporary(problem: &Problem) -> bool {
    matches!(problem.code.spec().status, 408 | 429 | 500..) || problem.code == Code::UploadIncomplete
}

fn gms_error_code(problem: &Problem) -> u16 {
    match (problem.code, problem.field.as_deref()) {
        (Code::TooLarge, Some("text" | "preview" | "body" | "data" | "content")) => 204,
        (Code::Malformed, Some("firstName")) => 102,
        (Code::Malformed, Some("lastName")) => 103,
        (Code::Malformed, Some("emailAddress")) => 364,
        (Code::TooLarge | Code::Malformed, Some("nick" | "nickname")) => 161,
        (Code::TooManyFiles | Code::FilesDisabled | Code::NoFileStore | Code::NoAgentYet, _) => 201,
        (Code::FileTooLarge | Code::FilesFull, _) => 202,
        (Code::FileType | Code::FileInfected, _) => 203,
        (Code::NoService, _) => 306,
        (Code::IdentityRequired | Code::IdentityInvalid, _) => 401,
        (
            Code::TokenMissing
            | Code::TokenInvalid
            | Code::TokenExpired
            | Code::WrongSession
            | Code::NoSession
            | Code::SessionErased
            | Code::NotInSession,
            _,
        ) => 404,
        (Code::TooManySessions, _) => 240,
        _ if problem.code.spec().status == 500 => 500,
        _ if is_temporary(problem) => 503,
        _ => 249,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_reports_whether_to_retry_and_whether_the_chat_has_ended() {
        let of = |code: Code| {
            let running = GmsResponse { chat_id: "c".into(), ..GmsResponse::default() };
            let response = running.rejected(&code.into());
            (response.status_code, response.chat_ended, response.errors[0].code)
        };
        assert_eq!(of(Code::Unknown), (1, false, 503));
        assert_eq!(of(Code::TooFast), (1, false, 503));
        assert_eq!(of(Code::TokenInvalid), (2, true, 404));
        assert_eq!(of(Code::SessionClosed), (2, true, 249));
        assert_eq!(of(Code::Malformed), (2, false, 249));
        let response = GmsResponse::default().rejected(&Code::NoService.into());
        assert_eq!((response.status_code, response.chat_ended, response.errors[0].code), (2, true, 306));
    }
}
