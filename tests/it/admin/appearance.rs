//! The widget's stored appearance, and the layout of the console's forms.

use serde_json::{Value, json};

use super::support::{admin, start};
use crate::support::http::http_request;

const LOGO: &str = "data:image/png;base64,iVBORw0KGgo=";

#[tokio::test]
async fn the_widget_and_its_button_get_the_stored_appearance() {
    let node = start(&format!(
        "[service.support.appearance]\nlogo = '{LOGO}'\naccent = '#7a1fa2'\nside = 'start'\n\
         headline = {{ en = 'Hello', de = 'Hallo' }}\n"
    ))
    .await;
    let get = |path: &str| http_request("GET", &format!("{}/v1/services/{path}", node.public_url())).send();
    let expected = json!({"logo": LOGO, "accent": "#7a1fa2", "headline": "Hallo"});
    assert_eq!(get("support?language=de-AT").await.ok_json()["appearance"], expected);
    assert!(get("sales").await.ok_json().get("appearance").is_none());

    let script = || http_request("GET", &format!("{}/chat.js", node.public_url()));
    let first = script().send().await;
    assert!(first.text.contains("[\"#7a1fa2\",\"start\"]"), "{}", first.text);
    let again = || script().header("if-none-match", &format!("\"{}\"", first.etag)).send();
    assert_eq!(again().await.status, 304);

    let edit = json!({"section": "service", "name": "sales", "set": {"appearance.accent": "#ffcc00"}});
    let change = admin(&node, "POST", "/v1/admin/config/changes").header("if-match", "1");
    change.header("idempotency-key", "color").json(&json!({"edits": [edit]})).send().await.ok_json();
    let changed = again().await.text;
    assert!(changed.contains("#ffcc00") && !changed.contains("sales"), "{changed}");
}

#[tokio::test]
async fn an_invalid_color_or_logo_is_reported_at_its_key() {
    let node = start("").await;
    let too_large = format!("{LOGO}{}", "A".repeat(16 << 10));
    for (key, value) in [
        ("appearance.accent", "purple"),
        ("appearance.accent", "#12345"),
        ("appearance.logo", "http://example.com/logo.png"),
        ("appearance.logo", "data:image/svg+xml;base64,AAAA"),
        ("appearance.logo", "data:image/png;base64,"),
        ("appearance.logo", too_large.as_str()),
    ] {
        let body = json!({"edits": [{"section": "service", "name": "support", "set": {key: value}}]});
        let request = admin(&node, "POST", "/v1/admin/config/changes?dry_run=true").header("if-match", "1");
        assert_eq!(request.json(&body).send().await.ok_json()["errors"][0]["key"], key, "{value}");
    }
}

#[tokio::test]
async fn the_schema_has_the_declared_groups_in_the_order_of_a_form() {
    let node = start("").await;
    let schema = admin(&node, "GET", "/v1/admin/config/schema").send().await.ok_json();
    let queue = &schema["properties"]["queue"]["additionalProperties"];
    assert_eq!(queue["x-groups"], json!(["basics", "routing", "deadlines"]));
    assert_eq!(queue["properties"]["title"]["x-position"], 1);
    assert_eq!(queue["properties"]["first_reply"]["x-group"], "deadlines");
    assert_eq!(queue["properties"]["unit"]["x-group"], Value::Null);
}
