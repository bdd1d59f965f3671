//! Only admins reach the admin API, on every operation that the OpenAPI documents describe.

use holdfast::ops;
use holdfast_api::auth;
use holdfast_api::http::Surface;
use serde_json::Value;

use super::support::{account_toml, admin, audit_entries, start};
use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::{Agent, Customer};

const SUPERVISOR_KEY: &str = "hk_fedcba9876543210fedcba9876543210fedcba9876543210fedcba9876543210";

/// The method and a concrete path of each operation under `/v1/admin`.
fn admin_operations(document: &str) -> Vec<(String, String)> {
    let document: Value = serde_json::from_str(document).expect("JSON");
    let paths = document["paths"].as_object().expect("paths").iter();
    let of_path = |(path, item): (&String, &Value)| {
        let segments = path.split('/').map(|segment| if segment.starts_with('{') { "1" } else { segment });
        let path = segments.collect::<Vec<_>>().join("/");
        let methods = item.as_object().expect("operations").keys();
        methods.map(|method| (method.to_uppercase(), path.clone())).collect::<Vec<_>>()
    };
    paths.filter(|(path, _)| path.starts_with("/v1/admin")).flat_map(of_path).collect()
}

fn supervisor_key() -> String {
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, SUPERVISOR_KEY.as_bytes());
    let hash = auth::keys::hex(hash.as_ref());
    format!("[key.crm]\nkey_sha256 = \"{hash}\"\nroles = [\"agent\", \"supervisor\"]\nunits = [\"demo\"]\n")
}

#[tokio::test]
async fn a_maintenance_key_reaches_only_its_three_routes() {
    let node = start(&supervisor_key().replace("\"agent\", \"supervisor\"", "\"maintenance\"")).await;
    let send = async |method: &str, url: String| {
        http_request(method, &url).bearer(SUPERVISOR_KEY).send().await.status
    };
    let staff = holdfast_api::openapi(Surface::Staff);
    let mut permitted = Vec::new();
    for (method, path) in [admin_operations(&staff), admin_operations(&ops::openapi())].concat() {
        if send(&method, format!("{}{path}", node.ops_url())).await != 403 {
            permitted.push(format!("{method} {path}"));
        }
    }
    permitted.sort();
    assert_eq!(
        permitted,
        ["GET /v1/admin/store", "POST /v1/admin/store/backup-pause", "POST /v1/admin/store/maintenance"]
    );
    for path in ["/v1/records", "/v1/agents/me", "/v1/admin/audit"] {
        assert_eq!(send("GET", format!("{}{path}", node.staff_url())).await, 403, "{path}");
    }
    for (method, path) in [("GET", "/v1/config"), ("GET", "/v1/drill"), ("POST", "/cluster/remove")] {
        assert_eq!(send(method, format!("{}{path}", node.ops_url())).await, 403, "{path}");
    }
}

#[tokio::test]
async fn every_admin_operation_rejects_everyone_but_admins() {
    let accounts =
        [account_toml("sam", "supervisor", "demo"), account_toml("ada", "admin", "other"), supervisor_key()];
    let node = start(&format!("[unit.other]\ntitle = \"Other\"\n{}", accounts.concat())).await;
    let callers = [
        ("an unknown key", "hk_0000".to_owned(), 401),
        ("a customer", Customer::create(&node, "support").await.token, 401),
        ("an agent", Agent::sign_in(&node, "ann").await.token, 403),
        ("a supervisor", Agent::sign_in(&node, "sam").await.token, 403),
        ("a key without the role", SUPERVISOR_KEY.to_owned(), 403),
    ];
    let both = admin_operations(&holdfast_api::openapi(Surface::Staff));
    let ops_only = admin_operations(&ops::openapi());
    assert!(both.contains(&("GET".to_owned(), "/v1/admin/audit".to_owned())), "{both:?}");
    assert_eq!(admin_operations(&holdfast_api::openapi(Surface::Public)), []);

    let on_staff = both.iter().map(|operation| (node.staff_url(), operation));
    let on_ops = both.iter().chain(&ops_only).map(|operation| (node.ops_url(), operation));
    for (listener, (method, path)) in on_staff.chain(on_ops) {
        let url = format!("{listener}{path}");
        assert_eq!(http_request(method, &url).send().await.status, 401, "anonymous: {method} {url}");
        for (who, token, status) in &callers {
            assert_eq!(
                http_request(method, &url).bearer(token).send().await.status,
                *status,
                "{who}: {method} {url}"
            );
        }
    }
    let on_public = both.iter().chain(&ops_only).map(|operation| (node.public_url(), operation));
    for (listener, (method, path)) in
        on_public.chain(ops_only.iter().map(|operation| (node.staff_url(), operation)))
    {
        // A path of the staff listener may have other methods.
        let status = http_request(method, &format!("{listener}{path}")).bearer(API_KEY).send().await.status;
        let is_absent = status == 404 || status == 405 && listener == node.staff_url();
        assert!(is_absent, "{status} for {method} {listener}{path}");
    }

    // The role alone is enough, in any unit and on both listeners.
    let ada = Agent::sign_in(&node, "ada").await;
    ada.request("GET", "/v1/admin/audit").send().await.ok_json();
    http_request("GET", &format!("{}/v1/admin/audit", node.ops_url()))
        .bearer(&ada.token)
        .send()
        .await
        .ok_json();
    assert_eq!(node.ops_request("GET", "/v1/admin/unknown").send().await.status, 404);
    assert_eq!(admin(&node, "PATCH", "/v1/admin/audit").send().await.status, 405);

    let rejected = audit_entries(&node, "action=admin_request&actor=sam").await;
    assert_eq!(rejected.len(), 2 * both.len() + ops_only.len());
    assert!(rejected.iter().all(|entry| entry["outcome"] == "rejected" && entry["address"] == "127.0.0.1"));
    assert!(rejected.iter().any(|entry| entry["detail"] == "GET /v1/admin/audit"), "{rejected:?}");
    let anonymous = audit_entries(&node, "action=admin_request&actor=anonymous").await;
    assert!((1..=4).contains(&anonymous.len()), "anonymous requests are aggregated: {anonymous:?}");
}
