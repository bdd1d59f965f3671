//! Blocking and retraction through the API.

use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};

use super::support::Harness;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const IDENTITY_KEY: &str = "a-shared-secret-of-the-customer-portal";

async fn start() -> Node {
    let center = center().replace("units = [\"demo\"]", "units = [\"demo\", \"care\", \"other\"]");
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let units = ["care", "other"].map(|unit| {
        format!(
            "[unit.{unit}]\ntitle = 'U'\n[queue.{unit}]\nunit = '{unit}'\n[service.{unit}]\nunit = '{unit}'\n\
             queue = '{unit}'\nretract_within = '15m'\nidentity_key = '{IDENTITY_KEY}'\n"
        )
    });
    let staff = [
        ("tia", "agent", "care"),
        ("tom", "agent", "care"),
        ("tess", "supervisor", "care"),
        ("tad", "admin", "care"),
        ("otto", "supervisor", "other"),
    ];
    let staff = staff.map(|(name, role, unit)| {
        let queues = if role == "agent" { "queues = ['care']" } else { "" };
        format!(
            "[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{queues}\n{password}\n"
        )
    });
    NodePlan::new().center(&format!("{center}{}{}", units.concat(), staff.concat())).start().await
}

async fn create_customer(node: &Node, service: &str) -> Customer {
    Customer::create_with(node, &json!({"service": service, "contact": {"email": "kim@example.com"}})).await
}

async fn block(caller: &Agent, method: &str, session: &str, body: Value) -> HttpResponse {
    caller.request(method, &format!("/v1/sessions/{session}/block")).json(&body).send().await
}

/// Whether the chat was turned away, once the directory has identified it.
async fn is_blocked(node: &Node, customer: &Customer) -> bool {
    let path = format!("/v1/sessions/{}/events", customer.session);
    let key = Agent::with_token(node, API_KEY);
    until("the identification", || async {
        let feed = key.request("GET", &path).send().await.text;
        feed.contains("\"identified\"").then(|| feed.contains("Chat is not available"))
    })
    .await
}

#[tokio::test]
async fn a_blocked_visitor_is_turned_away_in_that_unit_until_the_block_is_lifted() {
    let mut node = start().await;
    let tia = Agent::sign_in(&node, "tia").await;
    let mut socket = tia.go_ready().await;
    let first = create_customer(&node, "care").await;
    tia.accept(&mut socket, &first.session).await;
    let placed = block(&tia, "PUT", &first.session, json!({"for": "2d"})).await.ok_json();
    assert_eq!((&placed["blocked"], &placed["by"]), (&json!(true), &json!("agent:tia")));
    assert!(first.events().await.iter().any(|event| event["type"] == "closed"));

    node.kill();
    node.start_and_wait().await;
    assert!(is_blocked(&node, &create_customer(&node, "care").await).await);
    assert!(!is_blocked(&node, &create_customer(&node, "other").await).await);
    let claims = json!({"sub": "kim", "exp": 4_000_000_000_u64, "email": "kim@example.com"});
    let key = jsonwebtoken::EncodingKey::from_secret(IDENTITY_KEY.as_bytes()).expect("a key");
    let identity = jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token");
    let body = json!({"service": "care", "identity": identity, "contact": {"email": "kim@example.com"}});
    let signed_in = Customer::create_with(&node, &body).await;
    assert!(!is_blocked(&node, &signed_in).await, "a signed-in customer");
    let tess = Agent::sign_in(&node, "tess").await;
    block(&tess, "PUT", &signed_in.session, json!({"for": "1h"})).await.ok_json();
    assert!(is_blocked(&node, &Customer::create_with(&node, &body).await).await);

    let tia = Agent::sign_in(&node, "tia").await;
    assert_eq!(block(&tia, "GET", &first.session, json!({})).await.ok_json(), placed);
    assert_eq!(block(&tia, "DELETE", &first.session, json!({})).await.ok_json(), json!({"blocked": false}));
    assert!(!is_blocked(&node, &create_customer(&node, "care").await).await);
}

#[tokio::test]
async fn only_a_conversations_agents_and_supervisors_block_and_only_identified_visitors() {
    let node = start().await;
    let customer = create_customer(&node, "care").await;
    let session = &customer.session;
    for (name, code) in
        [("tom", "not_in_session"), ("tad", "not_allowed"), ("otto", "no_session"), ("tess", "")]
    {
        let caller = Agent::sign_in(&node, name).await;
        for method in ["GET", "PUT", "DELETE"] {
            assert_eq!(
                block(&caller, method, session, json!({})).await.error_code(),
                code,
                "{method} by {name}"
            );
        }
    }
    assert_eq!(customer.request("PUT", "/block").json(&json!({})).send().await.status, 404);
    let url = format!("{}/v1/sessions/{session}/block", node.staff_url());
    assert_eq!(http_request("PUT", &url).bearer(&customer.token).json(&json!({})).send().await.status, 401);

    let tess = Agent::sign_in(&node, "tess").await;
    for length in ["400d", "0s", "soon"] {
        assert_eq!(
            block(&tess, "PUT", session, json!({"for": length})).await.error_code(),
            "malformed_field"
        );
    }
    let anonymous = Customer::create_with(&node, &json!({"service": "care"})).await;
    assert_eq!(block(&tess, "PUT", &anonymous.session, json!({})).await.error_code(), "no_identifier");
    assert_eq!(anonymous.send("m", "Still here").await.status, 200);
}

#[tokio::test]
async fn a_retracted_message_is_withheld_on_every_customer_path_even_from_the_record() {
    let node = start().await;
    let tia = Agent::sign_in(&node, "tia").await;
    let mut socket = tia.go_ready().await;
    let customer = create_customer(&node, "care").await;
    let session = &customer.session;
    tia.accept(&mut socket, session).await;
    let seq = tia.send_text(&mut socket, session, "m1", "Another customer's address").await;
    let path = format!("/v1/sessions/{session}/messages/{seq}/retract");
    for (name, code) in
        [("tom", "not_in_session"), ("tad", "not_allowed"), ("otto", "no_session"), ("tia", "")]
    {
        let caller = Agent::sign_in(&node, name).await;
        assert_eq!(caller.request("POST", &path).json(&json!({})).send().await.error_code(), code, "{name}");
    }
    let expect_withheld = || async {
        for below in ["/events", "/transcript", "/transcript?format=xml"] {
            let seen = customer.request("GET", below).send().await;
            assert!(
                seen.text.contains("retracted") && !seen.text.contains("Another customer"),
                "{}",
                seen.text
            );
        }
        let feed = tia.request("GET", &format!("/v1/sessions/{session}/events")).send().await;
        assert!(feed.text.contains("Another customer"), "{}", feed.text);
    };
    expect_withheld().await;

    let act =
        |name: &str| tia.request("POST", &format!("/v1/sessions/{session}/{name}")).json(&json!({})).send();
    act("close").await.ok_json();
    act("conclude").await.ok_json();
    let key = Agent::with_token(&node, API_KEY);
    until("the record", || async {
        let record = key.request("GET", &format!("/v1/records/{session}")).send().await.json();
        (record["state"] == "closed").then_some(())
    })
    .await;
    expect_withheld().await;
}

#[tokio::test]
async fn a_blocked_senders_messages_are_acknowledged_and_dropped() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("retract_within = '15m'").start().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    let ann = harness.accept_as_ann(&session).await;
    let path = format!("/v1/sessions/{session}/messages");
    let seq = ann.request("POST", &path).json(&json!({"text": "Hi"})).send().await.ok_json()["seq"].clone();
    // Until then, a retraction would cancel the message.
    harness.wait_event(&session, |event| event["outcome"] == "sent" && event["of"] == seq).await;
    let retraction = ann.request("POST", &format!("{path}/{seq}/retract")).json(&json!({})).send().await;
    assert_eq!(retraction.error_code(), "already_sent");

    assert_eq!(block(&ann, "PUT", &session, json!({})).await.ok_json()["blocked"], true);
    harness.wait_event(&session, |event| event["type"] == "closed").await;
    phone.send_text("Dropped").await;
    assert_eq!(block(&ann, "DELETE", &session, json!({})).await.ok_json()["blocked"], false);
    phone.send_text("Sorry").await;
    let next = until("the next conversation", || async {
        harness.sessions(&phone).await.into_iter().find(|other| *other != session)
    })
    .await;
    let texts = json!([harness.events(&session).await, harness.events(&next).await]).to_string();
    assert!(texts.contains("Sorry") && !texts.contains("Dropped"), "{texts}");
}

#[tokio::test]
async fn an_edit_is_masked_after_the_messages_that_precede_its_original() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("5555 5555").await;
    let rest = phone.send_text("5555 4444").await;
    let code = phone.send_text("736").await;
    phone.send(Action::Edit { message: rest, text: "5555 4444 thanks".into() }).await;
    phone.send(Action::Edit { message: code, text: "737".into() }).await;
    let session = harness.wait_session(&phone).await;
    let events = json!(harness.events(&session).await).to_string();
    assert!(events.contains("**** **** thanks") && !events.contains(r#""text":"737""#), "{events}");
}

#[tokio::test]
async fn a_transcript_shows_edited_text_and_omits_unsent_text() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    let typo = phone.send_text("Ordr 7").await;
    let regret = phone.send_text("Regrettable").await;
    phone.send(Action::Edit { message: typo, text: "Order 7".into() }).await;
    phone.send(Action::Edit { message: regret.clone(), text: "Regrettable still".into() }).await;
    phone.send(Action::Delete { message: regret }).await;
    let session = harness.wait_session(&phone).await;
    for format in ["json", "xml"] {
        let path = format!("/v1/sessions/{session}/transcript?format={format}");
        let text = harness.staff_request("GET", &path).send().await.text;
        assert!(
            text.contains("Order 7") && !text.contains("Ordr") && !text.contains("Regrettable"),
            "{text}"
        );
    }
    assert!(json!(harness.events(&session).await).to_string().contains("Ordr 7"), "the feed is append-only");
}
