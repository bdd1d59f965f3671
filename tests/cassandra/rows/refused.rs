//! A server rejects a range with more than 100,000 tombstones, and the adapter then reads it in parts. The
//! proxy injects the rejections, because that many tombstones would overload a small test server.

use std::net::SocketAddr;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::contract::{put, whole_partition};
use holdfast_store::rows::{Batch, Rows, Slice, Table};

use crate::proxy::{Action, Fault, Hits, Matcher, Proxy, start_proxies};
use crate::{contact_points, keyspace};

const ROWS: u32 = 400;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn rejected_range_is_read_in_parts() {
    let Some(points) = contact_points() else { return };
    let mut options = keyspace::shared_keyspace(points.clone()).await;
    let servers = points.iter().map(|point| point.parse().expect("an address with a port"));
    let proxies = start_proxies(&servers.collect::<Vec<SocketAddr>>()).await;
    options.contact_points = proxies.iter().map(|proxy| proxy.address().to_string()).collect();
    let runtime = SystemRuntime::start();
    let partition = Bytes::from(format!("pieces/{:032x}", runtime.random()));
    let store = Cassandra::open(runtime, options, no_check());
    store.wait_until_available().await;

    let keys: Vec<Bytes> = (0..ROWS).map(key).collect();
    let puts = keys.iter().map(|key| put(Table::ActiveSessions, &partition, key, b"open")).collect();
    assert_eq!(store.write(Batch { mutations: puts }).await, Ok(()));

    let mut refusals = 0;
    for (reverse, limit) in [(false, 10_000), (true, 10_000), (false, 250), (true, 250)] {
        // Reject the first three requests, and one more after part of the range was read. A real server would
        // not keep rejecting the same empty subrange.
        let on = Matcher::statement("from active_sessions").carrying(&partition);
        let first = 3 / proxies.len();
        let later = 9 / proxies.len();
        let times = [(0, first), (later, 1)].into_iter();
        let times = times.flat_map(|when| proxies.iter().map(move |proxy| (proxy, when)));
        let refuse =
            |(proxy, when): (&Proxy, _)| proxy.add_rule(on.clone(), when, Action::Fail(Fault::ReadFailure));
        let rules: Vec<Hits> = times.map(refuse).collect();
        let page =
            store.read(Slice { reverse, limit, ..whole_partition(Table::ActiveSessions, &partition) }).await;
        let page = page.expect("the read should succeed despite the rejections");
        let mut expected = keys.clone();
        if reverse {
            expected.reverse();
        }
        let more = limit < expected.len();
        expected.truncate(limit);
        let found: Vec<Bytes> = page.rows.into_iter().map(|row| row.clustering).collect();
        assert!(found == expected, "every row once, in order: reverse {reverse}, limit {limit}");
        assert_eq!(page.has_more, more, "reverse {reverse}, limit {limit}");
        let halved = store.stats().split_ranges.load(Relaxed);
        assert!(halved > refusals, "the rejected ranges should have been split");
        refusals = halved;
        rules.iter().for_each(Hits::remove_rule);
    }
}

/// A realistic list key: a prefix letter, a time in milliseconds and a random suffix.
fn key(i: u32) -> Bytes {
    let time = 1_790_000_000_000 + u64::from(i) * 210_000;
    let suffix = u64::from(i).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    [b"s".as_slice(), &time.to_be_bytes()[2..], &suffix.to_be_bytes()].concat().into()
}
