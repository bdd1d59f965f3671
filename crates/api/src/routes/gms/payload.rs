//! Receives the body of a REST request. Only an upload may be larger than an ordinary request, and it is
//! streamed as soon as its `secureKey` has been verified.
//!
//! Clients may put the key after the file. Such a form cannot be authenticated or routed before it ends, so
//! it is buffered, within a budget of its own. So is an upload for the upstream server, whose keys are
//! opaque.

use axum::body::{Body, Bytes};
use axum::http::HeaderMap;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REQUEST_BYTES_MAX;
use holdfast_config::center::FileRejection;
use tokio::sync::Semaphore;

use super::chat::Chat;
use super::form::Form;
use super::rest::Route;
use crate::http::buffer::{self, Reader};
use crate::http::multipart;
use crate::policy::ApiState;

const BUFFERED_UPLOAD_BYTES_MAX: usize = 16 << 20;

/// Bytes that all buffered uploads may take together.
static UPLOAD_BUFFER_BUDGET: Semaphore = Semaphore::const_new(128 << 20);

/// A request body from its first byte, so that it can be forwarded unchanged.
pub enum Payload {
    Buffered(Bytes),
    /// An authenticated upload that is still arriving.
    Streamed(Body),
}

impl From<Payload> for Body {
    fn from(payload: Payload) -> Self {
        match payload {
            Payload::Buffered(bytes) => bytes.into(),
            Payload::Streamed(body) => body,
        }
    }
}

/// Reads the form. Of a streamed upload it has only the fields before the file.
pub async fn receive(
    state: &ApiState,
    route: &Route,
    has_upstream: bool,
    headers: &HeaderMap,
    body: Body,
) -> Result<(Form, Payload), Problem> {
    let Some(boundary) = multipart::boundary(headers).filter(|_| route.accepts_upload()) else {
        return parse(headers, buffer::read(body, REQUEST_BYTES_MAX).await?).await;
    };
    let mut reader = Reader::new(body);
    let mut leading = None;
    for size in [buffer::UNMETERED_BYTES, REQUEST_BYTES_MAX] {
        if reader.fill(size, &buffer::REQUEST_BODY_BUDGET).await? {
            return parse(headers, reader.into_bytes()).await;
        }
        leading = Form::read_before_file(&boundary, Bytes::copy_from_slice(reader.bytes())).await;
        if leading.is_some() {
            break;
        }
    }
    let form = leading.ok_or_else(|| Problem::too_large("body", REQUEST_BYTES_MAX as u64))?;
    match Chat::authenticate(state, form.get("secureKey")) {
        Ok(_) if route.is_upload(&form) => Ok((form, Payload::Streamed(reader.into_body()))),
        Err(problem) if is_final_key_error(&problem, has_upstream) => Err(problem),
        Ok(_) | Err(_) => parse(headers, buffer_upload(reader).await?).await,
    }
}

/// Reads the body of a request for another API of the upstream server. Those take multipart uploads too.
pub async fn receive_opaque(headers: &HeaderMap, body: Body) -> Result<Bytes, Problem> {
    match multipart::boundary(headers) {
        Some(_) => buffer_upload(Reader::new(body)).await,
        None => buffer::read(body, REQUEST_BYTES_MAX).await,
    }
}

/// Whether neither a later field nor the upstream server can make the key valid.
fn is_final_key_error(problem: &Problem, has_upstream: bool) -> bool {
    problem.code != Code::TokenMissing && !(has_upstream && problem.code == Code::TokenInvalid)
}

async fn buffer_upload(reader: Reader) -> Result<Bytes, Problem> {
    let whole = reader.finish(BUFFERED_UPLOAD_BYTES_MAX, &UPLOAD_BUFFER_BUDGET).await?;
    whole.ok_or_else(|| FileRejection::TooLarge { limit: BUFFERED_UPLOAD_BYTES_MAX as u64 }.into())
}

async fn parse(headers: &HeaderMap, bytes: Bytes) -> Result<(Form, Payload), Problem> {
    Ok((Form::read(headers, bytes.clone()).await?, Payload::Buffered(bytes)))
}
