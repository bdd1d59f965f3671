//! Record lists on a slow store.

use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::types::JournalId;
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::RecordQuery;
use holdfast_store::rows::Table;
use holdfast_store::rows::embedded::disk::Disk;

use super::slow::{Faults, next_owner};
use super::{reads, sessions};
use crate::tests::harness::{Clock, Node, auditor, live};
use crate::tests::list::{pass_through, until};

#[test]
fn a_list_reads_several_heads_at_once() {
    let clock = Clock::new();
    let disk = Disk::new();
    let ids = sessions::<2>(0);
    live(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        pass_through(&node, &ids).await;
        until((&node, 0), |_, listed| listed.is_empty()).await;
    });
    disk.kill();
    live(async {
        // Neither read ends before the other has begun.
        let [a, b] = ids.map(|id| reads(Table::RecordHeads, &JournalId::Session(id), 1));
        let order = vec![(a.clone(), b.clone()), (b, a)];
        let (node, _) = next_owner(&clock, &disk, Faults { order, ..Faults::default() }).await;
        let list = node.router.records(auditor(), RecordQuery { limit: 10, ..RecordQuery::default() });
        let Either::Left((page, _)) =
            select(list, SystemRuntime::start().sleep(Duration::from_secs(30))).await
        else {
            panic!("the heads are read one at a time");
        };
        assert_eq!(page.unwrap().heads.len(), 2);
    });
}
