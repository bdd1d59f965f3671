//! Who may read and change a contact: each role and another unit on each route.

use serde_json::{Value, json};

use super::{
    ADMIN_KEY, AUDIT_KEY, OTHER_KEY, center, column, contact_of, create, customer, email, expect_history,
    finish, get, post, start,
};
use crate::support::Agent;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;

type Route = (&'static str, String, Value);

fn read_routes(contact: &str) -> Vec<Route> {
    ["", "/history", "/notes"]
        .map(|subpath| ("GET", format!("/v1/contacts/{contact}{subpath}"), Value::Null))
        .into()
}

fn write_routes(contact: &str, other: &str) -> Vec<Route> {
    let path = |subpath: &str| format!("/v1/contacts/{contact}{subpath}");
    vec![
        ("PATCH", path(""), json!({"set": {"plan": "gold"}})),
        ("POST", path("/notes"), json!({"text": "A note"})),
        ("DELETE", path("/notes/0123456789abcdef0123456789abcdef"), Value::Null),
        ("POST", path("/merge"), json!({"from": other})),
        ("POST", path("/split"), json!({"member": other})),
    ]
}

/// Sends each request, and expects the error code, or success if it is empty.
async fn expect_on_routes(caller: &Agent, routes: &[Route], (query, version): (&str, &str), code: &str) {
    for (method, path, body) in routes {
        let request = caller.request(method, &format!("{path}{query}")).header("if-match", version);
        let response = if body.is_null() { request } else { request.json(body) }.send().await;
        assert_eq!(response.error_code(), code, "{method} {path}{query}: {}", response.text);
        assert_eq!(response.status < 300, code.is_empty(), "{method} {path}{query}");
    }
}

#[tokio::test]
async fn each_route_checks_the_role_and_the_unit() {
    let (node, staff) = start().await;
    let chat = customer(&node, "support", json!({"email": "cleo@example.com"})).await;
    let contact = contact_of(&staff, &chat.session).await;
    let second = create(&staff, "second@example.com", json!({})).await;
    let reads = read_routes(&contact);
    let writes = write_routes(&contact, &second);
    let plain = ("", "1");
    let of_session = [
        ("POST", format!("/v1/sessions/{}/identify", chat.session), json!({"contact_id": second})),
        ("GET", format!("/v1/sessions/{}/links", chat.session), Value::Null),
    ];
    let search = "/v1/contacts?email=cleo@example.com";
    let item = json!({"identifiers": email("cleo@example.com"), "kind": "call", "title": "Call"});
    let general = [
        ("POST", "/v1/contacts/items".to_owned(), item),
        ("POST", "/v1/contacts".to_owned(), json!({"identifiers": email("new@example.com")})),
        ("GET", search.to_owned(), Value::Null),
    ];
    let all = [&reads[..], &writes, &of_session, &general].concat();
    let [other, audit, admin, visitor] =
        [OTHER_KEY, AUDIT_KEY, ADMIN_KEY, &chat.token].map(|token| Agent::with_token(&node, token));
    expect_on_routes(&visitor, &all, plain, "token_bad").await;
    expect_on_routes(&admin, &all, plain, "not_allowed").await;

    expect_on_routes(&other, &[&reads[..], &writes].concat(), plain, "no_contact").await;
    expect_on_routes(&other, &self::read_routes(&chat.session), plain, "no_contact").await;
    expect_on_routes(&other, &of_session, plain, "no_session").await;
    assert_eq!(get(&other, search).await["contacts"], json!([]));
    assert_eq!(get(&other, &format!("/v1/records?contact_id={contact}")).await["records"], json!([]));

    expect_on_routes(&audit, &reads, plain, "").await;
    expect_on_routes(&audit, &writes, plain, "not_allowed").await;
    expect_on_routes(&audit, &of_session, plain, "no_session").await;
    let transcript = format!("/v1/records/{}/transcript", chat.session);
    get(&audit, &transcript).await;
    assert_eq!(other.request("GET", &transcript).send().await.error_code(), "no_session");

    let ann = Agent::sign_in(&node, "ann").await;
    expect_on_routes(&ann, &[&reads[..], &writes, &general[..1]].concat(), plain, "not_allowed").await;
    expect_on_routes(&ann, &of_session, plain, "not_in_session").await;
    expect_on_routes(&ann, &general[1..], plain, "").await;
    let found = get(&ann, search).await["contacts"][0].clone();
    assert_eq!((&found["contact_id"], &found["attributes"]), (&json!(contact), &Value::Null));
    for action in ["contact_read", "contact_search", "contact_edit", "contact_merge", "contact_identify"] {
        until(action, || std::future::ready(node.log().contains(action).then_some(()))).await;
    }
    assert!(!node.log().contains("cleo@example.com"));
}

#[tokio::test]
async fn through_covers_one_whole_contact_until_the_conversation_stops() {
    let (node, staff) = start().await;
    let earlier =
        customer(&node, "sales", json!({"email": "cleo@example.com", "phone": "+4930901820"})).await;
    let contact = contact_of(&staff, &earlier.session).await;
    finish(&staff, &earlier, None).await;
    let stranger = create(&staff, "stranger@example.com", json!({})).await;
    let duplicate = create(&staff, "duplicate@example.com", json!({})).await;
    let notes = format!("/v1/contacts/{contact}/notes");
    let note = post(&staff, &notes, json!({"text": "By a supervisor"})).await.ok_json()["note_id"].clone();
    let chat = customer(&node, "support", json!({"phone": "030 901820"})).await;
    assert_eq!(contact_of(&staff, &chat.session).await, contact);
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let mut socket = ann.go_ready().await;
    ann.accept(&mut socket, &chat.session).await;

    let query = format!("?through={}", chat.session);
    let version = ann.request("GET", &format!("/v1/contacts/{contact}{query}")).send().await.etag;
    let through = (query.as_str(), version.as_str());
    expect_on_routes(
        &ann,
        &[read_routes(&contact), write_routes(&contact, &duplicate)].concat(),
        through,
        "",
    )
    .await;
    expect_on_routes(
        &ann,
        &[read_routes(&stranger), write_routes(&stranger, &duplicate)].concat(),
        through,
        "not_allowed",
    )
    .await;
    expect_on_routes(&ben, &read_routes(&contact), through, "not_in_session").await;
    get(&ann, &format!("/v1/records/{}/transcript{query}", earlier.session)).await;
    let records = get(&ann, &format!("/v1/records{query}&contact_id={contact}")).await;
    assert_eq!(column(&records["records"], "/session"), [earlier.session.as_str()]);
    let foreign = ann.request("GET", &format!("/v1/records{query}&contact_id={stranger}")).send().await;
    assert_eq!(foreign.error_code(), "not_allowed");
    let delete =
        ann.request("DELETE", &format!("{notes}/{}{query}", note.as_str().expect("an id"))).send().await;
    assert_eq!(delete.error_code(), "not_allowed");

    let identify = format!("/v1/sessions/{}/identify", chat.session);
    post(&ann, &identify, json!({"contact_id": duplicate})).await.ok_json();
    expect_on_routes(&ann, &read_routes(&contact), through, "not_allowed").await;
    expect_on_routes(&ann, &read_routes(&duplicate), through, "").await;
    finish(&staff, &chat, Some(&ann)).await;
    expect_on_routes(&ann, &read_routes(&duplicate), through, "session_stopped").await;
}

#[tokio::test]
async fn a_shared_contact_shows_each_unit_only_its_own_history_and_notes() {
    let node = NodePlan::new().center(&(center() + "[privacy]\nseparate_units = false\n")).start().await;
    let staff = Agent::with_token(&node, API_KEY);
    let other = Agent::with_token(&node, OTHER_KEY);
    let ours = customer(&node, "support", json!({"email": "cleo@example.com", "order": "1"})).await;
    let contact = contact_of(&staff, &ours.session).await;
    let theirs = customer(&node, "other", json!({"email": "cleo@example.com", "order": "2"})).await;
    assert_eq!(contact_of(&other, &theirs.session).await, contact);
    let notes = format!("/v1/contacts/{contact}/notes");
    let note = post(&other, &notes, json!({"text": "Theirs"})).await.ok_json()["note_id"].clone();
    staff.request("DELETE", &format!("{notes}/{}", note.as_str().expect("an id"))).send().await;
    assert_eq!(get(&staff, &notes).await["notes"], json!([]));
    assert_eq!(column(&get(&other, &notes).await["notes"], "/text"), ["Theirs"]);
    expect_history(&staff, &contact, &[&ours.session]).await;
    expect_history(&other, &contact, &[&theirs.session]).await;
    assert_eq!(
        get(&staff, &format!("/v1/contacts/{contact}")).await["conversation_attributes"]["order"],
        "1"
    );
}
