//! Retries of requests whose text was masked, and other requests that reuse their id.

use serde_json::{Value, json};

use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const CARD: &str = "4111 1111 1111 1111";

/// Each case is a request path, a body that gets masked, and a different body to send with the same id.
fn masked_write_cases() -> [(&'static str, Value, Value); 6] {
    let text = |text: &str| json!({"text": text});
    let data = |name: &str| json!({"set": {"customer.pay": format!(r#"{{"{name}":4111111111111111}}"#)}});
    let url = |path: &str| json!({"kind": "url", "url": format!("https://a.example/{path}?c=4111%201111%201111%201111")});
    [
        ("/messages", text(CARD), text("Cancel my order")),
        ("/messages", text(&format!("Pay\r\n{CARD}")), text(&format!("Ban\r\n{CARD}"))),
        ("/messages", text(CARD), text("5555 5555 5555 4444")),
        ("/messages", text("ORD-123456"), text("Cancel my order")),
        ("/data", data("old"), data("new")),
        ("/notices", url("a"), url("b")),
    ]
}

async fn expect_results(customer: &Customer, repeated: bool) {
    for (number, (path, first, other)) in masked_write_cases().into_iter().enumerate() {
        let id = format!("write-{number}");
        let send = |body: &Value| customer.request("POST", path).header("idempotency-key", &id).json(body);
        let written = send(&first).send().await.ok_json();
        assert_eq!((&written["masked"], &written["repeated"]), (&json!(1), &json!(repeated)), "{first}");
        assert_eq!(send(&other).send().await.error_code(), "message_id_reused", "{other}");
    }
}

async fn wait_for_stop(agent: &Agent, session: &str) {
    let path = format!("/v1/sessions/{session}");
    until("the stop", || async {
        (agent.request("GET", &path).send().await.ok_json()["state"] == "stopped").then_some(())
    })
    .await;
}

#[tokio::test]
async fn other_text_is_rejected_and_a_retry_succeeds_after_the_masks_change() {
    let with_masks = |names: &str| {
        center().replace("[service.support]\n", &format!("[service.support]\nmasks = [{names}]\n"))
    };
    let custom = "\n[mask.order]\npattern = 'ORD-\\d+'\nreplace = '[order]'\n";
    let mut node = NodePlan::new().center(&(with_masks("'card', 'order'") + custom)).start().await;
    let customer = Customer::create(&node, "support").await;
    expect_results(&customer, false).await;
    let guess = customer.send("write-0", "4000 0000 0000 1111").await.ok_json();
    assert_eq!(guess["repeated"], true, "the response does not depend on the hidden digits");

    std::fs::write(node.scratch_dir().join("other.toml"), with_masks("'email'")).expect("written");
    assert!(node.run_cli(&["apply", "other.toml"]).await.status.success());
    expect_results(&customer, true).await;
    node.kill();
    node.start_and_wait().await;
    expect_results(&customer, true).await;
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    wait_for_stop(&Agent::sign_in(&node, "sue").await, &customer.session).await;
    expect_results(&customer, true).await;
    node.kill();
    node.start_and_wait().await;
    expect_results(&customer, true).await;
}

#[tokio::test]
async fn a_repeated_conclusion_reports_what_was_masked_in_its_note() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let act = |name: &str| sue.request("POST", &format!("/v1/sessions/{}/{name}", customer.session));
    act("pull").json(&json!({})).send().await.ok_json();
    let body = json!({"id": "end", "disposition": "solved", "note": CARD});
    let mut first = act("conclude").json(&body).send().await.ok_json();
    assert_eq!(first["masked"], 1);
    first["repeated"] = json!(true);
    assert_eq!(act("conclude").json(&body).send().await.ok_json(), first);
    wait_for_stop(&sue, &customer.session).await;
    assert_eq!(act("conclude").json(&body).send().await.ok_json(), first);
}
