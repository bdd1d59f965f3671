//! Tags, reply deadlines and unanswered customers through the API.

use serde_json::{Value, json};

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

const TAGS: &str = r#"
[unit.tagging]
title = "Tagging"
[unit.elsewhere]
title = "Elsewhere"
[queue.tagging]
unit = "tagging"
[service.tagging]
unit = "tagging"
queue = "tagging"
[service.urgent]
unit = "tagging"
queue = "tagging"
first_reply = "1s"
[service.impatient]
unit = "tagging"
queue = "tagging"
timers = { idle_alert_after = "1s" }
[tag.damaged]
title = "Damaged parcel"
units = ["tagging"]
[tag.private]
units = ["elsewhere"]
"#;

async fn start() -> Node {
    let center = center().replace("units = [\"demo\"]", "units = [\"demo\", \"tagging\"]");
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let staff = [
        ("tia", "agent", "tagging"),
        ("tom", "agent", "tagging"),
        ("tess", "supervisor", "tagging"),
        ("tad", "admin", "tagging"),
        ("otto", "supervisor", "elsewhere"),
    ];
    let staff = staff.map(|(name, role, unit)| {
        let queues = if role == "agent" { "queues = ['tagging']" } else { "" };
        format!(
            "[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{queues}\n{password}\n"
        )
    });
    NodePlan::new().center(&format!("{center}{TAGS}{}", staff.concat())).start().await
}

async fn tag(caller: &Agent, session: &str, body: Value) -> HttpResponse {
    caller.request("POST", &format!("/v1/sessions/{session}/tags")).json(&body).send().await
}

async fn get(caller: &Agent, path: &str) -> Value {
    caller.request("GET", path).send().await.ok_json()
}

#[tokio::test]
async fn tags_reach_the_session_and_its_record_but_not_the_customer() {
    let mut node = start().await;
    let tia = Agent::sign_in(&node, "tia").await;
    let mut socket = tia.go_ready().await;
    let customer = Customer::create(&node, "tagging").await;
    let session = &customer.session;
    tia.accept(&mut socket, session).await;
    let choices = get(&tia, "/v1/choices").await["tags"].as_array().cloned().expect("tags");
    assert!(choices.contains(&json!({"tag": "damaged", "title": "Damaged parcel", "units": ["tagging"]})));
    assert!(choices.iter().all(|choice| choice["tag"] != "private"));

    assert!(socket.send(&json!({"op": "tags", "session": session, "id": "t1", "add": ["damaged"]})).await);
    let seq = socket.wait_ack("t1").await;
    assert_eq!(tag(&tia, session, json!({"id": "t1", "add": ["damaged"]})).await.ok_json()["seq"], seq);
    let reused = tag(&tia, session, json!({"id": "t1", "remove": ["damaged"]})).await;
    assert_eq!(reused.error_code(), "message_id_reused");
    assert!(!customer.request("GET", "/transcript").send().await.text.contains("damaged"));
    assert!(!customer.request("GET", "").send().await.text.contains("damaged"));

    node.kill();
    node.start_and_wait().await;
    let key = Agent::with_token(&node, API_KEY);
    assert_eq!(get(&key, &format!("/v1/sessions/{session}")).await["head"]["tags"], json!(["damaged"]));
    until("the record", || async {
        let record = key.request("GET", &format!("/v1/records/{session}")).send().await.json();
        (record["tags"] == json!(["damaged"])).then_some(())
    })
    .await;
}

#[tokio::test]
async fn only_those_who_may_edit_a_conversation_can_tag_it() {
    let node = start().await;
    let customer = Customer::create(&node, "tagging").await;
    let session = &customer.session;
    let body = || json!({"add": ["damaged"]});
    for (name, code) in
        [("tom", "not_in_session"), ("tad", "not_allowed"), ("otto", "no_session"), ("tess", "")]
    {
        assert_eq!(
            tag(&Agent::sign_in(&node, name).await, session, body()).await.error_code(),
            code,
            "{name}"
        );
    }
    assert_eq!(customer.request("POST", "/tags").json(&body()).send().await.status, 404);
    let url = format!("{}/v1/sessions/{session}/tags", node.staff_url());
    assert_eq!(http_request("POST", &url).bearer(&customer.token).json(&body()).send().await.status, 401);

    let key = Agent::with_token(&node, API_KEY);
    for (body, status, code) in [
        (json!({"add": ["private"]}), 422, "no_tag"),
        (json!({"remove": ["unknown"]}), 422, "no_tag"),
        (json!({"add": ["damaged"], "remove": ["damaged"]}), 422, "malformed_field"),
        (json!({"add": vec!["damaged"; 17]}), 413, "too_large"),
        (json!({"add": "damaged"}), 400, "malformed_json"),
        (json!({"remove": ["damaged"]}), 200, ""),
    ] {
        let answer = tag(&key, session, body).await;
        assert_eq!((answer.status, answer.error_code().as_str()), (status, code), "{}", answer.text);
    }
    assert_eq!(get(&key, &format!("/v1/sessions/{session}")).await["head"]["tags"], json!([]));
}

#[tokio::test]
async fn a_missed_deadline_is_on_the_board_until_the_reply() {
    let node = start().await;
    let tia = Agent::sign_in(&node, "tia").await;
    let tess = Agent::sign_in(&node, "tess").await;
    let customer = Customer::create(&node, "urgent").await;
    let board_shows = async |list: &str, overdue: Value| {
        until("the board", || async {
            let row = get(&tess, "/v1/board").await[list][0].clone();
            (row["session"] == customer.session && row["overdue"] == overdue).then_some(())
        })
        .await;
    };
    board_shows("waiting", json!("first_reply")).await;
    let mut socket = tia.go_ready().await;
    tia.accept(&mut socket, &customer.session).await;
    board_shows("open", json!("first_reply")).await;
    tia.send_text(&mut socket, &customer.session, "m1", "Sorry for the wait.").await;
    board_shows("open", Value::Null).await;
    let status = get(&tess, &format!("/v1/sessions/{}", customer.session)).await;
    assert_eq!(status["head"]["missed_deadlines"], 1);
    assert!(customer.events().await.iter().all(|event| event["type"] != "reply_deadline_missed"));
}

#[tokio::test]
async fn a_colleague_is_offered_the_customer_of_an_agent_who_never_replies() {
    let node = start().await;
    let tia = Agent::sign_in(&node, "tia").await;
    let tom = Agent::sign_in(&node, "tom").await;
    let mut silent = tia.go_ready().await;
    let mut colleague = tom.go_ready().await;
    let customer = Customer::create(&node, "impatient").await;
    tia.accept(&mut silent, &customer.session).await;
    let is_missed = |frame: &Value| frame["event"]["type"] == "reply_deadline_missed";
    let missed = silent.find(|frame| is_missed(frame).then(|| frame["event"].clone())).await;
    assert_eq!((&missed["kind"], &missed["agent"]), (&json!("idle"), &json!("tia")));
    colleague.find(|frame| (frame["offer"]["session"] == customer.session).then_some(())).await;
    assert!(customer.events().await.iter().all(|event| event["type"] != "idle_alert"));
}

#[tokio::test]
async fn the_example_of_the_manual_works() {
    let node = start().await;
    let session = Customer::create(&node, "tagging").await.session;
    let shell = Shell::new().env("STAFF", &node.staff_url()).env("TOKEN", API_KEY).env("SESSION", &session);
    let manual = include_str!("../../../../docs/administration/tags-and-deadlines.md");
    if !shell.run_document(manual, &[("refund", "damaged")]).await {
        return;
    }
    let status = get(&Agent::with_token(&node, API_KEY), &format!("/v1/sessions/{session}")).await;
    assert_eq!(status["head"]["tags"], json!(["damaged"]));
}
