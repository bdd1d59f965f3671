//! Oversized and deeply nested bodies on the public, staff and ops listeners. What they cost is measured by
//! `tests/fuzz/input_limits.py`.

use serde_json::json;

use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::partial::PartialRequest;
use crate::support::{Customer, Node};

#[tokio::test]
async fn a_declared_size_is_rejected_before_the_body_is_sent() {
    let node = Node::start().await;
    for url in [format!("{}/v1/sessions", node.public_url()), format!("{}/v1/sign-in", node.staff_url())] {
        let (status, problem) = PartialRequest::start("POST", &url, &[], 16_000_000).await.response().await;
        assert_eq!((status, &problem["limit"]), (413, &json!(256 * 1024)), "{url}");
    }
    for (method, path) in [("PUT", "config"), ("PUT", "responses"), ("POST", "drill")] {
        let request =
            PartialRequest::start(method, &format!("{}/v1/{path}", node.ops_url()), &[], 4_000_000).await;
        assert_eq!(request.response().await.0, 401, "{path}");
    }
}

#[tokio::test]
async fn a_client_that_sends_everything_before_it_reads_still_gets_the_error() {
    let node = Node::start().await;
    let mut request =
        PartialRequest::start("POST", &format!("{}/v1/sessions", node.public_url()), &[], 20_000_000).await;
    request.send(&vec![b' '; 20_000_000]).await;
    assert_eq!(request.response().await.1["code"], "too_large");
}

#[tokio::test]
async fn buffered_bodies_share_a_budget_that_small_requests_do_not_need() {
    const SIZE: usize = 256 * 1024;
    let node = Node::start().await;
    let url = format!("{}/v1/sessions", node.public_url());
    let mut held = Vec::new();
    for _ in 0..300 {
        let mut request = PartialRequest::start("POST", &url, &[], SIZE).await;
        request.send(&vec![b' '; SIZE - 1]).await;
        held.push(Box::pin(request.response()));
    }
    let ((status, problem), _, held) = futures_util::future::select_all(held).await;
    assert_eq!((status, &problem["code"]), (503, &json!("busy")));
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "hello").await.ok_json();
    drop(held);
    let large = async || (customer.send("m2", &"x".repeat(32_000)).await.status == 200).then_some(());
    crate::support::wait::until("the budget to be released", large).await;
}

#[tokio::test]
async fn deeply_nested_toml_is_rejected_with_its_line() {
    let node = Node::start().await;
    let nested = [
        "a = ".to_owned() + &"[".repeat(900_000),
        "a = ".to_owned() + &"{a=".repeat(300_000),
        "a.".repeat(400_000),
    ];
    let targets = [
        (node.ops_url(), "config", "1"),
        (node.ops_url(), "responses", "0"),
        (node.staff_url(), "responses", "0"),
    ];
    for (base, path, version) in targets {
        for text in &nested {
            let request =
                http_request("PUT", &format!("{base}/v1/{path}")).bearer(API_KEY).header("if-match", version);
            let answer = request.text(format!("# {}\n{text}", "[.".repeat(200))).send().await;
            let is_explained = answer.text.contains(":2: ") && answer.text.contains("more than 80 levels");
            assert!(answer.status == 422 && is_explained, "{path}: {}", answer.text);
        }
    }
}
