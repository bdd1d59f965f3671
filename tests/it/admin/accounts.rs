//! Links, the second factor and the language, across restarts. The browser test
//! `accounts/api.mjs` adds email, an independent authenticator and a cluster.

use holdfast_api::auth::keys::hex;
use holdfast_api::auth::password::derive_temporary;
use holdfast_base::types::Time;
use holdfast_config_store::accounts::security::AccountSecurity;
use serde_json::{Value, json};

use super::support::{PASSWORD_HASH, account_toml, admin, start};
use crate::support::agent::PASSWORD;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::center;
use crate::support::{Agent, Node};

async fn post(node: &Node, path: &str, body: Value) -> HttpResponse {
    http_request("POST", &format!("{}/v1/sign-in{path}", node.staff_url())).json(&body).send().await
}

/// Gives an agent a second factor, and returns the response with its `request`.
pub async fn enable_second_factor(node: &Node, agent: &str) -> Value {
    let mut body = json!({"agent": agent, "password": PASSWORD});
    body["secret"] = post(node, "/second-factor/secret", body.clone()).await.ok_json()["secret"].clone();
    body["code"] = totp_code(&body["secret"], 0);
    let mut enabled = post(node, "/second-factor/enable", body.clone()).await.ok_json();
    enabled["request"] = body;
    enabled
}

/// The app's code, some time steps from now.
fn totp_code(secret: &Value, steps: u64) -> Value {
    let secret = totp_rs::Secret::try_from_base32(secret.as_str().expect("a secret")).expect("Base32");
    let app = totp_rs::Builder::new().with_secret(secret).build().expect("a valid secret");
    let now = std::time::UNIX_EPOCH.elapsed().expect("a time after 1970").as_secs();
    json!(app.generate(now + steps * 30).to_string())
}

#[tokio::test]
async fn a_repeated_setup_needs_an_unused_code() {
    let node = start("").await;
    let mut request = enable_second_factor(&node, "ann").await["request"].clone();
    assert_eq!(post(&node, "/second-factor/enable", request.clone()).await.error_code(), "wrong_code");
    request["code"] = totp_code(&request["secret"], 1);
    post(&node, "/second-factor/enable", request).await.ok_json();
}

#[tokio::test]
async fn a_reused_name_starts_without_a_second_factor_but_a_rollback_keeps_it() {
    let eva = account_toml("eva", "agent", "demo");
    let with_password = |seed: u128| eva.replace(PASSWORD_HASH, &derive_temporary(seed).hash);
    let node = start(&eva).await;
    enable_second_factor(&node, "eva").await;
    let changes = [
        ("removal", String::new(), None),
        ("rollback", eva.clone(), Some(true)),
        ("password reset", with_password(1), Some(true)),
        ("removal", String::new(), None),
        ("new hire", with_password(2), Some(false)),
    ];
    for (base, (change, table, expected)) in (1_u64..).zip(changes) {
        let apply = node.ops_request("PUT", "/v1/config?force=all").header("If-Match", &base.to_string());
        apply.text(center() + table.as_str()).send().await.ok_json();
        let state = admin(&node, "GET", "/v1/admin/agents/eva/account").send().await.json();
        assert_eq!(state["second_factor"].as_bool(), expected, "{change}");
    }
    post(&node, "", json!({"agent": "eva", "password": derive_temporary(2).password})).await.ok_json();
}

#[tokio::test]
async fn used_codes_and_counted_guesses_survive_a_crash() {
    let mut node = start("").await;
    let codes = enable_second_factor(&node, "ann").await["recovery_codes"].clone();
    let with = |code: &Value| json!({"agent": "ann", "password": PASSWORD, "code": code});
    post(&node, "/second-factor", with(&codes[0])).await.ok_json();
    for wrong in [String::new(), "١٢٣٤٥٦".into(), "12345".into(), "9".repeat(5_000)] {
        assert_eq!(post(&node, "/second-factor", with(&json!(wrong))).await.error_code(), "wrong_code");
    }
    node.kill();
    node.start_and_wait().await;
    assert_eq!(post(&node, "/second-factor", with(&codes[0])).await.error_code(), "wrong_code");
    assert_eq!(post(&node, "/second-factor", with(&codes[1])).await.error_code(), "too_many_attempts");
}

#[tokio::test]
async fn a_required_second_factor_applies_by_role_and_never_to_bots_or_keys() {
    for (rule, expected) in [("admins", [403, 200, 200]), ("all", [403, 403, 200])] {
        let unit = "[unit.bots]\ntitle = 'Bots'";
        let bot = account_toml("robot", "bot", "bots");
        let node = start(&format!("[accounts]\nsecond_factor = '{rule}'\n{unit}\n{bot}")).await;
        for (agent, status) in ["sue", "ann", "robot"].into_iter().zip(expected) {
            let response = post(&node, "", json!({"agent": agent, "password": PASSWORD})).await;
            assert_eq!(response.status, status, "{rule}, {agent}");
        }
        let guess = json!({"agent": "sue", "password": PASSWORD, "code": "123456"});
        assert_eq!(post(&node, "/second-factor", guess).await.error_code(), "second_factor_setup_required");

        let enabled = enable_second_factor(&node, "sue").await;
        let sue = Agent::with_token(&node, enabled["signed_in"]["token"].as_str().expect("a token"));
        let remove = sue.request("POST", "/v1/agents/me/second-factor/remove");
        assert_eq!(
            remove.json(&json!({"code": enabled["recovery_codes"][0]})).send().await.error_code(),
            "not_allowed"
        );
        assert_eq!(
            admin(&node, "GET", "/v1/admin/agents/sue/account").send().await.ok_json()["recovery_codes"],
            10
        );
    }
}

#[test]
fn the_stored_row_matches_its_golden_line() {
    let row = AccountSecurity {
        factor_changed_at: Time(1),
        totp_secret: Some("S".into()),
        last_totp_step: 3,
        recovery_code_hashes: vec!["a".into(), "b".into()],
        guess_limit_clears_at: Time(5),
        email_limit_clears_at: Time(6),
        link_generation: 7,
        language: Some("de".into()),
        removed_password_fingerprint: None,
        signature: None,
        mailbox_signatures: [].into(),
    };
    let golden = std::fs::read_to_string("tests/golden/account_security_v1.hex").unwrap();
    let rows = [row.clone(), AccountSecurity { removed_password_fingerprint: Some(9), ..row }];
    assert_eq!(golden.lines().count(), rows.len());
    for (line, row) in golden.lines().zip(rows) {
        assert_eq!(line, hex(&row.to_bytes()));
        assert!(AccountSecurity::from_bytes(&row.to_bytes()).is_ok_and(|read| read == row));
    }
}
