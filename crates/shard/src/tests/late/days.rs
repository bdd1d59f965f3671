//! Days of an agent at a takeover: the one before is removed to its end, and what it held is held by the next.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::{join, try_join_all};

use super::slow::{Oddities, next_owner};
use super::{reads, reads_list, row, sessions, write};
use crate::agent::AgentDay;
use crate::agent::event::{AgentAct, AgentEvent, AgentEventKind, Held, Stage};
use crate::api::RequestError;
use crate::api::place;
use crate::store::codec;
use crate::store::journal::record::{RecordHead, put_head};
use crate::store::rows::embedded::disk::Disk;
use crate::store::rows::{Mutation, Table};
use crate::tests::life::{Clock, Node, SHARDS, accepted, customer, live};
use crate::tests::list::until;
use crate::types::{AgentId, JournalId, MessageId, ReservationId, Seq, SessionId, Time};

fn ann() -> AgentId {
    AgentId("ann".into())
}

fn day(run: u32) -> JournalId {
    JournalId::Agent(ann(), run)
}

fn shard() -> u16 {
    place::shard_of_agent(&ann(), SHARDS)
}

/// A life in which the agent came and went, and a session began; then the row of the agent's day is there again, for its delete
/// was lost.
fn a_day_that_is_over_and_listed(clock: &Arc<Clock>, disk: &Disk, lives: SessionId) {
    live(async {
        let node = Node::start(disk, clock).await.unwrap();
        accepted(&node.create(lives).await);
        let (device, queues) = (String::from("d"), vec!["support".into()]);
        let sign_in = AgentAct::SignIn { device: device.clone(), capacity: 2, queues };
        for (id, act) in [("in", sign_in), ("out", AgentAct::SignOut { device })] {
            node.router.ask_agent(ann(), MessageId(id.into()), act).await.unwrap();
        }
        let only = JournalId::Session(lives);
        until_listed(&node, &[only]).await;
        write(&node, vec![row(shard(), &day(1))]).await;
    });
    disk.kill();
}

/// Waits until the agent's shard lists these and nobody else.
async fn until_listed(node: &Node, who: &[JournalId]) {
    let wanted = who.to_vec();
    until((node, shard()), move |active, _| active.rows.iter().map(|(_, id)| id).eq(&wanted)).await;
}

#[test]
fn a_day_that_is_over_is_taken_off_the_list_though_the_agent_asks_first() {
    let (clock, disk, [lives]) = (Clock::new(), Disk::new(), sessions(shard()));
    a_day_that_is_over_and_listed(&clock, &disk, lives);
    let lives = JournalId::Session(lives);
    let order = vec![
        // The list names the day before while the present one is being opened.
        (reads_list(shard()), reads(Table::RecordHeads, &day(0), 1)),
        (reads(Table::Heads, &day(2), 1), reads(Table::Heads, &lives, 1)),
    ];
    live(async {
        let (node, _) = next_owner((&clock, &disk), Oddities { order, ..Oddities::default() }).await;
        assert_eq!(node.agent("ann").await.devices, Vec::<String>::new());
        until_listed(&node, &[lives]).await;
    });
}

#[test]
fn a_day_that_is_over_is_taken_off_the_list_though_it_could_not_be_read_at_once() {
    let (clock, disk, [lives]) = (Clock::new(), Disk::new(), sessions(shard()));
    a_day_that_is_over_and_listed(&clock, &disk, lives);
    live(async {
        let fails = vec![reads(Table::Heads, &day(1), 1)];
        let (node, _) = next_owner((&clock, &disk), Oddities { fails, ..Oddities::default() }).await;
        until_listed(&node, &[JournalId::Session(lives)]).await;
    });
}

#[test]
fn a_sign_in_at_the_end_of_a_day_starts_the_next_one() {
    live(async {
        let node = Node::start(&Disk::new(), &Clock::new()).await.unwrap();
        let ask = |id: &str, act| node.router.ask_agent(ann(), MessageId(id.into()), act);
        let sign_in = |device: &str| AgentAct::SignIn { device: device.into(), capacity: 2, queues: vec![] };
        ask("first", sign_in("laptop")).await.unwrap();
        // All three arrive before the sign-out, which ends the day, is stored.
        let requests = [
            ask("out", AgentAct::SignOut { device: "laptop".into() }),
            ask("second", sign_in("phone")),
            ask("ready", AgentAct::State { ready: true, reason: None }),
        ];
        try_join_all(requests).await.unwrap();
        let agent = node.agent("ann").await;
        assert_eq!((agent.devices, agent.ready), (vec!["phone".to_owned()], true));
    });
}

const PROMISE: ReservationId = ReservationId(7);

/// The record of a day that ended while a chat went on.
fn ended_in_a_chat() -> Mutation {
    let session = SessionId([3; 16]);
    let held = Held {
        session,
        queue: "support".into(),
        deadline: Time(1),
        stage: Stage::Engaged,
        terms: Default::default(),
    };
    let held = BTreeMap::from([(PROMISE, held)]);
    let mut ended = AgentDay::new(ann(), 1);
    let whats = [
        AgentEventKind::Opened { agent: ann(), held: held.clone(), work: BTreeMap::new() },
        AgentEventKind::Ended { held },
    ];
    for (seq, what) in (1..).zip(whats) {
        ended.apply(&AgentEvent { seq: Seq(seq), at: Time(1), id: None, what });
    }
    let mut state = Vec::new();
    codec::encode_agent(&ended, &mut state);
    RecordHead { parts: 0, last: Seq(2), state }.put(&day(1))
}

/// A life that has left these rows behind.
fn left_behind(clock: &Arc<Clock>, disk: &Disk, rows: Vec<Mutation>) {
    live(async { write(&Node::start(disk, clock).await.unwrap(), rows).await });
    disk.kill();
}

#[test]
fn what_an_agent_held_is_held_by_the_next_day_though_only_the_note_of_it_was_stored() {
    let (clock, disk) = (Clock::new(), Disk::new());
    let note = put_head(&day(0), 2_u32.to_be_bytes().to_vec(), 2);
    left_behind(&clock, &disk, vec![ended_in_a_chat(), note]);
    live(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        assert!(node.agent("ann").await.held.contains_key(&PROMISE));
    });
}

#[test]
fn what_an_agent_held_is_held_by_the_next_day_though_only_its_row_on_the_list_was_stored() {
    let (clock, disk, [nobody]) = (Clock::new(), Disk::new(), sessions(shard()));
    left_behind(&clock, &disk, vec![ended_in_a_chat(), row(shard(), &day(2))]);
    // The agent asks while the day that the list names is being read.
    let order =
        vec![(reads(Table::Records, &day(2), 1), reads(Table::Heads, &JournalId::Session(nobody), 1))];
    live(async {
        let (node, done) = next_owner((&clock, &disk), Oddities { order, ..Oddities::default() }).await;
        done.until(&reads(Table::Heads, &day(2), 1)).await;
        let asks = async { node.say(&customer(), nobody, ("m", None, "hello?")).await };
        let (agent, refused) = join(node.agent("ann"), asks).await;
        assert!(matches!(refused, Err(RequestError::Refused(_))), "{refused:?}");
        assert!(agent.held.contains_key(&PROMISE), "the agent holds {:?}", agent.held);
    });
}
