//! Tests that timers fire on time after the node is killed, even if no client sends anything (P6 in
//! `docs/promises.md`). An offer expires, the next customer is offered to the agent, and an idle alert fires.

use serde_json::{Value, json};

use super::super::support::http::http_request;
use super::super::support::node::{API_KEY, NodePlan, center};
use super::super::support::wait::until;
use super::super::support::{Agent, Customer, Node};
use super::now_millis;

const TIMER_DELAY_MS_MAX: i64 = 1_000;

fn center_with_short_timers() -> String {
    let all = center();
    let hash = all.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let agent = |name: &str, queue: &str| {
        format!(
            "[agent.{name}]\nnick = \"{name}\"\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [\"{queue}\"]\n\
             capacity = 1\n{hash}\n"
        )
    };
    format!(
        "{all}\n[queue.quick]\nunit = \"demo\"\noffer_timeout = \"4s\"\n[queue.quiet]\nunit = \"demo\"\n\
         [service.quick]\nunit = \"demo\"\nqueue = \"quick\"\n\
         [service.quiet]\nunit = \"demo\"\nqueue = \"quiet\"\ntimers = {{ idle_alert_after = \"4s\" }}\n{}{}",
        agent("kim", "quick"),
        agent("lee", "quiet")
    )
}

#[tokio::test]
async fn timers_fire_on_time_after_a_kill_without_traffic() {
    let mut node = NodePlan::new().center(&center_with_short_timers()).start().await;
    let kim = Agent::sign_in(&node, "kim").await;
    let lee = Agent::sign_in(&node, "lee").await;
    let mut quiet_desk = lee.go_ready().await;
    let quiet = Customer::create(&node, "quiet").await;
    lee.accept(&mut quiet_desk, &quiet.session).await;
    lee.send_text(&mut quiet_desk, &quiet.session, "hello", "Hello").await;
    let mut desk = kim.go_ready().await;
    let offered = Customer::create(&node, "quick").await;
    desk.find(|frame| (frame["offer"]["session"] == offered.session.as_str()).then_some(())).await;
    let waiting = Customer::create(&node, "quick").await;
    drop((desk, quiet_desk));
    node.kill();
    let began = now_millis();
    node.start_and_wait().await;
    let back = now_millis() - began;

    // Poll only the metrics, because any other request could load a session. Loading a session restarts its
    // timers, and would hide a lost timer.
    until("two timers to fire", || async {
        let page = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        let fired = page.lines().find_map(|line| line.strip_prefix("holdfast_timers_fired_total "));
        fired.and_then(|fired| fired.parse::<f64>().ok()).filter(|fired| *fired >= 2.0)
    })
    .await;
    let offer = wait_for_event(&node, &offered.session, |event| event["type"] == "offered").await;
    let ended = wait_for_event(&node, &offered.session, |event| event["type"] == "offer_ended").await;
    assert_eq!(ended["why"], "timed_out", "{ended}");
    let next = wait_for_event(&node, &waiting.session, |event| event["type"] == "offered").await;
    let alert = wait_for_event(&node, &quiet.session, |event| event["type"] == "idle_alert").await;
    let talked = wait_for_event(&node, &quiet.session, |event| event["type"] == "assigned").await;

    let expiry = millis(&ended["at"]) - millis(&offer["deadline"]);
    let turn = millis(&next["at"]) - millis(&ended["at"]);
    let idle = millis(&alert["at"]) - millis(&talked["at"]) - 4_000;
    println!(
        "restarted in {back} ms; delays: offer expiry {expiry} ms, next offer {turn} ms, idle alert {idle} ms"
    );
    for (what, late) in [("the offer's end", expiry), ("the next offer", turn), ("the idle alert", idle)] {
        assert!((0..=TIMER_DELAY_MS_MAX).contains(&late), "{what} was {late} ms late");
    }
}

async fn wait_for_event(node: &Node, session: &str, wanted: impl Fn(&Value) -> bool) -> Value {
    let url = format!("{}/v1/sessions/{session}/transcript", node.staff_url());
    until("an event", || async {
        let transcript = http_request("GET", &url).bearer(API_KEY).send().await.ok_json();
        transcript["events"].as_array().and_then(|events| events.iter().find(|event| wanted(event)).cloned())
    })
    .await
}

fn millis(at: &Value) -> i64 {
    let text = at.as_str().unwrap_or_else(|| panic!("expected a timestamp, found {}", json!(at)));
    text.parse::<jiff::Timestamp>().expect("a time").as_millisecond()
}
