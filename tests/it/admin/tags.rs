//! Supervisors create tags, and change nothing else of the configuration.

use serde_json::{Value, json};

use super::revoked::post_config;
use super::support::{account_toml, admin, audit_entries, start};
use crate::support::Agent;
use crate::support::http::HttpResponse;
use crate::support::node::{API_KEY, NodePlan, center};

const UNITS: &str = "
[unit.bikes]
title = 'Bikes'
[unit.boats]
title = 'Boats'
[tag.outage]
title = 'Outage'
units = ['boats']
";

async fn create(caller: &Agent, tag: Value) -> HttpResponse {
    caller.request("POST", "/v1/tags").json(&tag).send().await
}

#[tokio::test]
async fn a_supervisor_creates_a_tag_for_their_units_and_nothing_else() {
    let staff = account_toml("kim", "supervisor", "bikes") + &account_toml("lou", "agent", "bikes");
    let node = start(&format!("{UNITS}{staff}")).await;
    let (kim, lou) = (Agent::sign_in(&node, "kim").await, Agent::sign_in(&node, "lou").await);
    let outage = json!({"title": "Outage", "priority": 10});
    assert_eq!(create(&lou, outage.clone()).await.error_code(), "not_allowed");
    for _ in 0..2 {
        assert_eq!(create(&kim, outage.clone()).await.ok_json(), json!({"tag": "outage-2"}));
    }
    let stored = admin(&node, "GET", "/v1/admin/config/tag/outage-2").send().await.ok_json();
    assert_eq!(stored["values"], json!({"title": "Outage", "priority": 10, "units": ["bikes"]}));
    let entries = audit_entries(&node, "action=config_change").await;
    assert_eq!([&entries[0]["actor"], &entries[0]["object"]], ["agent:kim", "tag:outage-2"]);

    for (tag, field) in [
        (json!({"title": "outage", "priority": 1}), "title"),
        (json!({"title": " "}), "title"),
        (json!({"title": "a".repeat(1_000)}), "title"),
        (json!({"title": "Late", "priority": 1_001}), "priority"),
    ] {
        assert_eq!(create(&kim, tag).await.json()["field"], field);
    }
    assert_eq!(create(&kim, json!({"title": "Late", "units": ["boats"]})).await.status / 100, 4);
    let edits = json!({"edits": [{"section": "tag", "name": "late", "create": true}]});
    let change = kim.request("POST", "/v1/admin/config/changes").header("if-match", "2").json(&edits);
    assert_eq!(change.send().await.error_code(), "not_allowed");
    assert_eq!(admin(&node, "GET", "/v1/admin/config").send().await.ok_json()["version"], 2);
}

#[tokio::test]
async fn a_tag_does_not_raise_the_storage_level() {
    let node = NodePlan::new().center(&center()).at_level_6().start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    assert_eq!(create(&sue, json!({"title": "Outage", "priority": 10})).await.error_code(), "level_too_low");
    create(&sue, json!({"title": "Outage"})).await.ok_json();
}

#[tokio::test]
async fn another_title_does_not_get_the_name_of_a_deleted_tag() {
    let node = start("").await;
    let sue = Agent::sign_in(&node, "sue").await;
    for (deleted, new) in [("Задержка", "返金"), ("VIP золото", "VIP долг")] {
        let name = create(&sue, json!({"title": deleted})).await.ok_json()["tag"].clone();
        let edits = json!({"edits": [{"section": "tag", "name": name, "delete": true}]});
        post_config(&node, "changes", edits).await.ok_json();
        assert_ne!(create(&sue, json!({"title": new})).await.ok_json()["tag"], name);
    }
}

#[tokio::test]
async fn a_tag_of_only_some_units_is_not_returned_as_one_for_all() {
    let node = start(UNITS).await;
    let created = create(&Agent::with_token(&node, API_KEY), json!({"title": "Outage"})).await;
    assert_eq!((created.status, &created.json()["field"]), (422, &json!("title")));
}
