//! Entry points for fuzzing the GMS and Bayeux parsers. Each accepts any bytes and panics only if a property
//! is violated. Never used by the server.

use std::convert::Infallible;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, Request, header};
use futures_util::{FutureExt as _, stream};

use super::comet::{envelope, protocol};
use super::files::FileOperation;
use super::form::Form;
use super::rest::Route;

/// Parses a URL-encoded form, and a path.
pub fn form(bytes: &[u8]) {
    let form = Form::read(&HeaderMap::new(), Bytes::copy_from_slice(bytes)).now_or_never();
    assert!(form.is_some(), "parsing a complete body does not wait");
    let form = form.and_then(Result::ok).unwrap_or_default();
    let route = Route::parse(&String::from_utf8_lossy(bytes));
    let _ = (form.position(), form.userdata_to_store(), FileOperation::parse(route.operation(&form), &form));
}

/// Parses a multipart form with the boundary `b`, whole and in small chunks.
pub fn multipart(bytes: &[u8]) {
    let in_chunks = |size: usize| {
        let chunks = bytes.chunks(size).map(|chunk| Ok::<_, Infallible>(Bytes::copy_from_slice(chunk)));
        let body = Body::from_stream(stream::iter(chunks.collect::<Vec<_>>()));
        let form = Form::read_multipart("b", body).now_or_never();
        assert!(form.is_some(), "parsing a complete body does not wait");
        form.and_then(Result::ok)
    };
    if let (Some(whole), Some(chunked)) = (in_chunks(usize::MAX), in_chunks(1 + bytes.len() % 7)) {
        assert_eq!(whole, chunked, "the result does not depend on how the body arrives");
    }
}

/// Parses Bayeux messages as a JSON body, as a form and as the query of a callback poll.
pub fn bayeux(bytes: &[u8]) {
    let form = HeaderValue::from_static("application/x-www-form-urlencoded");
    let requests = [
        Request::post("/"),
        Request::post("/").header(header::CONTENT_TYPE, form),
        Request::get([b"/?", bytes].concat()),
    ];
    for request in requests.into_iter().filter_map(|request| request.body(()).ok()) {
        let Ok(envelope) = envelope::extract(&request.into_parts().0, &Bytes::copy_from_slice(bytes)) else {
            continue;
        };
        let Ok(messages) = protocol::parse_messages(&envelope.text) else { continue };
        let _ = (protocol::sender_id(&messages.list), protocol::has_handshake(&messages.list));
        for message in &messages.list {
            assert!(message.is_object(), "every message is an object");
            let _ = Form::from_comet_data(&message["data"])
                .map(|form| (form.position(), form.userdata_to_store()));
        }
    }
}
