//! Password guessing is throttled without locking out legitimate users.

use futures_util::future::join_all;
use serde_json::json;

use crate::support::agent::PASSWORD;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::NodePlan;
use crate::support::{Node, wait::until};

/// Attempts a sign-in, with `from` as the forwarded client address.
async fn sign_in(node: &Node, agent: &str, password: &str, from: &str, device: Option<&str>) -> HttpResponse {
    let mut body = json!({"agent": agent, "password": password});
    if let Some(device) = device {
        body["device"] = json!(device);
    }
    let url = format!("{}/v1/sign-in", node.staff_url());
    http_request("POST", &url).header("x-forwarded-for", from).json(&body).send().await
}

/// Sends 100 concurrent sign-ins with wrong passwords. Returns the number of attempts whose password was
/// checked (status 401). The other attempts are throttled (status 429).
async fn count_checked_guesses(node: &Node, from: impl Fn(usize) -> String) -> usize {
    let all = (0..100).map(|n| {
        let from = from(n);
        async move { sign_in(node, "ann", &format!("guess {n}"), &from, None).await }
    });
    let responses = join_all(all).await;
    assert!(responses.iter().all(|response| matches!(response.status, 401 | 429)), "{responses:?}");
    let waits =
        responses.iter().filter(|response| response.status == 429).map(|response| response.retry_after_secs);
    assert!(waits.into_iter().all(|wait| wait.is_some_and(|wait| (1..=3).contains(&wait))), "{responses:?}");
    responses.iter().filter(|response| response.status == 401).count()
}

#[tokio::test]
async fn password_guessing_locks_out_neither_the_targeted_user_nor_other_users() {
    let node = NodePlan::new().env("HOLDFAST_LISTEN__PROXIES", "127.0.0.1").start().await;
    let office = "198.51.100.1";
    let home = "203.0.113.7";
    sign_in(&node, "ann", PASSWORD, office, Some("desk")).await.ok_json();
    let checked = count_checked_guesses(&node, |_| office.to_owned()).await;
    assert!((10..50).contains(&checked), "{checked}");
    sign_in(&node, "ben", PASSWORD, office, None).await.ok_json();
    sign_in(&node, "ann", PASSWORD, office, Some("desk")).await.ok_json();
    sign_in(&node, "ann", PASSWORD, home, None).await.ok_json();
    // A new device at the guesser's address is throttled too, but eventually signs in.
    until("a successful sign-in", || async {
        (sign_in(&node, "ann", PASSWORD, office, None).await.status == 200).then_some(())
    })
    .await;
    let audited =
        node.log().lines().filter(|line| line.contains("sign_in") && line.contains("refused")).count();
    assert!(audited >= 100, "expected at least 100 audited attempts, found {audited}");
}

#[tokio::test]
async fn an_untrusted_forwarded_address_does_not_evade_throttling() {
    let node = Node::start().await;
    let checked = count_checked_guesses(&node, |n| format!("198.51.100.{n}")).await;
    assert!((10..50).contains(&checked), "{checked}");
}
