//! When units share a contact, and what a unit that only reads one can do.

use serde_json::{Value, json};

use super::search::found_contacts;
use super::{
    ADMIN_KEY, AUDIT_KEY, IDENTITY_KEY, OTHER_KEY, center, contact_of, create, customer, expect_history,
    finish, get, post,
};
use crate::admin::privacy::{request_erasure, wait_for_status};
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const SERVICES: &str = r#"
[queue.audit]
unit = "audit"

[service.audit]
unit = "audit"
queue = "audit"
async = true
reopen_within = "1h"

[service.other-portal]
unit = "other"
queue = "other"
identity_realm = "portal"
"#;

fn configuration() -> String {
    format!("{}{SERVICES}identity_key = \"{IDENTITY_KEY}\"\n", center())
}

fn supervisors(node: &Node) -> [Agent; 3] {
    [API_KEY, OTHER_KEY, AUDIT_KEY].map(|key| Agent::with_token(node, key))
}

async fn patch(caller: &Agent, contact: &str, body: Value) -> String {
    let path = format!("/v1/contacts/{contact}");
    let version = get(caller, &path).await["version"].to_string();
    caller.request("PATCH", &path).header("if-match", &version).json(&body).send().await.error_code()
}

fn token(mut claims: Value) -> String {
    claims["exp"] = json!(9_999_999_999_u64);
    let key = jsonwebtoken::EncodingKey::from_secret(IDENTITY_KEY.as_bytes()).expect("a key");
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token")
}

async fn signed_in_customer(node: &Node, service: &str, subject: &str, address: &str) -> Customer {
    let token = token(json!({"sub": subject}));
    Customer::create_with(
        node,
        &json!({"service": service, "identity": token, "contact": {"email": address}}),
    )
    .await
}

#[tokio::test]
async fn an_address_that_a_customer_types_shows_nothing_that_another_unit_stored() {
    for plan in [NodePlan::new(), NodePlan::new().at_level_6()] {
        let node = plan.center(&configuration()).start().await;
        let [staff, other, _] = supervisors(&node);
        let edits = [
            json!({"set": {"plan": "gold"}}),
            json!({"add_tags": ["vip"]}),
            json!({"add_identifiers": [{"kind": "phone", "value": "+4930901820"}]}),
        ];
        for (index, edit) in edits.into_iter().enumerate() {
            let typed = json!({"email": format!("cleo{index}@example.com")});
            let ours = contact_of(&staff, &customer(&node, "support", typed.clone()).await.session).await;
            assert_eq!(patch(&staff, &ours, edit).await, "");
            let theirs = contact_of(&other, &customer(&node, "other", typed.clone()).await.session).await;
            assert_eq!(
                other.request("GET", &format!("/v1/contacts/{ours}")).send().await.error_code(),
                "no_contact"
            );
            for (caller, service, contact) in [(&staff, "support", ours), (&other, "other", theirs)] {
                assert_eq!(
                    contact_of(caller, &customer(&node, service, typed.clone()).await.session).await,
                    contact
                );
            }
        }
    }
}

#[tokio::test]
async fn separate_units_share_a_contact_only_by_a_common_realm_or_by_reads() {
    let node = NodePlan::new().center(&configuration()).start().await;
    let [staff, other, audit] = supervisors(&node);
    let typed = json!({"email": "cleo@example.com"});
    let first = json!({"email": "ida@example.com"});
    let theirs = contact_of(&other, &customer(&node, "other", first.clone()).await.session).await;
    assert_ne!(contact_of(&staff, &customer(&node, "support", first).await.session).await, theirs);
    let ours = contact_of(&staff, &customer(&node, "support", typed.clone()).await.session).await;
    assert_ne!(contact_of(&other, &customer(&node, "other", typed.clone()).await.session).await, ours);
    assert_eq!(patch(&staff, &ours, json!({"set": {"plan": "gold"}})).await, "");
    assert_eq!(contact_of(&audit, &customer(&node, "audit", typed).await.session).await, ours);

    let vera =
        contact_of(&staff, &signed_in_customer(&node, "portal", "vera", "vera@example.com").await.session)
            .await;
    for (subject, is_shared) in [("eve", false), ("vera", true)] {
        let chat = signed_in_customer(&node, "other-portal", subject, "vera@example.com").await;
        assert_eq!(contact_of(&other, &chat.session).await == vera, is_shared, "{subject}");
    }
}

#[tokio::test]
async fn a_contact_that_units_shared_before_level_7_is_still_found_and_erased() {
    let at_level = |level: u32| format!("{}[storage]\nlevel = {level}\n", configuration());
    let node = NodePlan::new().at_level_6().center(&at_level(6)).start().await;
    let [staff, other, _] = supervisors(&node);
    let contacts = async |address: &str| {
        let typed = json!({"email": address});
        let ours = contact_of(&staff, &customer(&node, "support", typed.clone()).await.session).await;
        (ours, contact_of(&other, &customer(&node, "other", typed).await.session).await)
    };
    let (shared, same) = contacts("cleo@example.com").await;
    assert_eq!(shared, same);

    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config")
        .header("if-match", &version)
        .text(at_level(7))
        .send()
        .await
        .ok_json();
    let (ours, theirs) = contacts("ida@example.com").await;
    assert_ne!(ours, theirs);
    assert_eq!(contacts("cleo@example.com").await, (shared.clone(), shared.clone()));
    for caller in [&staff, &other] {
        assert_eq!(found_contacts(caller, "/v1/contacts", "cleo@example.com").await, [shared.as_str()]);
    }
    let request = request_erasure(&node, json!({"contact_id": shared})).await;
    wait_for_status(&node, &request, "complete").await;
    for caller in [&staff, &other] {
        assert!(found_contacts(caller, "/v1/contacts", "cleo@example.com").await.is_empty());
    }
}

#[tokio::test]
async fn a_link_does_not_let_a_unit_change_a_contact_that_it_only_reads() {
    let node = NodePlan::new().center(&configuration()).start().await;
    let [staff, _, audit] = supervisors(&node);
    let contact = create(&staff, "a@example.com", json!({})).await;
    let path = format!("/v1/contacts/{contact}");
    let before = get(&staff, &path).await;
    let chat = customer(&node, "audit", json!({"email": "b@example.com"})).await;
    contact_of(&audit, &chat.session).await;
    post(&audit, &format!("/v1/sessions/{}/identify", chat.session), json!({"contact_id": contact}))
        .await
        .ok_json();
    expect_history(&audit, &contact, &[&chat.session]).await;
    assert_eq!(patch(&audit, &contact, json!({"set": {"plan": "free"}})).await, "not_allowed");

    finish(&audit, &chat, None).await;
    let reopened = chat.request("POST", "/reopen").send().await.ok_json();
    expect_history(&audit, &contact, &[reopened["session"].as_str().expect("an id"), &chat.session]).await;
    assert_eq!(patch(&audit, &contact, json!({"set": {"plan": "free"}})).await, "not_allowed");
    assert_eq!(get(&staff, &path).await, before);
}

#[tokio::test]
async fn a_customer_number_alone_shares_no_contact_between_units() {
    let node = NodePlan::new().center(&(configuration() + "identity_claims = true\n")).start().await;
    let [staff, other, _] = supervisors(&node);
    let typed = json!({"customer": "KD-20577"});
    let ours = contact_of(&staff, &customer(&node, "support", typed.clone()).await.session).await;
    assert_ne!(contact_of(&other, &customer(&node, "other", typed).await.session).await, ours);

    let alma = super::search::add_contact(&staff, "Alma", &[("customer", "KD-31688")]).await;
    let identity = token(json!({"sub": "berta", "customer": "KD-31688"}));
    let berta = Customer::create_with(&node, &json!({"service": "other-portal", "identity": identity})).await;
    assert_ne!(contact_of(&other, &berta.session).await, alma);
}

#[tokio::test]
async fn a_signed_in_customer_is_found_by_subject_and_by_a_confirmed_address() {
    let text = configuration().replace("[service.portal]", "[service.portal]\nidentity_claims = true");
    let node = NodePlan::new().center(&text).start().await;
    let ([staff, other, _], admin) = (supervisors(&node), Agent::with_token(&node, ADMIN_KEY));
    let mut contacts = Vec::new();
    for claims in [
        json!({"sub": "auth0|Ab81", "email": "cora@example.com"}),
        json!({"sub": "auth0|ab81", "email": "cora@example.com", "email_verified": false}),
    ] {
        let body = json!({"service": "portal", "identity": token(claims)});
        contacts.push(contact_of(&staff, &Customer::create_with(&node, &body).await.session).await);
    }
    assert_ne!(contacts[0], contacts[1]);
    for (term, index) in [("cora@example.com", 0), ("auth0|Ab81", 0), ("auth0|ab81", 1)] {
        assert_eq!(found_contacts(&staff, "/v1/contacts", term).await, [contacts[index].as_str()], "{term}");
        assert_eq!(
            found_contacts(&admin, "/v1/admin/contacts", term).await,
            [contacts[index].as_str()],
            "{term}"
        );
        assert!(found_contacts(&other, "/v1/contacts", term).await.is_empty(), "{term}");
    }
}

#[tokio::test]
async fn only_the_privacy_search_finds_the_claims_that_a_service_does_not_trust() {
    let node = NodePlan::new().center(&configuration()).start().await;
    let ([staff, ..], admin) = (supervisors(&node), Agent::with_token(&node, ADMIN_KEY));
    let claims = json!({
        "sub": "u-81", "email": "Cora@example.com", "phone_number": "+4915123456789", "customer": "KD-77",
    });
    let unconfirmed = json!({"sub": "u-82", "email": "cora@example.com", "email_verified": false});
    let mut contacts = Vec::new();
    for claims in [claims, unconfirmed] {
        let body = json!({"service": "portal", "identity": token(claims)});
        contacts.push(contact_of(&staff, &Customer::create_with(&node, &body).await.session).await);
    }
    for term in ["cora@example.com", "+4915123456789", "KD-77"] {
        let search = || async {
            Some(found_contacts(&admin, "/v1/admin/contacts", term).await).filter(|it| !it.is_empty())
        };
        assert_eq!(until(term, search).await, [contacts[0].as_str()], "{term}");
        assert!(found_contacts(&staff, "/v1/contacts", term).await.is_empty(), "{term}");
    }
}

#[tokio::test]
async fn the_privacy_search_finds_the_contacts_of_a_removed_unit() {
    let old =
        "[unit.old]\ntitle = 'Old'\n[queue.old]\nunit = 'old'\n[service.old]\nunit = 'old'\nqueue = 'old'\n";
    let node = NodePlan::new().center(&(center() + old)).start().await;
    let admin = Agent::with_token(&node, ADMIN_KEY);
    customer(&node, "old", json!({"email": "ida@example.com"})).await;
    let search = async |term: &str| found_contacts(&admin, "/v1/admin/contacts", term).await;
    let contacts =
        until("the contact", || async { Some(search("ida@example.com").await).filter(|it| !it.is_empty()) })
            .await;
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    node.ops_request("PUT", "/v1/config").header("if-match", &version).text(center()).send().await.ok_json();
    assert_eq!(search("ida@example.com").await, contacts);
}
