//! The files of `web/dist`: where each is served, packed once, known by its hash. Never reads a disk.

use std::fmt::Write as _;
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

/// One file.
#[derive(Debug)]
pub(super) struct File {
    /// From `web/dist/`.
    path: String,
    kind: &'static str,
    plain: Bytes,
    /// Packed when somebody asks for it first.
    packed: OnceLock<Bytes>,
    tag: HeaderValue,
}

static FILES: LazyLock<Vec<File>> = LazyLock::new(|| Dist::iter().filter_map(|path| read(&path)).collect());

fn read(path: &str) -> Option<File> {
    let found = Dist::get(path)?;
    let hash = found.metadata.sha256_hash();
    let mut tag = String::with_capacity(34);
    tag.push('"');
    for byte in &hash[..16] {
        write!(tag, "{byte:02x}").ok()?;
    }
    tag.push('"');
    Some(File {
        path: path.to_owned(),
        kind: kind(path),
        plain: Bytes::from_owner(found.data),
        packed: OnceLock::new(),
        tag: HeaderValue::try_from(tag).ok()?,
    })
}

fn kind(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "svg" => "image/svg+xml",
        _ => "application/octet-stream",
    }
}

/// Where the files of a listener are: its own, and those of `docs/`, which both have.
pub(super) fn of(listener: &'static str) -> impl Iterator<Item = (String, &'static File)> {
    FILES.iter().flat_map(move |file| {
        let own = file.path.strip_prefix(listener).or_else(|| file.path.strip_prefix("docs"));
        own.map(addresses).into_iter().flatten().map(move |address| (address, file))
    })
}

/// `/watch.html` is at `/watch`, and the first page of a listener at `/` too.
fn addresses(path: &str) -> Vec<String> {
    match path.strip_suffix(".html") {
        Some(first @ ("/chat" | "/desk")) => vec!["/".to_owned(), first.to_owned()],
        Some(page) => vec![page.to_owned()],
        None => vec![path.to_owned()],
    }
}

impl File {
    /// The file, or that the browser has it already.
    pub(super) fn answer(&self, asked: &HeaderMap) -> Response {
        let has = |name, what: &[u8]| {
            asked
                .get_all(name)
                .iter()
                .any(|value| value.as_bytes().windows(what.len()).any(|part| part == what))
        };
        let is_known = has(header::IF_NONE_MATCH, self.tag.as_bytes());
        let is_packed = has(header::ACCEPT_ENCODING, b"gzip");
        let mut response = if is_known {
            StatusCode::NOT_MODIFIED.into_response()
        } else {
            Body::from(if is_packed { self.pack() } else { self.plain.clone() }).into_response()
        };
        response.extensions_mut().insert(crate::http::unread::SharedBody);
        let headers = response.headers_mut();
        if is_packed && !is_known {
            headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
        }
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.kind));
        headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        // Always asked for again: names have no hashes, so that a rolling upgrade never misses a file.
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
        headers.insert(header::ETAG, self.tag.clone());
        response
    }

    /// A copy of a text file with one part replaced.
    pub(super) fn replacing(&self, from: &str, to: &str) -> Self {
        let text = String::from_utf8_lossy(&self.plain).replace(from, to);
        let tag = format!("\"{:.32}\"", crate::center::version::text_hash(&text));
        Self {
            path: self.path.clone(),
            kind: self.kind,
            plain: Bytes::from(text),
            packed: OnceLock::new(),
            tag: HeaderValue::try_from(tag).expect("a hash has only hex digits"),
        }
    }

    fn pack(&self) -> Bytes {
        let pack = || {
            let mut packer = GzEncoder::new(Vec::new(), Compression::best());
            let packed = packer.write_all(&self.plain).and_then(|()| packer.finish());
            Bytes::from(packed.expect("memory takes whatever is written"))
        };
        self.packed.get_or_init(pack).clone()
    }
}
