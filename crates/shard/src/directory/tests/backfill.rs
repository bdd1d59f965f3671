//! Records that were created below level 3 are linked after the raise, also across a takeover.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_conversation::contact::{Change, ContactError};
use holdfast_conversation::session::input::Act;
use holdfast_shard_api::api::RecordQuery;
use holdfast_shard_api::history::records::{clear_list, month};
use holdfast_store::store::journal::record::index_partition;
use holdfast_store::store::reading;
use holdfast_store::store::rows::doubles::Fault;
use holdfast_store::store::rows::{Rows, Table};

use super::{Owner, UNIT, email, empty_store, eventually};
use crate::tests::harness::{Clock, auditor, birth, center, customer, live, session};

const RECORDS: u64 = 150;
const PEOPLE: u64 = 3;
const DAY: i64 = 86_400_000;

fn address(number: u64) -> String {
    format!("P{}@example.com", number % PEOPLE)
}

async fn create(owner: &Owner, number: u64) {
    let mut act = birth();
    if let Act::Create { birth, .. } = &mut act {
        birth.contact = BTreeMap::from([("email".into(), address(number))]);
        birth.config = owner.node.router.center().version;
    }
    owner.node.ask(&customer(), session(number), ("create", None, act)).await.unwrap();
    let reader = owner.node.router.contacts();
    eventually(async || reader.head(session(number)).await.unwrap()).await;
}

/// How many records the filter by the first customer's attribute finds, in pages of 7.
async fn filtered(owner: &Owner) -> u64 {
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

/// A node at level 1 with records of two months.
async fn earlier_release() -> Owner {
    let store = empty_store();
    let clock = Clock::new();
    let version_1 = (Bytes::from_static(b"center"), Bytes::copy_from_slice(&1_u64.to_be_bytes()));
    store.compare_and_set(Table::Config, version_1, None, center().into()).await.unwrap();
    clock.set(-400 * DAY);
    let owner = Owner::on(store, clock).await;
    for number in 0..9 {
        create(&owner, number).await;
    }
    owner.clock.set(0);
    let owner = owner.successor().await;
    for number in 9..RECORDS {
        create(&owner, number).await;
    }
    owner
}

async fn clear_rows(owner: &Owner, number: u64) -> usize {
    let head = owner.node.router.contacts().head(session(number)).await.unwrap().unwrap();
    let partition = index_partition(&clear_list("email", &address(number)), &month(head.started));
    reading::partition(&*owner.node.store, Table::RecordIndex, partition, Bytes::new()).await.unwrap().len()
}

#[test]
fn earlier_records_are_linked_and_stay_findable_throughout() {
    live(async {
        let old = earlier_release().await;
        let find = Change::FindOrCreate {
            identifiers: vec![email("p0")],
            attributes: BTreeMap::new(),
            unit: UNIT.into(),
        };
        assert_eq!(old.change("find", find).await, Err(ContactError::LevelTooLow.into()));
        assert_eq!((filtered(&old).await, clear_rows(&old, 0).await), (RECORDS / PEOPLE, 3));

        old.gate.after_writes(120, Fault::Hold);
        old.node.router.apply_center(1, center() + "[contacts]\n").await.unwrap();
        old.gate.holds().await;
        create(&old, RECORDS).await;
        assert_eq!(filtered(&old).await, RECORDS / PEOPLE + 1, "both lists are read");

        let new = old.successor().await;
        let reader = new.node.router.contacts();
        let progress = eventually(async || {
            new.clock.advance(1);
            reader.backfill().await.unwrap().filter(|progress| progress.is_finished)
        });
        assert!(progress.await.records >= RECORDS);
        assert_eq!(filtered(&new).await, RECORDS / PEOPLE + 1);
        assert_eq!((clear_rows(&new, 0).await, clear_rows(&new, RECORDS).await), (0, 0));
        for person in 1..PEOPLE {
            let found = new.search(&[email(&format!("p{person}"))], None).await;
            assert_eq!(found.len(), 1);
            assert_eq!(new.history(found[0].id()).await.len() as u64, RECORDS / PEOPLE);
        }
    });
}
