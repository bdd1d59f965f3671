//! Tests `holdfast apply`, `diff` and `export`, and rollbacks, against a running node.

use std::process::Output;

use crate::support::http::http_request;
use crate::support::node::center;
use crate::support::{Customer, Node};

fn output_text(output: &Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}

fn write(node: &Node, name: &str, text: &str) {
    std::fs::write(node.scratch_dir().join(name), text).expect("a writable file");
}

async fn can_create_session(node: &Node, service: &str) -> bool {
    let body = serde_json::json!({"service": service});
    let response =
        http_request("POST", &format!("{}/v1/sessions", node.public_url())).json(&body).send().await;
    response.status == 201
}

#[tokio::test]
async fn a_service_is_added_and_rolled_back_without_a_restart() {
    let node = Node::start().await;
    let more = format!("{}\n[service.claims]\nunit = \"demo\"\nqueue = \"support\"\n", center());
    write(&node, "more.toml", &more);

    let diff = node.run_cli(&["diff", "more.toml"]).await;
    assert_eq!(diff.status.code(), Some(1), "{}", output_text(&diff));
    assert!(output_text(&diff).contains("+ service.claims"), "{}", output_text(&diff));
    assert!(!can_create_session(&node, "claims").await);

    let applied = node.run_cli(&["apply", "more.toml"]).await;
    assert!(applied.status.success(), "{}", output_text(&applied));
    assert!(output_text(&applied).contains("version 2 is active"), "{}", output_text(&applied));
    assert!(can_create_session(&node, "claims").await);
    let same = node.run_cli(&["diff", "more.toml"]).await;
    assert_eq!(same.status.code(), Some(0), "{}", output_text(&same));

    let back = node.run_cli(&["apply", "--version", "1"]).await;
    assert!(output_text(&back).contains("version 3 is active"), "{}", output_text(&back));
    assert!(!can_create_session(&node, "claims").await);
}

#[tokio::test]
async fn an_export_equals_the_active_configuration() {
    let node = Node::start().await;
    let export = node.run_cli(&["export"]).await;
    assert!(export.status.success(), "{}", output_text(&export));
    write(&node, "export.toml", &String::from_utf8_lossy(&export.stdout));
    let diff = node.run_cli(&["diff", "export.toml"]).await;
    assert_eq!(diff.status.code(), Some(0), "{}", output_text(&diff));
}

#[tokio::test]
async fn several_files_are_merged_into_one_configuration() {
    let node = Node::start().await;
    write(&node, "one.toml", &center());
    write(&node, "two.toml", "[service.claims]\nunit = \"demo\"\nqueue = \"sales\"\n");
    let applied = node.run_cli(&["apply", "one.toml", "two.toml"]).await;
    assert!(applied.status.success(), "{}", output_text(&applied));
    assert!(can_create_session(&node, "claims").await && can_create_session(&node, "support").await);
}

#[tokio::test]
async fn an_invalid_configuration_changes_nothing() {
    let node = Node::start().await;
    let wrong = "[service.claims]\nunit = \"demo\"\nqueue = \"support\"\n";
    let response = node.ops_request("PUT", "/v1/config").header("if-match", "1").text(wrong).send().await;
    assert_eq!(
        (response.status, response.error_code().as_str()),
        (422, "invalid_config"),
        "{}",
        response.text
    );
    assert!(
        response.json()["findings"][0].as_str().is_some_and(|line| line.contains("service.claims")),
        "{}",
        response.text
    );
    assert_eq!(node.ops_request("GET", "/v1/config").send().await.etag, "1");
    assert!(can_create_session(&node, "support").await);
}

#[tokio::test]
async fn concurrent_changes_do_not_overwrite_each_other() {
    let node = Node::start().await;
    let put =
        |base: &'static str| node.ops_request("PUT", "/v1/config").header("if-match", base).text(center());
    assert_eq!(put("1").send().await.status, 200);
    let second = put("1").send().await;
    assert_eq!((second.status, second.error_code().as_str()), (412, "version_conflict"), "{}", second.text);
    assert_eq!(second.json()["version"], 2);
    let blind = node.ops_request("PUT", "/v1/config").text(center()).send().await;
    assert_eq!(blind.status, 428, "{}", blind.text);
}

#[tokio::test]
async fn the_configuration_routes_require_an_admin() {
    let node = Node::start().await;
    let url = format!("{}/v1/config", node.ops_url());
    assert_eq!(http_request("GET", &url).send().await.status, 401);
    assert_eq!(http_request("GET", &url).bearer("hk_wrong").send().await.status, 401);
    let ann = crate::support::Agent::sign_in(&node, "ann").await;
    assert_eq!(http_request("GET", &url).bearer(&ann.token).send().await.status, 403);
    let sue = crate::support::Agent::sign_in(&node, "sue").await;
    assert_eq!(http_request("GET", &url).bearer(&sue.token).send().await.status, 200);
    let customer = Customer::create(&node, "support").await;
    assert_eq!(http_request("GET", &url).bearer(&customer.token).send().await.status, 401);
}

#[tokio::test]
async fn a_configuration_change_survives_a_kill_and_is_audited() {
    let mut node = Node::start().await;
    let response = node.ops_request("PUT", "/v1/config").header("if-match", "1").text(center()).send().await;
    assert_eq!(response.ok_json()["version"], 2);
    node.kill();
    node.start_and_wait().await;
    let response = node.ops_request("GET", "/v1/config").send().await;
    assert_eq!((response.status, response.etag.as_str()), (200, "2"));
    assert_eq!(node.ops_request("GET", "/v1/config/1").send().await.status, 200);
    assert_eq!(node.ops_request("GET", "/v1/config/9").send().await.status, 404);
    let log = node.log();
    let audited =
        log.lines().find(|line| line.contains("\"target\":\"audit\"") && line.contains("version 2"));
    assert!(audited.is_some_and(|line| line.contains("key:tests")), "{log}");
}
