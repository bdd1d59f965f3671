//! What waits for an assignee who leaves the team goes to the team, also if it is dormant.

use serde_json::json;

use super::super::cluster::Cluster;
use super::super::{NEWEST_LEVELS, call, text};
use super::team_center;

#[tokio::test(start_paused = true)]
async fn a_dormant_wait_goes_to_the_team_when_its_assignee_moves_to_another_unit() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let keys = "reply_target = '8h'\ntimers = { absent_after = '1s', leave_after = '2s' }";
    let center = team_center(3).replace("reply_target = \"1m\"", keys);
    let first = &cluster.nodes[0];
    first.router.apply_center(1, center.clone()).await.expect("a valid configuration");
    for node in &cluster.nodes {
        node.router.register_job(node.router.absent_assignees_job().expect("a job"));
    }
    cluster.advance_ms(5_000).await;
    let body = json!({"service": "team", "text": "Where is my parcel?"});
    let session = text(&call(&first.public, "/v1/sessions", "", body).await["session"]);
    cluster.advance_ms(10_000).await;
    let token = cluster.token_of("a2").await;
    call(&first.staff, &format!("/v1/sessions/{session}/transfer"), &token, json!({"agent": "a0"})).await;
    cluster.advance_ms(120_000).await;
    assert!(cluster.inbox_view(&token, "unattended").await.is_empty());

    let own = "[agent.a0]\nnick = 'A'\nroles = ['agent']\nunits = ['demo']\nqueues = ['support']";
    let moved = center.replace(own, &own.replace("demo", "other").replace("support", "other"));
    first.router.apply_center(2, moved).await.expect("a valid configuration");
    cluster.advance_ms(10_000).await;
    let entries = cluster.inbox_view(&token, "unattended").await;
    assert_eq!(entries.iter().map(|entry| text(&entry["agent"])).collect::<Vec<_>>(), ["a0"]);
}
