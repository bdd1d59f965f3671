//! Saved views are private and bounded, and the cost of staff notifications does not grow with the agents.

use std::sync::Arc;

use holdfast_base::types::AgentId;
use holdfast_config_store::accounts::preferences::{NotificationSettings, PushDevice, update_notifications};
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_integrations::Outbound;
use holdfast_integrations::digest::DigestJob;
use holdfast_runtime::Runtime;
use holdfast_store::rows::Table;
use serde_json::{Value, json};

use super::super::cluster::Cluster;
use super::super::{NEWEST_LEVELS, call};
use super::{team_center, try_call};

const VIEWS_PATH: &str = "/v1/agents/me/views";

#[tokio::test(start_paused = true)]
async fn a_view_is_listed_only_for_its_agent_or_unit() {
    let cluster = Cluster::with_team(2).await;
    cluster.advance_ms(2_000).await;
    let staff = &cluster.nodes[0].staff;
    let own = cluster.token_of("a0").await;
    let view =
        |name: &str, unit: Option<&str>| json!({"name": name, "unit": unit, "filters": {"tag": "refund"}});
    call(staff, VIEWS_PATH, &cluster.token_of("sue").await, view("Shared", Some("demo"))).await;
    for _ in 0..2 {
        call(staff, VIEWS_PATH, &own, view("Own", None)).await;
    }
    let both = json!([view("Own", None), view("Shared", Some("demo"))]);
    for (agent, views) in [("a0", both), ("a1", json!([view("Shared", Some("demo"))])), ("far", json!([]))] {
        assert_eq!(
            call(staff, VIEWS_PATH, &cluster.token_of(agent).await, Value::Null).await["views"],
            views
        );
    }
    assert_eq!(try_call(staff, VIEWS_PATH, &own, view("Shared", Some("demo"))).await.0, 403);
    for invalid in
        [view(" ", None), view(&"a".repeat(61), None), json!({"name": "A", "filters": {"text": "Ann"}})]
    {
        assert_eq!(try_call(staff, VIEWS_PATH, &own, invalid).await.0, 422);
    }
    for number in 1..=30 {
        let (status, _) = try_call(staff, VIEWS_PATH, &own, view(&number.to_string(), None)).await;
        assert_eq!(status, if number < 30 { 204 } else { 422 });
    }
}

#[tokio::test(start_paused = true)]
async fn idle_push_notifications_cause_no_read_per_agent() {
    let agents = 100;
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let router = &cluster.nodes[0].router;
    let center = team_center(agents) + "[accounts]\nstaff_push = true\n";
    router.apply_center(1, center).await.expect("a valid configuration");
    let idle_minute = async || {
        cluster.advance_ms(60_000).await;
        cluster.measure_cost(cluster.advance_ms(60_000)).await.1
    };
    let without = idle_minute().await;
    for node in &cluster.nodes {
        let runtime: Arc<dyn Runtime> = node.router.journals().runtime();
        let outbound = Outbound::new(runtime, holdfast_api::auth::links::sign);
        node.router.register_job(Arc::new(DigestJob { router: Arc::downgrade(&node.router), outbound }));
    }
    let unused = idle_minute().await;
    let rows = router.journals().rows();
    let center = router.center();
    for agent in (0..agents).map(|number| AgentId(format!("a{number}"))) {
        let password = password_fingerprint(center.agents[&agent].effective_password_hash());
        let device = PushDevice {
            device_name: "phone".to_owned(),
            subscription: "a".repeat(300),
            password_fingerprint: password,
        };
        let subscribe = |row: &mut NotificationSettings| row.devices = vec![device.clone()];
        update_notifications(&*rows, &agent, subscribe).await.expect("a write");
    }
    let used = idle_minute().await;
    let figures = format!("without: {without:?}\nunused: {unused:?}\nused: {used:?}");
    println!("{figures}");
    assert!(unused.statements() <= without.statements() + 5, "{figures}");
    assert!(used.reads_of(Table::Config) <= without.reads_of(Table::Config) + 5, "{figures}");
    assert!(used.statements() <= without.statements() + 500, "{figures}");
}
