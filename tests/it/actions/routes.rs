//! What staff and admins do with actions.

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::Shop;
use crate::admin::support::audit_entries;
use crate::api::outbound::SECRET;
use crate::reports::support::period_around_now;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

#[tokio::test]
async fn an_agents_action_is_signed_sent_once_masked_and_counted() {
    let shop = Shop::start().await;
    let customer = shop.chat("desk").await;
    let listed =
        shop.sue.request("GET", &format!("/v1/sessions/{}/actions", customer.session)).send().await.ok_json();
    assert_eq!(
        json!([listed["actions"][5]["name"], listed["actions"][5]["bound"]]),
        json!(["write", ["customer"]])
    );

    let run = json!({"id": "a1", "action": "write", "arguments": {"script": "200"}});
    let first = shop.post(&customer, "", &run).await.ok_json();
    let ended = shop.wait_for_step(&customer, "ended").await;
    let retry = shop.post(&customer, "", &run).await.ok_json();
    assert_eq!(
        json!([retry["repeated"], retry["seq"], ended["proposal"]]),
        json!([true, first["seq"], first["seq"]])
    );
    assert_eq!(shop.wait_for_outcome(&customer).await, "ok response 1");
    let result = ended["result"].as_str().unwrap();
    assert!(result.starts_with("card ") && !result.contains("4111 1111"), "{result}");
    assert!(customer.events().await.iter().all(|event| event["type"] != "action"));

    let (headers, body) = shop.receiver.requests.lock()[0].clone();
    let header = |name: &str| headers[name].to_str().unwrap();
    let key = hmac::Key::new(hmac::HMAC_SHA256, &STANDARD.decode(&SECRET["whsec_".len()..]).unwrap());
    let signed = format!("{}.{}.{body}", header("webhook-id"), header("webhook-timestamp"));
    assert_eq!(
        header("webhook-signature"),
        format!("v1,{}", STANDARD.encode(hmac::sign(&key, signed.as_bytes())))
    );
    let expected = json!({
        "type": "action.call", "id": header("webhook-id"), "action": "write", "effect": "write",
        "session": customer.session, "service": "desk", "arguments": {"script": "200", "customer": "c-1"},
    });
    assert_eq!(serde_json::from_str::<Value>(&body).unwrap(), expected);

    let metrics = shop.node.ops_request("GET", "/metrics").send().await.text;
    assert!(metrics.contains("holdfast_actions_total{action=\"write\",outcome=\"ok\"} 1\n"));
    assert_eq!(audit_entries(&shop.node, "action=action_run").await[0]["detail"], "write");
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let report = format!("/v1/statistics?metrics=action_outcomes&{}", period_around_now());
    until("the report", || async {
        shop.sue
            .request("GET", &report)
            .send()
            .await
            .ok_json()
            .to_string()
            .contains(r#"{"ok":1}"#)
            .then_some(())
    })
    .await;
}

#[tokio::test]
async fn bad_input_sends_nothing_and_a_large_result_is_cut() {
    let shop = Shop::start().await;
    let customer = shop.chat("desk").await;
    for (action, arguments, code) in [
        ("absent", json!({}), "no_action"),
        ("write", json!({}), "invalid_arguments"),
        ("write", json!({"script": 200}), "invalid_arguments"),
        ("write", json!({"script": "200", "customer": "another"}), "invalid_arguments"),
        ("write", json!({"script": "200 4111111111111111"}), "invalid_arguments"),
        ("write", json!({"script": "200 ".repeat(2_048)}), "invalid_arguments"),
        ("write", json!([]), "malformed_json"),
    ] {
        let response = shop.post(&customer, "", &json!({"action": action, "arguments": arguments})).await;
        assert_eq!(response.error_code(), code, "{arguments}: {}", response.text);
    }
    let anonymous = Customer::create(&shop.node, "support").await;
    assert_eq!(shop.run_action(&anonymous, "read", "200").await.error_code(), "invalid_arguments");
    assert_eq!(shop.post(&customer, "/first/approve", &json!({})).await.error_code(), "no_proposal");

    shop.run_action(&customer, "read", "large").await.ok_json();
    assert_eq!(shop.wait_for_outcome(&customer).await, "ok response 1");
    let ended = shop.wait_for_step(&customer, "ended").await;
    assert!(ended["is_cut"] == true && ended["result"] == "é".repeat(8 * 1024));
    shop.run_action(&customer, "read", "hang").await.ok_json();
    assert_eq!(shop.run_action(&customer, "read", "200").await.error_code(), "action_open");
}

#[tokio::test]
async fn a_bots_write_runs_once_after_its_approval() {
    let shop = Shop::start().await;
    for (decision, end) in [("approve", "ok response 1"), ("decline", "declined staff 0")] {
        let (customer, proposal) = shop.chat_awaiting_approval().await;
        shop.wait_for_step(&customer, "confirmed").await;
        assert!(shop.receiver.request_ids(&customer).is_empty());
        shop.post(&customer, &format!("/{proposal}/{decision}"), &json!({})).await.ok_json();
        let second = shop.post(&customer, &format!("/{proposal}/approve"), &json!({})).await;
        assert_eq!((second.status, second.error_code().as_str()), (409, "no_proposal"));
        assert_eq!(shop.wait_for_outcome(&customer).await, end);
    }
}

#[tokio::test]
async fn a_bots_account_reads_no_bound_argument_and_runs_no_action() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_action("read", "200").await;
    assert_eq!(shop.wait_for_step(&customer, "proposed").await["bound"], json!({"customer": "c-1"}));
    let robot = Agent::sign_in(&shop.node, "robot").await;
    let mut socket = robot.go_ready().await;
    robot.accept(&mut socket, &customer.session).await;
    let path = format!("/v1/sessions/{}", customer.session);
    let transcript = robot.request("GET", &format!("{path}/transcript")).send().await.ok_json();
    let proposed = transcript["events"].as_array().unwrap().iter().find(|it| it["step"] == "proposed");
    assert!(!proposed.expect("the proposal").to_string().contains("c-1"), "{proposed:?}");
    let run = json!({"action": "write", "arguments": {"script": "200"}});
    assert_eq!(robot.request("POST", &format!("{path}/actions")).json(&run).send().await.status, 403);
}

#[tokio::test]
async fn an_unknown_outcome_withholds_writes_in_the_customers_other_conversations() {
    let shop = Shop::start().await;
    let first = shop.chat_with_action("write", "500").await;
    let proposal = shop.wait_for_step(&first, "ended").await["proposal"].take();
    let close = format!("/v1/sessions/{}/close", first.session);
    shop.sue.request("POST", &close).json(&json!({})).send().await.ok_json();
    until("the follow-up", || async {
        shop.sue.request("GET", "/v1/follow-ups").send().await.text.contains(&first.session).then_some(())
    })
    .await;
    let run_again = async |action: &str| {
        let again = shop.chat_as("desk", "c-1").await;
        shop.wait_for_event(&again, |event| event["type"] == "identified").await;
        shop.run_action(&again, action, "200").await.ok_json();
        let end = shop.wait_for_outcome(&again).await;
        again.request("POST", "/close").json(&json!({})).send().await.ok_json();
        end
    };
    assert_eq!(run_again("read").await, "ok response 1");
    assert_eq!(run_again("write").await, "refused earlier_unknown 0");
    assert_eq!(
        shop.wait_for_outcome(&shop.chat_with_action("write", "200").await).await,
        "ok response 1",
        "another customer"
    );

    shop.post(&first, &format!("/{proposal}/outcome"), &json!({"happened": false})).await.ok_json();
    until("its head", || async {
        let path = format!("/v1/follow-ups/{}", first.session);
        (shop.sue.request("GET", &path).send().await.ok_json()["entry"]["reason"] == "unanswered")
            .then_some(())
    })
    .await;
    assert_eq!(run_again("write").await, "ok response 1");
}

#[tokio::test]
async fn the_consoles_test_sends_a_read_and_only_previews_a_write() {
    let shop = Shop::start().await;
    let test = async |action: &str, body: &Value| {
        shop.sue.request("POST", &format!("/v1/admin/actions/{action}/test")).json(body).send().await
    };
    let body = json!({"arguments": {"script": "404"}, "bound": {"customer": "c-1"}});
    for action in ["idempotent", "write"] {
        let preview = test(action, &body).await.ok_json();
        assert_eq!(preview["request"]["arguments"], json!({"script": "404", "customer": "c-1"}));
        assert_eq!(preview["sent"], false);
    }
    let preview = test("write", &body).await.ok_json();
    assert_eq!(json!([preview["confirmation"], preview["needs_approval"]]), json!(["Run 404?", true]));
    assert_eq!(test("read", &json!({"arguments": body["arguments"]})).await.json()["field"], "bound");
    assert_eq!(test("read", &json!({"bound": body["bound"]})).await.json()["field"], "arguments");
    assert_eq!(test("absent", &body).await.status, 404);
    assert!(shop.receiver.requests.lock().is_empty());

    let read = test("read", &body).await.ok_json();
    assert_eq!(json!([read["outcome"], read["request"]["test"]]), json!(["refused", true]));
    assert_eq!(shop.receiver.requests.lock()[0].1, read["request"].to_string());
}

#[tokio::test]
async fn an_unknown_outcome_stays_a_follow_up_until_an_agent_records_it() {
    let shop = Shop::start().await;
    let customer = shop.chat_with_action("write", "500").await;
    let proposal = shop.wait_for_step(&customer, "ended").await["proposal"].take();
    let ann = Agent::sign_in(&shop.node, "ann").await;
    let outcome = format!("/v1/sessions/{}/actions/{proposal}/outcome", customer.session);
    let record =
        async || ann.request("POST", &outcome).json(&json!({"id": "r1", "happened": true})).send().await;
    assert!(record().await.status >= 400, "she does not hold the open conversation");

    let close = format!("/v1/sessions/{}/close", customer.session);
    shop.sue.request("POST", &close).json(&json!({})).send().await.ok_json();
    shop.wait_for_event(&customer, |event| event["type"] == "stopped").await;
    let is_listed =
        async || ann.request("GET", "/v1/follow-ups").send().await.ok_json()["entries"][0].is_object();
    until("the follow-up", || async { is_listed().await.then_some(()) }).await;
    let dismiss =
        async || ann.request("POST", &format!("/v1/follow-ups/{}/dismiss", customer.session)).send().await;
    // The first dismissal may only settle the customer's own wait.
    dismiss().await;
    assert_eq!(dismiss().await.error_code(), "action_unresolved");
    record().await.ok_json();
    assert_eq!(record().await.ok_json()["repeated"], true);
    until("its removal", || async { (!is_listed().await).then_some(()) }).await;
}
