//! A running node and `doctor` notice that the key would not open the store at the next start.

use std::collections::BTreeSet;
use std::fs;
use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::{Json, Router};
use parking_lot::Mutex;
use serde_json::{Value, json};

use super::{configure, with_encryption};
use crate::restore::expect_command;
use crate::support::Node;
use crate::support::node::NodePlan;
use crate::support::wait::until;

const CHECK_INTERVAL_VARIABLE: &str = "HOLDFAST_ENCRYPTION__CHECK_INTERVAL";

async fn wait_for_metric(node: &Node, is_failing: bool) {
    let line = format!("\nholdfast_encryption_key_failing {}\n", u8::from(is_failing));
    until(&line, || async {
        node.ops_request("GET", "/metrics").send().await.text.contains(&line).then_some(())
    })
    .await;
}

#[tokio::test]
async fn doctor_tests_its_own_key_beside_a_running_node() {
    let mut node = with_encryption(NodePlan::new()).start().await;
    for settings in ["encryption.key_file = '2.key'", ""] {
        configure(node.scratch_dir(), settings);
        expect_command(&node, "doctor", 1, "refuse encryption_keys").await;
    }
    configure(node.scratch_dir(), "encryption.key_file = '1.key'");
    expect_command(&node, "doctor", 0, "only one key opens the store").await;

    // As beside a node of release 0.5.0.
    let copy = node.data_dir().join("key-row");
    fs::remove_file(&copy).unwrap();
    expect_command(&node, "doctor", 0, "the key is usable, but may not be one of them").await;

    node.stop().await;
    node.start_and_wait().await;
    node.kill();
    assert!(copy.exists());
    expect_command(&node, "store encryption add --key-file 2.key", 0, "file:").await;
    assert!(!copy.exists(), "a stale copy could hold a removed key");
}

#[tokio::test]
async fn a_node_reports_an_overwritten_or_missing_key_file() {
    let node = with_encryption(NodePlan::new()).env(CHECK_INTERVAL_VARIABLE, "1s").start().await;
    let file = node.scratch_dir().join("1.key");
    let original = fs::read(&file).unwrap();
    fs::copy(node.scratch_dir().join("2.key"), &file).unwrap();
    wait_for_metric(&node, true).await;
    expect_command(&node, "doctor", 1, "does not open this encrypted store").await;
    assert!(node.log().contains("this node could not restart"));
    node.ops_request("GET", "/readyz").send().await.ok_json();

    fs::write(&file, original).unwrap();
    wait_for_metric(&node, false).await;
    fs::remove_file(&file).unwrap();
    wait_for_metric(&node, true).await;
}

/// A mock Vault, whose Transit key only adds a prefix. `tests/interop/encryption` uses a real one.
#[derive(Default)]
struct MockVault {
    service_account_token: &'static str,
    tokens: BTreeSet<String>,
    logins: usize,
}

async fn respond(
    State(vault): State<Arc<Mutex<MockVault>>>,
    uri: Uri,
    headers: HeaderMap,
    Json(body): Json<Value>,
) -> Result<Json<Value>, StatusCode> {
    let mut vault = vault.lock();
    let token = headers.get("x-vault-token").and_then(|token| token.to_str().ok()).unwrap_or_default();
    let text = |field: &str| body[field].as_str().unwrap_or_default();
    let response = match uri.path() {
        "/v1/auth/east/login" if body == json!({"role": "chat", "jwt": vault.service_account_token}) => {
            vault.logins += 1;
            let token = format!("qztoken{}", vault.logins);
            vault.tokens.insert(token.clone());
            json!({"auth": {"client_token": token}, "data": null})
        }
        _ if !vault.tokens.contains(token) => return Err(StatusCode::FORBIDDEN),
        "/v1/auth/token/revoke-self" => json!({"revoked": vault.tokens.remove(token)}),
        "/v1/transit/encrypt/chat" => json!({"data": {"ciphertext": format!("vault:{}", text("plaintext"))}}),
        "/v1/transit/decrypt/chat" => {
            json!({"data": {"plaintext": text("ciphertext").strip_prefix("vault:")}})
        }
        _ => return Err(StatusCode::NOT_FOUND),
    };
    Ok(Json(response))
}

#[tokio::test]
async fn a_node_signs_in_to_vault_with_its_current_service_account_token() {
    let vault = Arc::new(Mutex::new(MockVault { service_account_token: "qzfirst", ..MockVault::default() }));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let server = axum::serve(listener, Router::new().fallback(respond).with_state(vault.clone()));
    let plan = NodePlan::new().env(CHECK_INTERVAL_VARIABLE, "1s");
    let home = plan.data_dir().with_file_name("");
    fs::write(home.join("jwt"), "qzfirst\n").unwrap();
    configure(
        &home,
        &format!("[encryption.vault]\nurl = '{url}'\nkey = 'chat'\nrole = 'east/chat'\ntoken_file = 'jwt'"),
    );
    let story = async {
        let node = plan.start().await;
        expect_command(&node, "doctor", 0, "only one key opens the store").await;
        vault.lock().service_account_token = "qzsecond";
        wait_for_metric(&node, true).await;
        expect_command(&node, "doctor", 1, "cannot sign in with the role east/chat").await;
        assert!(vault.lock().tokens.is_empty(), "every token is revoked after its use");
        fs::write(home.join("jwt"), "qzsecond").unwrap();
        wait_for_metric(&node, false).await;
        assert!(!node.log().contains("qz"), "{}", node.log());
    };
    tokio::select! {
        () = story => {}
        ended = server.into_future() => panic!("{ended:?}"),
    }
}
