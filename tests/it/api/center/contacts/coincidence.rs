//! Two people who happen to enter the same number get separate contacts, while a real customer number still
//! finds its contact.

use serde_json::{Value, json};

use super::search::{add_contact, found_contacts};
use super::{contact_of, start};
use crate::support::node::API_KEY;
use crate::support::{Agent, Customer, Node};

/// Starts a chat and returns its contact.
async fn chat_contact(node: &Node, nick: &str, attributes: Value) -> String {
    let body = json!({"service": "support", "nick": nick, "contact": attributes});
    contact_of(&Agent::with_token(node, API_KEY), &Customer::create_with(node, &body).await.session).await
}

#[tokio::test]
async fn a_short_number_does_not_outweigh_an_address() {
    let (node, _) = start().await;
    for number in ["123", "12345", "000000", "test", "1", "4711", "abc123", "112233"] {
        let visit = async |who: &str| {
            chat_contact(
                &node,
                "Guest",
                json!({"customer": number, "email": format!("{who}.{number}@example.com")}),
            )
            .await
        };
        let first = [visit("ida").await, visit("jo").await];
        assert_ne!(first[0], first[1], "{number}");
        assert_eq!([visit("ida").await, visit("jo").await], first, "{number}");
    }
}

#[tokio::test]
async fn a_number_alone_links_chats_only_if_a_coincidence_is_unlikely() {
    let (node, staff) = start().await;
    for (typed, joins_unnamed, joins_other_name) in [
        (json!({"customer": "123"}), false, false),
        (json!({"phone": "12345"}), false, false),
        (json!({"customer": "999", "phone": "0123456789"}), false, false),
        (json!({"customer": "K-7"}), true, false),
        (json!({"customer": "KD-20577"}), true, true),
    ] {
        let ida = chat_contact(&node, "Ida Lee", typed.clone()).await;
        for (nick, joins) in [("Guest", joins_unnamed), ("Jo", joins_other_name), ("ida", true)] {
            assert_eq!(chat_contact(&node, nick, typed.clone()).await == ida, joins, "{nick} types {typed}");
        }
    }
    assert_eq!(found_contacts(&staff, "/v1/contacts", "123").await.len(), 3);
}

#[tokio::test]
async fn a_distinctive_number_matches_unless_both_the_name_and_the_address_differ() {
    let (node, _) = start().await;
    let typed = |address: &str| json!({"customer": "KD-20577", "email": address});
    let ida = chat_contact(&node, "Ida", typed("ida@example.com")).await;
    assert_eq!(chat_contact(&node, "Ida", typed("ida@example.org")).await, ida);
    let jo = chat_contact(&node, "Jo", typed("jo@example.com")).await;
    assert_ne!(jo, ida);
    assert_eq!(chat_contact(&node, "Guest", typed("jo@example.com")).await, jo);
    assert_eq!(chat_contact(&node, "Guest", typed("ida@example.com")).await, ida);
}

#[tokio::test]
async fn an_entered_number_finds_its_owner_however_many_people_typed_it() {
    let (node, staff) = start().await;
    let mut strangers = Vec::new();
    for _ in 0..20 {
        strangers.push(chat_contact(&node, "Guest", json!({"customer": "123"})).await);
    }
    let kim = add_contact(&staff, "Kim", &[("customer", "123"), ("email", "kim@example.com")]).await;
    assert!(!strangers.contains(&kim));
    assert_eq!(add_contact(&staff, "Kim", &[("customer", "123")]).await, kim);
    assert_eq!(chat_contact(&node, "Guest", json!({"customer": "123"})).await, kim);
    assert_eq!(chat_contact(&node, "Kim", json!({"customer": "123", "email": "kim@example.org"})).await, kim);
    assert_ne!(chat_contact(&node, "Jo", json!({"customer": "123", "email": "jo@example.com"})).await, kim);
    assert_eq!(chat_contact(&node, "Kim", json!({"customer": "999", "email": "kim@example.com"})).await, kim);
}
