//! Tests of an agent's days across a takeover. An agent has one journal per day. A day that has ended must be
//! removed from the shard's list of active journals (the active list). That day's reservations must carry
//! over to the next day.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::{join, try_join_all};
use holdfast_base::types::{AgentId, JournalId, MessageId, ReservationId, Seq, SessionId, Time};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentEventKind, HeldReservation, Stage};
use holdfast_domain::stored;
use holdfast_shard_api::{RequestError, place};
use holdfast_store::journal::record::{RecordHead, put_head};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::{Mutation, Table};

use super::slow::{Faults, start_next_owner};
use super::{active_list_row, first_list_read, nth_read, sessions_in_shard, write};
use crate::tests::harness::{Clock, Node, SHARDS, customer, expect_accepted, run_process};
use crate::tests::list::wait_for_list;

fn ann() -> AgentId {
    AgentId("ann".into())
}

fn day(day_number: u32) -> JournalId {
    JournalId::Agent(ann(), day_number)
}

fn shard() -> u16 {
    place::shard_of_agent(&ann(), SHARDS)
}

/// Starts a node, creates a session, and signs the agent in and out. Then writes the ended day's row to the
/// active list again, as if the delete of that row had been lost.
fn leave_ended_day_listed(clock: &Arc<Clock>, disk: &Disk, live_session: SessionId) {
    run_process(async {
        let node = Node::start(disk, clock).await.unwrap();
        expect_accepted(&node.create(live_session).await);
        let (device, queues) = (String::from("d"), vec!["support".into()]);
        let sign_in = AgentAct::SignIn { device: device.clone(), capacity: 2, queues };
        for (id, act) in [("in", sign_in), ("out", AgentAct::SignOut { device })] {
            node.router.act_as_agent(ann(), MessageId(id.into()), act).await.unwrap();
        }
        let only = JournalId::Session(live_session);
        until_listed(&node, &[only]).await;
        write(&node, vec![active_list_row(shard(), &day(1))]).await;
    });
    disk.kill();
}

async fn until_listed(node: &Node, journals: &[JournalId]) {
    let wanted = journals.to_vec();
    wait_for_list(node, shard(), move |active, _| active.rows.iter().map(|(_, id)| id).eq(&wanted)).await;
}

#[test]
fn an_ended_day_is_unlisted_even_if_a_request_arrives_first() {
    let clock = Clock::new();
    let disk = Disk::new();
    let [live_session] = sessions_in_shard(shard());
    leave_ended_day_listed(&clock, &disk, live_session);
    let live_session = JournalId::Session(live_session);
    let order = vec![
        // Day 0 is not a real day: its record stores the number of the agent's current day. Delay the read of
        // the active list until the agent's request reads that record. The new owner then finds day 1 on the
        // list while day 2 is being opened.
        (first_list_read(shard()), nth_read(Table::RecordHeads, &day(0), 1)),
        (nth_read(Table::Heads, &day(2), 1), nth_read(Table::Heads, &live_session, 1)),
    ];
    run_process(async {
        let (node, _) = start_next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        assert_eq!(node.agent_summary("ann").await.devices, Vec::<String>::new());
        until_listed(&node, &[live_session]).await;
    });
}

#[test]
fn an_ended_day_is_unlisted_even_if_its_first_read_fails() {
    let clock = Clock::new();
    let disk = Disk::new();
    let [live_session] = sessions_in_shard(shard());
    leave_ended_day_listed(&clock, &disk, live_session);
    run_process(async {
        let fails = vec![nth_read(Table::Heads, &day(1), 1)];
        let (node, _) =
            start_next_owner(&clock, &disk, Faults { failing_steps: fails, ..Faults::default() }).await;
        until_listed(&node, &[JournalId::Session(live_session)]).await;
    });
}

#[test]
fn a_sign_in_at_the_end_of_a_day_starts_the_next_one() {
    run_process(async {
        let node = Node::start(&Disk::new(), &Clock::new()).await.unwrap();
        let ask = |id: &str, act| node.router.act_as_agent(ann(), MessageId(id.into()), act);
        let sign_in = |device: &str| AgentAct::SignIn { device: device.into(), capacity: 2, queues: vec![] };
        ask("first", sign_in("laptop")).await.unwrap();
        // The sign-out ends the day. All three requests arrive before the sign-out is stored.
        let requests = [
            ask("out", AgentAct::SignOut { device: "laptop".into() }),
            ask("second", sign_in("phone")),
            ask("ready", AgentAct::SetReady { ready: true, reason: None }),
        ];
        try_join_all(requests).await.unwrap();
        let agent = node.agent_summary("ann").await;
        assert_eq!((agent.devices, agent.ready), (vec!["phone".to_owned()], true));
    });
}

const RESERVATION: ReservationId = ReservationId(7);

fn day_ended_in_chat() -> Mutation {
    let session = SessionId([3; 16]);
    let held = HeldReservation {
        session,
        queue: "support".into(),
        offer_deadline: Time(1),
        stage: Stage::Engaged,
        terms: Default::default(),
    };
    let held = BTreeMap::from([(RESERVATION, held)]);
    let mut ended = AgentDay::new(ann(), 1);
    let whats = [
        AgentEventKind::Opened { agent: ann(), held: held.clone(), work: BTreeMap::new() },
        AgentEventKind::Ended { held },
    ];
    for (seq, kind) in (1..).zip(whats) {
        ended.apply(&AgentEvent { seq: Seq(seq), at: Time(1), request_id: None, kind });
    }
    let mut state = Vec::new();
    stored::encode_agent(&ended, &mut state);
    RecordHead { part_count: 0, last_seq: Seq(2), state }.put(&day(1))
}

fn write_rows_and_kill(clock: &Arc<Clock>, disk: &Disk, rows: Vec<Mutation>) {
    run_process(async { write(&Node::start(disk, clock).await.unwrap(), rows).await });
    disk.kill();
}

/// The previous owner stored day 2 as the agent's current day, but died before it stored any event of day 2.
#[test]
fn reservations_carry_over_if_only_the_next_days_number_was_stored() {
    let clock = Clock::new();
    let disk = Disk::new();
    let note = put_head(&day(0), 2_u32.to_be_bytes().to_vec(), 2);
    write_rows_and_kill(&clock, &disk, vec![day_ended_in_chat(), note]);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        assert!(node.agent_summary("ann").await.reservations.contains_key(&RESERVATION));
    });
}

/// The previous owner added day 2 to the active list, but died before it stored any event of day 2.
#[test]
fn reservations_carry_over_if_only_the_next_days_list_row_was_stored() {
    let clock = Clock::new();
    let disk = Disk::new();
    let [nobody] = sessions_in_shard(shard());
    write_rows_and_kill(&clock, &disk, vec![day_ended_in_chat(), active_list_row(shard(), &day(2))]);
    // The new owner finds day 2 on the active list. The agent's request arrives while that day is being read.
    let order =
        vec![(nth_read(Table::Records, &day(2), 1), nth_read(Table::Heads, &JournalId::Session(nobody), 1))];
    run_process(async {
        let (node, done) = start_next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        done.wait_for(&nth_read(Table::Heads, &day(2), 1)).await;
        let asks = async { node.send_text(&customer(), nobody, ("m", None, "hello?")).await };
        let (agent, rejected) = join(node.agent_summary("ann"), asks).await;
        assert!(matches!(rejected, Err(RequestError::Rejected(_))), "{rejected:?}");
        assert!(
            agent.reservations.contains_key(&RESERVATION),
            "expected the reservation among {:?}",
            agent.reservations
        );
    });
}
