//! The error for a limit names its field and its unit.

use serde_json::{Map, Value, json};

use super::{Shop, post};
use crate::admin::support::account_toml;

#[tokio::test]
async fn the_error_for_a_limit_names_its_field_and_its_unit() {
    let mentions: Vec<String> = (0..17).map(|number| format!("a{number}")).collect();
    let accounts: String = mentions.iter().map(|name| account_toml(name, "agent", "demo")).collect();
    let shop = Shop::start_with("team", &accounts).await;
    let (customer, seq) = shop.accepted_chat("Cleo", "The lid is broken").await;
    let ann = &shop.ann;
    let names = |count: usize| (0..count).map(|number| format!("staff.a{number}"));
    let entries = |count| names(count).map(|name| (name, json!("x"))).collect::<Map<String, Value>>();
    let long_key = format!("staff.{}", "k".repeat(200));
    let mut found = Vec::new();
    for (act, body) in [
        ("notes", json!({"text": "x", "mentions": mentions})),
        ("messages", json!({"text": "x", "unless_answered": true})),
        ("data", json!({"set": entries(101)})),
        ("data", json!({"set": {"staff.a": "x".repeat(70_000)}})),
        ("data", json!({"set": {long_key: "x"}})),
    ] {
        found.push(post(ann, &format!("/v1/sessions/{}/{act}", customer.session), body).await);
    }
    let contact = shop.wait_for_event(&customer.session, "identified").await["contact_id"].clone();
    let notes =
        format!("/v1/contacts/{}/notes?through={}", contact.as_str().expect("an id"), customer.session);
    found.push(post(ann, &notes, json!({"text": "x".repeat(5_000)})).await);
    let selection = json!({"forward": {"session": customer.session, "messages": [seq]}});
    for number in 0..32 {
        shop.start_email(ann, &format!("m{number}@example.org"), "Look", selection.clone()).await.ok_json();
    }
    found.push(shop.start_email(ann, "last@example.org", "Look", selection).await);
    let found: Vec<String> = found
        .iter()
        .map(|answer| format!("{} {}", answer.status, answer.json()["detail"].as_str().unwrap_or_default()))
        .collect();
    assert_eq!(
        found,
        [
            "413 A conversation can have at most 16 unread mentions.",
            "422 `after` is required with `unless_answered`.",
            "413 `data` has too many entries: the limit is 100.",
            "413 `data` is too large: the limit is 64 KiB.",
            "413 A key of `data` is too large: the limit is 128 bytes.",
            "413 `text` would exceed its limit of 4096 bytes.",
            "413 A conversation can have at most 32 forwards.",
        ]
    );
}
