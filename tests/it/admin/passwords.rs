//! Passwords that agents choose, temporary passwords, and signing an agent out everywhere.

use holdfast_api::auth::password::{TemporaryPassword, derive_temporary};
use serde_json::json;

use super::support::{PASSWORD_HASH, account_toml, admin, audit_entries, start};
use crate::support::agent::PASSWORD;
use crate::support::http::{HttpResponse, http_request};
use crate::support::provider::{CLIENT_ID_AND_SECRET, MockProvider, REDIRECT_URI};
use crate::support::{Agent, Node};

const NEW_PASSWORD: &str = "grüne Äpfel 7";

async fn sign_in(node: &Node, agent: &str, device: &str, password: &str) -> HttpResponse {
    let body = json!({"agent": agent, "password": password, "device": device});
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await
}

fn agent(node: &Node, signed_in: &HttpResponse) -> Agent {
    Agent::with_token(node, signed_in.ok_json()["token"].as_str().expect("a token"))
}

async fn change_password(client: &Agent, current: &str, new: &str) -> HttpResponse {
    client
        .request("POST", "/v1/agents/me/password")
        .json(&json!({"current": current, "new": new}))
        .send()
        .await
}

async fn status(client: &Agent) -> u16 {
    client.request("GET", "/v1/agents/me").send().await.status
}

async fn apply_replacing(node: &Node, old: &str, new: &str) {
    let active = node.ops_request("GET", "/v1/config").send().await;
    assert!(active.text.contains(old));
    let request = node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(active.text.replace(old, new)).send().await.ok_json();
}

#[tokio::test]
async fn a_chosen_password_revokes_old_tokens_and_lasts_until_an_admin_configures_another() {
    let mut node = start("").await;
    let desk = Agent::sign_in(&node, "ann").await;
    let phone = sign_in(&node, "ann", "phone", PASSWORD).await;
    let phone = agent(&node, &phone);
    let ben = Agent::sign_in(&node, "ben").await;
    let mut socket = phone.socket().await.expect("a socket");
    let long = "x".repeat(5_000);
    let invalid = [
        ("wrong", NEW_PASSWORD, 403, "current"),
        (PASSWORD, "äöüäöüä", 422, "new"),
        (PASSWORD, PASSWORD, 422, "new"),
        (PASSWORD, &long, 413, "new"),
    ];
    for (current, new, status, field) in invalid {
        let response = change_password(&desk, current, new).await;
        assert_eq!((response.status, &response.json()["field"]), (status, &json!(field)));
    }
    assert_eq!(
        admin(&node, "POST", "/v1/agents/me/password")
            .json(&json!({"current": "a", "new": NEW_PASSWORD}))
            .send()
            .await
            .status,
        403
    );

    let renewed = agent(&node, &change_password(&desk, PASSWORD, NEW_PASSWORD).await);
    assert_eq!(
        [status(&renewed).await, status(&desk).await, status(&phone).await, status(&ben).await],
        [200, 401, 401, 200]
    );
    assert_eq!(socket.close_code().await, 4001);
    assert_eq!(sign_in(&node, "ann", "test", PASSWORD).await.status, 401);
    let entries = audit_entries(&node, "action=password_change").await;
    assert_eq!(
        entries.iter().map(|entry| &entry["outcome"]).collect::<Vec<_>>(),
        ["done", "requested", "rejected"]
    );

    // Neither applying a configuration that has the old hash nor a crash reverts the password change.
    apply_replacing(&node, "nick = \"Ann\"", "nick = \"Anna\"").await;
    node.kill();
    node.start_and_wait().await;
    assert_eq!(status(&renewed).await, 200);
    sign_in(&node, "ann", "test", "gru\u{308}ne A\u{308}pfel 7").await.ok_json();

    let reset = derive_temporary(1);
    apply_replacing(&node, PASSWORD_HASH, &reset.hash).await;
    assert_eq!(
        (status(&renewed).await, sign_in(&node, "ann", "test", NEW_PASSWORD).await.status),
        (401, 401)
    );
    let ann = agent(&node, &sign_in(&node, "ann", "test", &reset.password).await);

    assert_eq!(admin(&node, "POST", "/v1/admin/agents/nobody/sign-out").send().await.status, 404);
    for name in ["ann", "ann", "sue"] {
        assert_eq!(
            admin(&node, "POST", &format!("/v1/admin/agents/{name}/sign-out")).send().await.status,
            204
        );
    }
    assert_eq!((status(&ann).await, status(&ben).await), (401, 200));
    assert_eq!(status(&agent(&node, &sign_in(&node, "ann", "test", &reset.password).await)).await, 200);
}

#[tokio::test]
async fn a_temporary_password_permits_only_its_change_and_single_sign_on_users_have_none() {
    let (provider, TemporaryPassword { password, hash }) =
        (MockProvider::start().await, derive_temporary(u128::MAX / 7));
    let (url, (client, secret)) = (&provider.issuer_url, CLIENT_ID_AND_SECRET);
    let node = start(&format!(
        "{}temporary_password = true\n[sign_in.sso]\nissuer = \"{url}\"\nclient = \"{client}\"\nsecret = \"{secret}\"\n\
         [sign_in.sso.group.staff]\nunits = [\"demo\"]\nroles = [\"agent\"]\n",
        account_toml("tim", "admin", "demo").replace(PASSWORD_HASH, &hash)
    ))
    .await;
    let signed_in = sign_in(&node, "tim", "test", &password).await;
    assert_eq!(signed_in.ok_json()["must_change_password"], true);
    let tim = agent(&node, &signed_in);
    for (method, path) in
        [("GET", "/v1/agents/me"), ("GET", "/v1/admin/audit"), ("POST", "/v1/agents/me/token")]
    {
        assert_eq!(tim.request(method, path).send().await.error_code(), "password_change_required", "{path}");
    }
    assert!(tim.socket().await.is_none());
    for path in ["/v1/config", "/v1/admin/audit"] {
        let status =
            http_request("GET", &format!("{}{path}", node.ops_url())).bearer(&tim.token).send().await.status;
        assert!(matches!(status, 401 | 403), "{path}: {status}");
    }

    let changed = change_password(&tim, &password, NEW_PASSWORD).await;
    assert_eq!(changed.ok_json().get("must_change_password"), None);
    agent(&node, &changed).request("GET", "/v1/admin/audit").send().await.ok_json();
    assert_eq!(sign_in(&node, "tim", "test", &password).await.status, 401);
    assert_eq!(sign_in(&node, "tim", "test", NEW_PASSWORD).await.ok_json().get("must_change_password"), None);

    let code = provider.issue_code(
        "c1",
        ("verifier", "nonce"),
        &json!({"email": "lea@example.com", "groups": ["staff"]}),
    );
    let body = json!({"code": code, "verifier": "verifier", "nonce": "nonce", "redirect": REDIRECT_URI});
    let lea = agent(
        &node,
        &http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await,
    );
    assert_eq!(change_password(&lea, "anything", NEW_PASSWORD).await.error_code(), "no_password");

    // Guesses of the current password are limited like sign-ins.
    let ben = Agent::sign_in(&node, "ben").await;
    let guesses =
        futures_util::future::join_all((0..14).map(|_| change_password(&ben, "a guess", NEW_PASSWORD))).await;
    assert!(guesses.iter().any(|guess| guess.error_code() == "too_many_attempts"));
}

#[test]
fn a_temporary_password_uses_100_random_bits_and_is_reproducible() {
    let plain = derive_temporary(0);
    assert_eq!(plain.password, "00000-00000-00000-00000");
    assert!(plain == derive_temporary(0) && plain.hash.starts_with("$argon2id$v=19$m=32,t=1,p=1$"));
    let distinct: std::collections::BTreeSet<_> =
        (0..=100).map(|bit| derive_temporary(1 << bit).password).collect();
    assert_eq!(distinct.len(), 101);
}
