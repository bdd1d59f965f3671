//! Record lists on a slow store.

use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::types::JournalId;
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::RecordQuery;
use holdfast_store::rows::Table;
use holdfast_store::rows::embedded::disk::Disk;

use super::slow::{Faults, start_next_owner};
use super::{nth_read, sessions_in_shard};
use crate::tests::harness::{Clock, Node, auditor, run_process};
use crate::tests::list::{create_and_close, wait_for_list};

#[test]
fn a_list_reads_several_heads_at_once() {
    let clock = Clock::new();
    let disk = Disk::new();
    let ids = sessions_in_shard::<2>(0);
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        create_and_close(&node, &ids).await;
        wait_for_list(&node, 0, |_, listed| listed.is_empty()).await;
    });
    disk.kill();
    run_process(async {
        // Neither read ends before the other has begun.
        let [a, b] = ids.map(|id| nth_read(Table::RecordHeads, &JournalId::Session(id), 1));
        let order = vec![(a.clone(), b.clone()), (b, a)];
        let (node, _) = start_next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        let list = node.router.records(auditor(), RecordQuery { limit: 10, ..RecordQuery::default() });
        let Either::Left((page, _)) =
            select(list, SystemRuntime::start().sleep(Duration::from_secs(30))).await
        else {
            panic!("the heads are read one at a time");
        };
        assert_eq!(page.unwrap().heads.len(), 2);
    });
}
