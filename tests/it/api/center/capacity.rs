//! Weights, missed offers, cooldown, external work, and states that supervisors set.

use serde_json::{Value, json};

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell, Socket};

/// An API key of the unit `demo` without the role `supervisor`.
pub(super) const PHONE_KEY: &str = "hk_1111111111111111111111111111111111111111111111111111111111111111";
/// A supervisor's API key of another unit.
const OTHER_KEY: &str = "hk_2222222222222222222222222222222222222222222222222222222222222222";
const PASSWORD_HASH: &str =
    "$argon2id$v=19$m=19456,t=2,p=1$r9bjPMwyW5czC3YmBoN30Q$g03ZkrHZ+YRpjxChZ8mnf7QBBz1n/nFwhDTo/e5ECt8";

const ANN_SKILL_TOML: &str = "skills = { contracts = 4 }\n[skill.contracts]\n";

/// `queue` has more keys of the queue `support`; `end` continues the table of `ann`, who has capacity 3.
pub(super) fn center(queue: &str, end: &str) -> String {
    let key = |name: &str, key: &str, roles: &str, unit: &str| {
        let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, key.as_bytes());
        let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
        format!("[key.{name}]\nkey_sha256 = '{hash}'\nroles = [{roles}]\nunits = ['{unit}']\n")
    };
    let agent = |name: &str, role: &str, unit: &str| {
        format!(
            "[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\npassword_hash = '{PASSWORD_HASH}'\n"
        )
    };
    [
        "[unit.demo]\ntitle = 'Demo'\n[unit.other]\ntitle = 'Other'\n".to_owned(),
        format!(
            "[queue.support]\nunit = 'demo'\n{queue}\n[service.chat]\nunit = 'demo'\nqueue = 'support'\n"
        ),
        key("tests", API_KEY, "'supervisor', 'admin'", "demo"),
        key("phone", PHONE_KEY, "'agent'", "demo"),
        key("other", OTHER_KEY, "'supervisor'", "other"),
        agent("sue", "supervisor", "demo"),
        agent("olga", "supervisor", "other"),
        agent("ann", "agent", "demo"),
        format!("queues = ['support']\ncapacity = 3\n{end}"),
    ]
    .concat()
}

async fn start(queue: &str, end: &str) -> (Node, Agent, Socket) {
    let node = NodePlan::new().center(&center(queue, end)).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let socket = ann.go_ready().await;
    (node, ann, socket)
}

async fn send(node: &Node, token: &str, request: &str, body: Value) -> HttpResponse {
    let (method, path) = request.split_once(' ').expect("a method and a path");
    let request = http_request(method, &format!("{}/v1/agents/{path}", node.staff_url())).bearer(token);
    if body.is_null() { request } else { request.json(&body) }.send().await
}

async fn status(agent: &Agent) -> Value {
    agent.request("GET", "/v1/agents/me").send().await.ok_json()
}

async fn offer(socket: &mut Socket) -> Value {
    socket.find(|frame| frame.get("offer").cloned()).await
}

async fn wait_for_load(socket: &mut Socket, load: u32) -> Value {
    socket.find(|frame| (frame["agent"]["load"] == load).then(|| frame["agent"].clone())).await
}

#[track_caller]
fn assert_error(response: &HttpResponse, status: u16, code: &str) {
    assert_eq!((response.status, response.error_code().as_str()), (status, code), "{}", response.text);
}

#[tokio::test]
async fn a_heavy_conversation_takes_its_weight_and_a_light_one_fills_the_rest() {
    let heavy = format!("{ANN_SKILL_TOML}[service.heavy]\nunit = 'demo'\nqueue = 'support'\nweight = 2\n");
    let (node, ann, mut socket) = start("", &heavy).await;
    let first = Customer::create(&node, "heavy").await;
    let offered = offer(&mut socket).await;
    assert_eq!((&offered["session"], &offered["weight"]), (&json!(first.session), &json!(2)));
    assert_eq!((&offered["reasons"]["eligible"], &offered["mode"]), (&json!(1), &Value::Null));
    Customer::create(&node, "heavy").await;
    let light = Customer::create(&node, "chat").await;
    assert_eq!(offer(&mut socket).await["session"], light.session);
    let state = status(&ann).await;
    assert_eq!((&state["load"], &state["busy"]), (&json!(3), &json!(2)));
    for (path, token) in [("/v1/board", API_KEY), ("/v1/choices", ann.token.as_str())] {
        let row = until(path, || async {
            let list = http_request("GET", &format!("{}{path}", node.staff_url()))
                .bearer(token)
                .send()
                .await
                .ok_json();
            list["agents"].as_array()?.iter().find(|row| row["agent"] == "ann" && row["load"] == 3).cloned()
        })
        .await;
        assert_eq!((&row["state"], &row["capacity"]), (&json!("ready"), &json!(3)), "{path}");
        assert_eq!(row["skills"], json!({"contracts": 4}), "{path}");
    }
}

#[tokio::test]
async fn an_agent_who_misses_an_offer_becomes_not_ready() {
    let (node, _ann, mut socket) = start("offer_timeout = '1s'\nmissed_max = 1", "").await;
    let customer = Customer::create(&node, "chat").await;
    let reason = socket
        .find(|frame| (frame["agent"]["state"] == "not_ready").then(|| frame["agent"]["reason"].clone()));
    assert_eq!(reason.await, "no_answer");
    assert!(socket.send(&json!({"op": "state", "state": "ready"})).await);
    assert_eq!(offer(&mut socket).await["session"], customer.session);
}

#[tokio::test]
async fn the_next_offer_comes_after_the_cooldown() {
    let (node, ann, mut socket) = start("cooldown = '1s'", "").await;
    let first = Customer::create(&node, "chat").await;
    ann.accept(&mut socket, &first.session).await;
    let path = format!("/v1/sessions/{}", first.session);
    ann.request("POST", &format!("{path}/close")).json(&json!({})).send().await.ok_json();
    let concluded = ann.request("POST", &format!("{path}/conclude")).json(&json!({})).send().await.ok_json();
    wait_for_load(&mut socket, 0).await;
    Customer::create(&node, "chat").await;
    let time = |value: &Value| holdfast_api_types::time::parse(value.as_str().unwrap()).unwrap();
    let deadline = time(&offer(&mut socket).await["deadline"]);
    // The offer lasts 30 s. The journals' clocks may differ by a few milliseconds.
    assert!(deadline.since(time(&concluded["at"])) >= 30_900);
}

#[tokio::test]
async fn external_work_withdraws_an_offer_survives_a_restart_and_ends() {
    let (mut node, ann, mut socket) = start("", "").await;
    let customer = Customer::create(&node, "chat").await;
    offer(&mut socket).await;
    let call = json!({"id": "1", "ttl_s": 600});
    assert_eq!(
        send(&node, PHONE_KEY, "PUT ann/busy/call-1", call.clone()).await.ok_json()["repeated"],
        false
    );
    assert_eq!(socket.find(|frame| frame.get("offer_ended").cloned()).await["why"], "withdrawn");
    let work = wait_for_load(&mut socket, 3).await["work"].clone();
    assert_eq!((&work[0]["work"], &work[0]["weight"]), (&json!("call-1"), &json!(3)));

    node.kill();
    node.start_and_wait().await;
    assert_eq!(send(&node, PHONE_KEY, "PUT ann/busy/call-1", call).await.ok_json()["repeated"], true);
    assert_eq!(status(&ann).await["work"], work);
    let mut socket = ann.socket().await.unwrap();
    for _ in 0..2 {
        assert_eq!(send(&node, PHONE_KEY, "DELETE ann/busy/call-1", Value::Null).await.status, 204);
    }
    assert_eq!(offer(&mut socket).await["session"], customer.session);
}

#[tokio::test]
async fn external_work_is_renewed_by_a_new_id_and_expires() {
    let (node, _ann, mut socket) = start("", "").await;
    send(&node, PHONE_KEY, "PUT ann/busy/mail", json!({"id": "1", "weight": 1, "ttl_s": 600}))
        .await
        .ok_json();
    wait_for_load(&mut socket, 1).await;
    send(&node, PHONE_KEY, "PUT ann/busy/mail", json!({"id": "2", "weight": 2, "ttl_s": 1})).await.ok_json();
    wait_for_load(&mut socket, 2).await;
    assert_eq!(wait_for_load(&mut socket, 0).await["work"], json!([]));
}

#[tokio::test]
async fn external_work_needs_an_api_key_of_the_unit_and_valid_values() {
    let (node, ann, _socket) = start("", "").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let valid = json!({"ttl_s": 60});
    for request in ["PUT ann/busy/call", "DELETE ann/busy/call"] {
        assert_error(&send(&node, &ann.token, request, valid.clone()).await, 403, "not_allowed");
        assert_error(&send(&node, &sue.token, request, valid.clone()).await, 403, "not_allowed");
        assert_error(&send(&node, OTHER_KEY, request, valid.clone()).await, 422, "no_target");
    }
    assert_error(&send(&node, PHONE_KEY, "PUT nobody/busy/call", valid.clone()).await, 422, "no_target");
    assert_error(&send(&node, OTHER_KEY, "PUT olga/busy/call", valid.clone()).await, 409, "not_signed_in");
    assert_eq!(send(&node, OTHER_KEY, "DELETE olga/busy/call", Value::Null).await.status, 204);
    let invalid = [
        ("call", json!({"ttl_s": 0}), "ttl_s"),
        ("call", json!({"ttl_s": 3_601}), "ttl_s"),
        ("call", json!({"ttl_s": 60, "weight": 0}), "weight"),
        (&"x".repeat(65)[..], valid.clone(), "work"),
    ]
    .map(|(work, body, field)| (format!("PUT ann/busy/{work}"), body, field));
    for (request, body, field) in invalid {
        let response = send(&node, PHONE_KEY, &request, body).await;
        assert_error(&response, 422, "malformed_field");
        assert_eq!(response.json()["field"], field);
    }
    assert_eq!(status(&ann).await["load"], 0);
    for work in 0..16 {
        send(&node, PHONE_KEY, &format!("PUT ann/busy/{work}"), valid.clone()).await.ok_json();
    }
    assert_error(&send(&node, PHONE_KEY, "PUT ann/busy/16", valid).await, 429, "too_many");
}

#[tokio::test]
async fn only_a_supervisor_of_the_unit_sets_an_agents_state() {
    let (node, ann, mut socket) = start("", "").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let olga = Agent::sign_in(&node, "olga").await;
    let body = json!({"id": "1", "state": "not_ready", "reason": "meeting"});
    for token in [ann.token.as_str(), PHONE_KEY] {
        assert_error(&send(&node, token, "POST ann/state", body.clone()).await, 403, "not_allowed");
    }
    for token in [olga.token.as_str(), OTHER_KEY] {
        assert_error(&send(&node, token, "POST ann/state", body.clone()).await, 422, "no_target");
    }
    // The agent's own request with the same id does not make the supervisor's a duplicate.
    send(&node, &ann.token, "POST me/state", json!({"id": "1", "state": "not_ready"})).await.ok_json();
    send(&node, &sue.token, "POST ann/state", body.clone()).await.ok_json();
    socket.find(|frame| (frame["agent"]["reason"] == "meeting").then_some(())).await;
    send(&node, API_KEY, "POST ann/state", json!({"state": "ready"})).await.ok_json();
    assert_eq!(send(&node, &sue.token, "POST ann/state", body.clone()).await.ok_json()["repeated"], true);
    assert_eq!(status(&ann).await["state"], "ready");
    let is_audit = |line: &str| line.contains("agent_state") && line.contains("agent:sue");
    until("the audit line", || async { node.log().lines().any(is_audit).then_some(()) }).await;
    ann.request("POST", "/v1/sign-out").send().await;
    assert_error(&send(&node, API_KEY, "POST ann/state", body).await, 409, "not_signed_in");
}

#[tokio::test]
async fn the_documented_telephony_bridge_works() {
    let (node, ann, _socket) = start("", "").await;
    let staff = node.staff_url();
    let page = include_str!("../../../../docs/administration/capacity.md");
    if !Shell::new().run_document(page, &[("http://127.0.0.1:7081", &staff), ("hk_...", API_KEY)]).await {
        return;
    }
    let state = status(&ann).await;
    let work: Vec<_> = state["work"].as_array().unwrap().iter().map(|work| &work["work"]).collect();
    assert_eq!((work, &state["reason"]), (vec![&json!("4712")], &json!("meeting")));
}
