//! The layouts of workbins and follow-up lists, and the reads that they cost.

use std::time::Duration;

use holdfast_base::types::{JournalId, Seq, WorkbinId};
use holdfast_config::center::Center;
use holdfast_domain::session::{FollowUpReason, ParkStage, Parking, Session};
use holdfast_domain::stored::encode_head;
use holdfast_runtime::paused::PausedClock;
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::record::put_head;
use holdfast_store::rows::Batch;
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};

use super::*;

const DAY_MS: u64 = 86_400_000;

/// A store that counts its reads, and a paused clock.
struct Fixture {
    store: Arc<FaultyRows<MemoryRows>>,
    clock: Arc<PausedClock>,
}

fn fixture() -> (Fixture, ListReader) {
    let store = Arc::new(FaultyRows::new(Arc::new(MemoryRows::default())));
    let fixture = Fixture { store: store.clone(), clock: PausedClock::starting_at(Time(0)) };
    let heads = ContactReader::new(store.clone(), Arc::new(Center::default()), Hasher::new(&[7; 32]));
    let reader = ListReader { rows: store, heads, runtime: fixture.clock.clone(), cache: Arc::default() };
    (fixture, reader)
}

impl Fixture {
    async fn put(&self, head: &Head, mut mutations: Vec<Mutation>) {
        let stamp = head.seq.0.cast_signed() + 1;
        mutations.push(put_head(&JournalId::Session(head.id), encode_head(head), stamp));
        self.store.write(Batch { mutations }).await.unwrap();
    }

    async fn advance_and_count_reads(&self, millis: u64) -> usize {
        tokio::time::advance(Duration::from_millis(millis)).await;
        self.store.take_reads().len()
    }
}

fn session(number: u8) -> SessionId {
    SessionId([number.wrapping_mul(37); 16])
}

fn group() -> WorkbinId {
    WorkbinId::Group("g".into())
}

fn follow_up_head(number: u8, unit: &str, since: u64, is_open: bool) -> Head {
    let entry = FollowUp {
        is_open,
        reason: FollowUpReason::Unanswered,
        waiting_since: Time(since),
        listed_seq: Seq(1),
        customer_nick: String::new(),
        customer: None,
        predecessor: None,
        replied_in: None,
    };
    let seq = Seq(if is_open { 1 } else { 2 });
    let follow_up = Some(Box::new(entry));
    Head { seq, unit: unit.into(), follow_up, ..Session::new(session(number)).head() }
}

async fn read_all_pages(reader: &ListReader, lists: &[List]) -> Vec<SessionId> {
    let units = ["", "a", "b"].map(str::to_owned);
    let mut sessions = Vec::new();
    let mut paging = Paging { limit: 3, cursor: None };
    loop {
        let page = reader.page(lists, &units, &paging).await.unwrap();
        sessions.extend(page.heads.iter().map(|(session, _)| *session));
        paging.cursor = page.cursor;
        if paging.cursor.is_none() {
            return sessions;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn the_old_and_new_partitions_of_a_group_are_listed_as_one_by_due_time() {
    let (fixture, reader) = fixture();
    for number in 0..40 {
        let parking = Parking {
            stage: ParkStage::Parked,
            workbin: Some(group()),
            due_at: Time(u64::from(number) * DAY_MS / 7),
            on_due: Default::default(),
            seq: Seq(1),
            customer_nick: String::new(),
            is_woken_by_customer: false,
            alert_until: None,
        };
        let entry = parking.workbin_entry();
        let head = Head { parking: Some(Box::new(parking)), ..Session::new(session(number)).head() };
        // An entry from before level 4 may also have been written again since.
        let dated = workbin_rows(head.id, None, entry.as_ref(), Time(0));
        let (list, key) = super::workbin_row(head.id, entry.as_ref().unwrap());
        let Mutation::Delete { partition, clustering, .. } = list.delete(key, false) else { unreachable!() };
        let undated = vec![crate::list_rows::put(partition, clustering, vec![1].into())];
        let layouts = [undated.clone(), dated.clone(), [undated, dated].concat()];
        fixture.put(&head, layouts[usize::from(number % 3)].clone()).await;
    }
    assert_eq!(
        read_all_pages(&reader, &[List::Workbin(group())]).await,
        (0..40).map(session).collect::<Vec<_>>()
    );
}

#[tokio::test(start_paused = true)]
async fn any_number_of_desks_cost_one_read_a_second_for_an_empty_list() {
    for (list, first) in [(List::Workbin(group()), 17), (List::FollowUps("a".into()), 1)] {
        let (fixture, reader) = fixture();
        for expected in [first, 1, 1] {
            futures_util::future::join_all(
                (0..100).map(|_| read_all_pages(&reader, std::slice::from_ref(&list))),
            )
            .await;
            assert_eq!(fixture.advance_and_count_reads(PAGE_CACHE_MS).await, expected);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn follow_ups_never_age_out_and_resolved_days_are_not_read_again() {
    let (fixture, reader) = fixture();
    let lists = ["a", "b"].map(|unit| List::FollowUps(unit.into()));
    let head = |number: u8, is_open| {
        follow_up_head(number, ["a", "b"][usize::from(number % 2)], u64::from(number) * DAY_MS, is_open)
    };
    for number in 0..20 {
        fixture.put(&head(number, true), follow_up_rows(&head(number, true), fixture.clock.now())).await;
        fixture.advance_and_count_reads(DAY_MS).await;
    }
    fixture.advance_and_count_reads(3_000 * DAY_MS).await;
    assert_eq!(read_all_pages(&reader, &lists).await, (0..20).map(session).collect::<Vec<_>>());
    assert_eq!(reader.count_follow_ups("a").await, Ok(10));
    for number in 1..20 {
        // One delete is lost.
        let deletes =
            follow_up_rows(&head(number, false), fixture.clock.now()).into_iter().filter(|_| number != 4);
        fixture.put(&head(number, false), deletes.collect()).await;
    }
    for _ in 0..3 {
        fixture.advance_and_count_reads(COUNT_CACHE_MS).await;
        assert_eq!(read_all_pages(&reader, &lists).await, [session(0)]);
    }
    assert_eq!(fixture.advance_and_count_reads(0).await, 4, "two indexes, one day and one head");
    // An import writes into a day whose pointer was deleted.
    let late = follow_up_head(99, "a", 2 * DAY_MS, true);
    fixture.put(&late, follow_up_rows(&late, fixture.clock.now())).await;
    fixture.advance_and_count_reads(COUNT_CACHE_MS).await;
    assert_eq!(read_all_pages(&reader, &lists).await, [session(0), session(99)]);
    fixture.store.write(Batch { mutations: erase_rows(&late) }).await.unwrap();
    assert_eq!(reader.count_follow_ups("a").await, Ok(1));
}
