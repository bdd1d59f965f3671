//! What must hold on every recorded store, embedded or on Cassandra, once its `opened` story has run.

use serde_json::json;

use super::story::SavedValues;
use crate::support::Node;
use crate::support::http::{HttpRequest, http_request};
use crate::support::node::API_KEY;
use crate::support::wait::until;

/// The address in the record `s`. Below level 3, it is also part of a list's key.
pub const ADDRESS: &str = "cora@example.com";

fn staff_request(node: &Node, method: &str, path: &str) -> HttpRequest {
    http_request(method, &format!("{}{path}", node.staff_url())).bearer(API_KEY)
}

/// Waits for the backfills, and verifies the store.
pub async fn verify_migrated(node: &Node) {
    until("the contact backfill", || async {
        let metrics = node.ops_request("GET", "/metrics").send().await.text;
        metrics.contains("contact_backfill_timestamp_seconds 0\n").then_some(())
    })
    .await;
    until("the statistics backfill", || async {
        let report =
            staff_request(node, "GET", "/v1/statistics?from=2026-12-24&to=2027-01-31").send().await.ok_json();
        (report["backfilling"] == false).then_some(())
    })
    .await;
    let verified = node.run_cli(&["store", "verify"]).await;
    assert!(verified.status.success(), "{verified:?}");
}

/// Erases the contact of [`ADDRESS`], which only the backfill has created.
pub async fn erase_linked_contact(node: &Node, saved: &SavedValues) {
    let record = format!("/v1/records/{}", saved["s"].as_str().expect("an id"));
    let preview = until("the finished backfill", || async {
        let contact = staff_request(node, "GET", &record).send().await.ok_json()["contact_id"].take();
        let body = json!({"contact_id": contact, "reference": "DSR-9"});
        let preview = staff_request(node, "POST", "/v1/admin/erasures?dry_run=true").json(&body).send().await;
        (preview.status == 200).then(|| (body, preview.json()))
    });
    let (mut body, preview) = preview.await;
    body["confirmed_count"] = preview["conversations"].as_array().expect("a list").len().into();
    let request = staff_request(node, "POST", "/v1/admin/erasures")
        .header("idempotency-key", "DSR-9-0123456789abcdefgh");
    let erasure = request.json(&body).send().await.ok_json();
    let path = format!("/v1/admin/erasures/{}", erasure["id"].as_str().expect("an id"));
    until("the erasure", || async {
        (staff_request(node, "GET", &path).send().await.ok_json()["status"] == "complete").then_some(())
    })
    .await;
}
