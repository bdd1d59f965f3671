//! Conversations that an erasure leaves, or whose identifier becomes readable later, get a contact.

use serde_json::{Value, json};

use super::{admin, chat, erase, export_text, find, get, history, plan, post, string};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const PHONE: &str = "+4930901820";

async fn erasure_scope(node: &Node, contact: &str) -> Vec<String> {
    let preview = post(node, "/v1/admin/erasures?dry_run=true", json!({"contact_id": contact})).await;
    let listed = preview["conversations"].as_array().expect("conversations");
    sorted(listed.iter().map(|entry| string(&entry["session"])).collect())
}

fn sorted(mut sessions: Vec<String>) -> Vec<String> {
    sessions.sort();
    sessions
}

#[tokio::test]
async fn an_excluded_conversation_keeps_only_its_own_identifiers() {
    let node = plan().start().await;
    let typed = json!({"email": "erika@example.com", "phone": PHONE});
    let first = chat(&node, "Mia", Value::Null, typed.clone()).await;
    let erika = chat(&node, "Erika", Value::Null, json!({"email": "erika@example.com"})).await;
    let second = chat(&node, "Mia", Value::Null, typed).await;
    let third = chat(&node, "Mallory", Value::Null, json!({"email": "erika@example.com"})).await;
    let exclude = [&first.session, &second.session, &third.session];
    erase(&node, json!({"contact_id": erika.contact, "exclude": exclude})).await;

    assert!(find(&node, "q=erika@example.com").await.is_empty() && find(&node, "q=erika").await.is_empty());
    assert_eq!(history(&node, &find(&node, "q=mallory").await[0]).await, [third.session.as_str()]);
    let back = chat(&node, "Mia", Value::Null, json!({"phone": PHONE})).await;
    assert_eq!(get(&node, "/v1/admin/contacts?q=mia").await["contacts"][0]["contact_id"], back.contact);
    assert!(export_text(&node, &back.contact, &[]).await.contains(&first.session));
    assert_eq!(
        erasure_scope(&node, &back.contact).await,
        sorted(vec![first.session, second.session, back.session])
    );
    let erika = chat(&node, "Erika", Value::Null, json!({"email": "erika@example.com"})).await;
    assert_eq!(erasure_scope(&node, &erika.contact).await, [erika.session]);
}

#[tokio::test]
async fn conversations_that_began_during_a_hold_share_a_new_contact() {
    let node = plan().start().await;
    let harry = async || chat(&node, "Harry", Value::Null, json!({"email": "harry@example.com"})).await;
    let before = harry().await;
    let hold =
        post(&node, "/v1/admin/holds", json!({"contact_id": before.contact, "reference": "LIT-1"})).await;
    let body = json!({"contact_id": before.contact, "reference": "case", "confirmed_count": 1});
    let path = format!("/v1/admin/erasures/{}", string(&post(&node, "/v1/admin/erasures", body).await["id"]));
    until("the hold", || async { (get(&node, &path).await["status"] == "partial").then_some(()) }).await;
    let during = [harry().await.session, harry().await.session];
    let release = format!("/v1/admin/holds/{}", string(&hold["hold"]["id"]));
    assert!(admin(&node, "DELETE", &release).send().await.status < 300);
    until("the erasure", || async { (get(&node, &path).await["status"] == "complete").then_some(()) }).await;

    let found = find(&node, "email=harry@example.com").await;
    let back = harry().await;
    assert_eq!(found, [back.contact.as_str()]);
    assert_eq!(erasure_scope(&node, &back.contact).await, sorted([&during[..], &[back.session]].concat()));
}

#[tokio::test]
async fn a_new_phone_region_links_earlier_conversations_before_a_preview() {
    let node = plan().start().await;
    let body = json!({"service": "support", "nick": "Cora", "contact": {"phone": "030 901820"}});
    let national = Customer::create_with(&node, &body).await.session.clone();
    let known = chat(&node, "Cora", Value::Null, json!({"phone": "0049 30 901820"})).await;
    until("the record", || async {
        get(&node, "/v1/records").await.to_string().contains(&national).then_some(())
    })
    .await;
    let edits = json!({"edits": [{"section": "contacts", "set": {"phone_region": "DE"}}]});
    admin(&node, "POST", "/v1/admin/config/changes")
        .header("If-Match", "1")
        .json(&edits)
        .send()
        .await
        .ok_json();
    until("the backfill", || async {
        node.log().contains("the contact backfill has finished").then_some(())
    })
    .await;
    assert_eq!(erasure_scope(&node, &known.contact).await, sorted(vec![national, known.session]));
}
