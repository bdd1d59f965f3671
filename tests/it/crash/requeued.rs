//! Load runs that follow each other, or in which the server requeues conversations.

use std::time::Duration;

use holdfast_load_test::load::{self, Content, Options, Pace};

use super::super::support::http::http_request;
use super::super::support::node::{API_KEY, NodePlan, center};
use super::super::support::wait::until;
use super::kills;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_requeued_conversation_no_longer_counts_against_its_agent() {
    let center = center().replace("capacity = 5", "capacity = 2")
        + "\n[service.support.timers]\nidle_alert_after = \"1s\"\n";
    let node = NodePlan::new().center(&center).start().await;
    // A load run has a fixed length, so a busy machine may need more than one.
    for _ in 0..10 {
        let options = Options {
            content: Content::Synthetic { text_bytes: 16, sends_in_flight: 1, active_sessions: 1 },
            pace: Pace::Rate(2.0),
            concurrent_sessions: 3,
            total_sessions: 3,
            transfer_every: 0,
            duration: Some(Duration::from_secs(3)),
            thresholds: 1.into(),
            ..kills::options(&node)
        };
        let history = options.history_path.clone();
        let report = load::run(options).await.expect("the load was played");
        assert!(report.verdict.is_ok(), "{}", report.verdict);
        if std::fs::read_to_string(history).expect("a history").contains("reply_deadline_missed") {
            return;
        }
    }
    panic!("no conversation was requeued");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeated_run_makes_its_agent_ready_again() {
    let node = NodePlan::new().start().await;
    for _ in 0..3 {
        let mut options = Options {
            concurrent_sessions: 1,
            total_sessions: 1,
            duration: None,
            thresholds: 1.into(),
            ..kills::options(&node)
        };
        options.agents.truncate(1);
        options.transfer_every = 0;
        let report = load::run(options).await.expect("the load was played");
        assert!(report.verdict.is_ok(), "{}", report.verdict);
        until("the agent to be unavailable", || async {
            let board = http_request("GET", &format!("{}/v1/board", node.staff_url()))
                .bearer(API_KEY)
                .send()
                .await
                .ok_json();
            let mut agents = board["agents"].as_array()?.iter();
            agents.any(|row| row["agent"] == "ann" && row["state"] == "not_ready").then_some(())
        })
        .await;
    }
}
