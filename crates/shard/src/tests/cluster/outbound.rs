//! Tests of calls to external systems while owners are killed. Each call must arrive at least once and always
//! with the same body, and exactly one response must be recorded. A bot must answer each message once and in
//! order, or hand the customer over to an agent.
#![expect(clippy::disallowed_methods, reason = "the mock's delays use real time")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{Audience, PartyId, SessionId};
use holdfast_domain::session::event::{Actor, Event, EventKind, StepState};
use holdfast_domain::session::input::{Act, BotAct};
use holdfast_domain::session::outbound::{OutboundRequest, TurnRequest};
use holdfast_shard_api::outbound::{OutboundPort, OutboundResult, Request};
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;

use super::super::harness::{auditor, center_with_agents, customer, expect_accepted, session};
use super::{Fleet, Member, Node, node_of, run_test, start_fleet_with};

const OWNER_KILLS: usize = 6;
const CONVERSATIONS: u64 = 24;
const MESSAGES_PER_CUSTOMER: usize = 4;

const FLOW: &str = r#"
[service.shop]
unit = "demo"
queue = "support"
flow = "shop"
announce_bots = false
limits = { events_per_second = 1000000, burst = 1000000 }
[webhook.crm]
url = "http://127.0.0.1:9/crm"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[bot.echo]
url = "http://127.0.0.1:9/bot"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
answer_within = "1m"
[[flow.shop]]
step = "who"
call = "crm"
send = { nick = "{{ nick }}", session = "{{ session }}" }
keep = { "system.ticket" = "ticket" }
within = "2m"
[[flow.shop]]
step = "echo"
bot = "echo"
[[flow.shop]]
step = "agent"
queue = "support"
"#;

/// A mock that acts as both the webhook and the bot, and records all requests. The mock is sometimes slow,
/// sometimes fails, and sometimes responds twice.
#[derive(Default)]
struct Mock {
    received: Mutex<BTreeMap<String, (BTreeSet<String>, usize)>>,
    /// The bot turns that the test later answers a second time, through the API and with a different text.
    turns_to_answer_twice: Mutex<Vec<(SessionId, PartyId, holdfast_base::types::Seq)>>,
}

impl Mock {
    /// Records a request, and returns how many times a request with this id has arrived.
    fn record(&self, id: &str, body: String) -> usize {
        let mut received = self.received.lock();
        let (bodies, times) = received.entry(id.to_owned()).or_default();
        bodies.insert(body);
        *times += 1;
        *times
    }

    fn verify(&self, steps: usize) {
        let received = self.received.lock();
        assert!(received.values().all(|(bodies, _)| bodies.len() == 1), "retries must have the same body");
        let times: usize = received.values().map(|(_, times)| times).sum();
        println!(
            "{OWNER_KILLS} owners died; {steps} calls, {} distinct ids, {times} requests received",
            received.len()
        );
    }

    fn respond_to_turn(&self, session: SessionId, turn: &TurnRequest) -> OutboundResult {
        let Some(message) = turn.transcript.last().filter(|message| message.seq == turn.seq) else {
            return OutboundResult::BotTurn(Vec::new(), None);
        };
        if message.text.ends_with("fail") {
            return OutboundResult::Rejected;
        }
        self.turns_to_answer_twice.lock().push((session, turn.party, turn.seq));
        OutboundResult::BotTurn(vec![BotAct::SendText(format!("re: {}", message.text))], None)
    }
}

struct MockPort(Arc<Mock>);

impl OutboundPort for MockPort {
    fn send(&self, request: Request) -> BoxFuture<OutboundResult> {
        let mock = self.0.clone();
        Box::pin(async move {
            let slow =
                u64::try_from(request.id.len() + request.id.bytes().map(usize::from).sum::<usize>()).unwrap();
            tokio::time::sleep(Duration::from_millis(slow % 40)).await;
            let answer = match &request.payload {
                OutboundRequest::WebhookCall { data, .. } => {
                    let times = mock.record(&request.id, format!("{data:?}"));
                    let ticket = format!("{}-{times}", request.id);
                    OutboundResult::Done([("system.ticket".to_owned(), ticket)].into())
                }
                OutboundRequest::BotTurn(turn) => {
                    mock.record(&request.id, format!("{:?}", turn.transcript.last()));
                    mock.respond_to_turn(request.session, turn)
                }
                OutboundRequest::TranscriptEmail(_) => OutboundResult::Rejected,
            };
            tokio::time::sleep(Duration::from_millis(slow % 30)).await;
            answer
        })
    }
}

/// Repeatedly adds a node and kills an owner.
async fn kill_owners(fleet: &Fleet, members: &Mutex<Vec<Member>>, kills: usize) {
    for number in 0..kills {
        tokio::time::sleep(Duration::from_millis(150)).await;
        let new = fleet.join(&format!("n{number}")).await;
        // The first node is never killed, because the clients use it.
        let victim = {
            let mut members = members.lock();
            members.push(new);
            members.remove(1)
        };
        victim.kill();
        fleet.evict(&victim.name);
    }
}

async fn run_conversation(node: &Node, id: SessionId, fails: bool) {
    let init = holdfast_domain::session::event::SessionInit {
        service: "shop".into(),
        unit: "demo".into(),
        config_version: 1,
        contact_attributes: BTreeMap::new(),
        signed_subject: None,
        creator: Actor::Party(PartyId(1)),
        data: BTreeMap::new(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let create =
        Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None };
    submit_until_accepted(node, id, "create", create).await;
    // The bot joins after the `crm` webhook has responded to the flow's request.
    while !node.events(id).await.is_ok_and(|events| events.iter().any(|event| is_bot(event))) {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    for number in 0..MESSAGES_PER_CUSTOMER {
        let text = if fails && number == 2 { "2 fail".to_owned() } else { number.to_string() };
        let act = Act::message(text, Audience::All);
        submit_until_accepted(node, id, &format!("m{number}"), act).await;
        tokio::time::sleep(Duration::from_millis(60)).await;
    }
}

async fn submit_until_accepted(node: &Node, id: SessionId, name: &str, act: Act) {
    loop {
        match node.submit(&customer(), id, (name, None, act.clone())).await {
            Err(
                holdfast_shard_api::RequestError::Unknown | holdfast_shard_api::RequestError::Busy { .. },
            ) => {}
            answer => {
                expect_accepted(&answer);
                return;
            }
        }
    }
}

fn is_bot(event: &Event) -> bool {
    matches!(&event.kind, EventKind::Joined(party) if party.role == holdfast_base::types::Role::Bot)
}

fn is_handed_over(events: &[Arc<Event>]) -> bool {
    events.iter().any(|event| matches!(event.kind, EventKind::Queued { .. }))
}

async fn wait_for_bot_or_queue(node: &Node, id: SessionId) -> Vec<Arc<Event>> {
    loop {
        if let Ok(events) = node.events(id).await {
            let answers = events.iter().filter(
                |event| matches!(&event.kind, EventKind::Message { text, .. } if text.starts_with("re: ")),
            );
            if answers.count() >= MESSAGES_PER_CUSTOMER || is_handed_over(&events) {
                return events;
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Asserts that the bot answered each message once and in order. Messages may remain unanswered only after a
/// handover to an agent. Also asserts that exactly one webhook response was recorded.
fn assert_bot_answers(events: &[Arc<Event>]) {
    let message = |is: fn(&str) -> bool| -> Vec<String> {
        let text = events.iter().filter_map(|event| match &event.kind {
            EventKind::Message { text, .. } if is(text) => Some(text.trim_start_matches("re: ").to_owned()),
            _ => None,
        });
        text.collect()
    };
    let asked = message(|text| !text.starts_with("re: "));
    let answered = message(|text| text.starts_with("re: "));
    assert_eq!(asked[..answered.len()], answered, "each message must be answered once, in order");
    assert!(
        answered.len() == MESSAGES_PER_CUSTOMER || is_handed_over(events),
        "expected all answers, or a handover to an agent"
    );
    let tickets = events.iter().filter(
        |event| matches!(&event.kind, EventKind::UserdataChanged { set, .. } if set.contains_key("system.ticket")),
    );
    assert_eq!(tickets.count(), 1, "expected exactly one recorded webhook response");
}

#[test]
fn external_calls_survive_takeovers_and_retries_have_the_same_body() {
    run_test(async {
        let mock = Arc::new(Mock::default());
        let (fleet, store, members) =
            start_fleet_with(&["a", "b", "c", "d"], Arc::new(MockPort(mock.clone()))).await;
        members[0]
            .router
            .apply_center(1, format!("{}{FLOW}", center_with_agents()))
            .await
            .expect("the configuration must be accepted");
        for member in &members {
            member.router.refresh_center().await;
        }
        let entry_node = node_of(&members[0], &store);
        let members = Mutex::new(members);
        let talks =
            (0..CONVERSATIONS).map(|number| run_conversation(&entry_node, session(number), number % 4 == 3));
        let talking = futures_util::future::join_all(talks);
        futures_util::future::join(talking, kill_owners(&fleet, &members, OWNER_KILLS)).await;
        let mut steps = 0;
        for number in 0..CONVERSATIONS {
            let events = wait_for_bot_or_queue(&entry_node, session(number)).await;
            assert_bot_answers(&events);
            steps += count_received_calls(&mock, session(number), &events);
        }
        mock.verify(steps);
        assert_second_answer_ignored(&mock, &entry_node).await;
    });
}

/// Asserts that the mock has received all of the flow's calls, and returns the number of calls.
fn count_received_calls(mock: &Mock, id: SessionId, events: &[Arc<Event>]) -> usize {
    let begun = events.iter().filter(|event| {
        matches!(&event.kind, EventKind::Step { state: StepState::CustomEntered(step), .. } if !step.outbound_request.is_empty())
    });
    let received = mock.received.lock();
    begun
        .map(|event| assert!(received.contains_key(&format!("{id}.0.{}", event.seq)), "the call must arrive"))
        .count()
}

async fn assert_second_answer_ignored(mock: &Mock, entry_node: &Node) {
    let again = mock.turns_to_answer_twice.lock().clone();
    for (number, (id, party, seq)) in again.into_iter().enumerate() {
        let before = entry_node.events(id).await.expect("the read should succeed").len();
        let act =
            Act::BotTurn { party, seq, acts: vec![BotAct::SendText("again".into())], step_result: None };
        expect_accepted(&entry_node.submit(&auditor(), id, (&format!("again{number}"), None, act)).await);
        assert_eq!(entry_node.events(id).await.expect("the read should succeed").len(), before);
    }
}
