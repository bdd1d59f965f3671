//! Behavior that takes minutes of simulated time.

use holdfast_runtime::Runtime as _;
use holdfast_store::status::StoreStatus;
use serde_json::{Value, json};

use super::cluster::Cluster;
use super::{API_KEY, NEWEST_LEVELS, call};

#[tokio::test(start_paused = true)]
async fn an_agent_without_a_stream_stays_signed_in_while_making_requests() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let agent = cluster.sign_in().await;
    for (silence, is_ready) in [(45_000, true), (45_000, true), (65_000, false), (1_000, false)] {
        cluster.advance_ms(silence).await;
        let me = call(&cluster.nodes[1].staff, "/v1/agents/me", &agent, Value::Null).await;
        assert_eq!(me["state"] == "ready", is_ready, "{me}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_backup_delays_an_erasure_only_in_its_first_five_minutes() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let node = &cluster.nodes[0];
    let now = cluster.clock.now();
    let chat = call(&node.public, "/v1/sessions", "", json!({"service": "support"})).await;
    let source = node.router.journals();
    let pause = |status: &mut StoreStatus| status.pause_for(now.shifted(-270_000), 3_600_000);
    source.status().update(&*source.rows(), now, pause).await.unwrap();
    cluster.advance_ms(2_000).await;
    let request = json!({"session": chat["session"], "reference": "CASE-1", "confirmed_count": 1});
    call(&node.staff, "/v1/admin/erasures", API_KEY, request).await;
    let is_complete = async || cluster.get("/v1/admin/erasures").await["erasures"][0]["status"] == "complete";
    cluster.clock.wait_until("the erasure", is_complete).await;
    assert!((30_000..90_000).contains(&cluster.clock.now().since(now)));
}
