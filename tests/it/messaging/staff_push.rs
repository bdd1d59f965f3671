//! Push notifications and quiet hours of staff, against the simulator's push service.

use std::future::ready;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_base::types::Time;
use holdfast_config_store::accounts::preferences::QuietTimes;
use holdfast_provider_simulator::{Device, PushService, Simulator};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::{until, until_within};
use crate::support::{Agent, Customer, Node};

const SETTINGS_PATH: &str = "/v1/agents/me/notifications";
const PUSH_PATH: &str = "/v1/agents/me/push";
const TABLES: &str = "[service.care]\nunit = 'demo'\nqueue = 'sales'\nasync = true\ninbox = true\n\
                      [accounts]\nstaff_push = true\n";

async fn subscribe_device(node: &Node, simulator: &Simulator, name: &str, device: &str) -> (Agent, Device) {
    let body = json!({"agent": name, "password": PASSWORD, "device": device});
    let signed_in =
        http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await.ok_json();
    let agent = Agent::with_token(node, signed_in["token"].as_str().expect("a token"));
    let settings = agent.request("GET", SETTINGS_PATH).send().await.ok_json();
    let browser = simulator.subscribe_device(PushService::Web);
    browser.expect_vapid_key(
        URL_SAFE_NO_PAD.decode(settings["push_key"].as_str().expect("a key")).expect("Base64"),
    );
    let given = browser.registration();
    let keys = &given["keys"];
    let body = json!({"endpoint": given["endpoint"], "p256dh": keys["p256dh"], "auth": keys["auth"]});
    assert_eq!(agent.request("PUT", PUSH_PATH).json(&body).send().await.status, 204);
    (agent, browser)
}

async fn first_push(device: &Device) -> Value {
    until_within(Duration::from_secs(120), "a push", || ready(device.notifications().into_iter().next()))
        .await
}

async fn set_quiet(agent: &Agent, hours: &Value) -> u16 {
    agent.request("PUT", SETTINGS_PATH).json(&json!({"quiet_hours": hours})).send().await.status
}

#[tokio::test]
async fn a_push_names_only_the_conversation_waits_for_quiet_hours_and_ends_with_a_sign_out() {
    let simulator = Simulator::start(0, 1).await.expect("the simulator starts");
    let node = NodePlan::new()
        .center(&format!("{}{TABLES}{}", center(), simulator.push_toml(PushService::Web)))
        .start()
        .await;
    let (_, bens_lost) = subscribe_device(&node, &simulator, "ben", "lost").await;
    let sign_out =
        http_request("POST", &format!("{}/v1/admin/agents/ben/sign-out", node.staff_url())).bearer(API_KEY);
    assert!(sign_out.json(&json!({})).send().await.status < 300);
    let (ben, bens) = subscribe_device(&node, &simulator, "ben", "phone").await;
    let (old, sues_old) = subscribe_device(&node, &simulator, "sue", "old").await;
    let (tablet, sues_tablet) = subscribe_device(&node, &simulator, "sue", "tablet").await;
    let (_, sues_rejecting) = subscribe_device(&node, &simulator, "sue", "rejecting").await;
    sues_rejecting.expect_vapid_key(Vec::new());
    let (_, sues) = subscribe_device(&node, &simulator, "sue", "phone").await;
    assert_eq!(old.request("POST", "/v1/sign-out").send().await.status, 204);
    assert_eq!(tablet.request("DELETE", PUSH_PATH).send().await.status, 204);
    let in_hours =
        |hours| (Timestamp::now() + SignedDuration::from_hours(hours)).strftime("%H:00").to_string();
    let quiet = json!({"zone": "UTC", "from": in_hours(-1), "until": in_hours(2), "days": []});
    assert_eq!(set_quiet(&ben, &quiet).await, 204);
    assert_eq!(ben.request("GET", SETTINGS_PATH).send().await.ok_json()["quiet_hours"], quiet);

    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer =
        Customer::create_with(&node, &json!({"service": "care", "nick": "Canary", "text": "Canary?"})).await;
    ann.accept(&mut desk, &customer.session).await;
    let note = json!({"text": "Canary", "mentions": ["sue"]});
    for (act, body) in
        [("park", json!({})), ("pull", json!({})), ("transfer", json!({"agent": "ben"})), ("notes", note)]
    {
        ann.request("POST", &format!("/v1/sessions/{}/{act}", customer.session))
            .json(&body)
            .send()
            .await
            .ok_json();
    }
    let mention = first_push(&sues).await;
    assert_eq!(mention["body"], "A colleague mentioned you");
    assert_eq!(mention["url"], format!("?view=mine&open={}", customer.session));
    let has_status = |line: &str| line.contains("the push service rejected") && line.contains("status");
    until("the rejection's status in the log", || ready(node.log().lines().any(has_status).then_some(())))
        .await;
    assert!(bens.notifications().is_empty(), "his hours are quiet");
    assert_eq!(set_quiet(&ben, &Value::Null).await, 204);
    let assignment = first_push(&bens).await;
    assert_eq!(assignment["url"], mention["url"]);
    assert!(!format!("{mention}{assignment}").contains("Canary"));
    assert!([bens_lost, sues_old, sues_tablet].iter().all(|device| device.notifications().is_empty()));

    let all_week = json!([1, 2, 3, 4, 5, 6, 7]);
    for (key, value) in
        [("zone", json!("Mars")), ("from", json!("25:00")), ("days", all_week), ("days", json!([40]))]
    {
        let mut invalid = quiet.clone();
        invalid[key] = value;
        assert_eq!(set_quiet(&ben, &invalid).await, 422, "{key}");
    }
    let foreign = json!({"endpoint": "https://push.invalid/a", "p256dh": "", "auth": ""});
    assert_eq!(ben.request("PUT", PUSH_PATH).json(&foreign).send().await.json()["field"], "endpoint");
}

#[test]
fn quiet_hours_follow_the_agents_clock() {
    let quiet = QuietTimes {
        time_zone: "Europe/Berlin".to_owned(),
        from_minute: 18 * 60,
        until_minute: 8 * 60,
        quiet_days_mask: 0b1100_0000,
    };
    // Summer time begins on Sunday, 28 March 2027.
    for (at, is_quiet) in [
        ("2027-03-26T06:59:00Z", true),
        ("2027-03-26T07:00:00Z", false),
        ("2027-03-26T17:00:00Z", true),
        ("2027-03-28T12:00:00Z", true),
        ("2027-03-29T05:59:00Z", true),
        ("2027-03-29T06:00:00Z", false),
    ] {
        let now = Time(at.parse::<Timestamp>().expect("a time").as_millisecond().cast_unsigned());
        assert_eq!(quiet.includes(now), is_quiet, "{at}");
    }
}
