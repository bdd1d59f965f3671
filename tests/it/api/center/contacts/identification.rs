//! How conversations are linked to contacts, and what flows, records and customers learn of it.

use serde_json::{Value, json};

use super::{IDENTITY_KEY, column, contact_of, customer, expect_history, finish, get, post, start};
use crate::support::customer::texts;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

fn identity(subject: &str) -> String {
    let key = jsonwebtoken::EncodingKey::from_secret(IDENTITY_KEY.as_bytes()).expect("a key");
    let claims = json!({"sub": subject, "exp": 9_999_999_999_u64});
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token")
}

async fn signed_in_customer(node: &Node, subject: &str, attributes: Value) -> Customer {
    let body = json!({"service": "portal", "identity": identity(subject), "contact": attributes});
    Customer::create_with(node, &body).await
}

async fn greeting(customer: &Customer) -> String {
    until("the greeting", || async { texts(&customer.events().await).into_iter().next() }).await
}

#[tokio::test]
async fn a_returning_customer_has_one_history_across_services_and_in_records() {
    let (node, staff) = start().await;
    let first = customer(&node, "support", json!({"email": "Cleo@Example.com", "phone": "030 901820"})).await;
    let contact = contact_of(&staff, &first.session).await;
    finish(&staff, &first, None).await;
    let second = customer(&node, "sales", json!({"phone": "+49 30 901820", "name": "Cleo Park"})).await;
    assert_eq!(contact_of(&staff, &second.session).await, contact);
    expect_history(&staff, &contact, &[&second.session, &first.session]).await;

    let history = format!("/v1/contacts/{contact}/history?limit=1");
    let page = get(&staff, &history).await;
    let next = get(&staff, &format!("{history}&cursor={}", page["cursor"].as_str().expect("more"))).await;
    assert_eq!(column(&next["entries"], "/record/session"), [first.session.as_str()]);
    assert_eq!(
        staff.request("GET", &format!("{history}&cursor=x")).send().await.error_code(),
        "malformed_query"
    );

    let profile = get(&staff, &format!("/v1/contacts/{contact}")).await;
    assert_eq!(profile["conversation_attributes"]["name"], "Cleo Park");
    for query in ["email=CLEO@example.com", "phone=+4930901820", "q=030+901820", "q=park", "q=cleo+park"] {
        let found = get(&staff, &format!("/v1/contacts?{query}")).await;
        assert_eq!(column(&found["contacts"], "/contact_id"), [contact.as_str()], "{query}");
    }
    let records = get(&staff, &format!("/v1/records?contact_id={contact}&service=support")).await;
    assert_eq!(column(&records["records"], "/session"), [first.session.as_str()]);
    assert_eq!(get(&staff, &format!("/v1/records/{}", first.session)).await["contact_id"], contact);
    let csv = staff.request("GET", &format!("/v1/records?contact_id={contact}&format=csv")).send().await.text;
    assert!(csv.contains(",messages,identity,contact,contact_id"), "{csv}");
    assert_eq!(csv.matches(&contact).count(), 2, "{csv}");
    assert_eq!(staff.request("GET", "/v1/records?contact_id=x").send().await.error_code(), "malformed_query");
}

#[tokio::test]
async fn anonymous_customers_never_share_a_contact() {
    let (node, staff) = start().await;
    for attributes in
        [json!({}), json!({"name": "Guest"}), json!({"email": "none@example.com", "phone": "n/a"})]
    {
        for _ in 0..2 {
            let guest = customer(&node, "support", attributes.clone()).await;
            finish(&staff, &guest, None).await;
            let record = get(&staff, &format!("/v1/records/{}", guest.session)).await;
            assert_eq!(record["contact_id"], guest.session);
            expect_history(&staff, &guest.session, &[&guest.session]).await;
        }
    }
}

#[tokio::test]
async fn a_flow_knows_a_verified_customer_and_reveals_nothing_for_a_typed_identifier() {
    let (node, staff) = start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let address = json!({"email": "cleo@example.com"});
    let first = signed_in_customer(&node, "cleo", address.clone()).await;
    let contact = contact_of(&staff, &first.session).await;
    ann.accept(&mut ann.go_ready().await, &first.session).await;
    finish(&staff, &first, Some(&ann)).await;
    assert_eq!(get(&staff, &format!("/v1/contacts/{contact}")).await["tags"], json!(["vip"]));
    until("the stored record", || async {
        let records = get(&staff, "/v1/records?state=closed").await;
        (records["records"][0]["last_agent"] == "ann").then_some(())
    })
    .await;

    let again = signed_in_customer(&node, "cleo", json!({})).await;
    assert_eq!(greeting(&again).await, format!("id={contact} agent=Ann tags=vip"));

    let stranger = customer(&node, "portal", address).await;
    assert_eq!(contact_of(&staff, &stranger.session).await, contact);
    assert_eq!(greeting(&stranger).await, "id= agent= tags=");
    let seen = format!("{:?} {}", stranger.events().await, stranger.request("GET", "").send().await.text);
    assert!(!seen.contains(&contact) && !seen.contains("identified"), "{seen}");
    let head = get(&staff, &format!("/v1/sessions/{}", stranger.session)).await["head"].clone();
    assert_eq!(head["contact_verified"], false);
}

#[tokio::test]
async fn a_flows_tag_reaches_the_contacts_other_open_conversation() {
    let service = format!(
        "[service.account]\nunit = 'demo'\nqueue = 'support'\nidentity_realm = 'portal'\n\
         identity_key = '{IDENTITY_KEY}'\n"
    );
    let node = NodePlan::new().center(&(super::center() + &service)).start().await;
    let staff = Agent::with_token(&node, API_KEY);
    let first =
        Customer::create_with(&node, &json!({"service": "account", "identity": identity("cleo")})).await;
    contact_of(&staff, &first.session).await;
    signed_in_customer(&node, "cleo", json!({})).await;
    until("the tag", || async {
        let events = get(&staff, &format!("/v1/sessions/{}/events", first.session)).await["events"].clone();
        events
            .as_array()?
            .iter()
            .any(|it| it["type"] == "identified" && it["tags"] == json!(["vip"]))
            .then_some(())
    })
    .await;
}

#[tokio::test]
async fn an_identifier_that_arrives_as_userdata_links_the_conversation() {
    let (node, staff) = start().await;
    let known = customer(&node, "support", json!({"email": "cleo@example.com"})).await;
    let contact = contact_of(&staff, &known.session).await;
    let late = customer(&node, "support", json!({"email": "not an address"})).await;
    let body = json!({"set": {"customer.email": "cleo@example.com"}});
    late.request("POST", "/data").json(&body).send().await.ok_json();
    assert_eq!(contact_of(&staff, &late.session).await, contact);
}

#[tokio::test]
async fn records_written_at_level_2_are_linked_after_the_migration() {
    let node = NodePlan::new().migrated_from_level_2().start().await;
    let staff = Agent::with_token(&node, API_KEY);
    until("the backfill", || async {
        node.log().contains("the contact backfill has finished").then_some(())
    })
    .await;

    let released = get(&staff, "/v1/records?contact.email=cora@example.com").await["records"][0].clone();
    let session = released["session"].as_str().expect("the release's conversation");
    assert_eq!(released["last_agent"], "ann");
    expect_history(&staff, &contact_of(&staff, session).await, &[session]).await;
}

#[tokio::test]
async fn crm_links_encode_their_values_and_are_omitted_without_one() {
    let (node, staff) = start().await;
    let links = |customer: &Customer| format!("/v1/sessions/{}/links", customer.session);
    let typed = customer(&node, "support", json!({"customer": "7/../a?b#c"})).await;
    let url = "https://crm.example.com/accounts/7%2F..%2Fa%3Fb%23c?from=support";
    let expected =
        json!({"links": [{"name": "account", "title": "Open in CRM", "url": url}], "verified": false});
    assert_eq!(get(&staff, &links(&typed)).await, expected);
    for attributes in [json!({}), json!({"customer": ".."})] {
        assert_eq!(
            get(&staff, &links(&customer(&node, "support", attributes).await)).await["links"],
            json!([])
        );
    }

    let guest = customer(&node, "support", json!({})).await;
    let body = json!({"identifiers": [{"kind": "customer", "value": "42"}]});
    post(&staff, &format!("/v1/sessions/{}/identify", guest.session), body).await.ok_json();
    let found = get(&staff, &links(&guest)).await;
    assert_eq!(found["links"][0]["url"], "https://crm.example.com/accounts/42?from=support");
    assert_eq!(found["verified"], true);
}

#[tokio::test]
async fn the_csv_has_the_address_that_a_flow_asked_for_until_it_is_redacted() {
    let flow = "[service.ask]\nunit = 'demo'\nqueue = 'support'\nflow = 'ask'\n\
                [[flow.ask]]\nstep = 'email'\nask = 'Your email?'\nsave = 'customer.email'\n\
                [[flow.ask]]\nstep = 'agent'\nqueue = 'support'\n";
    let node = NodePlan::new().center(&(super::center() + flow)).start().await;
    let staff = Agent::with_token(&node, API_KEY);
    let is_listed = async || {
        let csv = staff.request("GET", "/v1/records?format=csv").send().await.text;
        csv.contains(r#"""email"":""cleo@example.com"""#)
    };
    // The second conversation is linked before the answer, and is redacted while it is open.
    for (attributes, ends) in [(json!({}), true), (json!({"phone": "030 901820"}), false)] {
        let chat = customer(&node, "ask", attributes).await;
        greeting(&chat).await;
        let seq = chat.send("answer", "cleo@example.com").await.ok_json()["seq"].clone();
        if ends {
            finish(&staff, &chat, None).await;
        }
        until("the address", || async { is_listed().await.then_some(()) }).await;
        post(&staff, &format!("/v1/sessions/{}/messages/{seq}/redact", chat.session), json!({}))
            .await
            .ok_json();
        assert!(!is_listed().await);
    }
}
