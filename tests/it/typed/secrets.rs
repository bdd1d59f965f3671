//! `file:NAME` references with a real process and real files.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Output;

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jsonwebtoken::get_current_timestamp;
use serde_json::json;

use crate::support::Node;
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center, holdfast, run};
use crate::support::wait::until;

const DIRECTORY_VARIABLE: &str = "HOLDFAST_SECRETS__DIRECTORY";

fn with_identity_key(value: &str) -> String {
    format!("{}\n[service.vip]\nunit = \"demo\"\nqueue = \"support\"\nidentity_key = \"{value}\"\n", center())
}

fn output_text(output: &Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}

async fn accepts(node: &Node, key: &str) -> bool {
    let claims = json!({"sub": "cleo", "exp": get_current_timestamp() + 600});
    // By hand, because the library does not sign with an empty key.
    let signed =
        [json!({"alg": "HS256"}), claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    let signature = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key.as_bytes()), signed.as_bytes());
    let identity = format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature));
    let body = json!({"service": "vip", "identity": identity});
    http_request("POST", &format!("{}/v1/sessions", node.public_url())).json(&body).send().await.status == 201
}

/// Updates a volume as the kubelet does: a new hidden directory, then an atomic swap of the `..data` link.
fn update_volume(volume: &Path, revision: &str, content: &str) {
    fs::create_dir(volume.join(revision)).expect("created");
    fs::write(volume.join(revision).join("key"), content).expect("written");
    symlink(revision, volume.join("..data_tmp")).expect("linked");
    fs::rename(volume.join("..data_tmp"), volume.join("..data")).expect("swapped");
}

#[tokio::test]
async fn a_mounted_secret_is_reloaded_and_fails_closed() {
    let volume = tempfile::tempdir().expect("a directory");
    update_volume(volume.path(), "..1", "\u{feff}hunter-one\r\n");
    symlink("..data/key", volume.path().join("key")).expect("linked");
    let plan = NodePlan::new().center(&with_identity_key("file:key"));
    let mut node = plan.env(DIRECTORY_VARIABLE, &volume.path().to_string_lossy()).start().await;
    assert!(accepts(&node, "hunter-one").await);
    assert!(!accepts(&node, "file:key").await);

    update_volume(volume.path(), "..2", "hunter-two\n");
    until("the new key", || async { accepts(&node, "hunter-two").await.then_some(()) }).await;
    assert!(!accepts(&node, "hunter-one").await);

    update_volume(volume.path(), "..3", "\n");
    until("the key to be revoked", || async { (!accepts(&node, "hunter-two").await).then_some(()) }).await;
    let errors = || node.log().matches("service.vip.identity_key: the secret file `key` is empty").count();
    until("one error in the log", || std::future::ready((errors() == 1).then_some(()))).await;
    node.kill();
    node.start_and_wait().await;
    assert!(!accepts(&node, "").await && !accepts(&node, "file:key").await);

    update_volume(volume.path(), "..4", "hunter-four");
    until("the key to return", || async { accepts(&node, "hunter-four").await.then_some(()) }).await;
    let export = output_text(&node.run_cli(&["export"]).await);
    assert!(export.contains("\"file:key\"") && !export.contains("hunter") && !node.log().contains("hunter"));
}

#[tokio::test]
async fn check_and_apply_reject_a_file_that_cannot_be_used() {
    let root = tempfile::tempdir().expect("a directory");
    let directory = root.path().join("secrets");
    fs::create_dir_all(directory.join("folder")).expect("created");
    fs::write(root.path().join("outside"), "hunter").expect("written");
    symlink("../outside", directory.join("link")).expect("linked");
    fs::write(directory.join("large"), "x".repeat(20_000)).expect("written");
    fs::write(directory.join("binary"), b"hunter\xff").expect("written");
    let node = NodePlan::new().env(DIRECTORY_VARIABLE, &directory.to_string_lossy()).start().await;
    let check = || {
        let mut command = holdfast();
        command.args(["config", "check", "new.toml"]).current_dir(node.scratch_dir());
        command
    };
    for (name, why) in [
        ("missing", "does not exist"),
        ("link", "leads outside"),
        ("folder", "is not a regular file"),
        ("large", "is larger than"),
        ("binary", "is not text"),
    ] {
        fs::write(node.scratch_dir().join("new.toml"), with_identity_key(&format!("file:{name}")))
            .expect("written");
        let mut with_directory = check();
        with_directory.env(DIRECTORY_VARIABLE, &directory);
        for output in [run(with_directory).await, node.run_cli(&["apply", "new.toml"]).await] {
            let text = output_text(&output);
            let expected = format!("service.vip.identity_key: the secret file `{name}` {why}");
            assert!(
                !output.status.success() && text.contains(&expected) && !text.contains("hunter"),
                "{text}"
            );
        }
    }
    assert_eq!(node.ops_request("GET", "/v1/config").send().await.etag, "1");
    let unchecked = run(check()).await;
    assert!(
        unchecked.status.success() && output_text(&unchecked).contains("were not checked"),
        "{unchecked:?}"
    );
}

#[tokio::test]
async fn a_literal_secret_works_with_a_warning() {
    let node = Node::start().await;
    fs::write(node.scratch_dir().join("new.toml"), with_identity_key("file:key")).expect("written");
    let rejected = output_text(&node.run_cli(&["apply", "new.toml"]).await);
    assert!(rejected.contains("the node has no secrets.directory"), "{rejected}");

    fs::write(node.scratch_dir().join("new.toml"), with_identity_key("hunter-one")).expect("written");
    let applied = node.run_cli(&["apply", "new.toml"]).await;
    assert!(applied.status.success() && accepts(&node, "hunter-one").await, "{applied:?}");
    for text in [String::from_utf8_lossy(&applied.stderr).into_owned(), node.log()] {
        assert_eq!(text.matches("service.vip.identity_key: this secret is stored").count(), 1, "{text}");
        assert!(!text.contains("hunter"), "{text}");
    }
}
