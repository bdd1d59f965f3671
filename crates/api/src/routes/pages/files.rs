//! The embedded files of `web/dist`, with their URLs, compressed copies and entity tags.

use std::io::Write as _;
use std::sync::{LazyLock, OnceLock};

use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use flate2::Compression;
use flate2::write::GzEncoder;
use rust_embed::Embed;

#[derive(Embed)]
#[cfg_attr(packaged, folder = "dist/")]
#[cfg_attr(not(packaged), folder = "../../web/dist/")]
struct Dist;

#[derive(Debug)]
pub(super) struct EmbeddedFile {
    /// The path relative to `web/dist/`.
    path: String,
    content_type: &'static str,
    content: Bytes,
    /// The gzip encoding, computed on first use.
    gzipped: OnceLock<Bytes>,
    etag: HeaderValue,
}

static FILES: LazyLock<Vec<EmbeddedFile>> =
    LazyLock::new(|| Dist::iter().filter_map(|path| read(&path)).collect());

fn read(path: &str) -> Option<EmbeddedFile> {
    let found = Dist::get(path)?;
    let hash = found.metadata.sha256_hash();
    let tag = format!("\"{}\"", hex::encode(&hash[..16]));
    Some(EmbeddedFile {
        path: path.to_owned(),
        content_type: content_type(path),
        content: Bytes::from_owner(found.data),
        gzipped: OnceLock::new(),
        etag: HeaderValue::try_from(tag).ok()?,
    })
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webmanifest" => "application/manifest+json",
        _ => "application/octet-stream",
    }
}

/// The files that a listener serves, each with its URL. These are the files in the listener's own directory
/// and the files in `docs/`, which both listeners serve.
pub(super) fn served_by(listener: &'static str) -> impl Iterator<Item = (String, &'static EmbeddedFile)> {
    FILES.iter().flat_map(move |file| {
        let own = file.path.strip_prefix(listener).or_else(|| file.path.strip_prefix("docs"));
        own.map(urls).into_iter().flatten().map(move |address| (address, file))
    })
}

/// The URLs of a file. For example, `/watch.html` is served at `/watch`. A listener's start page is also
/// served at `/`.
fn urls(path: &str) -> Vec<String> {
    match path.strip_suffix(".html") {
        Some(first @ ("/chat" | "/desk")) => vec!["/".to_owned(), first.to_owned()],
        Some(page) => vec![page.to_owned()],
        None => vec![path.to_owned()],
    }
}

impl EmbeddedFile {
    /// The response with the file, or 304 if the browser's copy is current.
    pub(super) fn response(&self, request_headers: &HeaderMap) -> Response {
        let has = |name, needle: &[u8]| {
            request_headers
                .get_all(name)
                .iter()
                .any(|value| value.as_bytes().windows(needle.len()).any(|part| part == needle))
        };
        let is_known = has(header::IF_NONE_MATCH, self.etag.as_bytes());
        let accepts_gzip = has(header::ACCEPT_ENCODING, b"gzip");
        let mut response = if is_known {
            StatusCode::NOT_MODIFIED.into_response()
        } else {
            Body::from(if accepts_gzip { self.compress() } else { self.content.clone() }).into_response()
        };
        response.extensions_mut().insert(crate::http::unread::SharedBody);
        let headers = response.headers_mut();
        if accepts_gzip && !is_known {
            headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        }
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.content_type));
        headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        // Browsers must revalidate, because a file keeps its name when its content changes. File names
        // contain no content hash, because old and new nodes must serve the same URLs during a rolling
        // upgrade.
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
        headers.insert(header::ETAG, self.etag.clone());
        response
    }

    pub(super) fn with_replaced(&self, from: &str, to: &str) -> Self {
        let text = String::from_utf8_lossy(&self.content).replace(from, to);
        let tag = format!("\"{:.32}\"", holdfast_config::center::version::text_hash(&text));
        Self {
            path: self.path.clone(),
            content_type: self.content_type,
            content: Bytes::from(text),
            gzipped: OnceLock::new(),
            etag: HeaderValue::try_from(tag).expect("a hash has only hex digits"),
        }
    }

    fn compress(&self) -> Bytes {
        let compress = || {
            let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
            let compressed = encoder.write_all(&self.content).and_then(|()| encoder.finish());
            Bytes::from(compressed.expect("writing to a `Vec` cannot fail"))
        };
        self.gzipped.get_or_init(compress).clone()
    }
}
