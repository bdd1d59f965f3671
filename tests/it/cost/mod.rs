//! Budgets for the store's work, as listed in `docs/runbook/store-costs.md`. Every read, written row, fence check
//! and compare-and-set is one CQL statement.

mod allocations;
mod cluster;
mod inbox;
mod lists;
mod polling;
mod search;
mod waits;

use std::collections::BTreeMap;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::Request;
use futures_util::future::join_all;
use holdfast_runtime::{Runtime as _, SystemRuntime};
use holdfast_store::rows::{BoxFuture, Mutation, Table};
use serde_json::{Value, json};
use tower::ServiceExt as _;

use self::cluster::Cluster;
use crate::support::node::API_KEY;

const NEWEST_LEVELS: [u32; 3] = [holdfast_config::center::level::NEWEST; 3];
const ROUND_TRIP_MS: u64 = 20;

#[derive(Debug, Default)]
struct Cost {
    reads: BTreeMap<Table, usize>,
    writes: BTreeMap<Table, usize>,
    swaps: usize,
    committed_reads: usize,
    fence_checks: usize,
}

impl Cost {
    fn reads_of(&self, table: Table) -> usize {
        self.reads.get(&table).copied().unwrap_or(0)
    }

    /// All statements except fence checks.
    fn statements(&self) -> usize {
        self.reads.values().chain(self.writes.values()).sum::<usize>() + self.swaps
    }

    fn paxos(&self) -> usize {
        self.reads_of(Table::Cluster)
            + self.reads_of(Table::Config)
            + self.reads_of(Table::Privacy)
            + self.swaps
            - self.committed_reads
    }
}

/// Posts a body, or gets the path if the body is null.
pub async fn call(routes: &Router, path: &str, token: &str, body: Value) -> Value {
    let mut request = if body.is_null() { Request::get(path) } else { Request::post(path) };
    if !token.is_empty() {
        request = request.header("authorization", format!("Bearer {token}"));
    }
    let body = if body.is_null() { Body::empty() } else { Body::from(body.to_string()) };
    let request = request.header("content-type", "application/json").body(body).expect("a request");
    let response = routes.clone().oneshot(request).await.expect("a response");
    let status = response.status();
    let body = axum::body::to_bytes(response.into_body(), usize::MAX).await.expect("a body");
    assert!(status.is_success(), "{path}: {status} {body:?}");
    serde_json::from_slice(&body).unwrap_or_default()
}

fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

fn round_trip() -> BoxFuture<()> {
    SystemRuntime::start().sleep(Duration::from_millis(ROUND_TRIP_MS))
}

impl Cluster {
    async fn measure_cost<T>(&self, work: impl Future<Output = T>) -> (T, Cost) {
        let store = &self.store;
        let written = store.written().len();
        let swaps = store.swaps();
        let checks = store.fence_checks();
        store.take_reads();
        let committed = store.committed_reads();
        let result = work.await;
        let committed_reads = store.committed_reads() - committed;
        let swaps = store.swaps() - swaps;
        let fence_checks = store.fence_checks() - checks;
        let mut cost = Cost { swaps, committed_reads, fence_checks, ..Cost::default() };
        for slice in store.take_reads() {
            *cost.reads.entry(slice.table).or_default() += 1;
        }
        for mutation in &store.written()[written..] {
            let (Mutation::Put { table, .. }
            | Mutation::Delete { table, .. }
            | Mutation::DeletePartition { table, .. }) = mutation;
            *cost.writes.entry(*table).or_default() += 1;
        }
        (result, cost)
    }

    async fn get(&self, path: &str) -> Value {
        call(&self.nodes[1].staff, path, API_KEY, Value::Null).await
    }

    /// Asserts that a supervisor's request takes at most `round_trips` consecutive reads.
    async fn get_within(&self, round_trips: u64, path: &str) -> Value {
        self.store.delay_reads(Some(round_trip));
        let began = self.clock.now();
        let response = self.get(path).await;
        let taken = self.clock.now().since(began) / ROUND_TRIP_MS;
        self.store.delay_reads(None);
        assert!((1..=round_trips).contains(&taken), "{path}: {taken} consecutive reads");
        response
    }

    /// Returns the token of an agent who is available for five conversations.
    async fn sign_in(&self) -> String {
        self.sign_in_as("ann").await
    }

    async fn sign_in_as(&self, agent: &str) -> String {
        let staff = &self.nodes[0].staff;
        let body = json!({"agent": agent, "password": "holdfast-demo", "device": "d"});
        let token = text(&call(staff, "/v1/sign-in", "", body).await["token"]);
        call(staff, "/v1/agents/me/state", &token, json!({"state": "ready"})).await;
        token
    }

    /// Waits until the agent is offered the session, and returns the path that accepts the offer.
    async fn offer_path(&self, agent: &str, session: &str) -> String {
        let offer = async || {
            let state = call(&self.nodes[0].staff, "/v1/agents/me", agent, Value::Null).await;
            state["offers"].as_array().and_then(|all| all.iter().find(|it| it["session"] == session)).cloned()
        };
        self.clock.wait_until("the offer", async || offer().await.is_some()).await;
        format!("/v1/offers/{}/accept", text(&offer().await.expect("an offer")["reservation"]))
    }

    /// A new customer's conversation of ten messages, with `pause_ms` milliseconds before each step.
    async fn run_session(&self, agent: &str, service: &str, pause_ms: u64) -> String {
        let public = &self.nodes[2].public;
        let staff = &self.nodes[0].staff;
        let id = || format!("{:032x}", self.clock.random());
        let contact = json!({"name": "Kim Lee", "email": format!("{}@example.com", id())});
        let chat =
            call(public, "/v1/sessions", "", json!({"service": service, "nick": "Kim", "contact": contact}))
                .await;
        let session = text(&chat["session"]);
        let customer = text(&chat["token"]);
        let accept = self.offer_path(agent, &session).await;
        let path = |act: &str| format!("/v1/sessions/{session}/{act}");
        let mut steps = vec![(staff, agent, accept, json!({"session": session}))];
        for _ in 0..5 {
            steps.push((public, customer.as_str(), path("messages"), json!({"text": "Where is my order?"})));
            steps.push((staff, agent, path("messages"), json!({"text": "The parcel arrives on Tuesday."})));
        }
        steps.push((public, customer.as_str(), path("close"), json!({})));
        steps.push((staff, agent, path("conclude"), json!({"disposition": "solved"})));
        for (routes, token, path, mut body) in steps {
            self.advance_ms(pause_ms).await;
            body["id"] = id().into();
            call(routes, &path, token, body).await;
        }
        session
    }
}

#[tokio::test(start_paused = true)]
async fn an_idle_minute_and_a_whole_conversation_stay_within_their_budgets() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let ((), idle) = cluster.measure_cost(cluster.advance_ms(60_000)).await;
    assert!(idle.statements() + idle.fence_checks <= 1_700 && idle.paxos() <= 30, "{idle:?}");

    let agent = cluster.sign_in().await;
    cluster.run_session(&agent, "support", 0).await;
    cluster.advance_ms(5_000).await;
    // With pauses of 500 ms, the indexers and the statistics also read each conversation while it is still
    // open.
    let conversations = join_all((0..5).map(|_| cluster.run_session(&agent, "support", 500)));
    let (_, busy) =
        cluster.measure_cost(async { tokio::join!(conversations, cluster.advance_ms(60_000)) }).await;
    let each = (busy.statements() - idle.statements()) / 5;
    println!("{each} statements for each conversation: {busy:?}, less {idle:?}");
    assert!(each <= 120);
    assert!(busy.paxos() <= 30);
}

#[tokio::test(start_paused = true)]
async fn transcripts_and_yearly_reports_take_few_round_trips() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let session = cluster.run_session(&cluster.sign_in().await, "support", 0).await;
    cluster.advance_ms(10_000).await;
    let transcript = cluster.get_within(3, &format!("/v1/records/{session}/transcript")).await;
    assert_eq!(transcript.to_string().matches("Tuesday").count(), 5);
    for selection in ["", "&of=queue&zone=Europe/Berlin", "&of=queue&id=support"] {
        let path = format!("/v1/statistics?from=2026-01-01&to=2026-12-31&step=day{selection}");
        assert!(cluster.get_within(12, &path).await["rows"][0].is_object(), "{selection}");
    }
}
