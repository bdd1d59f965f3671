//! Tests Holdfast in front of an existing Genesys server. Any request that Holdfast does not handle must
//! reach that server unchanged.

use std::sync::{Arc, Mutex};

use axum::body::Bytes;
use axum::http::{HeaderMap, StatusCode, Uri};

use super::super::support::http::http_request;
use super::super::support::node::{NodePlan, center};
use super::{assert_well_formed, post_form};

type ReceivedRequests = Arc<Mutex<Vec<(String, Bytes, HeaderMap)>>>;

/// Starts a mock Genesys server. The mock records every request and always gives the same response.
async fn mock_genesys() -> (String, ReceivedRequests) {
    let seen = ReceivedRequests::default();
    let kept = Arc::clone(&seen);
    let respond = async move |uri: Uri, headers: HeaderMap, body: Bytes| {
        kept.lock().expect("a lock").push((uri.to_string(), body, headers));
        (StatusCode::CREATED, [("x-old", "yes")], "{\"old\": true}")
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    let server = axum::Router::new().fallback(respond);
    #[expect(clippy::disallowed_methods, reason = "the mock server ends with the test's runtime")]
    tokio::spawn(async move { axum::serve(listener, server).await });
    (format!("http://{address}/old"), seen)
}

#[tokio::test]
async fn foreign_requests_are_forwarded_unchanged() {
    let (old, seen) = mock_genesys().await;
    let table = |share: u32| {
        format!("{}\n[gms]\n[service.support.gms]\nupstream = \"{old}\"\nshare = {share}\n", center())
    };
    let node = NodePlan::new().center(&table(100)).start().await;
    let base = format!("{}/genesys", node.public_url());
    let ours = post_form(&format!("{base}/2/chat/support"), &[("nickname", "Ada")]).await.ok_json();
    assert_well_formed(&ours);
    assert!(seen.lock().expect("a lock").is_empty(), "with a share of 100, no chat may be forwarded");

    // Holdfast did not issue this `secureKey`, so the request must be forwarded. Parsing and re-encoding
    // would change this body, so the test can detect whether the body is forwarded byte for byte.
    let body = "secureKey=4ee1aaaa1c343c8e&message=a+b%20c&&userId=0075";
    let sent = http_request("POST", &format!("{base}/2/chat/support/0001/send?x=1"))
        .header("content-type", "application/x-www-form-urlencoded")
        .header("apikey", "k")
        .text(body);
    let respond = sent.send().await;
    assert_eq!((respond.status, respond.text.as_str()), (201, "{\"old\": true}"));
    let (uri, forwarded, headers) = seen.lock().expect("a lock").pop().expect("a request");
    assert_eq!((uri.as_str(), &forwarded[..]), ("/old/2/chat/support/0001/send?x=1", body.as_bytes()));
    assert_eq!(headers.get("apikey").and_then(|key| key.to_str().ok()), Some("k"));
    assert_eq!(
        http_request("GET", &format!("{base}/1/service/callback")).send().await.status,
        201,
        "requests to other Genesys APIs must be forwarded"
    );
    let comet = http_request("POST", &format!("{base}/cometd/connect"))
        .text("[{\"channel\":\"/meta/connect\",\"clientId\":\"12ab\"}]");
    assert_eq!(comet.send().await.status, 201, "the old server's CometD clients must be forwarded");

    let known = seen.lock().expect("a lock").len();
    std::fs::write(node.scratch_dir().join("next.toml"), table(0)).expect("cannot write the file");
    let applied = node.run_cli(&["apply", "next.toml"]).await;
    assert!(applied.status.success(), "{}", String::from_utf8_lossy(&applied.stderr));
    assert_eq!(
        post_form(&format!("{base}/2/chat/support"), &[("nickname", "Bo")]).await.status,
        201,
        "with a share of 0, new chats must be forwarded"
    );
    assert_eq!(seen.lock().expect("a lock").len(), known + 1);
    let key = ours["secureKey"].as_str().expect("a key");
    let chat = format!("{base}/2/chat/support/{}/refresh", ours["chatId"].as_str().expect("an id"));
    assert_well_formed(&post_form(&chat, &[("secureKey", key)]).await.ok_json());
}
