//! What the backlog of the reports costs.

use holdfast_runtime::Runtime as _;
use holdfast_store::rows::Table;
use serde_json::{Value, json};

use super::super::cluster::Cluster;
use super::super::{call, text};
use super::backlog::{BacklogSize, fill};

const BACKLOG_PATH: &str = "/v1/statistics/backlog?of=agent";

#[tokio::test(start_paused = true)]
async fn the_backlog_of_10000_agents_is_bounded_shared_and_free_for_idle_desks() {
    let cluster = Cluster::with_team(1).await;
    let token = cluster.token_of("a0").await;
    // The work that follows a sign-in also reads a head.
    cluster.advance_ms(180_000).await;
    let size = BacklogSize { open: 10_500, completed: 0, agents: 10_000, days: 2 };
    fill(&*cluster.store.inner, size, cluster.clock.now()).await;
    let (backlog, cost) = cluster.measure_cost(cluster.get(BACKLOG_PATH)).await;
    // The first 10,000 open conversations, and all snoozed ones.
    assert_eq!((cost.reads_of(Table::RecordHeads), &backlog["partial"]), (11_050, &json!(true)));
    assert!(backlog["rows"].as_object().is_some_and(|rows| rows.len() > 7_000));

    // From now on the node knows the size, and shares each result for 115 seconds.
    cluster.advance_ms(6_000).await;
    cluster.get(BACKLOG_PATH).await;
    let polls = async {
        for _ in 0..3 {
            cluster.advance_ms(30_000).await;
            cluster.get(BACKLOG_PATH).await;
        }
    };
    let ((), cost) = cluster.measure_cost(polls).await;
    assert_eq!(cost.reads_of(Table::RecordHeads) + cost.reads_of(Table::Workbins), 0, "{cost:?}");

    let idle_desk = async {
        for _ in 0..6 {
            cluster.advance_ms(30_000).await;
            call(&cluster.nodes[1].staff, "/v1/board", &token, Value::Null).await;
        }
    };
    let ((), cost) = cluster.measure_cost(idle_desk).await;
    assert_eq!(cost.reads_of(Table::RecordHeads), 0, "{cost:?}");
}

#[tokio::test(start_paused = true)]
async fn a_snoozed_wait_leaves_the_backlog_with_its_answer_and_no_other_unit_sees_it() {
    let cluster = Cluster::with_team(1).await;
    let node = &cluster.nodes[0];
    let agent = cluster.token_of("a0").await;
    let body = json!({"service": "team", "text": "Where is my parcel?"});
    let session = text(&call(&node.public, "/v1/sessions", "", body).await["session"]);
    let act = async |name: &str, body: Value| {
        call(&node.staff, &format!("/v1/sessions/{session}/{name}"), &agent, body).await;
    };
    let total = async |token: &str| {
        cluster.advance_ms(6_000).await;
        call(&node.staff, "/v1/statistics/backlog", token, Value::Null).await["total"].take()
    };
    let is_in_inbox = async || {
        cluster.advance_ms(30_000).await;
        !cluster.inbox_view(&agent, "open").await.is_empty()
    };
    cluster.clock.wait_until("the inbox", is_in_inbox).await;
    act("pull", json!({})).await;
    act("park", json!({})).await;
    assert_eq!(total(&agent).await["snoozed"], 1);
    assert_eq!(total(&cluster.token_of("far").await).await["waiting"], 0);
    act("messages", json!({"text": "It arrives on Tuesday."})).await;
    assert_eq!(total(&agent).await["waiting"], 0);
}
