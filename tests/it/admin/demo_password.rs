//! `HOLDFAST_DEMO_PASSWORD` and `HOLDFAST_DEMO_KEY_SHA256`, with which the Helm chart starts the demo.

use std::path::Path;

use holdfast::addresses;
use holdfast_testkit::node::Node;
use serde_json::json;

use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::{holdfast, run};
use crate::support::wait::until;

const PRIVATE_PASSWORD: &str = "a generated password";

/// Starts the demo, and returns whether the public and the private password work.
async fn accepted_passwords(data: &Path, private: Option<&str>) -> [bool; 2] {
    let mut command = holdfast();
    command.args(["serve", "--demo", "--data"]).arg(data);
    command.envs(private.map(|password| ("HOLDFAST_DEMO_PASSWORD", password)));
    let mut node = Node::new(command, data.with_extension("log"));
    node.spawn().expect("the node must start");
    let ready = || std::future::ready(addresses::read(data).filter(|found| Some(found.pid) == node.pid()));
    let url = format!("{}/v1/sign-in", until("the node to be ready", ready).await.staff);
    let mut works = [false; 2];
    for (works, password) in works.iter_mut().zip([PASSWORD, PRIVATE_PASSWORD]) {
        for agent in ["sue", "eva"] {
            let body = json!({"agent": agent, "password": password, "device": "test"});
            *works |= http_request("POST", &url).json(&body).send().await.status == 200;
        }
    }
    works
}

#[tokio::test]
async fn a_private_password_replaces_the_public_one_in_a_new_and_in_a_used_store() {
    let folder = tempfile::tempdir().expect("a folder");
    assert_eq!(accepted_passwords(&folder.path().join("new"), Some(PRIVATE_PASSWORD)).await, [false, true]);
    let used = folder.path().join("used");
    assert_eq!(accepted_passwords(&used, None).await, [true, false]);
    assert_eq!(accepted_passwords(&used, Some(PRIVATE_PASSWORD)).await, [false, true]);
}

#[tokio::test]
async fn a_trial_has_an_admin_key_and_a_key_for_authenticator_secrets() {
    let folder = tempfile::tempdir().expect("a folder");
    let (data, secrets) = (folder.path().join("data"), folder.path().join("secrets"));
    std::fs::create_dir(&secrets).expect("created");
    std::fs::write(secrets.join("accounts-key"), "0123456789abcdef".repeat(4)).expect("written");
    let printed = holdfast().arg("hash-key").output().expect("the command must start").stdout;
    let printed = String::from_utf8(printed).expect("text");
    let (key, hash) = printed.trim().split_once('\n').expect("a key and its hash");
    let mut command = holdfast();
    command.args(["serve", "--demo", "--data"]).arg(&data).env("HOLDFAST_SECRETS__DIRECTORY", &secrets);
    command.env("HOLDFAST_DEMO_PASSWORD", PRIVATE_PASSWORD).env("HOLDFAST_DEMO_KEY_SHA256", hash);
    let mut node = Node::new(command, data.with_extension("log"));
    node.spawn().expect("the node must start");
    let ops = until("the node to be ready", || std::future::ready(addresses::read(&data))).await.ops;
    let mut export = holdfast();
    export.arg("export").env("HOLDFAST_OPS_URL", ops).env("HOLDFAST_KEY", key);
    let output = run(export).await;
    assert!(String::from_utf8_lossy(&output.stdout).contains("file:accounts-key"), "{output:?}");
}
