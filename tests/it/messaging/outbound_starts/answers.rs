//! The answers to a forward: they wake its source, and are erased with it, for any sender.

use std::future::ready;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::{Shop, act, session_of};
use crate::admin::support::admin;
use crate::support::wait::until;

const MAKER: &str = "maker@example.org";

/// An email and its forward. With Cc, the reply token verifies nobody.
async fn forwarded_email(shop: &Shop) -> (String, String) {
    let source = shop.receive("cleo@example.org", "Subject: Lid", "The lid is broken").await;
    let forward =
        json!({"session": source, "messages": [shop.wait_for_event(&source, "message").await["seq"]]});
    let more = json!({"subject": "Fwd: Lid", "cc": ["buyer@example.org"], "forward": forward});
    let copy = session_of(&shop.start_email(&shop.ann, MAKER, "Please look", more).await);
    (source, copy)
}

/// Answers over a second later, because a mailbox dates an email in seconds, and one from before an erasure
/// counts as a redelivery.
async fn answer_with_quote(shop: &Shop, headers: &str) {
    let due = Timestamp::now().as_millisecond() + 1_000;
    until("the next second", || ready((Timestamp::now().as_millisecond() > due).then_some(()))).await;
    shop.deliver("pass", MAKER, headers, "Sent\n\nOn Monday, Ann wrote:\n> The lid is broken").await;
}

#[tokio::test]
async fn an_answer_keeps_its_quote_if_the_conversation_is_past_its_retention() {
    let service =
        "[service.brief]\nunit = 'demo'\nqueue = 'support'\nasync = true\ninbox = true\nkeep = '1s'\n";
    let shop = Shop::start_with("brief", service).await;
    let session =
        session_of(&shop.start_email(&shop.ann, MAKER, "Please look", json!({"subject": "Lid"})).await);
    let headers = shop.reply_headers("Please look").await;
    act(&shop.ann, &session, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&session, "closed").await;
    super::removal::wait_for_next_second().await;
    shop.erase(json!({"session": session}), 1).await;
    answer_with_quote(&shop, &headers).await;
    shop.session_with("> The lid is broken").await;
}

#[tokio::test]
async fn every_answer_to_a_forward_is_erased_with_its_source() {
    let shop = Shop::start("team").await;
    let (source, copy) = forwarded_email(&shop).await;
    let headers = shop.reply_headers("Please look").await;
    let mut answers = Vec::new();
    let senders = [("none", MAKER), ("fail", MAKER), ("pass", "colleague@example.org")];
    for (number, (dmarc, from)) in senders.into_iter().cycle().take(6).enumerate() {
        // The first three find the forward open.
        if number >= 3 {
            let open = answers.last().unwrap_or(&copy);
            act(&shop.ann, open, "conclude", json!({"dismiss": true})).await;
        }
        answers.push(shop.receive_with(dmarc, from, &headers, &format!("Cleo gets lid {number}")).await);
    }
    let target = json!({"contact_id": shop.wait_for_event(&source, "identified").await["contact_id"]});
    let covered = shop.erasure_scope(&target).await;
    assert!(answers.iter().all(|answer| covered.contains_key(answer)), "{answers:?} in {covered:?}");
    let last = answers.last().expect("an answer");
    for session in [&copy, last] {
        assert_eq!(shop.wait_for_event(session, "created").await["forwarded_from"], source);
    }
    assert_eq!(shop.get(&format!("/v1/sessions/{last}/channel")).await["address"], MAKER);
    assert!(shop.get(&format!("/v1/sessions/{last}")).await["waiting_since"].is_string());
    shop.erase(target, covered.len()).await;
    for answer in &answers {
        assert_eq!(
            admin(&shop.node, "GET", &format!("/v1/records/{answer}/transcript")).send().await.status,
            410
        );
    }
    answer_with_quote(&shop, &headers).await;
    shop.session_with("Sent\n[Quote of an erased conversation removed]").await;
}

#[tokio::test]
async fn an_answer_wakes_the_open_conversation_of_the_source() {
    let shop = Shop::start("team").await;
    let (source, copy) = forwarded_email(&shop).await;
    let wakes = async |session: &str, text: &str| {
        act(&shop.ann, session, "park", json!({})).await;
        assert_eq!(shop.answer(MAKER, "Please look", text).await, copy);
        let is_link =
            |event: &Value| event["relation"] == "forward_answered" && event["linked_session"] == copy;
        until("the link", || async { shop.events(session).await.into_iter().find(is_link) }).await;
        let inbox = &shop.get(&format!("/v1/sessions/{session}")).await["head"]["inbox"];
        assert!(inbox["state"] == "open" && inbox["unread"] == true, "{inbox}");
    };
    wakes(&source, "We will replace it").await;
    assert!(shop.get(&format!("/v1/sessions/{copy}")).await["waiting_since"].is_string());
    act(&shop.ann, &source, "conclude", json!({"dismiss": true})).await;
    let next = shop.receive("cleo@example.org", "Subject: Lid", "Any news").await;
    wakes(&next, "It has shipped").await;
    act(&shop.ann, &copy, "conclude", json!({"undoable": true})).await;
    assert_eq!(shop.wait_for_event(&copy, "completing").await["outcome"], "dismissed");
}

#[tokio::test]
async fn an_answer_is_acknowledged_after_the_source_has_closed() {
    let shop = Shop::start("team").await;
    let (source, copy) = forwarded_email(&shop).await;
    act(&shop.ann, &source, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&source, "closed").await;
    assert_eq!(shop.answer(MAKER, "Please look", "We will replace it").await, copy);
    // An email that is not acknowledged holds up the later ones of its sender.
    assert_eq!(shop.answer(MAKER, "Please look", "It has shipped").await, copy);
}
