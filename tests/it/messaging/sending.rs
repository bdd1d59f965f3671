//! The rules for sending on a channel, and conversations that staff start, through the API.

use std::time::Duration;

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::support::Harness;
use crate::support::http::{HttpRequest, HttpResponse, http_request};
use crate::support::node::center;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const TEMPLATE: &str =
    r#"template.news = { name = "follow_up", text = "Hello {{1}}, {{2}}", values = ["{{ nick }}"] }"#;

async fn harness() -> Harness {
    let center = center();
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let staff = [("otto", "supervisor", "elsewhere"), ("ada", "admin", "demo")].map(|(name, role, unit)| {
        format!("[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{password}\n")
    });
    Harness::builder(&[Kind::WhatsApp, Kind::Twilio, Kind::Telegram])
        .channel_keys(Kind::WhatsApp, TEMPLATE)
        .service_keys("phone_region = \"DE\"")
        .extra_toml(&format!("[unit.elsewhere]\ntitle = 'Elsewhere'\n{}", staff.concat()))
        .start()
        .await
}

async fn post(request: HttpRequest, body: Value) -> HttpResponse {
    request.json(&body).send().await
}

fn outcome(response: &HttpResponse) -> (u16, String) {
    (response.status, response.error_code())
}

fn sms(to: &str) -> Value {
    json!({"channel": "twilio", "to": to, "text": "Your order has shipped."})
}

#[tokio::test]
async fn outside_the_window_only_a_template_reaches_the_phone() {
    let harness = harness().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.backdated(Duration::from_secs(25 * 3_600)).send_text("Any news?").await;
    let session = harness.wait_session(&phone).await;
    let path = format!("/v1/sessions/{session}/channel");
    let messages = format!("/v1/sessions/{session}/messages");
    let channel = harness.staff_request("GET", &path).send().await.ok_json();
    assert_eq!((&channel["kind"], &channel["window"]["open"]), (&json!("whatsapp"), &json!(false)));
    assert_eq!((&channel["paid"], &channel["capabilities"]["quotes"]), (&json!(true), &json!(true)));
    assert_eq!(channel["address"], format!("+{}", phone.address()));
    assert_eq!(
        (&channel["templates"][0]["key"], &channel["templates"][0]["values"][1]),
        (&json!("news"), &json!(""))
    );

    let send = |body| post(harness.staff_request("POST", &messages), body);
    assert_eq!(outcome(&send(json!({"text": "Late"})).await), (409, "reply_window_closed".into()));
    assert_eq!(outcome(&send(json!({"template": "other"})).await), (422, "no_template".into()));
    assert_eq!(send(json!({"template": "news"})).await.json()["field"], "values");
    assert_eq!(send(json!({"template": "news", "text": "Both"})).await.json()["field"], "template");
    let template = |value: &str| json!({"id": "t1", "template": "news", "values": ["Kim", value]});
    assert_eq!(outcome(&send(template("card 4111\n1111 1111\t1111")).await), (422, "malformed_field".into()));
    assert_eq!(send(template("your\norder")).await.ok_json()["repeated"], false);
    assert_eq!(send(template("your\norder")).await.ok_json()["repeated"], true);
    let received = harness.wait_received(&phone, |message| message.template.is_some()).await;
    assert_eq!(received.template.as_deref(), Some("follow_up"));
    assert!(received.text.contains("Kim") && !received.text.contains("4111"), "{}", received.text);

    let quoted = phone.send_text("Thanks").await;
    let seq = harness.wait_event(&session, |event| event["text"] == "Thanks").await["seq"].clone();
    assert_eq!(harness.staff_request("GET", &path).send().await.ok_json()["window"]["open"], true);
    send(json!({"text": "Welcome", "reply_to": seq})).await.ok_json();
    assert_eq!(harness.wait_received(&phone, |message| message.text == "Welcome").await.quoted, Some(quoted));
    assert_eq!(harness.simulator.rejections(), [""; 0]);
}

#[tokio::test]
async fn an_api_key_starts_one_conversation_per_number_however_it_is_typed() {
    let harness = harness().await;
    let phone = harness.phone(Kind::Twilio, 1);
    let start = |key: &str, to: &str| {
        harness.staff_request("POST", "/v1/sessions").header("Idempotency-Key", key).json(&sms(to))
    };
    let number = phone.address();
    let (country, rest) = number[1..].split_at(1);
    let session = start("a", &format!(" +{country} ({}) {}", &rest[..3], &rest[3..])).send().await.ok_json()
        ["session"]
        .clone();
    let path = format!("/v1/sessions/{}", session.as_str().expect("a session"));
    harness.wait_received(&phone, |message| message.text == "Your order has shipped.").await;
    let (status, headers, _) = start("b", &format!("00{country}-{rest}")).send_raw().await;
    assert_eq!((status, headers["location"].to_str().expect("text")), (409, path.as_str()));

    post(harness.staff_request("POST", &format!("{path}/close")), json!({})).await.ok_json();
    let retry = start("a", &number[1..]).send().await.ok_json();
    assert_eq!((&retry["session"], &retry["repeated"]), (&session, &json!(true)));
    let next = start("b", &number).send().await.ok_json()["session"].as_str().expect("a session").to_owned();
    phone.send_text("Where is it?").await;
    let events = harness.events(&next).await;
    assert_eq!(events[0]["reopens"], session);
    assert!(events.iter().any(|event| event["type"] == "queued"), "{events:?}");

    phone.send(Action::OptOut).await;
    let message = post(
        harness.staff_request("POST", &format!("/v1/sessions/{next}/messages")),
        json!({"text": "Hello"}),
    )
    .await;
    assert_eq!(outcome(&message), (409, "opted_out".into()));
    post(harness.staff_request("POST", &format!("/v1/sessions/{next}/close")), json!({})).await.ok_json();
    assert_eq!(outcome(&start("c", &number).send().await), (409, "opted_out".into()));
}

#[tokio::test]
async fn an_agent_starts_conversations_within_their_capacity() {
    let harness = harness().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    let other = harness.phone(Kind::Twilio, 2);
    let number = format!("+{}", phone.address());
    let sue = Agent::sign_in(&harness.node, "sue").await;
    let start = |body| post(sue.request("POST", "/v1/sessions"), body);
    let text = json!({"channel": "whatsapp", "to": number, "text": "Hello"});
    assert_eq!(outcome(&start(text).await), (409, "reply_window_closed".into()));
    let template = json!({"channel": "whatsapp", "to": number, "nick": "Kim", "template": "news", "values": ["", "it is here"]});
    let session = start(template).await.ok_json()["session"].as_str().expect("a session").to_owned();
    harness.wait_received(&phone, |message| message.template.is_some()).await;
    assert_eq!(outcome(&start(sms(&other.address())).await), (409, "at_capacity".into()));

    phone.send_text("Thanks").await;
    harness.wait_event(&session, |event| event["text"] == "Thanks").await;
    let status = sue.request("GET", &format!("/v1/sessions/{session}")).send().await.ok_json();
    assert_eq!((&status["assigned"], &status["head"]["channel"]), (&json!("sue"), &json!("whatsapp")));
    post(sue.request("POST", &format!("/v1/sessions/{session}/conclude")), json!({})).await.ok_json();
    until("free capacity", || async { (start(sms(&other.address())).await.status == 201).then_some(()) })
        .await;
}

#[tokio::test]
async fn invalid_requests_and_other_roles_are_rejected() {
    let harness = harness().await;
    let number = harness.phone(Kind::Twilio, 1).address();
    for (body, status, field) in [
        (sms("call me"), 422, "to"),
        (json!({"channel": "fax", "to": number, "text": "Hi"}), 404, "channel"),
        (json!({"channel": "twilio", "text": "Hi"}), 422, "to"),
        (json!({"channel": "twilio", "to": number}), 422, "text"),
        (json!({"channel": "twilio", "to": number, "text": "Hi", "service": "support"}), 422, "service"),
        (json!({"channel": "telegram", "to": "12345", "text": "Hi"}), 422, "to"),
        (json!({"service": "support", "text": "Hi"}), 422, "channel"),
        (json!({}), 400, "service"),
    ] {
        let response = post(harness.staff_request("POST", "/v1/sessions"), body).await;
        assert_eq!(
            (response.status, &response.json()["field"]),
            (status, &json!(field)),
            "{}",
            response.text
        );
    }
    let created = post(harness.staff_request("POST", "/v1/sessions"), sms(&number)).await.ok_json();
    let session = created["session"].as_str().expect("a session");
    let invitation =
        harness.staff_request("POST", &format!("/v1/sessions/{session}/invitations")).send().await;
    assert_eq!(outcome(&invitation), (403, "not_allowed".into()));
    let path = format!("/v1/sessions/{session}/channel");
    for (name, reads, starts) in [("ann", 403, 409), ("sue", 200, 409), ("ada", 404, 403), ("otto", 404, 404)]
    {
        let caller = Agent::sign_in(&harness.node, name).await;
        assert_eq!(caller.request("GET", &path).send().await.status, reads, "{name}");
        assert_eq!(post(caller.request("POST", "/v1/sessions"), sms(&number)).await.status, starts, "{name}");
    }
    let web = Customer::create(&harness.node, "support").await;
    let path = format!("/v1/sessions/{}/channel", web.session);
    assert_eq!(outcome(&harness.staff_request("GET", &path).send().await), (404, "no_channel".into()));
    let as_customer = http_request("GET", &format!("{}{path}", harness.node.staff_url())).bearer(&web.token);
    assert_eq!(as_customer.send().await.status, 401);
}
