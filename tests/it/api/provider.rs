//! Single sign-on through an identity provider, up to the agent's first reply to a customer.

use serde_json::{Value, json};

use crate::admin::support::admin;
use crate::support::agent::PASSWORD_HASH;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{self, NodePlan};
use crate::support::provider::{CLIENT_ID_AND_SECRET, MockProvider, REDIRECT_URI};
use crate::support::{Agent, Customer, Node};

fn center(provider: &MockProvider) -> String {
    format!(
        "{}\n[sign_in.company]\ntitle = \"Company account\"\nissuer = \"{}\"\nclient = \"{}\"\nsecret = \"{}\"\npasswords = \"admins\"\n\
         [sign_in.company.group.\"CC Support\"]\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [\"support\"]\ncapacity = 2\n\
         [sign_in.company.group.\"CC Leads\"]\nunits = [\"demo\"]\nroles = [\"supervisor\"]\n",
        node::center(),
        provider.issuer_url,
        CLIENT_ID_AND_SECRET.0,
        CLIENT_ID_AND_SECRET.1
    )
}

/// The request that the page posts after the provider has redirected back to it.
async fn post_callback(node: &Node, code: &str, (verifier, nonce): (&str, &str)) -> HttpResponse {
    let body = json!({"code": code, "verifier": verifier, "nonce": nonce, "redirect": REDIRECT_URI, "device": "test"});
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await
}

#[tokio::test]
async fn a_providers_user_becomes_an_agent_by_their_groups_and_survives_a_restart() {
    let provider = MockProvider::start().await;
    let mut node = NodePlan::new().center(&center(&provider)).start().await;
    let ways = http_request("GET", &format!("{}/v1/sign-in", node.staff_url())).send().await.ok_json();
    assert_eq!(
        (&ways["passwords"], &ways["providers"][0]["provider"]),
        (&json!("admins"), &json!("company"))
    );
    assert_eq!(ways["providers"][0]["authorize"], json!(format!("{}/authorize", provider.issuer_url)));

    let verifier_and_nonce = ("verifier-of-the-page", "nonce-of-the-page");
    let claims = json!({"email": "Lea@Example.com", "given_name": "Lea", "groups": ["staff", "CC Support"]});
    let code = provider.issue_code("c1", verifier_and_nonce, &claims);
    let signed = post_callback(&node, &code, verifier_and_nonce).await.ok_json();
    assert_eq!(
        (&signed["agent"], &signed["nick"], &signed["roles"]),
        (&json!("lea@example.com"), &json!("Lea"), &json!(["agent"]))
    );
    assert_eq!(
        post_callback(&node, &code, verifier_and_nonce).await.error_code(),
        "sign_in_failed",
        "a code is valid only once"
    );

    node.kill();
    node.start_and_wait().await;
    let lea = Agent::with_token(&node, signed["token"].as_str().expect("a token"));
    let mut desk = lea.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    lea.accept(&mut desk, &customer.session).await;
    lea.send_text(&mut desk, &customer.session, "a1", "Lea here").await;
    let joined = |event: &Value| event["type"] == "joined" && event["party"]["nick"] == "Lea";
    assert!(customer.events().await.iter().any(joined));
    let renewed = lea.request("POST", "/v1/agents/me/token").send().await.ok_json();
    let again = Agent::with_token(&node, renewed["token"].as_str().expect("a token"));
    assert_eq!(again.request("GET", "/v1/agents/me").send().await.ok_json()["capacity"], 2);

    let away = again.request("PUT", "/v1/agents/me/away").json(&json!({"until": "2099-03-01"}));
    assert_eq!(away.send().await.status, 204);
    let colleagues = again.request("GET", "/v1/colleagues?q=lea").send().await.ok_json();
    assert_eq!(colleagues["agents"][0]["away_until"], "2099-03-01T00:00:00.000Z");
}

#[tokio::test]
async fn unverified_users_and_users_without_a_group_are_rejected() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&center(&provider)).start().await;
    let verifier_and_nonce = ("verifier-of-the-page", "nonce-of-the-page");
    let claims = json!({"email": "lea@example.com", "groups": ["CC Support"]});
    for (number, (shown, code)) in [
        (("another-verifier", verifier_and_nonce.1), "sign_in_failed"),
        ((verifier_and_nonce.0, "another-nonce"), "sign_in_failed"),
    ]
    .into_iter()
    .enumerate()
    {
        let given = provider.issue_code(&format!("c{number}"), verifier_and_nonce, &claims);
        assert_eq!(post_callback(&node, &given, shown).await.error_code(), code);
    }
    let stranger = json!({"email": "max@example.com", "groups": ["staff"]});
    let given = provider.issue_code("c8", verifier_and_nonce, &stranger);
    assert_eq!(post_callback(&node, &given, verifier_and_nonce).await.error_code(), "no_group");
    let unverified = json!({"email": "lea@example.com", "email_verified": false, "groups": ["CC Support"]});
    let given = provider.issue_code("c9", verifier_and_nonce, &unverified);
    assert_eq!(post_callback(&node, &given, verifier_and_nonce).await.error_code(), "sign_in_failed");

    let body = json!({"agent": "ann", "password": "holdfast-demo"});
    let refused = http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await;
    assert_eq!(refused.error_code(), "sign_in_failed", "only admins may sign in with a password");
    Agent::sign_in(&node, "sue").await;
}

/// Performs a whole sign-in, with `claims` in the ID token and `user_info` as the UserInfo response.
async fn sign_in(node: &Node, provider: &MockProvider, claims: &Value, user_info: &Value) -> HttpResponse {
    let verifier_and_nonce = ("verifier", "nonce");
    provider.set_user_info("code", user_info);
    post_callback(node, &provider.issue_code("code", verifier_and_nonce, claims), verifier_and_nonce).await
}

fn agent(node: &Node, signed: &HttpResponse) -> Agent {
    Agent::with_token(node, signed.ok_json()["token"].as_str().expect("a token"))
}

const LEA_TOML: &str =
    "[agent.\"lea@example.com\"]\nnick = \"Lea\"\nunits = [\"demo\"]\nroles = [\"agent\"]\n";

async fn apply_with(node: &Node, provider: &MockProvider, tables: &str) {
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    let apply = node.ops_request("PUT", "/v1/config?force=all").header("if-match", &version);
    apply.text(center(provider) + tables).send().await.ok_json();
}

async fn sign_in_lea(node: &Node, provider: &MockProvider, groups: &[&str]) -> Agent {
    let claims = json!({"sub": "1", "email": "lea@example.com", "groups": groups});
    agent(node, &sign_in(node, provider, &claims, &json!({})).await)
}

async fn is_signed_in(agent: &Agent) -> bool {
    agent.request("GET", "/v1/agents/me").send().await.status != 401
}

#[tokio::test]
async fn deleting_an_agent_signs_them_out_and_revives_no_lost_group() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&center(&provider)).start().await;
    sign_in_lea(&node, &provider, &["CC Support"]).await;
    for groups in [["CC Support"], ["staff"]] {
        apply_with(&node, &provider, LEA_TOML).await;
        let lea = sign_in_lea(&node, &provider, &groups).await;
        assert!(is_signed_in(&lea).await, "{groups:?}");
        apply_with(&node, &provider, "").await;
        assert!(!is_signed_in(&lea).await, "{groups:?}");
    }
    let colleagues = Agent::sign_in(&node, "sue").await.request("GET", "/v1/colleagues?q=lea").send().await;
    assert!(!colleagues.ok_json().to_string().contains("lea@example.com"), "{}", colleagues.text);
}

#[tokio::test]
async fn a_reused_name_is_unbound_but_a_rollback_keeps_its_binding() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&(center(&provider) + LEA_TOML)).start().await;
    sign_in_lea(&node, &provider, &[]).await;
    let moved = json!({"sub": "1", "email": "moved@example.com", "groups": []});
    let successor = format!("{LEA_TOML}password_hash = \"{PASSWORD_HASH}\"\n");
    for (table, status) in [(LEA_TOML, 200), (successor.as_str(), 403)] {
        apply_with(&node, &provider, "").await;
        apply_with(&node, &provider, table).await;
        assert_eq!(sign_in(&node, &provider, &moved, &json!({})).await.status, status, "{table}");
    }
}

#[tokio::test]
async fn an_import_disables_an_agent_who_signed_in_through_a_group() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&(center(&provider) + LEA_TOML)).start().await;
    apply_with(&node, &provider, "").await;
    let lea = sign_in_lea(&node, &provider, &["CC Support"]).await;
    let import = |step: &str| admin(&node, "POST", &format!("/v1/admin/import/agents/{step}"));
    let list = b"name,suspended\nlea@example.com,yes\n".to_vec();
    let shown = import("preview").body(list).send().await.ok_json();
    assert_eq!(shown["rows"][0]["changed"], json!(["disabled"]), "{shown}");
    assert!(shown["warnings"].to_string().contains("their own entry"), "{shown}");
    let apply = import("apply").header("If-Match", &shown["version"].to_string());
    let applied = apply.header("Idempotency-Key", "k").json(&json!({"rows": shown["rows"]})).send().await;
    assert_eq!(applied.ok_json()["passwords"], json!([]));
    assert!(!is_signed_in(&lea).await);
}

#[tokio::test]
async fn an_import_makes_no_access_of_a_group_permanent() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&center(&provider)).start().await;
    sign_in_lea(&node, &provider, &["CC Leads"]).await;
    for (list, status, message) in [
        ("name,nick\nlea@example.com,Leah\n", "invalid", "state both"),
        ("name,roles\nlea@example.com,agent\n", "invalid", "state both"),
        ("name,roles,units\nlea@example.com,agent,demo\n", "changed", "row 2: changed agents"),
    ] {
        let preview = admin(&node, "POST", "/v1/admin/import/agents/preview").body(list.as_bytes().to_vec());
        let shown = preview.send().await.ok_json();
        assert_eq!(shown["rows"][0]["status"], status, "{shown}");
        assert!(shown.to_string().contains(message), "{shown}");
    }
}

#[tokio::test]
async fn a_rollback_keeps_the_table_that_demotes_a_group_user() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&center(&provider)).start().await;
    // Lea has never signed in without her table, so her groups are not stored.
    apply_with(&node, &provider, LEA_TOML).await;
    let output = node.run_cli(&["apply", "--version", "1"]).await;
    let printed = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && printed.contains("agent.lea@example.com: is disabled"), "{printed}");
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    let rollback = admin(&node, "POST", "/v1/admin/config/rollback").header("If-Match", &version);
    let outcome = rollback.header("Idempotency-Key", "k").json(&json!({"version": 1})).send().await.ok_json();
    assert!(outcome["warnings"][0]["path"].to_string().contains("agent.lea@example.com"), "{outcome}");
    let claims = json!({"sub": "1", "email": "lea@example.com", "groups": ["CC Leads"]});
    assert_eq!(sign_in(&node, &provider, &claims, &json!({})).await.status, 401);
}

#[tokio::test]
async fn an_account_belongs_to_one_subject_until_an_admin_rebinds_it() {
    let provider = MockProvider::start().await;
    let root = "[agent.\"o'neil@example.com\"]\nnick = \"Root\"\nunits = [\"demo\"]\nroles = [\"admin\"]\n";
    let sue =
        "\"Sue\"\nunits = [\"demo\"]\nroles = [\"agent\", \"supervisor\", \"admin\"]\nqueues = [\"support\"]";
    let usual = center(&provider).replace(sue, "\"Sue\"\nunits = [\"other\"]\nroles = [\"admin\"]");
    let mut node =
        NodePlan::new().center(&format!("{usual}{root}[unit.other]\ntitle = \"Other\"\n")).start().await;
    let user = async |node: &Node, sub: Option<&str>, email: &str| {
        sign_in(node, &provider, &json!({"sub": sub, "email": email, "groups": []}), &json!({})).await
    };
    let email = "O'Neil@example.com";
    let first = agent(&node, &user(&node, Some("1"), email).await);
    node.kill();
    node.start_and_wait().await;
    assert_eq!(user(&node, Some("2"), email).await.error_code(), "sign_in_failed");
    assert_eq!(user(&node, None, email).await.error_code(), "sign_in_failed");
    assert_eq!(user(&node, Some("1"), "renamed@example.com").await.ok_json()["agent"], "o'neil@example.com");

    let path = "/v1/identities/o'neil@example.com";
    let claims = json!({"sub": "3", "email": "lea@example.com", "groups": ["CC Support", "CC Leads"]});
    let supervisor = agent(&node, &sign_in(&node, &provider, &claims, &json!({})).await);
    for method in ["GET", "PUT", "DELETE"] {
        assert_eq!(supervisor.request(method, path).json(&json!({"subject": "3"})).send().await.status, 403);
        assert_eq!(http_request(method, &format!("{}{path}", node.staff_url())).send().await.status, 401);
    }
    // Admins are not limited to their units.
    let admin = Agent::sign_in(&node, "sue").await;
    assert_eq!(
        admin.request("GET", path).send().await.ok_json(),
        json!({"issuer": provider.issuer_url, "subject": "1"})
    );
    admin.request("PUT", path).json(&json!({"subject": "2"})).send().await.ok_json();
    assert_eq!(first.request("GET", path).send().await.status, 401, "the former user is signed out");
    assert_eq!(user(&node, Some("1"), email).await.error_code(), "sign_in_failed");
    agent(&node, &user(&node, Some("2"), email).await).request("GET", path).send().await.ok_json();
    admin.request("DELETE", path).send().await.ok_json();
    user(&node, Some("4"), email).await.ok_json();
}

#[tokio::test]
async fn user_info_completes_a_thin_token_and_errors_name_their_cause() {
    let provider = MockProvider::start().await;
    let node = NodePlan::new().center(&center(&provider)).start().await;
    let thin = json!({"sub": "1"});
    let email = "sean.o'brien+cc@example.com";
    let info = json!({"sub": "1", "email": email, "groups": ["CC Support"]});
    let signed = sign_in(&node, &provider, &thin, &info).await;
    assert_eq!(signed.ok_json()["agent"], email);
    let mut socket = agent(&node, &signed).go_ready().await;
    let overage = json!({"sub": "1", "email": email, "_claim_names": {"groups": "src1"}});
    for (claims, info, status, cause) in [
        (&json!({"sub": "2"}), &info, 503, "provider_away"),
        (&thin, &thin, 401, "no `email` claim"),
        (&overage, &thin, 403, "overage"),
        (&thin, &json!({"sub": "1", "email": email, "email_verified": "false"}), 401, "not verified"),
        (&thin, &json!({"sub": "1", "email": email, "groups": ["/CC Support"]}), 403, "/CC Support"),
    ] {
        let answer = sign_in(&node, &provider, claims, info).await;
        assert!(answer.status == status && answer.text.contains(cause), "{cause}: {}", answer.text);
    }
    assert_eq!(socket.close_code().await, 4001, "a sign-in that shows the group is gone ends earlier ones");
}

#[tokio::test]
async fn provider_settings_apply_at_once_and_a_wrong_secret_is_logged() {
    let provider = MockProvider::start().await;
    let node = Node::start().await;
    let apply = async |text: String| {
        let version = node.ops_request("GET", "/v1/config").send().await.etag;
        node.ops_request("PUT", "/v1/config").header("if-match", &version).text(text).send().await.ok_json();
    };
    let ann = Agent::sign_in(&node, "ann").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let claims = |verified: Option<bool>| json!({"sub": "1", "email": "lea@example.com", "email_verified": verified, "groups": ["CC Support"]});
    apply(center(&provider)).await;
    let unproven = sign_in(&node, &provider, &claims(None), &json!({"sub": "1"})).await;
    assert!(unproven.status == 401 && unproven.text.contains("not verified"), "{}", unproven.text);
    for (policy, statuses) in
        [("required", [200, 401, 401]), ("if_present", [200, 200, 401]), ("ignored", [200; 3])]
    {
        apply(
            center(&provider).replace("passwords =", &format!("email_verified = \"{policy}\"\npasswords =")),
        )
        .await;
        for (verified, status) in [Some(true), None, Some(false)].into_iter().zip(statuses) {
            let answer = sign_in(&node, &provider, &claims(verified), &json!({"sub": "1"})).await;
            assert_eq!(answer.status, status, "{policy}, {verified:?}");
        }
    }
    assert_eq!(ann.request("GET", "/v1/agents/me").send().await.status, 401, "passwords are now for admins");
    sue.request("GET", "/v1/agents/me").send().await.ok_json();

    apply(center(&provider).replace(CLIENT_ID_AND_SECRET.1, "an outdated secret")).await;
    let answer = sign_in(&node, &provider, &claims(None), &json!({})).await;
    assert!(answer.status == 401 && answer.text.contains("invalid_client"), "{}", answer.text);
    crate::support::wait::until("a warning", || async {
        node.log().contains("invalid_client").then_some(())
    })
    .await;
    assert!(!node.log().contains("an outdated secret"));
}

#[tokio::test]
async fn single_sign_on_over_http_needs_no_root_certificates() {
    let provider = MockProvider::start().await;
    let empty = tempfile::tempdir().expect("a directory");
    let path = empty.path().to_str().expect("a path");
    let plan = NodePlan::new().env("SSL_CERT_DIR", path).env("SSL_CERT_FILE", "/dev/null");
    let node = plan.center(&center(&provider)).start().await;
    let claims = json!({"sub": "1", "email": "lea@example.com", "groups": ["CC Support"]});
    sign_in(&node, &provider, &claims, &json!({})).await.ok_json();
}
