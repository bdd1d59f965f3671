//! The lists of the team inbox are complete, private and cheap.

mod absence;
mod assignment;
mod backlog;
mod overview;
mod preferences;
mod properties;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::http::Request;
use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time, WorkbinId};
use holdfast_domain::session::event::OnDue;
use holdfast_domain::session::{Head, ParkStage, Parking, Session};
use holdfast_domain::stored::encode_head;
use holdfast_history::workbins::workbin_rows as dated_workbin_rows;
use holdfast_runtime::Runtime as _;
use holdfast_store::journal::record::put_head;
use holdfast_store::rows::{Mutation, Table};
use serde_json::{Value, json};
use tower::ServiceExt as _;

use super::cluster::{Cluster, START};
use super::{NEWEST_LEVELS, call, text};
use crate::support::node::{API_KEY, center};

const DAY_MS: u64 = 86_400_000;

const TABLES: &str = r#"
[privacy]
team_reading = true
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
reply_target = "1m"
retract_within = "1h"
[channel.partner]
kind = "open"
service = "team"
url = "https://partner.example.com"
secret = "whsec_YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh"
[unit.other]
title = "Other"
[queue.other]
unit = "other"
"#;

/// The agents `a0`, `a1` and so on serve `support`, except for `a1` in `sales`. `far` is in another unit.
fn team_center(agents: u64) -> String {
    let hash = "$argon2id$v=19$m=8,t=1,p=1$pF1/ItL+OoA$yDqIFb9PzcqPlvZhtw7vpw";
    let agent = |name: &str, unit: &str, queue: &str| {
        let place = format!("units = ['{unit}']\nqueues = ['{queue}']");
        format!("[agent.{name}]\nnick = 'A'\nroles = ['agent']\n{place}\npassword_hash = '{hash}'\n")
    };
    let team = (0..agents).map(|n| agent(&format!("a{n}"), "demo", if n == 1 { "sales" } else { "support" }));
    [center(), TABLES.to_owned(), agent("far", "other", "other")].into_iter().chain(team).collect()
}

/// Like [`call`], but returns the status and the text.
async fn try_call(routes: &Router, path: &str, token: &str, body: Value) -> (u16, String) {
    let request = if body.is_null() { Request::get(path) } else { Request::post(path) };
    let request = request.header("authorization", format!("Bearer {token}"));
    let body = if body.is_null() { Body::empty() } else { Body::from(body.to_string()) };
    let request = request.header("content-type", "application/json").body(body).expect("a request");
    let response = routes.clone().oneshot(request).await.expect("a response");
    let status = response.status().as_u16();
    let bytes = to_bytes(response.into_body(), usize::MAX).await.expect("a body");
    (status, String::from_utf8_lossy(&bytes).into_owned())
}

impl Cluster {
    async fn with_team(agents: u64) -> Self {
        let cluster = Self::start(NEWEST_LEVELS).await;
        cluster.nodes[0].router.apply_center(1, team_center(agents)).await.expect("a valid configuration");
        cluster.advance_ms(5_000).await;
        cluster
    }

    async fn copy_parked(&self) {
        for node in &self.nodes {
            node.router.register_job(node.router.parked_copy_job().expect("a job"));
        }
        let is_copied = async || self.nodes[1].router.has_parked_lists().await.expect("a response");
        self.clock.wait_until("the copy", is_copied).await;
    }

    async fn token_of(&self, agent: &str) -> String {
        let body = json!({"agent": agent, "password": "holdfast-demo", "device": "d"});
        text(&call(&self.nodes[0].staff, "/v1/sign-in", "", body).await["token"])
    }

    async fn inbox_view(&self, token: &str, query: &str) -> Vec<Value> {
        let mut entries = Vec::new();
        let mut next = Some(String::new());
        while let Some(cursor) = next {
            let path = format!("/v1/inbox?view={query}{cursor}");
            let page = call(&self.nodes[1].staff, &path, token, Value::Null).await;
            entries.extend(page["entries"].as_array().expect("a list").iter().cloned());
            next = page["cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
        }
        entries
    }
}

fn blank_head(number: u64) -> Head {
    let id = SessionId((u128::from(number + 1) * 0x9e37_79b9_7f4a_7c15).to_be_bytes());
    Head { unit: "demo".into(), service: "team".into(), seq: Seq(1), ..Session::new(id).head() }
}

fn parking(agent: AgentId, due_at: Time) -> Parking {
    Parking {
        stage: ParkStage::Parked,
        workbin: Some(WorkbinId::Agent(agent)),
        due_at,
        on_due: OnDue::Route,
        seq: Seq(1),
        customer_nick: "Kim".into(),
        is_woken_by_customer: false,
        alert_until: None,
    }
}

#[tokio::test(start_paused = true)]
async fn the_workbins_of_2000_agents_are_listed_completely_once_they_are_copied() {
    let cluster = Cluster::with_team(2_000).await;
    let store = &cluster.store.inner;
    // These are the rows that an earlier release wrote.
    for number in 0..2_000 {
        let parking = parking(AgentId(format!("a{number}")), START.plus(DAY_MS + number * DAY_MS / 130));
        let entry = parking.workbin_entry();
        let head = Head { parking: Some(Box::new(parking)), ..blank_head(number) };
        store.apply(put_head(&JournalId::Session(head.id), encode_head(&head), 1));
        for row in dated_workbin_rows(head.id, None, entry.as_ref(), START) {
            store.apply(row);
        }
    }
    assert_eq!(cluster.get("/v1/inbox?view=parked").await["partial"], true);
    cluster.copy_parked().await;
    let listed = cluster.inbox_view(API_KEY, "parked&limit=50").await;
    let expected: Vec<_> = (0..2_000).map(|number| format!("agent:a{number}")).collect();
    assert_eq!(listed.iter().map(|entry| text(&entry["workbin"])).collect::<Vec<_>>(), expected);
    let mut next = Some(String::new());
    while let Some(cursor) = next {
        let page = cluster.get_within(6, &format!("/v1/inbox?view=parked&limit=50{cursor}")).await;
        next = page["cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
    }
}

#[tokio::test(start_paused = true)]
async fn the_figures_of_many_queues_are_published_in_batches() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let queues: String = (0..1_000).map(|number| format!("[queue.q{number}]\nunit = 'demo'\n")).collect();
    cluster.nodes[0].router.apply_center(1, team_center(0) + &queues).await.expect("a valid configuration");
    cluster.advance_ms(2_000).await;
    let waiting = || cluster.nodes.iter().map(|node| node.router.queues()["support"].waiting).max();
    let began = cluster.clock.now();
    let mut seen = Vec::new();
    for _ in 0..10 {
        call(&cluster.nodes[0].public, "/v1/sessions", "", json!({"service": "team", "text": "Hello"})).await;
        cluster.advance_ms(1).await;
        seen.push(waiting());
    }
    seen.dedup();
    let most = 2 + cluster.clock.now().since(began) / 250;
    assert!(most < 10 && seen.len() as u64 <= most, "{seen:?} exceeds {most} updates");
    cluster.advance_ms(250).await;
    assert_eq!(waiting(), Some(10));
}

#[tokio::test(start_paused = true)]
async fn a_team_reader_finds_a_colleagues_record_but_does_not_export_it() {
    let cluster = Cluster::with_team(1).await;
    let session = cluster.run_session(&cluster.sign_in().await, "support", 0).await;
    let token = cluster.token_of("a0").await;
    cluster.advance_ms(5_000).await;
    for (query, is_shown) in [("", true), ("?format=csv", false), ("?format=csv&agent=ann", false)] {
        let path = format!("/v1/records{query}");
        let (status, body) = try_call(&cluster.nodes[1].staff, &path, &token, Value::Null).await;
        assert_eq!((status, body.contains(&session)), (200, is_shown), "{path}: {body}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_newest_of_1000_conversations_is_first_while_it_has_a_priority() {
    let cluster = Cluster::with_team(20).await;
    let tables = team_center(20).replace("[unit.other]", "[tag.vip]\npriority = 20\n[unit.other]");
    cluster.nodes[0].router.apply_center(2, tables).await.expect("a valid configuration");
    let size = backlog::BacklogSize { open: 1_000, completed: 0, agents: 20, days: 10 };
    backlog::fill(&*cluster.store.inner, size, cluster.clock.now()).await;
    let staff = &cluster.nodes[0].staff;
    let body = json!({"service": "team", "text": "Hello"});
    let session = text(&call(&cluster.nodes[0].public, "/v1/sessions", "", body).await["session"]);
    cluster.advance_ms(600_000).await;
    let token = cluster.token_of("a2").await;
    call(staff, &format!("/v1/sessions/{session}/pull"), &token, json!({})).await;
    for (change, is_first) in [("add", true), ("remove", false)] {
        call(staff, &format!("/v1/sessions/{session}/tags"), API_KEY, json!({change: ["vip"]})).await;
        cluster.advance_ms(10_000).await;
        for view in ["open", "mine&agent=a2"] {
            let page = cluster.get(&format!("/v1/inbox?view={view}&order=priority")).await;
            assert_eq!(page["entries"][0]["session"] == session, is_first, "{view}");
        }
        assert_eq!(cluster.inbox_view(API_KEY, "open&limit=50").await.len(), 1_001);
    }
}

#[tokio::test(start_paused = true)]
async fn every_view_of_a_backlog_takes_six_consecutive_reads_and_desks_share_them() {
    let cluster = Cluster::with_team(20).await;
    cluster.copy_parked().await;
    let size = backlog::BacklogSize { open: 600, completed: 1_000, agents: 20, days: 50 };
    backlog::fill(&*cluster.store.inner, size, cluster.clock.now()).await;
    for view in backlog::VIEWS {
        let mut next = Some(String::new());
        for _ in 0..3 {
            let Some(cursor) = next else { break };
            let page = cluster.get_within(6, &format!("/v1/inbox?view={view}&limit=50{cursor}")).await;
            next = page["cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
        }
    }
    assert_eq!(cluster.inbox_view(API_KEY, "open&limit=50").await.len(), 600);
    assert_eq!(cluster.inbox_view(API_KEY, "open&queue=sales").await.len(), 6);
    let totals = cluster.get("/v1/inbox/counts?agents=none").await;
    assert_eq!((&totals["open"], &totals["agents"]), (&json!(600), &json!([])));
    let mut costs = Vec::new();
    for desks in [1, 1, 30] {
        cluster.advance_ms(10_000).await;
        let requests = async {
            for path in ["/v1/board", "/v1/inbox?view=unattended"].repeat(desks) {
                cluster.get(path).await;
            }
        };
        costs.push(cluster.measure_cost(requests).await.1.reads_of(Table::Workbins));
    }
    // The index of each list, and the one partition that has changed recently.
    assert!(costs[1].max(costs[2]) <= 5, "{costs:?}");
}

#[tokio::test(start_paused = true)]
async fn counts_read_only_changed_partitions_and_find_a_row_that_follows_its_pointer() {
    let cluster = Cluster::with_team(1).await;
    let store = &cluster.store.inner;
    let size = backlog::BacklogSize { open: 100, completed: 0, agents: 1, days: 10 };
    backlog::fill(&**store, size, Time(START.0 - DAY_MS)).await;
    let count = async || {
        cluster.advance_ms(6_000).await;
        let (counts, cost) = cluster.measure_cost(cluster.get("/v1/inbox/counts")).await;
        (counts["open"].as_u64().expect("a count"), cost.reads_of(Table::Workbins))
    };
    assert_eq!((count().await.0, count().await), (100, (100, 3)));
    let size = backlog::BacklogSize { open: 1, completed: 1, ..size };
    let completion = backlog::session_rows(1, size, Time(START.0 - DAY_MS), Some(cluster.clock.now()));
    let (late, early): (Vec<_>, Vec<_>) =
        completion.into_iter().partition(|it| matches!(it, Mutation::Delete { .. }));
    for (rows, open) in [(early, 100), (late, 99)] {
        for row in rows {
            store.apply(row);
        }
        assert_eq!(count().await, (open, 5));
        cluster.advance_ms(1_000).await;
    }
}
