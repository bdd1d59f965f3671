//! Flows as clients and operators see them: surveys after the close, translated greetings, failing templates.

use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Rows as _, Table};
use serde_json::json;

use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const FLOW: &str = r#"
[service.shop]
unit = "demo"
queue = "support"
flow = "shop"
greeting = { en = "Welcome", de = "Willkommen" }

[flow]
shop = [
  { step = "broken", if = "customer.count", say = "{{ customer.count + 1 }}" },
  { step = "bye", close = "Bye." },
  { step = "closed", ask = "Good?", choices = ["Yes", "No"], save = "customer.good" },
  { step = "thanks", say = "You said {{ customer.good }}." },
]
"#;

async fn start() -> Node {
    NodePlan::new().center(&format!("{}{FLOW}", center())).start().await
}

#[tokio::test]
async fn a_closed_session_reports_that_its_survey_is_open() {
    let node = start().await;
    let customer = Customer::create(&node, "shop").await;
    let session = customer.request("GET", "").send().await.ok_json();
    assert_eq!((&session["state"], &session["asks"]), (&json!("offline"), &json!(true)), "{session}");
    customer.send("answer", "no!").await.ok_json();
    assert_eq!(texts(&customer.events().await).last().map(String::as_str), Some("You said No."));
    assert_eq!(customer.request("GET", "").send().await.ok_json().get("asks"), None);

    let service =
        http_request("GET", &format!("{}/v1/services/shop?language=de-CH", node.public_url())).send().await;
    assert_eq!(service.ok_json()["greeting"], "Willkommen");
}

#[tokio::test]
async fn a_flow_template_that_fails_is_logged_and_counted() {
    let node = start().await;
    Customer::create_with(&node, &json!({"service": "shop", "data": {"customer.count": "private"}})).await;
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(metrics.contains("holdfast_template_failures_total{source=\"flow\"} 1"), "{metrics}");
    until("the log line", || async { node.log().contains("flow.shop.broken").then_some(()) }).await;
    assert!(!node.log().contains("private"));
}

#[tokio::test]
async fn a_node_restarts_with_an_initial_file_that_only_an_earlier_release_accepts() {
    let mut node = start().await;
    node.stop().await;
    let earlier = center() + &FLOW.replace("Bye.", "{{ 'x' * 1500000 }}");
    std::fs::write(node.scratch_dir().join("center.toml"), &earlier).expect("written");
    let store =
        embedded::open(Options { reserve_bytes: 0, ..Options::new(node.data_dir()) }).expect("it opens");
    for (version, text) in (2_u64..).zip([earlier, center() + FLOW]) {
        let key = ("center".into(), version.to_be_bytes().to_vec().into());
        let value = format!("needs-a-later-release-of-holdfast = 6\n{text}");
        store.compare_and_set(Table::Config, key, None, value.into()).await.expect("stored");
    }
    store.close();
    drop(store);
    node.start_and_wait().await;
    assert!(texts(&Customer::create(&node, "shop").await.events().await).contains(&"Bye.".to_owned()));
}
