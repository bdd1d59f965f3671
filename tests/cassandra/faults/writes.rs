//! Injects every fault into every kind of write. A write that may have been applied must be reported as
//! unknown, and an identical retry must store it once.

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_store::rows::contract::{delete_at, put, put_at};
use holdfast_store::rows::{FenceKey, Mutation, Table, WriteError, fences};

use super::fixture::{Fixture, write_faults, write_once};
use crate::proxy::{Action, Fault, HeldRequests, Matcher};

#[derive(Clone, Copy, Debug)]
enum WriteKind {
    Put,
    /// A batch of rows in one partition.
    Rows,
    Delete,
    DeletePartition,
    Fence,
}

const WRITE_KINDS: [WriteKind; 5] =
    [WriteKind::Put, WriteKind::Rows, WriteKind::Delete, WriteKind::DeletePartition, WriteKind::Fence];

/// A write, and the matcher for its requests.
struct TestWrite {
    kind: WriteKind,
    table: Table,
    partition: Bytes,
    mutations: Vec<Mutation>,
    matcher: Matcher,
}

impl TestWrite {
    /// Prepares a write to a new partition, and stores the rows that it needs.
    async fn new(fixture: &Fixture, kind: WriteKind, label: &str) -> Self {
        let mut partition = fixture.unique_key(&format!("{label}/{kind:?}"));
        let mut table = Table::ActiveSessions;
        let before = [put(table, &partition, b"a", b"a"), put(table, &partition, b"b", b"b")];
        let (mutations, text) = match kind {
            WriteKind::Put => (vec![put(table, &partition, b"a", b"value")], "insert into active_sessions"),
            WriteKind::Rows => {
                let rows = [b"a", b"b", b"c"].map(|key| put(table, &partition, key, b"value"));
                (rows.to_vec(), "insert into active_sessions")
            }
            WriteKind::Delete => (vec![delete_at(table, &partition, b"a", 2)], "delete from active_sessions"),
            WriteKind::DeletePartition => (
                vec![Mutation::DeletePartition { table, partition: partition.clone() }],
                "delete from active_sessions",
            ),
            WriteKind::Fence => {
                let generation = xxhash_rust::xxh3::xxh3_64(&partition) >> 33;
                let fence_key =
                    FenceKey { generation: u32::try_from(generation).expect("fits in u32"), number: 7 };
                (table, partition) = (Table::Fences, fences::partition(fence_key));
                (fences::mutations(fence_key), "insert into fences")
            }
        };
        if matches!(kind, WriteKind::Delete | WriteKind::DeletePartition) {
            write_once(&fixture.direct_store, &before).await.expect("the direct write succeeds");
        }
        let matcher = Matcher::statement(text).carrying(&partition);
        Self { kind, table, partition, mutations, matcher }
    }

    /// Whether the partition shows exactly this write's effect.
    async fn is_applied(&self, fixture: &Fixture) -> bool {
        let keys = fixture.rows(self.table, &self.partition).await.into_iter().map(|row| row.clustering);
        let keys = keys.collect::<Vec<_>>();
        let (before, after): (&[&[u8]], &[&[u8]]) = match self.kind {
            WriteKind::Put => (&[], &[b"a"]),
            WriteKind::Rows => (&[], &[b"a", b"b", b"c"]),
            WriteKind::Delete => (&[b"a", b"b"], &[b"b"]),
            WriteKind::DeletePartition => (&[b"a", b"b"], &[]),
            WriteKind::Fence => (&[], &[&[0, 0, 0, 0, 0, 0, 0, 7]]),
        };
        assert!(keys == before || keys == after, "{:?} of {:?}: {keys:?}", self.kind, self.partition);
        keys == after
    }

    /// Writes while every server applies `action`, then retries without the fault.
    async fn run_with_fault(self, fixture: &Fixture, action: Action, is_stored: bool) {
        let kind = self.kind;
        let what = format!("{action:?}");
        let rules = fixture.always(&self.matcher, &action);
        let result = write_once(&fixture.store, &self.mutations).await;
        assert!(matches!(result, Err(WriteError::Unknown(_))), "{kind:?} under {what}: {result:?}");
        assert!(rules.hit_count() > 0, "{kind:?} under {what}: the fault was not injected");
        assert_eq!(
            self.is_applied(fixture).await,
            is_stored,
            "{kind:?} under {what}: unexpected stored state"
        );
        rules.remove();
        fixture.write_until_stored(&self.mutations).await;
        assert!(self.is_applied(fixture).await, "{kind:?} after {what}: the retry must be stored");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_with_error_response_is_unknown() {
    let Some(fixture) = Fixture::new().await else { return };
    for fault in write_faults() {
        let both = [(Action::Fail(fault), false), (Action::ForwardThenFail(fault), true)];
        let tried = WRITE_KINDS.iter().flat_map(|kind| both.iter().map(move |how| (kind, how)));
        join_all(tried.map(async |(kind, (action, is_stored))| {
            let written = TestWrite::new(&fixture, *kind, &format!("{fault:?}")).await;
            written.run_with_fault(&fixture, action.clone(), *is_stored).await;
        }))
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_without_response_is_unknown() {
    let Some(fixture) = Fixture::new().await else { return };
    let late = Action::DelayResponse(Duration::from_secs(30));
    let silences = [(Action::DropRequest, false), (Action::DropResponse, true), (late, true)];
    let tried = WRITE_KINDS.iter().flat_map(|kind| silences.iter().map(move |how| (kind, how)));
    join_all(tried.map(async |(kind, (action, is_stored))| {
        let written = TestWrite::new(&fixture, *kind, "silence").await;
        written.run_with_fault(&fixture, action.clone(), *is_stored).await;
    }))
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_on_broken_connection_is_unknown() {
    let Some(fixture) = Fixture::new().await else { return };
    for (action, is_stored) in [(Action::Cut, false), (Action::ForwardThenCut, true)] {
        for kind in WRITE_KINDS {
            // Run sequentially, because the writes share a connection.
            let written = TestWrite::new(&fixture, kind, "cut").await;
            written.run_with_fault(&fixture, action.clone(), is_stored).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_with_transient_fault_is_stored_or_unknown() {
    let Some(fixture) = Fixture::new().await else { return };
    for fault in write_faults() {
        join_all(WRITE_KINDS.iter().map(async |kind| {
            let written = TestWrite::new(&fixture, *kind, &format!("once/{fault:?}")).await;
            let _rules = fixture.proxies[0].once(written.matcher.clone(), Action::Fail(fault));
            let result = write_once(&fixture.store, &written.mutations).await;
            let known = result.is_ok();
            assert!(
                known || matches!(result, Err(WriteError::Unknown(_))),
                "{kind:?}, {fault:?}: {result:?}"
            );
            assert!(
                !known || written.is_applied(&fixture).await,
                "{kind:?}, {fault:?}: a confirmed write must be stored"
            );
            fixture.write_until_stored(&written.mutations).await;
            assert!(written.is_applied(&fixture).await, "{kind:?}, {fault:?}: the retry must be stored");
        }))
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unprepared_statement_is_prepared_again() {
    let Some(fixture) = Fixture::new().await else { return };
    join_all(WRITE_KINDS.iter().map(async |kind| {
        let written = TestWrite::new(&fixture, *kind, "forgotten").await;
        let rules = fixture.once(&written.matcher, &Action::Fail(Fault::Unprepared));
        assert_eq!(write_once(&fixture.store, &written.mutations).await, Ok(()), "{kind:?}");
        assert!(rules.hit_count() > 0 && written.is_applied(&fixture).await, "{kind:?}");
    }))
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn slow_response_is_awaited() {
    let Some(fixture) = Fixture::new().await else { return };
    join_all(WRITE_KINDS.iter().map(async |kind| {
        let written = TestWrite::new(&fixture, *kind, "slow").await;
        let rules = fixture.always(&written.matcher, &Action::DelayResponse(Duration::from_millis(300)));
        assert_eq!(write_once(&fixture.store, &written.mutations).await, Ok(()), "{kind:?}");
        assert!(rules.hit_count() > 0 && written.is_applied(&fixture).await, "{kind:?}");
    }))
    .await;
}

/// A timed-out write arrives after its retry and after a delete. Timestamps decide, not arrival order.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_write_has_no_effect() {
    let Some(fixture) = Fixture::new().await else { return };
    let late = HeldRequests::default();
    let table = Table::ActiveSessions;
    let partition = fixture.unique_key("late");
    let row = [put_at(table, &partition, b"a", (b"value", 1))];
    let matcher = Matcher::statement("insert into active_sessions").carrying(&partition);
    let rules = fixture.always(&matcher, &Action::DeliverLate(late.clone(), Some(Fault::WriteTimeout)));
    let result = write_once(&fixture.store, &row).await;
    assert!(matches!(result, Err(WriteError::Unknown(_))), "{result:?}");
    rules.remove();
    assert!(fixture.rows(table, &partition).await.is_empty(), "the held write is not stored yet");
    fixture.write_until_stored(&row).await;
    fixture.write_until_stored(&[delete_at(table, &partition, b"a", 2)]).await;
    assert!(
        late.deliver(fixture.proxies[0].server_address()).await.expect("the server should be reachable") > 0,
        "the held write is delivered"
    );
    assert!(fixture.rows(table, &partition).await.is_empty(), "the later delete wins");
}

/// Coalesced writes share a request and fail together. A row that always fails must not starve the others,
/// however often it is retried.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failing_row_does_not_starve_coalesced_writes() {
    let Some(fixture) = Fixture::with_coalescing(1).await else { return };
    let written = (0..8)
        .map(async |number| TestWrite::new(&fixture, WriteKind::Put, &format!("beside/{number}")).await);
    let written = join_all(written).await;
    let (bad, good) = written.split_first().expect("the list is not empty");
    let rules = fixture.always(&bad.matcher, &Action::Fail(Fault::WriteFailure));
    let others = join_all(good.iter().map(|good| fixture.write_until_stored(&good.mutations)));
    let never = async { while write_once(&fixture.store, &bad.mutations).await.is_err() {} };
    // The first healthy write takes the only slot, so the failing one is queued with the rest.
    tokio::select! {
        biased;
        _ = others => {}
        () = never => panic!("the faulty write must never succeed"),
    }
    assert!(
        rules.hit_count() > 0 && !bad.is_applied(&fixture).await,
        "the faulty write was attempted but not stored"
    );
    for good in good {
        assert!(good.is_applied(&fixture).await, "every healthy write should be stored");
    }
    rules.remove();
    fixture.write_until_stored(&bad.mutations).await;
}
