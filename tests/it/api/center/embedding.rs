//! Holdfast inside other pages: the customer's current page, and the desk in a frame.

use serde_json::{Value, json};

use crate::support::Customer;
use crate::support::http::http_request;
use crate::support::node::{self, NodePlan};

const URL: &str = "https://kim:secret@shop.example.com/cart/a@b?token=abc#top";

async fn transcript(customer: &Customer) -> String {
    Value::from(customer.events().await).to_string()
}

#[tokio::test]
async fn a_tracked_page_loses_its_credentials_query_and_fragment() {
    let center = node::center().replacen("[service.support]", "[service.support]\ntrack_page = true", 1);
    let node = NodePlan::new().center(&center).start().await;
    let service =
        |name: &str| http_request("GET", &format!("{}/v1/services/{name}", node.public_url())).send();
    assert_eq!(service("support").await.ok_json()["track_page"], true);
    assert_eq!(service("sales").await.ok_json()["track_page"], Value::Null);

    let create = |service: &str| json!({"service": service, "nick": "Kim", "data": {"customer.page": URL}});
    let customer = Customer::create_with(&node, &create("support")).await;
    let long = format!("https://shop.example.com/{}?token=abc", "ä".repeat(600));
    let card = "https://shop.example.com/pay/4111111111111111?token=abc";
    for (id, page) in [("p1", long.as_str()), ("p2", card), ("p3", URL), ("p3", URL)] {
        let body = json!({"id": id, "set": {"customer.page": page}});
        customer.request("POST", "/data").json(&body).send().await.ok_json();
    }
    let stored = transcript(&customer).await;
    assert!(stored.contains("\"https://shop.example.com/cart/a@b\""), "{stored}");
    assert!(stored.contains(&format!("/{}\"", "ä".repeat(487))), "{stored}");
    for secret in ["secret", "token=", "#top", "4111111111111111"] {
        assert!(!stored.contains(secret), "{secret} in {stored}");
    }

    // Without the key it is ordinary userdata, as in earlier releases.
    let other = Customer::create_with(&node, &json!({"service": "sales", "nick": "Kim"})).await;
    other
        .request("POST", "/data")
        .json(&json!({"id": "p", "set": {"customer.page": URL}}))
        .send()
        .await
        .ok_json();
    assert!(transcript(&other).await.contains(URL));
}

#[tokio::test]
async fn only_the_listed_origins_may_frame_only_the_desk() {
    let origins = "https://crm.example.com/, http://localhost:8080";
    let node = NodePlan::new().env("HOLDFAST_LISTEN__STAFF__FRAME_ANCESTORS", origins).start().await;
    for (page, expected) in [
        ("/", "https://crm.example.com http://localhost:8080"),
        ("/desk", "https://crm.example.com http://localhost:8080"),
        ("/watch", "'none'"),
        ("/reports", "'none'"),
    ] {
        let headers = http_request("GET", &format!("{}{page}", node.staff_url())).response_headers().await;
        let policy = headers["content-security-policy"].to_str().unwrap();
        assert!(policy.ends_with(&format!("frame-ancestors {expected}")), "{page}: {policy}");
    }
}
