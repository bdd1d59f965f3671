//! Chats are spread evenly, and agents who have left hold up nobody.

use futures_util::future::join_all;
use serde_json::{Value, json};

use crate::support::http::HttpResponse;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Socket};

const CENTER: &str = r#"
[unit.shop]
title = "Shop"
[unit.other]
title = "Other"
[queue.shop]
unit = "shop"
offer_timeout = "5m"
[service.messages]
unit = "shop"
queue = "shop"
async = true
wake_prefer_for = "1h"
"#;

/// Each agent with a capacity, besides the supervisor Sue, and Oli of another unit.
fn center(agents: &[(&str, u32)], more: &str) -> String {
    let demo = crate::support::node::center();
    let line = |key: &str| demo.lines().rfind(|line| line.starts_with(key)).expect("a hash").to_owned();
    let password = line("password_hash");
    let key = line("key_sha256");
    let account = |name: &str, keys: &str| format!("[agent.{name}]\nnick = '{name}'\n{keys}\n{password}\n");
    let mut text = format!("{CENTER}[key.tests]\n{key}\nroles = ['supervisor', 'admin']\nunits = ['shop']\n");
    text += &account("sue", "units = ['shop']\nroles = ['supervisor']");
    text += &account("oli", "units = ['other']\nroles = ['agent', 'supervisor']");
    for (name, capacity) in agents {
        let keys = format!("units = ['shop']\nroles = ['agent']\nqueues = ['shop']\ncapacity = {capacity}");
        text += &account(name, &keys);
    }
    text + more
}

async fn get(agent: &Agent, path: &str) -> HttpResponse {
    agent.request("GET", path).send().await
}

async fn act(agent: &Agent, customer: &Customer, act: &str, body: Value) -> HttpResponse {
    agent.request("POST", &format!("/v1/sessions/{}/{act}", customer.session)).json(&body).send().await
}

async fn ready_agent(node: &Node, name: &str) -> (Agent, Socket) {
    let agent = Agent::sign_in(node, name).await;
    let socket = agent.go_ready().await;
    (agent, socket)
}

async fn routing(node: &Node, customer: &Customer) -> Value {
    get(&Agent::with_token(node, API_KEY), &format!("/v1/sessions/{}/routing", customer.session))
        .await
        .ok_json()
}

/// Starts a chat, and returns its first routing decision.
async fn offered_chat(node: &Node) -> (Customer, Value) {
    let customer = Customer::create(node, "messages").await;
    let decided = || async { routing(node, &customer).await["decisions"].get(0).cloned() };
    let decision = until("an offer", decided).await;
    (customer, decision)
}

#[tokio::test]
async fn chats_are_spread_in_a_burst_and_after_a_restart() {
    let names = ["ann", "bob", "kim"];
    let mut node = NodePlan::new().center(&center(&names.map(|name| (name, 4)), "")).start().await;
    let team = join_all(names.map(|name| ready_agent(&node, name))).await;
    let burst = async |node: &Node, chats: usize| {
        let offers = join_all((0..chats).map(|_| offered_chat(node))).await;
        offers.into_iter().map(|(_, offer)| offer["agent"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    let mut got = burst(&node, 2).await;
    assert_ne!(got[0], got[1]);
    node.kill();
    node.start_and_wait().await;
    let key = Agent::with_token(&node, API_KEY);
    until("all agents", || async {
        (get(&key, "/v1/board").await.ok_json()["queues"][0]["ready"] == 3).then_some(())
    })
    .await;
    got.extend(burst(&node, 1).await);
    got.sort();
    assert_eq!(got, names);
    let _desks = join_all(team.iter().map(async |(agent, _)| {
        let mut desk = agent.socket().await.expect("a socket");
        desk.find(|frame| frame.get("offer").cloned()).await;
        desk
    }))
    .await;
    // One chat per agent: the order of the next round depends on which agent's journal stores its offer first.
    let mut next = burst(&node, 3).await;
    next.sort();
    assert_eq!(next, names);
}

#[tokio::test]
async fn balancing_fills_agents_in_proportion_and_explains_why() {
    let text = center(&[("ann", 2), ("bob", 6)], "[routing]\nbalance_load = true\n");
    let node = NodePlan::new().center(&text).start().await;
    let (ann, mut desk) = ready_agent(&node, "ann").await;
    ann.accept(&mut desk, &offered_chat(&node).await.0.session).await;
    let (bob, mut desk) = ready_agent(&node, "bob").await;
    let key = Agent::with_token(&node, API_KEY);
    until("Bob", || async {
        (get(&key, "/v1/board").await.ok_json()["queues"][0]["ready"] == 2).then_some(())
    })
    .await;
    for skipped in [json!([]), json!([{"agent": "ann", "cause": "higher_load"}])] {
        let (customer, decision) = offered_chat(&node).await;
        assert_eq!((&decision["agent"], &decision["skipped"]), (&json!("bob"), &skipped));
        bob.accept(&mut desk, &customer.session).await;
    }
}

#[tokio::test]
async fn nobody_waits_for_an_agent_who_has_signed_out() {
    let node = NodePlan::new().center(&center(&[("ann", 1), ("bob", 3)], "")).start().await;
    let (ann, mut desk) = ready_agent(&node, "ann").await;
    let woken = Customer::create(&node, "messages").await;
    ann.accept(&mut desk, &woken.session).await;
    act(&ann, &woken, "park", json!({})).await.ok_json();
    ann.request("POST", "/v1/agents/me/state").json(&json!({"state": "not_ready"})).send().await.ok_json();

    // Ann signs out while the customer waits for her.
    let (bob, mut desk) = ready_agent(&node, "bob").await;
    woken.send("m", "Any news?").await.ok_json();
    let prefers =
        || async { (routing(&node, &woken).await["waiting"]["prefer"]["agent"] == "ann").then_some(()) };
    until("the preference", prefers).await;
    assert!(ann.request("POST", "/v1/sign-out").send().await.status < 300);
    bob.accept(&mut desk, &woken.session).await;

    act(&bob, &woken, "transfer", json!({"agent": "ann"})).await.ok_json();
    let offers = || async { routing(&node, &woken).await["decisions"].get(2).cloned() };
    assert_eq!(until("another offer", offers).await["agent"], "bob");
}

#[tokio::test]
async fn the_chats_in_a_removed_workbin_are_open_to_its_unit() {
    let before = center(&[("ann", 1), ("bob", 2), ("kim", 1)], "[workbin.returns]\nunit = 'shop'\n");
    let mut node = NodePlan::new().center(&before).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let mut parked = Vec::new();
    for workbin in ["agent:ann", "returns"] {
        let customer = Customer::create(&node, "messages").await;
        act(&sue, &customer, "park", json!({"workbin": workbin})).await.ok_json();
        let path = format!("/v1/workbins/{workbin}");
        until("the entry", || async { get(&sue, &path).await.ok_json()["entries"].get(0).cloned() }).await;
        parked.push((workbin, customer));
    }
    let bob = Agent::sign_in(&node, "bob").await;
    assert_eq!(get(&bob, "/v1/workbins/agent:ann").await.error_code(), "no_target");
    node.ops_request("PUT", "/v1/config")
        .header("If-Match", "1")
        .text(center(&[("bob", 2)], ""))
        .send()
        .await
        .ok_json();
    node.kill();
    node.start_and_wait().await;

    let [sue, bob, oli] = [
        Agent::sign_in(&node, "sue").await,
        Agent::sign_in(&node, "bob").await,
        Agent::sign_in(&node, "oli").await,
    ];
    let groups = async |agent: &Agent| {
        let listed = get(agent, "/v1/workbins").await.ok_json();
        let groups = listed["workbins"].as_array().unwrap().iter().filter(|it| it["personal"] == false);
        groups.map(|it| it["workbin"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!([groups(&sue).await, groups(&bob).await], [["agent:ann", "returns"]; 2]);
    assert!(groups(&oli).await.is_empty());
    let _desk = bob.go_ready().await;
    for (workbin, customer) in &parked {
        let list = format!("/v1/workbins/{workbin}");
        let session = format!("/v1/sessions/{}", customer.session);
        assert_eq!(get(&oli, &list).await.error_code(), "no_target");
        assert_eq!(get(&oli, &session).await.status, 404);
        for agent in [&sue, &bob] {
            assert_eq!(get(agent, &list).await.ok_json()["entries"][0]["session"], customer.session);
            get(agent, &format!("{session}/events")).await.ok_json();
        }
        act(&bob, customer, "pull", json!({})).await.ok_json();
    }
}
