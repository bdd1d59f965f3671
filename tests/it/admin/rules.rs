//! Rules on a running node, and their backtest.

use serde_json::{Value, json};

use super::support::{admin, audit_entries, start};
use crate::support::http::HttpResponse;
use crate::support::wait::until;
use crate::support::{Customer, Node};

const RULES: &str = r#"
[tag.money]
[rule.refunds]
title = "Tag refunds"
when = "message"
words = ["refund"]
add_tags = ["money"]
"#;

async fn backtest(node: &Node, more: Value) -> HttpResponse {
    let mut body = json!({"from": "2020-01-01", "to": "2999-01-01"});
    body.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    admin(node, "POST", "/v1/admin/rules/backtest").json(&body).send().await
}

async fn chat(node: &Node, text: &str) -> Customer {
    let customer = Customer::create(node, "support").await;
    for id in ["first", "second"] {
        customer.send(id, text).await.ok_json();
    }
    customer
}

#[tokio::test]
async fn a_rule_acts_once_for_staff_only_and_a_backtest_counts_saved_and_unsaved_rules() {
    let node = start(RULES).await;
    let refund = chat(&node, "A refund, please").await;
    let other = chat(&node, "Where is my invoice?").await;
    other.request("POST", "/close").json(&json!({})).send().await.ok_json();

    let path = format!("/v1/sessions/{}/events", refund.session);
    let events = admin(&node, "GET", &path).send().await.ok_json();
    let applied: Vec<_> = events["events"]
        .as_array()
        .expect("events")
        .iter()
        .filter(|it| it["type"] == "rule_applied")
        .collect();
    assert!(applied.len() == 1 && applied[0]["title"] == "Tag refunds", "{events}");
    assert!(!refund.request("GET", "/events").send().await.ok_json().to_string().contains("rule_applied"));

    let set = json!({"when": "message", "words": ["invoice"], "add_tags": ["invoice"], "order": 1});
    let tag = json!({"section": "tag", "name": "invoice", "create": true});
    let rule = json!({"section": "rule", "name": "unsaved", "create": true, "set": set});
    let page = until("both conversations", || async {
        let page = backtest(&node, json!({"edits": [tag, rule]})).await.ok_json();
        (page["conversations"] == 2).then_some(page)
    })
    .await;
    let count = |name: &str, id: &str| json!({"name": name, "matched": 1, "answered": 0, "examples": [id]});
    assert_eq!(page["rules"], json!([count("unsaved", &other.session), count("refunds", &refund.session)]));
    assert_eq!((&page["cursor"], &page["progress"]), (&Value::Null, &json!(1.0)));
    assert!(!audit_entries(&node, "action=rules_backtest").await.is_empty());

    assert_eq!(backtest(&node, json!({"to": "2021-01-01"})).await.ok_json()["conversations"], 0);
    assert_eq!(backtest(&node, json!({"edits": [rule]})).await.error_code(), "invalid_config");
    assert_eq!(backtest(&node, json!({"center": "[rule"})).await.error_code(), "invalid_config");
    for wrong in [json!({"from": "last month"}), json!({"to": "2019-01-01"}), json!({"cursor": "x"})] {
        assert_eq!(backtest(&node, wrong).await.error_code(), "malformed_field");
    }

    let output = node.run_cli(&["rules", "test", "--from", "2020-01-01", "--to", "2999-01-01"]).await;
    let expected = format!("2 conversations\nrefunds: 1 matched\n  {}\n", refund.session);
    assert_eq!(String::from_utf8_lossy(&output.stdout), expected, "{output:?}");
}
