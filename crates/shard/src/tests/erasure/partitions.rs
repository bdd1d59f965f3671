//! Partitions that are split: earlier and later rows are listed, paged and erased together.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_domain::session::input::Act;
use holdfast_history::records::month_key;
use holdfast_shard_api::RecordQuery;
use holdfast_store::changes::{ListWalk, MonthlyList, Subject};
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::record::{self, index_key, index_partition};
use holdfast_store::monthly::{BUCKET_SPAN_MS, BUSY_WRITES_PER_DAY};
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Rows, Table};

use super::{Arc, CANARY, Clock, Owner, TombstoneStore, wait_until};
use crate::tests::harness::{
    auditor, center_with_agents, create_act, customer, expect_accepted, run_process, session,
};

/// 2026-02-04T02:45:00Z, the start of a quarter hour.
const START_TIME: Time = Time(1_770_173_100_000);
const LANGUAGE: (&str, &str) = ("language", CANARY);

impl Owner {
    async fn at_start() -> Self {
        let store = TombstoneStore::new(true);
        let clock = Clock::new();
        set_time(&clock, START_TIME);
        let owner = Self::on_store(store, Arc::default(), clock).await;
        owner.node.router.apply_center(0, center_with_agents()).await.unwrap();
        owner
    }

    /// Creates conversations, two in each quarter hour.
    async fn create_all(&self, numbers: std::ops::Range<u64>) {
        for number in numbers {
            set_time(&self.clock, START_TIME.plus(number * BUCKET_SPAN_MS / 2 + 1_000));
            let mut act = create_act();
            if let Act::Create { init, .. } = &mut act {
                init.contact_attributes = [(LANGUAGE.0.to_owned(), LANGUAGE.1.to_owned())].into();
                init.config_version = self.node.router.center().version;
            }
            expect_accepted(&self.node.submit(&customer(), session(number), ("create", None, act)).await);
            let reader = self.node.router.contacts();
            wait_until("the head", async || reader.head(session(number)).await.unwrap().is_some()).await;
        }
    }

    /// The rest of a list, in pages of two.
    async fn listed(&self, mut query: RecordQuery) -> Vec<SessionId> {
        let mut all = Vec::new();
        loop {
            let page = self.node.router.records(auditor(), RecordQuery { limit: 2, ..query.clone() }).await;
            let page = page.unwrap();
            all.extend(page.heads.iter().map(|(id, _)| *id));
            query.cursor = page.cursor;
            if query.cursor.is_none() {
                return all;
            }
        }
    }

    async fn assert_lists(&self, newest_first: &[u64]) {
        let expected: Vec<SessionId> = newest_first.iter().copied().map(session).collect();
        for query in [
            RecordQuery::default(),
            RecordQuery { service: Some("support".into()), ..RecordQuery::default() },
            RecordQuery { contact: vec![(LANGUAGE.0.into(), LANGUAGE.1.into())], ..RecordQuery::default() },
        ] {
            assert_eq!(self.listed(query.clone()).await, expected, "{query:?}");
        }
    }

    /// The numbers of entries and of pointers in a month's own partition.
    async fn month_rows(&self, list: &str) -> (usize, usize) {
        let partition = index_partition(list, &month_key(START_TIME));
        let rows = reading::partition(&*self.store.rows, Table::RecordIndex, partition, Bytes::new()).await;
        let (entries, pointers): (Vec<_>, Vec<_>) =
            rows.unwrap().into_iter().partition(|row| row.clustering.len() > 8);
        (entries.len(), pointers.len())
    }

    /// Counts enough writes to a list that the node uses buckets for it on the days around the start.
    fn make_list_busy(&self, list: &str) {
        for at in (-2..=1).map(|days| START_TIME.shifted(days * 86_400_000)) {
            let entry =
                record::put_index_row(list, &month_key(START_TIME), at, &JournalId::Session(session(0)), 1);
            self.list_writer.route_to_buckets(vec![entry; BUSY_WRITES_PER_DAY as usize]);
        }
    }
}

fn set_time(clock: &Arc<Clock>, at: Time) {
    clock.set_wall_offset(0);
    clock.set_wall_offset(at.0.cast_signed() - clock.runtime().now().0.cast_signed());
}

#[test]
fn busy_lists_move_to_buckets_and_stay_complete() {
    run_process(async {
        let owner = Owner::at_start().await;
        let language = Hasher::new(&owner.node.router.secret()).record_list(LANGUAGE.0, LANGUAGE.1);
        owner.create_all(0..5).await;
        ["all", "service:support", &language].into_iter().for_each(|list| owner.make_list_busy(list));
        assert_eq!(owner.month_rows("all").await, (5, 0));
        // Release 0.2.0 ends a page with the month, and the key after the last entry.
        let third = owner.node.router.contacts().head(session(3)).await.unwrap().unwrap();
        let key = index_key(third.started_at, &JournalId::Session(third.id));
        let hex: String = key.iter().map(|byte| format!("{byte:02x}")).collect();
        let resumed = RecordQuery { cursor: Some(format!("2026-02.{hex}00")), ..RecordQuery::default() };

        // More than a page of pointers precedes the first record, as after an import.
        let older = (1..=150).map(|quarters| Time(START_TIME.0 - quarters * BUCKET_SPAN_MS));
        let older =
            older.map(|at| record::put_index_row("all", "2026-02", at, &JournalId::Session(session(99)), 1));
        let pointers = owner.list_writer.route_to_buckets(older).into_iter().step_by(2).collect();
        owner.store.rows.write(Batch { mutations: pointers }).await.unwrap();

        owner.create_all(5..10).await;
        assert_eq!((owner.month_rows("all").await.0, owner.month_rows(&language).await), (5, (5, 3)));
        owner.assert_lists(&[9, 8, 7, 6, 5, 4, 3, 2, 1, 0]).await;
        assert_eq!(owner.listed(resumed).await, [2, 1, 0].map(session));
        let walked =
            ListWalk::all(MonthlyList::Records, START_TIME).next(&*owner.store.rows, 20).await.unwrap();
        let expected = (0..10).rev().map(|number| Subject::Journal(JournalId::Session(session(number))));
        assert!(walked.into_iter().map(|listed| listed.subject).eq(expected));

        for number in [1, 4, 5, 8] {
            owner.stop_and_erase(session(number)).await.unwrap();
        }
        owner.assert_lists(&[9, 7, 6, 3, 2, 0]).await;
        let entries = 6;
        let pointers = 3;
        assert_eq!(owner.store.count_live_rows(Table::RecordIndex, b"contact").await, entries + pointers);
    });
}

#[test]
fn an_inline_text_of_the_standard_responses_is_read_and_later_ones_have_their_own_partitions() {
    run_process(async {
        let owner = Owner::at_start().await;
        let texts = ["first", "second", "first"];
        let version_1 = (Bytes::from_static(b"responses"), Bytes::copy_from_slice(&1_u64.to_be_bytes()));
        owner.store.rows.compare_and_set(Table::Config, version_1, None, texts[0].into()).await.unwrap();
        assert_eq!(owner.node.router.apply_responses(1, texts[1].into()).await, Ok(2));
        assert_eq!(owner.node.router.apply_responses(2, texts[2].into()).await, Ok(3));
        let partition = Bytes::from_static(b"responses");
        let rows = reading::partition(&*owner.store.rows, Table::Config, partition, Bytes::new()).await;
        let inline = rows.unwrap().into_iter().zip(texts).map(|(row, text)| row.value == text);
        assert!(inline.eq([true, false, false]));
        let router = owner.successor().await.node.router;
        for (version, text) in (1..).zip(texts) {
            assert_eq!(router.responses_text(version).await, Ok(Some(text.to_owned())));
        }
    });
}
