//! Size limits, streaming and timeouts of the GMS API.

use std::time::Duration;

use serde_json::{Value, json};

use super::comet::Client;
use super::{Chat, assert_well_formed, gms_node, post_form};
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::partial::PartialRequest;
use crate::support::wait::until;

const MULTIPART: (&str, &str) = ("content-type", "multipart/form-data; boundary=b");
const FILE_PART_HEAD: &str =
    "--b\r\ncontent-disposition: form-data; name=\"file\"; filename=\"log.txt\"\r\n\r\n";
const MULTIPART_END: &str = "--b--\r\n";

fn field(name: &str, value: &str) -> String {
    format!("--b\r\ncontent-disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
}

fn near_boundary_text(bytes: usize) -> String {
    "a line of text\r\n--a\r\n-".chars().cycle().take(bytes).collect()
}

async fn send(url: &str, body: String) -> Value {
    http_request("POST", url).header(MULTIPART.0, MULTIPART.1).text(body).send().await.json()
}

/// `statusCode`, `chatEnded` and the error code.
fn outcome(response: &Value) -> Value {
    assert_well_formed(response);
    json!([response["statusCode"], response["chatEnded"], response["errors"][0]["code"]])
}

#[tokio::test]
async fn only_an_upload_may_be_large() {
    let node = gms_node().await;
    let (chat, _) = Chat::begin(&node).await;
    let url = format!("{}/genesys/cometd", node.public_url());
    assert_eq!(PartialRequest::start("POST", &url, &[MULTIPART], 16_000_000).await.response().await.0, 413);
    for (url, ended) in [(chat.base.clone(), true), (format!("{}/{}/send", chat.base, chat.id), false)] {
        let (_, response) =
            PartialRequest::start("POST", &url, &[MULTIPART], 15_000_000).await.response().await;
        assert_eq!(outcome(&response), json!([2, ended, 204]));
        assert!(response["errors"][0]["advice"].to_string().contains("256 KiB"), "{response}");
    }
    let url = format!("{}/genesys/2/chat-ntf", node.public_url());
    let large = field("subject", &"4 ".repeat(500_000));
    let file = format!("{FILE_PART_HEAD}text\r\n");
    for body in [
        format!("{large}{file}{MULTIPART_END}"),
        format!("{file}{large}{MULTIPART_END}"),
        field("a", "1").repeat(501) + MULTIPART_END,
    ] {
        assert_eq!(outcome(&send(&url, body).await), json!([2, false, 204]));
    }
    for (key, expected) in [("wrong", json!([2, true, 404])), (&chat.key, json!([2, false, 202]))] {
        let mut request = PartialRequest::start("POST", &url, &[MULTIPART], 15_000_000).await;
        request
            .send((field("secureKey", key) + FILE_PART_HEAD + &near_boundary_text(20_000)).as_bytes())
            .await;
        assert_eq!(outcome(&request.response().await.1), expected, "rejected before the rest is sent");
    }
}

#[tokio::test]
async fn json_and_forms_with_too_many_values_are_rejected() {
    let node = gms_node().await;
    let (chat, _) = Chat::begin(&node).await;
    let wide = json!(vec![json!({"": 0}); 11_000]);
    let comet = || http_request("POST", &format!("{}/genesys/cometd", node.public_url()));
    assert_eq!(comet().json(&json!({"channel": "/meta/handshake", "ext": wide})).send().await.status, 413);
    assert_eq!(comet().text("[".repeat(10_000)).send().await.status, 400);
    let commas = json!({"channel": "/meta/handshake", "ext": "\",[{".repeat(11_000)});
    assert_eq!(comet().json(&commas).send().await.ok_json()[0]["successful"], true, "text is not structure");
    let attributes = json!({"a": vec![0; 21_000]}).to_string();
    let response = chat
        .call_unchecked("send", &[("message", "hello"), ("eventAttributes", &attributes)])
        .await
        .ok_json();
    assert!(response["errors"][0]["advice"].to_string().contains("20000 values"), "{response}");
    assert_eq!(outcome(&post_form(&chat.base, &[("a", "1"); 501]).await.ok_json()), json!([2, true, 204]));
}

#[tokio::test]
async fn uploads_work_with_the_key_before_or_after_the_file() {
    let more = "\n[gms]\n[service.support.files]\nlargest = \"20MiB\"\n";
    let node = NodePlan::new().center(&(center() + more)).start().await;
    let (chat, _) = Chat::begin(&node).await;
    let key = field("secureKey", &chat.key);
    let operation = field("operation", "fileUpload");
    let by_path = format!("{}/{}/file", chat.base, chat.id);
    let by_key = format!("{}/genesys/2/chat-ntf", node.public_url());
    let long = field("userData[file-description]", &"x".repeat(30_000));
    for (url, before, bytes, after) in [
        (&by_path, key.clone(), 17_000_000, String::new()),
        (&by_path, String::new(), 1_000_000, key.clone()),
        (&by_key, format!("{operation}{long}{key}"), 300_000, String::new()),
        (&by_key, key.clone(), 300_000, operation.clone()),
        (&by_key, operation.clone(), 300_000, format!("{long}{key}")),
    ] {
        let text = near_boundary_text(bytes);
        let response = send(url, format!("{before}{FILE_PART_HEAD}{text}\r\n{after}{MULTIPART_END}")).await;
        let id = response["userData"]["file-id"].as_str().unwrap_or_else(|| panic!("{bytes}: {response}"));
        assert!(chat.call_unchecked(&format!("file/{id}/download"), &[]).await.text == text, "{bytes} bytes");
    }
    let truncated = send(&by_path, format!("{key}{FILE_PART_HEAD}{}", near_boundary_text(300_000))).await;
    assert_eq!(outcome(&truncated), json!([1, false, 503]));
    let events = chat.native_customer(&node).events().await;
    assert_eq!(events.iter().filter(|event| event["kind"] == "file").count(), 5);
}

#[tokio::test]
async fn an_upload_without_capacity_gets_a_retryable_error() {
    let node = gms_node().await;
    let (chat, _) = Chat::begin(&node).await;
    let url = format!("{}/{}/file", chat.base, chat.id);
    let start = FILE_PART_HEAD.to_owned() + &"x".repeat(9_000_000);
    let mut held = Vec::new();
    for _ in 0..9 {
        let mut request = PartialRequest::start("POST", &url, &[MULTIPART], 16_000_000).await;
        request.send(start.as_bytes()).await;
        held.push(Box::pin(request.response()));
    }
    let ((_, busy), _, _held) = futures_util::future::select_all(held).await;
    assert_eq!(outcome(&busy), json!([1, false, 503]));
    let body = format!(
        "{}{FILE_PART_HEAD}{}\r\n{MULTIPART_END}",
        field("secureKey", &chat.key),
        near_boundary_text(300_000)
    );
    assert_eq!(send(&url, body).await["statusCode"], 0, "an authenticated upload needs no buffer");
}

/// One test covers all listeners, so that the suite waits for the server's timeout only once.
#[tokio::test]
async fn stalled_bodies_block_nobody_and_time_out() {
    const TIMEOUT: Duration = Duration::from_secs(30);
    let node = gms_node().await;
    let (chat, _) = Chat::begin(&node).await;
    let url = format!("{}/{}/file", chat.base, chat.id);
    let key = field("secureKey", &chat.key);
    let mut uploads = Vec::new();
    for before in ["", &key].repeat(10) {
        let mut request = PartialRequest::start("POST", &url, &[MULTIPART], 1_000_000).await;
        request.send(format!("{before}{FILE_PART_HEAD}{}", near_boundary_text(20_000)).as_bytes()).await;
        uploads.push(request);
    }
    let admin = [("authorization", &*format!("Bearer {API_KEY}"))];
    let others = [
        (PartialRequest::start("POST", &format!("{}/v1/sessions", node.public_url()), &[], 100).await, 408),
        (
            PartialRequest::start("POST", &format!("{}/genesys/cometd", node.public_url()), &[], 100).await,
            408,
        ),
        (PartialRequest::start("POST", &format!("{}/v1/sign-in", node.staff_url()), &[], 100).await, 408),
        (PartialRequest::start("PUT", &format!("{}/v1/config", node.ops_url()), &admin, 100).await, 400),
        (
            PartialRequest::start("POST", &format!("{}/v1/response-files", node.ops_url()), &admin, 100)
                .await,
            400,
        ),
    ];
    let photo =
        send(&url, format!("{FILE_PART_HEAD}{}\r\n{key}{MULTIPART_END}", near_boundary_text(300_000))).await;
    assert_eq!(photo["statusCode"], 0, "{photo}");
    for upload in uploads {
        assert_eq!(outcome(&upload.response_within(TIMEOUT).await.1), json!([1, false, 503]));
    }
    for (request, status) in others {
        assert_eq!(request.response_within(TIMEOUT).await.0, status);
    }
}

#[tokio::test]
async fn a_cometd_client_that_never_polls_cannot_queue_unlimited_data() {
    let node = gms_node().await;
    let client = Client::handshake(&node).await;
    // The error is delivered on the channel that the message names.
    let message =
        json!({"channel": format!("/service/chatV2/{}", "x".repeat(250_000)), "clientId": client.id});
    let published = std::cell::Cell::new(0);
    let is_ended = async || {
        published.set(published.get() + 1);
        assert!(published.get() < 40, "10 MB are queued");
        (client.post("", &message).await[0]["error"] == "402::Unknown client").then_some(())
    };
    until("the session to end", is_ended).await;
}

#[tokio::test]
async fn parsed_messages_count_against_the_budget_while_they_wait() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let upstream = format!("http://{}/old", silent.local_addr().expect("an address"));
    let more = format!("\n[gms]\n[service.support.gms]\nupstream = \"{upstream}\"\n");
    let node = NodePlan::new().center(&(center() + &more)).start().await;
    let client = Client::handshake(&node).await;
    // 63 KB of text, and 7 MB once it is parsed.
    let ext = vec![json!({"": 0}); 9_000];
    let message = json!({"channel": "/service/chatV2/support", "clientId": client.id, "ext": ext});
    let requests = (0..12).map(|_| Box::pin(http_request("POST", &client.url).json(&message).send()));
    assert_eq!(futures_util::future::select_all(requests).await.0.error_code(), "busy");
}
