//! Observability: the documented metrics exist and change, and logs and traces carry the request id.

use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::support::http::http_request;
use super::support::node::{NodePlan, center};
use super::support::wait::{until, until_within};
use super::support::{Agent, Customer, Node};

/// The timeout for the service level metrics. The timeout exceeds the interval between updates of these
/// metrics.
const SERVICE_LEVEL_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(120);

/// Returns the value of the series `name` (including labels), or NaN if the series is missing.
fn series_value(text: &str, name: &str) -> f64 {
    let line = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    line.and_then(|value| value.parse().ok()).unwrap_or(f64::NAN)
}

#[tokio::test]
async fn documented_metrics_are_exported_and_updated() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "xyzzy-secret-text").await.ok_json();
    let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;

    for metric in holdfast_metrics::table::ALL.iter().filter(|metric| metric.labels.is_empty()) {
        assert!(text.contains(&format!("# HELP {} ", metric.name)), "{} is missing", metric.name);
    }
    assert!(series_value(&text, "holdfast_sends_acknowledged_total") >= 1.0, "{text}");
    assert!(series_value(&text, "holdfast_sessions_active") >= 1.0, "{text}");
    assert!(series_value(&text, "holdfast_store_commits_total") >= 1.0, "{text}");
    assert!(series_value(&text, "holdfast_connections_total{listener=\"public\"}") >= 2.0, "{text}");
    assert!(series_value(&text, "holdfast_config_version") >= 1.0, "{text}");
    assert!((series_value(&text, "holdfast_ready") - 1.0).abs() < f64::EPSILON, "{text}");
    assert!(series_value(&text, "process_resident_memory_bytes") > 0.0, "{text}");
    assert!(
        !text.contains("xyzzy") && !text.contains(&customer.session),
        "metrics must contain no user data"
    );
}

#[tokio::test]
async fn metrics_count_messages_queue_waits_and_offers() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &customer.session).await;
    let mut page = customer.socket(0).await.expect("a socket");
    let scrape = async || http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let before = series_value(&scrape().await, "holdfast_send_seconds_count{outcome=\"ok\"}");
    assert!(page.send(&json!({"op": "send", "id": "m1", "text": "Hello?"})).await);
    page.wait_ack("m1").await;
    customer.send("m2", "Still there?").await.ok_json();
    assert!(page.send(&json!({"op": "send", "id": "c1.holdfast-canary", "text": "A drill"})).await);
    page.wait_ack("c1.holdfast-canary").await;
    let other = Customer::create(&node, "support").await;
    other.request("POST", "/close").json(&json!({"id": "bye"})).send().await.ok_json();

    let text = scrape().await;
    let after = series_value(&text, "holdfast_send_seconds_count{outcome=\"ok\"}");
    assert!(
        (after - before - 3.0).abs() < f64::EPSILON,
        "expected one WebSocket request and two HTTP requests: {text}"
    );
    let one = |name: &str| {
        assert!((series_value(&text, name) - 1.0).abs() < f64::EPSILON, "{name} is not 1: {text}")
    };
    one("holdfast_send_seconds_count{drill=\"true\",outcome=\"ok\"}");
    one("holdfast_offers_total{outcome=\"accepted\"}");
    one("holdfast_queue_wait_seconds_count{outcome=\"answered\",queue=\"support\"}");
    one("holdfast_queue_wait_seconds_count{outcome=\"abandoned\",queue=\"support\"}");
    assert!((series_value(&text, "holdfast_shards_owned") - 256.0).abs() < f64::EPSILON, "{text}");
}

#[tokio::test]
async fn the_service_level_uses_the_waits_and_target_of_each_queue() {
    let queue = "[queue.gold]\ntitle = 'Gold'\nunit = 'demo'\nservice_level_target = 95\n\
                 short_abandon = '0s'\n[service.gold]\nunit = 'demo'\nqueue = 'gold'\n";
    let node = NodePlan::new().center(&(center() + queue)).start().await;
    let scrape = async || http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let impatient = Customer::create(&node, "gold").await;
    let is_waiting = async || series_value(&scrape().await, "holdfast_queue_waiting{queue=\"gold\"}") > 0.0;
    until("a waiting customer", || async { is_waiting().await.then_some(()) }).await;
    impatient.request("POST", "/close").json(&json!({"id": "bye"})).send().await.ok_json();
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &Customer::create(&node, "support").await.session).await;

    for (name, expected) in [
        ("waits{queue=\"gold\",result=\"missed\"}", 1),
        ("waits{queue=\"gold\",result=\"in_time\"}", 0),
        ("waits{queue=\"support\",result=\"in_time\"}", 1),
        ("waits{queue=\"support\",result=\"missed\"}", 0),
        ("target_percent{queue=\"gold\"}", 95),
        ("target_percent{queue=\"support\"}", 80),
    ] {
        let line = format!("holdfast_service_level_{name} {expected}\n");
        until_within(SERVICE_LEVEL_TIMEOUT, &line, || async { scrape().await.contains(&line).then_some(()) })
            .await;
    }
    let text = scrape().await;
    assert!(series_value(&text, "holdfast_search_free_bytes") > 0.0, "{text}");
}

/// Waits until a single scrape contains all of `lines`. In each line, `Q` stands for the label
/// `queue="support"`.
async fn expect_queue_metrics(node: &Node, lines: &[&str]) {
    let expand = |line: &str| format!("holdfast_{}\n", line.replace('Q', "queue=\"support\""));
    until(&lines.join(", "), || async {
        let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        lines.iter().all(|line| text.contains(&expand(line))).then_some(())
    })
    .await;
}

/// A live wait is the time that a customer spends in a queue while expecting an immediate reply. An offline
/// message (for example, a message that arrives outside opening hours) has no live wait. A chat that waits
/// too long is deferred: the chat becomes an offline message, and counts as one live wait with the result
/// `missed`. Accepting the deferred chat later adds no second live wait.
#[tokio::test]
async fn live_waits_exclude_offline_messages_and_count_a_deferred_chat_once() {
    let tables = "[service_defaults]\nask_rating = false\ninbox = false\n[hours.never]\nzone = 'UTC'\nopen = []\n\
                  [service.night]\nunit = 'demo'\nqueue = 'support'\nhours = 'never'\n\
                  [service.day]\nunit = 'demo'\nqueue = 'support'\ntimers.leave_message_after = '1s'\n";
    let node = NodePlan::new().center(&(center() + tables)).start().await;
    let night =
        Customer::create_with(&node, &json!({"service": "night", "text": "Where is my order?"})).await;
    expect_queue_metrics(&node, &["queue_waiting{Q} 1", "queue_messages{Q} 1"]).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &night.session).await;
    expect_queue_metrics(&node, &["queue_waiting{Q} 0", "queue_messages{Q} 0"]).await;

    ann.request("POST", "/v1/agents/me/state").json(&json!({"state": "not_ready"})).send().await.ok_json();
    let slow = Customer::create_with(&node, &json!({"service": "day", "text": "Where is my refund?"})).await;
    let deferred = "queue_wait_seconds_count{outcome=\"deferred\",Q} 1";
    expect_queue_metrics(&node, &[deferred, "queue_waiting{Q} 1", "queue_messages{Q} 0"]).await;

    ann.request("POST", "/v1/agents/me/state").json(&json!({"state": "ready"})).send().await.ok_json();
    ann.accept(&mut desk, &slow.session).await;
    let totals = [
        deferred,
        "queue_wait_seconds_count{outcome=\"answered\",Q} 0",
        "message_waits_total{outcome=\"answered\",Q} 2",
        "live_waits_total{Q,result=\"missed\"} 1",
        "live_waits_total{Q,result=\"in_time\"} 0",
    ];
    expect_queue_metrics(&node, &totals).await;
}

/// The alert `HoldfastQueueStuck` computes the number of live chats as `queue_waiting` minus
/// `queue_messages`. No agent is signed in, so both chats in this test are deferred. Such a chat still counts
/// as live if its service sets `hours` and is currently open. The service `support` does not set `hours`, so
/// its chat counts as a message. The service `open` sets `hours` to 24/7, so its chat counts as live.
#[tokio::test]
async fn a_chat_in_an_unstaffed_queue_counts_as_live_only_within_opening_hours() {
    let tables = "[service_defaults]\nask_rating = false\ninbox = false\n\
                  [hours.always]\nzone = 'UTC'\nopen = ['mon-sun 00:00-24:00']\n\
                  [service.open]\nunit = 'demo'\nqueue = 'support'\nhours = 'always'\n";
    let node = NodePlan::new().center(&(center() + tables)).start().await;
    for (service, waiting) in [("support", "queue_waiting{Q} 1"), ("open", "queue_waiting{Q} 2")] {
        Customer::create_with(&node, &json!({"service": service, "text": "Where is my order?"})).await;
        expect_queue_metrics(&node, &[waiting, "queue_messages{Q} 1"]).await;
    }
}

#[tokio::test]
async fn the_last_verdict_of_each_drill_scenario_survives_a_restart() {
    let mut node = Node::start().await;
    for (scenario, result, pause_ms, status) in [
        ("kill", "failed", json!(900), 204),
        ("kill", "passed", json!(250), 204),
        ("freeze", "passed", json!(700), 204),
        ("freeze", "aborted", json!(null), 204),
        ("drain", "inconclusive", json!(40), 204),
        ("drown", "passed", json!(1), 400),
        ("kill", "excellent", json!(1), 400),
        ("kill", "failed", json!(-1), 400),
        ("kill", "failed", json!(u64::MAX), 400),
    ] {
        let body = json!({"scenario": scenario, "result": result, "pause_ms": pause_ms});
        assert_eq!(
            node.ops_request("POST", "/v1/drill/verdicts").json(&body).send().await.status,
            status,
            "{body}"
        );
    }
    let verdicts = async |node: &Node| -> Vec<String> {
        let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        let lines = text.lines().filter_map(|line| line.strip_prefix("holdfast_drill_"));
        lines.filter(|line| line.contains("{scenario=")).map(str::to_owned).collect()
    };
    let before = verdicts(&node).await;
    let (times, values) = before.split_at(3);
    let finished_at = series_value(&times.join("\n"), "finished_timestamp_seconds{scenario=\"kill\"}");
    let now = holdfast_runtime::system_clock().0 as f64 / 1e3;
    assert!((now - finished_at).abs() < SERVICE_LEVEL_TIMEOUT.as_secs_f64(), "{times:?}");
    let expected = [
        "passed{scenario=\"drain\"} 0",
        "passed{scenario=\"freeze\"} 0",
        "passed{scenario=\"kill\"} 1",
        "pause_seconds{scenario=\"drain\"} 0.04",
        "pause_seconds{scenario=\"kill\"} 0.25",
    ];
    assert_eq!(values, expected);

    node.kill();
    node.start_and_wait().await;
    until("the same verdicts", || async { (verdicts(&node).await == before).then_some(()) }).await;
    let audit = node.ops_request("GET", "/v1/admin/audit?action=drill").send().await.ok_json();
    assert!(audit.to_string().contains("verdict of freeze: Aborted"), "{audit}");
}

/// Acts as a trace collector: accepts one batch of traces, and returns the raw request.
async fn collect_traces(collector: tokio::net::TcpListener) -> Vec<u8> {
    let (mut stream, _) = collector.accept().await.expect("the exporter must connect");
    let mut bytes = Vec::new();
    // The exporter keeps the connection open until the response arrives, so use the content length to find
    // the end of the request.
    loop {
        let text = String::from_utf8_lossy(&bytes).to_lowercase();
        let length =
            text.split("content-length: ").nth(1).and_then(|rest| rest.lines().next()?.parse::<usize>().ok());
        let body = text.find("\r\n\r\n").map(|at| text.len() - at - 4);
        if length.zip(body).is_some_and(|(length, body)| body >= length) {
            break;
        }
        assert!(
            stream.read_buf(&mut bytes).await.expect("cannot read") > 0,
            "the exporter closed the connection early"
        );
    }
    stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n").await.expect("cannot respond");
    bytes
}

#[tokio::test]
async fn a_request_is_found_by_its_id_in_logs_and_traces() {
    let collector = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let endpoint = format!("http://{}", collector.local_addr().expect("an address"));
    let plan =
        NodePlan::new().env("HOLDFAST_TRACES__ENDPOINT", &endpoint).env("HOLDFAST_TRACES__RATIO", "1.0");
    let mut node = plan.env("HOLDFAST_LOG__LEVEL", "debug").start().await;
    let request = async {
        let url = format!("{}/v1/records", node.staff_url());
        let answer = http_request("GET", &url).header("x-request-id", "find-me.1").send().await;
        assert_eq!((answer.status, answer.request_id.as_str()), (401, "find-me.1"));
        assert!(node.stop().await.success());
        node.log()
    };
    let (log, bytes) = tokio::join!(request, collect_traces(collector));
    assert!(log.lines().any(|line| line.contains("\"request_id\":\"find-me.1\"")), "{log}");
    let text = String::from_utf8_lossy(&bytes);
    assert!(text.starts_with("POST /v1/traces ") && text.contains("find-me.1"), "{text}");
}
