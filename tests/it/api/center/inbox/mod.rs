//! The pages of the inbox and of the contact directory are complete, and take few consecutive store reads.

mod interrupted;
mod rounds;
mod waiting;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::http::Request;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use futures_util::future::join_all;
use holdfast_base::types::SessionId;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tower::ServiceExt as _;

use crate::support::in_process::InProcess;
use crate::support::node::{API_KEY, center};
use crate::support::wait::until;

const READ_ROUNDS_MAX: usize = 6;

const TABLES: &str = r#"
[service.inbox]
unit = "demo"
queue = "support"
async = true
[unit.other]
title = "Other"
[queue.other]
unit = "other"
[service.other]
unit = "other"
queue = "other"
[workbin.returns]
unit = "demo"
"#;

struct Api {
    public: Router,
    staff: Router,
    node: InProcess,
}

async fn send(router: &Router, method: &str, path: &str, body: Body) -> (u16, Value) {
    let mut request = Request::builder().method(method).uri(path).header("content-type", "application/json");
    if path != "/v1/sessions" {
        request = request.header("authorization", format!("Bearer {API_KEY}"));
    }
    let response = router.clone().oneshot(request.body(body).expect("a request")).await.expect("a response");
    let status = response.status().as_u16();
    let bytes = to_bytes(response.into_body(), usize::MAX).await.expect("a body");
    (status, serde_json::from_slice(&bytes).expect("JSON"))
}

async fn post(router: &Router, path: &str, body: Value) -> Value {
    let (status, response) = send(router, "POST", path, Body::from(body.to_string())).await;
    assert!(status < 300, "{path}: {response}");
    response
}

fn text(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

fn sorted(mut ids: Vec<String>) -> Vec<String> {
    ids.sort();
    ids
}

impl Api {
    async fn start() -> Self {
        Self::on(InProcess::start_wrapped(rounds::lockstep).await, TABLES).await
    }

    async fn on(node: InProcess, tables: &str) -> Self {
        let router = node.shards.router.clone();
        router.apply_center(0, center() + tables).await.expect("a configuration");
        let state = node.api();
        Self {
            public: holdfast_api::public_router(state.clone()),
            staff: holdfast_api::staff_router(state, router, &[]),
            node,
        }
    }

    async fn create_chat(&self) -> String {
        text(
            &post(&self.public, "/v1/sessions", json!({"service": "inbox", "nick": "Cleo"})).await["session"],
        )
    }

    async fn create_contact(&self, number: usize) -> String {
        let identifiers = json!([{"kind": "email", "value": format!("ida{number}@murphy.ie")}]);
        let body = json!({"identifiers": identifiers, "attributes": {"name": "Ida Murphy"}});
        text(&post(&self.staff, "/v1/contacts", body).await["contact_id"])
    }

    async fn page(&self, path: &str) -> Value {
        let ((status, page), rounds) =
            rounds::count_read_rounds(send(&self.staff, "GET", path, Body::empty())).await;
        assert_eq!(status, 200, "{path}: {page}");
        println!("{path}: {rounds:?}");
        assert!(rounds.len() <= READ_ROUNDS_MAX, "{path} read in these rounds: {rounds:?}");
        page
    }

    /// One field of the entries of all pages.
    async fn collect_field(&self, path: &str, list: &str, field: &str) -> Vec<String> {
        let mut found = Vec::new();
        let mut cursor = Some(String::new());
        while let Some(next) = cursor {
            let page = self.page(&format!("{path}&cursor={next}")).await;
            found.extend(page[list].as_array().expect("a list").iter().map(|entry| text(&entry[field])));
            cursor = page["cursor"].as_str().map(str::to_owned);
        }
        found
    }

    /// Searches scan all contacts until the backfill of the prefix rows has finished.
    async fn await_prefix_backfill(&self) {
        let reader = self.node.shards.router.contacts();
        until("the prefix rows", || async {
            reader.prefix_progress().await.ok().filter(|it| it.is_finished())
        })
        .await;
    }

    async fn wait_for_view(&self, view: &str, field: &str, count: usize) -> Vec<String> {
        let path = format!("/v1/inbox?view={view}");
        until(view, || async {
            Some(self.collect_field(&path, "entries", field).await).filter(|all| all.len() == count)
        })
        .await
    }
}

#[tokio::test]
async fn waiting_lists_more_conversations_than_the_board() {
    let api = Api::start().await;
    let mut sessions = Vec::new();
    for _ in 0..7 {
        sessions.extend(join_all((0..30).map(|_| api.create_chat())).await);
    }
    assert_eq!(sorted(api.wait_for_view("waiting", "session", 210).await), sorted(sessions));
    assert!(api.wait_for_view("waiting", "at", 210).await.is_sorted());
    let (_, rounds) =
        rounds::count_read_rounds(send(&api.staff, "GET", "/v1/inbox?view=waiting", Body::empty())).await;
    assert_eq!(rounds, [25]);
}

#[tokio::test]
async fn all_shows_the_current_state_of_each_conversation() {
    let api = Api::start().await;
    let sessions = join_all((0..30).map(|_| api.create_chat())).await;
    assert_eq!(sorted(api.wait_for_view("all", "session", 30).await), sorted(sessions));
    assert_eq!(api.wait_for_view("all", "status", 30).await, ["waiting"; 30]);
}

#[tokio::test]
async fn all_skips_the_records_of_other_units_in_few_rounds() {
    let api = Api::start().await;
    let own = api.create_chat().await;
    for _ in 0..10 {
        join_all((0..30).map(|_| post(&api.public, "/v1/sessions", json!({"service": "other"})))).await;
    }
    assert_eq!(api.wait_for_view("all", "session", 1).await, [own]);
}

#[tokio::test]
async fn a_cursor_names_no_conversation() {
    let api = Api::start().await;
    let sessions = join_all((0..4).map(|_| api.create_chat())).await;
    for session in &sessions[..2] {
        post(&api.staff, &format!("/v1/sessions/{session}/park"), json!({"workbin": "returns"})).await;
    }
    for (view, count) in [("waiting", 2), ("parked", 2), ("all", 4)] {
        api.wait_for_view(&format!("{view}&limit=1"), "session", count).await;
        let path = format!("/v1/inbox?view={view}&limit=1");
        let cursor =
            until("a cursor", || async { api.page(&path).await["cursor"].as_str().map(str::to_owned) }).await;
        let decoded = URL_SAFE_NO_PAD.decode(&cursor).unwrap();
        for session in &sessions {
            let id = SessionId::parse(session).unwrap().0;
            assert!(
                !cursor.contains(session) && !cursor.contains(&format!("{:032x}", u128::from_be_bytes(id)))
            );
            assert!(decoded.windows(id.len()).all(|bytes| bytes != id), "{view}");
        }
    }
}

#[tokio::test]
async fn the_workbin_of_an_agent_in_another_unit_has_no_cursor() {
    let api = Api::start().await;
    for session in [api.create_chat().await, api.create_chat().await] {
        post(&api.staff, &format!("/v1/sessions/{session}/park"), json!({"workbin": "agent:ann"})).await;
    }
    api.wait_for_view("mine&agent=ann", "session", 2).await;
    let router = &api.node.shards.router;
    let text = center() + TABLES;
    let (before, ann) = text.split_once("[agent.ann]").unwrap();
    let ann = ann.replacen("[\"demo\"]", "['other']", 1).replacen("queues =", "# queues =", 1);
    router.apply_center(1, format!("{before}[agent.ann]{ann}")).await.unwrap();
    assert_eq!(api.page("/v1/inbox?agent=ann&limit=1").await["cursor"], Value::Null);
}

#[tokio::test]
async fn parked_merges_workbins_by_due_time_and_the_board_omits_them() {
    let api = Api::start().await;
    let sessions = join_all((0..40).map(|_| api.create_chat())).await;
    for (number, session) in (1_i64..).zip(&sessions) {
        let due = (Timestamp::now() + SignedDuration::from_hours(number * 17)).to_string();
        let workbin = if number % 4 == 0 { "agent:ann" } else { "returns" };
        post(&api.staff, &format!("/v1/sessions/{session}/park"), json!({"workbin": workbin, "due": due}))
            .await;
    }
    assert_eq!(api.wait_for_view("parked", "session", 40).await, sessions);
    assert_eq!(api.wait_for_view("mine&agent=ann", "status", 10).await, ["parked"; 10]);
    assert_eq!(api.page("/v1/inbox?view=follow_up").await["entries"], json!([]));
    assert_eq!(api.page("/v1/board").await["open"], json!([]));
}

#[tokio::test]
async fn the_directory_lists_each_contact_once() {
    let api = Api::start().await;
    let contacts = sorted(join_all((0..60).map(|number| api.create_contact(number))).await);
    for limit in [7, 60, 250] {
        assert_eq!(
            api.collect_field(&format!("/v1/contacts/directory?limit={limit}"), "contacts", "contact_id")
                .await,
            contacts
        );
    }
    assert!(!contacts.contains(&text(&api.page("/v1/contacts/directory?limit=1").await["cursor"])));
    api.await_prefix_backfill().await;
    for (query, count) in [
        ("Ida%20Weber", 0),
        ("Murphy%20ida7@murphy.ie", 1),
        ("Murph", 50),
        ("Ida%20Murph", 50),
        ("ida7@murphy.ie", 1),
    ] {
        let found = api.page(&format!("/v1/contacts?q={query}")).await;
        assert_eq!(found["contacts"].as_array().map(Vec::len), Some(count), "{query}");
    }
    api.page(&format!("/v1/contacts/{}", contacts[0])).await;
}

#[tokio::test]
async fn merged_contacts_and_long_searches_take_few_rounds() {
    let api = Api::start().await;
    let contacts = join_all((0..9).map(|number| api.create_contact(number))).await;
    for (number, pair) in contacts.windows(2).enumerate() {
        let identifiers = json!([{"kind": "email", "value": format!("ida{number}@murphy.ie")}]);
        let at = format!("201{number}-06-01T12:00:00Z");
        let item =
            json!({"identifiers": identifiers, "kind": "call", "title": "Call", "text": "Refund", "at": at});
        post(&api.staff, "/v1/contacts/items", item).await;
        post(&api.staff, &format!("/v1/contacts/{}/merge", pair[1]), json!({"from": pair[0]})).await;
    }
    api.await_prefix_backfill().await;
    for id in [&contacts[0], &contacts[8]] {
        assert_eq!(api.page(&format!("/v1/contacts/{id}")).await["contact_id"], contacts[8]);
        assert_eq!(
            api.collect_field(&format!("/v1/contacts/{id}/history?limit=5"), "entries", "at").await.len(),
            8
        );
        api.page(&format!("/v1/contacts/{id}/notes")).await;
    }
    for query in ["ida0@murphy.ie", "Murph", "Ida+I+M+Mu+Mur+M+Murph+Murphy"] {
        let found = api.page(&format!("/v1/contacts?q={query}")).await;
        assert_eq!(found["contacts"][0]["contact_id"], contacts[8], "{query}");
    }
    post(&api.staff, &format!("/v1/contacts/{}/split", contacts[8]), json!({"member": contacts[4]})).await;
    let listed = api.collect_field("/v1/contacts/directory?limit=250", "contacts", "contact_id").await;
    assert_eq!(listed, sorted(vec![contacts[4].clone(), contacts[8].clone()]));
}

#[tokio::test]
async fn an_invalid_parameter_is_named() {
    let api = Api::start().await;
    for (path, field) in [
        ("inbox?view=unknown", "view"),
        ("inbox?view=waiting&agent=ann", "agent"),
        ("inbox?view=waiting&cursor=1.x", "cursor"),
        ("inbox?view=parked&cursor=x", "cursor"),
        ("inbox?view=all&cursor=x", "cursor"),
        ("contacts/directory?cursor=x", "cursor"),
    ] {
        let (status, problem) = send(&api.staff, "GET", &format!("/v1/{path}"), Body::empty()).await;
        assert_eq!((status / 100, problem["field"].as_str()), (4, Some(field)), "{path}");
    }
}
