//! The assignment job gives inbox work to Available agents, up to the queue's limit.

use std::collections::BTreeMap;

use axum::body::Body;
use axum::http::Request;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::{Actor, EventKind};
use holdfast_shard_api::Principal;
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundEvent, InboundKind, InboundMessage};
use holdfast_store::rows::Table;
use serde_json::{Value, json};
use tower::ServiceExt as _;

use super::super::cluster::Cluster;
use super::super::{NEWEST_LEVELS, call, round_trip, text};
use super::team_center;
use crate::support::node::API_KEY;

/// A cluster whose queue `support` assigns, and the tokens of those who are at their desks.
struct Team {
    cluster: Cluster,
    present_tokens: BTreeMap<String, String>,
}

impl Team {
    async fn start(agents: u64, change: impl FnOnce(String) -> String) -> Self {
        let cluster = Cluster::start(NEWEST_LEVELS).await;
        let center = team_center(agents)
            .replace("reply_target = \"1m\"", "reply_target = '8h'")
            .replace("[queue.support]", "[queue.support]\nassign_up_to = 5");
        let center = change(center + "[tag.outage]\npriority = 10\n");
        cluster.nodes[0].router.apply_center(1, center).await.expect("a valid configuration");
        cluster.advance_ms(5_000).await;
        Self { cluster, present_tokens: BTreeMap::new() }
    }

    async fn arrive(&mut self, agents: &[&str]) {
        for agent in agents {
            self.present_tokens.insert((*agent).to_owned(), self.cluster.sign_in_as(agent).await);
        }
    }

    async fn post(&self, token: &str, path: &str, body: Value) -> Value {
        call(&self.cluster.nodes[0].staff, &format!("/v1/{path}"), token, body).await
    }

    async fn reply_in_bulk(&self, token: &str, session: &str) {
        let message = json!({"text": "The shop works again.", "bulk": true});
        let form =
            format!("--b\r\nContent-Disposition: form-data; name=message\r\n\r\n{message}\r\n--b--\r\n");
        let request = Request::post(format!("/v1/sessions/{session}/messages"))
            .header("authorization", format!("Bearer {token}"))
            .header("idempotency-key", "bulk")
            .header("content-type", "multipart/form-data; boundary=b")
            .body(Body::from(form))
            .expect("a request");
        let response = self.cluster.nodes[0].staff.clone().oneshot(request).await.expect("a response");
        assert!(response.status().is_success(), "{response:?}");
    }

    /// Lets time pass, in which those who are present stay signed in.
    async fn advance_secs(&self, seconds: u64) {
        for _ in 0..seconds / 10 {
            for token in self.present_tokens.values() {
                self.post(token, "agents/me/state", json!({"state": "ready"})).await;
            }
            self.cluster.advance_ms(10_000).await;
        }
    }

    /// Starts conversations on a channel, a millisecond apart.
    async fn start_sessions(&self, customers: std::ops::Range<usize>) -> Vec<String> {
        let mut sessions = Vec::new();
        for customer in customers {
            let message = InboundMessage { text: "Where is my parcel?".into(), ..InboundMessage::default() };
            sessions.push(self.deliver(customer, format!("message{customer}"), message).await);
            self.cluster.advance_ms(1).await;
        }
        sessions
    }

    async fn deliver(&self, customer: usize, provider_id: String, message: InboundMessage) -> String {
        let event = InboundEvent {
            addresses: vec![format!("customer{customer}")],
            provider_id,
            sent_at: None,
            nick: None,
            reply_facts: BTreeMap::new(),
            data: BTreeMap::new(),
            kind: InboundKind::Message(message),
        };
        let stored = self.cluster.nodes[2].router.receive("partner", event).await;
        let Ok(InboundAck::Stored(Some(session))) = stored else { panic!("{stored:?}") };
        session.to_string()
    }

    async fn assignees(&self) -> BTreeMap<String, String> {
        let entries = self.cluster.inbox_view(API_KEY, "open&limit=50").await;
        let assigned = entries.iter().filter(|entry| entry["agent"].is_string());
        assigned.map(|entry| (text(&entry["session"]), text(&entry["agent"]))).collect()
    }

    async fn loads(&self) -> String {
        let mut loads = BTreeMap::<String, u32>::new();
        self.assignees().await.into_values().for_each(|agent| *loads.entry(agent).or_default() += 1);
        loads.iter().map(|(agent, load)| format!("{agent}:{load}")).collect::<Vec<_>>().join(" ")
    }

    async fn assignment_count(&self, session: &str) -> usize {
        let id = SessionId::parse(session).expect("an id");
        let page =
            self.cluster.nodes[0].router.page(Principal::from_actor(Actor::System), id, Seq(0), 500).await;
        let assigns = |what: &EventKind| matches!(what, EventKind::InboxChanged(it) if it.assignee.is_some());
        page.expect("events").events.iter().filter(|event| assigns(&event.kind)).count()
    }

    async fn list_reads(&self, seconds: u64) -> usize {
        self.cluster.measure_cost(self.advance_secs(seconds)).await.1.reads_of(Table::Workbins)
    }
}

#[tokio::test(start_paused = true)]
async fn three_agents_get_five_each_most_urgent_first_and_the_next_after_completing_one() {
    let mut team = Team::start(6, |center| center).await;
    let sessions = team.start_sessions(0..40).await;
    team.post(API_KEY, &format!("sessions/{}/tags", sessions[39]), json!({"add": ["outage"]})).await;
    // `a1` serves another queue, `a4` is signed in but unavailable, and `a5` is signed out.
    team.cluster.token_of("a4").await;
    team.advance_secs(10).await;
    team.arrive(&["a0", "a1", "a2", "a3"]).await;
    team.advance_secs(30).await;
    assert_eq!(team.loads().await, "a0:5 a2:5 a3:5");
    let assignees = team.assignees().await;
    assert!(sessions[..14].iter().chain(&sessions[39..]).all(|it| assignees.contains_key(it)));

    let agent = &assignees[&sessions[0]];
    team.post(
        &team.present_tokens[agent],
        &format!("sessions/{}/conclude", sessions[0]),
        json!({"dismiss": true}),
    )
    .await;
    team.advance_secs(10).await;
    assert_eq!(team.assignees().await.get(&sessions[14]), Some(agent));
    assert_eq!(team.loads().await, "a0:5 a2:5 a3:5");
}

#[tokio::test(start_paused = true)]
async fn work_that_an_agent_returns_goes_to_a_colleague_and_does_not_block_the_rest() {
    let mut team = Team::start(3, |center| center.replace("assign_up_to = 5", "assign_up_to = 1")).await;
    team.arrive(&["a0"]).await;
    let sessions = team.start_sessions(0..2).await;
    team.advance_secs(10).await;
    team.post(
        &team.present_tokens["a0"],
        &format!("sessions/{}/transfer", sessions[0]),
        json!({"queue": "support"}),
    )
    .await;
    team.advance_secs(10).await;
    assert_eq!(team.assignees().await, [(sessions[1].clone(), "a0".into())].into());
    let unattended = team.cluster.inbox_view(&team.present_tokens["a0"], "unattended").await;
    assert!(unattended.iter().any(|entry| entry["session"] == sessions[0]), "the team still sees it");
    team.arrive(&["a2"]).await;
    team.advance_secs(10).await;
    assert_eq!(team.assignees().await[&sessions[0]], "a2");
}

#[tokio::test(start_paused = true)]
async fn skills_and_overflow_decide_who_is_eligible() {
    let keys =
        "assign_up_to = 5\nskills = { tax = 2 }\noverflow = [{ queue = 'sales', after = '1m', skills = {} }]";
    let mut team = Team::start(3, |center| {
        let center = center.replace("[agent.a2]", "[agent.a2]\nskills = { tax = 2 }");
        center.replace("assign_up_to = 5", keys) + "[skill.tax]\n"
    })
    .await;
    team.arrive(&["a0", "a1", "a2"]).await;
    team.start_sessions(0..12).await;
    team.advance_secs(30).await;
    assert_eq!(team.loads().await, "a2:5");
    team.advance_secs(40).await;
    assert_eq!(team.loads().await, "a1:5 a2:5");
}

#[tokio::test(start_paused = true)]
async fn what_waits_for_a_signed_out_agent_goes_to_a_free_colleague_after_five_minutes() {
    let timers = "reply_target = '8h'\ntimers = { absent_after = '1s', leave_after = '2s' }";
    let mut team = Team::start(3, |center| center.replace("reply_target = '8h'", timers)).await;
    let body = json!({"service": "team", "text": "Where is my parcel?"});
    let answered = text(&call(&team.cluster.nodes[0].public, "/v1/sessions", "", body).await["session"]);
    team.start_sessions(0..2).await;
    team.advance_secs(10).await;
    team.arrive(&["a0"]).await;
    team.advance_secs(10).await;
    let token = team.present_tokens.remove("a0").expect("a token");
    let reply = json!({"id": "reply", "text": "It has shipped."});
    team.post(&token, &format!("sessions/{answered}/messages"), reply).await;
    team.post(&token, "sign-out", json!({})).await;
    team.arrive(&["a2"]).await;
    team.advance_secs(280).await;
    assert_eq!(team.loads().await, "a0:3");
    team.advance_secs(30).await;
    assert_eq!(team.loads().await, "a0:1 a2:2");
    assert_eq!(team.assignees().await[&answered], "a0");

    let token = team.present_tokens.remove("a2").expect("a token");
    team.post(&token, "sign-out", json!({})).await;
    team.advance_secs(400).await;
    assert_eq!(team.loads().await, "a0:1 a2:2", "without a free colleague");
}

#[tokio::test(start_paused = true)]
async fn what_a_bulk_reply_has_answered_is_assigned_only_after_a_message_or_a_transfer() {
    let timers = "reply_target = '8h'\ntimers = { absent_after = '1s', leave_after = '2s' }";
    let mut team = Team::start(3, |center| {
        center.replace("reply_target = '8h'", timers).replace("assign_up_to = 5", "assign_up_to = 3")
    })
    .await;
    let mut answered = Vec::new();
    for _ in 0..12 {
        let body = json!({"service": "team", "text": "Where is my parcel?"});
        answered.push(call(&team.cluster.nodes[0].public, "/v1/sessions", "", body).await);
        team.cluster.advance_ms(1_000).await;
    }
    team.advance_secs(10).await;
    let token = team.cluster.token_of("a0").await;
    for created in &answered {
        team.reply_in_bulk(&token, &text(&created["session"])).await;
    }
    let waiting = team.start_sessions(0..1).await;
    team.arrive(&["a2"]).await;
    team.advance_secs(20).await;
    assert_eq!(team.assignees().await, [(waiting[0].clone(), "a2".into())].into());
    team.advance_secs(30).await;
    assert_eq!(team.loads().await, "a2:1");

    let path = format!("/v1/sessions/{}/messages", text(&answered[0]["session"]));
    let message = json!({"id": "again", "text": "And where is my refund?"});
    call(&team.cluster.nodes[0].public, &path, &text(&answered[0]["token"]), message).await;
    let path = format!("sessions/{}/transfer", text(&answered[1]["session"]));
    team.post(&token, &path, json!({"queue": "support"})).await;
    team.advance_secs(40).await;
    assert_eq!(team.loads().await, "a2:3");
}

#[tokio::test(start_paused = true)]
async fn a_conversation_that_was_never_queued_is_released_to_its_services_team() {
    let mut team = Team::start(3, |center| center).await;
    let token = team.cluster.token_of("a0").await;
    let start = json!({"channel": "partner", "to": "customer0", "text": "It has shipped."});
    let session = text(&team.post(&token, "sessions", start).await["session"]);
    team.post(&token, "sign-out", json!({})).await;
    assert_eq!(team.start_sessions(0..1).await, [session.as_str()]);
    team.arrive(&["a1", "a2"]).await;
    team.advance_secs(340).await;
    assert_eq!(team.loads().await, "a2:1");
}

#[tokio::test(start_paused = true)]
async fn the_work_of_a_team_without_members_goes_to_the_other_teams() {
    let mut team = Team::start(2, |center| {
        let center = center.replace("[queue.sales]", "[queue.sales]\nassign_up_to = 5");
        center.replace("queue = \"support\"\nasync", "queue = 'nobody'\nasync")
            + "[queue.nobody]\nunit = 'demo'\nassign_up_to = 5\n"
    })
    .await;
    team.start_sessions(0..2).await;
    team.arrive(&["a0", "a1"]).await;
    team.advance_secs(20).await;
    assert_eq!(team.loads().await, "a0:1 a1:1");
}

#[tokio::test(start_paused = true)]
async fn unassigned_work_that_was_snoozed_goes_to_the_team_when_it_wakes() {
    let mut team = Team::start(3, |center| center).await;
    let sessions = team.start_sessions(0..1).await;
    let token = team.cluster.token_of("a0").await;
    team.post(&token, &format!("sessions/{}/park", sessions[0]), json!({})).await;
    team.arrive(&["a2"]).await;
    let message = InboundMessage { text: "Any news?".into(), ..InboundMessage::default() };
    team.deliver(0, "again".to_owned(), message).await;
    team.advance_secs(20).await;
    assert_eq!(team.loads().await, "a2:1");
}

#[tokio::test(start_paused = true)]
async fn an_unknown_language_goes_to_a_language_team_while_nobody_of_its_own_is_available() {
    let mut team = Team::start(2, |center| {
        center.replace("[queue.sales]", "[queue.sales]\nassign_up_to = 5")
            + "[rule.french]\nwhen = 'message'\nlanguages = ['fr']\nqueue = 'sales'\n"
    })
    .await;
    team.start_sessions(0..1).await;
    team.arrive(&["a1"]).await;
    team.advance_secs(20).await;
    assert_eq!(team.loads().await, "a1:1");
}

#[tokio::test(start_paused = true)]
async fn the_job_reads_nothing_unless_an_assigning_queue_has_an_available_agent() {
    let mut team = Team::start(2, |center| center).await;
    team.arrive(&["a1"]).await;
    let without = team.list_reads(60).await;
    let ((), idle) = team.cluster.measure_cost(team.advance_secs(60)).await;
    assert!(without == 0 && idle.statements() + idle.fence_checks <= 1_700, "{without}, {idle:?}");
    team.arrive(&["a0"]).await;
    assert!((1..=13).contains(&team.list_reads(60).await), "one read of the list's index for each pass");
}

#[tokio::test(start_paused = true)]
async fn each_conversation_is_assigned_once_although_the_node_of_the_job_is_evicted() {
    assign_through_eviction(300).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "takes half a minute"]
async fn each_of_1000_conversations_is_assigned_once_through_an_eviction() {
    assign_through_eviction(1_000).await;
}

async fn assign_through_eviction(count: usize) {
    let mut team = Team::start(13, |center| center.replace("assign_up_to = 5", "assign_up_to = 100")).await;
    let sessions = team.start_sessions(0..count).await;
    team.advance_secs(120).await;
    let agents: Vec<_> = (2..13).map(|number| format!("a{number}")).collect();
    team.arrive(&agents.iter().map(String::as_str).collect::<Vec<_>>()).await;
    let cluster = &team.cluster;
    // The conversations are dormant, so slow reads keep their assignments in flight.
    cluster.store.delay_reads(Some(round_trip));
    while team.assignment_count(&sessions[0]).await == 0 {
        cluster.advance_ms(20).await;
    }
    cluster.evict_maintenance_node().await;
    cluster.store.delay_reads(None);
    assert_eq!(team.assignment_count(&sessions[count - 1]).await, 0, "the job was interrupted");
    team.advance_secs(40).await;
    for session in &sessions {
        assert_eq!(team.assignment_count(session).await, 1, "{session}");
    }
}
