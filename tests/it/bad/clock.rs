//! A clock that jumps, forward and back.

use serde_json::{Value, json};

use crate::support::{Customer, Node};

fn clock_fault(ahead_ms: i64) -> Value {
    json!({ "drill": "clock", "harm": { "clock": { "ahead_ms": ahead_ms } }, "for_ms": 30_000 })
}

#[tokio::test]
async fn clock_jumps_keep_events_ordered_and_timestamps_monotonic() {
    let node = Node::start().await;
    let set = async |ahead_ms: i64| {
        node.ops_request("POST", "/v1/drill").json(&clock_fault(ahead_ms)).send().await.ok_json();
    };
    let customer = Customer::create(&node, "support").await;
    let mut sent = Vec::new();
    for ahead_ms in [0, 45_000, -45_000, 0] {
        set(ahead_ms).await;
        let id = format!("m{}", sent.len());
        assert_eq!(customer.send(&id, &id).await.status, 200, "{ahead_ms}");
        sent.push(id);
    }
    let events = customer.events().await;
    let messages: Vec<_> = events.iter().filter(|event| event["by"] == customer.party).collect();
    let messages: Vec<_> = messages.into_iter().filter(|event| event["type"] == "message").collect();
    assert_eq!(messages.iter().map(|event| event["text"].as_str().unwrap()).collect::<Vec<_>>(), sent);
    let times: Vec<&str> = messages.iter().map(|event| event["at"].as_str().unwrap()).collect();
    assert!(times.is_sorted(), "{times:?}");
    let moment = |text: &str| text.parse::<jiff::Timestamp>().expect("a moment");
    let passed = moment(times[3]).duration_since(moment(times[0]));
    assert!(passed.as_secs() < 20, "a brief clock jump must be ignored: {times:?}");
}
