//! The subject access export. `tests/openapi/admin/access_export.py` also opens one with another ZIP reader.

use std::collections::BTreeMap;
use std::io::{Cursor, Read as _};

use serde_json::{Value, json};

use super::support::{account_toml, admin, audit_entries, start};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const TABLES: &str = r#"
[privacy]
separate_units = false
[unit.other]
title = "Other"
[queue.other]
unit = "other"
[service.other]
unit = "other"
queue = "other"
[service.other.files]
with_agent = false
[service.support.files]
with_agent = false
"#;
const ROUTE: &str = "/v1/admin/access-exports";
const MARKUP: &str = "<script>alert(1)</script> & \"Grüße\"";

type Entries = BTreeMap<String, Vec<u8>>;

pub async fn export(node: &Node, body: &Value) -> Entries {
    let (status, headers, bytes) = admin(node, "POST", ROUTE).json(body).send_raw().await;
    assert_eq!(status, 200, "{}", String::from_utf8_lossy(&bytes));
    assert_eq!(headers["content-type"], "application/zip");
    let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).expect("a ZIP file");
    let count = zip.len();
    let read = |index| {
        let mut entry = zip.by_index(index).expect("an entry");
        let mut content = Vec::new();
        entry.read_to_end(&mut content).expect("a correct checksum");
        (String::from_utf8_lossy(entry.name_raw()).into_owned(), content)
    };
    (0..count).map(read).collect()
}

/// The text of all files whose path starts and ends like this.
pub fn text_of_files(entries: &Entries, start: &str, end: &str) -> String {
    let matching = entries.iter().filter(|(path, _)| path.starts_with(start) && path.ends_with(end));
    matching.map(|(_, content)| String::from_utf8_lossy(content)).collect()
}

/// A picture of more than one stored chunk, which does not compress.
fn large_picture() -> Vec<u8> {
    let noise =
        (0..300_000_u32).map(|at| at.wrapping_mul(2_654_435_761).rotate_left(at % 32).to_be_bytes()[0]);
    b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".iter().copied().chain(noise).collect()
}

async fn visit(node: &Node, service: &str, text: &str) -> Customer {
    let contact = json!({"email": "kim@example.com"});
    let data = json!({"customer.order": "order-17"});
    let body = json!({"service": service, "nick": "<b>Kim", "contact": contact, "data": data, "text": text});
    Customer::create_with(node, &body).await
}

/// Adds something of every kind, and returns the contact's id.
async fn add_all_data_kinds(node: &Node, customer: &Customer) -> String {
    let post = async |path: &str, body: Value| admin(node, "POST", path).json(&body).send().await.ok_json();
    let path = format!("/v1/sessions/{}", customer.session);
    customer
        .request("POST", "/files?name=CON%3A%3Cb%3E%20l%C3%BCd.png")
        .body(large_picture())
        .send()
        .await
        .ok_json();
    let removed =
        customer.request("POST", "/files?name=removed.txt").text("removedword").send().await.ok_json();
    assert_eq!(customer.request("DELETE", &format!("/files/{}", removed["seq"])).send().await.status, 204);
    admin(node, "POST", &format!("{path}/files?name=check.txt&audience=staff"))
        .text("stafffile")
        .send()
        .await
        .ok_json();
    post(&format!("{path}/messages"), json!({"text": "staffmessage", "audience": "supervisors"})).await;
    post(&format!("{path}/notes"), json!({"text": "staffnote"})).await;
    post(&format!("{path}/data"), json!({"set": {"staff.risk": "staffdata"}})).await;
    let secret = customer.send("secret", "redactedword").await.ok_json();
    post(&format!("{path}/messages/{}/redact", secret["seq"]), json!({})).await;
    let identifiers = json!([{"kind": "email", "value": "kim@example.com"}]);
    let mut contact = String::new();
    for title in ["First call", MARKUP] {
        let item =
            post("/v1/contacts/items", json!({"identifiers": identifiers, "kind": "call", "title": title}))
                .await;
        contact = item["contact_id"].as_str().expect("an id").to_owned();
    }
    post(&format!("/v1/contacts/{contact}/notes"), json!({"text": "staffremark"})).await;
    contact
}

fn check_customers_part(entries: &Entries) {
    let all = text_of_files(entries, "", "");
    for present in
        ["kim@example.com", "order-17", "otherunitword", "First call", "no longer stored: removed.txt"]
    {
        assert!(all.contains(present), "{present} in {:?}", entries.keys());
    }
    for absent in [
        "staffmessage",
        "staffnote",
        "staffdata",
        "stafffile",
        "staffremark",
        "excludedword",
        "redactedword",
        "removedword",
    ] {
        assert!(!all.contains(absent), "{absent}");
    }
    let html = text_of_files(entries, "", ".html");
    assert!(!html.contains("<script") && !html.contains("<b>"), "{html}");
    assert_eq!(html.matches("&lt;script&gt;alert(1)&lt;/script&gt; &amp; &quot;Grüße&quot;").count(), 2);
    for (path, content) in entries {
        assert!(
            !path.contains("..") && !path.contains(['\\', '<']) && !path.starts_with("internal"),
            "{path}"
        );
        if path.ends_with(".json") {
            serde_json::from_slice::<Value>(content).expect(path);
        }
    }
    let items: Value = serde_json::from_slice(&entries["items.json"]).expect("JSON");
    assert!(
        items
            .as_array()
            .is_some_and(|items| items.len() == 2 && items.iter().any(|item| item["title"] == MARKUP))
    );
    let (path, content) = entries.iter().find(|(path, _)| path.ends_with("lüd.png")).expect("the picture");
    assert!(*content == large_picture());
    assert!(html.contains(&format!("href=\"./{}\"", &path[path.find("files/").expect("its folder")..])));
}

#[tokio::test]
async fn an_export_has_the_persons_data_and_keeps_internal_data_apart() {
    let node = start(&format!("{TABLES}{}", account_toml("adam", "admin", "other"))).await;
    let main = visit(&node, "support", MARKUP).await;
    let other = visit(&node, "other", "otherunitword").await;
    let excluded = visit(&node, "support", "excludedword").await;
    other.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let contact = add_all_data_kinds(&node, &main).await;
    until("the links", || async {
        let preview =
            admin(&node, "POST", "/v1/admin/erasures?dry_run=true").json(&json!({"contact_id": contact}));
        (preview.send().await.json()["count"] == 3).then_some(())
    })
    .await;
    let adam = Agent::sign_in(&node, "adam").await;
    for term in ["kim@example.com", &contact] {
        let found = adam.request("GET", &format!("/v1/admin/contacts?q={term}")).send().await.ok_json();
        assert_eq!(found["contacts"][0]["contact_id"], contact, "an admin needs no other role");
    }

    let mut request = json!({"contact_id": contact, "exclude": [excluded.session]});
    let plain = export(&node, &request).await;
    check_customers_part(&plain);
    request["internal"] = json!(true);
    let mut whole = export(&node, &request).await;
    let internal = text_of_files(&whole, "internal/", "");
    for word in ["staffmessage", "staffnote", "staffdata", "stafffile", "staffremark"] {
        assert!(internal.contains(word), "{word} in {:?}", whole.keys());
    }
    assert!(!internal.contains("redactedword") && !internal.contains("excludedword"));
    whole.retain(|path, _| !path.starts_with("internal/"));
    check_customers_part(&whole);

    let single = export(&node, &json!({"session": other.session})).await;
    assert!(single.len() == 4 && text_of_files(&single, "conversations/", ".html").contains("otherunitword"));
    let unknown = "00000000-0000-4000-8000-000000000000";
    for (body, status) in [
        (json!({}), 422),
        (json!({"contact_id": unknown}), 404),
        (json!({"contact_id": contact, "exclude": [unknown]}), 422),
    ] {
        assert_eq!(admin(&node, "POST", ROUTE).json(&body).send().await.status, status, "{body}");
    }
    let entries = audit_entries(&node, &format!("action=access_export&object={contact}")).await;
    assert_eq!(entries[0]["detail"], "2 conversations, with internal data", "{entries:?}");
}

#[tokio::test]
async fn a_failure_midway_aborts_the_response() {
    let node = start(TABLES).await;
    let customer = visit(&node, "support", "Hello").await;
    customer.request("POST", "/files?name=lid.png").body(large_picture()).send().await.ok_json();
    let copies = crate::files::files_below(&node.data_dir().join("files"));
    std::fs::write(copies.first().expect("the stored file"), "truncated").expect("writable");
    let response = admin(&node, "POST", ROUTE).json(&json!({"session": customer.session})).try_send().await;
    assert!(response.is_none(), "the client must not get a complete body");
    until("the outcome", || async {
        let entries = audit_entries(&node, "action=access_export").await;
        entries.iter().any(|entry| entry["outcome"] == "unknown").then_some(())
    })
    .await;
}
