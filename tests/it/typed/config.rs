//! `holdfast config check` reports each error with its file, line, key and allowed values. The command checks
//! both the process settings and the contact center configuration.

use crate::support::node::{center, holdfast, run};

/// Returns the output and the exit code of `config check` for the given process settings and contact center
/// configuration.
async fn check(process: &str, center: &str) -> (String, Option<i32>) {
    let directory = tempfile::tempdir().expect("a directory");
    std::fs::write(directory.path().join("holdfast.toml"), process).expect("a writable file");
    std::fs::write(directory.path().join("center.toml"), center).expect("a writable file");
    let mut command = holdfast();
    command.args(["config", "check", "center.toml"]).current_dir(directory.path());
    let output = run(command).await;
    (String::from_utf8_lossy(&output.stdout).into_owned(), output.status.code())
}

#[tokio::test]
async fn a_valid_configuration_passes() {
    let (output, code) = check("[stop]\ndeadline = \"10s\"\n", &center()).await;
    assert_eq!(code, Some(0), "{output}");
    assert!(output.ends_with("ok\n"), "{output}");
}

#[tokio::test]
async fn the_schema_describes_each_key() {
    let mut command = holdfast();
    command.args(["config", "schema"]);
    let output = run(command).await;
    assert_eq!(output.status.code(), Some(0));
    let schema: serde_json::Value = serde_json::from_slice(&output.stdout).expect("the schema must be JSON");
    let key =
        |section: &str, key: &str| &schema["properties"][section]["additionalProperties"]["properties"][key];
    let timeout = key("queue", "offer_timeout");
    assert_eq!([&timeout["x-kind"], &timeout["default"], &timeout["x-maximum"]], ["duration", "30s", "1h"]);
    assert_eq!(timeout["description"], "Time that an agent has to accept an offer.");
    assert_eq!(key("queue", "unit")["x-section"], "unit");
    assert_eq!(
        [&key("agent", "password_hash")["x-secret"], &key("webhook", "secret")["x-secret"]],
        [true; 2]
    );
    let levels = [key("service", "title"), key("service", "flow"), key("webhook", "previous_secret")];
    assert_eq!(levels.map(|key| &key["x-level"]), [6; 3]);
}

#[tokio::test]
async fn errors_in_both_kinds_of_configuration_include_the_file_line_and_key() {
    let wrong_center = center().replacen("unit = \"demo\"", "unit = \"nowhere\"", 1);
    let line =
        wrong_center.lines().position(|line| line == "unit = \"nowhere\"").expect("the changed line") + 1;
    let (output, code) = check("\n[log]\nformat = \"xml\"\n", &wrong_center).await;
    assert_eq!(code, Some(2), "{output}");
    assert!(output.contains("holdfast.toml:3: log.format: found \"xml\" (allowed: json, text)"), "{output}");
    assert!(output.contains("center.toml") && output.contains(&line.to_string()), "{output}");
    assert!(output.contains("queue.support.unit") && output.contains("demo"), "{output}");
    assert!(output.ends_with("2 findings\n"), "{output}");
}

#[tokio::test]
async fn a_node_with_an_invalid_configuration_does_not_start() {
    let directory = tempfile::tempdir().expect("a directory");
    let mut command = holdfast();
    command
        .args(["serve", "--data", "data"])
        .env("HOLDFAST_STOP__DEADLINE", "soon")
        .current_dir(directory.path());
    let output = run(command).await;
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(2), "{stderr}");
    assert!(
        stderr.contains("environment HOLDFAST_STOP__DEADLINE: stop.deadline: not a duration"),
        "{stderr}"
    );
    assert!(!directory.path().join("data").exists(), "the node must not create its data directory");
}

#[tokio::test]
async fn an_unknown_variable_is_reported_but_does_not_prevent_startup() {
    let directory = tempfile::tempdir().expect("a directory");
    let check = async |name: &str, value: &str| {
        let mut command = holdfast();
        command.args(["config", "check"]).env(name, value).current_dir(directory.path());
        let output = run(command).await;
        (String::from_utf8_lossy(&output.stdout).into_owned(), output.status.code())
    };
    for (name, near) in [
        ("HOLDFAST_LOG_LEVEL", "HOLDFAST_LOG__LEVEL"),
        ("HOLDFAST_STOP__DEADLIN", "HOLDFAST_STOP__DEADLINE"),
        ("holdfast_node__name", "HOLDFAST_NODE__NAME"),
    ] {
        let (output, code) = check(name, "x").await;
        assert_eq!(code, Some(2), "{name}: {output}");
        assert!(
            output.contains(&format!("environment {name}: is not a setting; did you mean {near}?")),
            "{output}"
        );
    }
    for (name, value) in [
        ("HOLDFAST_PORT", "tcp://10.1.2.3:7080"),
        ("HOLDFAST_SERVICE_PORT_HTTP", "7080"),
        ("HOLDFAST_PUBLIC_PORT_7080_TCP_ADDR", "10.1.2.3"),
        ("HOLDFAST_KEY", "hk_1"),
        ("HOLDFAST_VERSION", "1"),
        ("HOLDFAST_HOME", "/opt/holdfast"),
        ("HOLDFAST_NODE", "a"),
        ("HOLDFAST_LOG_DIR", "/var/log"),
        ("HOLDFAST_CLUSTER_SIZE", "3"),
        ("HOLDFAST_STOP__DEADLINE", "\"10 sec\""),
    ] {
        assert_eq!(check(name, value).await.1, Some(0), "{name}");
    }
    let mut command = holdfast();
    command.args(["config", "check"]).env("HOLDFAST_VERSION", "1").current_dir(directory.path());
    let warning = String::from_utf8_lossy(&run(command).await.stderr).into_owned();
    assert!(warning.starts_with("warning: environment HOLDFAST_VERSION: is not a setting"), "{warning}");
    let node = crate::support::node::NodePlan::new().env("HOLDFAST_LOG_LEVEL", "debug").start().await;
    assert!(node.log().contains("HOLDFAST_LOG_LEVEL: is not a setting"), "{}", node.log());
}
