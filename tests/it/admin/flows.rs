//! The flow editor's routes: steps as values, and the trial chat.

use serde_json::{Value, json};

use super::support::{admin, start};
use crate::support::Node;
use crate::support::http::HttpResponse;

const COMMENTED_FLOW: &str = r#"# The shop's flow
[[flow.shop]]
step = "hello"
say = 'Hi'   # keep it short

# --- Routing ---

# Goes with its step
[[flow.shop]]
step = "obsolete"
say = "Old"

# Agreed with the team
[[flow.shop]]
step = "wait"
# Not the night queue
queue = "support"
"#;
const CREDENTIALS: &str = r#"
[webhook.crm]
url = "http://127.0.0.1:1/crm"
secret = "whsec_YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh"
[webhook.erp]
url = "http://127.0.0.1:1/erp"
secret = "whsec_YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh"
[bot.faq]
url = "http://127.0.0.1:1/faq"
secret = "whsec_YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh"
[[flow.shop]]
step = "who"
call = "crm"
send = { token = "crm-credential" }
keep = { "system.tier" = "tier" }
[[flow.shop]]
step = "tier"
say = "{{ system.tier }} crm-credential"
[[flow.shop]]
step = "robot"
bot = "faq"
[[flow.shop]]
step = "order"
call = "erp"
send = { token = "erp-credential" }
"#;

async fn post(node: &Node, path: &str, body: Value) -> HttpResponse {
    admin(node, "POST", &format!("/v1/admin/{path}")).header("If-Match", "1").json(&body).send().await
}

fn values(trial: &Value, kind: &str, field: &str) -> Vec<Value> {
    let entries = trial["entries"].as_array().expect("entries").iter();
    entries.filter(|entry| entry["kind"] == kind).map(|entry| entry[field].clone()).collect()
}

#[tokio::test]
async fn comments_survive_when_steps_are_edited_moved_renamed_and_removed() {
    let node = start(&format!("\n{COMMENTED_FLOW}")).await;
    let steps = json!([
        {"step": "wait", "wait": "5s"},
        {"step": "agents", "renamed_from": "wait", "queue": "support"},
        {"step": "hello", "say": "Sorry"},
    ]);
    let expected = "# The shop's flow\n[[flow.shop]]\nstep = \"wait\"\nwait = \"5s\"\n\n# --- Routing ---\n\n\
                    # Agreed with the team\n[[flow.shop]]\nstep = \"agents\"\n# Not the night queue\n\
                    queue = \"support\"\n\n[[flow.shop]]\nstep = \"hello\"\nsay = \"Sorry\"   # keep it short\n";
    let converted =
        post(&node, "flows/shop/convert", json!({"toml": COMMENTED_FLOW, "steps": steps})).await.ok_json();
    assert_eq!(converted["toml"], expected);
    assert_eq!(post(&node, "flows/shop/convert", json!({"toml": expected})).await.ok_json(), converted);
    let edit = json!({"section": "flow", "name": "shop", "toml": COMMENTED_FLOW, "set": {"steps": steps}});
    post(&node, "config/changes", json!({"edits": [edit]})).await.ok_json();
    assert!(node.ops_request("GET", "/v1/config").send().await.text.contains(expected));

    for steps in [json!([]), json!([1]), json!({}), json!([{"step": null}])] {
        let answer = post(&node, "flows/shop/convert", json!({"toml": "", "steps": steps})).await;
        assert_eq!(answer.error_code(), "invalid_config", "{steps}");
    }
    assert_eq!(
        post(&node, "flows/shop/convert", json!({"toml": "\nsay ="})).await.json()["errors"][0]["line"],
        2
    );
}

#[tokio::test]
async fn an_unapplied_flow_is_tried_on_each_branch_and_nothing_is_stored() {
    let node = start("").await;
    let steps = json!([
        {"step": "topic", "ask": "Why, {{ nick }}?", "choices": ["Order", "Bill"], "within": "1m",
            "on": {"Order": "order", "Bill": "bill", "timeout": "bill"}},
        {"step": "order", "queue": "support", "next": "closed"},
        {"step": "bill", "close": "Goodbye"},
        {"step": "closed", "ask": "Happy?", "save": "customer.happy"},
    ]);
    let edit = json!({"section": "flow", "name": "new", "create": true, "toml": "", "set": {"steps": steps}});
    let play = async |actions: Value| {
        let script = json!({"service": "support", "begin": {"customer": "Kim"}, "actions": actions});
        post(&node, "flows/new/trial", json!({"edits": [edit], "script": script})).await
    };
    let say = |text: &str| json!({"kind": "say", "text": text});

    let served =
        play(json!([say("order!"), {"kind": "accept"}, {"kind": "end"}, say("Very")])).await.ok_json();
    assert_eq!(values(&served, "step", "name"), ["topic", "order", "closed"], "{served}");
    assert_eq!(values(&served, "message", "text")[1..], ["Why, Kim?", "Happy?"], "after the greeting");
    assert_eq!(values(&served, "message", "choices")[1], json!(["Order", "Bill"]));
    assert_eq!(values(&served, "saved", "text"), ["Very"]);
    let billed = play(json!([say("Bill"), {"kind": "accept"}, say("Very")])).await.ok_json();
    assert_eq!(values(&billed, "step", "name"), ["topic", "bill", "closed"]);
    assert_eq!(billed["played"], 1);
    assert_eq!(values(&play(json!([{"kind": "wait"}])).await.ok_json(), "closed", "after_ms"), [60_000]);

    assert_eq!(play(Value::Array(vec![say("a"); 201])).await.error_code(), "malformed_field");
    assert_eq!(
        post(&node, "flows/new/trial", json!({"edits": [edit, edit]})).await.error_code(),
        "invalid_config"
    );
    assert_eq!(post(&node, "flows/new/trial", json!({})).await.status, 404);
}

#[tokio::test]
async fn credentials_stay_hidden_in_a_trial_and_stay_with_a_renamed_step() {
    let node = start(CREDENTIALS).await;
    let first = post(&node, "flows/shop/trial", json!({})).await.ok_json();
    assert_eq!(first["expected_values"], json!(["system.tier"]));
    let actions = json!([
        {"kind": "respond", "values": {"system.tier": "gold"}},
        {"kind": "bot", "text": "Beep", "result": "solved"},
        {"kind": "reject"},
    ]);
    let trial = post(&node, "flows/shop/trial", json!({"script": {"actions": actions}})).await.ok_json();
    let notice = "This is an automated assistant, not a person.";
    assert_eq!(values(&trial, "message", "text")[1..], ["gold (hidden)", notice, "Beep"], "{trial}");
    assert_eq!(trial["played"], 3);

    let mut entry = admin(&node, "GET", "/v1/admin/config/flow/shop").send().await.ok_json();
    entry["values"]["steps"][3]["step"] = json!("stock");
    entry["values"]["steps"][3]["renamed_from"] = json!("order");
    let edit = json!({"section": "flow", "name": "shop", "toml": entry["toml"], "set": entry["values"]});
    post(&node, "config/changes", json!({"edits": [edit]})).await.ok_json();
    let stored = node.ops_request("GET", "/v1/config").send().await.text;
    assert!(stored.contains("\"stock\"\ncall = \"erp\"\nsend = { token = \"erp-credential\" }"), "{stored}");
}
