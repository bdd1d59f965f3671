//! Redacted text reaches neither a transcript email nor a bot.

use serde_json::json;

use super::smtp_server::{Behavior, SmtpServer};
use super::{Mock, plan, post_as_key, reply, service_toml, wait_for_message};
use crate::support::Customer;
use crate::support::wait::until;

#[tokio::test]
async fn an_email_and_a_bot_get_the_redacted_text() {
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let bot = Mock::start(|_| reply(200, &json!({"choices": [{"message": {"content": "Hello."}}]}))).await;
    let tables = [
        service_toml(
            "help",
            &["ask = \"Ready?\"", "mail = \"cleo@example.com\"", "say = \"Sent.\"", "bot = \"llm\""],
        ),
        format!("[privacy]\n[mail]\nsmtp = 'smtp://127.0.0.1:{}'\nfrom = 'chat@shop.example'", smtp.port),
        format!("[bot.llm]\nurl = '{}'\nkind = 'llm'\nmodel = 'm'\nprompt = 'Help.'", bot.url),
    ];
    let node = plan(&tables).start().await;
    let customer = Customer::create(&node, "help").await;
    wait_for_message(&customer, "Ready?").await;
    post_as_key(&node, &customer, "messages", &json!({"text": "Code canary"})).await;
    let events = customer.events().await;
    let seq = &events.iter().find(|event| event["text"] == "Code canary").unwrap()["seq"];
    let ranges = json!({"ranges": [{"start": 5, "end": 11}]});
    post_as_key(&node, &customer, &format!("messages/{seq}/redact"), &ranges).await;

    customer.send("yes", "Yes").await.ok_json();
    wait_for_message(&customer, "Sent.").await;
    customer.send("more", "One more thing").await.ok_json();
    let turn = until("the bot's turn", || std::future::ready(bot.requests("/").pop())).await;
    for sent in [smtp.first_message().await, turn.body] {
        assert!(sent.contains("Code ******") && !sent.contains("canary"), "{sent}");
    }
}
