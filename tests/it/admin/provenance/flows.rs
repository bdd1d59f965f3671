//! What a signed identity or a channel address verifies, and which tags reach a flow.

use holdfast_provider_simulator::Kind;
use serde_json::{Value, json};

use super::{
    Chat, chat, find, get, identity_token, import, plan, post, previous_release_plan, string, tag,
    wait_for_link,
};
use crate::messaging::support::Harness;
use crate::support::http::http_request;
use crate::support::wait::until;
use crate::support::{Agent, Node};

const NO_AGENT_OR_TAGS: &str = "agent= tags=";

/// A chat in which Vera's address is typed.
async fn chat_as_vera(node: &Node, claims: Value) -> Chat {
    chat(node, "Guest", claims, json!({"email": "vera@example.com"})).await
}

#[tokio::test]
async fn a_signed_subject_is_verified_for_its_own_conversations_only() {
    let node = plan().start().await;
    import(&node, "v-1,Vera,vera@example.com,").await;
    let contact = find(&node, "customer=v-1").await.remove(0);
    tag(&node, &contact, None, "vip").await;
    let first =
        chat(&node, "Eve", json!({"sub": "eve"}), json!({"email": "vera@example.com", "mark": "yes"})).await;
    assert_eq!((&first.contact, &*first.greeting), (&contact, NO_AGENT_OR_TAGS));
    let ann = Agent::sign_in(&node, "ann").await;
    ann.accept(&mut ann.go_ready().await, &first.session).await;
    ann.request("POST", &format!("/v1/sessions/{}/conclude", first.session))
        .json(&json!({}))
        .send()
        .await
        .ok_json();
    until("the stored record", || async {
        (get(&node, "/v1/records?state=closed").await["records"][0]["last_agent"] == "ann").then_some(())
    })
    .await;

    let again = chat_as_vera(&node, json!({"sub": "eve"})).await;
    assert_eq!(again.greeting, "agent=Ann tags=returning");
    let link = wait_for_link(&node, &again.session).await;
    assert_eq!((&link["recognized"], &link["verified"]), (&json!(true), &json!(false)));
    assert_eq!(chat_as_vera(&node, Value::Null).await.greeting, NO_AGENT_OR_TAGS);
    let vera = chat_as_vera(&node, json!({"sub": "vera", "email": "Vera@example.com"})).await;
    assert_eq!((&vera.contact, &*vera.greeting), (&contact, "agent= tags=vip"));
}

#[tokio::test]
async fn only_a_verified_claim_opens_an_imported_profile() {
    let node = plan().start().await;
    import(&node, "4711,Vera,vera@example.com,").await;
    tag(&node, &find(&node, "customer=4711").await[0], None, "vip").await;
    for claims in [
        json!({"sub": "eve", "email": "vera@example.com", "email_verified": false}),
        json!({"sub": "4711", "email": ["vera@example.com"], "customer": "\u{0}"}),
    ] {
        assert_eq!(chat_as_vera(&node, claims).await.greeting, NO_AGENT_OR_TAGS);
    }
    for claims in [json!({"sub": "eve"}), json!({"sub": "eve", "email": "eve@example.com"})] {
        let body = json!({"service": "portal", "identity": identity_token(claims), "data": {"signed.customer": "4711"}});
        let response =
            http_request("POST", &format!("{}/v1/sessions", node.public_url())).json(&body).send().await;
        assert_eq!(response.error_code(), "wrong_namespace");
    }
    assert_eq!(
        chat_as_vera(&node, json!({"sub": "vera", "customer": 4711})).await.greeting,
        "agent= tags=vip"
    );
}

#[tokio::test]
async fn a_channel_address_opens_an_imported_number_but_not_a_typed_one() {
    let harness =
        Harness::builder(&[Kind::WhatsApp]).extra_toml(&super::previous_release_toml()).start().await;
    let node = &harness.node;
    let phones = [1, 2].map(|number| harness.phone(Kind::WhatsApp, number));
    let [own, typed] = phones.each_ref().map(|phone| format!("+{}", phone.address().trim_start_matches('+')));
    import(node, &format!("v-1,Vera,vera@example.com,{own}")).await;
    let stranger = chat(node, "Eve", Value::Null, json!({"email": "vera@example.com", "phone": typed})).await;
    for (phone, is_verified) in [(&phones[1], false), (&phones[0], true)] {
        phone.send_text("Hello").await;
        let link = wait_for_link(node, &harness.wait_session(phone).await).await;
        assert_eq!(string(&link["contact_id"]), stranger.contact);
        assert_eq!((link["verified"] == true, link["recognized"] == true), (is_verified, !is_verified));
    }
}

#[tokio::test]
async fn a_tag_that_may_describe_an_unverified_customer_reaches_no_other_flow() {
    let node = previous_release_plan().start().await;
    let eve = async || chat_as_vera(&node, json!({"sub": "eve"})).await;
    let contact = eve().await.contact;
    tag(&node, &contact, None, "partner").await;
    let vera = chat_as_vera(&node, Value::Null).await;
    tag(&node, &vera.contact, Some(&vera.session), "debtor").await;
    tag(&node, &vera.contact, None, "vip").await;
    assert_eq!(eve().await.greeting, "agent= tags=partner");

    // Staff find that both are the same person.
    post(&node, &format!("/v1/sessions/{}/identify", vera.session), json!({"contact_id": contact})).await;
    assert_eq!(eve().await.greeting, "agent= tags=debtor,partner,vip");
}

#[tokio::test]
async fn claims_open_nothing_unless_the_service_trusts_them() {
    let node = previous_release_plan().start().await;
    import(&node, "4711,Vera,vera@example.com,").await;
    tag(&node, &find(&node, "customer=4711").await[0], None, "vip").await;
    assert_eq!(
        chat_as_vera(&node, json!({"sub": "eve", "email": "vera@example.com"})).await.greeting,
        NO_AGENT_OR_TAGS
    );
}

#[tokio::test]
async fn a_customer_who_signs_in_after_an_anonymous_chat_gets_their_own_tags() {
    let node = previous_release_plan().start().await;
    chat_as_vera(&node, Value::Null).await;
    let first = chat_as_vera(&node, json!({"sub": "vera"})).await;
    tag(&node, &first.contact, Some(&first.session), "vip").await;
    assert_eq!(chat_as_vera(&node, json!({"sub": "vera"})).await.greeting, "agent= tags=vip");
}
