//! An erasure is stopped after each of its writes, and a successor repeats it. The evicted owner's remaining
//! writes arrive after the successor has responded.

use std::pin::pin;
use std::sync::atomic::Ordering;

use futures_util::future::{Either, join, select};
use holdfast_base::types::JournalId;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{RecordQuery, RequestError};
use holdfast_store::rows::Table;
use holdfast_store::rows::doubles::Fault;

use super::store::TombstoneStore;
use super::{CANARY, ERASED, FILE_KEY, Owner};
use crate::tests::delivery::wait_until;
use crate::tests::harness::{auditor, run_process};

#[test]
fn an_erasure_that_is_interrupted_after_any_write_is_completed() {
    for writes in 0.. {
        let was_interrupted = run_process(async {
            let old = Owner::new().await;
            let id = old.create_with_canary(1).await;
            old.connection.fault_after_writes(writes, Fault::Hold);
            if let Either::Left((result, _)) =
                select(pin!(old.stop_and_erase(id)), pin!(old.connection.wait_until_held())).await
            {
                result.unwrap();
                return false;
            }
            let new = old.successor().await;
            let marker = new.stop_and_erase(id).await.unwrap();
            assert!(marker.event_count > 5 && marker.file_count == 1, "{marker:?} after {writes} writes");
            assert!(new.files.deleted.lock().contains(&(id, FILE_KEY)), "after {writes} writes");
            new.assert_erased(id, &format!("after {writes} writes")).await;
            old.connection.release().await;
            new.assert_erased(id, &format!("late writes after {writes}")).await;
            assert_eq!(new.stop_and_erase(id).await, Ok(marker));
            wait_until("the list", async || !new.is_listed(id).await).await;
            true
        });
        if !was_interrupted {
            return assert!(writes > 15, "only {writes} writes were interrupted");
        }
    }
}

#[test]
fn an_erasure_waits_for_a_delayed_write_on_a_store_without_tombstones() {
    run_process(async {
        let owner = Owner::install(TombstoneStore::new(false)).await;
        let id = owner.create_with_canary(1).await;
        owner.eraser.stop(id).await.unwrap();
        wait_until("the archiving", async || !owner.is_listed(id).await).await;
        // An owner that loads a record for no request stores part 0 again.
        owner.connection.fault_after_writes(0, Fault::Hold);
        let load = async {
            loop {
                let request = Request::PublishedRows { journal: JournalId::Session(id), may_load: true };
                owner.node.router.send(request).await.unwrap();
                tokio::task::yield_now().await;
            }
        };
        select(pin!(owner.connection.wait_until_held()), pin!(load)).await;
        owner.connection.clear_faults();
        let release = async {
            // These reads take far longer than an erasure that does not wait.
            for _ in 0..20 {
                assert!(owner.store.tables_containing(CANARY).await.contains(&Table::Records));
            }
            owner.connection.release().await;
        };
        join(owner.eraser.erase(JournalId::Session(id)), release).await.0.unwrap();
        owner.assert_erased(id, "after the delayed write").await;
    });
}

#[test]
fn an_unavailable_file_store_delays_the_deletion_but_not_its_effect() {
    run_process(async {
        let owner = Owner::new().await;
        let id = owner.create_with_canary(1).await;
        owner.files.is_down.store(true, Ordering::Relaxed);
        assert_eq!(owner.stop_and_erase(id).await, Err(RequestError::Unknown));
        assert_eq!(owner.node.events(id).await, Err(ERASED));
        assert_eq!(owner.node.router.journals().session_journal(id).await, Ok(None));
        let listed = owner.node.router.records(auditor(), RecordQuery::default()).await.unwrap();
        assert_eq!(listed.heads, []);
        assert!(owner.eraser.remnants(JournalId::Session(id)).await.unwrap().contains(&Table::Records));

        owner.files.is_down.store(false, Ordering::Relaxed);
        owner.stop_and_erase(id).await.unwrap();
        assert!(owner.files.deleted.lock().contains(&(id, FILE_KEY)));
        owner.assert_erased(id, "after the retry").await;
    });
}
