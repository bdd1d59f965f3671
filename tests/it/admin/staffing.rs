//! The warning about a configuration in which no agent can serve a queue.

use serde_json::{Value, json};

use super::support::{account_toml, admin, start};

const CENTER: &str = r#"
[unit.bikes]
title = "Bikes"
[unit.boats]
title = "Boats"
[queue.staffed]
unit = "bikes"
[queue.empty]
unit = "bikes"
[queue.overflowing]
unit = "bikes"
overflow = [{ queue = "staffed", after = "1m" }]
[service.bikes]
unit = "bikes"
queue = "staffed"
[[flow.menu]]
step = "agents"
queue = "empty"
"#;

#[tokio::test]
async fn a_change_that_leaves_customers_without_agents_has_a_warning() {
    let node =
        start(&format!("{CENTER}{}queues = ['staffed']\n", account_toml("kim", "agent", "bikes"))).await;
    let service = |set: Value| json!({"section": "service", "name": "bikes", "set": set});
    for (edit, expected) in [
        (service(json!({"queue": "empty"})), json!("queue.empty")),
        (service(json!({"flow": "menu"})), json!("queue.empty")),
        (service(json!({"unit": "boats"})), json!("service.bikes.unit")),
        (json!({"section": "agent", "name": "kim", "delete": true}), json!("queue.staffed")),
        (service(json!({"queue": "overflowing"})), Value::Null),
        (service(json!({"title": "Bicycles"})), Value::Null),
    ] {
        let request = admin(&node, "POST", "/v1/admin/config/changes?dry_run=true").header("if-match", "1");
        let outcome = request.json(&json!({"edits": [edit]})).send().await.ok_json();
        assert_eq!(outcome["errors"], json!([]), "{edit}");
        assert_eq!(outcome["warnings"][0]["path"], expected, "{edit}");
    }
}
