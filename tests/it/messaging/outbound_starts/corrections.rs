//! Undo, merging two emails, reopening without a message, and notes and tags after the end.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Shop, act, post, session_of};
use crate::admin::access_export::{export, text_of_files};
use crate::admin::support::{admin, audit_entries};
use crate::support::Agent;
use crate::support::http::HttpResponse;
use crate::support::wait::until;

const CLEO: &str = "cleo@example.org";

impl Shop {
    /// Delivers an email that starts a conversation, and waits until that has its contact.
    pub(super) async fn start_by_email(&self, dmarc: &str, from: &str, subject: &str) -> String {
        let session =
            self.receive_with(dmarc, from, &format!("Subject: {subject}"), &format!("About {subject}")).await;
        self.wait_for_event(&session, "identified").await;
        session
    }

    async fn status(&self, session: &str) -> Value {
        self.get(&format!("/v1/sessions/{session}")).await
    }

    pub(super) async fn merge(&self, source: &str, target: &str, mut more: Value) -> HttpResponse {
        more["into"] = json!(target);
        if more["after"].is_null() {
            more["after"] = self.status(source).await["seq"].clone();
        }
        post(&self.ann, &format!("/v1/sessions/{source}/merge"), more).await
    }

    pub(super) async fn reopen(&self, session: &str) -> (u16, String, Value) {
        let request = self.ann.request("POST", &format!("/v1/records/{session}/reopen"));
        let (status, headers, body) = request.json(&json!({})).send_raw().await;
        let location = headers.get("location").and_then(|it| it.to_str().ok()).unwrap_or_default();
        (status, location.replace("/v1/sessions/", ""), serde_json::from_slice(&body).expect("JSON"))
    }
}

#[track_caller]
fn assert_rejected(response: &HttpResponse, status: u16, code: &str) {
    assert_eq!((response.status, response.error_code().as_str()), (status, code), "{}", response.text);
}

#[tokio::test]
async fn an_undo_cancels_only_the_email_that_was_sent_with_the_completion() {
    let shop = Shop::start_with_delay("team", "", "1m").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    let undo = async |id: &str| {
        act(&shop.ann, &session, "pull", json!({"id": id})).await;
        let events = shop.events(&session).await;
        let canceled = events.iter().filter(|it| it["type"] == "message_deleted");
        canceled.map(|it| it["of"].clone()).collect::<Vec<_>>()
    };
    let before = shop.status(&session).await["seq"].clone();
    let separate = act(&shop.ann, &session, "messages", json!({"text": "It is in stock"})).await;
    act(&shop.ann, &session, "conclude", json!({"undoable": true, "after": before})).await;
    assert!(undo("plain").await.is_empty());

    let reply = act(&shop.ann, &session, "messages", json!({"text": "It ships today"})).await;
    let complete = json!({"undoable": true, "with_reply": true, "after": separate["seq"]});
    act(&shop.ann, &session, "conclude", complete).await;
    for _retry in 0..2 {
        assert_eq!(undo("with-reply").await, [reply["seq"].clone()]);
    }
    assert_eq!(shop.status(&session).await["head"]["inbox"]["state"], "open");
}

#[tokio::test]
async fn a_merge_moves_the_wait_and_the_later_email_to_the_target() {
    let shop = Shop::start("rated").await;
    let source = shop.start_by_email("pass", CLEO, "Lid").await;
    let target = shop.start_by_email("pass", CLEO, "Pot").await;
    let before = shop.status(&source).await;
    assert_eq!(before["head"]["subject"], "Lid");
    shop.start_by_email("pass", "kim@example.org", "Cup").await;
    let path = format!("/v1/inbox?contact_of={source}");
    let candidates = until("the target", || async {
        let page = shop.ann.request("GET", &path).send().await.ok_json();
        page["entries"].as_array().filter(|entries| !entries.is_empty()).cloned()
    })
    .await;
    assert_eq!((candidates.len(), &candidates[0]["session"]), (1, &json!(target)));
    let request = json!({"id": "m1", "after": before["seq"]});
    assert_eq!(shop.merge(&source, &target, request.clone()).await.ok_json()["repeated"], false);
    let record = shop.wait_for_state(&source, "closed").await;
    assert_eq!(shop.merge(&source, &target, request).await.ok_json()["repeated"], true);
    assert_eq!(record["merged_into"], target);
    assert_eq!(shop.status(&target).await["head"]["inbox"]["waiting_since"], before["waiting_since"]);
    assert_eq!(shop.get("/v1/follow-ups").await["count"], 0);
    assert!(!Value::from(shop.events(&source).await).to_string().contains("rate this"));
    assert!(
        Value::from(audit_entries(&shop.node, "action=record_merge").await).to_string().contains(&target)
    );

    assert_eq!(shop.receive(CLEO, "Subject: Re: Lid", "It is the red lid").await, target);
    let (status, location, problem) = shop.reopen(&source).await;
    assert_eq!((status, location, &problem["code"]), (409, target.clone(), &json!("session_open")));
    act(&shop.ann, &target, "conclude", json!({"dismiss": true})).await;
    let next = shop.receive(CLEO, "Subject: Re: Lid", "Any news").await;
    assert_eq!(shop.status(&next).await["head"]["thread"], target);
}

#[tokio::test]
async fn an_invalid_merge_changes_neither_conversation() {
    let shop = Shop::start("team").await;
    let source = shop.start_by_email("pass", CLEO, "Lid").await;
    let target = shop.start_by_email("pass", CLEO, "Pot").await;
    let closed = shop.start_by_email("pass", CLEO, "Pan").await;
    let stranger = shop.start_by_email("pass", "kim@example.org", "Cup").await;
    act(&shop.ann, &closed, "conclude", json!({})).await;
    let (chat, seq) = shop.accepted_chat("Cleo", "Hello").await;
    let forward = session_of(&shop.forward(&shop.ann, &chat.session, &[&seq], "Look").await);
    let cases = [
        (&source, json!({}), 422, "malformed_field"),
        (&chat.session, json!({}), 422, "malformed_field"),
        (&"nonsense".to_owned(), json!({}), 422, "malformed_field"),
        (&closed, json!({}), 409, "already_closed"),
        (&stranger, json!({"confirm": [CLEO, "kim@example.org"]}), 409, "different_customer"),
        (&target, json!({"after": 1}), 409, "unread_messages"),
    ];
    for (into, more, status, code) in cases {
        assert_rejected(&shop.merge(&source, into, more).await, status, code);
    }
    assert_rejected(&shop.merge(&closed, &target, json!({})).await, 409, "already_closed");
    assert_rejected(&shop.merge(&forward, &target, json!({})).await, 422, "malformed_field");
    for session in [&source, &target, &stranger] {
        assert!(shop.events(session).await.iter().all(|it| it["type"] != "linked" && it["type"] != "closed"));
    }
}

#[tokio::test]
async fn another_address_needs_a_confirmation_and_never_gets_the_replies() {
    const WORK: &str = "cleo.work@example.org";
    let shop = Shop::start("team").await;
    let target = shop.start_by_email("pass", CLEO, "Pot").await;
    let sue = Agent::sign_in(&shop.node, "sue").await;
    let contact = json!({"contact_id": shop.wait_for_event(&target, "identified").await["contact_id"]});
    for (dmarc, from, subject) in [("none", CLEO, "Lid"), ("pass", WORK, "Pan")] {
        let source = shop.start_by_email(dmarc, from, subject).await;
        act(&sue, &source, "identify", contact.clone()).await;
        assert_rejected(&shop.merge(&source, &target, json!({})).await, 409, "different_customer");
        shop.merge(&source, &target, json!({"confirm": [from, CLEO]})).await.ok_json();
        act(&shop.ann, &target, "messages", json!({"text": "It ships today"})).await;
        assert!(shop.status(&target).await["waiting_since"].is_null());
        let headers = format!("Subject: Re: {subject}");
        let text = format!("Send the {subject} elsewhere");
        assert_eq!(shop.receive_with(dmarc, from, &headers, &text).await, target);
        let events = shop.events(&target).await;
        assert!(events.iter().any(|it| it["type"] == "note" && it.to_string().contains(&text)));
        assert!(shop.status(&target).await["waiting_since"].is_string());
        assert_eq!(shop.get(&format!("/v1/sessions/{target}/channel")).await["address"], CLEO);
    }
}

#[tokio::test]
async fn holds_exports_and_erasures_follow_a_merge() {
    let shop = Shop::start("team").await;
    let source = shop.start_by_email("pass", CLEO, "Lid").await;
    let target = shop.start_by_email("pass", CLEO, "Pot").await;
    shop.start_by_email("pass", CLEO, "Pan").await;
    shop.merge(&source, &target, json!({})).await.ok_json();
    shop.wait_for_state(&source, "closed").await;
    for session in [&source, &target] {
        let request = json!({"session": session});
        until("both heads", || async { (shop.erasure_scope(&request).await.len() == 2).then_some(()) }).await;
        let exported = text_of_files(&export(&shop.node, &request).await, "conversations/", ".json");
        assert!(
            exported.contains("About Lid")
                && exported.contains("About Pot")
                && !exported.contains("About Pan")
        );
        assert!(!exported.contains("linked"), "{exported}");
        let hold = json!({"session": session, "reference": "Case"});
        let hold = admin(&shop.node, "POST", "/v1/admin/holds").json(&hold).send().await.ok_json();
        assert_eq!(
            shop.erasure_scope(&request).await,
            BTreeMap::from([(source.clone(), true), (target.clone(), true)])
        );
        let path = format!("/v1/admin/holds/{}", hold["hold"]["id"].as_str().expect("an id"));
        admin(&shop.node, "DELETE", &path).send().await.ok_json();
    }
    shop.erase(json!({"session": target, "exclude": [source]}), 1).await;
    let next = shop.receive(CLEO, "Subject: Re: Lid", "Any news").await;
    assert_eq!(shop.status(&next).await["head"]["thread"], source);
}

#[tokio::test]
async fn reopening_without_a_message_restores_the_tags_and_a_dismissed_wait() {
    let shop = Shop::start_with("team", "[tag.refund]\n").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    let since = shop.status(&session).await["waiting_since"].clone();
    act(&shop.ann, &session, "tags", json!({"add": ["refund"]})).await;
    act(&shop.ann, &session, "conclude", json!({"spam": true})).await;
    let request = || shop.ann.request("POST", &format!("/v1/records/{session}/reopen")).json(&json!({}));
    let reopened = request().header("Idempotency-Key", "once").send().await.ok_json();
    let next = reopened["session"].as_str().expect("a session");
    let retried = request().header("Idempotency-Key", "once").send().await.ok_json();
    assert!(retried["session"] == next && retried["repeated"] == true, "{retried}");
    let head = &shop.status(next).await["head"];
    assert_eq!(
        (&head["tags"], &head["messages"], &head["subject"]),
        (&json!(["refund"]), &json!(0), &json!("Lid"))
    );
    assert_eq!((&head["inbox"]["waiting_since"], &head["inbox"]["assignee"]), (&since, &json!("ann")));
    let (status, location, _) = shop.reopen(&session).await;
    assert_eq!((status, location.as_str()), (409, next));

    let row = async || shop.get(&format!("/v1/inbox/{next}")).await["inbox"].clone();
    assert!(row().await["last_activity"].is_null());
    let reply = act(&shop.ann, next, "messages", json!({"text": "It ships today"})).await;
    assert!(row().await["last_activity"].as_str() >= Some(reply["at"].as_str().expect("a time")));
    shop.wait_for_sent("It ships today").await;
    act(&shop.ann, next, "conclude", json!({})).await;
    let last = shop.reopen(next).await.2["session"].clone();
    assert!(shop.status(last.as_str().expect("a session")).await["waiting_since"].is_null());
    assert_eq!(shop.smtp.recording.lock().messages.len(), 1);
}

#[tokio::test]
async fn a_late_note_is_masked_audited_and_redactable() {
    let shop = Shop::start_with("team", "[tag.refund]\n").await;
    let session = shop.start_by_email("pass", CLEO, "Lid").await;
    act(&shop.ann, &session, "conclude", json!({"dismiss": true})).await;
    shop.wait_for_state(&session, "closed").await;
    let note = json!({"id": "n1", "text": "Refund the quokka to 4111 1111 1111 1111"});
    let written = act(&shop.ann, &session, "notes", note.clone()).await;
    assert_eq!(act(&shop.ann, &session, "notes", note.clone()).await["seq"], written["seq"]);
    act(&shop.ann, &session, "tags", json!({"add": ["refund"]})).await;
    let ben = Agent::sign_in(&shop.node, "ben").await;
    assert_rejected(&post(&ben, &format!("/v1/sessions/{session}/notes"), note).await, 403, "not_in_session");

    let transcript = async || shop.get(&format!("/v1/records/{session}/transcript")).await.to_string();
    let stored = transcript().await;
    assert!(stored.matches("quokka").count() == 1 && !stored.contains("4111 1111"), "{stored}");
    until("the search index", || async {
        (shop.get("/v1/records?q=quokka&tag=refund").await["records"][0]["session"] == session).then_some(())
    })
    .await;
    let entries = Value::from(audit_entries(&shop.node, "action=record_amend&actor=ann").await).to_string();
    assert!(
        entries.contains("\"note\"") && entries.contains("\"tags\"") && !entries.contains("quokka"),
        "{entries}"
    );
    let sue = Agent::sign_in(&shop.node, "sue").await;
    act(&sue, &session, &format!("messages/{}/redact", written["seq"]), json!({})).await;
    assert!(!transcript().await.contains("quokka"));
}
