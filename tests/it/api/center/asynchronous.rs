//! Asynchronous chat end to end: parking, workbins, alerts, resuming, reopening and threads.

use serde_json::{Value, json};

use crate::support::desk::Shell;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};

const MANUAL: &str = include_str!("../../../../docs/administration/asynchronous-chat.md");

/// The manual's examples add the service `messages`, which has alerts, and the workbin `returns`.
const CENTER: &str = r#"
[unit.shop]
title = "Shop"
[unit.other]
title = "Other"
[queue.shop]
unit = "shop"
[service.once]
unit = "shop"
queue = "shop"
async = true
reopen_within = "0s"
[service.live]
unit = "shop"
queue = "shop"
"#;

/// Ann and Ben are agents of the shop and Sue its supervisor; Oli supervises another unit; Ada is an admin.
async fn start() -> Node {
    let demo = crate::support::node::center();
    let line = |key: &str| demo.lines().rfind(|line| line.starts_with(key)).expect("a hash").to_owned();
    let password = line("password_hash");
    let key = line("key_sha256");
    let mut text = format!("{CENTER}\n[key.tests]\n{key}\nroles = [\"supervisor\"]\nunits = [\"shop\"]\n");
    text.extend(MANUAL.split("```toml").skip(1).filter_map(|rest| rest.split("```").next()));
    for (name, unit, roles, queues) in [
        ("ann", "shop", r#""agent""#, r#""shop""#),
        ("ben", "shop", r#""agent""#, ""),
        ("sue", "shop", r#""supervisor""#, ""),
        ("oli", "other", r#""agent", "supervisor""#, ""),
        ("ada", "shop", r#""admin""#, ""),
    ] {
        text += &format!("[agent.{name}]\nnick = \"{name}\"\nunits = [\"{unit}\"]\nroles = [{roles}]\n");
        text += &format!("queues = [{queues}]\n{password}\n");
    }
    NodePlan::new().center(&text).start().await
}

async fn act(agent: &Agent, customer: &Customer, act: &str, body: Value) -> HttpResponse {
    agent.request("POST", &format!("/v1/sessions/{}/{act}", customer.session)).json(&body).send().await
}

async fn get(agent: &Agent, path: &str) -> HttpResponse {
    agent.request("GET", path).send().await
}

/// Waits until the workbin lists exactly these conversations, with these unread marks.
async fn expect_workbin(agent: &Agent, workbin: &str, expected: &[(&Customer, bool)]) -> Value {
    let expected: Vec<Value> = expected.iter().map(|(it, unread)| json!([it.session, unread])).collect();
    until("the workbin's entries", || async {
        let page = get(agent, &format!("/v1/workbins/{workbin}")).await.ok_json();
        let entries = page["entries"].as_array()?.iter().map(|it| json!([it["session"], it["unread"]]));
        (entries.collect::<Vec<_>>() == expected).then_some(page)
    })
    .await
}

async fn served_chat(node: &Node, ann: &Agent, desk: &mut Socket) -> Customer {
    let customer = Customer::create(node, "messages").await;
    ann.accept(desk, &customer.session).await;
    customer
}

async fn reopen(node: &Node, customer: &Customer) -> Customer {
    let entered = customer.request("POST", "/reopen").send().await.ok_json();
    let text = |key: &str| entered[key].as_str().expect(key).to_owned();
    Customer::existing(node, &text("session"), 1, &text("token"))
}

async fn close(customer: &Customer) {
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
}

#[tokio::test]
async fn a_parked_conversation_alerts_its_agent_who_resumes_it_above_capacity() {
    let node = start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let first = served_chat(&node, &ann, &mut desk).await;
    let seq = first.send("m1", "Where is my parcel?").await.ok_json()["seq"].as_u64().unwrap();
    assert_eq!(act(&ann, &first, "park", json!({"after": seq - 1})).await.error_code(), "unread_messages");
    let body = json!({"id": "p", "after": seq, "note": "Card 4111 1111 1111 1111"});
    act(&ann, &first, "park", body.clone()).await.ok_json();
    assert_eq!(act(&ann, &first, "park", body).await.ok_json()["repeated"], true);
    let page = expect_workbin(&ann, "agent:ann", &[(&first, false)]).await;
    assert_eq!(page["entries"][0]["nick"], "Cleo");
    let path = format!("/v1/sessions/{}", first.session);
    let status = get(&ann, &path).await.ok_json();
    assert_eq!((&status["async"], &status["head"]["parked"]["workbin"]), (&json!(true), &json!("agent:ann")));
    let transcript = get(&ann, &format!("{path}/transcript")).await.text;
    assert!(transcript.contains("Card ") && !transcript.contains("4111 1111 1111"), "{transcript}");

    // Her only capacity is free again.
    let second = served_chat(&node, &ann, &mut desk).await;
    first.send("m2", "Any news?").await.ok_json();
    desk.find(|frame| (frame["alert"]["session"] == first.session).then_some(())).await;
    expect_workbin(&ann, "agent:ann", &[(&first, true)]).await;
    let ben = Agent::sign_in(&node, "ben").await;
    assert_eq!(act(&ben, &first, "pull", json!({})).await.error_code(), "not_allowed");
    act(&ann, &first, "pull", json!({})).await.ok_json();
    expect_workbin(&ann, "agent:ann", &[]).await;
    ann.send_text(&mut desk, &first.session, "a1", "It arrives today.").await;

    // The allowance does not apply to a group workbin.
    act(&ann, &second, "park", json!({"workbin": "returns"})).await.ok_json();
    expect_workbin(&ben, "returns", &[(&second, false)]).await;
    until("the release", || async {
        (get(&ann, "/v1/agents/me").await.ok_json()["busy"] == 1).then_some(())
    })
    .await;
    assert_eq!(act(&ann, &second, "pull", json!({})).await.error_code(), "at_capacity");
    act(&ben, &second, "pull", json!({})).await.ok_json();

    let seen = json!([first.events().await, first.request("GET", "").send().await.ok_json()]).to_string();
    assert!(!seen.contains("park") && !seen.contains("workbin"), "{seen}");
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    for line in ["parked_total 2", "unparked_total{why=\"message\"} 1", "unparked_total{why=\"pull\"} 1"] {
        assert!(metrics.contains(&format!("holdfast_{line}\n")), "{line}");
    }
}

#[tokio::test]
async fn a_message_is_routed_at_once_if_the_workbins_agent_is_signed_out() {
    let mut node = start().await;
    let customer = Customer::create(&node, "messages").await;
    let sue = Agent::sign_in(&node, "sue").await;
    act(&sue, &customer, "park", json!({"workbin": "agent:ben"})).await.ok_json();
    node.kill();
    node.start_and_wait().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let ann = Agent::sign_in(&node, "ann").await;
    let customer = Customer::existing(&node, &customer.session, 1, &customer.token);
    expect_workbin(&sue, "agent:ben", &[(&customer, false)]).await;
    customer.send("m", "Hello?").await.ok_json();
    ann.accept(&mut ann.go_ready().await, &customer.session).await;
    expect_workbin(&sue, "agent:ben", &[]).await;
}

#[tokio::test]
async fn workbins_are_open_by_role_and_unit() {
    let node = start().await;
    let customer = Customer::create(&node, "messages").await;
    let mut staff = vec![("key", Agent::with_token(&node, API_KEY))];
    for name in ["ann", "ben", "sue", "oli", "ada"] {
        staff.push((name, Agent::sign_in(&node, name).await));
    }
    let all = "returns agent:ann agent:ben";
    let open = [all, "agent:ann returns", "agent:ben returns", all, "agent:oli"];
    for ((name, agent), open) in staff.iter().zip(open) {
        let list = get(agent, "/v1/workbins").await.ok_json();
        let names: Vec<_> = list["workbins"].as_array().unwrap().iter().map(|it| &it["workbin"]).collect();
        assert_eq!(names, open.split(' ').collect::<Vec<_>>(), "{name}");
        for workbin in ["returns", "agent:ann", "agent:sue", "nowhere"] {
            let status = get(agent, &format!("/v1/workbins/{workbin}")).await.status;
            assert_eq!(status, if open.contains(workbin) { 200 } else { 422 }, "{name}, {workbin}");
        }
    }
    let [_, ann, _, sue, oli, ada] = [0, 1, 2, 3, 4, 5].map(|at| &staff[at].1);
    for path in ["/v1/workbins", "/v1/workbins/returns", &format!("/v1/threads/{}", customer.session)] {
        assert_eq!(get(ada, path).await.error_code(), "not_allowed");
        assert_eq!(get(&Agent::with_token(&node, &customer.token), path).await.status, 401);
    }
    assert_eq!(get(ann, "/v1/workbins/returns?cursor=x").await.status, 422);
    for (agent, body, code) in [
        (ann, json!({}), "not_assigned"),
        (oli, json!({}), "no_session"),
        (ada, json!({}), "not_allowed"),
        (sue, json!({"workbin": "agent:oli"}), "no_target"),
        (sue, json!({"workbin": "returns", "due": "2020-01-01T00:00:00Z"}), "malformed_field"),
    ] {
        assert_eq!(act(agent, &customer, "park", body).await.error_code(), code);
    }
    let live = Customer::create(&node, "live").await;
    assert_eq!(act(sue, &live, "park", json!({"workbin": "returns"})).await.error_code(), "not_async");
}

#[tokio::test]
async fn a_customer_reopens_a_thread_from_two_devices() {
    let node = start().await;
    let service =
        http_request("GET", &format!("{}/v1/services/messages", node.public_url())).send().await.ok_json();
    assert_eq!((&service["async"], &service["reopen"]), (&json!(true), &json!(true)));
    let body = json!({"service": "messages", "nick": "Cleo", "contact": {"name": "Cleo Example"}});
    let first = Customer::create_with(&node, &body).await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &first.session).await;
    assert_eq!(first.request("POST", "/reopen").send().await.error_code(), "session_open");
    first
        .request("POST", "/notices")
        .json(&json!({"kind": "nick", "nick": "Cleopatra"}))
        .send()
        .await
        .ok_json();
    act(&ann, &first, "conclude", json!({})).await.ok_json();

    let (second, other_device) = tokio::join!(reopen(&node, &first), reopen(&node, &first));
    assert_eq!(second.session, other_device.session);
    other_device.send("m", "One more question").await.ok_json();
    ann.accept(&mut desk, &second.session).await;
    let status = get(&ann, &format!("/v1/sessions/{}", second.session)).await.ok_json();
    let inherited =
        json!([status["parties"][0]["nick"], status["head"]["contact"]["name"], status["head"]["thread"]]);
    assert_eq!(inherited, json!(["Cleopatra", "Cleo Example", first.session]));
    let events = get(&ann, &format!("/v1/sessions/{}/events?from=0", second.session)).await.ok_json();
    let queued = events["events"].as_array().unwrap().iter().find(|event| event["type"] == "queued").unwrap();
    assert!(queued.to_string().contains("\"ann\""), "it prefers the last agent: {queued}");

    // A device that missed the second conversation arrives in the third.
    close(&second).await;
    let third = reopen(&node, &first).await;
    assert_eq!(reopen(&node, &second).await.session, third.session);
    let path = format!("/v1/threads/{}", second.session);
    let page = until("the third head", || async {
        Some(get(&ann, &format!("{path}?limit=2")).await.ok_json()).filter(|page| page["cursor"].is_string())
    })
    .await;
    let rest = get(&ann, &format!("{path}?cursor={}", page["cursor"].as_str().unwrap())).await.ok_json();
    let records = [&page["records"][0], &page["records"][1], &rest["records"][0]];
    assert_eq!(
        records.map(|it| it["session"].as_str().unwrap()),
        [&first, &second, &third].map(|it| &*it.session)
    );
    assert_eq!((&page["thread"], &rest["cursor"]), (&json!(first.session), &Value::Null));

    let stranger = Customer::create(&node, "live").await;
    assert_eq!(get(&Agent::sign_in(&node, "sue").await, &path).await.ok_json()["thread"], first.session);
    assert_eq!(get(&Agent::sign_in(&node, "oli").await, &path).await.error_code(), "no_session");
    assert_eq!(get(&Agent::sign_in(&node, "ben").await, &path).await.status, 403);
    let elsewhere = format!("/v1/threads/{}?through={}", stranger.session, second.session);
    assert_eq!(get(&ann, &elsewhere).await.error_code(), "no_session");
}

#[tokio::test]
async fn only_an_asynchronous_service_has_long_tokens_and_reopens() {
    let node = start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    for (service, days, code) in [("live", 7, "not_async"), ("once", 30, "reopen_expired")] {
        let customer = Customer::create(&node, service).await;
        let renewed = customer.request("POST", "/token").send().await.ok_json();
        let time = |value: &Value| value.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second();
        let lasts = time(&renewed["expires_at"]) - time(&customer.events().await[0]["at"]);
        assert_eq!((lasts + 3_600) / 86_400, days);
        close(&customer).await;
        assert_eq!(customer.request("POST", "/reopen").send().await.error_code(), code);
    }
    let removed = Customer::create(&node, "messages").await;
    act(&sue, &removed, "parties/1/remove", json!({})).await.ok_json();
    assert_eq!(removed.request("POST", "/reopen").send().await.error_code(), "not_allowed");
}

#[tokio::test]
async fn the_examples_of_the_manual_work() {
    let node = start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = served_chat(&node, &ann, &mut desk).await;
    let after = format!("\"after\": {}", customer.send("m", "Hello").await.ok_json()["seq"]);
    let shell = Shell::new()
        .env("STAFF", &node.staff_url())
        .env("PUBLIC", &node.public_url())
        .env("TOKEN", &ann.token);
    let shell = shell.env("SESSION", &customer.session).env("CUSTOMER_TOKEN", &customer.token);
    if !shell.run_document(MANUAL, &[("\"after\": 12", &after)]).await {
        return;
    }
    assert_eq!(customer.request("POST", "/reopen").send().await.ok_json()["repeated"], true);
}
