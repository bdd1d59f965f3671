//! A bot account that takes a chat gets what other bots get.

use serde_json::{Value, json};

use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer};

/// Each address, note and `staff.` value of the chat contains this.
const HIDDEN_MARKER: &str = "qqhidden";

fn configuration() -> String {
    let center = center();
    let password = center.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    format!(
        "{center}[agent.robot]\nnick = 'Robot'\nroles = ['bot']\nunits = ['demo']\nqueues = ['support']\n{password}\n"
    )
}

#[tokio::test]
async fn a_bot_account_gets_no_note_address_or_file() {
    let node = NodePlan::new().center(&configuration()).start().await;
    let (robot, key) = (Agent::sign_in(&node, "robot").await, Agent::with_token(&node, API_KEY));
    let address = format!("{HIDDEN_MARKER}@example.com");
    let creation = json!({"service": "support", "nick": address, "text": format!("parcel for {address}"),
        "contact": {"email": address}, "data": {"customer.email": address, "customer.plan": "gold"}});
    let customer = Customer::create_with(&node, &creation).await;
    let session = &customer.session;
    let path = format!("/v1/sessions/{session}");
    let write_internally = async |round: u32| {
        let text = format!("parcel {HIDDEN_MARKER} {round}");
        for (route, body) in [
            ("notes", json!({"text": text})),
            ("messages", json!({"text": text, "audience": "staff"})),
            ("data", json!({"set": {"staff.risk": text}})),
        ] {
            key.request("POST", &format!("{path}/{route}")).json(&body).send().await.ok_json();
        }
    };
    write_internally(1).await;
    let file = customer.request("POST", "/files?name=a.txt").text("text").send().await.ok_json();

    let mut socket = robot.go_ready().await;
    let is_clean = |frame: &Value| assert!(!frame.to_string().contains(HIDDEN_MARKER), "{frame}");
    let offer = socket.find(|frame| frame.get("offer").inspect(|offer| is_clean(offer)).cloned()).await;
    let accept = json!({"op": "accept", "reservation": offer["reservation"], "session": session});
    assert!(socket.send(&accept).await);
    let mut read_until = async |field: &str, value: &str| {
        let is_last = |frame: &Value| {
            is_clean(frame);
            (frame["event"][field] == value).then_some(())
        };
        socket.find(is_last).await;
    };
    read_until("type", "assigned").await;
    write_internally(2).await;
    customer.send("m1", &format!("again: {address}")).await.ok_json();
    read_until("text", "again: ********@*******.***").await;
    until("the board's row", || async {
        robot.request("GET", "/v1/board").send().await.ok_json()["open"].get(0).cloned()
    })
    .await;

    let of_session = ["", "/events", "/transcript?format=xml", "/links", "/routing", "/block"];
    let of_record = ["", "/transcript", "/statistics", &format!("/matches?q={HIDDEN_MARKER}")];
    let routes = (of_session.map(|route| format!("{path}{route}")).into_iter())
        .chain(of_record.map(|route| format!("/v1/records/{session}{route}")))
        .chain(
            ["inbox/", "threads/", "responses?session=", "records?through="]
                .map(|it| format!("/v1/{it}{session}")),
        )
        .chain(
            ["agents/me", "board", "inbox", "records", "records?format=csv"].map(|it| format!("/v1/{it}")),
        );
    for route in routes {
        let response = robot.request("GET", &route).send().await;
        assert!(
            response.status < 500 && !response.text.contains(HIDDEN_MARKER),
            "{route}: {}",
            response.text
        );
    }
    let events = robot.request("GET", &format!("{path}/events")).send().await.text;
    assert!(
        events.contains("parcel for *") && events.contains("gold") && events.contains("a.txt"),
        "{events}"
    );
    assert_eq!(robot.request("GET", &format!("{path}/files/{}", file["seq"])).send().await.status, 404);
    assert_eq!(
        robot.request("POST", &format!("{path}/invitations")).json(&json!({})).send().await.status,
        403
    );

    // The node still knows whom to block.
    robot.request("PUT", &format!("{path}/block")).json(&json!({})).send().await.ok_json();
}
