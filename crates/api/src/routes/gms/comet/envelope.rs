//! How Bayeux messages travel over HTTP: as a JSON body, a form field or a JSONP query, and the cookie that
//! goes with a handshake.

use axum::body::Bytes;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};

const BROWSER_COOKIE: &str = "BAYEUX_BROWSER";
/// The value that release 0.2.0 gave every client.
const LEGACY_COOKIE_VALUE: &str = "any";

/// The messages of a request, unparsed.
#[derive(Debug)]
pub struct Envelope {
    pub text: Bytes,
    pub jsonp_callback: Option<String>,
}

/// Extracts the messages from a request.
pub fn extract(parts: &Parts, body: &Bytes) -> Result<Envelope, Problem> {
    if parts.method == Method::GET {
        let query = parts.uri.query().unwrap_or_default().as_bytes();
        let is_name = |name: &String| {
            (1..=128).contains(&name.len())
                && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"_$.".contains(&b))
        };
        let invalid = || Problem::field(Code::MalformedQuery, "jsonp", "`jsonp` must be a function name.");
        let callback = field(query, "jsonp").filter(is_name).ok_or_else(invalid)?;
        return Ok(Envelope {
            text: field(query, "message").unwrap_or_default().into(),
            jsonp_callback: Some(callback),
        });
    }
    if parts.method != Method::POST {
        return Err(Code::WrongMethod.into());
    }
    let kind = parts.headers.get(header::CONTENT_TYPE).map(HeaderValue::as_bytes).unwrap_or_default();
    let is_form = kind.starts_with(b"application/x-www-form-urlencoded");
    let text = if is_form { field(body, "message").unwrap_or_default().into() } else { body.clone() };
    Ok(Envelope { text, jsonp_callback: None })
}

fn field(form: &[u8], wanted: &str) -> Option<String> {
    form_urlencoded::parse(form).find(|(name, _)| name == wanted).map(|(_, value)| value.into_owned())
}

/// The response that carries these messages.
pub fn response(messages: &[String], callback: Option<String>, set_cookie: Option<HeaderValue>) -> Response {
    let list = format!("[{}]", messages.join(","));
    let (kind, body) = match callback {
        Some(callback) => ("text/javascript; charset=utf-8", format!("/**/{callback}({list});")),
        None => ("application/json; charset=utf-8", list),
    };
    let mut response = ([(header::CONTENT_TYPE, HeaderValue::from_static(kind))], body).into_response();
    response.headers_mut().extend(set_cookie.map(|cookie| (header::SET_COOKIE, cookie)));
    response
}

/// The cookies of a request, as names and values.
pub fn cookies(headers: &HeaderMap) -> impl Iterator<Item = (&str, &str)> {
    let lines = headers.get_all(header::COOKIE).into_iter().filter_map(|line| line.to_str().ok());
    lines.flat_map(|line| line.split(';')).filter_map(|cookie| cookie.trim().split_once('='))
}

/// Assigns a random browser cookie to a client that has no unique one: adds the cookie to the request and
/// returns the `Set-Cookie` value. Holdfast ignores the cookie, but an upstream server throttles clients that
/// share a value.
pub fn identify_browser(headers: &mut HeaderMap, random: u128) -> Option<HeaderValue> {
    if cookies(headers).any(|(name, value)| name == BROWSER_COOKIE && value != LEGACY_COOKIE_VALUE) {
        return None;
    }
    let cookie = format!("{BROWSER_COOKIE}={random:032x}");
    headers.append(header::COOKIE, HeaderValue::from_str(&cookie).ok()?);
    HeaderValue::from_str(&format!("{cookie}; Path=/; HttpOnly")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_callback_poll_must_name_a_function() {
        let callback = |uri: &str| {
            let (parts, ()) = axum::http::Request::get(uri).body(()).unwrap().into_parts();
            extract(&parts, &Bytes::new()).map(|envelope| envelope.jsonp_callback)
        };
        assert_eq!(callback("/c?jsonp=jQuery_1.f&message=%5B%5D"), Ok(Some("jQuery_1.f".into())));
        assert_eq!(callback("/c?jsonp=alert(1)//&message=%5B%5D").unwrap_err().code, Code::MalformedQuery);
    }
}
