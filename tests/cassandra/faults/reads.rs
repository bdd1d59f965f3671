//! Injects every fault into every kind of slice. A failed read must be an error, never an empty or short
//! page.

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_base::limits;
use holdfast_store::rows::contract::{put, whole_partition};
use holdfast_store::rows::{Rows, Slice, Table};

use super::fixture::{Fixture, read_faults, within_a_minute, within_request_timeout, write_once};
use crate::proxy::{Action, Fault, Matcher};

/// Enough rows to need more than one page.
const ROW_COUNT: u16 = 1_500;

const END_KEY: [u8; 2] = ROW_COUNT.to_be_bytes();

/// The maximum number of requests, summed over all three servers, for a slice whose reads always fail. The
/// adapter splits a rejected range, and must give up soon.
const REQUESTS_MAX: usize = 3 * (limits::CASSANDRA_READ_SPLITS_MAX + 1);

/// One slice for each of the four read statements.
fn slices(partition: &Bytes) -> [Slice; 4] {
    let of = |to: Option<&'static [u8]>, reverse| Slice {
        to: to.map(Bytes::from_static),
        reverse,
        ..whole_partition(Table::Journal, partition)
    };
    [of(None, false), of(None, true), of(Some(&END_KEY), false), of(Some(&END_KEY), true)]
}

async fn filled_partition(fixture: &Fixture, label: &str) -> (Bytes, Matcher) {
    let partition = fixture.unique_key(label);
    let rows = (0..ROW_COUNT).map(|row| put(Table::Journal, &partition, &row.to_be_bytes(), b"row"));
    assert_eq!(
        write_once(&fixture.direct_store, &rows.collect::<Vec<_>>()).await,
        Ok(()),
        "the direct connection should store the rows"
    );
    let matcher = Matcher::statement("from journal").carrying(&partition);
    (partition, matcher)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rejected_read_is_an_error() {
    let Some(fixture) = Fixture::new().await else { return };
    join_all(read_faults().into_iter().map(async |fault| {
        let (partition, matcher) = filled_partition(&fixture, "refused").await;
        for action in [Action::Fail(fault), Action::ForwardThenFail(fault)] {
            for slice in slices(&partition).into_iter().filter(|slice| fails_quickly(fault, slice)) {
                let rules = fixture.always(&matcher, &action);
                let result = within_a_minute("a rejected read", fixture.store.read(slice.clone())).await;
                assert!(
                    result.is_err(),
                    "{action:?}, {slice:?}: {} rows",
                    result.map_or(0, |page| page.rows.len())
                );
                let requests = rules.hit_count();
                assert!((1..=REQUESTS_MAX).contains(&requests), "{action:?}, {slice:?}: {requests} requests");
                rules.remove();
                assert_readable(&fixture, slice).await;
            }
        }
    }))
    .await;
}

/// Whether a read with this fault fails quickly. After a `ReadFailure`, the adapter assumes too many
/// tombstones and splits the range. A forward read soon has nothing left to split. A reverse read is slow,
/// because it reaches the limit on splits and the driver backs off after each one.
fn fails_quickly(fault: Fault, slice: &Slice) -> bool {
    fault != Fault::ReadFailure || !slice.reverse
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn read_without_response_is_an_error() {
    let Some(fixture) = Fixture::new().await else { return };
    join_all([Action::DropRequest, Action::DropResponse].iter().map(async |action| {
        let (partition, matcher) = filled_partition(&fixture, "silent").await;
        for slice in slices(&partition) {
            let rules = fixture.always(&matcher, action);
            let result = within_request_timeout("a read", fixture.store.read(slice.clone())).await;
            assert!(result.is_err(), "{action:?}: {:?}", result.map(|page| page.rows.len()));
            rules.remove();
            assert_readable(&fixture, slice).await;
        }
    }))
    .await;
}

/// The first page arrives and the second fails. The partial result must not be returned.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failed_second_page_fails_the_read() {
    let Some(fixture) = Fixture::new().await else { return };
    let (partition, matcher) = filled_partition(&fixture, "pages").await;
    let faults = read_faults().into_iter().map(Action::Fail);
    for action in faults.chain([
        Action::DropRequest,
        Action::Cut,
        Action::ForwardThenCut,
        Action::Fail(Fault::Unprepared),
    ]) {
        for slice in slices(&partition) {
            let pages = fixture.always(&matcher, &Action::CountOnly);
            let rules =
                fixture.proxies.iter().map(|proxy| proxy.add_rule(matcher.clone(), (1, 1), action.clone()));
            let rules = rules.collect::<Vec<_>>();
            let result = within_a_minute("a read of several pages", fixture.store.read(slice.clone())).await;
            assert!(pages.hit_count() > 1, "the read should request more than one page");
            if let Ok(page) = result {
                assert_eq!(
                    (page.rows.len(), page.has_more),
                    (usize::from(ROW_COUNT), false),
                    "{action:?}, {slice:?}"
                );
            }
            rules.iter().for_each(crate::proxy::Hits::remove_rule);
            pages.remove();
            assert_readable(&fixture, slice).await;
        }
    }
}

/// Checks that the slice is complete and ordered. Retries, because the driver may still be reconnecting.
async fn assert_readable(fixture: &Fixture, slice: Slice) {
    let read = async {
        loop {
            if let Ok(page) = fixture.store.read(slice.clone()).await {
                break page;
            }
            tokio::task::yield_now().await;
        }
    };
    let page = within_a_minute("a read without faults", read).await;
    let mut keys = (0..ROW_COUNT).map(|row| row.to_be_bytes().to_vec()).collect::<Vec<_>>();
    if slice.reverse {
        keys.reverse();
    }
    let found = page.rows.iter().map(|row| row.clustering.to_vec()).collect::<Vec<_>>();
    assert_eq!((found, page.has_more), (keys, false), "all rows are returned in order");
}
