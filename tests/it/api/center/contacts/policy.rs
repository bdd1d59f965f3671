//! Access that a shared value, a filter, a typed identifier or a second role must not grant, and its audit.

use serde_json::{Value, json};

use super::{
    ADMIN_KEY, AUDIT_KEY, OTHER_KEY, center, column, contact_of, create, customer, email, expect_history,
    finish, get, post, start,
};
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Node, Socket};

const CHEAP_PASSWORD_HASH: &str = "$argon2id$v=19$m=8,t=1,p=1$pF1/ItL+OoA$yDqIFb9PzcqPlvZhtw7vpw";

async fn error_code(caller: &Agent, path: &str) -> String {
    caller.request("GET", path).send().await.error_code()
}

async fn listed_sessions(caller: &Agent, query: &str) -> Vec<String> {
    column(&get(caller, &format!("/v1/records?{query}")).await["records"], "/session")
}

async fn closed_chat(node: &Node, attributes: Value) -> String {
    let chat = customer(node, "sales", attributes).await;
    finish(&Agent::with_token(node, API_KEY), &chat, None).await;
    chat.session
}

async fn accepted_chat(node: &Node, attributes: Value) -> (Agent, String, Socket) {
    let ann = Agent::sign_in(node, "ann").await;
    let chat = customer(node, "support", attributes).await;
    let mut socket = ann.go_ready().await;
    ann.accept(&mut socket, &chat.session).await;
    (ann, chat.session, socket)
}

fn account(name: &str, roles: &str) -> String {
    format!(
        "[agent.{name}]\nnick = '{name}'\nunits = ['demo']\nroles = {roles}\npassword_hash = '{CHEAP_PASSWORD_HASH}'\n"
    )
}

#[tokio::test]
async fn a_value_that_identifies_nobody_opens_no_other_conversation() {
    let (node, _) = start().await;
    let shared =
        json!({"customer": "", "email": "none@example.com", "phone": "-", "mail": "c***@example.com"});
    let stranger = closed_chat(&node, shared.clone()).await;
    let (ann, own, _socket) = accepted_chat(&node, shared).await;
    for below in ["?", "/transcript?", "/statistics?", "/matches?q=cleo&"] {
        assert_eq!(
            error_code(&ann, &format!("/v1/records/{stranger}{below}through={own}")).await,
            "no_session"
        );
    }
    for filter in ["", "&contact.phone=-", "&contact.email=none@example.com"] {
        assert!(listed_sessions(&ann, &format!("through={own}{filter}")).await.is_empty(), "{filter}");
    }
}

#[tokio::test]
async fn filters_only_narrow_a_customers_history() {
    let (node, staff) = start().await;
    let person = |email: &str| json!({"email": email, "phone": "+4930901820", "country": "DE"});
    let earlier = closed_chat(&node, person("cleo@example.com")).await;
    closed_chat(&node, person("sister@example.com")).await;
    let (ann, own, _socket) = accepted_chat(&node, person("cleo@example.com")).await;
    expect_history(&staff, &contact_of(&staff, &own).await, &[&own, &earlier]).await;
    until("the index", || async { (listed_sessions(&staff, "channel=web").await.len() == 3).then_some(()) })
        .await;
    for filter in ["contact.country=DE", "contact.phone=%2B4930901820", "contact.country=DE&channel=web"] {
        assert_eq!(
            listed_sessions(&ann, &format!("through={own}&{filter}")).await,
            [earlier.as_str()],
            "{filter}"
        );
    }
    assert!(
        listed_sessions(&ann, &format!("through={own}&contact.email=sister@example.com")).await.is_empty()
    );
}

#[tokio::test]
async fn a_typed_identifier_opens_no_contact_of_another_unit() {
    let (node, staff) = start().await;
    let other = Agent::with_token(&node, OTHER_KEY);
    let identify = format!("/v1/sessions/{}/identify", customer(&node, "other", json!({})).await.session);
    let requests = [
        ("a@example.com", "/v1/contacts", json!({"identifiers": email("a@example.com")})),
        (
            "b@example.com",
            "/v1/contacts/items",
            json!({"identifiers": email("b@example.com"), "kind": "call", "title": "Call"}),
        ),
        ("c@example.com", identify.as_str(), json!({"identifiers": email("c@example.com")})),
        ("d@example.com", "/v1/sessions", json!({"service": "other", "contact": {"email": "d@example.com"}})),
    ];
    for (address, path, body) in requests {
        let ours = create(&staff, address, json!({"plan": "gold"})).await;
        if let Some(session) = post(&other, path, body).await.ok_json()["session"].as_str() {
            contact_of(&other, session).await;
        }
        assert_eq!(error_code(&other, &format!("/v1/contacts/{ours}")).await, "no_contact", "{path}");
        // Each unit's customers keep that unit's contact.
        let theirs = create(&other, address, json!({})).await;
        for (caller, service, contact) in [(&staff, "support", ours), (&other, "other", theirs)] {
            let chat = customer(&node, service, json!({"email": address})).await;
            assert_eq!(contact_of(caller, &chat.session).await, contact);
        }
    }
}

#[tokio::test]
async fn a_unit_that_reads_a_contact_finds_it_without_changing_it() {
    let (node, staff) = start().await;
    let audit = Agent::with_token(&node, AUDIT_KEY);
    let contact = create(&staff, "a@example.com", json!({})).await;
    assert_eq!(create(&audit, "a@example.com", json!({})).await, contact);
    assert_eq!(
        post(&audit, &format!("/v1/contacts/{contact}/notes"), json!({"text": "A"})).await.error_code(),
        "not_allowed"
    );
}

#[tokio::test]
async fn an_agent_learns_nothing_of_a_contact_by_creating_a_chat_with_its_address() {
    let keys = center().replace("roles = [\"admin\"]", "roles = [\"agent\"]");
    for plan in [NodePlan::new(), NodePlan::new().at_level_6()] {
        let node = plan.center(&keys).start().await;
        let staff = Agent::with_token(&node, API_KEY);
        let attributes = json!({"email": "cleo@example.com"});
        let (ann, earlier, _socket) = accepted_chat(&node, attributes.clone()).await;
        let path = format!("/v1/contacts/{}", contact_of(&staff, &earlier).await);
        staff
            .request("PATCH", &path)
            .header("if-match", "1")
            .json(&json!({"add_tags": ["vip"]}))
            .send()
            .await
            .ok_json();
        post(&ann, &format!("/v1/sessions/{earlier}/conclude"), json!({})).await.ok_json();
        until("the record", || async {
            listed_sessions(&staff, "state=closed").await.contains(&earlier).then_some(())
        })
        .await;

        let ben = Agent::sign_in(&node, "ben").await;
        let key = Agent::with_token(&node, ADMIN_KEY);
        for (creator, may_read) in [(&ben, false), (&key, false), (&staff, true)] {
            let body = json!({"service": "sales", "contact": attributes});
            let created = post(creator, "/v1/sessions", body).await.ok_json();
            let events = format!("/v1/sessions/{}/events", created["session"].as_str().expect("an id"));
            let link = until("the link", || async {
                let page = get(&staff, &events).await;
                page["events"].as_array()?.iter().find(|event| event["type"] == "identified").cloned()
            })
            .await;
            assert_eq!(
                (link.get("previous").is_some(), link["tags"] != json!([])),
                (may_read, may_read),
                "{link}"
            );
        }
    }
}

#[tokio::test]
async fn an_agent_who_finds_a_contact_adds_no_identifier_to_it() {
    let (node, staff) = start().await;
    let contact = create(&staff, "vera@example.com", json!({})).await;
    let both =
        json!([{"kind": "email", "value": "vera@example.com"}, {"kind": "phone", "value": "+4930901820"}]);
    for (caller, count) in [(&Agent::sign_in(&node, "ann").await, 1), (&staff, 2)] {
        assert_eq!(
            post(caller, "/v1/contacts", json!({"identifiers": both})).await.ok_json()["contact_id"],
            contact
        );
        let profile = get(&staff, &format!("/v1/contacts/{contact}")).await;
        assert_eq!(column(&profile["identifiers"], "/value").len(), count);
    }
}

#[tokio::test]
async fn the_role_admin_neither_reads_nor_enters_a_conversation() {
    let accounts = account("root", "['admin']") + &account("both", "['agent', 'admin']");
    let node = NodePlan::new().center(&(center() + &accounts)).start().await;
    let past = closed_chat(&node, json!({})).await;
    let open = customer(&node, "support", json!({})).await.session;
    let callers = [
        (Agent::with_token(&node, ADMIN_KEY), "no_session"),
        (Agent::sign_in(&node, "root").await, "no_session"),
        (Agent::sign_in(&node, "both").await, "not_in_session"),
    ];
    for (caller, error) in callers {
        for route in ["sessions", "records"] {
            assert_eq!(error_code(&caller, &format!("/v1/{route}/{past}/transcript")).await, error);
        }
        assert_eq!(error_code(&caller, &format!("/v1/sessions/{open}/events")).await, error);
        assert_eq!(post(&caller, &format!("/v1/sessions/{open}/invitations"), json!({})).await.status, 403);
    }
}

#[tokio::test]
async fn an_agent_key_reads_a_closed_conversation_only_if_it_acted_in_it() {
    let node =
        NodePlan::new().center(&center().replace("roles = [\"admin\"]", "roles = [\"agent\"]")).start().await;
    let key = Agent::with_token(&node, ADMIN_KEY);
    for (writes, error) in [(false, "no_session"), (true, "")] {
        let chat = customer(&node, "support", json!({})).await;
        get(&key, &format!("/v1/sessions/{}/transcript", chat.session)).await;
        if writes {
            post(&key, &format!("/v1/sessions/{}/messages", chat.session), json!({"text": "Hi"}))
                .await
                .ok_json();
        }
        finish(&Agent::with_token(&node, API_KEY), &chat, None).await;
        for route in ["sessions", "records"] {
            assert_eq!(error_code(&key, &format!("/v1/{route}/{}/transcript", chat.session)).await, error);
        }
    }
}

#[tokio::test]
async fn a_bot_cannot_search_contacts() {
    let node = NodePlan::new().center(&(center() + &account("robot", "['bot']"))).start().await;
    assert_eq!(error_code(&Agent::sign_in(&node, "robot").await, "/v1/contacts?q=cleo").await, "not_allowed");
}

#[tokio::test]
async fn an_agent_sees_no_attributes_of_a_duplicate() {
    let (node, staff) = start().await;
    let identifiers =
        json!([{"kind": "email", "value": "twin@example.com"}, {"kind": "phone", "value": "+4930901820"}]);
    post(&staff, "/v1/contacts", json!({"identifiers": identifiers, "attributes": {"plan": "gold"}}))
        .await
        .ok_json();
    let (ann, own, _socket) =
        accepted_chat(&node, json!({"email": "cleo@example.com", "phone": "+4930901820"})).await;
    let path = format!("/v1/contacts/{}?through={own}", contact_of(&staff, &own).await);
    assert_eq!(get(&staff, &path).await["duplicates"][0]["attributes"]["plan"], "gold");
    let duplicate = get(&ann, &path).await["duplicates"][0].clone();
    assert!(duplicate["identifiers"].is_array() && duplicate["attributes"].is_null(), "{duplicate}");
}

#[tokio::test]
async fn an_unknown_sign_in_name_is_not_logged() {
    let node = Node::start().await;
    let body = json!({"agent": "my-secret-password", "password": "x"});
    assert_eq!(
        http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await.status,
        401
    );
    let find = || node.log().lines().find(|line| line.contains("sign_in")).map(str::to_owned);
    let line = until("the audit line", || std::future::ready(find())).await;
    assert!(line.contains("anonymous") && !node.log().contains("my-secret-password"), "{line}");
}

#[tokio::test]
async fn every_read_of_a_conversation_is_audited() {
    let (node, staff) = start().await;
    let of_session =
        ["", "/channel", "/links", "/routing", "/block", "/files"].map(|it| format!("sessions/ID{it}"));
    let others = ["threads/ID", "records/ID/statistics", "responses?session=ID"].map(str::to_owned);
    let mut sessions = Vec::new();
    for route in of_session.iter().chain(&others) {
        let session = customer(&node, "support", json!({})).await.session;
        staff.request("GET", &format!("/v1/{}", route.replace("ID", &session))).send().await;
        sessions.push(session);
    }
    // Entries are stored in order, so this one is the last.
    let last = customer(&node, "support", json!({})).await.session;
    get(&staff, &format!("/v1/records/{last}")).await;
    let objects = until("the audit entries", || async {
        let objects = column(&get(&staff, "/v1/admin/audit?action=record_read").await["entries"], "/object");
        objects.contains(&last).then_some(objects)
    })
    .await;
    assert!(sessions.iter().all(|session| objects.contains(session)), "{sessions:?} in {objects:?}");
}
