//! `HOLDFAST_DEMO_PASSWORD`, with which the Helm chart starts the demo.

use std::path::Path;

use holdfast::addresses;
use holdfast_testkit::node::Node;
use serde_json::json;

use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::holdfast;
use crate::support::wait::until;

const PRIVATE: &str = "a generated password";

/// Starts the demo, and returns whether the public and the private password work.
async fn signs_in(data: &Path, private: Option<&str>) -> [bool; 2] {
    let mut command = holdfast();
    command.args(["serve", "--demo", "--data"]).arg(data);
    command.envs(private.map(|password| ("HOLDFAST_DEMO_PASSWORD", password)));
    let mut node = Node::new(command, data.with_extension("log"));
    node.spawn().expect("the node must start");
    let ready = || std::future::ready(addresses::read(data).filter(|found| Some(found.pid) == node.pid()));
    let url = format!("{}/v1/sign-in", until("the node to be ready", ready).await.staff);
    let mut works = [false; 2];
    for (works, password) in works.iter_mut().zip([PASSWORD, PRIVATE]) {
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
    assert_eq!(signs_in(&folder.path().join("new"), Some(PRIVATE)).await, [false, true]);
    let used = folder.path().join("used");
    assert_eq!(signs_in(&used, None).await, [true, false]);
    assert_eq!(signs_in(&used, Some(PRIVATE)).await, [false, true]);
}
