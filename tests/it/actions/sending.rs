//! Which failures are retried, and what a restart or a restore does to a running action.

use futures_util::future::join_all;
use holdfast_testkit::node::Signal;
use serde_json::json;

use super::Shop;
use crate::restore::expect_command;
use crate::support::http::http_request;
use crate::support::wait::until;
use crate::support::{Agent, copy_directory};

#[tokio::test]
async fn a_failure_is_retried_only_if_the_effect_allows_it() {
    let shop = Shop::start().await;
    let cases = [
        ("write", "201", "ok response 1"),
        ("write", "binary", "ok response 1"),
        ("write", "404", "refused response 1"),
        ("write", "429 200", "refused response 1"),
        ("write", "303 200", "unknown no_response 1"),
        ("write", "408 200", "unknown no_response 1"),
        ("write", "503 200", "unknown no_response 1"),
        ("write", "break 200", "unknown no_response 1"),
        ("brief_write", "hang 200", "unknown no_response 1"),
        ("idempotent", "404", "refused response 1"),
        ("idempotent", "503 break 429 200", "ok response 4"),
        ("idempotent", "503 409", "unknown no_response 2"),
        ("brief_idempotent", "hang", "unknown no_response"),
        ("read", "break 200", "ok response 2"),
        ("read", "503 404", "refused response 2"),
        ("brief_read", "hang", "refused no_response"),
    ];
    let check = async |(action, script, expected): (&str, &str, &str)| {
        let end = shop.wait_for_outcome(&shop.chat_with_action(action, script).await).await;
        assert!(end.starts_with(expected), "{action} with {script}: {end}");
    };
    join_all(cases.map(check)).await;
}

#[tokio::test]
async fn a_write_is_retried_until_it_connects() {
    let shop = Shop::without_receiver().await;
    let waiting = shop.chat_with_action("write", "200").await;
    for action in ["brief_write", "brief_idempotent"] {
        assert_eq!(
            shop.wait_for_outcome(&shop.chat_with_action(action, "200").await).await,
            "refused not_sent 0"
        );
    }
    waiting.send("m1", "Still there?").await.ok_json();
    shop.receiver.listen().await;
    assert_eq!(shop.wait_for_outcome(&waiting).await, "ok response 1");
}

#[tokio::test]
async fn after_a_crash_a_write_is_unknown_and_other_actions_are_sent_again() {
    let mut shop = Shop::start().await;
    let customers =
        join_all(["write", "idempotent", "read"].map(|action| shop.chat_with_action(action, "hang 200")))
            .await;
    for customer in &customers {
        shop.receiver.wait_for(customer).await;
        // The receiver never responds, so this would hang if it had to wait.
        customer.send("m1", "Still there?").await.ok_json();
    }
    shop.node.kill();
    shop.node.start_and_wait().await;
    let ends = join_all(customers.iter().map(|customer| shop.wait_for_outcome(customer))).await;
    assert_eq!(ends, ["unknown no_response 1", "ok response 2", "ok response 2"]);

    let customer = &customers[0];
    assert_eq!(shop.run_action(customer, "write", "200").await.error_code(), "action_unresolved");
    let outcome = format!("/{}/outcome", shop.wait_for_step(customer, "ended").await["proposal"]);
    shop.post(customer, &outcome, &json!({"happened": false})).await.ok_json();
    assert_eq!(shop.post(customer, &outcome, &json!({"happened": true})).await.error_code(), "no_proposal");
    shop.run_action(customer, "write", "200").await.ok_json();
    shop.wait_for_event(customer, |event| event["outcome"] == "ok").await;
}

#[tokio::test]
async fn a_graceful_stop_waits_for_a_running_write() {
    let mut shop = Shop::start().await;
    let customer = shop.chat_with_action("write", "hang").await;
    shop.receiver.wait_for(&customer).await;
    shop.node.signal(Signal::TERM);
    let status = format!("{}/v1/sessions/{}", shop.node.public_url(), customer.session);
    until("the shard to stop serving", || async {
        http_request("GET", &status)
            .bearer(&customer.token)
            .try_send()
            .await
            .is_none_or(|it| it.status != 200)
            .then_some(())
    })
    .await;
    shop.receiver.release.send_replace(true);
    assert!(shop.node.wait_for_exit().await.success());
    shop.node.start_and_wait().await;
    assert_eq!(shop.wait_for_outcome(&customer).await, "ok response 1");
}

#[tokio::test]
async fn a_restore_runs_no_open_action() {
    let mut shop = Shop::start().await;
    let (waiting, proposal) = shop.chat_awaiting_approval().await;
    let approve = format!("/{proposal}/approve");
    let running = join_all(["idempotent", "read"].map(|action| shop.chat_with_action(action, "hang"))).await;
    join_all(running.iter().map(|customer| shop.receiver.wait_for(customer))).await;
    shop.node.kill();
    let backup = shop.node.scratch_dir().join("backup");
    copy_directory(&shop.node.data_dir(), &backup);
    shop.node.start_and_wait().await;
    shop.post(&waiting, &approve, &json!({})).await.ok_json();
    assert_eq!(shop.wait_for_outcome(&waiting).await, "ok response 1");
    let is_resent = || running.iter().all(|customer| shop.receiver.request_ids(customer).len() == 2);
    until("the retries", || std::future::ready(is_resent().then_some(()))).await;

    shop.node.kill();
    std::fs::remove_dir_all(shop.node.data_dir()).unwrap();
    copy_directory(&backup, &shop.node.data_dir());
    expect_command(&shop.node, "store restore --without-log", 0, "signed out").await;
    shop.node.start_and_wait().await;
    shop.sue = Agent::sign_in(&shop.node, "sue").await;
    assert_eq!(shop.post(&waiting, &approve, &json!({})).await.error_code(), "no_proposal");
    let ends =
        join_all([&waiting, &running[0], &running[1]].map(|customer| shop.wait_for_outcome(customer))).await;
    assert_eq!(ends, ["unknown restored 1", "unknown restored 2", "expired restored 2"]);

    assert_eq!(
        shop.wait_for_outcome(&shop.chat_with_action("write", "200").await).await,
        "refused not_sent 0"
    );
    expect_command(&shop.node, "store release", 0, "running").await;
    let released = shop.chat_with_action("write", "200").await;
    assert_eq!(shop.wait_for_outcome(&released).await, "ok response 1");
}
