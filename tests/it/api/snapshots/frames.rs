//! The frames of both WebSockets and the payloads of the SSE stream, recorded from one conversation.

use holdfast_api_types::frames::{RenewedToken, StaffServerFrame, WorkbinAlertJson};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use rustix::process::Signal;
use serde_json::{Value, json};

use crate::support::node::{NodePlan, center};
use crate::support::{Agent, Customer, Socket};

/// Fields of the board that are read from the store in the background, so that they may miss its first frames.
/// The tests of reports and of follow-ups cover them.
const LATE_FIELDS: [&str; 3] = ["today", "follow_ups", "unattended"];

struct Recorder {
    reader: &'static str,
    socket: Socket,
    /// Frames that arrived while another was awaited, so that the order of arrival does not matter.
    skipped: Vec<Value>,
    recorded: Vec<(String, Value)>,
}

impl Recorder {
    fn new(reader: &'static str, socket: Option<Socket>) -> Self {
        Self { reader, socket: socket.expect("a socket"), skipped: Vec::new(), recorded: Vec::new() }
    }

    async fn send(&mut self, frame: Value) {
        assert!(self.socket.send(&frame).await);
    }

    /// Records the first frame with a value at `pointer`, which must equal `expected` unless that is null.
    async fn record(&mut self, name: &str, pointer: &str, expected: impl Into<Value>) -> Value {
        let expected = expected.into();
        let is_wanted = |frame: &Value| {
            frame.pointer(pointer).is_some_and(|value| expected.is_null() || *value == expected)
        };
        let frame = loop {
            if let Some(at) = self.skipped.iter().position(is_wanted) {
                break self.skipped.remove(at);
            }
            self.skipped.push(self.socket.find(|frame| Some(frame.clone())).await);
        };
        self.recorded.push((format!("{}/{name}", self.reader), without_varying_values(frame.clone())));
        frame
    }
}

/// Replaces the values that differ between runs, and the error texts, which are not part of the contract.
fn without_varying_values(value: Value) -> Value {
    let field = |(key, value): (String, Value)| {
        let value = match (key.as_str(), value) {
            ("at" | "since" | "until" | "deadline", Value::String(_)) => json!("TIME"),
            ("session" | "reservation", Value::String(_)) => json!("ID"),
            ("title" | "detail" | "advice", Value::String(_)) => json!("TEXT"),
            ("seq" | "idle_s", Value::Number(_)) => json!(0),
            (_, value) => without_varying_values(value),
        };
        (key, value)
    };
    match value {
        Value::Object(fields) => {
            fields.into_iter().filter(|(key, _)| !LATE_FIELDS.contains(&key.as_str())).map(field).collect()
        }
        Value::Array(items) => items.into_iter().map(without_varying_values).collect(),
        other => other,
    }
}

/// The name and payload of each SSE event, except session events that are not the customer's message.
fn sse_payloads(body: &str) -> impl Iterator<Item = (String, Value)> {
    body.split("\n\n").filter_map(|block| {
        let field = |name: &str| block.lines().find_map(|line| line.strip_prefix(name));
        let name = field("event: ")?;
        let data = serde_json::from_str::<Value>(field("data: ")?).ok()?;
        if let Some(seq) = field("id: ") {
            assert_eq!((data["seq"].to_string().as_str(), data["type"].as_str()), (seq, Some(name)));
        }
        (data["seq"].is_null() || data["id"] == "m1")
            .then(|| (format!("sse/{name}"), without_varying_values(data)))
    })
}

async fn exchange_messages(customer: &mut Recorder, agent: &mut Recorder, session: &str) {
    customer.send(json!({"op": "typing", "preview": "My acc"})).await;
    agent.record("typing", "/typing", ()).await;
    agent.send(json!({"op": "typing", "session": session})).await;
    customer.record("typing", "/typing", ()).await;
    customer.send(json!({"op": "send", "id": "m1", "text": "DE89 3704 0044 0532 0130 00"})).await;
    customer.record("ack", "/ack/id", "m1").await;
    customer.record("event", "/event/id", "m1").await;
    agent.record("event", "/event/id", "m1").await;
    agent.record("original", "/original", ()).await;
    for recorder in [customer, agent] {
        recorder.send(json!({"op": "ping"})).await;
        recorder.record("pong", "/pong", ()).await;
        recorder.send(json!({"op": "send", "id": "r1", "session": session})).await;
        recorder.record("refused-field", "/refused/id", "r1").await;
        let nick = "n".repeat(200);
        recorder
            .send(json!({"op": "notice", "id": "r2", "session": session, "kind": "nick", "nick": nick}))
            .await;
        recorder.record("refused-limit", "/refused/id", "r2").await;
        recorder.send(json!({"op": "fly"})).await;
        recorder.record("refused-frame", "/refused/code", "malformed_json").await;
    }
}

#[tokio::test]
async fn every_server_frame_matches_its_snapshot() {
    let text = center().replacen("[service.sales]", "[service.sales]\ntyping_preview = true", 1)
        + "[mask.iban]\nlive = \"staff\"\n";
    let node = NodePlan::new().center(&text).start().await;
    let mut supervisor = Recorder::new("staff", Agent::sign_in(&node, "sue").await.socket().await);
    supervisor.send(json!({"op": "follow", "what": "board"})).await;
    supervisor.record("board", "/board/agents/0/state", "not_ready").await;

    let mut agent = Recorder::new("staff", Agent::sign_in(&node, "ann").await.socket().await);
    agent.record("agent", "/agent", ()).await;
    let create = json!({"service": "sales", "nick": "Cleo", "text": "Hello", "contact": {"name": "Cleo"}});
    let cleo = Customer::create_with(&node, &create).await;
    let mut customer = Recorder::new("customer", cleo.socket(0).await);
    let mut stream = cleo.request("GET", "/events").header("accept", "text/event-stream").open_stream().await;
    let mut body = stream.next_chunk().await;
    agent.send(json!({"op": "state", "id": "s1", "state": "ready", "reason": "back"})).await;
    agent.record("ack-state", "/ack/id", "s1").await;
    let reservation = agent.record("offer", "/offer", ()).await["offer"]["reservation"].take();
    agent
        .send(json!({"op": "accept", "id": "a1", "session": cleo.session, "reservation": reservation}))
        .await;
    agent.record("ack", "/ack/id", "a1").await;
    agent.record("offer-ended", "/offer_ended", ()).await;
    agent.send(json!({"op": "note", "id": "n1", "session": cleo.session, "text": "Watching"})).await;
    agent.record("ack-note", "/ack/id", "n1").await;
    exchange_messages(&mut customer, &mut agent, &cleo.session).await;

    supervisor.send(json!({"op": "follow", "what": "agent:ann"})).await;
    supervisor.record("followed", "/followed", ()).await;
    supervisor.send(json!({"op": "unfollow", "what": "agent:ann"})).await;
    supervisor.record("followed-over", "/followed", ()).await;
    agent.send(json!({"op": "conclude", "session": cleo.session})).await;
    agent.record("ended", "/ended", ()).await;
    while !String::from_utf8_lossy(&body).contains("{\"resume\":false}\n\n") {
        body.extend(stream.next_chunk().await);
    }
    node.signal(Signal::TERM);
    agent.record("resume", "/resume", ()).await;

    let mut values = [customer.recorded, agent.recorded, supervisor.recorded].concat();
    values.extend(sse_payloads(&String::from_utf8_lossy(&body)));
    // The server renews a token only after 45 minutes.
    let token = RenewedToken { token: "TOKEN".into(), expires_at: Moment(Time(0)) };
    values.push(("staff/token".into(), json!(StaffServerFrame::Token { token })));
    // An alert needs an asynchronous service, whose tests receive a real one.
    let session = "ID".into();
    let workbin = "agent:ann".into();
    let alert =
        WorkbinAlertJson { session, workbin, nick: Some("Cleo"), until: Moment(Time(0)), inbox: None };
    values.push(("staff/alert".into(), without_varying_values(json!(StaffServerFrame::Alert { alert }))));
    super::assert_snapshot("frames.txt", include_str!("frames.txt"), &values);
}
