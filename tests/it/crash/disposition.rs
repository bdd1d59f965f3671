//! Tests that a disposition (the outcome that an agent selects for a conversation) is recorded exactly once.
//! The test kills the node during each request, and then retries the request.

use serde_json::{Value, json};

use super::super::support::wait::until;
use super::super::support::{Agent, Customer, Node};
use super::{Rng, sleep_millis};

#[tokio::test]
async fn a_disposition_survives_kills_and_is_filed_once() {
    let rounds: u64 = if std::env::var_os("FULL_SWEEPS").is_some() { 6 } else { 2 };
    let mut rng = Rng::new();
    let mut node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut kills = 0;
    let mut requests = 0;
    for round in 0..rounds {
        let mut desk = ann.go_ready().await;
        let customer = Customer::create(&node, "support").await;
        let session = customer.session.clone();
        ann.accept(&mut desk, &session).await;
        customer.send("m1", "Thank you, bye.").await.ok_json();
        customer.request("POST", "/leave").json(&json!({"id": "l1", "then": "close"})).send().await.ok_json();
        // Kill the node after the customer has left and before the agent sends the disposition.
        node.kill();
        node.start_and_wait().await;

        let filed = json!({"id": "d1", "code": "solved"});
        let first =
            send_through_kill(&mut node, &ann, &session, "disposition", &filed, &mut rng, &mut requests)
                .await;
        let again =
            send_through_kill(&mut node, &ann, &session, "disposition", &filed, &mut rng, &mut requests)
                .await;
        assert_eq!((&first["seq"], &again["repeated"]), (&again["seq"], &json!(true)), "round {round}");
        let other = json!({"id": "d1", "code": "unsolved"});
        let path = format!("/v1/sessions/{session}/disposition");
        assert_eq!(ann.request("POST", &path).json(&other).send().await.error_code(), "message_id_reused");
        // Also kill the node during the `conclude` request. That request causes the conversation to be
        // archived.
        let done = json!({"id": "c1", "note": "done"});
        send_through_kill(&mut node, &ann, &session, "conclude", &done, &mut rng, &mut requests).await;
        wait_until_closed(&ann, &session).await;
        let late =
            send_through_kill(&mut node, &ann, &session, "disposition", &filed, &mut rng, &mut requests)
                .await;
        assert_eq!((&first["seq"], &late["repeated"]), (&late["seq"], &json!(true)), "round {round}");
        kills += 5;

        let transcript = format!("/v1/records/{session}/transcript");
        let transcript = ann.request("GET", &transcript).send().await.ok_json();
        let events = transcript["events"].as_array().expect("events").clone();
        let of = |kind: &str| events.iter().filter(|event| event["type"] == kind).count();
        assert_eq!(
            (of("disposition"), of("concluded"), of("note")),
            (1, 1, 1),
            "round {round}: {transcript}"
        );
        let head = ann.request("GET", &format!("/v1/records/{session}")).send().await.ok_json();
        assert_eq!(head["disposition"], "solved", "round {round}");
    }
    println!("seed {}: {rounds} conversations, {kills} kills, {requests} requests", rng.seed);
}

/// Sends a request and kills the node at a random moment. Then restarts the node, and retries the request
/// with the same id until there is a response.
async fn send_through_kill(
    node: &mut Node,
    ann: &Agent,
    session: &str,
    act: &str,
    body: &Value,
    rng: &mut Rng,
    requests: &mut u32,
) -> Value {
    let path = format!("/v1/sessions/{session}/{act}");
    let after = rng.below(12);
    *requests += 1;
    let kill = async {
        sleep_millis(after).await;
        node.kill();
    };
    let (first, ()) = tokio::join!(ann.request("POST", &path).json(body).try_send(), kill);
    node.start_and_wait().await;
    let first = first.filter(|response| response.status < 500).map(|response| response.ok_json());
    let response = until("a response", || async {
        let response = ann.request("POST", &path).json(body).try_send().await?;
        (response.status < 500).then(|| response.ok_json())
    });
    *requests += 1;
    let response = response.await;
    if let Some(first) = first {
        assert_eq!((&first["seq"], &response["repeated"]), (&response["seq"], &json!(true)), "{act}");
    }
    response
}

async fn wait_until_closed(ann: &Agent, session: &str) {
    let path = format!("/v1/records/{session}");
    until("the record to be closed", || async {
        let head = ann.request("GET", &path).send().await.ok_json();
        (head["state"] == "closed").then_some(())
    })
    .await;
}
