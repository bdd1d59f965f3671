//! Actions in email conversations: who is bound, which reply confirms, and what an approval holds open.

use serde_json::{Value, json};

use super::{Shop, act, post, session_of};
use crate::api::outbound::{Mock, ReceivedRequest, SECRET, reply};
use crate::support::wait::until;

const CLEO: &str = "cleo@example.org";

/// The bot offers its catalog, and proposes a refund for a message with that word.
fn respond(request: &ReceivedRequest) -> axum::response::Response {
    let turn = request.json();
    let last = turn["transcript"].as_array().and_then(|all| all.last()).cloned().unwrap_or_default();
    let message = if turn["type"] == "bot.invited" { &last } else { &turn["event"] };
    let acts = match message["text"].as_str().unwrap_or_default() {
        text if text.contains("refund") => json!([{"action": "refund"}]),
        "Hello" => json!([{"say": "Shall I send you our catalog?"}]),
        _ => json!([]),
    };
    reply(200, &json!({"acts": acts}))
}

async fn start(service: &str) -> (Mock, Shop) {
    let mock = Mock::start(respond).await;
    let keys = format!("url = '{}'\nsecret = '{SECRET}'\n", mock.url);
    let action = |name: &str, keys: &str| {
        format!("[action.{name}]\nwebhook = 'shop'\nunits = ['demo']\ndescription = 'Tests.'\n{keys}\n")
    };
    let tables = [
        format!("[webhook.shop]\n{keys}[bot.shop]\n{keys}actions = ['refund']\n"),
        action("refund", "confirm = 'Pay it back?'\napprove_if = 'true'"),
        action("by_email", "effect = 'read'\nbind = { who = 'proven.email' }"),
        action("by_contact", "effect = 'read'\nbind = { who = 'contact_id' }"),
        "[service.shop]\nunit = 'demo'\nqueue = 'support'\nflow = 'shop'\nasync = true\ninbox = true\n\
         [[flow.shop]]\nstep = 'bot'\nbot = 'shop'\n[[flow.shop]]\nstep = 'agent'\nqueue = 'support'\n"
            .to_owned(),
    ];
    (mock, Shop::start_with(service, &tables.concat()).await)
}

/// Waits for the step that follows the last proposal.
async fn next_step(shop: &Shop, session: &str) -> Value {
    until("a step", || async {
        let last = shop.events(session).await.into_iter().rfind(|event| event["type"] == "action");
        last.filter(|event| event["step"] != "proposed")
    })
    .await
}

#[tokio::test]
async fn nothing_is_bound_until_the_recipient_of_an_agents_email_writes() {
    let (_mock, shop) = start("team").await;
    let ann = &shop.ann;
    let mut session = session_of(&shop.start_email(ann, CLEO, "Hello", json!({})).await);
    let run = async |session: &str, action: &str| {
        post(ann, &format!("/v1/sessions/{session}/actions"), json!({"action": action})).await
    };
    for text in ["Again", "Once more"] {
        shop.wait_for_event(&session, "identified").await;
        for action in ["by_email", "by_contact"] {
            let response = run(&session, action).await;
            assert!(response.status == 422 && response.text.contains("has not written"), "{}", response.text);
        }
        act(ann, &session, "conclude", json!({})).await;
        session =
            session_of(&post(ann, &format!("/v1/records/{session}/reopen"), json!({"text": text})).await);
    }
    assert_eq!(shop.answer(CLEO, "Once more", "Here I am").await, session);
    run(&session, "by_email").await.ok_json();
    assert_eq!(shop.wait_for_event(&session, "action").await["bound"], json!({"who": CLEO}));
    act(ann, &session, "conclude", json!({})).await;
    let next = session_of(&post(ann, &format!("/v1/records/{session}/reopen"), json!({"text": "PS"})).await);
    run(&next, "by_email").await.ok_json();
}

#[tokio::test]
async fn a_contact_that_an_agent_chooses_is_not_bound() {
    let (_mock, shop) = start("team").await;
    let ann = &shop.ann;
    let other = shop.receive("ida@example.org", "Subject: Pot", "Good day").await;
    let session = shop.receive(CLEO, "Subject: Lid", "Hello").await;
    let contact = shop.wait_for_event(&other, "identified").await["contact_id"].take();
    shop.wait_for_event(&session, "identified").await;
    act(ann, &session, "pull", json!({})).await;
    act(ann, &session, "identify", json!({"contact_id": contact})).await;
    let assert_unbound = async |session: &str| {
        until("the link", || async {
            shop.events(session).await.into_iter().find(|event| event["contact_id"] == contact)
        })
        .await;
        let response =
            post(ann, &format!("/v1/sessions/{session}/actions"), json!({"action": "by_contact"})).await;
        assert!(response.status == 422 && response.text.contains("not verified"), "{}", response.text);
    };
    assert_unbound(&session).await;
    act(ann, &session, "conclude", json!({})).await;
    let next = post(ann, &format!("/v1/records/{session}/reopen"), json!({"text": "PS"})).await;
    assert_unbound(&session_of(&next)).await;
}

#[tokio::test]
async fn a_yes_to_an_earlier_email_confirms_nothing() {
    let (_mock, shop) = start("shop").await;
    let session = shop.receive(CLEO, "Subject: Lid", "Hello").await;
    shop.answer(CLEO, "our catalog?", "I want a refund").await;
    shop.wait_for_sent("Pay it back?").await;
    shop.answer(CLEO, "our catalog?", "Yes").await;
    assert_eq!(next_step(&shop, &session).await["why"], "other_message");
}

#[tokio::test]
async fn a_conversation_stays_open_until_its_approval_is_decided() {
    let (_mock, shop) = start("shop").await;
    let session = shop.receive(CLEO, "Subject: Lid", "I want a refund").await;
    shop.answer(CLEO, "Pay it back?", "Yes").await;
    let confirmed = next_step(&shop, &session).await;
    assert_eq!(confirmed["step"], "confirmed");
    let other = session_of(&shop.start_email(&shop.ann, CLEO, "News", json!({"subject": "News"})).await);
    let after = act(&shop.ann, &session, "messages", json!({"text": "It is approved"})).await["seq"].take();
    for (name, body) in [
        ("conclude", json!({})),
        ("conclude", json!({"undoable": true})),
        ("conclude", json!({"spam": true})),
        ("close", json!({})),
        ("merge", json!({"into": other, "after": after})),
    ] {
        let response = post(&shop.ann, &format!("/v1/sessions/{session}/{name}"), body).await;
        assert_eq!((response.status, response.error_code().as_str()), (409, "action_open"), "{name}");
    }
    assert!(shop.events(&other).await.iter().all(|event| event["type"] != "linked"));
    act(&shop.ann, &session, &format!("actions/{}/decline", confirmed["proposal"]), json!({})).await;
    act(&shop.ann, &session, "conclude", json!({})).await;
}
