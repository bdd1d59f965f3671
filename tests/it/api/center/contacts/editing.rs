//! Changes that staff and integrations make to contacts, their retries, and invalid input.

use serde_json::{Value, json};

use super::{column, contact_of, create, customer, email, expect_history, finish, get, post, start};
use crate::support::Agent;
use crate::support::http::HttpResponse;

const CARD: &str = "4111 1111 1111 1111";

async fn patch(caller: &Agent, path: &str, version: &str, body: Value) -> HttpResponse {
    caller.request("PATCH", path).header("if-match", version).json(&body).send().await
}

#[tokio::test]
async fn an_edit_needs_the_current_version_and_can_be_retried() {
    let (_node, staff) = start().await;
    let contact = create(&staff, "cleo@example.com", json!({"name": "Cleo Park", "plan": "basic"})).await;
    assert_eq!(create(&staff, " CLEO@example.com", json!({})).await, contact);
    let path = format!("/v1/contacts/{contact}");
    let version = staff.request("GET", &path).send().await.etag;
    let edit = json!({"id": "e1", "set": {"card": CARD}, "remove": ["plan"], "add_tags": ["vip"],
        "add_identifiers": [{"kind": "phone", "value": "030 901820"}], "remove_identifiers": email("cleo@example.com")});
    assert_eq!(staff.request("PATCH", &path).json(&edit).send().await.error_code(), "if_match");
    for _ in 0..2 {
        patch(&staff, &path, &version, edit.clone()).await.ok_json();
    }
    let stale = patch(&staff, &path, &version, json!({"id": "e2", "set": {"plan": "gold"}})).await;
    assert_eq!((stale.status, stale.error_code().as_str()), (412, "version_conflict"));

    let before = staff.request("GET", &path).send().await;
    let profile = before.ok_json();
    assert_eq!(profile["version"].to_string(), before.etag);
    assert_eq!(column(&profile["identifiers"], "/value"), ["+4930901820"]);
    assert_eq!((&profile["tags"], &profile["attributes"]["plan"]), (&json!(["vip"]), &Value::Null));
    assert!(profile["attributes"]["card"].is_string() && !before.text.contains(CARD), "{}", before.text);
    let many: serde_json::Map<_, _> = (0..33).map(|n| (format!("k{n}"), json!("v"))).collect();
    for (body, code) in [
        (json!({"add_tags": ["vipp"]}), "no_tag"),
        (json!({"add_tags": ["foreign"]}), "no_tag"),
        (json!({"add_identifiers": email("no address")}), "malformed_field"),
        (json!({"add_identifiers": email("none@example.com")}), "malformed_field"),
        (json!({"add_identifiers": [{"kind": "identity", "value": "cleo"}]}), "malformed_field"),
        (json!({"set": {"": "v"}}), "malformed_field"),
        (json!({"set": many}), "too_large"),
        (json!({"set": {"long": "x".repeat(9_000)}}), "too_large"),
    ] {
        assert_eq!(patch(&staff, &path, &before.etag, body.clone()).await.error_code(), code, "{body}");
    }
    assert_eq!(get(&staff, &path).await, profile);
    assert_eq!(staff.request("GET", "/v1/contacts").send().await.error_code(), "malformed_query");
    assert_eq!(staff.request("GET", "/v1/contacts/nobody").send().await.error_code(), "no_contact");
}

#[tokio::test]
async fn a_merge_combines_two_contacts_until_a_split_undoes_it() {
    let (node, staff) = start().await;
    let home = create(&staff, "home@example.com", json!({"plan": "basic"})).await;
    let work = create(&staff, "work@example.com", json!({"plan": "gold"})).await;
    let chat = customer(&node, "support", json!({"email": "work@example.com"})).await;
    assert_eq!(contact_of(&staff, &chat.session).await, work);
    post(&staff, &format!("/v1/contacts/{work}/notes"), json!({"text": "Prefers email"})).await.ok_json();
    let merge = format!("/v1/contacts/{home}/merge");
    let split = format!("/v1/contacts/{home}/split");
    assert_eq!(post(&staff, &merge, json!({"from": home})).await.error_code(), "same_contact");
    assert_eq!(post(&staff, &split, json!({"member": work})).await.error_code(), "not_merged");
    for _ in 0..2 {
        post(&staff, &merge, json!({"id": "m", "from": work, "values": {"plan": "gold"}})).await.ok_json();
    }
    assert_eq!(post(&staff, &merge, json!({"from": work})).await.error_code(), "same_contact");

    let merged = get(&staff, &format!("/v1/contacts/{work}")).await;
    assert_eq!((&merged["contact_id"], &merged["attributes"]["plan"]), (&json!(home), &json!("gold")));
    assert_eq!(column(&merged["members"], "/contact_id"), [work.as_str()]);
    assert_eq!(column(&merged["identifiers"], "/value").len(), 2);
    let notes = format!("/v1/contacts/{home}/notes");
    assert_eq!(column(&get(&staff, &notes).await["notes"], "/text"), ["Prefers email"]);
    expect_history(&staff, &home, &[&chat.session]).await;
    assert_eq!(get(&staff, &format!("/v1/records/{}", chat.session)).await["contact_id"], home);

    for _ in 0..2 {
        post(&staff, &split, json!({"id": "s", "member": work})).await.ok_json();
    }
    assert_eq!(get(&staff, &format!("/v1/contacts/{home}")).await["attributes"]["plan"], "basic");
    assert_eq!(get(&staff, &notes).await["notes"], json!([]));
    expect_history(&staff, &home, &[]).await;
    expect_history(&staff, &work, &[&chat.session]).await;
}

#[tokio::test]
async fn contacts_that_share_an_identifier_are_suggested_as_duplicates() {
    let (node, staff) = start().await;
    let mut contacts = Vec::new();
    for address in ["mother@example.com", "son@example.com"] {
        let chat = customer(&node, "support", json!({"email": address, "phone": "+4930901820"})).await;
        contacts.push(contact_of(&staff, &chat.session).await);
    }
    let profile = get(&staff, &format!("/v1/contacts/{}", contacts[0])).await;
    assert_eq!(column(&profile["duplicates"], "/contact_id"), [contacts[1].as_str()]);
}

#[tokio::test]
async fn staff_move_an_open_or_archived_conversation_to_another_contact() {
    let (node, staff) = start().await;
    let right = create(&staff, "right@example.com", json!({})).await;
    let archived = customer(&node, "support", json!({"email": "wrong@example.com"})).await;
    let wrong = contact_of(&staff, &archived.session).await;
    finish(&staff, &archived, None).await;
    let open = customer(&node, "support", json!({})).await;
    expect_history(&staff, &open.session, &[&open.session]).await;
    let identify = |session: &str| format!("/v1/sessions/{session}/identify");
    for _ in 0..2 {
        post(&staff, &identify(&archived.session), json!({"id": "i", "contact_id": right})).await.ok_json();
        let body = json!({"id": "j", "identifiers": email("right@example.com")});
        assert_eq!(post(&staff, &identify(&open.session), body).await.ok_json()["contact_id"], right);
    }
    expect_history(&staff, &right, &[&open.session, &archived.session]).await;
    expect_history(&staff, &wrong, &[]).await;
    assert_eq!(get(&staff, &format!("/v1/records/{}", archived.session)).await["contact_id"], right);
    let events = get(&staff, &format!("/v1/sessions/{}/transcript", open.session)).await;
    assert_eq!(column(&events["events"], "/contact_id"), [right.as_str()]);

    let unknown = "00000000-0000-7000-8000-000000000000";
    for (body, code) in [
        (json!({}), "malformed_field"),
        (json!({"identifiers": []}), "malformed_field"),
        (json!({"contact_id": right, "identifiers": email("right@example.com")}), "malformed_field"),
        (json!({"contact_id": unknown}), "no_contact"),
    ] {
        assert_eq!(post(&staff, &identify(&open.session), body.clone()).await.error_code(), code, "{body}");
    }
}

#[tokio::test]
async fn notes_and_items_are_masked_and_stored_once() {
    let (node, staff) = start().await;
    let guest = customer(&node, "support", json!({})).await;
    expect_history(&staff, &guest.session, &[&guest.session]).await;
    let notes = format!("/v1/contacts/{}/notes", guest.session);
    for _ in 0..2 {
        post(&staff, &notes, json!({"id": "n", "text": format!("Paid with {CARD}")})).await.ok_json();
    }
    let stored = get(&staff, &notes).await;
    assert_eq!(column(&stored["notes"], "/author"), ["key:tests"]);
    assert!(!stored.to_string().contains(CARD), "{stored}");
    expect_history(&staff, &guest.session, &[&guest.session]).await;
    assert_eq!(post(&staff, &notes, json!({"text": " "})).await.error_code(), "malformed_field");
    assert_eq!(post(&staff, &notes, json!({"text": "x".repeat(4_097)})).await.error_code(), "too_large");
    let note = format!("{notes}/{}", column(&stored["notes"], "/note_id")[0]);
    for _ in 0..2 {
        assert_eq!(staff.request("DELETE", &note).send().await.status, 204);
    }
    assert_eq!(get(&staff, &notes).await["notes"], json!([]));

    let item = json!({"id": "call-1", "identifiers": email("cleo@example.com"), "kind": "call",
        "at": "2026-01-05T10:00:00Z", "title": "Billing", "text": CARD, "url": "https://pbx.example.com/1"});
    let written = post(&staff, "/v1/contacts/items", item.clone()).await.ok_json();
    assert_eq!(post(&staff, "/v1/contacts/items", item.clone()).await.ok_json(), written);
    let path = format!("/v1/contacts/{}/history", written["contact_id"].as_str().expect("an id"));
    let history = get(&staff, &path).await;
    assert_eq!(column(&history["entries"], "/item/title"), ["Billing"]);
    assert_eq!(history["entries"][0]["at"], "2026-01-05T10:00:00.000Z");
    assert!(!history.to_string().contains(CARD), "{history}");
    for (field, value) in
        [("url", "javascript:alert(1)"), ("at", "soon"), ("at", "9999-01-01"), ("unit", "other")]
    {
        let mut invalid = item.clone();
        invalid[field] = json!(value);
        let answer = post(&staff, "/v1/contacts/items", invalid).await;
        assert_eq!((answer.status, &answer.json()["field"]), (422, &json!(field)));
    }
}
