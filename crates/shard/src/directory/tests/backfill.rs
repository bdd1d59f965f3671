//! Records that were created below level 3 are linked after the migration, also across a takeover.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Time};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Head, RecordState, Session};
use holdfast_domain::stored::encode_head;
use holdfast_history::records::{clear_text_index_name, month_key};
use holdfast_shard_api::RecordQuery;
use holdfast_store::journal::record::{self, index_partition};
use holdfast_store::reading;
use holdfast_store::rows::doubles::Fault;
use holdfast_store::rows::{Batch, Rows, Table};

use super::{
    Arc, Embedded, FaultyRows, Node, SHARDS, TestNode, UNIT, email, empty_store, eventually,
    is_directory_write, start,
};
use crate::tests::harness::{Clock, auditor, center_with_agents, create_act, customer, run_process, session};

const RECORDS: u64 = 150;
const CUSTOMERS: u64 = 3;
const DAY_MS: i64 = 86_400_000;

fn address(number: u64) -> String {
    format!("P{}@example.com", number % CUSTOMERS)
}

async fn create(owner: &TestNode, number: u64) {
    let mut act = create_act();
    if let Act::Create { init, .. } = &mut act {
        init.contact_attributes = BTreeMap::from([("email".into(), address(number))]);
        init.config_version = owner.node.router.center().version;
    }
    owner.node.submit(&customer(), session(number), ("create", None, act)).await.unwrap();
    let reader = owner.node.router.contacts();
    eventually(async || reader.head(session(number)).await.unwrap()).await;
}

/// How many records the filter by the first customer's attribute finds, in pages of 7.
async fn count_filter_matches(owner: &TestNode) -> u64 {
    let mut query =
        RecordQuery { contact: vec![("email".into(), address(0))], limit: 7, ..RecordQuery::default() };
    let mut count = 0;
    loop {
        let page = owner.node.router.records(auditor(), query.clone()).await.unwrap();
        count += page.heads.len() as u64;
        query.cursor = page.cursor;
        if query.cursor.is_none() {
            return count;
        }
    }
}

/// A migrated store with the heads and clear-text lists that level 1 wrote in two months.
async fn migrated_store(now: Time) -> Arc<Embedded> {
    let store = empty_store();
    for (version, text) in [
        (1_u64, center_with_agents()),
        (2, format!("needs-a-later-release-of-holdfast = 6\n{}", center_with_agents())),
    ] {
        let key = (Bytes::from_static(b"center"), Bytes::copy_from_slice(&version.to_be_bytes()));
        store.compare_and_set(Table::Config, key, None, text.into()).await.unwrap();
    }
    for number in 0..RECORDS {
        let head = Head {
            started_at: now.shifted(if number < 9 { -400 * DAY_MS } else { -1_000 }).plus(number),
            state: RecordState::Closed,
            config_version: 1,
            unit: UNIT.into(),
            service: "support".into(),
            contact_attributes: BTreeMap::from([("email".into(), address(number))]),
            ..Session::new(session(number)).head()
        };
        let id = JournalId::Session(head.id);
        let lists = ["all".to_owned(), clear_text_index_name("email", &address(number))];
        let entries = lists
            .iter()
            .map(|list| record::put_index_row(list, &month_key(head.started_at), head.started_at, &id, 1));
        let mutations = entries.chain([record::put_head(&id, encode_head(&head), 1)]).collect();
        store.write(Batch { mutations }).await.unwrap();
    }
    store
}

async fn clear_text_row_count(owner: &TestNode, number: u64) -> usize {
    let head = owner.node.router.contacts().head(session(number)).await.unwrap().unwrap();
    let partition =
        index_partition(&clear_text_index_name("email", &address(number)), &month_key(head.started_at));
    reading::partition(&*owner.node.store, Table::RecordIndex, partition, Bytes::new()).await.unwrap().len()
}

#[test]
fn earlier_records_are_linked_and_stay_findable_throughout() {
    run_process(async {
        let clock = Clock::new();
        let store = migrated_store(clock.runtime().now()).await;
        let faulty_rows = Arc::new(FaultyRows::new(store.clone()).with_fault_filter(is_directory_write));
        faulty_rows.fault_after_writes(120, Fault::Hold);
        let router = start(clock.runtime(), faulty_rows.clone(), SHARDS).await.unwrap().router;
        let old = TestNode { node: Node { router, store }, faulty_rows, clock };
        old.faulty_rows.wait_until_held().await;
        create(&old, RECORDS).await;
        assert_eq!(count_filter_matches(&old).await, RECORDS / CUSTOMERS + 1, "both lists are read");

        let new = old.successor().await;
        let reader = new.node.router.contacts();
        let progress = eventually(async || {
            new.clock.advance(1);
            reader.backfill().await.unwrap().filter(|progress| progress.is_finished)
        });
        assert!(progress.await.records_done >= RECORDS);
        assert_eq!(count_filter_matches(&new).await, RECORDS / CUSTOMERS + 1);
        assert_eq!((clear_text_row_count(&new, 0).await, clear_text_row_count(&new, RECORDS).await), (0, 0));
        for person in 1..CUSTOMERS {
            let found = new.search(&[email(&format!("p{person}"))], None).await;
            assert_eq!(found.len(), 1);
            assert_eq!(new.history(found[0].id()).await.len() as u64, RECORDS / CUSTOMERS);
        }
    });
}
