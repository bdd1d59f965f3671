//! HTTP requests and responses as plain values.

use std::io::Read;
use std::time::Duration;

use bytes::Bytes;
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use serde_json::Value;

use super::OutgoingFile;

/// A webhook request exactly as it arrived. The body is not decompressed.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct RawRequest {
    pub method: Method,
    /// The query without its question mark, still percent-encoded.
    pub query: String,
    pub headers: HeaderMap,
    pub body: Bytes,
}

impl RawRequest {
    /// The value of a header, if it is text.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// The decoded value of a query parameter.
    #[must_use]
    pub fn parameter(&self, name: &str) -> Option<String> {
        let mut pairs = form_urlencoded::parse(self.query.as_bytes());
        pairs.find(|(key, _)| key == name).map(|(_, value)| value.into_owned())
    }

    /// The body, decompressed if it is gzip. Call it only after verifying the request.
    ///
    /// # Errors
    /// See [`gunzip`].
    pub fn decoded_body(&self, limit: usize) -> Result<Bytes, BodyError> {
        gunzip(&self.body, limit)
    }
}

/// Why a body cannot be decompressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BodyError {
    #[error("the body is too large after decompression")]
    TooLarge,
    #[error("the body is not valid gzip")]
    Corrupt,
}

/// Decompresses bytes that start with gzip's magic number, and returns others unchanged.
///
/// # Errors
/// The data is corrupt, or decompresses to more than `limit` bytes.
pub fn gunzip(bytes: &Bytes, limit: usize) -> Result<Bytes, BodyError> {
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        return Ok(bytes.clone());
    }
    let mut plain = Vec::new();
    let mut decoder = flate2::read::GzDecoder::new(&bytes[..]).take((limit as u64).saturating_add(1));
    decoder.read_to_end(&mut plain).map_err(|_| BodyError::Corrupt)?;
    if plain.len() > limit { Err(BodyError::TooLarge) } else { Ok(plain.into()) }
}

/// A provider's response to our request, or our response to its webhook. The default is an empty 200.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Response {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub body: Bytes,
}

impl Response {
    /// A 200 response.
    pub fn ok(content_type: &'static str, body: impl Into<Bytes>) -> Self {
        let headers = HeaderMap::from_iter([(header::CONTENT_TYPE, HeaderValue::from_static(content_type))]);
        Self { status: StatusCode::OK, headers, body: body.into() }
    }

    /// The value of a header, if it is text.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    /// The body as JSON; `null` if it is not JSON.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or(Value::Null)
    }

    /// The `Retry-After` header, if it is a number of seconds.
    #[must_use]
    pub fn retry_after(&self) -> Option<Duration> {
        self.header("retry-after")?.trim().parse().ok().map(Duration::from_secs)
    }
}

/// A request to a provider. Its URL and headers can hold secrets.
#[derive(Clone, PartialEq, Eq)]
pub struct Request {
    pub method: Method,
    pub url: String,
    /// Names in lower case. The server fails the job if a value is not valid in a header.
    pub headers: Vec<(String, String)>,
    pub body: Body,
    /// Whether this request delivers the message, so that a timeout leaves the outcome unknown. After any
    /// other request, such as an upload, the job is simply retried.
    pub is_delivery: bool,
}

/// The body of a request.
#[derive(Clone, PartialEq, Eq)]
pub enum Body {
    Empty,
    Bytes(Bytes),
    File(Box<FileBody>),
}

/// A stored file that the server streams between two byte strings, which are empty unless it is multipart.
#[derive(Clone, PartialEq, Eq)]
pub struct FileBody {
    pub prefix: Bytes,
    pub file: OutgoingFile,
    pub suffix: Bytes,
    pub cipher: Option<FileCipher>,
}

impl FileBody {
    /// The value of `Content-Length`.
    #[must_use]
    pub fn length(&self) -> u64 {
        self.file.size.saturating_add((self.prefix.len() + self.suffix.len()) as u64)
    }
}

/// AES-256 in CTR mode with a zero IV. Encryption and decryption are the same operation.
#[derive(Clone, PartialEq, Eq)]
pub struct FileCipher {
    pub key: [u8; 32],
}

impl FileCipher {
    /// Encrypts or decrypts, in place, the chunk that starts at `offset` in the file.
    ///
    /// # Errors
    /// The cryptographic library failed.
    pub fn apply(&self, offset: u64, chunk: &mut [u8]) -> Result<(), aws_lc_rs::error::Unspecified> {
        use aws_lc_rs::cipher::{AES_256, EncryptingKey, EncryptionContext, UnboundCipherKey};
        let counter = u128::from(offset / 16).to_be_bytes();
        let skipped = (offset % 16) as usize;
        let mut aligned = vec![0; skipped];
        aligned.extend_from_slice(chunk);
        let key = EncryptingKey::ctr(UnboundCipherKey::new(&AES_256, &self.key)?)?;
        key.less_safe_encrypt(&mut aligned, EncryptionContext::Iv128(counter.into()))?;
        chunk.copy_from_slice(&aligned[skipped..]);
        Ok(())
    }
}

impl Request {
    /// A request without headers or body.
    pub fn new(method: Method, url: impl Into<String>) -> Self {
        Self { method, url: url.into(), headers: Vec::new(), body: Body::Empty, is_delivery: false }
    }

    /// A GET request.
    pub fn get(url: impl Into<String>) -> Self {
        Self::new(Method::GET, url)
    }

    /// A POST request without a body yet.
    pub fn post(url: impl Into<String>) -> Self {
        Self::new(Method::POST, url)
    }

    /// Adds a header.
    #[must_use]
    pub fn header(mut self, name: &str, value: impl Into<String>) -> Self {
        self.headers.push((name.to_ascii_lowercase(), value.into()));
        self
    }

    /// The value of a header that was added.
    #[must_use]
    pub fn header_value(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
    }

    /// Adds a bearer token.
    #[must_use]
    pub fn bearer(self, token: &str) -> Self {
        self.header("authorization", format!("Bearer {token}"))
    }

    /// Whether it goes to the scheme, host and port of `url`.
    #[must_use]
    pub fn has_origin_of(&self, url: &str) -> bool {
        let origin = |url: &str| url::Url::parse(url).ok().map(|url| url.origin());
        origin(&self.url).is_some_and(|own| Some(own) == origin(url))
    }

    /// Marks it as the request that delivers the message.
    #[must_use]
    pub fn delivering(self) -> Self {
        Self { is_delivery: true, ..self }
    }

    /// Sets the body and its type.
    #[must_use]
    pub fn bytes(self, content_type: &str, body: impl Into<Bytes>) -> Self {
        Self { body: Body::Bytes(body.into()), ..self.header("content-type", content_type) }
    }

    /// Sets a JSON body.
    #[must_use]
    pub fn json(self, body: &Value) -> Self {
        self.bytes("application/json", body.to_string())
    }

    /// Sets a URL-encoded form as the body.
    #[must_use]
    pub fn form(self, fields: &[(&str, &str)]) -> Self {
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        self.bytes("application/x-www-form-urlencoded", body)
    }

    /// Sends the file's bytes as the whole body.
    #[must_use]
    pub fn file(self, content_type: &str, file: &OutgoingFile, cipher: Option<FileCipher>) -> Self {
        let body = FileBody { prefix: Bytes::new(), file: file.clone(), suffix: Bytes::new(), cipher };
        Self { body: Body::File(Box::new(body)), ..self.header("content-type", content_type) }
    }

    /// Sends `multipart/form-data`: the text fields, then the file in the field `name`. The boundary is
    /// derived from `random`, so that no file can contain it.
    #[must_use]
    pub fn multipart(
        self,
        random: &[u8; 32],
        fields: &[(&str, &str)],
        name: &str,
        file: &OutgoingFile,
    ) -> Self {
        let boundary = crate::signature::hex(&crate::signature::hmac_sha256(random, b"boundary")[..16]);
        let quotable = |text: &str| text.replace(|c: char| c.is_control() || matches!(c, '"' | '\\'), "_");
        let start = |name: &str| format!("--{boundary}\r\nContent-Disposition: form-data; name=\"{name}\"");
        let mut prefix = String::new();
        for (name, value) in fields {
            prefix += &format!("{}\r\n\r\n{value}\r\n", start(name));
        }
        let file_name = quotable(&file.name);
        let mime = quotable(&file.mime);
        prefix += &format!("{}; filename=\"{file_name}\"\r\nContent-Type: {mime}\r\n\r\n", start(name));
        let suffix = format!("\r\n--{boundary}--\r\n");
        let body =
            FileBody { prefix: prefix.into(), file: file.clone(), suffix: suffix.into(), cipher: None };
        let content_type = format!("multipart/form-data; boundary={boundary}");
        Self { body: Body::File(Box::new(body)), ..self.header("content-type", content_type) }
    }
}

redacted_debug!(RawRequest, Response, Request, Body, FileBody, FileCipher);
