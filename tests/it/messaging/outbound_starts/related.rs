//! What forwards and replies take from the conversations that a timeline shows beside its own.

use serde_json::json;

use super::{Shop, act, session_of};
use crate::support::http::HttpResponse;

const CLEO: &str = "cleo@example.org";

impl Shop {
    /// Forwards the first message of `other` from `source`.
    async fn forward_related(&self, source: &str, other: &str) -> HttpResponse {
        let related =
            json!([{"session": other, "messages": [self.wait_for_event(other, "message").await["seq"]]}]);
        let forward = json!({"session": source, "messages": [], "related": related});
        self.start_email(&self.ann, "maker@example.org", "Please check", json!({"forward": forward})).await
    }
}

#[tokio::test]
async fn a_forward_includes_what_was_written_before_a_reopening_but_no_other_thread() {
    let shop = Shop::start("team").await;
    let (first, apart) =
        (shop.start_by_email("pass", CLEO, "Lid").await, shop.start_by_email("pass", CLEO, "Lamp").await);
    act(&shop.ann, &first, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&first, "closed").await;
    let reopened = shop.reopen(&first).await.2["session"].as_str().expect("an id").to_owned();
    let rejected = shop.forward_related(&reopened, &apart).await;
    assert_eq!(
        (rejected.status, rejected.error_code().as_str()),
        (422, "malformed_field"),
        "{}",
        rejected.text
    );
    let copy = session_of(&shop.forward_related(&reopened, &first).await);
    assert!(shop.wait_for_sent("Please check").await.contains("About Lid"));
    let covered = shop.erasure_scope(&json!({"session": first})).await;
    assert!(covered.contains_key(&copy), "an erasure reaches the forward: {covered:?}");
}

#[tokio::test]
async fn a_merge_adds_as_many_of_the_sources_tags_as_fit() {
    let names = Vec::from_iter(('a'..='q').map(String::from));
    let tables = Vec::from_iter(names.iter().map(|name| format!("[tag.{name}]\n")));
    let shop = Shop::start_with("team", &tables.concat()).await;
    let (source, target) =
        (shop.start_by_email("pass", CLEO, "Lid").await, shop.start_by_email("pass", CLEO, "Pot").await);
    act(&shop.ann, &target, "tags", json!({"add": names[..14]})).await;
    act(&shop.ann, &source, "tags", json!({"add": names[13..]})).await;
    shop.merge(&source, &target, json!({})).await.ok_json();
    assert_eq!(shop.get(&format!("/v1/inbox/{target}")).await["tags"], json!(names[..16]));
}

#[tokio::test]
async fn a_merge_moves_the_cc_and_only_the_same_sender_is_quoted() {
    let shop = Shop::start("team").await;
    let target = shop.start_by_email("pass", CLEO, "Lid").await;
    let same = shop.receive(CLEO, "Subject: Photo\r\nCc: jo@example.org", "About Photo").await;
    shop.wait_for_event(&same, "identified").await;
    let unverified = shop.start_by_email("none", CLEO, "Address").await;
    shop.merge(&same, &target, json!({})).await.ok_json();
    shop.merge(&unverified, &target, json!({"confirm": [CLEO]})).await.ok_json();
    act(&shop.ann, &target, "messages", json!({"text": "It is coming"})).await;
    let email = shop.wait_for_sent("It is coming").await;
    assert!(email.contains("Cc: jo@example.org") && email.contains("About Photo"), "{email}");
    assert!(!email.contains("About Address"), "{email}");
    assert!(!email.contains("About Lid"), "Jo was copied only on the source: {email}");

    let cc = ["jo@example.org", "kim@example.org"];
    act(&shop.ann, &target, "messages", json!({"text": "Kim will help", "cc": cc})).await;
    let email = shop.wait_for_sent("Kim will help").await;
    assert!(email.contains("It is coming") && !email.contains("About "), "Kim was never copied: {email}");

    act(&shop.ann, &target, "messages", json!({"text": "Only for you", "cc": []})).await;
    let email = shop.wait_for_sent("Only for you").await;
    assert_eq!(email.matches("> About ").count(), 1, "the third message of the quote: {email}");
}

#[tokio::test]
async fn a_reply_quotes_only_the_merged_conversations_that_had_its_cc() {
    let shop = Shop::start("team").await;
    let with_jo = async |subject: &str| {
        let headers = format!("Subject: {subject}\r\nCc: jo@example.org");
        let session = shop.receive(CLEO, &headers, &format!("About {subject}")).await;
        shop.wait_for_event(&session, "identified").await;
        session
    };
    let (last, middle) = (with_jo("Lid").await, shop.start_by_email("pass", CLEO, "Debt").await);
    shop.merge(&with_jo("Photo").await, &middle, json!({})).await.ok_json();
    shop.merge(&middle, &last, json!({})).await.ok_json();
    act(&shop.ann, &last, "messages", json!({"text": "It is coming"})).await;
    let email = shop.wait_for_sent("It is coming").await;
    let quoted = ["About Lid", "About Debt", "About Photo"].map(|text| email.contains(text));
    assert_eq!(quoted, [true, false, true], "{email}");
}

#[tokio::test]
async fn a_forward_includes_the_answer_to_another_and_is_erased_with_it() {
    let shop = Shop::start("team").await;
    let source = shop.start_by_email("pass", CLEO, "Lid").await;
    let asked = shop.wait_for_event(&source, "message").await["seq"].clone();
    let first = session_of(&shop.forward(&shop.ann, &source, &[&asked], "Please look").await);
    let headers = shop.reply_headers("Please look").await;
    shop.receive("maker@example.org", &headers, "It is repaired").await;
    let events = shop.events(&first).await;
    let answer = events.iter().find(|it| it["text"] == "It is repaired").expect("the answer");
    act(&shop.ann, &first, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&first, "closed").await;

    let related = json!([{"session": first, "messages": [answer["seq"]]}]);
    let more = json!({"forward": {"session": source, "messages": [asked], "related": related}});
    let second =
        session_of(&shop.start_email(&shop.ann, "carrier@example.org", "Please fetch it", more).await);
    let email = shop.wait_for_sent("Please fetch it").await;
    assert!(email.contains("About Lid") && email.contains("It is repaired"), "{email}");
    let covered = shop.erasure_scope(&json!({"session": first})).await;
    assert!(covered.contains_key(&second) && !covered.contains_key(&source), "{covered:?}");
}
