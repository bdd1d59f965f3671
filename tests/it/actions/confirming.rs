//! A typed yes in a web chat counts only if its client has got the question.

use serde_json::{Value, json};

use super::Shop;
use crate::support::Customer;

impl Shop {
    /// A conversation with an open question, which only staff have read.
    async fn chat_with_open_question(&self, has_polled: bool) -> Customer {
        let customer = self.chat("shop").await;
        if has_polled {
            customer.events().await;
        }
        customer.send("m1", "refund").await.ok_json();
        self.wait_for_step(&customer, "proposed").await;
        customer
    }

    /// Sends a customer's message, and returns the event that follows it.
    async fn answer(&self, customer: &Customer, message: Value) -> Value {
        let sent = customer.request("POST", "/messages").json(&message).send().await.ok_json();
        self.wait_for_event(customer, |event| event["seq"] == sent["seq"].as_u64().expect("a seq") + 1).await
    }
}

/// The yes of a question that was repeated.
fn yes_reply(repeated: &Value) -> &str {
    let yes = repeated["content"]["items"][0]["title"].as_str().expect("a question");
    assert!(yes.starts_with("Yes 1") && repeated["text"] == format!("Run 200?\n{yes}\nNo"), "{repeated}");
    yes
}

#[tokio::test]
async fn a_yes_to_a_question_that_the_client_has_not_got_repeats_the_question() {
    let shop = Shop::start().await;
    for has_polled in [false, true] {
        let customer = shop.chat_with_open_question(has_polled).await;
        let repeated = shop.answer(&customer, json!({"text": "Yes"})).await;
        let again = shop.answer(&customer, json!({"text": "yes please"})).await;
        assert_eq!(yes_reply(&repeated), yes_reply(&again));
        // A bridge that reads with its own key has shown it.
        let typed = yes_reply(&again).to_lowercase();
        assert_eq!(shop.answer(&customer, json!({"text": typed})).await["step"], "confirmed");
    }
    for (text, why) in [("No", "customer"), ("Yes 999", "other_message")] {
        let customer = shop.chat_with_open_question(false).await;
        yes_reply(&shop.answer(&customer, json!({"text": "Yes"})).await);
        assert_eq!(shop.answer(&customer, json!({"text": text})).await["why"], why);
    }
}

#[tokio::test]
async fn a_new_owner_takes_no_yes_without_proof_of_the_question() {
    let mut shop = Shop::start().await;
    let (polling, positioned) =
        (shop.chat_with_open_question(true).await, shop.chat_with_open_question(false).await);
    let after = positioned.events().await.last().expect("the question")["seq"].clone();
    shop.node.kill();
    shop.node.start_and_wait().await;
    assert_eq!(shop.answer(&positioned, json!({"text": "Yes", "after": after})).await["step"], "confirmed");
    yes_reply(&shop.answer(&polling, json!({"text": "Yes"})).await);
    polling.events().await;
    assert_eq!(shop.answer(&polling, json!({"text": "Yes"})).await["step"], "confirmed");
}
