//! Reordered responses are matched to the right requests.

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_store::rows::contract::{put, row, whole_partition};
use holdfast_store::rows::{Rows, Table};

use super::fixture::{Fixture, within_request_timeout, write_once};
use crate::proxy::{Action, Matcher, Shuffle};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reordered_responses_match_their_requests() {
    let Some(fixture) = Fixture::new().await else { return };
    for proxy in &fixture.proxies {
        proxy.always(Matcher::non_system_statements(), Action::Shuffle(Shuffle::with_group_size(4)));
    }
    let keys = (0..64).map(|number| (number, fixture.unique_key("order"))).collect::<Vec<(u32, Bytes)>>();
    let rounds = keys.iter().map(async |(number, key)| {
        let value = number.to_be_bytes();
        assert_eq!(write_once(&fixture.store, &[put(Table::Journal, key, b"k", &value)]).await, Ok(()));
        let page = within_request_timeout("a read", fixture.store.read(whole_partition(Table::Journal, key)))
            .await
            .expect("the read should succeed");
        assert_eq!(page.rows, [row(b"k", &value)], "each read gets its own row");
    });
    join_all(rounds).await;
}
