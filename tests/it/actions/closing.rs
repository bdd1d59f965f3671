//! A close loses no action, and a failure reaches staff before they reply, or after the close.

use serde_json::{Value, json};

use super::Shop;
use crate::messaging::follow_ups::expect_listed;
use crate::support::http::HttpResponse;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

impl Shop {
    async fn act(&self, customer: &Customer, act: &str, body: Value) -> HttpResponse {
        self.sue.request("POST", &format!("/v1/sessions/{}/{act}", customer.session)).json(&body).send().await
    }

    /// A conversation in which Sue has run a write, and Ann has told the customer that it is done.
    async fn chat_with_promised_write(&self, script: &str) -> Customer {
        let customer = self.chat("desk").await;
        customer.send("m1", "Can I have my money back?").await.ok_json();
        let ann = Agent::sign_in(&self.node, "ann").await;
        let mut desk = ann.go_ready().await;
        ann.accept(&mut desk, &customer.session).await;
        self.run_action(&customer, "write", script).await.ok_json();
        ann.send_text(&mut desk, &customer.session, "a1", "It is refunded.").await;
        customer
    }

    async fn await_reason(&self, customer: &Customer, reason: &str) {
        until(reason, || async {
            (expect_listed(&self.sue, &[&customer.session]).await["entries"][0]["reason"] == reason)
                .then_some(())
        })
        .await;
    }
}

async fn leave(customer: &Customer) {
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
}

#[tokio::test]
async fn staff_cannot_close_over_a_running_write() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_promised_write("late-402").await;
    for (act, body) in [("conclude", json!({})), ("conclude", json!({"spam": true})), ("close", json!({}))] {
        assert_eq!(shop.act(&customer, act, body).await.error_code(), "action_open", "{act}");
    }
    shop.receiver.release.send_replace(true);
    assert_eq!(shop.wait_for_outcome(&customer).await, "refused response 1");
    shop.act(&customer, "conclude", json!({})).await.ok_json();
    shop.await_reason(&customer, "unanswered").await;
}

#[tokio::test]
async fn staff_cannot_close_over_an_unseen_message() {
    let shop = Shop::start().await;
    let customer = shop.chat("desk").await;
    let first = customer.send("m1", "Thank you.").await.ok_json()["seq"].take();
    let ann = Agent::sign_in(&shop.node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    let last = customer.send("m2", "Please cancel my order.").await.ok_json()["seq"].take();
    let post = async |act: &str, body: Value| {
        ann.request("POST", &format!("/v1/sessions/{}/{act}", customer.session)).json(&body).send().await
    };
    assert_eq!(post("close", json!({"after": first})).await.error_code(), "unread_messages");
    assert_eq!(post("leave", json!({"after": first, "then": "close"})).await.error_code(), "unread_messages");
    post("close", json!({"after": last})).await.ok_json();
}

#[tokio::test]
async fn staff_cannot_close_over_an_unseen_failure() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_promised_write("late-402").await;
    let started = shop.wait_for_step(&customer, "started").await["seq"].take();
    shop.receiver.release.send_replace(true);
    let ended = shop.wait_for_step(&customer, "ended").await["seq"].take();
    assert_eq!(
        shop.act(&customer, "conclude", json!({"after": started})).await.error_code(),
        "unread_messages"
    );
    shop.act(&customer, "conclude", json!({"after": ended})).await.ok_json();
}

#[tokio::test]
async fn an_agent_cannot_reply_over_an_unseen_failure() {
    let shop = Shop::start().await;
    let ann = Agent::sign_in(&shop.node, "ann").await;
    let mut desk = ann.go_ready().await;
    for (action, script, is_held) in [("write", "402", true), ("write", "500", true), ("read", "402", false)]
    {
        let customer = shop.chat("desk").await;
        customer.send("m1", "Can I have my money back?").await.ok_json();
        ann.accept(&mut desk, &customer.session).await;
        shop.run_action(&customer, action, script).await.ok_json();
        let started = shop.wait_for_step(&customer, "started").await["seq"].take();
        let ended = shop.wait_for_step(&customer, "ended").await["seq"].take();
        let path = format!("/v1/sessions/{}/messages", customer.session);
        let send = async |body: Value| ann.request("POST", &path).json(&body).send().await;
        let early = send(json!({"text": "It is refunded.", "after": started})).await;
        assert_eq!(early.text.contains("unread_messages"), is_held, "{action} {script}: {}", early.text);
        send(json!({"text": "I asked for it.", "after": started, "audience": "staff"})).await.ok_json();
        let question = json!({"id": "m2", "text": "Did it work?", "after": started});
        customer.request("POST", "/messages").json(&question).send().await.ok_json();
        send(json!({"text": "It did not work.", "after": ended})).await.ok_json();
    }
}

#[tokio::test]
async fn a_write_that_fails_after_the_close_is_listed() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_promised_write("late-402").await;
    leave(&customer).await;
    shop.receiver.release.send_replace(true);
    shop.await_reason(&customer, "unanswered").await;
}

#[tokio::test]
async fn a_write_that_turns_out_not_to_have_happened_stays_listed_until_it_is_dealt_with() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_promised_write("500").await;
    let proposal = shop.wait_for_step(&customer, "ended").await["proposal"].take();
    shop.act(&customer, "conclude", json!({})).await.ok_json();
    shop.wait_for_event(&customer, |event| event["type"] == "stopped").await;
    shop.await_reason(&customer, "action").await;
    let (path, body) = (format!("/{proposal}/outcome"), json!({"id": "r1", "happened": false}));
    let first = shop.post(&customer, &path, &body).await.ok_json();
    let retry = shop.post(&customer, &path, &body).await.ok_json();
    assert_eq!((&retry["repeated"], &retry["seq"]), (&json!(true), &first["seq"]));
    shop.await_reason(&customer, "unanswered").await;
    let dismiss = format!("/v1/follow-ups/{}/dismiss", customer.session);
    assert_eq!(shop.sue.request("POST", &dismiss).send().await.status, 204);
    expect_listed(&shop.sue, &[]).await;
}

#[tokio::test]
async fn a_confirmed_write_can_be_approved_after_its_customer_has_left() {
    let shop = Shop::start().await;
    let (customer, proposal) = shop.chat_awaiting_approval().await;
    leave(&customer).await;
    expect_listed(&shop.sue, &[&customer.session]).await;
    let ben = Agent::sign_in(&shop.node, "ben").await;
    let approve = format!("/v1/sessions/{}/actions/{proposal}/approve", customer.session);
    ben.request("POST", &approve).json(&json!({})).send().await.ok_json();
    assert_eq!(shop.wait_for_outcome(&customer).await, "ok response 1");
    // Nobody has told the customer.
    shop.await_reason(&customer, "unanswered").await;
}
