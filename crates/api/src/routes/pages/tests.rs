//! Tests that the pages' assets are served, compressed and revalidated.

use std::io::Read as _;

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use flate2::read::GzDecoder;

use super::files;

/// The assets that a page or script references with `src="…"`, `href="…"` or an import.
fn referenced_assets(path: &str, text: &str) -> Vec<String> {
    let mut out = Vec::new();
    for mark in ["src=\"assets/", "href=\"assets/", "from \"./", "import(\"./"] {
        for (at, _) in text.match_indices(mark) {
            let name = text[at + mark.len()..].split('"').next().unwrap_or_default();
            out.push(format!("/assets/{name}"));
        }
    }
    assert!(!path.ends_with(".html") || !out.is_empty(), "expected {path} to reference at least one asset");
    out
}

async fn body(response: axum::response::Response) -> Vec<u8> {
    axum::body::to_bytes(response.into_body(), usize::MAX).await.unwrap().to_vec()
}

#[tokio::test]
async fn every_file_that_a_page_references_is_embedded() {
    for (listener, own) in [("public", "/chat"), ("staff", "/watch")] {
        let served: Vec<_> = files::served_by(listener).collect();
        for address in ["/", own, "/docs"] {
            assert!(served.iter().any(|(at, _)| at == address), "{listener}{address}");
        }
        for (address, file) in &served {
            let text = String::from_utf8_lossy(&body(file.response(&HeaderMap::new())).await).into_owned();
            for name in referenced_assets(address, &text) {
                assert!(
                    served.iter().any(|(at, _)| *at == name),
                    "{listener}{address} references {name}, which is not embedded"
                );
            }
        }
    }
}

#[tokio::test]
async fn a_page_is_compressed_and_revalidated() {
    let (_, page) = files::served_by("public").find(|(at, _)| at == "/chat").unwrap();
    let plain = page.response(&HeaderMap::new());
    assert_eq!(plain.headers().get(header::CONTENT_ENCODING), None);
    let tag = plain.headers()[header::ETAG].clone();
    let text = body(plain).await;

    let mut request_headers = HeaderMap::new();
    request_headers.insert(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip, br"));
    let packed = page.response(&request_headers);
    assert_eq!(packed.headers()[header::CONTENT_ENCODING], "gzip");
    let mut unpacked = Vec::new();
    GzDecoder::new(&body(packed).await[..]).read_to_end(&mut unpacked).unwrap();
    assert_eq!(unpacked, text);

    request_headers.insert(header::IF_NONE_MATCH, tag);
    let known = page.response(&request_headers);
    assert_eq!(known.status(), StatusCode::NOT_MODIFIED);
    assert!(body(known).await.is_empty());
}
