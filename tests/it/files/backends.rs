//! Buckets and virus scanners that behave as real ones do in their less convenient configurations.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use parking_lot::Mutex;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

use crate::support::node::{NodePlan, center};
use crate::support::{Customer, Node};

/// An S3 server without bulk delete, for a key without `s3:ListBucket`.
#[derive(Default)]
struct MockBucket {
    objects: BTreeMap<String, Bytes>,
    denies_deletes: bool,
}

async fn s3(State(bucket): State<Arc<Mutex<MockBucket>>>, method: Method, uri: Uri, body: Bytes) -> Response {
    let (mut bucket, key) = (bucket.lock(), uri.path().to_owned());
    let headers = [("etag", "\"1\""), ("last-modified", "Thu, 01 Jan 2026 00:00:00 GMT")];
    match (method, bucket.objects.get(&key).cloned()) {
        (Method::PUT, _) => {
            bucket.objects.insert(key, body);
            headers.into_response()
        }
        (Method::HEAD, Some(object)) => (headers, object).into_response(),
        (Method::DELETE, _) if !bucket.denies_deletes => {
            bucket.objects.remove(&key);
            StatusCode::NO_CONTENT.into_response()
        }
        _ => StatusCode::FORBIDDEN.into_response(),
    }
}

async fn node_with_bucket() -> (Node, Arc<Mutex<MockBucket>>) {
    let bucket = Arc::default();
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let endpoint = format!("http://{}", listener.local_addr().expect("an address"));
    let server = axum::Router::new().fallback(s3).with_state(Arc::clone(&bucket));
    #[expect(clippy::disallowed_methods, reason = "the test's own server")]
    tokio::spawn(async move { axum::serve(listener, server).await });
    let plan =
        NodePlan::new().env("HOLDFAST_FILES__URL", "s3://chat").env("HOLDFAST_FILES__ENDPOINT", &endpoint);
    let key = plan.data_dir().with_file_name("bucket-key");
    std::fs::write(&key, "test-key test-secret").expect("written");
    (plan.env("HOLDFAST_FILES__KEY_FILE", &key.display().to_string()).start().await, bucket)
}

#[tokio::test]
async fn a_response_file_is_stored_without_permission_to_list() {
    let (node, bucket) = node_with_bucket().await;
    for _ in 0..2 {
        assert_eq!(
            node.ops_request("POST", "/v1/response-files").text("Price list").send().await.status,
            200
        );
    }
    assert_eq!(bucket.lock().objects.values().collect::<Vec<_>>(), ["Price list"]);
}

#[tokio::test]
async fn a_deleted_file_gets_no_link_and_a_retry_removes_its_content() {
    let (node, bucket) = node_with_bucket().await;
    let customer = Customer::create(&node, "support").await;
    let sent = customer.request("POST", "/files?name=a.txt").text("My passport").send().await.ok_json();
    let file = |method| customer.request(method, &format!("/files/{}", sent["seq"])).send();
    file("GET").await.ok_json();
    bucket.lock().denies_deletes = true;
    assert_eq!(file("DELETE").await.error_code(), "files_away");
    assert_eq!(file("GET").await.error_code(), "file_gone");
    bucket.lock().denies_deletes = false;
    assert_eq!(file("DELETE").await.status, 204);
    assert!(bucket.lock().objects.is_empty());
    assert_eq!(file("GET").await.error_code(), "file_gone");
}

/// Responds to one file as clamd does with `AlertExceedsMax yes`.
async fn respond_size_exceeded(clamd: &TcpListener) {
    let (mut wire, _) = clamd.accept().await.expect("a connection");
    wire.read_exact(&mut [0; b"zINSTREAM\0".len()]).await.expect("the command");
    while let length @ 1.. = wire.read_u32().await.expect("a length") {
        wire.read_exact(&mut vec![0; length as usize]).await.expect("a chunk");
    }
    wire.write_all(b"stream: Heuristics.Limits.Exceeded.MaxFileSize FOUND\0").await.expect("written");
}

#[tokio::test]
async fn a_file_that_clamd_skips_is_neither_scanned_nor_malware() {
    let clamd = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let lenient = "\n[service.lenient]\nunit = \"demo\"\nqueue = \"support\"\nfiles = { scan = \"try\" }\n";
    let plan =
        NodePlan::new().env("HOLDFAST_FILES__SCANNER", &clamd.local_addr().expect("an address").to_string());
    let node = plan.center(&(center() + lenient)).start().await;
    let upload = async |customer: &Customer| {
        tokio::join!(
            customer.request("POST", "/files?name=a.txt").text("text").send(),
            respond_size_exceeded(&clamd)
        )
        .0
    };
    assert_eq!(upload(&Customer::create(&node, "support").await).await.error_code(), "file_too_large");
    let customer = Customer::create(&node, "lenient").await;
    let path = format!("/files/{}", upload(&customer).await.ok_json()["seq"]);
    assert_eq!(customer.request("GET", &path).send().await.ok_json()["scanned"], false);
}
