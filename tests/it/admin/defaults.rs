//! One set of defaults, and the choices that an upgrade keeps.

use holdfast_config::center::{Source, parse};
use holdfast_provider_simulator::Kind;
use holdfast_testkit::cluster::key::LIVE_CHAT_DEFAULTS;
use serde_json::{Value, json};

use super::revoked::{post_config, set};
use super::support::account_toml;
use crate::messaging::support::Harness;
use crate::support::node::{NodePlan, center};
use crate::support::{Agent, Node};

const SERVICE_TABLES: &str = "[queue.desk]\nunit = 'main'\n[service.help]\nunit = 'main'\nqueue = 'desk'\n";

/// `inbox`, `leave_message` and `ask_rating` of a service, and the two keys of `[routing]`.
fn default_settings(text: &str) -> ([bool; 4], u32) {
    let center = parse(&[Source { name: "center.toml", text }]).expect("a valid configuration");
    let features = center.features(&center.services["help"]);
    (
        [features.has_inbox, features.leave_message, features.ask_rating, center.balances_load()],
        center.missed_offers_max(),
    )
}

/// Whether a service has the inbox, and whether it takes messages.
async fn service_flags(node: &Node, service: &str) -> Value {
    let choices = Agent::sign_in(node, "sue").await.request("GET", "/v1/choices").send().await.ok_json();
    let mut services = choices["services"].as_array().expect("services").iter();
    let found = services.find(|it| it["service"] == service).expect("the service");
    json!([found["inbox"], found["leave_message"]])
}

#[tokio::test]
async fn a_minimal_file_behaves_like_that_of_init() {
    let scratch = tempfile::tempdir().expect("a directory");
    assert!(super::init::init(scratch.path(), &[], b"a long password").await.status.success());
    let written = std::fs::read_to_string(scratch.path().join("center.toml")).expect("a configuration");
    let minimal =
        format!("[unit.main]\ntitle = 'Main'\n{}{SERVICE_TABLES}", account_toml("sue", "agent", "main"));
    assert_eq!(default_settings(&minimal), ([true; 4], 3));
    assert_eq!(default_settings(&(written + SERVICE_TABLES)), default_settings(&minimal));

    let node = NodePlan::new().center(&(minimal + "[service_defaults]\n")).start().await;
    assert_eq!(service_flags(&node, "help").await, json!([true, true]));
}

#[tokio::test]
async fn a_configuration_without_inbox_rings_before_and_after_the_raise() {
    let builder = Harness::builder(&[Kind::Telegram]).extra_toml("[service_defaults]");
    let harness = builder.start_with(NodePlan::new().at_level_6()).await;
    let node = &harness.node;
    let rings = async |number| {
        let phone = harness.phone(Kind::Telegram, number);
        phone.send_text("Hello").await;
        harness.accept_as_ann(&harness.wait_session(&phone).await).await;
    };
    let before: u64 = node.ops_request("GET", "/v1/config").send().await.etag.parse().expect("a version");
    rings(1).await;
    assert_eq!(service_flags(node, "support").await, json!([false, false]));

    let raise = json!({"section": "storage", "create": true, "set": {"level": 7}});
    post_config(node, "changes", json!({"edits": [raise]})).await.ok_json();
    set(node, "agent", "ann", json!({"nick": "Annie"})).await.ok_json();
    rings(2).await;
    assert_eq!(service_flags(node, "support").await, json!([false, false]));
    post_config(node, "rollback", json!({"version": before})).await.ok_json();
    rings(3).await;
    assert_eq!(service_flags(node, "support").await, json!([false, false]));

    let edit = json!({"section": "service_defaults", "delete": true});
    post_config(node, "changes", json!({"edits": [edit]})).await.ok_json();
    assert_eq!(service_flags(node, "support").await, json!([true, true]));
}

#[tokio::test]
async fn a_restart_with_the_file_that_raised_the_level_switches_nothing_on() {
    let file = center().replace(LIVE_CHAT_DEFAULTS, "\n[service_defaults]\n");
    let mut old = NodePlan::new().center(&file).at_level_6().start().await;
    old.stop().await;
    let plan = NodePlan::new().center(&(file + "[storage]\nlevel = 7\n"));
    for name in ["data", "data-decisions"] {
        let link = plan.data_dir().with_file_name(name);
        std::os::unix::fs::symlink(old.scratch_dir().join(name), link).expect("a link");
    }
    let mut node = plan.start().await;
    let raised = node.ops_request("GET", "/v1/config").send().await;
    assert!(raised.text.contains("inbox = false # as before the upgrade"), "{}", raised.text);
    node.stop().await;
    node.start_and_wait().await;
    assert_eq!(node.ops_request("GET", "/v1/config").send().await.etag, raised.etag);
    assert_eq!(service_flags(&node, "support").await, json!([false, false]));
}
