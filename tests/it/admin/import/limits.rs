//! Oversized input is rejected before it is masked or parsed.

use serde_json::json;

use super::{admin, preview, row_statuses, start};
use crate::support::Node;

fn process_file(node: &Node, name: &str) -> String {
    std::fs::read_to_string(format!("/proc/{}/{name}", node.addresses().pid)).expect("the node runs")
}

/// User CPU time, which does not grow with the machine's load as elapsed time does.
fn cpu_ms(node: &Node) -> u64 {
    let stat = process_file(node, "stat");
    let ticks = stat.rsplit(") ").next().and_then(|rest| rest.split(' ').nth(11)?.parse::<u64>().ok());
    10 * ticks.expect("utime")
}

fn peak_mib(node: &Node) -> u64 {
    let status = process_file(node, "status");
    let kib = status.split_whitespace().skip_while(|word| *word != "VmHWM:").nth(1);
    kib.and_then(|kib| kib.parse::<u64>().ok()).expect("VmHWM") >> 10
}

#[tokio::test]
async fn oversized_contact_values_are_not_masked() {
    let node = start("").await;
    let identifiers = json!([{ "kind": "customer", "value": "77" }]);
    let post = |path: &str, body| admin(&node, "POST", path).json(&body).send();
    let created = post("/v1/contacts", json!({ "identifiers": identifiers })).await.ok_json();
    let notes = format!("/v1/contacts/{}/notes", created["contact_id"].as_str().unwrap());
    let digits = "4 1 ".repeat(60_000);
    for (path, body, status) in [
        (notes.as_str(), json!({ "text": digits }), 413),
        ("/v1/contacts", json!({ "identifiers": identifiers, "attributes": { "a": digits } }), 413),
        ("/v1/contacts", json!({ "identifiers": [{ "kind": "phone", "value": digits }] }), 422),
    ] {
        let before = cpu_ms(&node);
        assert_eq!(post(path, body).await.status, status, "{path}");
        let used = cpu_ms(&node) - before;
        assert!(used < 500, "{path}: {used} ms");
    }
    let shown = preview(&node, "contacts", format!("customer,attribute.a\n77,{digits}\n")).await;
    assert_eq!(row_statuses(&shown), ["2 invalid B invalid"]);
    assert_eq!(shown["rows"][0]["problems"][0]["message"], "is larger than 64 KiB");
}

#[tokio::test]
async fn large_bodies_are_counted_before_they_are_parsed() {
    let node = start("").await;
    let list =
        |item: &str, bytes: usize| format!("[{}{item}]", format!("{item},").repeat(bytes / (item.len() + 1)));
    let rows = format!(r#"{{"rows":{}}}"#, list(r#"{"row":1,"values":{"a":"\""}}"#, 10_000_000));
    let edits =
        format!(r#"{{"edits":[{{"section":"mail","set":{{"a":{}}}}}]}}"#, list(r#"{"":0}"#, 4_000_000));
    let before = peak_mib(&node);
    for (path, body) in
        [("import/contacts/apply", &rows), ("import/agents/apply", &rows), ("config/changes", &edits)]
    {
        let request = admin(&node, "POST", &format!("/v1/admin/{path}")).header("If-Match", "1");
        assert_eq!(request.body(body.clone()).send().await.error_code(), "too_large", "{path}");
        let added = peak_mib(&node).saturating_sub(before);
        assert!(added < 150, "{path}: {added} MiB");
    }
}

#[tokio::test]
async fn a_body_limit_is_stated_with_its_unit() {
    let node = start("").await;
    for (path, bytes, limit) in
        [("contacts", 256 << 10, "256 KiB"), ("admin/import/agents/preview", 10 << 20, "10 MiB")]
    {
        let answer = admin(&node, "POST", &format!("/v1/{path}")).body(vec![b' '; bytes + 1]).send().await;
        assert_eq!(answer.json()["detail"], format!("The request is too large: the limit is {limit}."));
    }
}
