//! What providers say about a customer: their name, their entry point, the number that they wrote to, and what
//! they opted out of.

use std::future::ready;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::gateway::{
    APP_SECRET, accepting_api, post_webhook, text_message, wait_for_sessions, webhook_body, whatsapp_toml,
};
use super::support::{Harness, SERVICE};
use crate::support::wait::until;

const CUSTOMER: &str = "12025550101";

async fn last_userdata_event(harness: &Harness, session: &str) -> Value {
    harness.events(session).await.into_iter().rfind(|event| event["type"] == "data").expect("userdata")
}

async fn expect_contacts(harness: &Harness, name: &str, count: usize) {
    let path = format!("/v1/contacts?q={}", name.replace(' ', "+"));
    until("the contacts", || async {
        (harness.staff_request("GET", &path).send().await.ok_json()["contacts"].as_array()?.len() == count)
            .then_some(())
    })
    .await;
}

fn change_webhook(field: &str, mut value: Value) -> String {
    value["metadata"] = json!({"phone_number_id": "wa"});
    json!({"object": "whatsapp_business_account", "entry": [{"changes": [{"field": field, "value": value}]}]})
        .to_string()
}

#[tokio::test]
async fn an_advertisement_is_masked_userdata_and_replaces_the_earlier_one() {
    let api = accepting_api().await;
    let harness = Harness::builder(&[]).extra_toml(&whatsapp_toml("wa", APP_SECRET, &api)).start().await;
    let write = async |words: &str, referral: Value| {
        let mut message = text_message(CUSTOMER, words);
        message["referral"] = referral;
        post_webhook(&harness, "wa", &webhook_body(&[("wa", vec![message])])).await.ok_json();
        last_userdata_event(&harness, &wait_for_sessions(&harness, 1).await[0]).await
    };
    let data = write("one", json!({"headline": "Oak table", "body": "4111 1111 1111 1111"})).await;
    assert_eq!(data["set"]["system.referral_title"], "Oak table");
    assert!(
        data["set"]["system.referral_text"].as_str().is_some_and(|text| text.starts_with("****")),
        "{data}"
    );
    assert_eq!(write("two", Value::Null).await, data);
    let data = write("three", json!({"headline": "Chair"})).await;
    assert_eq!(data["set"], json!({"system.referral_title": "Chair"}));
    assert_eq!(data["removed"], json!(["system.referral_text"]));
}

#[tokio::test]
async fn the_parameter_of_a_telegram_link_is_userdata() {
    let harness = Harness::start(&[Kind::Telegram]).await;
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send_text("/start billing").await;
    assert_eq!(
        last_userdata_event(&harness, &harness.wait_session(&phone).await).await["set"]["system.referral_ref"],
        "billing"
    );
}

#[tokio::test]
async fn a_name_is_looked_up_on_messenger_and_instagram_and_finds_the_contact() {
    let kinds = [Kind::Messenger, Kind::Instagram];
    let harness = Harness::start(&kinds).await;
    for (number, kind) in (1..).zip(kinds) {
        let phone = harness.phone(kind, number);
        phone.send_text("Hello").await;
        let named =
            harness.wait_event(&harness.wait_session(&phone).await, |event| event["kind"] == "nick").await;
        expect_contacts(&harness, named["nick"].as_str().expect("a name"), 1).await;
    }
}

#[tokio::test]
async fn a_lookup_that_hangs_does_not_delay_the_message() {
    let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let table = format!(
        "[channel.page]\nkind = \"messenger\"\nservice = \"{SERVICE}\"\npage_id = \"1\"\ntoken = \"a-token\"\n\
         app_secret = \"{APP_SECRET}\"\napi_url = \"http://{}\"\n",
        silent.local_addr().unwrap()
    );
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let item =
        json!({"sender": {"id": "2"}, "recipient": {"id": "1"}, "message": {"mid": "m", "text": "Hello"}});
    let body = json!({"object": "page", "entry": [{"id": "1", "messaging": [item]}]});
    post_webhook(&harness, "page", &body.to_string()).await.ok_json();
    harness.wait_event(&wait_for_sessions(&harness, 1).await[0], |event| event["text"] == "Hello").await;
}

#[tokio::test]
async fn the_reply_to_a_first_message_names_the_contact_and_a_marketing_stop_blocks_no_answer() {
    let api = accepting_api().await;
    let table = whatsapp_toml("wa", APP_SECRET, &api) + "template.news = { text = \"News\" }";
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let start = json!({"channel": "wa", "to": format!("+{CUSTOMER}"), "template": "news"});
    let started = harness.staff_request("POST", "/v1/sessions").json(&start).send().await.ok_json();
    let id = started["session"].as_str().unwrap();
    harness.wait_event(id, |event| event["type"] == "identified").await;
    let contacts = json!([{"wa_id": CUSTOMER, "profile": {"name": "Rita Falk"}}]);
    let reply = json!({"contacts": contacts, "messages": [text_message(CUSTOMER, "More")]});
    post_webhook(&harness, "wa", &change_webhook("messages", reply)).await.ok_json();
    expect_contacts(&harness, "Falk", 1).await;

    let stop = json!({"wa_id": CUSTOMER, "category": "marketing_messages", "value": "stop"});
    post_webhook(&harness, "wa", &change_webhook("user_preferences", json!({"user_preferences": [stop]})))
        .await
        .ok_json();
    harness.reply(id, "Gladly").await;
    let was_sent = || api.requests().iter().any(|it| String::from_utf8_lossy(&it.body).contains("Gladly"));
    until("the answer", || ready(was_sent().then_some(()))).await;
}

#[tokio::test]
async fn yes_ends_an_opt_out_on_twilio_and_is_otherwise_a_message() {
    let harness = Harness::start(&[Kind::Twilio]).await;
    let phone = harness.phone(Kind::Twilio, 1);
    for text in ["Yes", "Cancel", "YES"] {
        phone.send_text(text).await;
    }
    let session = harness.wait_session(&phone).await;
    harness.wait_event(&session, |event| event["text"] == "Yes").await;
    harness.reply(&session, "Welcome back").await;
    harness.wait_received(&phone, |message| message.text == "Welcome back").await;
}

#[tokio::test]
async fn a_text_goes_to_the_twilio_channel_of_its_number_or_else_to_that_of_the_webhook() {
    let harness = Harness::start(&[Kind::Twilio]).await;
    let second = harness.simulator.channel_toml(Kind::Twilio, SERVICE);
    let second = second.replace("channel.twilio", "channel.second").replace("2025550100", "2025550199");
    let active = harness.node.ops_request("GET", "/v1/config").send().await;
    let request = harness.node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(format!("{}\n{second}", active.text)).send().await.ok_json();
    for to in ["2025550199", "2025550198"] {
        let mut webhook = harness.phone(Kind::Twilio, 1).webhook(Action::text(&format!("To {}", &to[7..])));
        webhook.body = webhook.body.replace("2025550100", to);
        assert_eq!(harness.simulator.post(&webhook).await, Some(200));
    }
    for id in wait_for_sessions(&harness, 2).await {
        let target = harness.wait_event(&id, |event| event["type"] == "delivery_target_added").await;
        let message = harness
            .wait_event(&id, |event| event["type"] == "message" && event["provider_id"].is_string())
            .await;
        assert_eq!(target["name"], if message["text"] == "To 199" { "second" } else { "twilio" });
    }
}
