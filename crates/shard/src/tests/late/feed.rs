//! The owner's rows in the change feed.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt as _;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, MessageId, Seq, SessionId, Time};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::RecordState;
use holdfast_history::records::month_key;
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Mailbox, RecordQuery};
use holdfast_store::changes::{self, Change, ChangeState, FeedScan, Subject};
use holdfast_store::journal::{Epoch, keys, record};
use holdfast_store::reading;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::{Mutation, Table};

use super::slow::{Faults, StoreStep, start_next_owner};
use super::{active_list_row, one_open_one_ended, sessions_in_shard};
use crate::tests::harness::{
    Clock, Node, auditor, center_with_agents, customer, expect_accepted, run_process,
};
use crate::tests::list::{read_active_list, wait_for_list};

const QUARTER_HOUR_MS: u64 = 900_000;

/// A session in a queue stays in memory, but one that waits in its flow becomes dormant.
const WAITING_FLOW: &str =
    "[[flow.main]]\nstep = 'pause'\nwait = '1h'\n[[flow.main]]\nstep = 'agent'\nqueue = 'support'\n";

/// A clock at the start of a quarter hour, and that quarter hour's partition of the feed.
fn aligned_clock() -> (Arc<Clock>, Bytes) {
    let clock = Clock::new();
    let now = clock.runtime().now().0;
    clock.set_wall_offset((QUARTER_HOUR_MS - now % QUARTER_HOUR_MS).cast_signed());
    (clock, Bytes::copy_from_slice(&(now / QUARTER_HOUR_MS + 1).to_be_bytes()))
}

/// A journal's rows, oldest first.
async fn changes_of(node: &Node, id: &JournalId) -> Vec<Change> {
    let now = node.router.journals().runtime().now();
    let mut scan = FeedScan::new(now.shifted(-3_600_000), now.plus(1));
    let mut rows = scan.next(&*node.store, 1_000).await.unwrap();
    assert!(scan.is_finished());
    rows.retain(|change| change.subject == Subject::Journal(id.clone()));
    rows
}

/// Advances the clock in steps of 100 ms until the condition holds.
async fn advance_until(clock: &Clock, max_ms: u64, mut holds: impl AsyncFnMut() -> bool) {
    for _ in 0..max_ms / 100 {
        if holds().await {
            return;
        }
        clock.advance(100);
        SystemRuntime::start().sleep(Duration::from_millis(1)).await;
    }
    panic!("the condition does not hold after {max_ms} ms");
}

async fn become_dormant(node: &Node, clock: &Clock, id: SessionId) {
    clock.advance(limits::DORMANT_AFTER_MS);
    advance_until(clock, 60_000, async || !read_active_list(node, 0).await.1.contains(&id)).await;
}

#[test]
fn the_next_owner_writes_the_head_lists_and_change_row_of_a_half_archived_record() {
    let ((clock, quarter), disk) = (aligned_clock(), Disk::new());
    let all = record::index_partition("all", &month_key(clock.runtime().now()));
    let [open, ended] = one_open_one_ended(&clock, &disk, |id| {
        let lost = [
            (Table::RecordHeads, keys::journal(id).into()),
            (Table::RecordIndex, all.clone()),
            (Table::Changes, quarter.clone()),
        ];
        let deletes = lost.map(|(table, partition)| Mutation::DeletePartition { table, partition });
        deletes.into_iter().chain([active_list_row(0, id)]).collect()
    });
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        wait_for_list(&node, 0, |_, ids| ids.iter().eq([&open])).await;
        let query = RecordQuery { limit: 10, ..RecordQuery::default() };
        let page = node.router.records(auditor(), query).await.unwrap();
        let (_, head) = page.heads.iter().find(|(id, _)| *id == ended).expect("the record is listed");
        assert_eq!(head.state, RecordState::Closed);
        let rows = changes_of(&node, &JournalId::Session(ended)).await;
        let last = rows.last().expect("the record is announced");
        assert_eq!((last.seq, last.state, last.unit.as_str()), (head.seq, ChangeState::Archived, "demo"));
    });
}

#[test]
fn a_session_stays_listed_until_a_row_covers_it_and_loading_it_writes_no_further_row() {
    let ((clock, quarter), disk, [session]) = (aligned_clock(), Disk::new(), sessions_in_shard(0));
    let id = JournalId::Session(session);
    let before = run_process(async {
        let fails = (1..=3).map(|nth| (StoreStep::WriteDone(Table::Changes, quarter.clone()), nth)).collect();
        let (node, _) =
            start_next_owner(&clock, &disk, Faults { failing_steps: fails, ..Faults::default() }).await;
        let center =
            center_with_agents().replace("[service.support]\n", "[service.support]\nflow = 'main'\n");
        node.router.apply_center(0, center + WAITING_FLOW).await.unwrap();
        expect_accepted(&node.create(session).await);
        expect_accepted(&node.send_text(&customer(), session, ("m1", None, "hello")).await);
        clock.advance(limits::DORMANT_AFTER_MS);
        become_dormant(&node, &clock, session).await;
        let checkpoint = reading::heads(&*node.store, &id).await.unwrap().checkpoint.unwrap();
        let rows = changes_of(&node, &id).await;
        assert_eq!(rows.last().map(|row| (row.seq, row.state)), Some((checkpoint.seq, ChangeState::Open)));
        rows
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        // Wait for recovery. Until the owner has read its active list, it cannot know that the journal was
        // dormant, and would write the change row again.
        node.router.send(Request::AwaitRecovery { shard: 0, epoch: Epoch(0) }).await.unwrap();
        // A duplicate makes the new owner claim and list the journal, but adds no event.
        assert!(expect_accepted(&node.send_text(&customer(), session, ("m1", None, "hello")).await).1);
        become_dormant(&node, &clock, session).await;
        let rows = changes_of(&node, &id).await;
        assert_eq!(rows[..before.len()], before);
        assert_eq!(rows.iter().map(|row| row.seq).collect::<BTreeSet<_>>().len(), rows.len(), "{rows:?}");
    });
}

#[test]
fn busy_sessions_and_open_days_are_announced_within_five_minutes_also_by_the_next_owner() {
    let clock = Clock::new();
    let disk = Disk::new();
    let [session] = sessions_in_shard(0);
    let ann = AgentId("ann".into());
    let id = JournalId::Session(session);
    let day = JournalId::Agent(ann.clone(), 1);
    let said = run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        let sign_in = AgentAct::SignIn { device: "d".into(), capacity: 2, queues: vec!["support".into()] };
        node.router.act_as_agent(ann.clone(), MessageId("in".into()), sign_in).await.unwrap();
        expect_accepted(&node.create(session).await);
        expect_accepted(&node.send_text(&customer(), session, ("m1", None, "hello")).await).0
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        let (mailbox, _deliveries) = Mailbox::open(1_000);
        node.router.attach(customer(), session, Seq(said), mailbox.clone()).await.unwrap();
        node.router.attach_agent(ann.clone(), "d".into(), mailbox).await.unwrap();
        for count in 1..=2 {
            clock.advance(300_000);
            advance_until(&clock, 30_000, async || changes_of(&node, &day).await.len() >= count).await;
            let is_covered = async || changes_of(&node, &id).await.iter().any(|row| row.seq >= Seq(said));
            advance_until(&clock, 30_000, is_covered).await;
        }
        assert!(changes_of(&node, &day).await.iter().all(|row| row.state == ChangeState::Open));
    });
}

#[test]
fn a_row_that_is_confirmed_late_is_followed_by_a_new_one() {
    let ((clock, quarter), disk) = (aligned_clock(), Disk::new());
    let id = JournalId::Session(SessionId([1; 16]));
    let signal = Bytes::from_static(b"signal");
    run_process(async {
        let order = vec![(
            (StoreStep::WriteDone(Table::Changes, quarter), 1),
            (StoreStep::ReadStarted(Table::Config, signal.clone()), 1),
        )];
        let (node, _) = start_next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        let rows = node.router.journals().rows();
        let runtime = clock.runtime();
        let subject = Subject::Journal(id.clone());
        let state = ChangeState::Archived;
        let change = Change { at: Time(0), subject, seq: Seq(3), state, unit: "demo".into() };
        let mut write = Box::pin(changes::announce(&*rows, &*runtime, change));
        assert_eq!((&mut write).now_or_never(), None);
        clock.advance(changes::CONFIRM_WITHIN_MS + 1);
        reading::partition(&*rows, Table::Config, signal, Bytes::new()).await.unwrap();
        write.await;
        let [late, timely] = &changes_of(&node, &id).await[..] else { panic!("two rows are expected") };
        assert!(timely.at.since(late.at) > changes::CONFIRM_WITHIN_MS);
    });
}
