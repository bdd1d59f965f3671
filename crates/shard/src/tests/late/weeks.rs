//! Three weeks of asynchronous conversations on a virtual clock, with a takeover each day.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, MessageId, Seq, SessionId, Time, WorkbinEntry, WorkbinId};
use holdfast_domain::agent::event::{AgentAct, Stage};
use holdfast_domain::session::event::{EventKind, Park, Pull, UnparkReason};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_history::workbins;
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::{Principal, RequestError, capacity};
use holdfast_store::reading;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::{Batch, Mutation, Rows as _, Slice, Table};
use tokio::task::yield_now;
use tokio::time::timeout;

use crate::tests::harness::{
    Clock, Node, SHARDS, center_with_agents, customer, expect_accepted, run_process, session, staff,
};
use crate::tests::list::read_active_list;

const HOUR_MS: u64 = 3_600_000;
const TIMEOUT: Duration = Duration::from_secs(20);
/// Each conversation is touched every second day. So it is due while no node runs, while one runs, or never.
const PARKED_FOR_MS: [u64; 3] = [30 * HOUR_MS, 42 * HOUR_MS, 240 * HOUR_MS];

#[derive(Default)]
struct ExpectedContent {
    messages: Vec<(u64, String)>,
    wakes: Vec<UnparkReason>,
    due: Time,
}

struct Scenario {
    clock: Arc<Clock>,
    sessions: BTreeMap<SessionId, ExpectedContent>,
    request_count: u64,
}

fn ann() -> AgentId {
    AgentId("ann".into())
}

impl Scenario {
    fn next_request_id(&mut self) -> String {
        self.request_count += 1;
        format!("r{}", self.request_count)
    }

    fn expected_for(&mut self, session: SessionId) -> &mut ExpectedContent {
        self.sessions.entry(session).or_default()
    }

    async fn send_message(&mut self, node: &Node, principal: &Principal, session: SessionId) {
        let id = self.next_request_id();
        let (seq, _) = expect_accepted(&node.send_text(principal, session, (&id, None, &id)).await);
        self.expected_for(session).messages.push((seq, id));
    }

    async fn reply_and_park(&mut self, node: &Node, session: SessionId) {
        self.send_message(node, &staff("ann"), session).await;
        let due = self.clock.runtime().now().plus(PARKED_FOR_MS[usize::from(session.0[15]) % 3]);
        let park = Act::Park(Park { due_at: Some(due), ..Park::default() });
        expect_accepted(&node.submit(&staff("ann"), session, (&self.next_request_id(), None, park)).await);
        self.expected_for(session).due = due;
    }

    async fn sign_in(&mut self, node: &Node) -> Result<(), RequestError> {
        let sign_in = AgentAct::SignIn { device: "d".into(), capacity: 2, queues: vec!["support".into()] };
        for act in [sign_in, AgentAct::SetReady { ready: true, reason: None }] {
            node.router.act_as_agent(ann(), MessageId(self.next_request_id()), act).await?;
        }
        Ok(())
    }

    /// Serves exactly these conversations. It reads only the agent's journal, so they must wake by themselves.
    async fn serve(&mut self, node: &Node, mut waiting: BTreeSet<SessionId>) {
        self.sign_in(node).await.unwrap();
        loop {
            let held = node.agent_summary("ann").await.reservations;
            if held.is_empty() && waiting.is_empty() {
                return;
            }
            let mut offers = held.into_iter().filter(|(_, held)| held.stage == Stage::Offered);
            if let Some((reservation, held)) = offers.find(|(_, held)| waiting.contains(&held.session)) {
                waiting.remove(&held.session);
                let accept = (self.next_request_id(), Act::Accept { reservation });
                expect_accepted(&node.submit(&staff("ann"), held.session, (&accept.0, None, accept.1)).await);
                self.reply_and_park(node, held.session).await;
            }
            yield_now().await;
        }
    }

    async fn resume(&mut self, node: &Node, session: SessionId) {
        let principal = staff("ann");
        let id = MessageId(self.next_request_id());
        let request =
            ActRequest { by: principal.by.clone(), id, known_seq: None, act: Act::Pull(Pull::default()) };
        expect_accepted(&capacity::perform_act(&*node.router, principal, session, request).await);
        self.expected_for(session).wakes.push(UnparkReason::Pull);
        self.reply_and_park(node, session).await;
    }

    async fn run_day(&mut self, node: &Node, day: u64) {
        let now = self.clock.runtime().now();
        let due = self.sessions.iter_mut().filter(|(_, expected)| expected.due <= now);
        let due = due.map(|(session, expected)| {
            expected.wakes.push(UnparkReason::Due);
            *session
        });
        let due = due.collect();
        self.serve(node, due).await;
        for (number, session) in (day..).zip(self.sessions.keys().copied().collect::<Vec<_>>()) {
            if number % 4 == 0 {
                self.send_message(node, &customer(), session).await;
                self.expected_for(session).wakes.push(UnparkReason::CustomerMessage);
                self.serve(node, BTreeSet::from([session])).await;
            } else if number % 4 == 2 {
                self.resume(node, session).await;
                self.serve(node, BTreeSet::new()).await;
            }
        }
    }

    /// Waits until all conversations are dormant, and checks that the workbin lists each once, by due time.
    async fn assert_all_parked(&self, node: &Node) {
        // A late confirmation from the agent's journal starts the time to dormancy again.
        loop {
            self.clock.advance(limits::DORMANT_AFTER_MS + 1_000);
            if timeout(Duration::from_millis(200), until_all_dormant(node, self.clock.runtime().now()))
                .await
                .is_ok()
            {
                break;
            }
        }
        let mut expected: Vec<_> = self.sessions.iter().map(|(id, expected)| (expected.due, *id)).collect();
        expected.sort();
        assert_eq!(workbin_row_count(node).await, expected.len(), "the owner deletes replaced rows");
        assert_eq!(workbin(node).await, expected.into_iter().map(|(_, id)| id).collect::<Vec<_>>());
    }

    /// The agent's state and the latest events of each conversation.
    async fn describe(&self, node: &Node) -> String {
        let mut lines =
            vec![format!("at {:?}: {:?}", self.clock.runtime().now(), node.agent_summary("ann").await)];
        for session in self.sessions.keys() {
            let events = node.events(*session).await.unwrap();
            let latest = events[events.len().saturating_sub(6)..].iter();
            lines.extend(latest.map(|event| format!("{session} {:?} {:?}", event.at, event.kind)));
        }
        lines.join("\n")
    }

    async fn verify(&self, node: &Node) {
        for (session, expected) in &self.sessions {
            let mut messages = Vec::new();
            let mut wakes = Vec::new();
            for event in node.events(*session).await.unwrap() {
                match &event.kind {
                    EventKind::Message { text, .. } if event.request_id.is_some() => {
                        messages.push((event.seq.0, text.clone()))
                    }
                    EventKind::Unparked(unparked) => wakes.push(unparked.reason),
                    EventKind::Closed { .. } | EventKind::IdleAlert { .. } => panic!("{event:?}"),
                    _ => {}
                }
            }
            assert_eq!((&messages, &wakes), (&expected.messages, &expected.wakes));
        }
        for reason in [UnparkReason::CustomerMessage, UnparkReason::Due, UnparkReason::Pull] {
            let wakes = self.sessions.values().flat_map(|expected| &expected.wakes);
            assert!(wakes.filter(|wake| **wake == reason).count() >= 20, "{reason:?} is exercised");
        }
    }
}

/// A conversation that woke early leaves its wake-up behind. That loads it once more, without a request.
async fn until_all_dormant(node: &Node, now: Time) {
    for shard in 0..SHARDS {
        while !reading::due_wakeups(&*node.store, shard, reading::KEY_AFTER_MARK, now)
            .await
            .unwrap()
            .due
            .is_empty()
        {
            yield_now().await;
        }
        while !read_active_list(node, shard).await.1.is_empty() {
            yield_now().await;
        }
    }
}

/// Ann's workbin, in small pages.
async fn workbin(node: &Node) -> Vec<SessionId> {
    let mut sessions = Vec::new();
    let mut cursor = None;
    loop {
        let paging = Paging { limit: 4, cursor };
        let page = node.router.workbin(WorkbinId::Agent(ann()), vec!["demo".into()], paging).await.unwrap();
        sessions.extend(page.heads.iter().map(|(session, _)| *session));
        cursor = page.cursor;
        if cursor.is_none() {
            return sessions;
        }
    }
}

async fn workbin_row_count(node: &Node) -> usize {
    let table = Table::Workbins;
    let partition = Bytes::from_static(b"agent:ann");
    let from = Bytes::new();
    let slice = Slice { table, partition, from, to: None, limit: 500, bytes_max: usize::MAX, reverse: false };
    node.store.read(slice).await.unwrap().rows.len()
}

async fn start_and_park(disk: &Disk, scenario: &mut Scenario, sessions: BTreeSet<SessionId>) -> Node {
    let node = Node::start(disk, &scenario.clock).await.unwrap();
    let text = center_with_agents().replace("[service.support]\n", "[service.support]\nasync = true\n");
    node.router.apply_center(1, text).await.unwrap();
    for session in &sessions {
        expect_accepted(&node.create(*session).await);
    }
    scenario.serve(&node, sessions).await;
    scenario.assert_all_parked(&node).await;
    node
}

#[test]
fn conversations_survive_three_weeks_with_a_takeover_each_day() {
    let disk = Disk::new();
    let mut scenario = Scenario { clock: Clock::new(), sessions: BTreeMap::new(), request_count: 0 };
    let sessions = (0..6).map(session).collect();
    run_process(async {
        timeout(TIMEOUT, start_and_park(&disk, &mut scenario, sessions)).await.map(drop).unwrap()
    });
    for day in 1..=21 {
        disk.kill();
        scenario.clock.advance(12 * HOUR_MS);
        run_process(async {
            let node = Node::start(&disk, &scenario.clock).await.unwrap();
            scenario.clock.advance(12 * HOUR_MS);
            let task = async {
                scenario.run_day(&node, day).await;
                scenario.assert_all_parked(&node).await;
            };
            if timeout(TIMEOUT, task).await.is_err() {
                panic!("day {day} does not end\n{}", scenario.describe(&node).await);
            }
        });
    }
    disk.kill();
    run_process(async { scenario.verify(&Node::start(&disk, &scenario.clock).await.unwrap()).await });
}

#[test]
fn a_reader_hides_rows_that_disagree_with_the_head_and_deletes_outdated_ones() {
    let disk = Disk::new();
    let mut scenario = Scenario { clock: Clock::new(), sessions: BTreeMap::new(), request_count: 0 };
    let test = async {
        let node = start_and_park(&disk, &mut scenario, BTreeSet::from([session(1)])).await;
        let workbin_id = WorkbinId::Agent(ann());
        let due = scenario.clock.runtime().now();
        let stray = |seq| -> Vec<Mutation> {
            let entry = WorkbinEntry { workbin: workbin_id.clone(), due, seq: Seq(seq), is_unread: false };
            workbins::workbin_rows(session(1), None, Some(&entry), due)
        };
        node.store.write(Batch { mutations: [stray(1), stray(9_999)].concat() }).await.unwrap();
        assert_eq!(workbin(&node).await, [session(1)]);
        assert_eq!(workbin_row_count(&node).await, 2, "the head of the later row may still arrive");
    };
    run_process(async { timeout(TIMEOUT, test).await.unwrap() });
}
